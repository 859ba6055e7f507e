/** An example of how to use this package: a replicated counter survives the crash of its leader and a change of members. */
import { expect, test } from 'vitest';
import { type App, type Input, type Member, Replica, TICK_MS, type Value } from './index';

/** The application has one command of its own. Paxos orders commands, but does not know what they mean. */
interface Counter extends App {
  readonly command: { readonly kind: 'add'; readonly amount: number };
  readonly record: never;
}

let now = 0;
const nodes = new Map<number, Node>();
/** The messages in transit, each as the function that delivers it. */
const network: (() => void)[] = [];

/** A replica does no I/O. The node around it supplies the disk and the network, and owns the counter. */
class Node {
  count = 0;
  readonly self: Member;
  readonly replica: Replica<Counter>;
  private readonly proposals: Value<Counter>[] = [];

  constructor(readonly id: number) {
    this.self = { node: id, incarnation: `disk-${id}`, name: `node ${id}`, host: 'localhost', port: id, priority: 0 };
    const nextProposal = () => (this.proposals.length > 0 ? { value: this.proposals.shift()! } : null);
    this.replica = new Replica<Counter>({ self: this.self, initialMembers: [1, 2, 3], firstRound: 0, random: () => id / 10, nextProposal });
    for (const other of nodes.values()) {
      this.step({ type: 'connected', peer: { ...other.self, observedVote: null } });
      other.step({ type: 'connected', peer: { ...this.self, observedVote: null } });
    }
    nodes.set(id, this);
  }

  /** Gives the replica one input, and then does what it asks: write, send, apply. */
  step(input: Input<Counter>): void {
    this.replica.step(now, input);
    const { writes, messages, committed } = this.replica.takeReady();
    // A real node syncs `writes` to its journal here, before it sends the messages that depend on them. This one never restarts.
    for (const { to, message } of messages) network.push(() => nodes.get(to)?.step({ type: 'message', from: this.self, message }));
    for (const { value } of committed) if (value.kind === 'add') this.count += value.amount;
    if (committed.length > 0) this.step({ type: 'applied', slot: committed.at(-1)!.slot });
    if (writes.length > 0) this.step({ type: 'durable', lsn: writes.at(-1)!.lsn });
  }

  /** Only the leader proposes. Getting a client's command there, and sending it again if it is lost, is up to the application. */
  propose(value: Value<Counter>): void {
    this.proposals.push(value);
    this.step({ type: 'activity' });
  }

  crash(): void {
    nodes.delete(this.id);
    for (const other of nodes.values()) other.step({ type: 'disconnected', node: this.id });
  }
}

/** Lets two seconds of simulated time pass, and returns the counter of every running node. */
function settle(): number[] {
  for (const end = now + 2_000; now < end; now += TICK_MS) {
    for (const node of nodes.values()) node.step({ type: 'tick' });
    while (network.length > 0) network.shift()!();
  }
  return [...nodes.values()].map(({ count }) => count);
}

test('a counter survives the crash of its leader and a change of members', () => {
  // Three nodes bootstrap a cluster and elect a leader. Every node applies what the leader proposes.
  const [node1, node2, node3] = [new Node(1), new Node(2), new Node(3)];
  node1.propose({ kind: 'add', amount: 1 });
  expect(settle()).toEqual([1, 1, 1]);
  expect(node3.replica.view().leader).toBe(1);

  // The leader crashes just after proposing a command. Only node 2 gets the Accept, so nobody knows whether the command was chosen.
  // The next leader finds it in phase 1 and has to propose it again.
  node1.propose({ kind: 'add', amount: 10 });
  network.shift()!();
  node1.crash();
  expect(node2.count).toBe(1);
  expect(settle()).toEqual([11, 11]);
  expect(node3.replica.view().leader).toBe(2);

  // A new node replaces the dead one. The members are changed by an entry in the same log, and the newcomer learns all of that log.
  const node4 = new Node(4);
  node2.propose({ kind: 'configuration', members: [node2.self, node3.self, node4.self] });
  expect(settle()).toEqual([11, 11, 11]);
  expect(node4.replica.view().members.map(({ node }) => node)).toEqual([2, 3, 4]);

  // Two of the first three nodes are now gone, but nodes 3 and 4 are a majority of the new members.
  node2.crash();
  node3.propose({ kind: 'add', amount: 100 });
  expect(settle()).toEqual([111, 111]);

  // One node is not a majority, so it chooses nothing.
  node4.crash();
  node3.propose({ kind: 'add', amount: 1_000 });
  expect(settle()).toEqual([111]);
});
