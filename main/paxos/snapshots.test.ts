import { expect, it } from 'vitest';
import { peer, TestReplica } from './cluster.fixtures';
import type { MessageOf } from './messages';
import { SNAPSHOT_RETRY_MS } from './timing';
import type { Snapshot } from './values';

/** The size of a chunk. A part of these snapshots has two chunks. */
const CHUNK_BYTES = 2;

function snapshot(slot: number, hash: string, ...parts: string[]): Snapshot {
  return { slot, hash, parts: parts.map((text) => ({ kind: 'sales', bytes: new TextEncoder().encode(text) })) };
}

const FIRST = snapshot(30, 'one', 'abcd', 'efgh');

/** Returns a replica that has committed 40 slots, and offers a snapshot. */
function startSource(id: number, offered: Snapshot): TestReplica {
  const { journal } = new TestReplica(id);
  const entries = Array.from({ length: 39 }, (_, index) => ({ ...journal[0]!, slot: index + 2, value: { kind: 'no-op' } as const }));
  const source = new TestReplica(id, [...journal, ...entries]);
  source.step({ type: 'snapshot', snapshot: offered });
  return source;
}

/** Lets a node fetch up to `count` chunks from a source. Returns how many it has fetched. */
function fetchChunks(node: TestReplica, source: TestReplica, count: number, change = (page: MessageOf<'snapshot-page'>) => page): number {
  node.network.queue.length = 0;
  node.receive(source.id, { t: 'log-page', commitIndex: 40, entries: [], base: 20 });
  for (let fetched = 0; fetched < count; fetched += 1) {
    const request = node.sentMessages('snapshot-request')[fetched];
    if (request === undefined) return fetched;
    source.receive(node.id, { ...request, bytes: CHUNK_BYTES });
    // Deliver every page twice, as the network may.
    for (const page of Array(2).fill(change(source.sentMessages('snapshot-page').at(-1)!))) node.receive(source.id, page);
  }
  return count;
}

it.each([
  ['the same snapshot', snapshot(30, 'one', 'abcd', 'efgh')],
  ['another hash', snapshot(30, 'two', 'abcd', 'efgh')],
  ['the same hash and other bytes', snapshot(30, 'one', 'dcba', 'hgfe')],
  ['the same bytes in other parts', snapshot(30, 'one', 'ab', 'cd', 'efgh')],
  ['a later slot', snapshot(35, 'two', 'ijkl', 'mnop')],
  ['an earlier slot', snapshot(25, 'two', 'ijkl')],
])('a download that moves at any point to a peer with %s ends with the bytes of that peer', (name, second) => {
  // Node 2 is the first peer after a restart, and node 3 is another one.
  for (const id of [2, 3])
    for (let chunks = 0; chunks < 4; chunks += 1) {
      const node = new TestReplica(1);
      fetchChunks(node, startSource(2, FIRST), chunks);
      node.step({ type: 'disconnected', node: 2 });
      if (id === 2) node.step({ type: 'connected', peer: peer(2) });
      const fetched = fetchChunks(node, startSource(id, second), 10);
      expect(node.installs).toEqual([second]);
      if (name === 'the same snapshot') expect(fetched).toBe(4 - chunks);
    }
});

it('a node that is installing a snapshot refuses a recovery, which the snapshot would undo', () => {
  const node = new TestReplica(1);
  fetchChunks(node, startSource(2, FIRST), 10);
  expect(() => node.step({ type: 'recover' })).toThrow('would undo a recovery');
});

it('a late page of another snapshot is not spliced in', () => {
  const [node, other] = [new TestReplica(1), startSource(2, snapshot(30, 'one', 'dcba', 'hgfe'))];
  fetchChunks(new TestReplica(1), other, 4);
  const latePages = other.sentMessages('snapshot-page').slice(1);
  fetchChunks(node, startSource(2, FIRST), 10, (page) => {
    for (const latePage of latePages) node.receive(2, latePage);
    return page;
  });
  expect(node.installs).toEqual([FIRST]);
});

it.each([
  ['does not match its digest', FIRST, (page: MessageOf<'snapshot-page'>) => ({ ...page, bytes: new Uint8Array(CHUNK_BYTES) })],
  ['the application cannot read', snapshot(30, 'unreadable', 'abcd'), undefined],
])('a snapshot that %s is dropped, and its peer is not asked again for a while', (_, offered, change) => {
  const node = new TestReplica(1);
  fetchChunks(node, startSource(2, offered), 10, change);
  expect([node.installs, fetchChunks(node, startSource(2, FIRST), 10)]).toEqual([[], 0]);
  node.network.now += SNAPSHOT_RETRY_MS;
  fetchChunks(node, startSource(2, FIRST), 10);
  expect(node.installs).toEqual([FIRST]);
});

it.each([snapshot(30, 'x'.repeat(65), 'a'), snapshot(30, ''), snapshot(30, '', 'a', '')])(
  'a snapshot whose pages the schema would refuse is not offered: %#',
  (wrong) => expect(() => startSource(2, wrong)).toThrow('wrong size'),
);
