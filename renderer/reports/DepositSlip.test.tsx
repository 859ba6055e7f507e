import { expect, it } from 'vitest';
import type { PeriodMovements } from '../../shared/api/drawers';
import { DAY_MS } from '../../shared/constants';
import { defineDrops } from '../../shared/reports/deposit';
import { createViewText } from '../../shared/reports/text';
import { makeDeposit } from '../../shared/testing/deposit';
import { messages } from '../messages';
import { makeView, render, texts } from '../testing';
import { IsPaper } from '../ui/paper';
import { layOutDepositSlip } from './DepositSlip';
import { ScreenTable } from './ReportTables';

const QUERY = { from: 0, to: DAY_MS };

it('a deposit’s PDF has its sums, each shift and each check, and says what has changed since', async () => {
  const deposit = makeDeposit({ changes: [{ shift: 3, kind: 'recount', cents: -5_000 }] });
  await render(<IsPaper value>{layOutDepositSlip(deposit, createViewText(messages, makeView(), QUERY))}</IsPaper>);
  expect(texts('tbody tr')).toMatchInlineSnapshot(`
    [
      "Cash from 1 shift, less the starting cash $175.00",
      "Safe drops $100.00",
      "1 check $210.00",
      "Added: Found $5.00",
      "Total $490.00",
      "Jan 2 Kiosk 9 3 5 Ann $175.00 $100.00 $210.00 $485.00",
      "007 3 4-1 $200.00",
      "007 3 5-1 $10.00",
      "Total $210.00",
    ]
  `);
  expect(texts('.deposit-signatures p')).toHaveLength(2);
  expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/^Shift 3 \(Kiosk 9, Ann, .*\) was recounted since: \$50.00 less/)]);
});

it('the safe drops of a shift that is closed in another period are listed apart', async () => {
  const drop = { kind: 'drop', reason: '', at: 0, clerk: 'ann', approver: 'ben', shift: 3, kiosk: 9 } as const;
  const movements: PeriodMovements['movements'] = [
    { ...drop, cents: 10_000, isCounted: true },
    { ...drop, cents: 5_000, isCounted: false },
    { ...drop, kind: 'out', cents: 700, isCounted: true },
  ];
  const text = createViewText(messages, makeView(), QUERY);
  await render(<ScreenTable table={defineDrops({ movements, hasAllMovements: true }, text)} text={text} />);
  expect(texts('tbody tr')).toEqual([
    expect.stringMatching(/^Shift 3 · Kiosk 9 .* Ann · approved by Ben \$100\.00 –$/),
    expect.stringMatching(/ – \$50\.00$/),
    'Total $100.00 $50.00',
  ]);
});
