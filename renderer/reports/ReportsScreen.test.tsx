import { describe, expect, it, vi } from 'vitest';
import type { SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { DAY_MS } from '../../shared/constants';
import type { Attendance } from '../../shared/domain/attendance';
import { makeAttendance, makeFigures, makeSalesReport } from '../../shared/testing/salesReport';
import { fill, kiosk, makeView, render, texts } from '../testing';
import { AttendanceReport } from './AttendanceReport';
import { DrawersReport } from './DrawersReport';
import { ReportsScreen } from './ReportsScreen';

/** Returns the lines of a table, its heading first. A table with a single row is one line. */
const readTable = (title: string) => texts(`[data-table="${title}"] tr, [data-table="${title}"] dl`);

describe('the revenue', () => {
  /** Resolves to the texts that the chart has drawn. */
  async function open(fields: Partial<SalesReport> = {}, view = makeView()) {
    // happy-dom has no canvas for the chart.
    const drawn: string[] = [];
    const canvas = new Proxy({}, { get: (_, name) => (name === 'fillText' ? (text: string) => drawn.push(text) : () => ({ width: 0 })) });
    vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(canvas as never);
    vi.stubGlobal('Path2D', new Proxy(Object, { construct: () => canvas }));
    await render(<ReportsScreen view={view} />, { report: makeSalesReport({ attendance: [], ...fields }) });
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
    expect(['By event', 'By price', 'By clerk', 'By kiosk', 'By hour', 'Packages'].flatMap(readTable)).toEqual([
      'By event Tickets Revenue',
      'Match No date · 83 left 34 $322.00',
      'Gala No date · 47 left · Cancelled · $77.00 left to refund 51 $483.00',
      'By price Adult Tickets 68 Revenue $644.00',
      'By clerk Ann Sold $950.00 100 tickets Refunded $145.00 15 tickets Net $805.00 85 tickets',
      'By kiosk Kiosk 1 (North) Tickets 102 Revenue $966.00',
      'By hour Thu, Jan 1, 1970, 1 AM Tickets 119 Revenue $1,127.00',
      'Packages Family Sold 63 180 tickets Refunded 9 27 tickets Revenue $1,449.00',
    ]);
    expect(texts('.breakdown.not-printed dt')).toEqual(['By price', 'By clerk', 'By kiosk']);
    expect(texts('li:not(.tile)')).toEqual([
      'Rosa Guest · Match · approved by Ben 4 tickets',
      'Sam Guest · Match · approved by Ann 5 tickets',
    ]);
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
    expect(texts('.tile .note, .tile .text-warn, [data-table]')).toEqual(['in 0 sales']);
    await fill('Event', 'match');
    const [today, match] = kiosk.calls('report');
    expect(today).toEqual({ from: expect.any(Number), to: today!.from! + DAY_MS });
    expect(match).toEqual({ ...today, event: 'match' });
  });
});

describe('the attendance', () => {
  const open = (...days: Partial<Attendance>[]) =>
    render(<AttendanceReport attendance={days.map(makeAttendance)} query={{}} timeZone="UTC" />);

  it('has each count in its place', async () => {
    await open({});
    expect(texts('h3')).toEqual(['Match No date · 53 admitted']);
    expect(['Attendance', 'By price or list', 'By gate', 'By quarter hour'].flatMap(readTable)).toEqual([
      'Attendance Match No date Sold in all 36 On lists 90 Admitted 53 No-shows 19',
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

it('the drawers have each figure in its place', async () => {
  const figures = (n: number) => ({
    shifts: n,
    float: 30 * n,
    expected: 100 * n,
    counted: 200 * n,
    short: 300 * n,
    over: 400 * n,
    cashIn: 500 * n,
    cashOut: 600 * n,
    undos: n,
    undoneCents: 700 * n,
    refunds: 2 * n,
    refundedCents: 800 * n,
  });
  const header = { shift: 3, kiosk: 9, clerk: 'ann', openedAt: DAY_MS };
  const closed = { z: 5, at: 2 * DAY_MS, slot: 9, clerk: 'ben', counted: 2_000, difference: 1_900, cancelledSince: null };
  const recounts = [{ shift: 3, counted: 200, reason: 'Mistyped', at: 3 * DAY_MS, clerk: 'ann', approver: 'ben' }];
  const report = {
    totals: figures(10),
    clerks: [{ clerk: 'ben', ...figures(2) }],
    shifts: [
      { ...header, ...figures(1), over: 0, closed: { ...closed, recounts } },
      { ...header, ...figures(0), closed },
    ],
    openings: [60_600, 15_000].map((lastCount) => ({ ...header, float: 20_000, lastCount, countedAt: 0 })),
  };
  await render(<DrawersReport report={report} view={makeView()} />);
  expect(texts('[data-table="Closed shifts"] > p')[0]).toContain('$3.00 starting cash and $17.00 cash sales');
  expect(texts('.tile')).toEqual([
    'Short $30.00 in 1 of 2 shifts',
    'Over $40.00 in 0 of 2 shifts',
    'Undos $70.00 10 times',
    'Refunds $80.00 20 times',
  ]);
  expect(
    ['Drawers by clerk', 'Closed shifts', 'Recounts', 'Between shifts'].flatMap(readTable).map((line) => line.replaceAll(', 1970', '')),
  ).toEqual([
    'Drawers by clerk Ben opened 2 shifts Expected $2.00 Counted $4.00 Short -$6.00 Over +$8.00 Paid in $10.00 Paid out $12.00 Undos $14.00 2 times Refunds $16.00 4 times',
    'Closed shifts Expected Counted Short Over Paid in Paid out Undos Refunds',
    'Jan 3 · Kiosk 9 Ann · Shift 3 · Z report 5 $1.00 $2.00 recounted -$3.00 – $5.00 $6.00 $7.00 once $8.00 2 times',
    'Jan 3 · Kiosk 9 Ann · Shift 3 · Z report 5 $0.00 $0.00 – – – – – –',
    'Total $10.00 $20.00 -$30.00 +$40.00 $50.00 $60.00 $70.00 10 times $80.00 20 times',
    'Recounts Shift 3: Mistyped Jan 4 · Ann · approved by Ben On the Z report $20.00 Recounted $2.00',
    'Between shifts Last count Starting cash Less More',
    'Jan 2 · Kiosk 9 Shift 3 $606.00 Jan 1 $200.00 $406.00 –',
    'Jan 2 · Kiosk 9 Shift 3 $150.00 Jan 1 $200.00 – $50.00',
    'Total $406.00 $50.00',
  ]);
});
