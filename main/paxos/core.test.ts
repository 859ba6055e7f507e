import { expect, it } from 'vitest';
import { Output } from './core';
import { ballot } from './fixtures';
import type { Snapshot } from './values';

const SNAPSHOT: Snapshot = { slot: 1, hash: '', parts: [] };
const AMNESIA = { peer: 2, observed: { ballot: ballot(2), slot: 3 }, stored: { ballot: ballot(1), slot: 2 } };

it.each<[string, (out: Output) => void, object]>([
  ['a record', (out) => out.write({ t: 'commit', commitIndex: 1 }), { writes: [{ lsn: 1, record: { t: 'commit', commitIndex: 1 } }] }],
  [
    'a message',
    (out) => out.send(2, { t: 'read', id: 'r', hops: 0 }),
    { messages: [{ to: 2, message: { t: 'read', id: 'r', hops: 0 }, afterLsn: 0 }] },
  ],
  ['a confirmed read', (out) => out.confirmRead('r', 3), { reads: [{ id: 'r', index: 3 }] }],
  ['a snapshot', (out) => out.install(SNAPSHOT), { install: SNAPSHOT }],
  ['amnesia', (out) => out.reportAmnesia(AMNESIA), { amnesia: AMNESIA }],
])('%s is handed out though there is nothing else', (_, fill, expected) => {
  const emptyReady = { writes: [], messages: [], committed: [], reads: [], install: null, amnesia: null };
  const out = new Output();
  expect(out.take([])).toEqual(emptyReady);
  fill(out);
  expect(out.take([])).toEqual({ ...emptyReady, ...expected });
  const { amnesia, ...rest } = out.take([]);
  // A fault is returned by every call, whereas all other output is returned only once.
  expect(rest).toEqual({ writes: [], messages: [], committed: [], reads: [], install: null });
  expect(amnesia).toEqual({ ...emptyReady, ...expected }.amnesia);
});
