import { act, waitFor } from '@testing-library/react/pure';
import { describe, expect, it, vi } from 'vitest';
import type { KioskView, SaleView } from '../../shared/api/service';
import { type BlindShiftReport, type ShiftReport, toBlindReport } from '../../shared/domain/money/shifts';
import { DrawerDialog } from '../features/cash/DrawerDialog';
import { Toast } from '../features/feedback/Toast';
import {
  APPLIED,
  fill,
  findAll,
  isDisabled,
  kiosk,
  makeRefusal,
  makeSale,
  makeSession,
  makeShift,
  makeView,
  press,
  render,
  tap,
  textOf,
  texts,
} from '../testing';
import { type CashCounts, sumCounts } from './CashCount';
import { ShiftScreen } from './ShiftScreen';

const DONE = { ...APPLIED, op: 'shift', shift: 3, expected: 16_100 } as const;
const sent = () => kiosk.calls('execute').map((request) => request.op === 'shift' && request.action);
const toasts = () => texts('[data-testid=toast]', document.body).filter(Boolean);

function open(shift: ShiftReport | BlindShiftReport | null = makeShift(), others: ShiftReport[] = []) {
  const view = makeView({ session: makeSession({ shift }) });
  const shiftReport = (number: number) => others.find((other) => other.shift === number) ?? shift;
  return render(
    <>
      <ShiftScreen view={view} />
      <Toast />
    </>,
    { view, shiftReport, shifts: others, lastCount: 9_000, execute: DONE, printDropSlip: 'job' },
  );
}

it('pays out of a shift that is still open at another kiosk, and stays on it', async () => {
  await open(makeShift(), [makeShift({ shift: 2, kiosk: 9 })]);
  await tap(/^Shift 2 · Kiosk 9/, 'Pay out');
  expect(textOf()).toContain('Kiosk 9, shift 2');
  await fill('Reason', 'Ice');
  await tap(...'15', /^Pay out \$15/);
  expect(sent()).toEqual([{ kind: 'out', cents: 1_500, reason: 'Ice', shift: 2 }]);
  expect(textOf(document.body)).toMatch(/close shift 2/i);
});

describe('a safe drop', () => {
  it('needs no reason, and prints its slip', async () => {
    await open();
    await tap('Safe drop', ...'100', 'Drop $100.00');
    expect(sent()).toEqual([{ kind: 'drop', cents: 10_000 }]);
    expect(kiosk.calls('printDropSlip')).toEqual([{ shift: 3, drop: DONE.requestId }]);
  });

  it('is listed in the report, also in a blind one, from where its slip is printed again', async () => {
    const drop = { kind: 'drop', cents: 10_000, reason: '', requestId: 'bag', at: 0, clerk: 'ann', approver: 'ben' } as const;
    await open(toBlindReport(makeShift({ movements: [drop] })));
    expect(textOf()).toMatch(/Safe drops.*Ann, approved by Ben.*-\$100\.00/);
    await tap('Print the slip');
    expect(kiosk.calls('printDropSlip')).toEqual([{ shift: 3, drop: 'bag' }]);
  });

  it('is taken back after a question, once, and that prints a slip too', async () => {
    const drop = { kind: 'drop', cents: 500, reason: '', requestId: 'a', at: 0, clerk: 'ann', approver: null } as const;
    const movements = [drop, { ...drop, kind: 'take-back', requestId: 'x', drop: 'a' } as const, { ...drop, requestId: 'b', cents: 700 }];
    await open(makeShift({ movements }));
    expect(texts('.list-row-main[aria-expanded]')).toEqual([expect.stringContaining('-$7.00')]);
    await tap(/^Safe drop .*7\.00/, 'Take back …', 'Take it back');
    expect(sent()).toEqual([{ kind: 'take-back', shift: 3, drop: 'b', cents: 700 }]);
    expect(kiosk.calls('printDropSlip')).toEqual([{ shift: 3, drop: DONE.requestId }]);
  });
});

describe('the drawer', () => {
  it.each([
    [['Pay in', 'From the safe'], 'Pay in $7.50', { kind: 'in', cents: 750, reason: 'From the safe' }, '$7.50 paid in.'],
    [['Pay out', 'Supplies'], 'Pay out $7.50', { kind: 'out', cents: 750, reason: 'Supplies' }, '$7.50 paid out.'],
    [['Correct the starting cash'], 'Change to $7.50', { kind: 'float', float: 750, shift: 3 }, 'The starting cash is now $7.50.'],
  ])('records %j as it was entered', async (taps, confirm, action, toast) => {
    await open();
    await tap(...taps, ...'7.5', confirm);
    expect(sent()).toEqual([action]);
    expect(toasts()).toEqual([toast]);
  });

  it('corrects the starting cash only once an amount is typed', async () => {
    await open();
    await tap('Correct the starting cash');
    expect(isDisabled('Save')).toBe(true);
  });

  it('corrects the shift that it was opened for, even if another one has begun', async () => {
    const show = (shift: number) => (
      <DrawerDialog
        step="float"
        view={makeView({ session: makeSession({ shift: makeShift({ shift }) }) })}
        onDone={() => {}}
        onClose={() => {}}
      />
    );
    (await render(show(3), { shiftReport: makeShift(), lastCount: null })).rerender(show(4));
    await tap('7', 'Change to $7.00');
    expect(sent()).toEqual([{ kind: 'float', float: 700, shift: 3 }]);
  });

  it('pays out only an amount with a reason, and says if that is refused', async () => {
    await open();
    kiosk.answer({ execute: makeRefusal('shift', 'faulty') });
    await tap('Pay out', '5');
    expect(isDisabled('Pay out $5.00')).toBe(true);
    await tap('Delete', 'Supplies');
    expect(isDisabled('Pay out $0.00')).toBe(true);
    await tap('5', 'Pay out $5.00');
    expect(texts('[role=alert]')).toEqual(['Refused as faulty']);
    expect(toasts()).toEqual([]);
  });

  it.each([
    [80, 'The starting cash is $10.00 less than the last count, $90.00.'],
    [90, 'The last count at this kiosk was $90.00.'],
    [95, 'The starting cash is $5.00 more than the last count, $90.00.'],
  ])('opens with %i dollars', async (dollars, note) => {
    await open(null);
    await tap('Open a shift', ...String(dollars));
    expect(texts('[role=status]')).toEqual([note]);
    // Banking the takings is usual, so a difference is no warning.
    expect(texts('.text-warn')).not.toContain(note);
    await tap('Open');
    expect(sent()).toEqual([{ kind: 'open', float: 100 * dollars }]);
  });
});

describe('the count', () => {
  async function count(entries: Record<string, string>): Promise<void> {
    for (const [label, keys] of Object.entries(entries)) {
      act(() => findAll(`[aria-label="${label}"]`)[0]!.focus());
      await tap(...keys);
    }
  }

  it('adds up bills, coins and the rest, and closes at once if that is what it expects', async () => {
    await open();
    await tap('Count and close');
    expect(kiosk.calls('openDrawer')).toHaveLength(1);
    expect(textOf(document.body)).not.toContain('$161');
    expect(isDisabled('Close the shift')).toBe(true);
    await count({ '$50.00': '3', 'Other amount': '8.5', '$0.25': '10' });
    expect(textOf()).toMatch(/Bills \$150.00 .* Coins \$2.50 /);
    expect(texts('.count-entry:not(.quiet)')).toEqual(['× 3', '× 10', '$ 8 . 5 0']);
    expect(texts('.count-amount')).toEqual(['$150', '$2.50']);
    expect(texts('.count-total')).toEqual(['Counted $161.00 10 × $0.25 = $2.50']);
    await tap('Close the shift');
    expect(sent()).toEqual([{ kind: 'close', counted: 16_100, shift: 3 }]);
  });

  it('takes at most four digits for a banknote', async () => {
    await open();
    await tap('Count and close', ...'12345');
    expect(findAll('[role=spinbutton]')[0]!.getAttribute('aria-valuenow')).toBe('1234');
  });

  it('has no total while it is empty or an amount is invalid', () => {
    const cases: CashCounts[] = [{ 100: '' }, { 100: '2', 0: '1.2.3' }, { 100: '2', 500: '' }];
    expect(cases.map((counts) => sumCounts(counts, 'USD'))).toEqual([null, null, 200]);
  });

  it.each([
    ['short', makeShift(), 160, /doesn’t match/],
    ['over', makeShift(), 162, /doesn’t match/],
    ['blind', toBlindReport(makeShift()), 161, /^Is this everything/],
  ])('asks first if it is %s, and Enter does not answer', async (_name, shift, dollars, question) => {
    await open(shift);
    await tap('Count and close');
    await count({ 'Other amount': String(dollars) });
    await press('{Enter}{Enter}{Enter}');
    expect(texts('.count-text')[0]).toMatch(question);
    expect(sent()).toEqual([]);
    await tap(`Close with $${dollars}.00`);
    expect(sent()).toEqual([{ kind: 'close', counted: 100 * dollars, shift: 3 }]);
  });

  it('starts the next clerk’s shift with what was counted', async () => {
    await open(makeShift({ clerk: 'ben' }));
    kiosk.answer({ execute: { ...DONE, closed: { z: 1, expected: 16_100, counted: 20_000, difference: 3_900 } } });
    await tap('Count and take over');
    expect(isDisabled('Take over')).toBe(true);
    await tap('2', 'Take over', 'Close with $200.00');
    expect(sent()).toEqual([
      { kind: 'close', counted: 20_000, shift: 3 },
      { kind: 'open', float: 20_000 },
    ]);
    expect(toasts()[0]).toContain('$39.00 over');
  });

  it('closes the selected shift of another kiosk, and leaves this drawer shut', async () => {
    await open(makeShift(), [makeShift({ shift: 5, kiosk: 2, expected: 10_000 })]);
    await tap(findAll('button.list-row-main')[0]!, 'Count and close shift 5', '1', 'Close the shift');
    expect(sent()).toEqual([{ kind: 'close', counted: 10_000, shift: 5 }]);
    expect(kiosk.calls('openDrawer')).toEqual([]);
  });
});

describe('the report', () => {
  const CLOSING = { z: 1, at: 0, slot: 9, clerk: 'ann', cancelledSince: null };
  const listRows = () => texts('[data-testid=shift-report] li:not(.tile)');

  it('has each amount in its place', async () => {
    const stamp = { reason: 'Safe', at: 0, clerk: 'ann', approver: null };
    await open(
      makeShift({
        movements: [
          { ...stamp, kind: 'in', cents: 2_000 },
          { ...stamp, kind: 'out', cents: 700 },
        ],
      }),
    );
    expect(texts('.tile')).toEqual(['Expected in the drawer $161.00']);
    expect(texts('thead')[1]).toMatch(/Sold Refunded Net$/);
    expect(texts('tbody tr')).toEqual([
      'Starting cash $100.00',
      'Cash sales $60.00',
      'Cash refunds -$12.00',
      'Paid in $20.00',
      'Paid out -$7.00',
      'Cash $60.00 $12.00 $48.00',
      'Card $36.00 $5.00 $31.00',
      'Total $96.00 $17.00 $79.00',
      'Tickets 12 3 9',
      'Of which free 4 1 3',
    ]);
    expect(texts('[data-testid=shift-report] .row-amount')).toEqual(['$20.00', '-$7.00']);
  });

  it.each([
    [159, '$2.00 short', 'bad'],
    [161, '$0.00', 'good'],
    [164, '$3.00 over', 'bad'],
  ])('calls a count of %i dollars %s', async (dollars, text, tone) => {
    const counted = 100 * dollars;
    const shift = makeShift({ closed: { ...CLOSING, counted, difference: counted - 16_100 } });
    await open(shift, [shift]);
    expect(texts('.shift-list .row-amount')).toEqual([`Z report 1 ${tone === 'good' ? 'Balanced' : text}`]);
    expect(listRows()).toEqual([]);
    expect(texts('.tile')).toEqual(['Expected in the drawer $161.00', `Counted $${dollars}.00`, `Difference ${text}`]);
    expect(texts(`.tile .text-${tone}`)).toEqual([text]);
  });

  it('has the recounts below the first count, and the undos apart from the refunds', async () => {
    const stamp = { shift: 3, at: 0, clerk: 'ann', approver: 'ben', reason: 'Why' };
    const refunds = [false, true].map((isUndo) => ({ ...stamp, isUndo, sale: '4.1', cents: isUndo ? 43_600 : 1_800, cash: 0, card: 0 }));
    const closed = { ...CLOSING, counted: 160_000, difference: 143_900, recounts: [{ ...stamp, counted: 16_000 }] };
    const shift = makeShift({ closed, refunds });
    await open(shift, [shift]);
    expect(texts('.shift-list .row-amount')).toEqual(['Z report 1 $1.00 short recounted']);
    expect(texts('[data-testid=shift-report]')[0]).toMatch(
      /\$1,439.00 over Recounts Why .*Ann, approved by Ben \$160.00 Difference after the recount \$1.00 short .* Undos Sale 4-1.*\$436.00 Refunds Sale 4-1: Why Cash .*Ben \$18.00$/,
    );
  });

  it('says that a recovery may have lost entries, and lists cancelled sales, on screen and in a PDF that has the year', async () => {
    const cancellation = { sale: '4.1', shift: 3, payment: 'cash', cash: 3_600, card: 0, at: 0, clerk: 'ann', approver: null } as const;
    await open(makeShift({ closed: { ...CLOSING, counted: 0, difference: 0 }, spansRecovery: true, cancellations: [cancellation] }));
    const printed: string[] = [];
    kiosk.answer({ drives: [], exportPdf: () => String(printed.push(...texts('.paper'))) });
    await tap('PDF');
    await vi.waitFor(() => expect(printed).toHaveLength(1));
    for (const text of [printed[0], texts('[data-testid=shift-report]')[0]])
      expect(text).toMatch(/across a recovery.*Cancelled sales.*Sale 4-1 Cash .*Ann \$36.00$/);
    expect(printed[0]).toMatch(/^Z report 1 .*Closed by .*1970/);
    expect(kiosk.calls('exportPdf')[0]!.heading).toMatch(/^Harder Stadium · Z report 1 · .*1970$/);
  });

  it('takes a recount with an amount and a reason', async () => {
    await open(makeShift({ closed: { ...CLOSING, counted: 170_000, difference: 153_900 } }));
    kiosk.answer({ execute: { ...APPLIED, op: 'recount', shift: 3, count: { z: 1, expected: 16_100, counted: 17_000, difference: 900 } } });
    await tap('Recount', 'Mistyped');
    expect(isDisabled('Save')).toBe(true);
    await tap(...'170');
    await fill('Reason', ' ');
    expect(isDisabled('Record $170.00')).toBe(true);
    await tap('Miscounted', 'Record $170.00');
    expect(kiosk.calls('execute')).toMatchObject([{ op: 'recount', shift: 3, counted: 17_000, reason: 'Miscounted' }]);
    expect(toasts()).toEqual(['Recount recorded. Difference: $9.00 over.']);
  });

  it('has the rounding, the corrections and the cancelled card sales', async () => {
    const stamp = { shift: 3, at: 0, clerk: 'ann', approver: null };
    await open(
      makeShift({
        lastCount: 9_100,
        totals: { ...makeShift().totals, rounding: -3 },
        cancelledCardSales: { sales: 2, cents: 4_400 },
        corrections: [
          { ...stamp, sale: null, from: 1_500, to: 10_000, cents: 8_500 },
          { ...stamp, sale: '4.1', from: 'cash', to: 'card', cents: -2_400, approver: 'ben' },
        ],
        hasAllMovements: false,
      }),
    );
    expect(texts('tbody tr')).toContain('Cash rounding -$0.03');
    expect(listRows()).toEqual([
      '2 cancelled card sales $44.00',
      expect.stringMatching(/^Starting cash changed from \$15.00 to \$100.00 .* Ann \$85.00$/),
      expect.stringMatching(/Payment changed from Cash to Card .* Ann, approved by Ben -\$24.00$/),
    ]);
    expect(texts('.note')).toContain('The starting cash is $9.00 more than the last count, $91.00.');
    expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/^Some are not listed yet/)]);
  });

  it('corrects the difference by the cash that was cancelled or reported since the closing', async () => {
    const sum = (sales: number, cents: number) => ({ sales, tickets: 9 * sales, cents });
    const cancelledSince = { cash: sum(2, 1_100), card: sum(0, 600), free: sum(0, 0) };
    const reportedSince = { cash: sum(3, 4_000), card: sum(4, 5_200), free: sum(5, 0) };
    const shift = makeShift({ closed: { ...CLOSING, counted: 18_600, difference: 2_500, cancelledSince, reportedSince } });
    await open(shift, [shift]);
    expect(listRows()).toEqual([
      'Cancelled or payment failed since: 2 sales, Cash -$11.00',
      'Cancelled or payment failed since: Card -$6.00',
      '3 sales reported since, Cash $40.00',
      'Sales reported since, Card $52.00',
      '5 sales reported since, Free $0.00',
    ]);
    expect(texts('.tile').slice(2)).toEqual([
      'Difference $25.00 over',
      'Expected after these changes $190.00',
      'Difference after these changes $4.00 short',
    ]);
    expect(texts('.shift-list .row-amount')).toEqual(['Z report 1 $4.00 short Corrected difference']);
  });

  it('has only the starting cash if the count is blind', async () => {
    await open(toBlindReport(makeShift({ lastCount: 10_000 })));
    expect(texts('.tile, tbody tr, .dialog-warning')).toEqual(['Starting cash $100.00']);
  });

  it('says how much cash of this shift is not reported yet, once it knows all of those sales', async () => {
    const card = { kind: 'card', given: 0, change: 0, rounding: 0 } as const;
    const sales = [
      makeSale({ sale: '4.1', shift: 3, total: 700 }),
      makeSale({ sale: '5.1', shift: 3, total: 1_100 }),
      makeSale({ sale: '6.1', shift: 3, payment: card }),
      makeSale({ sale: '7.1', shift: 2 }),
    ];
    const shift = makeShift();
    const reserve = { unreported: sales.map(({ sale }) => sale) } as unknown as KioskView['reserve'];
    const view = makeView({ session: makeSession({ shift }), reserve });
    const loads: (() => void)[] = [];
    const sale = (id: string) => new Promise<SaleView>((resolve) => loads.push(() => resolve(sales.find((other) => other.sale === id)!)));
    await render(<ShiftScreen view={view} />, { view, shiftReport: shift, shifts: [], sale });
    for (const load of loads) {
      expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/reported 4 sales[^$]*$/)]);
      await act(async () => load());
    }
    expect(texts('.dialog-warning')).toEqual([expect.stringContaining('hold $18.00 more in cash')]);
  });

  it.each([
    ['changing', true, /reported 2 sales.*hold \$17.00 more in cash/],
    ['changing', false, /reported 1 sale.*waits for the network.*hold \$16.00 more in cash/],
    ['cancelling', true, /reported 2 sales.*hold \$14.00 more in cash/],
    ['cancelling', false, /reported 1 sale.*waits for the network.*hold \$13.00 more in cash/],
    ['cancelling', null, /^A cancellation or a change to cash waits.*hold \$1.00 less in cash/],
  ])('counts the cash of a split sale that is %s, from the reserve: %s', async (state, isUnreported, warning) => {
    const payment = { kind: 'split', given: 100, change: 0, rounding: 0 } as const;
    const sales = [
      makeSale({ sale: '4.1', shift: 3, total: 1_400 }),
      makeSale({ sale: '5.1', requestId: 'split', shift: 3, total: 300, payment }),
    ];
    const action =
      state === 'changing'
        ? { state, command: { op: 'payment', sale: '5.1' }, card: { payment: { ...payment, kind: 'cash', given: 500 } } }
        : { state, command: { op: 'buy', requestId: 'split' }, response: { ok: true, op: 'buy', sale: '5.1' } };
    const shift = makeShift();
    const reserve = { unreported: isUnreported === null ? [] : isUnreported ? ['4.1', '5.1'] : ['4.1'] } as unknown as KioskView['reserve'];
    const view = makeView({ session: makeSession({ shift }), reserve });
    const sale = (id: string) => sales.find((other) => other.sale === id)!;
    await render(<ShiftScreen view={view} />, {
      view,
      shiftReport: shift,
      shifts: [],
      sale,
      actions: { version: 1, actions: [action as never] },
    });
    await waitFor(() => expect(texts('.dialog-warning').join()).toMatch(warning));
  });
});
