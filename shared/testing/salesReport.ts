import type { SalesFigures, SalesReport } from '../api/reports';
import { HOUR_MS, QUARTER_HOUR_MS } from '../constants';
import type { Attendance } from '../domain/gate/attendance';

/** Returns figures that all differ, each multiplied by `n`. After refunds, they come to `n` times 6 sales, 17 tickets and 161.00. */
export function makeFigures(n: number): SalesFigures {
  const sold = { sales: 7 * n, tickets: 20 * n, cents: 19_000 * n };
  const refunded = { refundedSales: n, refundedTickets: 3 * n, refundedCents: 2_900 * n };
  return { ...sold, ...refunded, freeTickets: 2 * n, cash: 10_005 * n, card: 6_100 * n, check: 0, invoice: 0, rounding: 5 * n };
}

/** By default, the event is over. */
export function makeAttendance(fields: Partial<Attendance> = {}): Attendance {
  return {
    event: 'match',
    name: 'Match',
    sold: 36,
    listed: 90,
    admitted: 53,
    inside: 48,
    awaited: null,
    noShows: 19,
    kinds: [
      { kind: 'price', name: 'Adult', issued: 30, admitted: 21, admittedThenRefunded: 4, noShows: 13 },
      { kind: 'price', name: 'Child', issued: 6, admitted: 0, admittedThenRefunded: 0, noShows: 6 },
      { kind: 'list', name: 'Students', issued: 90, admitted: 32, admittedThenRefunded: 0, noShows: null },
    ],
    gates: [
      { kiosk: 1, name: 'North', admitted: 45 },
      { kiosk: 2, name: 'South', admitted: 8 },
    ],
    quarters: [
      { from: 5 * QUARTER_HOUR_MS, admitted: 11 },
      { from: 7 * QUARTER_HOUR_MS, admitted: 15 },
      { from: 8 * QUARTER_HOUR_MS, admitted: 27 },
    ],
    ...fields,
  };
}

/** Each row has figures of its own, so that one from the wrong table shows. They therefore don't add up to the totals. */
export function makeSalesReport(fields: Partial<SalesReport> = {}): SalesReport {
  const gala = { event: 'gala', name: 'Gala', cancelled: true } as const;
  const comp = { at: 0, clerk: 'ann', event: 'match', eventName: 'Match', categoryName: 'Guest' };
  const categories = [{ ...makeFigures(10), category: 'adult', name: 'Adult' }];
  return {
    applied: 9,
    totals: makeFigures(1),
    events: [
      { ...makeFigures(2), event: 'match', name: 'Match', capacity: 200, remaining: 83, categories },
      { ...makeFigures(3), ...gala, capacity: 300, remaining: 47, categories: [] },
    ],
    categories: [{ ...makeFigures(4), name: 'Adult' }],
    clerks: [{ ...makeFigures(5), clerk: 'ann', name: 'Ann' }],
    kiosks: [{ ...makeFigures(6), kiosk: 1, name: 'North' }],
    hours: [{ ...makeFigures(7), from: HOUR_MS }],
    days: [{ ...makeFigures(8), from: 0 }],
    packages: [{ ...makeFigures(9), package: 'family', name: 'Family' }],
    drawers: null,
    recoveries: [],
    refundsDue: [{ ...gala, tickets: 11, cents: 7_700 }],
    comps: [
      { ...comp, sale: '4.1', guest: 'Rosa', host: 'Mateo', tickets: 4, admitted: 3, approver: 'ben' },
      { ...comp, sale: '5.1', guest: 'Sam', tickets: 5, admitted: 0, approver: null },
    ],
    attendance: [makeAttendance()],
    ...fields,
  };
}
