import { expect, it } from 'vitest';
import type { ReportQuery, SalesFigures } from '../../shared/api/reports';
import { HOUR_MS } from '../../shared/constants';
import { toDateInput } from '../../shared/domain/day';
import { SHIFT_PAYMENT_KINDS, type TotalsByPaymentKind } from '../../shared/domain/shifts';
import { sumCashSinceClosing } from '../../shared/i18n/shiftText';
import { sample } from '../../shared/testing/depth';
import { slowIt } from '../../shared/testing/slow';
import { toLogEntryView } from '../history/logEntryView';
import { HistoryVerifier } from '../operator/historyVerifier';
import { Random } from '../simulator/random';
import { Reports, type ReportsDeps } from './reports';
import { type Deed, EVENTS, Evening, FIRST_DAY, isValid, sum, TIME_ZONE } from './testing/evening';

const SEEDS = Array.from({ length: 30 }, (_, seed) => seed);
const STEP_COUNT = 80;
const DAY_MS = 24 * HOUR_MS;
const QUERIES: readonly ReportQuery[] = [{ from: FIRST_DAY, to: FIRST_DAY + DAY_MS }, { from: FIRST_DAY + DAY_MS }, { event: 'women' }, {}];

/** A line of the tally: a ticket that was sold or refunded, or money that changed hands. */
type Line = Deed & { event?: string; category?: string; tickets: number; free: number; revenue: number; cash: number; card: number };

function listLines({ sales }: Evening): Line[] {
  const none = { tickets: 0, free: 0, revenue: 0, cash: 0, card: 0 };
  return sales.flatMap(({ at, kiosk, clerk, drawer, tickets, paid, refunds }) => {
    const deed = { at, kiosk, clerk, drawer };
    return [
      ...tickets.flatMap(({ event, category, price, refund }) => {
        const line = (by: Deed, n: number) => ({
          ...none,
          ...by,
          event,
          category,
          tickets: n,
          free: price === 0 ? n : 0,
          revenue: n * price,
        });
        return refund === null ? [line(deed, 1)] : [line(deed, 1), line(refund, -1)];
      }),
      { ...none, ...deed, ...paid },
      ...refunds.map((refund) => ({ ...none, ...refund, cash: -refund.cash, card: -refund.card })),
    ];
  });
}

/** The net figures of a group: tickets, free tickets, revenue, cash and card. */
function tally(lines: readonly Line[]): number[] {
  return (['tickets', 'free', 'revenue', 'cash', 'card'] as const).map((field) => sum(lines, (line) => line[field]));
}

function toNet({ tickets, refundedTickets, freeTickets, cents, refundedCents, cash, card }: SalesFigures): number[] {
  return [tickets - refundedTickets, freeTickets, cents - refundedCents, cash, card];
}

function parseCsv({ text }: { text: string }): Record<string, string>[] {
  const [header, ...rows] = text
    .slice(1, -2)
    .split('\r\n')
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/).map((cell) => cell.trim()));
  return rows.map((row) => Object.fromEntries(header!.map((name, index) => [name, row[index]!])));
}

const toCents = (amount = '') => Math.round(Number(amount) * 100);

async function checkReport(evening: Evening, reports: Reports, query: ReportQuery): Promise<void> {
  const { from = 0, to = Number.POSITIVE_INFINITY, event } = query;
  const isInPeriod = ({ at }: { at: number }) => at >= from && at < to;
  const lines = listLines(evening).filter((line) => isInPeriod(line) && (event === undefined || line.event === event));
  const report = await reports.report(query);
  const csv = parseCsv(await reports.exportCsv({ what: 'report', query }, 'en'));
  /** A split payment does not say which ticket its cash was for. So money is compared with the tally only for whole sales. */
  const compare = <Row extends SalesFigures>(
    by: string,
    rows: readonly Row[],
    isIn: (line: Line, row: Row) => boolean,
    hasMoney = !event,
  ) => {
    const trim = (figures: number[]) => figures.slice(0, hasMoney ? 5 : 3);
    const figures = rows.map(toNet);
    expect(figures.map(trim), by).toEqual(rows.map((row) => trim(tally(lines.filter((line) => isIn(line, row))))));
    expect(toNet(report.totals), by).toEqual([0, 1, 2, 3, 4].map((index) => sum(figures, (row) => row[index]!)));
    for (const { cash, card, rounding, cents, refundedCents } of rows) expect(cash + card - rounding, by).toBe(cents - refundedCents);
    const exported = csv
      .filter((row) => row.table === by)
      .map((row) => [Number(row.tickets), Number(row['free tickets']), ...[row['net revenue'], row.cash, row.card].map(toCents)]);
    expect(exported, `export by ${by}`).toEqual(figures);
    const gross = rows.map((row) =>
      [1, -1].flatMap((sign) => {
        const [tickets, , revenue] = tally(lines.filter((line) => line.tickets === sign && isIn(line, row)));
        return [Math.abs(tickets!), Math.abs(revenue!)];
      }),
    );
    expect(
      rows.map((row) => [row.tickets, row.cents, row.refundedTickets, row.refundedCents]),
      `sold and refunded by ${by}`,
    ).toEqual(gross);
    const exportedGross = csv
      .filter((row) => row.table === by)
      .map((row) => ['sold', 'refunded'].flatMap((kind) => [Number(row[`tickets ${kind}`]), toCents(row[`amount ${kind}`])]));
    expect(exportedGross, `export of sold and refunded by ${by}`).toEqual(gross);
  };
  compare('total', [report.totals], () => true);
  compare('hour', report.hours, ({ at }, row) => at >= row.from && at < row.from + HOUR_MS);
  compare('day', report.days, ({ at }, row) => at >= row.from && at < row.from + DAY_MS);
  compare('kiosk', report.kiosks, (line, row) => line.kiosk === row.kiosk);
  compare('clerk', report.clerks, (line, row) => line.clerk === row.clerk);
  compare('event', report.events, (line, row) => line.event === row.event, false);
  const categories = report.events.flatMap((row) => row.categories.map((category) => ({ ...category, event: row.event })));
  compare('event and price', categories, (line, row) => line.event === row.event && line.category === row.category, false);
  compare('price', report.categories, (line, row) => line.category === categories.find(({ name }) => name === row.name)!.category, false);

  const validTickets = evening.sales.flatMap(({ tickets }) => tickets).filter(isValid);
  const games = EVENTS.filter(({ id }) => id === (event ?? id));
  const attendance = games.flatMap(({ id, starts, ends }) => {
    const sold = validTickets.filter((ticket) => ticket.event === id);
    const admitted = sold.filter(({ presence }) => presence !== 'absent').length;
    const noShows = admitted > 0 && evening.now >= Date.parse(ends) ? sold.length - admitted : '';
    const isListed = sold.length > 0 && (report.events.some((row) => row.event === id) || isInPeriod({ at: Date.parse(starts) }));
    return isListed ? [[id, starts.slice(0, 10), sold.length, admitted, noShows].join()] : [];
  });
  expect(report.attendance.map((row) => [row.event, row.starts!.slice(0, 10), row.sold, row.admitted, row.noShows].join())).toEqual(
    attendance,
  );
  const usedRefunds = evening.sales.flatMap(({ tickets }) => tickets).filter((ticket) => !isValid(ticket) && ticket.presence !== 'absent');
  for (const row of csv.filter(({ table }) => table === 'attendance'))
    expect(Number(row['admitted and then refunded'])).toBe(usedRefunds.filter((ticket) => ticket.event === row.id).length);
  const listExported = (table: string, ...columns: string[]) =>
    csv.filter((row) => row.table === table).map((row) => ['id', 'event date', ...columns].map((column) => row[column]).join());
  expect(listExported('attendance', 'sold in all', 'admitted', 'no-shows')).toEqual(attendance);

  const toDate = (at: number) => toDateInput(at, TIME_ZONE);
  const earlierAttendance = games.flatMap(({ id }) => {
    const dates = evening.sentHome.filter((guest) => guest.event === id && isInPeriod(guest)).map(({ at }) => toDate(at));
    return [...new Set(dates)].sort().map((date) => [id, date, dates.filter((other) => other === date).length].join());
  });
  expect(report.earlierAttendance.map((row) => [row.event, toDate(row.day), row.admitted].join())).toEqual(earlierAttendance);
  expect(listExported('attendance before tickets were made valid again', 'admitted')).toEqual(earlierAttendance);

  const comps = evening.sales
    .filter((sale) => sale.guest !== undefined && isInPeriod(sale))
    .flatMap(({ guest, tickets }) =>
      tickets
        .filter((ticket) => isValid(ticket) && ticket.price === 0 && ticket.event === (event ?? ticket.event))
        .map(() => `${guest} mia`),
    );
  expect(report.comps.flatMap(({ guest, approver, tickets }) => Array(tickets).fill(`${guest} ${approver}`))).toEqual(comps);
  expect(csv.flatMap((row) => (row.table === 'comp' ? Array(Number(row.tickets)).fill(`${row.name} ${row['approved by']}`) : []))).toEqual(
    comps,
  );
}

async function checkShifts(evening: Evening, reports: Reports): Promise<void> {
  const csv = parseCsv(await reports.exportCsv({ what: 'shifts' }, 'en'));
  const movements = parseCsv(await reports.exportCsv({ what: 'pay-ins-and-outs' }, 'en'));
  expect(csv).toHaveLength(evening.drawers.length);
  for (const drawer of evening.drawers) {
    const { totals, closed, expected, float } = await reports.shiftReport(reports.shifts(drawer.number + 1, 1)[0]!);
    const net = (getValue: (sums: TotalsByPaymentKind) => number) =>
      getValue(totals.sold) - getValue(totals.back) + (closed?.reportedSince ? getValue(closed.reportedSince) : 0);
    const lateCash = closed === null ? 0 : sumCashSinceClosing(closed);
    const [tickets, free, , cash, card] = tally(listLines(evening).filter((line) => line.drawer === drawer));
    expect({
      tickets: net((sums) => sum(SHIFT_PAYMENT_KINDS, (kind) => sums[kind].tickets)),
      free: net((sums) => sums.free.tickets),
      cash: net((sums) => sums.cash.cents) + totals.rounding,
      card: net((sums) => sums.card.cents),
      float,
      inDrawer: expected + lateCash,
      miscount: closed && closed.difference - lateCash,
    }).toEqual({ tickets, free, cash, card, float: drawer.float, inDrawer: drawer.cash, miscount: drawer.miscount });
    const row = csv.find(({ shift }) => Number(shift) === drawer.number)!;
    if (!closed?.reportedSince) expect(Number(row['tickets sold']) - Number(row['tickets refunded'])).toBe(tickets);
    const add = (...columns: string[]) => sum(columns, (column) => toCents(row[column]));
    expect([
      add('cash sales', 'rounding', 'cash reported since') - add('cash refunded'),
      add('card sales', 'card reported since') - add('card refunded'),
      add('expected', 'cash reported since'),
      sum(movements, ({ shift, amount }) => (shift === row.shift ? toCents(amount) : 0)),
    ]).toEqual([cash, card, drawer.cash, drawer.cash - drawer.float - cash!]);
  }
}

async function checkSalesAndAudit(evening: Evening, reports: Reports): Promise<void> {
  const [tickets, , revenue, cash, card] = tally(listLines(evening));
  const rows = parseCsv(await reports.exportCsv({ what: 'sales', query: {} }, 'en'));
  const addUp = (sales: typeof rows) => ['net revenue', 'cash', 'card'].map((column) => sum(sales, (row) => toCents(row[column])));
  expect([sum(rows, (row) => Number(row.tickets)), ...addUp(rows)]).toEqual([tickets, revenue, cash, card]);
  for (const drawer of evening.drawers) {
    const addUpIn = (shift: string, column: string) =>
      sum(rows, (row) => (Number(row[shift]) === drawer.number ? toCents(row[column]) : 0));
    const net = ['cash', 'card'].map((kind) => addUpIn('shift', `${kind} taken`) - addUpIn('refund shift', `${kind} refunded`));
    expect(net, `export of shift ${drawer.number}`).toEqual(tally(listLines(evening).filter((line) => line.drawer === drawer)).slice(3));
  }
  for (const row of (await reports.report({})).events)
    expect(addUp(parseCsv(await reports.exportCsv({ what: 'sales', query: { event: row.event } }, 'en')))).toEqual(toNet(row).slice(2));
  const verifier = new HistoryVerifier();
  for (const entry of evening.entries) expect(verifier.verify(JSON.parse(JSON.stringify(entry)))).toBeNull();
  expect(verifier.totals.taken - verifier.totals.givenBack).toBe(revenue);
}

it.each(sample(SEEDS, { quick: 7 }))(
  'reports, exports, Z reports and the audit agree with a tally of what the clerks did: seed %i',
  async (seed) => {
    const evening = new Evening(new Random(seed), seed % 2 === 0 ? 'USD' : 'CHF');
    const reports = new Reports({
      site: 'ucsb',
      tickets: () => evening.tickets,
      now: () => evening.now,
      history: { range: async (from: number, to: number) => evening.entries.slice(from - 1, to).map(toLogEntryView) },
      venueSettings: () => ({ currency: evening.currency, timeZone: TIME_ZONE }),
      kioskName: String,
    } as unknown as ReportsDeps);
    for (let step = 1; step <= STEP_COUNT; step += 1) {
      evening.step();
      // An open screen updates its figures instead of computing them anew.
      if (step % 10 === 0) await checkReport(evening, reports, {});
    }
    for (const query of QUERIES) await checkReport(evening, reports, query);
    await checkShifts(evening, reports);
    await checkSalesAndAudit(evening, reports);
  },
);

slowIt('the evenings have everything that moves money or tickets', () => {
  const happenings = SEEDS.flatMap((seed) => {
    const evening = new Evening(new Random(seed), 'USD');
    for (let step = 0; step < STEP_COUNT; step += 1) evening.step();
    return [...evening.happenings];
  });
  const expected = `split, payment corrected, cancellation, refund, refund in another shift, refund on another day, hold, shift in, shift out,
    shift float, handover, offline opening, offline comp, count during an outage, scan out, scan undo, guests sent home`;
  expect(expected.split(/,\s+/).filter((happening) => !happenings.includes(happening))).toEqual([]);
});
