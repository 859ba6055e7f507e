import { expect, it } from 'vitest';
import { describeLoggedCommand, listNewSales } from '../../shared/api/commandText';
import { type DrawersReport, REDUCTION_KINDS } from '../../shared/api/drawers';
import type { ReportQuery, SalesFigures } from '../../shared/api/reports';
import { HOUR_MS, QUARTER_HOUR_MS } from '../../shared/constants';
import { getDayRange, toDateInput } from '../../shared/domain/day';
import type { Attendance, GuestKind } from '../../shared/domain/gate/attendance';
import { isReferencedKind } from '../../shared/domain/money/bankChecks';
import { getTotals, SHIFT_PAYMENT_KINDS, sumSinceClosing, type TotalsByPaymentKind } from '../../shared/domain/money/shifts';
import { TENDERS } from '../../shared/domain/money/takings';
import { CATALOGUES } from '../../shared/i18n';
import { formatId } from '../../shared/i18n/ticketText';
import { listDrawerTables } from '../../shared/reports/drawers';
import { createReportText } from '../../shared/reports/text';
import { DEPTH, sample } from '../../shared/testing/depth';
import { slowIt } from '../../shared/testing/slow';
import { toLogEntryView } from '../io/history/logEntryView';
import { HistoryVerifier } from '../maintenance/operator/historyVerifier';
import { Random } from '../simulator/random';
import { Reports, type ReportsDeps } from './reports';
import { Bank, countForBank } from './testing/bank';
import { type Deed, type Drawer, EVENTS, Evening, FIRST_DAY, isValid, type Money, sum, THIEF, TIME_ZONE } from './testing/evening';

/** `npm test` has time for one evening, so it takes the one in which the most kinds of things happen. */
const SEEDS = DEPTH === 'quick' ? [3] : Array.from({ length: DEPTH === 'nightly' ? 30 : 10 }, (_, seed) => seed);
const STEP_COUNT = 80;
const LATER_DAY_COUNT = 25;
/** The starts of December to March. */
const MONTHS = ['2026-12', '2027-01', '2027-02', '2027-03'].map((month) => Date.parse(`${month}-01T00:00:00-08:00`));
const DAY_MS = 24 * HOUR_MS;
const QUERIES: readonly ReportQuery[] = [{ from: FIRST_DAY, to: FIRST_DAY + DAY_MS }, { from: FIRST_DAY + DAY_MS }, { event: 'women' }, {}];

/** A line of the tally: a ticket that was sold or refunded, or money that changed hands. */
type Line = Deed & { event?: string; name?: string; tickets: number; free: number; revenue: number } & Money;

function listLines({ sales }: Evening): Line[] {
  const none = { tickets: 0, free: 0, revenue: 0, cash: 0, card: 0, check: 0, invoice: 0 };
  return sales.flatMap(({ at, kiosk, clerk, drawer, tickets, paid, refunds }) => {
    const deed = { at, kiosk, clerk, drawer };
    return [
      ...tickets.flatMap(({ event, name, price, refund }) => {
        const line = (by: Deed, n: number) => ({
          ...none,
          ...by,
          event,
          name,
          tickets: n,
          free: price === 0 ? n : 0,
          revenue: n * price,
        });
        return refund === null ? [line(deed, 1)] : [line(deed, 1), line(refund, -1)];
      }),
      { ...none, ...deed, ...paid },
      ...refunds.map((refund) => ({ ...none, ...refund, ...Object.fromEntries(TENDERS.map((kind) => [kind, -refund[kind]])) })),
    ];
  });
}

/** The net figures of a group: tickets, free tickets, revenue, cash, card, check and invoice. */
function tally(lines: readonly Line[]): number[] {
  return (['tickets', 'free', 'revenue', ...TENDERS] as const).map((field) => sum(lines, (line) => line[field]));
}

function toNet({ tickets, refundedTickets, freeTickets, cents, refundedCents, cash, card, check, invoice }: SalesFigures): number[] {
  return [tickets - refundedTickets, freeTickets, cents - refundedCents, cash, card, check, invoice];
}

function parseCsv({ bytes }: { bytes: Buffer }): Record<string, string>[] {
  const [header, ...rows] = bytes
    .toString()
    .slice(1, -2)
    .split('\r\n')
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/).map((cell) => cell.trim()));
  return rows.map((row) => Object.fromEntries(header!.map((name, index) => [name, row[index]!])));
}

const toCents = (amount = '') => Math.round(Number(amount) * 100);

/** Tallies the packages by the names that they were sold under. One is refunded when the last of its tickets is. */
function tallyPackages({ sales }: Evening, isInPeriod: (deed: Deed) => boolean, event: string | undefined) {
  const rows: Record<string, Record<string, number>> = {};
  const add = (name: string, deed: Deed, figures: Record<string, number>) => {
    if (!isInPeriod(deed)) return;
    rows[name] ??= { sales: 0, tickets: 0, cents: 0, refundedSales: 0, refundedTickets: 0, refundedCents: 0 };
    for (const [field, n] of Object.entries(figures)) rows[name][field]! += n;
  };
  for (const sale of sales) {
    const counted = sale.tickets.filter((ticket) => ticket.event === (event ?? ticket.event));
    for (const sold of new Set(counted.flatMap((ticket) => ticket.package ?? []))) {
      const tickets = counted.filter((ticket) => ticket.package === sold);
      add(sold.name, sale, { sales: 1, tickets: tickets.length, cents: sum(tickets, ({ price }) => price) });
      for (const { refund, price } of tickets) if (refund !== null) add(sold.name, refund, { refundedTickets: 1, refundedCents: price });
      if (!tickets.some(isValid))
        add(sold.name, tickets.map(({ refund }) => refund!).sort((a, b) => b.at - a.at)[0]!, { refundedSales: 1 });
    }
  }
  return rows;
}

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
    const trim = (figures: number[]) => figures.slice(0, hasMoney ? 7 : 3);
    const figures = rows.map(toNet);
    expect(figures.map(trim), by).toEqual(rows.map((row) => trim(tally(lines.filter((line) => isIn(line, row))))));
    expect(toNet(report.totals), by).toEqual([0, 1, 2, 3, 4, 5, 6].map((index) => sum(figures, (row) => row[index]!)));
    for (const { cash, card, check, invoice, rounding, cents, refundedCents } of rows)
      expect(cash + card + check + invoice - rounding, by).toBe(cents - refundedCents);
    const exported = csv
      .filter((row) => row.table === by)
      .map((row) => [
        Number(row.tickets),
        Number(row['free tickets']),
        ...[row['net revenue'], row.cash, row.card, row.check, row.invoice].map(toCents),
      ]);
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
  compare('event and price', categories, (line, row) => line.event === row.event && line.name === row.name, false);
  compare('price', report.categories, (line, row) => line.name === row.name, false);

  const packages = tallyPackages(evening, isInPeriod, event);
  expect(Object.fromEntries(report.packages.map(({ package: _, name, ...figures }) => [name, figures]))).toEqual(packages);
  expect(csv.flatMap((row) => (row.table === 'package' ? [[row.name, Number(row.sales), toCents(row['net revenue'])]] : []))).toEqual(
    report.packages.map(({ name, sales, refundedSales, cents, refundedCents }) => [name, sales - refundedSales, cents - refundedCents]),
  );

  const comps = evening.sales
    .filter((sale) => sale.guest !== undefined && isInPeriod(sale))
    .flatMap(({ guest, tickets }) =>
      tickets.filter((ticket) => isValid(ticket) && ticket.isComp && ticket.event === (event ?? ticket.event)).map(() => `${guest} mia`),
    );
  expect(report.comps.flatMap(({ guest, approver, tickets }) => Array(tickets).fill(`${guest} ${approver}`))).toEqual(comps);
  expect(csv.flatMap((row) => (row.table === 'comp' ? Array(Number(row.tickets)).fill(`${row.name} ${row['approved by']}`) : []))).toEqual(
    comps,
  );
}

const toDate = (at: number) => toDateInput(at, TIME_ZONE);
const toQuarter = (at: number) => at - (at % QUARTER_HOUR_MS);
const toCsvTime = (at: number) => new Date(at - 8 * HOUR_MS).toISOString().slice(0, 19).replace('T', ' ');
const nameKind = (guest: GuestKind) => ('name' in guest ? `${guest.kind} ${guest.name}` : guest.kind);

function countBy<T>(items: readonly T[], getKey: (item: T) => string | number): Record<string, number> {
  const keys = items.map(getKey);
  return Object.fromEntries(keys.map((key) => [key, keys.filter((other) => other === key).length]));
}

function toCounts<Row extends { admitted: number | string }>(rows: readonly Row[], getKey: (row: Row) => string | number) {
  return Object.fromEntries(rows.flatMap((row) => (Number(row.admitted) === 0 ? [] : [[getKey(row), Number(row.admitted)]])));
}

/** Tallies the guests of one game, for each time that its tickets were valid. */
function tallyGuests({ crowd, sales, now }: Evening, { id, ends }: (typeof EVENTS)[number]) {
  const rounds = crowd.listRounds(id);
  return rounds.flatMap((guests) => {
    const isCurrent = guests === rounds.at(-1);
    if (guests.length === 0 && !isCurrent) return [];
    // However many people have come with a ticket, it has one holder, unless the log never took it for valid.
    const holders = [...new Set(guests.filter(({ hadValidEntry }) => hadValidEntry).map(({ pass }) => pass))];
    const kinds = [
      ...holders.map(({ kind, isReported }) => (isReported ? kind : 'unreported')),
      ...guests.slice(holders.length).map(() => 'conflict'),
    ];
    const sold = sales.flatMap(({ tickets }) => tickets).filter((ticket) => ticket.event === id && ticket.isValid && ticket.isReported);
    const absent = sold.filter((ticket) => !holders.includes(ticket));
    return {
      isCurrent,
      admitted: guests.length,
      inside: isCurrent ? guests.filter(({ isInside }) => isInside).length : null,
      kinds: countBy(kinds, String),
      gates: countBy(guests, ({ kiosk }) => kiosk),
      quarters: countBy(guests, ({ at }) => toQuarter(at)),
      issued: isCurrent ? { ...countBy(sold, ({ kind }) => kind), ...crowd.countListed(id) } : {},
      refunded: holders.filter(({ code, isValid }) => 'sale' in code && !isValid).length,
      noShows: countBy(isCurrent && guests.length > 0 && now >= Date.parse(ends) ? absent : [], ({ kind }) => kind),
    };
  });
}

/** Checks what must hold even while a gate has scans to report, and everything else once none has. */
async function checkAttendance(evening: Evening, reports: Reports): Promise<void> {
  for (const game of EVENTS) {
    const days = await reports.attendance.ofEvent(game.id);
    for (const { admitted, kinds, gates, quarters } of days)
      for (const rows of [kinds, gates, quarters]) expect(sum<{ admitted: number }>(rows, (row) => row.admitted)).toBe(admitted);
    if (!evening.crowd.hasReportedAll) continue;
    const listKinds = ({ kinds }: Attendance, field: 'issued' | 'noShows', isWanted = (_: GuestKind) => true) =>
      Object.fromEntries(kinds.flatMap((row) => (row[field] && isWanted(row) ? [[nameKind(row), row[field]]] : [])));
    expect(
      days.map((day) => ({
        isCurrent: day.earlierDay === undefined,
        admitted: day.admitted,
        inside: day.inside,
        kinds: toCounts(day.kinds, nameKind),
        gates: toCounts(day.gates, ({ kiosk }) => kiosk),
        quarters: toCounts(day.quarters, ({ from }) => from),
        issued: listKinds(day, 'issued'),
        refunded: sum(day.kinds, (row) => row.admittedThenRefunded),
        noShows: listKinds(day, 'noShows', ({ kind }) => kind === 'price'),
      })),
    ).toEqual(tallyGuests(evening, game));
    const scans = evening.crowd.scans.filter(
      ({ pass, round }) => pass.event === game.id && round === evening.crowd.listRounds(game.id).length - 1,
    );
    expect(days.at(-1)!.inside, 'entries - exits - undos').toBe(sum(scans, ({ action }) => (action === 'in' ? 1 : -1)));
  }
}

async function checkAttendanceExports(evening: Evening, reports: Reports, query: ReportQuery): Promise<void> {
  const { from = 0, to = Number.POSITIVE_INFINITY, event } = query;
  const isInPeriod = (at: number) => at >= from && at < to;
  const games = EVENTS.filter(({ id }) => id === (event ?? id));
  const report = await reports.report(query);
  const csv = parseCsv(await reports.exportCsv({ what: 'report', query }, 'en')).filter(({ table }) => table!.startsWith('attendance'));
  const expected = games.flatMap((game) =>
    tallyGuests(evening, game).flatMap(({ isCurrent, admitted, inside, kinds, gates, quarters, issued, refunded }) => {
      const times = Object.keys(quarters).map(Number).sort();
      const isDue = isInPeriod(Date.parse(game.starts)) || report.events.some((row) => row.event === game.id);
      if (!times.some(isInPeriod) && !(isCurrent && isDue && admitted + Object.keys(issued).length > 0)) return [];
      const line = (...cells: unknown[]) => [game.id, isCurrent ? game.starts.slice(0, 10) : toDate(times[0]!), ...cells].join();
      const toName = (kind: string) => (kind === 'conflict' ? 'copy or invalid ticket' : kind.replace(/^\w+ /, ''));
      return [
        line(isCurrent ? 'attendance' : 'attendance before tickets were made valid again', '', admitted, inside, refunded),
        ...Object.keys({ ...issued, ...kinds }).map((kind) =>
          line('attendance by price or list', toName(kind), kinds[kind] ?? 0, (issued as Record<string, number>)[kind] ?? 0),
        ),
        ...Object.entries(gates).map(([kiosk, n]) => line('attendance by gate', `Gate ${kiosk}`, n, 0)),
        ...times.map((at) => line('attendance by quarter hour', toCsvTime(at), quarters[at], 0)),
      ];
    }),
  );
  const toLine = (row: Record<string, string>) => {
    const rest = row.name === '' ? [row.inside, row['admitted and then refunded']] : [Number(row['sold in all'] || row['on lists'])];
    return [row.id, row['event date'], row.table, row.name, row.admitted, ...rest].join();
  };
  expect(csv.map(toLine).sort()).toEqual(expected.sort());

  const exported = parseCsv(await reports.exportCsv({ what: 'scans', query }, 'en'));
  const scans = games.flatMap(({ id }) => evening.crowd.scans.filter(({ pass, at }) => pass.event === id && isInPeriod(at)));
  const mark = (isSet: boolean) => (isSet ? 'yes' : '');
  // Every cell is compared, so that no column can give a code or its number away.
  expect(exported.map(({ conflict: _, ...row }) => row)).toEqual(
    scans.map(({ pass, at, action, kiosk, clerk, isManual, isOffline }) => ({
      time: toCsvTime(at),
      event: games.find(({ id }) => id === pass.event)!.name,
      'event date': games.find(({ id }) => id === pass.event)!.starts.slice(0, 10),
      scan: { in: 'entry', out: 'exit', undo: 'undo' }[action],
      kiosk: String(kiosk),
      gate: `Gate ${kiosk}`,
      clerk,
      kind: 'sale' in pass.code ? 'ticket' : 'guest list',
      'price or list': pass.kind.replace(/^\w+ /, ''),
      manual: mark(isManual),
      offline: mark(isOffline),
      'event id': pass.event,
    })),
  );
  const conflicts = scans.filter((_, index) => exported[index]!.conflict === 'yes');
  expect(conflicts.filter(({ action, wasValid, guest }) => action !== 'in' || (wasValid && !guest.isCopy))).toEqual([]);
  expect(conflicts).toEqual(expect.arrayContaining(scans.filter(({ action, wasValid }) => action === 'in' && !wasValid)));
  // A copy is the conflict unless the original's entry was.
  const copies = scans.filter(({ guest, at, isUndone }) => guest.isCopy && guest.at === at && !isUndone);
  if (query.from === undefined) for (const { pass } of copies) expect(conflicts.some((scan) => scan.pass === pass)).toBe(true);
}

function listRefunds({ sales }: Evening, drawers: readonly Drawer[]) {
  return sales.flatMap(({ id, refunds }) =>
    refunds.filter(({ drawer }) => drawers.includes(drawer)).map((refund) => ({ ...refund, sale: id })),
  );
}

const getCount = ({ counts }: Drawer) => counts.at(-1)!.cents;
/** A check that is missing is expected in cash. */
const getExpected = ({ cash, checks }: Drawer) => cash + checks.missing;

function tallyDrawers(evening: Evening, drawers: readonly Drawer[]) {
  return {
    shifts: drawers.length,
    float: sum(drawers, ({ float }) => float),
    expected: sum(drawers, getExpected),
    missingChecks: sum(drawers, ({ checks }) => checks.missing),
    counted: sum(drawers, getCount),
    short: sum(drawers, (drawer) => Math.max(0, getExpected(drawer) - getCount(drawer))),
    over: sum(drawers, (drawer) => Math.max(0, getCount(drawer) - getExpected(drawer))),
    cashIn: sum(drawers, ({ paid }) => paid.in),
    cashOut: sum(drawers, ({ paid }) => paid.out),
    drops: sum(drawers, ({ paid }) => paid.drop),
    card:
      sum(evening.sales, ({ drawer, paid }) => (drawers.includes(drawer) ? paid.card : 0)) -
      sum(listRefunds(evening, drawers), ({ card }) => card),
  };
}

function listReductions({ sales, corrections }: Evening) {
  const refunds = sales.flatMap((sale) => sale.refunds);
  return [...refunds.map((refund) => ({ ...refund, kind: refund.isUndo ? 'undo' : 'refund', cents: refund.price })), ...corrections];
}

/** The Z report lacks what the operator has cancelled after closing. */
function listShiftReductions(evening: Evening, drawer: Drawer) {
  return listReductions(evening).filter((reduction) => reduction.drawer === drawer && reduction.clerk !== 'operator');
}

/** The cents of each kind, and then the numbers of undos and refunds. */
function tallyReductions(reductions: ReturnType<typeof listReductions>): number[] {
  const byKind = REDUCTION_KINDS.map((kind) => reductions.filter((reduction) => reduction.kind === kind));
  return [...byKind.map((some) => sum(some, ({ cents }) => cents)), byKind[0]!.length, byKind[1]!.length];
}

function readReductionCells(row: Record<string, string>): number[] {
  const amounts = [
    'amount of undos',
    'amount of refunds without undos',
    'cash of cancelled sales',
    'cash edited to card',
    'starting cash lowered by',
  ];
  return [...amounts.map((column) => toCents(row[column])), Number(row.undos), Number(row['refunds without undos'])];
}

function toPeriodTest({ from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery) {
  return (deed?: { at: number }) => deed !== undefined && deed.at >= from && deed.at < to;
}

/** Compares each line of the statement with the tally, and checks that the report shows all that the thief has taken. */
async function checkStatement(evening: Evening, reports: Reports, query: ReportQuery) {
  const isInPeriod = toPeriodTest(query);
  const report = (await reports.report(query)).drawers!;
  const { statement, cards, clerks, referenced, owed, shifts } = report;
  const { movements } = await reports.movements(query);
  const lines = listLines(evening);
  const drawers = evening.drawers.filter(({ counts }) => isInPeriod(counts[0]));
  const { cashIn, cashOut, drops, short, over, counted, float, missingChecks } = tallyDrawers(evening, drawers);
  const checks = sum(drawers, (drawer) => drawer.checks.found);
  const [, , revenue = 0, cash = 0, card = 0, check = 0, invoice = 0] = tally(lines.filter(isInPeriod));
  const sumCash = (isWanted: (line: Line) => boolean) => sum(lines.filter(isWanted), (line) => line.cash);
  const expected = {
    revenue,
    card: 0 - card,
    check: 0 - check,
    invoice: 0 - invoice,
    rounding: cash + card + check + invoice - revenue,
    cash,
    countedElsewhere: 0 - sumCash((line) => isInPeriod(line) && line.drawer.number > 0 && !drawers.includes(line.drawer)),
    takenElsewhere: sumCash((line) => !isInPeriod(line) && drawers.includes(line.drawer)),
    noDrawer: 0 - sumCash((line) => isInPeriod(line) && line.drawer.number === 0),
    cashIn,
    cashOut: 0 - cashOut,
    drops: 0 - drops,
    missingChecks,
    short: 0 - short,
    over,
    unexplained: 0,
    counted: counted - float,
    inSafe: drops,
    checks,
    deposit: counted - float + drops + checks,
  };
  expect(statement.lines, JSON.stringify(query)).toEqual(expected);
  for (const { shift, cents } of statement.countedElsewhere)
    expect(cents).toBe(-sumCash((line) => isInPeriod(line) && line.drawer.number === shift));
  expect(sum(movements, ({ isCounted, kind, cents }) => (isCounted ? (kind === 'in' || kind === 'take-back' ? cents : -cents) : 0))).toBe(
    cashIn - cashOut - drops,
  );
  expect(sum(cards, ({ cents }) => cents)).toBe(card);
  for (const { day, kiosk, shift, cents } of cards) {
    const isOfRow = (line: Line) => line.at >= day && line.at < day + DAY_MS && line.kiosk === kiosk && line.drawer.number === (shift ?? 0);
    expect(cents).toBe(
      sum(
        lines.filter((line) => line.card !== 0 && isOfRow(line)),
        (line) => line.card,
      ),
    );
  }

  const sumReferenced = ({ check, invoice }: Money) => check + invoice;
  expect(referenced.map(({ sale, clerk, cents }) => [sale, clerk, cents]).sort()).toEqual(
    evening.sales
      .flatMap((sale) => (isInPeriod(sale) && sumReferenced(sale.paid) > 0 ? [[sale.id, sale.clerk, sumReferenced(sale.paid)]] : []))
      .sort(),
  );
  expect(owed.map(({ sale, cents }) => [sale, cents]).sort()).toEqual(
    evening.sales
      .filter((sale) => sale.check !== 'handed back')
      .flatMap(({ id, refunds }) =>
        refunds.filter((refund) => isInPeriod(refund) && sumReferenced(refund) > 0).map(({ price }) => [id, price]),
      )
      .sort(),
  );
  for (const drawer of drawers)
    expect(shifts.find(({ shift }) => shift === drawer.number)!.checkList.map(({ sale, isMissing = false }) => [sale, isMissing])).toEqual(
      evening.listChecks(drawer).map((sale) => [sale.id, sale.check !== 'in the drawer']),
    );

  for (const { sale: id, fate } of referenced.filter(({ kind }) => kind === 'check')) {
    const { check, drawer } = evening.sales.find((sale) => sale.id === id)!;
    const counted = check === 'in the drawer' ? 'tickedOff' : 'missing';
    expect(fate, id).toBe(
      check === 'handed back' ? 'handedBack' : drawer.number === 0 ? 'noDrawer' : drawer.miscount === null ? 'inDrawer' : counted,
    );
  }
  // A shortage counts for the clerk who opened the shift. Whoever took a missing check or a bag is named beside it.
  const text = createReportText(CATALOGUES.en, evening.shop.venueSettings!, query, reports);
  const tables = listDrawerTables(report, undefined, text);
  const readNotes = (title: 'perShift' | 'perClerk', row: unknown) =>
    tables.find((table) => table.title === text.messages.reports.drawerFigures[title])!.notes!(row).join();
  for (const drawer of drawers) {
    const row = shifts.find(({ shift }) => shift === drawer.number)!;
    const names = evening.listChecks(drawer).flatMap(({ check, clerk }) => (check === 'in the drawer' ? [] : `missing, taken by ${clerk}`));
    for (const name of [...names, ...(drawer.keptBags ? [`taken back by ${THIEF}`] : [])]) {
      expect(readNotes('perShift', row)).toContain(name);
      if (row.short > 0) expect(readNotes('perClerk', row)).toContain(name);
    }
  }

  // A colleague may have edited or cancelled the thief's sale since.
  for (const { way, sale, cents } of evening.thefts.filter(isInPeriod))
    if (isReferencedKind(way) && evening.sales.includes(sale!) && sale!.paid[way] > 0)
      expect(referenced, way).toContainEqual(expect.objectContaining({ sale: sale!.id, clerk: THIEF, cents }));
  const shown = clerks.find(({ clerk }) => clerk === THIEF)?.reductions;
  const sumMoved = (wanted: string) => sum(movements, ({ clerk, kind, cents }) => (clerk === THIEF && kind === wanted ? cents : 0));
  const moved = { payOut: sumMoved('out'), drop: sumMoved('drop') };
  for (const way of [...REDUCTION_KINDS, 'payOut', 'drop'] as const) {
    // An undo or a refund is shown with its price. Its rounding is in the statement's line.
    const stolen = sum(evening.thefts, (theft) => (theft.way === way && isInPeriod(theft) ? theft.cents - theft.rounding : 0));
    expect(way === 'payOut' || way === 'drop' ? moved[way] : (shown?.[way].cents ?? 0), way).toBeGreaterThanOrEqual(stolen);
  }
  return expected;
}

async function checkDrawers(evening: Evening, reports: Reports, query: ReportQuery): Promise<void> {
  const isInPeriod = toPeriodTest(query);
  const report = (await reports.report(query)).drawers!;
  const csv = parseCsv(await reports.exportCsv({ what: 'report', query }, 'en'));
  const readTable = (table: string) => csv.filter((row) => row.table === table);
  expect(Object.fromEntries(readTable('statement').map(({ id, amount }) => [id, toCents(amount)]))).toEqual(
    await checkStatement(evening, reports, query),
  );
  const drawers = evening.drawers.filter(({ counts }) => isInPeriod(counts[0]));
  const isShown = ({ at, soldAt = at }: { at: number; soldAt?: number }) => isInPeriod({ at }) || isInPeriod({ at: soldAt });
  const reductions = listReductions(evening).filter(isShown);
  type Tally = readonly [key: unknown, drawers: readonly Drawer[], reductions: typeof reductions];
  const compare = <Row extends DrawersReport['totals']>(
    table: string,
    key: keyof Row & string,
    rows: readonly Row[],
    tallies: readonly Tally[],
  ) => {
    const expected = Object.fromEntries(
      tallies.map(([id, some, lowered]) => [id, { ...tallyDrawers(evening, some), lowered: tallyReductions(lowered) }]),
    );
    const toLowered = ({ reductions: sums }: Row) => [
      ...REDUCTION_KINDS.map((kind) => sums[kind].cents),
      sums.undo.count,
      sums.refund.count,
    ];
    expect(rows, table).toHaveLength(tallies.length);
    expect(Object.fromEntries(rows.map((row) => [row[key], { ...row, lowered: toLowered(row) }])), table).toMatchObject(expected);
    const exported = readTable(table).map((row) => {
      const columns = {
        float: 'starting cash',
        cashIn: 'cash in',
        cashOut: 'cash out',
        drops: 'safe drops',
        missingChecks: 'missing checks',
      };
      const amounts = [
        ...Object.entries(columns),
        ...['expected', 'counted', 'short', 'over', 'card'].map((name) => [name, name] as const),
      ];
      const figures = Object.fromEntries(amounts.map(([name, column]) => [name, toCents(row[column])]));
      return [row[key], { shifts: Number(row.shifts), ...figures, lowered: readReductionCells(row) }];
    });
    expect(Object.fromEntries(exported), `export of ${table}`).toEqual(expected);
  };
  if (drawers.length > 0) compare('all drawers', 'shifts', [report.totals], [[drawers.length, drawers, reductions]]);
  compare(
    'drawer',
    'shift',
    report.shifts,
    drawers.map((drawer) => [drawer.number, [drawer], listShiftReductions(evening, drawer)]),
  );
  const clerks = new Set([...drawers.map(({ opened }) => opened), ...reductions].map(({ clerk }) => clerk));
  compare(
    'drawers by clerk',
    'clerk',
    report.clerks,
    [...clerks].map((id) => [id, drawers.filter(({ opened }) => opened.clerk === id), reductions.filter(({ clerk }) => clerk === id)]),
  );
  expect(
    readTable('edit or cancellation')
      .map(({ clerk, amount }) => [clerk, toCents(amount)])
      .sort(),
  ).toEqual(
    evening.corrections
      .filter(isShown)
      .map(({ clerk, cents }) => [clerk, cents])
      .sort(),
  );
  expect(
    readTable('recount')
      .map((row) => [Number(row.shift), toCents(row['counted on the z report']), toCents(row.counted)])
      .sort(),
  ).toEqual(drawers.flatMap(({ number, counts }) => counts.slice(1).map(({ cents }) => [number, counts[0]!.cents, cents])).sort());

  const changes = evening.drawers.flatMap(({ kiosk, number, float, opened }, index) => {
    const previous = evening.drawers.slice(0, index).findLast((other) => other.kiosk === kiosk);
    return previous && isInPeriod(opened) && getCount(previous) !== float ? [[number, float - getCount(previous)] as const] : [];
  });
  expect(report.openings.map(({ shift, float, lastCount }) => [shift, float - lastCount])).toEqual(changes);
  expect(
    readTable('between shifts').map((row) => [
      Number(row.shift),
      toCents(row['less than the last count']),
      toCents(row['more than the last count']),
    ]),
  ).toEqual(changes.map(([shift, cents]) => [shift, Math.max(0, -cents), Math.max(0, cents)]));
  for (const kiosk of [1, 2]) {
    const last = evening.drawers.findLast((drawer) => drawer.kiosk === kiosk && drawer.counts.length > 0);
    const cents = last === undefined ? null : getCount(last);
    expect([reports.lastCount(kiosk), evening.shop.shifts.findOpen(kiosk)?.lastCount ?? cents]).toEqual([cents, cents]);
  }
}

async function checkShifts(evening: Evening, reports: Reports): Promise<void> {
  const csv = parseCsv(await reports.exportCsv({ what: 'shifts' }, 'en'));
  const movements = parseCsv(await reports.exportCsv({ what: 'pay-ins-and-outs' }, 'en'));
  expect(csv).toHaveLength(evening.drawers.length);
  for (const drawer of evening.drawers) {
    const { totals, closed, expected, float, refunds } = await reports.shiftReport(reports.shifts(drawer.number + 1, 1)[0]!);
    const paid = listRefunds(evening, [drawer]);
    expect(
      refunds.map(({ at, sale, clerk, approver, cents, card, isUndo }) => [at, sale, clerk, approver, cents, card, isUndo]).sort(),
    ).toEqual(paid.map(({ at, sale, clerk, approver, price, card, isUndo }) => [at, sale, clerk, approver, price, card, isUndo]).sort());
    const net = (getValue: (sums: TotalsByPaymentKind) => number) =>
      getValue(totals.sold) -
      getValue(totals.back) +
      (closed?.reportedSince ? getValue(closed.reportedSince) : 0) -
      (closed?.cancelledSince ? getValue(closed.cancelledSince) : 0);
    const lateCash = closed === null ? 0 : sumSinceClosing(closed, 'cash');
    const [tickets, free, , cash, card, check, invoice] = tally(listLines(evening).filter((line) => line.drawer === drawer));
    const missingOnZ = drawer.counts[0]?.missingChecks ?? 0;
    expect({
      tickets: net((sums) => sum(SHIFT_PAYMENT_KINDS, (kind) => getTotals(sums, kind).tickets)),
      free: net((sums) => sums.free.tickets),
      cash: net((sums) => sums.cash.cents) + totals.rounding,
      card: net((sums) => sums.card.cents),
      check: net((sums) => getTotals(sums, 'check').cents),
      invoice: net((sums) => getTotals(sums, 'invoice').cents),
      float,
      inDrawer: expected + lateCash - missingOnZ,
      miscount: closed && closed.difference - lateCash + missingOnZ,
    }).toEqual({ tickets, free, cash, card, check, invoice, float: drawer.float, inDrawer: drawer.cash, miscount: drawer.miscount });
    const row = csv.find(({ shift }) => Number(shift) === drawer.number)!;
    const [first, ...recounts] = drawer.counts.map(({ cents }) => cents);
    const latest = recounts.slice(-1).flatMap((cents) => [cents, cents - getExpected(drawer)]);
    expect([row.counted, row.recounted, row['difference after the recount']].filter(Boolean).map(toCents)).toEqual(
      closed ? [first, ...latest] : [],
    );
    expect(readReductionCells(row)).toEqual(tallyReductions(listShiftReductions(evening, drawer)));
    if (!closed?.reportedSince && !closed?.cancelledSince)
      expect(Number(row['tickets sold']) - Number(row['tickets refunded'])).toBe(tickets);
    const add = (...columns: string[]) => sum(columns, (column) => toCents(row[column]));
    expect([
      add('cash sales', 'rounding', 'cash reported since') - add('cash refunded', 'cash cancelled since'),
      add('card sales', 'card reported since') - add('card refunded', 'card cancelled since'),
      add('expected', 'cash reported since') - add('cash cancelled since', 'missing checks'),
      add('check sales') - add('check refunded'),
      add('checks to deposit'),
      sum(movements, ({ shift, amount }) => (shift === row.shift ? toCents(amount) : 0)),
    ]).toEqual([cash, card, drawer.cash, check, drawer.checks.found, drawer.cash - drawer.float - cash!]);
  }
}

async function checkSalesAndAudit(evening: Evening, reports: Reports): Promise<void> {
  const [tickets, , revenue, ...money] = tally(listLines(evening));
  const rows = parseCsv(await reports.exportCsv({ what: 'sales', query: {} }, 'en'));
  const addUp = (sales: typeof rows) => ['net revenue', ...TENDERS].map((column) => sum(sales, (row) => toCents(row[column])));
  expect([sum(rows, (row) => Number(row.tickets)), ...addUp(rows)]).toEqual([tickets, revenue, ...money]);
  const refunded = evening.sales.flatMap(({ refunds, check }) =>
    refunds.map((refund) => ({ ...refund, isHandedBack: check === 'handed back' })),
  );
  expect(['check handed back', 'owed by the business office'].map((column) => sum(rows, (row) => toCents(row[column])))).toEqual(
    [true, false].map((isWanted) => sum(refunded, ({ check, invoice, isHandedBack }) => (isHandedBack === isWanted ? check + invoice : 0))),
  );
  const undone = listRefunds(evening, evening.drawers).filter(({ isUndo }) => isUndo);
  expect(sum(rows, (row) => (row.undo === 'yes' ? toCents(row['amount refunded']) : 0))).toBe(sum(undone, ({ price }) => price));
  const packed = evening.sales.flatMap((sale) => sale.tickets).filter((ticket) => ticket.package !== undefined && isValid(ticket));
  expect(rows.flatMap((row) => (row.package ? Array(Number(row.tickets)).fill(row.package) : [])).sort()).toEqual(
    packed.map((ticket) => ticket.package!.name).sort(),
  );
  for (const drawer of evening.drawers) {
    const addUpIn = (shift: string, column: string) =>
      sum(rows, (row) => (Number(row[shift]) === drawer.number ? toCents(row[column]) : 0));
    const net = ['cash', 'card'].map((kind) => addUpIn('shift', `${kind} taken`) - addUpIn('refund shift', `${kind} refunded`));
    expect(net, `export of shift ${drawer.number}`).toEqual(tally(listLines(evening).filter((line) => line.drawer === drawer)).slice(3, 5));
  }
  for (const row of (await reports.report({})).events)
    expect(addUp(parseCsv(await reports.exportCsv({ what: 'sales', query: { event: row.event } }, 'en')))).toEqual(toNet(row).slice(2));
  const sold = evening.sales.flatMap(({ id, tickets }) => tickets.map((ticket) => ({ ...ticket, sale: formatId(id) })));
  expect(rows.flatMap((row) => Array(Number(row.tickets)).fill([row.sale, row['price name'], toCents(row.price)].join())).sort()).toEqual(
    sold
      .filter(isValid)
      .map(({ sale, name, price }) => [sale, name, price].join())
      .sort(),
  );
  const site = { ...evening.shop.venueSettings!, messages: CATALOGUES.en, clerks: [], events: evening.shop.events() };
  for (const command of evening.entries.flatMap((entry) => toLogEntryView(entry).commands))
    for (const { tickets } of evening.sales.filter(({ id }) => listNewSales(command).includes(id)))
      for (const { name } of tickets.filter((ticket) => ticket.package === undefined))
        expect(describeLoggedCommand(command, site)).toContain(name);
  const verifier = new HistoryVerifier();
  for (const entry of evening.entries) expect(verifier.verify(JSON.parse(JSON.stringify(entry)))).toBeNull();
  const { taken, givenBack } = await verifier.computeTotals();
  expect(taken - givenBack).toBe(revenue);
}

/** Each deposit has what went into its bag, for good. Whatever a recount has changed since stands beside it. */
async function checkDeposits(bank: Bank, reports: Reports): Promise<void> {
  const addUp = (part: object) => sum(Object.values(part), (cents) => cents);
  const { waiting, deposits } = await reports.deposits.book(bank.bags.length);
  expect(Object.fromEntries(waiting.shifts.map(({ shift, total }) => [shift, total]))).toEqual(
    Object.fromEntries(bank.waiting.map((drawer) => [drawer.number, addUp(countForBank(drawer))])),
  );
  expect(
    deposits.toReversed().map(({ number, clerk, sums, takenBack, changes }) => ({
      clerk,
      total: sums.total,
      checks: sum(reports.deposits.find(number)!.checks, ({ cents }) => cents),
      takenBackBy: takenBack?.clerk,
      recounts: changes.flatMap(({ kind, shift, cents }) => (kind === 'recount' ? [[shift, cents]] : [])),
    })),
  ).toEqual(
    bank.bags.map(({ clerk, parts, takenBackBy }) => ({
      clerk,
      total: sum([...parts.values()], addUp),
      checks: sum([...parts.values()], ({ checks }) => checks),
      takenBackBy,
      recounts: [...parts]
        .map(([drawer, part]) => [drawer.number, addUp(countForBank(drawer)) - addUp(part)])
        .filter(([, cents]) => cents !== 0 && !takenBackBy),
    })),
  );
}

/** What has happened in each evening that was played. */
const played = new Map<number, ReadonlySet<string>>();

it.each(sample(SEEDS, { all: 3 }))(
  'reports, exports, Z reports and the audit agree with a tally of what the clerks and guests did: seed %i',
  async (seed) => {
    const evening = new Evening(new Random(seed), seed % 2 === 0 ? 'USD' : 'CHF');
    const reports = new Reports({
      site: 'ucsb',
      shop: () => evening.shop,
      now: () => evening.now,
      history: { range: async (from: number, to: number) => evening.entries.slice(from - 1, to).map(toLogEntryView) },
      venueSettings: () => ({ currency: evening.currency, timeZone: TIME_ZONE, region: 'US' }),
      kioskName: (kiosk: number) => `Gate ${kiosk}`,
    } as unknown as ReportsDeps);
    for (let step = 1; step <= STEP_COUNT; step += 1) {
      evening.step();
      // An open screen updates its figures instead of computing them anew.
      await checkAttendance(evening, reports);
      if (step % 10 !== 0) continue;
      evening.reportSales();
      await checkReport(evening, reports, {});
      await checkStatement(evening, reports, QUERIES[0]!);
    }
    evening.crowd.reconnect();
    await checkAttendance(evening, reports);
    for (const query of QUERIES) {
      await checkReport(evening, reports, query);
      await checkAttendanceExports(evening, reports, query);
    }
    await checkDrawers(evening, reports, QUERIES[0]!);
    const random = new Random(seed);
    const bank = new Bank(new Random(seed), evening);
    for (let day = 0; day < LATER_DAY_COUNT; day += 1) {
      evening.workLaterDay();
      evening.reportSales();
      bank.visit();
      await checkDeposits(bank, reports);
      const [first, last] = [random.int(0, 30), random.int(0, 3)]
        .sort((a, b) => b - a)
        .map((daysAgo) => getDayRange(evening.now, TIME_ZONE, daysAgo));
      await checkStatement(evening, reports, { from: first!.from, to: last!.to });
    }
    for (const query of [{}, ...MONTHS.slice(1).map((to, index) => ({ from: MONTHS[index]!, to }))])
      await checkDrawers(evening, reports, query);
    await checkShifts(evening, reports);
    await checkSalesAndAudit(evening, reports);
    played.set(seed, evening.happenings);
  },
);

slowIt('the evenings have everything that moves money or tickets', () => {
  const happenings = SEEDS.flatMap((seed) => {
    if (played.has(seed)) return [...played.get(seed)!];
    const evening = new Evening(new Random(seed), 'USD');
    for (let step = 0; step < STEP_COUNT; step += 1) evening.step();
    const bank = new Bank(new Random(seed), evening);
    for (let day = 0; day < LATER_DAY_COUNT; day += 1) {
      evening.workLaterDay();
      evening.reportSales();
      bank.visit();
    }
    return [...evening.happenings];
  });
  const expected = `split, payment corrected, cancellation, refund, refund in another shift, refund on another day, hold, shift in, shift out,
    shift float, handover, offline opening, offline comp, count during an outage, guests sent home, import, import again, erase,
    entry, exit, undo, offline entry, offline exit, offline undo, copy, invalid entry, unreported guest, late report of an earlier day,
    package renamed, package refunded, package refunded in part, package cancelled,
    prices edited, prices edited during an outage, price added again, recount, second recount, refund by the operator,
    sale by the operator, cancellation after closing,
    theft: undo, theft: refund, theft: cancellation, theft: edit, theft: float, theft: payOut, theft: drop, shift drop, theft: drop taken back,
    theft: check, theft: invoice, theft: check edited to card, check missing, check found, check handed back, check owed, invoice owed,
    deposit, shift left for the next deposit, theft: recount after a deposit, theft: deposit taken back,
    taken back: undo, taken back: late, taken back: by a colleague, taken back: elsewhere, taken back: with a reason`;
  expect(expected.split(/,\s+/).filter((happening) => !happenings.includes(happening))).toEqual([]);
});
