import { expect, it } from 'vitest';
import type { ExportQuery } from '../../../shared/api/reports';
import type { ShiftReport } from '../../../shared/domain/money/shifts';
import { CATALOGUES } from '../../../shared/i18n';
import { makeSalesReport } from '../../../shared/testing/salesReport';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import type { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import { Reports, type ReportsDeps } from '../reports';
import { buildExport } from './exports';

type Source = Parameters<typeof buildExport>[3];

/** Returns a function that reads the columns with some titles, as a line for each row in which they are not all empty. */
async function exportTable(query: ExportQuery, source: Partial<Source>) {
  const table = await buildExport(query, CATALOGUES.en, VENUE_SETTINGS, source as Source, () => false);
  const [header, ...rows] = table
    .toBytes()
    .toString()
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
  return (...titles: string[]) =>
    rows.map((row) => titles.map((title) => row[header!.indexOf(title)]!.trim() || '_').join(' ')).filter((line) => /[^_ ]/.test(line));
}

function createReports(...commands: PartialCommand[]): Reports {
  const shop = bootstrapSite(event('match', 100), event('gala', 100));
  for (const command of commands) expect(applyOne(shop, command)).toMatchObject({ ok: true });
  return toReports(shop);
}

function toReports(shop: ShopState): Reports {
  return new Reports({
    shop: () => shop,
    now: () => 0,
    kioskName: String,
    venueSettings: () => VENUE_SETTINGS,
  } as unknown as ReportsDeps);
}

const OPEN_SHIFT = { op: 'shift', action: { kind: 'open', float: 5_000 } } as const;

it('the sales have a row for what is kept and for each refund, which goes to the card first', async () => {
  const reports = createReports(
    OPEN_SHIFT,
    { ...buy('split', '4 match + 1 gala'), shift: 1, payment: { kind: 'split', cash: 4_100 } },
    { ...OPEN_SHIFT, kiosk: 2 },
    { op: 'void', shift: 1, sale: '3.1', tickets: [{ event: 'gala', number: 1 }] },
    { op: 'void', kiosk: 2, shift: 2, sale: '3.1', tickets: [3, 4].map((number) => ({ event: 'match', number })) },
    { ...buy('card', '3 match/child'), shift: 1, payment: { kind: 'card' } },
    { ...buy('cancelled', '2 match/child'), shift: 1, payment: { kind: 'cash' } },
    { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } },
    OPEN_SHIFT,
    { op: 'cancel', target: 'cancelled' },
  );
  const read = await exportTable({ what: 'sales', query: {} }, reports);
  expect(read('status', 'price', 'tickets', 'net revenue', 'cash', 'card', 'cash taken', 'card taken')).toEqual([
    'cancelled 5.00 0 0.00 0.00 0.00 0.00 0.00',
    'sold 5.00 3 15.00 0.00 15.00 0.00 15.00',
    'sold 12.00 2 24.00 24.00 0.00 24.00 0.00',
    'refunded 12.00 0 0.00 0.00 0.00 17.00 7.00',
    'refunded 12.00 0 0.00 0.00 0.00 0.00 12.00',
  ]);
  expect(read('tickets refunded', 'amount refunded', 'cash refunded', 'card refunded', 'refund shift')).toEqual([
    '0 0.00 0.00 0.00 _',
    '0 0.00 0.00 0.00 _',
    '0 0.00 0.00 0.00 _',
    '2 24.00 17.00 7.00 2',
    '1 12.00 0.00 12.00 1',
  ]);
});

it('a refund between two shifts is in neither', async () => {
  const close = { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } } as const;
  const reports = createReports(OPEN_SHIFT, { ...buy('sale', '1 match'), shift: 1 }, close, { op: 'void', sale: '3.1' }, OPEN_SHIFT);
  expect((await exportTable({ what: 'sales', query: {} }, reports))('amount refunded', 'refund shift')).toEqual(['12.00 _']);
});

it('a shift counts what the cards of its own cancelled sales were to pay, and lists its own corrections', async () => {
  const card = { shift: 1, payment: { kind: 'card' } } as const;
  const reports = createReports(
    OPEN_SHIFT,
    { ...OPEN_SHIFT, kiosk: 2 },
    { ...buy('refunded', '5 match'), ...card },
    { op: 'void', shift: 1, sale: '4.1' },
    { ...buy('card', '1 match'), ...card },
    { ...buy('split', '2 match'), shift: 1, payment: { kind: 'split', cash: 700 } },
    { ...buy('cash', '3 match'), shift: 1, payment: { kind: 'cash' } },
    { ...buy('other', '4 match'), ...card, kiosk: 2, shift: 2 },
    ...['card', 'split', 'cash'].map((target) => ({ op: 'cancel' as const, target })),
    { op: 'cancel', kiosk: 2, target: 'other' },
    { op: 'shift', action: { kind: 'float', shift: 1, float: 900 } },
  );
  expect(await Promise.all(reports.shifts(null, 2).map((shift) => reports.shiftReport(shift)))).toMatchObject([
    { cancelledCardSales: { sales: 1, cents: 4_800 }, corrections: [] },
    { cancelledCardSales: { sales: 2, cents: 2_900 }, corrections: [{ cents: -4_100 }] },
  ]);
});

it('a card sale that one from the reserve has replaced does not count as cancelled', async () => {
  const office = new TestBoxOffice();
  const offlineSale = office.sellOffline('a', '1 match');
  for (const command of [OPEN_SHIFT, { ...buy('a', '1 match'), shift: 1, payment: { kind: 'card' } }]) office.execute(command);
  expect(office.settle([{ ...offlineSale, gaveUp: true }])).toMatchObject({ notes: [{ kind: 'replaced' }] });
  const reports = toReports(office.shop);
  expect((await reports.shiftReport(reports.shifts(null, 1)[0]!)).cancelledCardSales).toEqual({ sales: 0, cents: 0 });
});

it('the report has each figure in its column', async () => {
  const read = await exportTable({ what: 'report', query: {} }, { report: async () => makeSalesReport(), clerkName: String });
  expect(read('sales', 'tickets', 'free tickets', 'net revenue', 'cash', 'card', 'rounding')[0]).toBe('6 17 2 161.00 100.05 61.00 0.05');
  expect(read('sales made', 'tickets sold', 'amount sold')[0]).toBe('7 20 190.00');
  expect(read('whole sales refunded', 'tickets refunded', 'amount refunded')[0]).toBe('1 3 29.00');
  expect(read('amount left to refund')).toEqual(['77.00']);
  expect(read('table', 'tickets').filter((line) => !line.startsWith('attendance'))).toEqual([
    'total 17',
    'left to refund 11',
    'comp 4',
    'comp 5',
    'event 34',
    'event 51',
    'event and price 170',
    'price 68',
    'package 153',
    'clerk 85',
    'kiosk 102',
    'day 136',
    'hour 119',
    'game _',
    'game _',
  ]);
  expect(read('admitted').join(' ')).toBe('53 21 0 32 45 8 11 15 27 3 0 53 0');
  expect(read('sold in all', 'on lists', 'admitted and then refunded', 'no-shows', 'inside')).toEqual([
    '36 90 4 19 48',
    '30 _ 4 13 _',
    '6 _ 0 6 _',
    '_ 90 0 _ _',
    '_ _ _ 19 _',
  ]);
});

it('a shift and its pay-ins and pay-outs have each figure in its column', async () => {
  const sum = (tickets: number, price: number) => ({ sales: 1, tickets, cents: tickets * price });
  const byKind = (n: number) => ({ cash: sum(2 * n, 550), card: sum(3 * n, 100), free: sum(4 * n, 0) });
  const stamp = { shift: 3, at: 0, clerk: 'ann', approver: null };
  const recounts = [100, 17_900].map((counted) => ({ ...stamp, counted, approver: 'mia', reason: 'Mistyped' }));
  const shift: ShiftReport = {
    shift: 3,
    kiosk: 1,
    clerk: 'ann',
    clerks: [],
    openedAt: 0,
    openedSlot: 2,
    float: 10_000,
    lastCount: 9_000,
    totals: { sold: byKind(7), back: byKind(2), cashIn: 2_000, cashOut: 700, rounding: -5 },
    expected: 16_795,
    closed: { ...stamp, z: 1, slot: 9, counted: 16_700, difference: -95, cancelledSince: byKind(3), reportedSince: byKind(4), recounts },
    corrections: [
      { ...stamp, sale: '4.1', from: 'cash', to: 'card', cents: -2_400 },
      { ...stamp, sale: null, from: 1_500, to: 10_000, cents: 8_500 },
    ],
    refunds: [],
    checks: [],
    invoices: [],
    cancellations: [],
    spansRecovery: false,
    cancelledCardSales: { sales: 0, cents: 0 },
    movements: [
      { ...stamp, kind: 'in', cents: 1_200, reason: 'Safe' },
      { ...stamp, kind: 'out', cents: 400, reason: 'Ice' },
    ],
    hasAllMovements: false,
  };
  const source = { shifts: () => [shift], shiftReport: async () => shift, clerkName: String };
  const read = await exportTable({ what: 'shifts' }, source);
  expect(read('tickets sold', 'tickets refunded', 'free tickets')).toEqual(['63 18 28']);
  expect(read('cash sales', 'card sales', 'cash refunded', 'card refunded', 'rounding')).toEqual(['77.00 21.00 22.00 6.00 -0.05']);
  expect(read('starting cash', 'cash in', 'cash out', 'expected', 'counted', 'difference')).toEqual([
    '100.00 20.00 7.00 167.95 167.00 -0.95',
  ]);
  expect(read('starting cash first entered', 'sales with an edited payment', 'cash changed by these edits')).toEqual(['15.00 4-1 -24.00']);
  expect(read('cash cancelled since', 'card cancelled since')).toEqual(['33.00 9.00']);
  expect(read('cash reported since', 'card reported since')).toEqual(['44.00 12.00']);
  expect(read('recounted', 'difference after the recount', 'recounted by', 'recount approved by', 'reason for the recount')).toEqual([
    '179.00 0.05 ann mia Mistyped',
  ]);
  // The last row has the net amount of those that this kiosk's history lacks.
  expect((await exportTable({ what: 'pay-ins-and-outs' }, source))('amount')).toEqual(['12.00', '-4.00', '5.00']);
});
