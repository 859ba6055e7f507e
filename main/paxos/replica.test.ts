import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../shared/ballot';
import { FIRST_LOG_ID, IDLE_STATUS, peer, TestCluster, TestReplica } from './cluster.fixtures';
import { ballot, batch, buy, cancel, PAGE_BYTES } from './fixtures';
import type { JournalRecord } from './journal';
import type { Command } from './values';

/** Starts a cluster and lets it elect a leader. In a cluster of two, `other` is undefined. */
function elect(initialMembers = [1, 2, 3], kiosks = initialMembers) {
  const cluster = new TestCluster(initialMembers, kiosks);
  cluster.run(500);
  const leader = cluster.leader()!;
  const [follower, other] = initialMembers.filter((kiosk) => kiosk !== leader.kiosk).map((kiosk) => cluster.node(kiosk));
  return { cluster, leader, follower: follower!, other: other! };
}

function sell(node: TestReplica, requestId: string): void {
  node.propose(buy(requestId, node.kiosk));
}

function listPending({ view }: TestReplica): string[] {
  return view.pending.map(({ requestId }) => requestId).sort();
}

describe('a replica', () => {
  it('gives up the leadership if its slots get no votes, although every heartbeat says that all is well', () => {
    const { cluster, leader, follower } = elect();
    const deliver = cluster.deliver.bind(cluster);
    cluster.deliver = (packet) => (packet.from === leader.kiosk && packet.message.t === 'accept' ? undefined : deliver(packet));
    sell(follower, 'r1');
    cluster.run(1_000);
    expect(follower.view).toMatchObject({ isStalled: true, canPropose: true });
    cluster.run(1_000);
    expect(cluster.leader()).not.toBe(leader);
    expect([follower.sold, follower.view.isStalled]).toEqual([['r1'], false]);
  });

  it('serves applied entries in a page of the log', () => {
    const { cluster, leader, follower, other } = elect();
    sell(leader, 'r1');
    cluster.run(500);
    for (const node of [leader, follower, other]) {
      node.receive(node.kiosk === 1 ? 2 : 1, { t: 'log-request', from: 1, bytes: 2_000 });
      expect(node.sentMessages('log-page')[0]!.entries).toMatchObject(node.applied);
      expect([node.sold, node.view.bootstrap]).toEqual([['r1'], null]);
    }
  });

  it('that slept stops leading, though its clock did not move, and sells again after a round with a majority', () => {
    const { cluster, leader } = elect();
    const viewBefore = leader.view;
    expect(viewBefore).toMatchObject({ canPropose: true, reachesMajority: true });
    leader.tick(100);
    const sentBefore = cluster.queue.splice(0);
    leader.step({ type: 'slept' });
    expect(leader.view).toMatchObject({ role: 'candidate', canPropose: false, reachesMajority: false, leader: null });
    // Responses to the heartbeats that the leader sent before it slept still arrive, but no longer prove that it reaches a majority.
    for (const { to, message } of sentBefore) if (message.t === 'ping') leader.receive(to, { ...message, t: 'pong', status: IDLE_STATUS });
    expect(leader.view).toMatchObject({ canPropose: false, reachesMajority: false });
    sell(leader, 'awake');
    cluster.run(500);
    expect(leader.sold).toEqual(['awake']);
    expect(cluster.leader()!.view.ballot.round).toBeGreaterThan(viewBefore.ballot.round);
  });

  it('ignores a response that took too long, so that it never waits that long for a dead leader', () => {
    const node = new TestCluster([1, 2]).node(1);
    const [ping] = node.sentMessages('ping');
    node.tick(10_000);
    node.receive(2, { ...ping!, t: 'pong', status: IDLE_STATUS });
    expect(node.replica.estimateRoundTrip(2).timeoutMs).toBe(0);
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
    expect(node.replica.estimateRoundTrip(2).timeoutMs).toBeGreaterThan(300);
  });

  it('sends long entries in pages, and marks a promise that continues', () => {
    const { cluster, leader, follower, other } = elect();
    const slots = [1, 2, 3].map((offset) => leader.view.commitIndex + offset);
    for (const slot of slots) leader.propose(buy(`long${slot}`, leader.kiosk, 'x'.repeat(PAGE_BYTES)));
    cluster.queue.splice(0);
    leader.step({ type: 'connected', peer: peer(follower.kiosk) });
    const accepts = leader.sentMessages('accept');
    expect(accepts.map(({ entries }) => entries.map(({ slot }) => slot))).toEqual(slots.map((slot) => [slot]));
    for (const message of accepts) follower.receive(leader.kiosk, message);
    const ballot = { ...accepts[0]!.ballot, round: 9, kiosk: other.kiosk, incarnation: `incarnation${other.kiosk}` };
    for (const from of slots) follower.receive(other.kiosk, { t: 'prepare', ballot, from });
    expect(follower.sentMessages('promise').map(({ entries, more }) => [entries.map(({ slot }) => slot), more])).toEqual([
      [[slots[0]], slots[1]],
      [[slots[1]], slots[2]],
      [[slots[2]], undefined],
    ]);
    // A follower follows a candidate from its first Prepare on.
    expect(follower.view).toMatchObject({ role: 'follower', leader: other.kiosk });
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
    expect([leader.view.role, leader.sold]).toEqual(['leader', ['first', 'second']]);
    sell(leader, 'third');
    const [third] = leader.sentMessages('accept');
    const entries = third!.entries.map((entry) => ({ ...entry, ballot: third!.ballot }));
    leader.receive(2, { t: 'log-page', ...FIRST_LOG_ID, entries, chosen: commitIndex + 3 });
    cluster.queue.splice(0);
    leader.tick(200);
    expect([leader.sold, leader.sentMessages('accept')]).toEqual([['first', 'second', 'third'], []]);
  });

  it('saves the votes that it has heard from peers once a second, whatever the traffic', () => {
    const { cluster, leader } = elect([1, 2]);
    leader.records.splice(0);
    for (let n = 0; n < 40; n += 1) {
      sell(leader, `r${n}`);
      cluster.run(25);
    }
    expect(leader.records.filter(({ t }) => t === 'peer')).toHaveLength(1);
  });

  it('slows down after a minute without use, even if the disk is still busy', () => {
    const { cluster, leader } = elect([1]);
    cluster.run(60_500);
    const { tickMs } = leader.replica;
    leader.step({ type: 'history', firstSlot: 1 });
    leader.step({ type: 'snapshot', snapshot: { slot: 1, hash: '', parts: [] } });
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
    const newBallot = { ...oldBallot, round: oldBallot.round + 5, kiosk: 2, incarnation: 'incarnation2' };
    learner.receive(2, { t: 'log-page', ...FIRST_LOG_ID, entries: [{ slot, ballot: newBallot, value: batch('newer') }], chosen: slot });
    // The old leader was cut off when it was replaced, and still proposes its own value.
    learner.receive(leader.kiosk, { t: 'accept', ballot: oldBallot, chosen: slot - 1, entries: [{ slot, value: batch('older') }] });
    expect([learner.sold, learner.sentMessages('accepted')]).toEqual([['newer'], []]);
  });

  it('knows the outcome of every chosen command after a restart, even without a majority', () => {
    const { cluster, leader } = elect();
    const { kiosk } = leader;
    for (const command of [buy('old', kiosk), buy('undone', kiosk), cancel('undoes', kiosk, 'undone'), buy('printed', kiosk)]) {
      leader.propose(command);
      cluster.run(100);
    }
    // This sale is journaled by the leader, but its Accept is never delivered.
    sell(leader, 'unsent');
    // Add the `pending` records that a follower would have written for its clients' commands before they reached the log.
    const pending = ['old', 'undone', 'never answered'].map((id): JournalRecord => ({ t: 'pending', command: buy(id, kiosk) }));
    // Without peers the restarted replica takes no step, so the application has not applied anything yet.
    expect(listPending(new TestReplica(kiosk, [...pending, ...leader.records], {}, cluster, []))).toEqual(['never answered', 'unsent']);
  });

  it.each([
    { stepsDown: 'without a majority', isRestarted: false },
    { stepsDown: 'without a majority', isRestarted: true },
    { stepsDown: 'before it misses its majority', isRestarted: false },
    { stepsDown: 'before it misses its majority', isRestarted: true },
  ])('leaves a sale that only it has accepted out of a recovery: steps down $stepsDown, restart: $isRestarted', (scenario) => {
    const { stepsDown, isRestarted } = scenario;
    const { cluster, leader, follower, other } = elect();
    sell(leader, 'answered');
    cluster.run(100);
    sell(leader, 'unsent');
    cluster.queue.splice(0);
    if (stepsDown !== 'without a majority') leader.receive(other.kiosk, { t: 'reject', ballot: ZERO_BALLOT, promised: ballot(9, 2) });
    for (const { kiosk } of [follower, other]) cluster.stop(kiosk);
    leader.step({ type: 'withdraw', requestId: 'unsent' });
    const survivor = isRestarted ? cluster.start(leader.kiosk) : leader;
    survivor.step({ type: 'recover', at: 1 });
    expect(survivor.sold).toEqual(['answered']);
  });

  it('stops waiting for a withdrawn buy once another kiosk has cancelled it', () => {
    const { cluster, leader, follower } = elect();
    sell(follower, 'withdrawn');
    // The message is lost, and the clerk's request times out.
    cluster.queue.splice(0);
    follower.step({ type: 'withdraw', requestId: 'withdrawn' });
    expect(listPending(follower)).toEqual(['withdrawn']);
    leader.propose(cancel('undo', leader.kiosk, 'withdrawn'));
    cluster.run(500);
    expect([follower.sold, listPending(follower)]).toEqual([['undo'], []]);
  });

  it('journals a forwarded buy with its Accept or at the next tick, and a cancel at once', () => {
    const { leader, follower } = elect();
    const takeRecords = () => follower.records.splice(0);
    takeRecords();
    sell(follower, 'sold');
    expect(takeRecords()).toEqual([]);
    leader.receive(follower.kiosk, follower.sentMessages('forward')[0]!);
    follower.receive(leader.kiosk, leader.sentMessages('accept')[0]!);
    expect(takeRecords()).toMatchObject([{ t: 'pending' }, { t: 'accept' }]);
    // From here on, the leader gets no messages.
    sell(follower, 'unanswered');
    expect(takeRecords()).toEqual([]);
    follower.tick();
    expect(takeRecords().at(-1)).toMatchObject({ t: 'pending', command: { requestId: 'unanswered' } });
    follower.propose(cancel('undo', follower.kiosk, 'unanswered'));
    expect(takeRecords()).toMatchObject([{ t: 'pending', command: { requestId: 'undo' } }]);
  });

  it('hears of a sale elsewhere with the next Accept or soon after, and of a cancel at once', () => {
    const { cluster, leader, follower, other } = elect();
    /** Proposes a command, and delivers everything but heartbeats. Returns the kiosks that were sent a Commit. */
    const commit = (command: Command) => {
      const notifiedKiosks = new Set<number>();
      cluster.node(command.kiosk).propose(command);
      while (cluster.queue.length > 0) {
        const packet = cluster.queue.shift()!;
        if (packet.message.t === 'commit') notifiedKiosks.add(packet.to);
        if (!['ping', 'pong'].includes(packet.message.t)) cluster.deliver(packet);
      }
      return [...notifiedKiosks].sort();
    };
    expect(commit(buy('a', follower.kiosk))).toEqual([follower.kiosk]);
    expect([follower.sold, other.sold]).toEqual([['a'], []]);
    expect(commit(buy('b', leader.kiosk))).toEqual([]);
    expect([leader.sold, follower.sold, other.sold]).toEqual([['a', 'b'], ['a'], ['a']]);
    expect(commit(cancel('c', other.kiosk, 'a'))).toEqual([follower.kiosk, other.kiosk]);
    expect(follower.sold).toEqual(['a', 'b', 'c']);
    expect(commit(buy('d', leader.kiosk))).toEqual([]);
    cluster.run(100);
    for (const { sold } of [follower, other]) expect(sold).toEqual(['a', 'b', 'c', 'd']);
  });

  it('that joins a recovered cluster keeps to that log after an early crash', () => {
    const { cluster, leader } = elect([1]);
    sell(leader, 'before');
    cluster.run(500);
    leader.step({ type: 'recover', at: 0 });
    cluster.run(500);
    sell(leader, 'after');
    cluster.start(4);
    cluster.run(1_500);
    const journal = cluster.journal(4);
    cluster.stop(4);
    const joiner = cluster.start(4, journal.slice(0, journal.findIndex(({ t }) => t === 'learn') + 1));
    expect(joiner.view).toMatchObject({ commitIndex: 1, generation: 2, recovery: leader.view.recovery });
    cluster.run(1_000);
    expect(joiner.sold).toEqual(['before', 'after']);
  });
});

describe('a replica whose state differs', () => {
  /** Makes `corruptKiosk` report wrong state hashes, and sells past slot 64, where the hashes are compared. */
  function diverge(corruptKiosk: number, stoppedKiosk?: number): TestCluster {
    const { cluster } = elect();
    cluster.hash = (kiosk, slot) => (kiosk === corruptKiosk ? 'corrupt' : `state ${slot}`);
    if (stoppedKiosk !== undefined) cluster.stop(stoppedKiosk);
    for (let sale = 0; sale < 70; sale += 1) {
      sell(cluster.node(1), `r${sale}`);
      cluster.run(25);
    }
    cluster.run(1_000);
    return cluster;
  }
  const listDivergences = (cluster: TestCluster) => [1, 2, 3].map((kiosk) => cluster.node(kiosk).divergence);

  it('stops if a majority has another state, and the others continue', () => {
    const cluster = diverge(2);
    expect(listDivergences(cluster)).toEqual([null, { slot: 64, hash: 'corrupt' }, null]);
    expect(cluster.node(3).sold).toHaveLength(70);
  });

  it('sells nothing while neither side has a majority', () => {
    const cluster = diverge(1, 3);
    const node2 = cluster.node(2);
    const { length } = node2.sold;
    expect(length).toBeGreaterThan(60);
    sell(node2, 'disputed');
    cluster.run(1_000);
    expect([node2.sold.length, listDivergences(cluster)]).toEqual([length, [null, null, null]]);
    cluster.stop(1);
    const node3 = cluster.start(3);
    cluster.run(1_500);
    expect(node3.sold).toEqual(node2.sold);
    expect(node3.sold).toContain('disputed');
  });
});
