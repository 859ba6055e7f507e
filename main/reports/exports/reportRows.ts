import {
  type DrawerFigures,
  type DrawersReport,
  type PeriodMovements,
  type ReductionSums,
  STATEMENT_LINES,
  type StatementLine,
} from '../../../shared/api/drawers';
import type { PackageFigures, ReportQuery, SalesFigures, SalesReport } from '../../../shared/api/reports';
import { toDateInput } from '../../../shared/domain/day';
import type { Attendance, ReportedEvent } from '../../../shared/domain/gate/attendance';
import { isSafeMovement, type ShiftHeader } from '../../../shared/domain/money/shifts';
import { formatId, formatZNumber } from '../../../shared/i18n/ticketText';
import type { ReportTable } from '../../../shared/reports/table';
import type { CsvTexts, Row, RowContext } from './csvRows';
import { listNames, nameKind, toAmounts, toEventDate, toMovementCells, toReductionCells, toSinceClosingCells, toZCell } from './csvRows';
import { toCsvCell } from './tableCells';

/** Returns the first and the last day of a period, such as 2026-12-01. An end that is open is empty. */
export function listPeriodDates({ from, to }: ReportQuery, timeZone: string): readonly [string, string] {
  return [from === undefined ? '' : toDateInput(from, timeZone), to === undefined ? '' : toDateInput(Math.max(0, to - 1), timeZone)];
}

type RowBuilder = (table: keyof CsvTexts['groups'], ...cells: Row[]) => Row;

/** Each row of a report begins with the period and the name of its table. */
export function createRowBuilder(query: ReportQuery, { timeZone, texts }: RowContext): RowBuilder {
  const [from, to] = listPeriodDates(query, timeZone);
  return (table, ...cells) => Object.assign({ from: { date: from }, to: { date: to }, by: texts.groups[table] }, ...cells);
}

/** Returns the rows of a table that names its own columns in the CSV file. `start` has the period. */
export function toTableRows({ csv: by, rows, columns }: ReportTable, start: Row, { timeZone }: RowContext): Row[] {
  if (by === undefined) return [];
  return rows.map((row) => {
    const cells = columns.flatMap((column) => (column.csv === undefined ? [] : [[column.csv, toCsvCell(column.cell(row), timeZone)]]));
    const { z, ...others }: Row = Object.fromEntries(cells);
    return { ...start, by, ...others, z: typeof z === 'string' ? toZCell(z) : z };
  });
}

/** Returns the tables of the revenue and the attendance. */
export function toReportRows(
  report: SalesReport,
  query: ReportQuery,
  row: RowBuilder,
  { timeZone, texts, nameOf, lacksGate }: RowContext,
): Row[] {
  const identify = (event: ReportedEvent): Row => ({
    of: { id: event.event },
    eventName: event.name,
    eventDate: toEventDate(event, timeZone),
    status: event.cancelled && texts.eventCancelled,
  });
  const identifyById = (id: string | undefined) => report.events.filter(({ event }) => event === id).map(identify);
  const toDate = (at: number) => ({ date: toDateInput(at, timeZone) });
  const soldAmounts = (figures: SalesFigures | PackageFigures): Row => ({
    sales: figures.sales - figures.refundedSales,
    tickets: figures.tickets - figures.refundedTickets,
    revenue: { cents: figures.cents - figures.refundedCents },
    refundedAmount: { cents: figures.refundedCents },
    refundedTickets: figures.refundedTickets,
    grossAmount: { cents: figures.cents },
    grossTickets: figures.tickets,
    grossSales: figures.sales,
    refundedSales: figures.refundedSales,
  });
  const amounts = (figures: SalesFigures): Row => ({
    ...soldAmounts(figures),
    freeTickets: figures.freeTickets,
    cash: { cents: figures.cash },
    card: { cents: figures.card },
    check: { cents: figures.check },
    invoice: { cents: figures.invoice },
    rounding: { cents: figures.rounding },
  });
  const toAttendanceRows = (day: Attendance): Row[] => {
    const { earlierDay, kinds, gates, quarters } = day;
    const event = { ...identify(day), ...(earlierDay !== undefined && { eventDate: toDate(earlierDay) }) };
    const figures = {
      soldInAll: day.sold ?? '',
      listed: day.listed ?? '',
      admitted: day.admitted,
      admittedThenRefunded: kinds.reduce((sum, kind) => sum + kind.admittedThenRefunded, 0),
      noShows: day.noShows ?? '',
      inside: day.inside ?? '',
    };
    const status = earlierDay === undefined && !day.cancelled && lacksGate(day) ? { status: texts.gateMissing } : {};
    return [
      row(earlierDay === undefined ? 'attendance' : 'earlierAttendance', event, figures, status),
      ...kinds.map((kind) =>
        row('attendanceByKind', event, {
          name: nameKind(kind) || texts.kinds[kind.kind],
          [kind.kind === 'list' ? 'listed' : 'soldInAll']: kind.issued ?? '',
          admitted: kind.admitted,
          admittedThenRefunded: kind.admittedThenRefunded,
          noShows: kind.noShows ?? '',
        }),
      ),
      ...gates.map(({ name, admitted }) => row('attendanceByGate', event, { name, admitted })),
      ...quarters.map(({ from: at, admitted }) => row('attendanceByQuarter', event, { name: { at }, admitted })),
    ];
  };
  return [
    row('total', { of: { id: query.event ?? '' } }, ...identifyById(query.event), amounts(report.totals)),
    ...report.refundsDue.map((due) => row('refundsDue', identify(due), { tickets: due.tickets, refundsDue: { cents: due.cents } })),
    ...report.recoveries.map((at) => row('recovery', { name: { at } })),
    ...report.attendance.flatMap(toAttendanceRows),
    ...report.comps.map(({ sale, guest, host, tickets, admitted, event, eventName, categoryName, clerk, approver }) =>
      row('comp', ...identifyById(event), {
        of: { id: formatId(sale) },
        eventName,
        category: categoryName,
        name: guest,
        host,
        tickets,
        admitted,
        approvedBy: nameOf(approver ?? clerk),
      }),
    ),
    ...report.events.map((event) => row('event', identify(event), amounts(event))),
    ...report.events.flatMap((event) =>
      event.categories.map((category) =>
        row(
          'eventCategory',
          identify(event),
          { of: { id: `${event.event}/${category.category}` }, category: category.name },
          amounts(category),
        ),
      ),
    ),
    ...report.categories.map((category) => row('category', { category: category.name }, amounts(category))),
    ...report.packages.map((figures) => row('package', { of: { id: figures.package }, name: figures.name }, soldAmounts(figures))),
    ...report.clerks.map((clerk) => row('clerk', { of: { id: clerk.clerk }, name: clerk.name }, amounts(clerk))),
    ...report.kiosks.map((kiosk) => row('kiosk', { of: kiosk.kiosk, name: kiosk.name }, amounts(kiosk))),
    ...report.days.map((day) => row('day', { name: toDate(day.from) }, amounts(day))),
    ...report.hours.map((hour) => row('hour', { name: { at: hour.from } }, amounts(hour))),
  ];
}

/** Returns the statement, the parts of its lines, and what a treasurer compares with the bank and the card terminal. */
export function toStatementRows({ statement, cards }: DrawersReport, paid: PeriodMovements, row: RowBuilder, context: RowContext): Row[] {
  const { texts, labels, timeZone, nameOf } = context;
  const { refundedChecks = 0 } = statement;
  const toLine = (line: StatementLine, cents: number): Row => ({ of: { id: line }, name: labels.statement.lines[line], amount: { cents } });
  return [
    ...STATEMENT_LINES.map((line) => row('statement', toLine(line, statement.lines[line]))),
    ...(['countedElsewhere', 'takenElsewhere'] as const).flatMap((line) =>
      statement[line].map(({ shift, kiosk, clerk, closedAt, spansRecovery, cents }) =>
        row('statementPart', toLine(line, cents), {
          shift,
          kiosk,
          clerk: nameOf(clerk),
          time: closedAt === null ? '' : { at: closedAt },
          status: spansRecovery ? texts.spansRecovery : '',
        }),
      ),
    ),
    ...(refundedChecks === 0
      ? []
      : [
          row('statementPart', toLine('check', statement.lines.check - refundedChecks), { name: context.checkTexts.taken }),
          row('statementPart', toLine('check', refundedChecks), { name: context.checkTexts.kept }),
        ]),
    ...statement.noDrawer.map(({ kiosk, clerks, cents }) =>
      row('statementPart', toLine('noDrawer', cents), { kiosk, clerk: listNames(clerks, context) }),
    ),
    ...paid.movements.map(({ shift, kiosk, isCounted, ...movement }) =>
      row(
        isSafeMovement(movement.kind) ? 'drop' : 'movement',
        { shift, kiosk, status: isCounted ? '' : texts.notCounted },
        toMovementCells(movement, context),
      ),
    ),
    ...(paid.hasAllMovements ? [] : [row('movement', { reason: texts.notListed })]),
    ...cards.map(({ day, kiosk, shift, cents }) =>
      row('cardTakings', { name: { date: toDateInput(day, timeZone) }, kiosk, shift: shift ?? '', card: { cents } }),
    ),
  ];
}

export function toDrawerRows(
  { totals, shifts, clerks, corrections, openings }: DrawersReport,
  row: RowBuilder,
  context: RowContext,
): Row[] {
  const { texts, labels, nameOf } = context;
  const amounts = (figures: DrawerFigures & { readonly reductions: ReductionSums }): Row => {
    const { float, expected, counted, short, over, cashIn, cashOut, drops, card, missingChecks, reductions } = figures;
    return {
      shifts: figures.shifts,
      ...toAmounts({ float, expected, counted, short, over, cashIn, cashOut, drops, card, missingChecks }),
      ...toReductionCells(reductions),
    };
  };
  const identify = ({ shift, kiosk, clerk }: ShiftHeader, at: number): Row => ({ shift, kiosk, clerk: nameOf(clerk), time: { at } });
  return [
    ...(clerks.length === 0 ? [] : [row('drawersTotal', amounts(totals))]),
    ...clerks.map((figures) => row('drawersByClerk', { of: { id: figures.clerk }, clerk: nameOf(figures.clerk) }, amounts(figures))),
    ...corrections.map(({ kind, cents, shift, sale, at, clerk, approver, isTakenBack }) =>
      row(
        'correction',
        { name: labels.reductions.entries[kind], amount: { cents }, shift: shift ?? '', sale: { id: formatId(sale ?? '') } },
        { time: { at }, clerk: nameOf(clerk), approvedBy: nameOf(approver), status: isTakenBack ? labels.reductions.takenBack : '' },
      ),
    ),
    ...shifts.flatMap(({ closed, ...shift }) => {
      const zReport = { z: toZCell(formatZNumber(closed)), firstCount: { cents: closed.counted } };
      const recounts = closed.recounts?.map(({ counted, reason, at, clerk, approver }) =>
        row('recount', identify({ ...shift, clerk }, at), zReport, toAmounts({ counted }), { reason, approvedBy: nameOf(approver) }),
      );
      const why = { firstExpected: { cents: closed.counted - closed.difference }, ...toSinceClosingCells(closed) };
      const status = shift.spansRecovery ? texts.spansRecovery : '';
      return [row('drawer', identify(shift, closed.at), zReport, amounts(shift), why, { status }), ...(recounts ?? [])];
    }),
    ...openings.map(({ float, firstFloat, lastCount, countedAt, ...shift }) => {
      const [belowLastCount, aboveLastCount] = [Math.max(0, lastCount - float), Math.max(0, float - lastCount)];
      const cells = toAmounts({ float, firstFloat, lastCount, belowLastCount, aboveLastCount });
      return row('betweenShifts', identify(shift, shift.openedAt), { lastCountAt: { at: countedAt } }, cells);
    }),
  ];
}
