import { expect, it } from 'vitest';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { REFERENCE_LENGTH_MAX } from '../../../shared/domain/money/bankChecks';
import { type ShiftReport, toBlindReport } from '../../../shared/domain/money/shifts';
import { LANGUAGES } from '../../../shared/i18n/languages';
import type { PrintContext } from './format';
import { layOutReceipt } from './receipt';
import { layOutShiftReport } from './shiftReport';
import { makeReport, makeSale } from './testing/job';
import { findFaults, readSlip } from './testing/slip';

const CONTEXT: PrintContext = {
  site: { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US' },
  clerks: [],
  language: 'en',
};
const STAMP = { at: 0, clerk: 'ann', approver: null };

function makePaidSale(kind: 'check' | 'invoice', reference: string, refund?: object): SaleView {
  const sale = { ...makeSale([1, 2]), payment: { kind, given: 2_400, change: 0, rounding: 0, reference } };
  const reversal = { ...STAMP, slot: 9, kiosk: 1, reason: null, total: 2_400, items: [], ...refund };
  return refund === undefined ? sale : { ...sale, status: 'void', reversals: [reversal] };
}

function makeZReport(reference: string): ShiftReport {
  const open = makeReport();
  const sum = (cents: number) => ({ sales: 1, tickets: 1, cents });
  const check = { ...STAMP, kind: 'check', shift: 3 } as const;
  const refund = { ...STAMP, isUndo: false, cash: 0, card: 0, reason: null };
  const checks = { found: ['4.1'], foundCents: 21_000, missingCents: 3_000 };
  return {
    ...open,
    totals: { ...open.totals, sold: { ...open.totals.sold, check: sum(24_500), invoice: sum(4_000) } },
    closed: { ...STAMP, z: 1, slot: 9, counted: 0, difference: -3_000, cancelledSince: null, checks },
    checks: [
      { ...check, sale: '4.1', reference: '1042', cents: 21_000 },
      { ...check, sale: '5.1', reference: '007', cents: 3_000, isMissing: true },
    ],
    invoices: [{ ...check, kind: 'invoice', sale: '6.1', reference, cents: 4_000 }],
    refunds: [
      { ...refund, sale: '7.1', cents: 500, payment: { kind: 'check', reference: '8' }, isHandedBack: true },
      { ...refund, sale: '6.1', cents: 1_000, payment: { kind: 'invoice', reference } },
    ],
  };
}

const MOMENT = { printedAt: 0, view: { kiosk: { id: 2 }, site: CONTEXT.site } as KioskView, unsettledSales: [], actions: [] };

it.each([
  ['check', undefined, 'Total $24.00 Check 1042 $24.00'],
  ['invoice', undefined, 'Total $24.00 Invoice to 1042 $24.00'],
  ['check', { isHandedBack: true }, 'Check handed back -$24.00 Paid after refunds $0.00'],
  ['check', {}, 'Owed by the business office -$24.00 Paid after refunds $0.00'],
  ['invoice', {}, 'Owed by the business office -$24.00 Paid after refunds $0.00'],
  ['check', { unpaid: true }, 'Total $24.00 Payment failed -$24.00 Paid after refunds $0.00'],
] as const)('the receipt of a sale by %s with the refund %j names no cash and no card', (kind, refund, expected) => {
  const text = readSlip(layOutReceipt(makePaidSale(kind, '1042', refund), 0, CONTEXT));
  expect(text).toContain(expected);
  expect(text).not.toMatch(/cash|card|change/i);
});

it('a Z report has a line for checks and one for invoices, and lists them and what is owed', () => {
  const text = readSlip(layOutShiftReport(makeZReport('Music'), MOMENT, CONTEXT));
  expect(text).toMatch(/Check.*\$245\.00.*Invoice.*\$40\.00/);
  expect(text).toContain('Missing checks $30.00');
  expect(text).toMatch(/CHECKS.*Check 1042.*Check 007 \(missing\).*Checks in the drawer \$210\.00.*INVOICES.*Invoice to Music/);
  expect(text).toContain('Check handed back: 8');
  expect(text.split('OWED BY THE BUSINESS OFFICE')[1]).toMatch(/^(?!.*7-1).*\$10\.00/);
});

it('a blind report has the checks, which the clerk must tick off, and no invoices', () => {
  const text = readSlip(layOutShiftReport(toBlindReport(makeZReport('Music')), MOMENT, CONTEXT));
  expect([text.includes('Check 1042'), text.includes('Music')]).toEqual([true, false]);
});

it.each(LANGUAGES)('the longest reference fits the paper in %s', (language) => {
  const [reference, context] = ['W'.repeat(REFERENCE_LENGTH_MAX), { ...CONTEXT, language }];
  expect(findFaults(layOutReceipt(makePaidSale('invoice', reference, {}), 0, context))).toEqual([]);
  expect(findFaults(layOutShiftReport(makeZReport(reference), MOMENT, context))).toEqual([]);
});

it('a Z report sets the sales of one check together, with their sum', () => {
  const report = makeZReport('Music');
  const checks = [...report.checks, { ...report.checks[0]!, sale: '9.1', cents: 600 }];
  expect(readSlip(layOutShiftReport({ ...report, checks }, MOMENT, CONTEXT))).toMatch(
    /Sale 4-1.*Sale 9-1.*Check 1042, 2 sales together \$216\.00 Check 007/,
  );
});
