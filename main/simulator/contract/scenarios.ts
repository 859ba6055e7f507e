/** Orders of messages that random runs seldom produce. Each scenario throws if the replica breaks its contract. */
import { expect } from 'vitest';
import { type Packet, TestCluster, TestReplica } from '../../paxos/cluster.fixtures';
import { ballot, command } from '../../paxos/fixtures';

/** A leader restarts with a lower commit index, and a ping of its previous run reaches the only other node on the new link. */
export function deliverLatePing(): void {
  const cluster = new TestCluster([1, 2, 3]);
  /** Delivers what is sent until the network is quiet, and returns the packets that it has held back. */
  const deliverExcept = (isHeld: (packet: Packet) => boolean) => {
    const held = [];
    for (let packet = cluster.queue.shift(); packet !== undefined; packet = cluster.queue.shift())
      if (isHeld(packet)) held.push(packet);
      else cluster.deliver(packet);
    return held;
  };
  cluster.run(2_000);
  cluster.node(1).propose(command('chosen without node 2'));
  deliverExcept(({ to }) => to === 2);
  cluster.node(1).step({ type: 'read', id: 'starts a round' });
  const latePing = deliverExcept(({ to }) => to === 2).find(({ message }) => message.t === 'ping')!;
  expect(latePing).toMatchObject({ from: 1, message: { status: { claims: true, commitIndex: 2 } } });
  for (const id of [1, 3]) cluster.stop(id);
  cluster.queue.length = 0;
  expect(cluster.start(1).view.commitIndex).toBe(1);
  cluster.deliver(latePing);
  // Node 2 reaches node 1 before it is asked, so it says that it has a leader.
  cluster.queue.push(...deliverExcept(({ from, message }) => from === 1 && message.t === 'ping'));
  cluster.run(2_000);
  expect(cluster.leader()?.commands, 'the leader after a late ping').toEqual(['chosen without node 2']);
}

/** A promise of 200 pages takes five seconds, and each page arrives `copies` times. */
export function sendLongPromise(copies: number): void {
  const lastSlot = 201;
  const node = new TestReplica(1);
  const ownBallot = node.campaign(ballot(1, 3));
  for (let slot = 2; slot <= lastSlot && node.view.role === 'candidate'; slot += 1) {
    node.tick(25);
    node.answerPings(ownBallot);
    node.network.queue.length = 0;
    const entries = [{ slot, ballot: ballot(1, 3), value: command(`in ${slot}`) }];
    const more = slot < lastSlot ? { nextSlot: slot + 1 } : {};
    for (let copy = 0; copy < copies; copy += 1)
      node.receive(2, { t: 'promise', ballot: ownBallot, fromSlot: slot, commitIndex: 1, entries, ...more });
    expect(node.sentMessages('prepare').length, 'the Prepares after one page').toBeLessThanOrEqual(1);
  }
  expect(node.view.role, 'the role after a long promise').toBe('leader');
}
