import { expect, it, vi } from 'vitest';
import type { LogEntryView } from '../../../shared/api/log';
import { EMPTY_TAIL, extendTail } from './logTail';

const sale = (...tickets: number[]) => ({ op: 'buy', requestId: 'r', result: { ok: true, tickets } });
const batch = (...commands: object[]) => ({ kind: 'batch', commands });

function createLog(...values: object[]) {
  const entries = values.map((value, index) => ({ slot: index + 1, commands: [], ...value }) as unknown as LogEntryView);
  return vi.fn(async (from: number, limit: number) => ({ entries: entries.slice(from - 1, from - 1 + limit), firstSlot: 1, applied: 0 }));
}

it('shows what somebody has asked for, and nothing that was not done', async () => {
  const change = { op: 'change', requestId: 'r', result: { ok: true } };
  const read = createLog(
    { kind: 'founding', members: [1, 2, 3] },
    batch({ op: 'shift', requestId: 'demo-shift-1-0', result: { ok: true } }),
    batch(sale(1), sale(2, 3)),
    batch({ op: 'print', requestId: 'r', result: { ok: true } }),
    { kind: 'configuration', members: [1, 2, 3, 4], inForce: 21, commands: [change] },
    { kind: 'no-op' },
    { kind: 'configuration', members: [1, 2, 3, 4, 5], commands: [{ ...change, result: { ok: false } }] },
    batch({ ...sale(), result: { ok: false } }),
  );
  expect((await extendTail(EMPTY_TAIL, 8, read)).cells).toEqual([
    { slot: 8, kind: 'other', op: 'buy', isRefused: true },
    { slot: 7, kind: 'other', op: 'change', isRefused: true },
    { slot: 5, kind: 'members', members: [1, 2, 3, 4] },
    { slot: 3, kind: 'sale', tickets: [1, 2, 3] },
    { slot: 1, kind: 'members', members: [1, 2, 3] },
  ]);
});

it('ends the same however it was read, and reads neither old slots nor more than it shows', async () => {
  const read = createLog(...Array.from({ length: 1_000 }, (_, n) => (n % 3 === 0 ? batch(sale(n)) : { kind: 'no-op' })));
  const atOnce = await extendTail(EMPTY_TAIL, 1_000, read);
  expect(read).toHaveBeenCalledTimes(3);
  let tail = EMPTY_TAIL;
  for (const applied of [1, 500, 990, 999, 1_000]) tail = await extendTail(tail, applied, read);
  expect(tail).toEqual(atOnce);
  expect(read).toHaveBeenLastCalledWith(1_000, 1);
});
