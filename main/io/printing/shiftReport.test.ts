import { expect, it } from 'vitest';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { type BlindShiftReport, type ShiftReport, toBlindReport } from '../../../shared/domain/money/shifts';
import { LANGUAGES } from '../../../shared/i18n/languages';
import type { PrintContext } from './format';
import { layOutShiftReport } from './shiftReport';
import { makeReport, makeSale } from './testing/job';
import { findFaults, readSlip } from './testing/slip';

const CONTEXT: PrintContext = {
  site: { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US' },
  clerks: [
    { id: 'ann', name: 'Ann López' },
    { id: 'mia', name: 'Mia' },
  ],
  language: 'en',
};
const OPEN = makeReport();
const OFFLINE_SALE: SaleView = { ...makeSale([1, 2]), shift: 3, payment: { kind: 'cash', given: 2400, change: 0, rounding: 0 } };
const CLOSING = { z: 9, at: OPEN.openedAt, slot: 9, clerk: 'mia', counted: 17_000, difference: -400, cancelledSince: null };

const STAMP = { at: OPEN.openedAt, clerk: 'mia', approver: null };
const UNDO = { ...STAMP, isUndo: true, sale: '4.1', cents: 40_000, cash: 40_000, card: 0, reason: null };
const REFUNDS = [
  UNDO,
  { ...UNDO, isUndo: false, sale: '5.1', cents: 1_800, cash: 1_000, card: 800, reason: 'Ill' },
  { ...UNDO, sale: '6.1', cents: 3_600, cash: 0, card: 3_600 },
];
const CANCELLATION = { ...STAMP, sale: '7.1', shift: 3, payment: 'split', cash: 1_000, card: 800 } as const;

const layOut = (report: ShiftReport | BlindShiftReport, unreportedSales: readonly SaleView[] = [], context = CONTEXT) => {
  const view = {
    kiosk: { id: 2 },
    site: context.site,
    reserve: { unreported: unreportedSales.map(({ sale }) => sale) },
  } as unknown as KioskView;
  return layOutShiftReport(
    report,
    { printedAt: Date.parse('2026-11-21T06:00:00Z'), view, unsettledSales: unreportedSales, actions: [] },
    context,
  );
};

it('a Z report has the cash, the count, the sales by payment, and each pay-out with its reason, time and clerk', () => {
  const corrections = [{ ...OPEN.movements[0]!, shift: 3, sale: null, from: 1_500, to: 15_000, cents: 13_500 }];
  const text = readSlip(layOut({ ...OPEN, closed: CLOSING, lastCount: 16_000, corrections }));
  for (const part of [
    'Z report 9',
    'Closed by Mia',
    'Starting cash $150.00 Cash sales $48.00 Cash refunds -$12.00 Paid in $0.00 Paid out -$12.00',
    'Expected $174.00 Counted $170.00 Difference $4.00 short',
    'Cash Sold $48.00 Refunded $12.00 Net $36.00',
    'Tickets Sold 4 Refunded 1 Net 3',
    'The starting cash is $10.00 less than the last count, $160.00.',
    'Starting cash changed from $15.00 to $150.00',
    'Pizza -$12.00 Pay out Fri, Nov 20, 2026, 10:30 AM Ann López, approved by Mia',
    'As of Fri, Nov 20, 2026, 10:00 PM',
  ])
    expect(text).toContain(part);
});

it('undos and refunds are listed apart, and the recounts stand below an unchanged Z report', () => {
  const read = (closed: ShiftReport['closed']) =>
    readSlip(layOut({ ...OPEN, refunds: REFUNDS, closed })).replaceAll(' Fri, Nov 20, 2026, 10:30 AM Mia', ';');
  expect(read(CLOSING)).toContain(
    'UNDOS Sale 4-1 $400.00 Cash; Sale 6-1 $36.00 Card; Total $436.00 REFUNDS Sale 5-1: Ill $18.00 Cash and card; As of',
  );
  const recounts = [1_750, 17_500].map((counted) => ({ ...STAMP, shift: 3, counted, reason: 'Mistyped' }));
  const below = 'RECOUNTS Mistyped $17.50; Mistyped $175.00; Difference after the recount $1.00 over';
  expect(read({ ...CLOSING, recounts })).toBe(read(CLOSING).replace('As of', `${below} As of`));
});

it('a blind X report has no amounts but the starting cash and the pay-outs', () => {
  expect(
    readSlip(layOut(toBlindReport({ ...OPEN, refunds: REFUNDS, cancellations: [CANCELLATION] }), [OFFLINE_SALE])).match(/\$[\d.]+/g),
  ).toEqual(['$150.00', '$12.00']);
});

it('a report says what it lacks, and what has changed since the closing', () => {
  expect(readSlip(layOut({ ...OPEN, spansRecovery: true, cancellations: [CANCELLATION] }))).toMatch(
    /open across a recovery.*CANCELLED SALES, IN NO TOTAL Sale 7-1 \$10.00 Cash/,
  );
  expect(readSlip(layOut({ ...OPEN, hasAllMovements: false }, [OFFLINE_SALE]))).toMatch(
    /not yet reported 1 sale.*\$24.00 more.*Some are not listed yet/,
  );
  const text = readSlip(layOut({ ...OPEN, closed: { ...CLOSING, cancelledSince: OPEN.totals.back } }));
  expect(text).toMatch(/Cancelled or payment failed since.*-\$12.00.*\$162.00.*\$8.00/);
});

it.each(LANGUAGES)('long reasons and large amounts stay on the paper: %s', (language) => {
  const movements = [{ ...OPEN.movements[0]!, reason: 'W'.repeat(200), cents: 2_000_000_000 }];
  const report = { ...OPEN, expected: 2_000_000_000, movements, closed: { ...CLOSING, reportedSince: OPEN.totals.sold } };
  expect(findFaults(layOut(report, [], { ...CONTEXT, language, site: { ...CONTEXT.site, currency: 'IDR' } }))).toEqual([]);
});
