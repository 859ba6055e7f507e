import { expect, it } from 'vitest';
import type { LogEntryView } from '../../../shared/api/log';
import type { ShiftView } from '../../../shared/domain/money/shifts';
import { CashMovements } from './cashMovements';

it('finds a pay-in in the only slot to read, once the history has that slot', async () => {
  const entries: unknown[] = [];
  const cashMovements = new CashMovements({ range: async () => entries as LogEntryView[] });
  const shift = { shift: 1, openedSlot: 5, totals: { cashIn: 900, cashOut: 0 } } as ShiftView;
  expect(await cashMovements.list(shift, 5)).toMatchObject({ movements: [], hasAllMovements: false });
  const action = { kind: 'in', shift: 1, cents: 900, reason: 'Safe' };
  entries.push({ commands: [{ op: 'shift', result: { ok: true }, action: { action } }] });
  expect(await cashMovements.list(shift, 5)).toMatchObject({ movements: [{ cents: 900 }], hasAllMovements: true });
});
