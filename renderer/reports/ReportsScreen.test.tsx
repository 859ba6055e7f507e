import { act } from 'react';
import { describe, expect, it, vi } from 'vitest';
import { type DrawersReport as Drawers, type PeriodMovements, sumReductions } from '../../shared/api/drawers';
import type { SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { DAY_MS } from '../../shared/constants';
import { getMonth } from '../../shared/domain/day';
import type { Attendance } from '../../shared/domain/gate/attendance';
import { createViewText } from '../../shared/reports/text';
import { makeAttendance, makeFigures, makeSalesReport } from '../../shared/testing/salesReport';
import { Toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { fill, kiosk, makeView, render, tap, texts } from '../testing';
import { AttendanceReport } from './AttendanceReport';
import { DrawersReport, Shortages } from './DrawersReport';
import { ReportsScreen } from './ReportsScreen';

/** Returns the lines of a table, its heading first. */
const readTable = (title: string) => texts(`[data-table="${title}"] tr`);

const figures = (n: number) => ({
  shifts: n,
  float: 30 * n,
  expected: 100 * n,
  counted: 200 * n,
  short: 300 * n,
  over: 400 * n,
  cashIn: 500 * n,
  cashOut: 600 * n,
  drops: 0,
  card: 700 * n,
  checks: 0,
  missingChecks: 0,
  checkList: [],
  reductions: sumReductions((['undo', 'refund', 'refund', 'edit'] as const).map((kind, index) => ({ kind, cents: (11 + index) * n }))),
});
const HEADER = { shift: 3, kiosk: 9, clerk: 'ann', openedAt: DAY_MS };
const STAMP = { at: 3 * DAY_MS, clerk: 'ann', approver: 'ben' };
const CLOSING = { z: 5, at: 2 * DAY_MS, slot: 9, clerk: 'ben', counted: 2_000, difference: 1_960, cancelledSince: null };
const sold = (cents: number) => ({ sales: 1, tickets: 1, cents });
const SINCE = {
  reportedSince: { cash: sold(60), card: sold(50), free: sold(0) },
  recounts: [{ ...STAMP, shift: 3, counted: 200, reason: 'Mistyped' }],
};
const DRAWERS: Drawers = {
  statement: {
    lines: {
      revenue: 84_900,
      card: -26_000,
      rounding: 0,
      cash: 58_900,
      countedElsewhere: -21_100,
      takenElsewhere: 700,
      noDrawer: -800,
      cashIn: 900,
      cashOut: -2_000,
      short: -6_000,
      over: 0,
      unexplained: 0,
      counted: 30_600,
      ...{ check: 0, invoice: 0, drops: 0, missingChecks: 0, inSafe: 0, checks: 0, deposit: 30_600 },
    },
    refundedCents: 3_600,
    countedElsewhere: [
      { ...HEADER, closedAt: 2 * DAY_MS, spansRecovery: false, cents: -21_000 },
      { ...HEADER, shift: 5, closedAt: null, spansRecovery: true, cents: -100 },
    ],
    takenElsewhere: [{ ...HEADER, closedAt: 2 * DAY_MS, spansRecovery: false, cents: 700 }],
    noDrawer: [
      { kiosk: 9, areRefunds: false, clerks: ['ann', 'ben'], days: [0, DAY_MS], cents: -1_000 },
      { kiosk: 9, areRefunds: true, clerks: ['ben'], days: [0, 0], cents: 200 },
    ],
  },
  referenced: [],
  owed: [],
  totals: { ...figures(10), over: 0 },
  clerks: [{ clerk: 'ben', ...figures(2) }],
  shifts: [
    { ...HEADER, ...figures(1), over: 0, closed: { ...CLOSING, ...SINCE }, spansRecovery: false },
    { ...HEADER, ...figures(0), shift: 4, closed: { ...CLOSING, counted: 0 }, spansRecovery: true },
  ],
  corrections: [{ ...STAMP, kind: 'edit', cents: 4_800, shift: 3, sale: '4.1', isTakenBack: true }],
  openings: [60_600, 15_000].map((lastCount, index) => ({ ...HEADER, float: 20_000, firstFloat: 20_000 + index, lastCount, countedAt: 0 })),
  cards: [3, null].map((shift) => ({ day: 0, kiosk: 9, shift, cents: shift ? 25_000 : 1_000 })),
};
const PAID: PeriodMovements = {
  movements: [
    { ...STAMP, ...HEADER, kind: 'out', cents: 2_000, reason: 'Safe drop', isCounted: true },
    { ...STAMP, ...HEADER, kind: 'in', cents: 500, reason: 'Change', approver: null, isCounted: false },
  ],
  hasAllMovements: true,
};

describe('the revenue', () => {
  /** Resolves to the texts that the chart has drawn. */
  async function open(fields: Partial<SalesReport> = {}, view = makeView()) {
    // happy-dom has no canvas for the chart.
    const drawn: string[] = [];
    const canvas = new Proxy({}, { get: (_, name) => (name === 'fillText' ? (text: string) => drawn.push(text) : () => ({ width: 0 })) });
    vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(canvas as never);
    vi.stubGlobal('Path2D', new Proxy(Object, { construct: () => canvas }));
    await render(
      <>
        <ReportsScreen view={view} />
        <Toast />
      </>,
      { report: makeSalesReport({ attendance: [], ...fields }) },
    );
    return drawn;
  }

  it('has each figure in its place, after refunds', async () => {
    const chartTexts = await open();
    expect(chartTexts.slice(-2)).toEqual(['$1,127', '119']);
    expect(texts('.tile')).toEqual([
      'Net revenue $161.00 after $29.00 refunded or undone $483.00 of it for cancelled events',
      'Cash $100.05 with $0.05 rounding',
      'Card $61.00',
      'Tickets sold 20 in 7 sales',
      'Tickets refunded 3 1 whole sale · net sold: 17',
      'Free tickets 2 comps: 9',
    ]);
    expect(texts('.dialog-warning')).toEqual([expect.stringMatching(/^Gala is cancelled, and \$77.00 for 11 tickets is left to refund/)]);
    expect(texts('.columns figcaption, .columns th[scope=col]:first-child')).toEqual(['Tickets by hour January 1, 1970', 'By event']);
    expect(['By event', 'By hour', 'Packages'].flatMap(readTable)).toEqual([
      'By event Tickets Revenue',
      'Match No date · 83 left 34 $322.00',
      'Gala No date · 47 left · Cancelled · $77.00 left to refund 51 $483.00',
      'By hour Tickets Revenue',
      'Thu, Jan 1, 1970, 1 AM 119 $1,127.00',
      'Packages Sold Refunded Revenue',
      'Family 63 180 tickets 9 27 tickets $1,449.00',
    ]);
    expect(readTable('Comps').slice(1)).toEqual([
      'Rosa Guest of Mateo · Guest · Match · approved by Ben 4 3',
      'Sam Guest · Match · approved by Ann 5 0',
    ]);
  });

  it('is printed as plain tables, from figures that are fetched for the PDF', async () => {
    await open();
    const printed: string[] = [];
    const exportPdf = () => {
      printed.push(...texts('.paper tr'));
      return 'report.pdf';
    };
    kiosk.answer({ drives: [], report: makeSalesReport({ drawers: DRAWERS, comps: [] }), movements: PAID, exportPdf });
    await tap('PDF');
    await vi.waitFor(() => expect(kiosk.calls('exportPdf')).toHaveLength(1));
    expect(printed.slice(0, 2)).toEqual(['Statement', 'Item Amount']);
    expect(printed).toEqual(
      expect.arrayContaining([
        'Net revenue $161.00',
        'after $29.00 refunded or undone · $483.00 of it for cancelled events',
        'Closed Kiosk Shift Clerk Z report Starting cash Expected Counted Short Over',
        'Jan 3, 1970 Kiosk 9 3 Ann 5 $0.30 $1.00 changed $2.00 recounted -$3.00 –',
        'Adult 68 $644.00',
        'Ann $950.00 100 tickets $145.00 15 tickets $805.00 85 tickets',
        'Kiosk 1 (North) 102 $966.00',
      ]),
    );
    expect(printed.join()).toMatch(/Safe drop(?!.*Rosa)/);
    expect(kiosk.calls('exportPdf')[0]!.heading).toMatch(/^Harder Stadium · .* \d{4}$/);
    expect(texts('.paper')).toEqual([]);
  });

  it('has Games for a season, which is the first page of the PDF', async () => {
    await open({ attendance: [makeAttendance(), makeAttendance({ earlierDay: 0, admitted: 7 })] });
    expect(readTable('Games')).toEqual([]);
    await fill('Period', 'lastMonth');
    expect(readTable('Games')).toEqual([
      'Games Paid Complimentary From lists Admitted No-shows Revenue',
      'Match No date · sold in all periods: 36 · admitted before the tickets were made valid again: 7 30 4 32 53 19 $322.00',
      'Gala No date · Cancelled 45 6 0 0 – $483.00',
      'Total 75 10 32 53 19 $805.00',
    ]);
    const printed: string[] = [];
    kiosk.answer({ drives: [], movements: PAID, exportPdf: () => `${printed.push(...texts('.paper .own-page tr'))}.pdf` });
    await tap('PDF');
    await vi.waitFor(() => expect(printed[1]).toBe('Event Date Paid Complimentary From lists Admitted No-shows Revenue'));
    expect(printed.at(-1)).toBe('Total 75 10 32 53 19 $805.00');
  });

  it('is saved as a workbook, for the chosen period and event', async () => {
    await open();
    kiosk.answer({ drives: [], exportWorkbook: 'report.xlsx' });
    await fill('Event', 'match');
    await tap('Workbook');
    await vi.waitFor(() => expect(texts('[data-testid=toast]', document.body).join()).toContain('Saved as report.xlsx'));
    expect(kiosk.calls('exportWorkbook')).toEqual([{ query: kiosk.calls('report').at(-1), drive: null }]);
  });

  it('is not saved for a period that lacks a date, nor as a PDF that would block the page', async () => {
    await open();
    kiosk.answer({
      drives: [],
      report: makeSalesReport({ drawers: DRAWERS }),
      movements: { ...PAID, movements: Array(2_500).fill(PAID.movements[0]) },
    });
    await tap('PDF');
    await vi.waitFor(() => expect(texts('[data-testid=toast]', document.body).join()).toContain('too long for a PDF'));
    await fill('Period', 'dates');
    await fill('To', '');
    expect(texts('.page-actions button, .empty')).toEqual(['Enter the first and the last day.']);
  });

  it('is by day if there are several, and says what is left to refund for each cancelled event', async () => {
    const events = makeSalesReport().events.map((event) => ({ ...event, cancelled: true as const }));
    await open({ events, days: [1, 2].map((day) => ({ ...makeFigures(day), from: day * DAY_MS })) });
    expect(readTable('By day').slice(1)).toEqual(['January 2, 1970 17 $161.00', 'January 3, 1970 34 $322.00']);
    expect(readTable('By event')[1]).toBe('Match No date · 83 left · Cancelled 34 $322.00');
  });

  it('says how many offline sales it lacks', async () => {
    await open({ events: [], refundsDue: [] }, makeView({ reserve: { unreported: ['4.1', '5.1'] } as unknown as KioskView['reserve'] }));
    expect(texts('.dialog-warning')).toEqual([expect.stringContaining('not yet reported 2 sales')]);
  });

  it('has no notes without sales, and is asked for by period and event', async () => {
    await open({ totals: makeFigures(0), events: [], comps: [] });
    expect(texts('.tile .note, .tile .text-warn, .columns')).toEqual(['in 0 sales']);
    await fill('Event', 'match');
    const [today, match] = kiosk.calls('report');
    expect(today).toEqual({ from: expect.any(Number), to: today!.from! + DAY_MS });
    expect(match).toEqual({ ...today, event: 'match' });
    await fill('Period', 'lastMonth');
    expect(kiosk.calls('report').at(-1)).toEqual({ ...getMonth(today!.from!, makeView().site.timeZone, 1), event: 'match' });
  });
});

describe('the attendance', () => {
  const open = (...days: Partial<Attendance>[]) =>
    render(<AttendanceReport attendance={days.map(makeAttendance)} query={{}} text={createViewText(messages, makeView(), {})} />);

  it('has each count in its place', async () => {
    await open({});
    expect(texts('.tile, h3')).toEqual(['Admitted 53', 'No-shows 19', 'Match No date · 53 admitted']);
    expect(['Attendance', 'By price or list', 'By gate', 'By quarter hour'].flatMap(readTable)).toEqual([
      'Attendance Sold in all On lists Admitted No-shows',
      'Match No date 36 90 53 19',
      'By price or list Admitted Sold or listed No-shows',
      'Adult 4 refunded after entry 21 30 13',
      'Child 0 6 6',
      'Students Guest list 32 90 –',
      'By gate Admitted',
      'Kiosk 1 (North) 45',
      'Kiosk 2 (South) 8',
      'By quarter hour :00 :15 :30 :45 Total',
      'Thu, Jan 1, 1970, 1 AM 0 11 0 15 26',
      'Thu, Jan 1, 1970, 2 AM 27 0 0 0 27',
    ]);
  });

  it('says who is inside and who is awaited during an event, and only who came on an earlier day', async () => {
    await open({ earlierDay: 0, sold: null, listed: null, inside: null, noShows: null }, { awaited: 17, noShows: null });
    expect(readTable('Attendance').slice(1)).toEqual([
      expect.stringMatching(/valid again – – 53 –$/),
      'Match No date · 17 not in yet 36 90 53 –',
    ]);
    expect(texts('h3')).toEqual([expect.stringMatching(/valid again · 53 admitted$/), 'Match No date · 53 admitted · 48 inside']);
    expect(texts('[data-table="By price or list"] thead')).toEqual([
      'By price or list Admitted',
      'By price or list Admitted Sold or listed',
    ]);
  });

  it.each([
    [3, 3, 'Match No date 36 53 19'],
    [4, 0, 'Match No date · Students: 32 · Adult: 21 36 53 19'],
  ])('of %i events with guests has the tables of %i', async (count, detailedCount, line) => {
    await open(...[1, 2, 3, 4].map((n) => ({ event: `match${n}`, listed: 0, admitted: n <= count ? 53 : 0 })));
    expect(readTable('Attendance').slice(0, 2)).toEqual(['Attendance Sold in all Admitted No-shows', line]);
    expect(texts('h3')).toHaveLength(detailedCount);
  });
});

describe('the drawers', () => {
  const text = createViewText(messages, makeView(), { from: 0, to: 9 * DAY_MS });
  async function open(report = DRAWERS, view = makeView()) {
    await render(<DrawersReport report={report} paid={PAID} view={view} text={text} />);
    expect(texts('[data-table]')).toHaveLength(1);
    await act(() => {
      document.querySelector('details')!.open = true;
      document.querySelector('details')!.dispatchEvent(new Event('toggle'));
    });
  }
  const read = (...titles: string[]) => titles.flatMap(readTable).map((line) => line.replace(/, 12:00 AM/g, ''));

  it('say who is short', async () => {
    await render(<Shortages report={DRAWERS} text={text} />);
    expect(read('Who is short')).toEqual(['Who is short Short Over', 'Ann Kiosk 9 · Jan 3 · recounted -$3.00 –']);
  });

  it('have a statement', async () => {
    await open();
    expect(read('Statement').slice(1)).toEqual([
      'Revenue, after $36.00 of undos and refunds $849.00',
      'Paid by card: compare with the terminal -$260.00',
      'Cash taken in this period $589.00',
      'In drawers still open, or counted in another period Shift 3, Kiosk 9, closed Jan 3: -$210.00 Shift 5, Kiosk 9, still open: -$1.00 -$211.00',
      'Taken in another period, and counted in this one Shift 3, Kiosk 9, opened Jan 2: $7.00 +$7.00',
      'In no drawer Kiosk 9, Jan 1 – Jan 2, sold by Ann, Ben: -$10.00 Kiosk 9, Jan 1, refunded by Ben: $2.00 -$8.00',
      'Paid in +$9.00',
      'Paid out -$20.00',
      'Short, in 1 of 2 shifts -$60.00',
      'Counted, less the starting cash $20.00 counted in 2 shifts, less $3.00 Shift 3, changed by a recount: -$18.00 $306.00',
      'To deposit $306.00',
    ]);
    expect(texts('.statement > p')).toEqual([
      expect.stringMatching(/^Cash in no drawer .* Shift 4 was open across a recovery[^.]*\. Shift 5 [^.]*\.$/),
    ]);
  });

  it('show in red what is not explained, and say that a kiosk which is cut off may lack sales', async () => {
    const { statement } = DRAWERS;
    await open(
      { ...DRAWERS, statement: { ...statement, lines: { ...statement.lines, unexplained: -1 } } },
      makeView({ connection: 'cut_off' }),
    );
    expect(texts('.statement .text-bad')).toEqual(['-$60.00', 'Not explained', '-$0.01']);
    expect(texts('.statement > p')[0]).toMatch(/^The sales and the Z reports disagree.*not connected to the others/);
  });

  it('keep the shortage of a Z report in sight, although its sale was found unpaid since', async () => {
    const closed = { ...CLOSING, difference: -1_250, cancelledSince: { cash: sold(1_250), card: sold(0), free: sold(0) } };
    await open({ ...DRAWERS, shifts: [{ ...HEADER, ...figures(0), closed, spansRecovery: false }] });
    expect(read('Changes since the Z report')).toContain('Shift 3: Short $12.50 $0.00');
  });

  it('have each figure in its place', async () => {
    await open();
    expect(
      read(...[...document.querySelectorAll<HTMLElement>('[data-table]')].slice(1).map(({ dataset }) => dataset.table!)),
    ).toMatchInlineSnapshot(`
      [
        "Deposit by shift Cash Safe drops Checks To deposit",
        "Jan 3 · Kiosk 9 · Shift 3 Z report 5 · Ann · recounted $1.70 – – $1.70",
        "Jan 3 · Kiosk 9 · Shift 4 Z report 5 · Ann $0.00 – – $0.00",
        "Total $1.70 – – $1.70",
        "Between shifts Last count Starting cash Less More",
        "Jan 2 · Kiosk 9 Shift 3 · last count Jan 1 $606.00 $200.00 $406.00 –",
        "Jan 2 · Kiosk 9 Shift 3 · last count Jan 1 · starting cash first entered as $200.01 $150.00 $200.00 – $50.00",
        "Total $406.00 $50.00",
        "Pay-ins and pay-outs Paid in Paid out",
        "Safe drop Shift 3 · Jan 4 · Ann · approved by Ben – $20.00",
        "Pay-ins and pay-outs of other drawers Paid in Paid out",
        "Change Shift 3 · Jan 4 · Ann $5.00 –",
        "Card takings By shift By day",
        "Jan 1 · Kiosk 9 · Shift 3 $250.00",
        "Jan 1 · Kiosk 9 · No shift $10.00 $260.00",
        "Total $260.00",
        "Lowered, by clerk Undos Refunds Cancelled sales Payments edited Starting cash lowered",
        "Ben $0.22 once $0.50 2 times – $0.28 once –",
        "Edits and cancellations Amount",
        "Payment edited Sale 4-1 · Shift 3 · Jan 4 · Ann · approved by Ben · taken back later $48.00",
        "Drawers by clerk Expected Counted Short Over",
        "Ben opened 2 shifts $2.00 $4.00 -$6.00 +$8.00",
        "Closed shifts Starting cash Expected Counted Short Over",
        "Jan 3 · Kiosk 9 · Shift 3 Ann · Z report 5 · Undos $0.11 · Refunds $0.25 · Payments edited $0.14 $0.30 $1.00 changed $2.00 recounted -$3.00 –",
        "Jan 3 · Kiosk 9 · Shift 4 Ann · Z report 5 · entries may be missing $0.00 $0.00 $0.00 – –",
        "Total $0.30 $1.00 $2.00 -$3.00 –",
        "Changes since the Z report On the Z report Changed to",
        "Shift 3: Expected $0.60 of offline sales came in after closing $0.40 $1.00",
        "Shift 3: Card $0.50 of offline sales came in after closing $6.50 $7.00",
        "Shift 3: Recounted Mistyped · Jan 4 · Ann · approved by Ben $20.00 $2.00",
        "Lowered the expected cash Amount",
        "Undos once $1.10",
        "Refunds 2 times $2.50",
        "Cancelled sales –",
        "Payments edited once $1.40",
        "Starting cash lowered –",
        "Safe drops –",
      ]
    `);
  });
});
