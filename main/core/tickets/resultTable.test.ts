import { expect, it } from 'vitest';
import type { CommandResult } from '../../../shared/commands/results.format';
import { Rows } from './collections/rows';
import { ResultTable } from './resultTable';

it('finds each kept result and no expired one, while its rows are dropped and its ids are used again', () => {
  const [keptSlots, idCount] = [100, 150];
  const rows = new Rows();
  const table = new ResultTable(keptSlots, rows);
  const findSlot = (slot: number, now: number) => Number(table.find(`id-${slot % idCount}`, now)?.fingerprint);
  for (let slot = 1; slot <= 1_000; slot += 1) {
    table.expire(slot);
    expect(findSlot(slot, slot)).toBeNaN();
    table.add(slot, `id-${slot % idCount}`, String(slot), { ok: false, message: 'x'.repeat(10_000) } as CommandResult);
    if (slot > keptSlots) expect(findSlot(slot - keptSlots, slot)).toBe(slot - keptSlots);
  }
  expect(rows.first).toBeGreaterThan(2 * keptSlots);
});
