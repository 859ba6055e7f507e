import { expect, it } from 'vitest';
import type { Route } from '../../../paxos';
import type { EngineDeps } from '../effects';
import { Reads } from './reads';

function makeReads() {
  const seen = { now: 0, inputs: [] as object[], responses: [] as object[] };
  const replica = { route: { via: 2, isLeader: true, round: 1 } as Route | null };
  const deps: Pick<EngineDeps, 'now' | 'enqueueInput' | 'emit' | 'replica'> = {
    replica: replica as EngineDeps['replica'],
    now: () => seen.now,
    enqueueInput: (input) => input.type === 'activity' || seen.inputs.push(input),
    emit: (effect) => seen.responses.push(effect),
  };
  const reads = new Reads(deps as EngineDeps);
  const start = (id: string, timeoutMs = 5_000) => reads.start({ type: 'read', id, timeoutMs });
  return { seen, replica, reads, start };
}

it('reads share a query for the index, but never one that was made before they began', () => {
  const { seen, reads, start } = makeReads();
  for (const id of ['a', 'b', 'c']) start(id);
  reads.onReadIndex('a', 7);
  reads.onApplied(8);
  expect(seen.responses).toMatchObject([{ id: 'a', confirmed: true }]);
  reads.onReadIndex('b', 8);
  reads.onApplied(8);
  expect(seen.responses).toMatchObject(['a', 'b', 'c'].map((id) => ({ id, confirmed: true })));
  expect(seen.inputs).toEqual(['a', 'b'].map((id) => ({ type: 'read', id })));
});

it('a query that nobody waits for any more makes way for the next, and its late index is ignored', () => {
  const { seen, reads, start } = makeReads();
  start('a', 100);
  start('b');
  seen.now = 100;
  reads.tick(true);
  reads.onReadIndex('a', 7);
  reads.onApplied(7);
  expect(seen.responses).toMatchObject([{ id: 'a', confirmed: false }]);
  expect(seen.inputs.slice(1)).toEqual([{ type: 'read', id: 'b' }]);
});

it('a query is sent again ever more rarely, and at once on a new route', () => {
  const { seen, replica, reads, start } = makeReads();
  start('a');
  const countAt = (now: number) => {
    seen.now = now;
    reads.advance();
    return seen.inputs.length;
  };
  expect([499, 500, 1_499, 1_500].map(countAt)).toEqual([1, 2, 2, 3]);
  replica.route = null;
  expect(countAt(9_000)).toBe(3);
  replica.route = { via: 3, isLeader: true, round: 2 };
  expect([9_000, 9_001].map(countAt)).toEqual([4, 4]);
});
