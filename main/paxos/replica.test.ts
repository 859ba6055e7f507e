import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../shared/ballot';
import { IDLE_STATUS, peer, TestCluster, TestReplica } from './cluster.fixtures';
import { command, configuration, PAGE_BYTES } from './fixtures';
import { HEARTBEAT_MS, IDLE_HEARTBEAT_MS } from './timing';

/** Starts a cluster and lets it elect a leader. In a cluster of two, `other` is undefined. */
function elect(initialMembers = [1, 2, 3], ids = initialMembers) {
  const cluster = new TestCluster(initialMembers, ids);
  cluster.run(500);
  const leader = cluster.leader()!;
  const [follower, other] = initialMembers.filter((id) => id !== leader.id).map((id) => cluster.node(id));
  return { cluster, leader, follower: follower!, other: other! };
}

function sell(node: TestReplica, name: string): void {
  node.propose(command(name));
}

describe('a replica', () => {
  it('gives up the leadership if its slots get no votes, although every heartbeat says that all is well', () => {
    const { cluster, leader, follower } = elect();
    const deliver = cluster.deliver.bind(cluster);
    cluster.deliver = (packet) => (packet.from === leader.id && packet.message.t === 'accept' ? undefined : deliver(packet));
    sell(leader, 'r1');
    cluster.run(1_000);
    expect(cluster.leader()).toBe(leader);
    cluster.run(1_000);
    expect(cluster.leader()).toBe(follower);
  });

  it('asks the reachable peers that are ahead for a page, each in turn', () => {
    const node = new TestReplica(1, undefined, undefined, [2, 3, 4, 5, 6]);
    for (const id of [2, 3]) node.receive(id, { t: 'ping', heartbeatRound: 1, status: { ...IDLE_STATUS, commitIndex: 9 } });
    const asked = [];
    while (asked.length < 4) {
      node.tick(200);
      for (const { to, message } of node.network.queue.splice(0))
        if (message.t === 'log-request') asked.push(to);
        else if (message.t === 'ping' && to > 3) node.receive(to, { ...message, t: 'pong', status: { ...IDLE_STATUS, commitIndex: to } });
    }
    expect(asked).toEqual([6, 5, 4, 6]);
  });

  it('asks the other peers that are ahead if none of them is reachable', () => {
    const node = new TestReplica(1, undefined, undefined, [2, 3]);
    for (const id of [2, 3]) node.receive(id, { t: 'ping', heartbeatRound: 1, status: { ...IDLE_STATUS, commitIndex: id } });
    for (let tick = 0; tick < 20; tick++) node.tick(200);
    const asked = node.network.queue.flatMap(({ to, message }) => (message.t === 'log-request' ? to : []));
    expect(asked.slice(0, 2)).toEqual([3, 2]);
  });

  it('serves applied entries in a page of the log', () => {
    const { cluster, leader, follower, other } = elect();
    sell(leader, 'r1');
    cluster.run(500);
    for (const node of [leader, follower, other]) {
      node.receive(node.id === 1 ? 2 : 1, { t: 'log-request', fromSlot: 1, bytes: 2_000 });
      expect(node.sentMessages('log-page')[0]!.entries).toMatchObject(node.applied);
      expect([node.commands, node.view.bootstrap]).toEqual([['r1'], null]);
    }
  });

  it('that slept stops leading, though its clock did not move, and sells again after a round with a majority', () => {
    const { cluster, leader } = elect();
    const viewBefore = leader.view;
    expect(viewBefore).toMatchObject({ canPropose: true, reachesMajority: true });
    leader.tick(100);
    const sentBefore = cluster.queue.splice(0);
    leader.step({ type: 'slept' });
    expect(leader.view).toMatchObject({ role: 'follower', canPropose: false, reachesMajority: false, leader: null });
    // Responses to the heartbeats that the leader sent before it slept still arrive, but no longer prove that it reaches a majority.
    for (const { to, message } of sentBefore) if (message.t === 'ping') leader.receive(to, { ...message, t: 'pong', status: IDLE_STATUS });
    expect(leader.view).toMatchObject({ canPropose: false, reachesMajority: false });
    sell(leader, 'awake');
    cluster.run(500);
    expect(leader.commands).toEqual(['awake']);
    expect(cluster.leader()!.view.ballot.round).toBeGreaterThan(viewBefore.ballot.round);
  });

  it('ignores a response that took too long, so that it never waits that long for a dead leader', () => {
    const node = new TestCluster([1, 2]).node(1);
    const [ping] = node.sentMessages('ping');
    node.tick(10_000);
    node.receive(2, { ...ping!, t: 'pong', status: IDLE_STATUS });
    expect(node.replica.peers.estimateRoundTrip(2).timeoutMs).toBe(0);
  });

  it('expects responses to be as slow as the slow ones, even if every other one is fast', () => {
    const node = new TestCluster([1, 2]).node(1);
    const wait = (ms: number) => {
      for (let waitedMs = 0; waitedMs < ms; waitedMs += 25) node.tick(25);
    };
    for (let round = 0; round <= 40; round += 1) {
      wait(200);
      const ping = node.sentMessages('ping').at(-1)!;
      wait(round % 2 === 0 ? 25 : 300);
      node.receive(2, { ...ping, t: 'pong', status: IDLE_STATUS });
    }
    expect(node.replica.peers.estimateRoundTrip(2).timeoutMs).toBeGreaterThan(300);
  });

  it('sends long entries in pages, and marks a promise that continues', () => {
    const { cluster, leader, follower, other } = elect();
    const slots = [1, 2, 3].map((offset) => leader.view.commitIndex + offset);
    for (const slot of slots) leader.propose(command(`${slot}`.repeat(PAGE_BYTES)));
    cluster.queue.splice(0);
    leader.step({ type: 'connected', peer: peer(follower.id) });
    const accepts = leader.sentMessages('accept');
    expect(accepts.map(({ entries }) => entries.map(({ slot }) => slot))).toEqual(slots.map((slot) => [slot]));
    for (const message of accepts) follower.receive(leader.id, message);
    const ballot = { ...accepts[0]!.ballot, round: 9, node: other.id, incarnation: `incarnation${other.id}` };
    for (const from of slots) follower.receive(other.id, { t: 'prepare', ballot, fromSlot: from });
    expect(follower.sentMessages('promise').map(({ entries, nextSlot: more }) => [entries.map(({ slot }) => slot), more])).toEqual([
      [[slots[0]], slots[1]],
      [[slots[1]], slots[2]],
      [[slots[2]], undefined],
    ]);
    // A follower follows a candidate from its first Prepare on.
    expect(follower.view).toMatchObject({ role: 'follower', leader: other.id });
  });

  it('leads again without touching a slot that was chosen early, and does not resend one that it learned from a page', () => {
    const { cluster, leader, follower } = elect([1, 2]);
    const { ballot, commitIndex } = leader.view;
    for (const id of ['first', 'second']) sell(leader, id);
    const [first, second] = leader.sentMessages('accept');
    expect(first!.entries[0]!.slot).toBe(commitIndex + 1);
    cluster.queue.splice(0);
    follower.receive(1, second!);
    leader.receive(2, { t: 'accepted', ballot, slots: [commitIndex + 2] });
    leader.step({ type: 'slept' });
    cluster.run(500);
    expect([leader.view.role, leader.commands]).toEqual(['leader', ['first', 'second']]);
    sell(leader, 'third');
    const [third] = leader.sentMessages('accept');
    const entries = third!.entries.map((entry) => ({ ...entry, ballot: third!.ballot }));
    leader.receive(2, { t: 'log-page', entries, commitIndex: commitIndex + 3 });
    cluster.queue.splice(0);
    leader.tick(200);
    expect([leader.commands, leader.sentMessages('accept')]).toEqual([['first', 'second', 'third'], []]);
  });

  it('saves the votes that it has heard from peers once a second, whatever the traffic', () => {
    const { cluster, leader } = elect([1, 2]);
    leader.records.splice(0);
    for (let n = 0; n < 40; n += 1) {
      sell(leader, `r${n}`);
      cluster.run(25);
    }
    expect(leader.records.filter(({ t }) => t === 'observed-vote')).toHaveLength(1);
  });

  it('slows down after a minute without use, even if the disk is still busy', () => {
    const { cluster, leader } = elect([1]);
    cluster.run(60_500);
    const { tickMs } = leader.replica;
    leader.step({ type: 'condition', isSuspended: false, isReluctant: false });
    leader.step({ type: 'snapshot', snapshot: { slot: 1, hash: '', parts: [{ kind: 'head', bytes: new Uint8Array(1) }] } });
    expect(leader.replica.tickMs).toBe(tickMs);
    leader.step({ type: 'activity' });
    expect(leader.replica.tickMs).toBeLessThan(tickMs);
  });

  it('that learned a slot from a page ignores a late Accept from a replaced leader', () => {
    const { cluster, leader } = elect([1, 2, 3], [1, 2, 3, 4]);
    const learner = cluster.node(4);
    expect(learner.view.ballot).toEqual(ZERO_BALLOT);
    const oldBallot = leader.view.ballot;
    const slot = learner.view.commitIndex + 1;
    const newBallot = { ...oldBallot, round: oldBallot.round + 5, node: 2, incarnation: 'incarnation2' };
    learner.receive(2, {
      t: 'log-page',
      entries: [{ slot, ballot: newBallot, value: command('newer') }],
      commitIndex: slot,
    });
    // The old leader was cut off when it was replaced, and still proposes its own value.
    learner.receive(leader.id, { t: 'accept', ballot: oldBallot, commitIndex: slot - 1, entries: [{ slot, value: command('older') }] });
    expect([learner.commands, learner.sentMessages('accepted')]).toEqual([['newer'], []]);
  });

  it('announces a commit at once to the nodes that wait for it, and to the others with the next Accept or soon after', () => {
    const { cluster, leader, follower, other } = elect();
    /** Proposes a command, and delivers everything but heartbeats. Returns the nodes that were sent a Commit. */
    const commit = (name: string, waiting?: readonly number[]) => {
      const notified = new Set<number>();
      leader.propose(command(name), waiting);
      while (cluster.queue.length > 0) {
        const packet = cluster.queue.shift()!;
        if (packet.message.t === 'commit') notified.add(packet.to);
        if (!['ping', 'pong'].includes(packet.message.t)) cluster.deliver(packet);
      }
      return [...notified].sort();
    };
    expect(commit('a', [follower.id])).toEqual([follower.id]);
    expect([follower.commands, other.commands]).toEqual([['a'], []]);
    expect(commit('b', [leader.id])).toEqual([]);
    expect([leader.commands, follower.commands, other.commands]).toEqual([['a', 'b'], ['a'], ['a']]);
    expect(commit('c')).toEqual([follower.id, other.id]);
    expect(follower.commands).toEqual(['a', 'b', 'c']);
    expect(commit('d', [])).toEqual([]);
    cluster.run(100);
    for (const { commands } of [follower, other]) expect(commands).toEqual(['a', 'b', 'c', 'd']);
  });

  it('writes a deferred record of the application with its next own record or tick, and any other at once', () => {
    const { leader, follower } = elect();
    const record = { t: 'application' } as const;
    const takeRecords = () => follower.records.splice(0).map(({ t }) => t);
    takeRecords();
    follower.step({ type: 'write', record, isDeferred: true });
    expect(takeRecords()).toEqual([]);
    sell(leader, 'sold');
    follower.receive(leader.id, leader.sentMessages('accept')[0]!);
    expect(takeRecords()).toEqual(['application', 'accept']);
    follower.step({ type: 'write', record, isDeferred: true });
    follower.tick();
    expect(takeRecords()).toContain('application');
    follower.step({ type: 'write', record, isDeferred: false });
    expect(takeRecords()).toEqual(['application']);
  });

  it('pings a learner seldom, and still reaches it in the moment in which it gets a vote', () => {
    const { cluster, leader } = elect([1], [1, 4]);
    const deliver = cluster.deliver.bind(cluster);
    const pingedAt: number[] = [];
    let losesPings = false;
    cluster.deliver = (packet) => {
      const isPing = packet.message.t === 'ping' && packet.to === 4;
      if (isPing) pingedAt.push(cluster.now);
      if (!isPing || !losesPings) deliver(packet);
    };
    const measureIntervalMs = () => {
      cluster.run(4 * IDLE_HEARTBEAT_MS);
      return pingedAt.at(-1)! - pingedAt.at(-2)!;
    };
    expect(measureIntervalMs()).toBeGreaterThanOrEqual(IDLE_HEARTBEAT_MS);
    while (cluster.now - pingedAt.at(-1)! !== 3 * HEARTBEAT_MS) cluster.run(1);
    losesPings = true;
    leader.propose(configuration(1, 4));
    while (!leader.view.areMembersEffective) cluster.run(1);
    expect(leader.view).toMatchObject({ members: [{ node: 1 }, { node: 4 }], reachesMajority: true });
    losesPings = false;
    expect(measureIntervalMs()).toBe(HEARTBEAT_MS);
  });

  it('that joins a recovered cluster goes on after a crash in the old generation', () => {
    const { cluster, leader } = elect([1]);
    sell(leader, 'before');
    cluster.run(500);
    leader.step({ type: 'recover' });
    cluster.run(500);
    sell(leader, 'after');
    cluster.start(4);
    cluster.run(1_500);
    const journal = cluster.journal(4);
    cluster.stop(4);
    const joiner = cluster.start(4, journal.slice(0, journal.findIndex(({ t }) => t === 'learn') + 1));
    expect(joiner.view).toMatchObject({ commitIndex: 1, generation: 1 });
    cluster.run(1_000);
    expect(joiner.commands).toEqual(['before', 'after']);
  });

  it('that is suspended does not offer itself as a relay, because it would drop the commands', () => {
    const { cluster, follower, other } = elect();
    const offers = [false, true].map((isSuspended) => {
      follower.step({ type: 'condition', isSuspended, isReluctant: false });
      cluster.queue.length = 0;
      other.tick(HEARTBEAT_MS);
      for (const { to, message } of cluster.queue.splice(0)) if (to === follower.id) follower.receive(other.id, message);
      return follower.sentMessages('pong').map(({ status }) => status.serves);
    });
    expect(offers).toEqual([[true], [false]]);
  });

  it('that is suspended does not vote, and one that is reluctant hands over', () => {
    const { cluster, leader, follower, other } = elect();
    const suspend = (node: TestReplica, isSuspended: boolean) => node.step({ type: 'condition', isSuspended, isReluctant: false });
    for (const node of [follower, other]) suspend(node, true);
    sell(leader, 'r1');
    cluster.run(500);
    expect(leader.commands).toEqual([]);
    for (const node of [follower, other]) suspend(node, false);
    cluster.run(500);
    expect([leader.commands, cluster.leader()]).toEqual([['r1'], leader]);
    leader.step({ type: 'condition', isSuspended: false, isReluctant: true });
    cluster.run(1_500);
    expect(cluster.leader()).toBe(follower);
  });
});
