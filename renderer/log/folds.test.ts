import { expect, it } from 'vitest';
import { addNoOps, foldedRows, listedRows } from './folds';

const noOps = (...slots: number[]) => slots.map((slot) => ({ slot, kind: 'no-op' }) as const);

it('joins no-ops from pages that come in any order, also twice', () => {
  const pages = [noOps(7, 8), [...noOps(2), { slot: 3, kind: 'batch' } as const, ...noOps(4)], noOps(5, 6), noOps(7, 8)];
  expect(pages.reduce(addNoOps, [])).toEqual([
    { from: 4, to: 8 },
    { from: 2, to: 2 },
  ]);
});

it('puts every slot of a section into exactly one row', () => {
  const rows = foldedRows({ newest: 11, oldest: 2 }, addNoOps([], noOps(1, 2, 3, 5, 6, 7, 10, 11, 12, 14, 15)));
  const ranges = Array.from({ length: rows.count }, (_, row) => rows.slotsAt(row));
  expect(ranges.map(({ from, to }) => `${from}-${to}`)).toEqual(['10-11', '9-9', '8-8', '5-7', '4-4', '2-3']);
  expect([11, 10, 9, 8, 7, 6, 5, 4, 3, 2].map(rows.rowAt)).toEqual([0, 0, 1, 2, 3, 3, 3, 4, 5, 5]);
  expect(foldedRows({ newest: 0, oldest: 1 }, []).count).toBe(0);
});

it('finds the next older match of a filter', () => {
  expect([10, 9, 8, 4].map(listedRows([9, 6, 4]).rowAt)).toEqual([0, 0, 1, 2]);
});
