import { setImmediate } from 'node:timers/promises';
import type { ExportQuery, ReportedEvent, ReportQuery, SalesFigures, SalesReport, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import { toDateInput } from '../../shared/domain/day';
import { findReplacements } from '../../shared/domain/sales';
import type { ShiftReport, ShiftView } from '../../shared/domain/shifts';
import type { VenueSettings } from '../../shared/domain/site';
import { allocatePayment } from '../../shared/domain/takings';
import type { Catalogue } from '../../shared/i18n/catalogue';
import { formatId, formatTicketRanges } from '../../shared/i18n/ticketText';
import { type CsvCell, CsvTable } from './csv';

type CsvTexts = Catalogue['csv'];

const COLUMNS: Readonly<Record<ExportQuery['what'], readonly (keyof CsvTexts['columns'])[]>> = {
  sales: [
    ...(['sale', 'time', 'kiosk', 'clerk', 'shift', 'status', 'payment', 'event', 'eventName', 'category', 'tickets', 'numbers'] as const),
    ...(['price', 'revenue', 'refundedAmount', 'cash', 'card', 'guest'] as const),
    ...(['requestId', 'undoneAt', 'undoneBy', 'approvedBy', 'reason', 'replaced', 'manual'] as const),
  ],
  report: [
    ...(['from', 'to', 'by', 'of', 'name', 'sales', 'tickets', 'freeTickets', 'revenue', 'cash', 'card', 'rounding'] as const),
    ...(['refundedAmount', 'refundedTickets', 'grossAmount', 'grossTickets'] as const),
    ...(['eventDate', 'admitted', 'noShows', 'eventName', 'approvedBy'] as const),
  ],
  shifts: [
    ...(['shift', 'z', 'kiosk', 'clerk', 'opened', 'closed', 'float', 'cashSales', 'cardSales', 'freeTickets'] as const),
    ...(['cashRefunded', 'cardRefunded', 'rounding', 'cashIn', 'cashOut', 'expected', 'counted', 'difference'] as const),
    ...(['cashCancelled', 'cardCancelled', 'cashReported', 'cardReported'] as const),
  ],
  'pay-ins-and-outs': ['shift', 'z', 'kiosk', 'time', 'amount', 'reason', 'clerk', 'approvedBy'],
};

const SALES_PER_PAGE = 200;
/** The maximum number of shifts in one file, which is enough for several seasons. */
const SHIFTS_MAX = 100_000;

/** The methods of `Reports` that supply the data for exports. */
interface ExportSource {
  search(query: SearchQuery): Promise<SearchPage>;
  report(query: ReportQuery): Promise<SalesReport>;
  shifts(before: number | null, limit: number): readonly ShiftView[];
  shiftReport(shift: ShiftView): Promise<ShiftReport>;
  clerkName(clerk: string): string;
}

interface RowContext extends VenueSettings {
  readonly texts: CsvTexts;
  /** Returns a clerk's name, or an empty text for nobody. */
  readonly nameOf: (clerk: string | null | undefined) => string;
}

export async function buildExport(
  query: ExportQuery,
  texts: CsvTexts,
  venueSettings: VenueSettings,
  source: ExportSource,
): Promise<CsvTable> {
  const header = COLUMNS[query.what].map((column) => texts.columns[column]);
  const table = new CsvTable(header, { ...venueSettings, decimalComma: texts.decimalComma });
  const context: RowContext = { ...venueSettings, texts, nameOf: (clerk) => (clerk == null ? '' : source.clerkName(clerk)) };
  switch (query.what) {
    case 'sales':
      for (let before: number | null | undefined; before !== null; ) {
        const page: SearchPage = await source.search({ ...query.query, limit: SALES_PER_PAGE, before });
        table.add(page.sales.flatMap((sale) => toSaleRows(sale, query.query.event, context)));
        before = page.next;
        // Let other work run between pages.
        await setImmediate();
      }
      return table;
    case 'report':
      return table.add(toReportRows(await source.report(query.query), query.query, context));
    case 'shifts':
      return table.add(source.shifts(null, SHIFTS_MAX).map((shift) => toShiftRow(shift, context)));
    case 'pay-ins-and-outs':
      for (const shift of source.shifts(null, SHIFTS_MAX)) table.add(toMovementRows(await source.shiftReport(shift), context));
      return table;
  }
}

/** Returns a sale's rows, or those for `onlyEvent`. Each item gets one row for its unrefunded tickets, and one for each refund. */
function toSaleRows(sale: SaleView, onlyEvent: string | undefined, { texts, currency, nameOf }: RowContext): CsvCell[][] {
  const groups = sale.items.flatMap((item) => {
    const liveTickets = item.tickets.filter((_, ticketIndex) => item.states[ticketIndex] !== 'void');
    const refundedGroups = sale.reversals.flatMap((reversal) =>
      reversal.items
        .filter(({ event, category }) => event === item.event && category === item.category)
        .map(({ tickets }) => ({ item, tickets: tickets.filter((number) => item.tickets.includes(number)), reversal })),
    );
    return [{ item, tickets: liveTickets, reversal: null }, ...refundedGroups].filter(({ tickets }) => tickets.length > 0);
  });
  const lines = groups.map(({ item, tickets, reversal }) => ({ cents: reversal === null ? item.price * tickets.length : 0 }));
  const takings = allocatePayment(sale.payment, lines, currency);
  const rows = groups.map(({ item, tickets, reversal }, index): CsvCell[] => [
    { id: formatId(sale.sale) },
    { at: sale.at },
    sale.kiosk,
    nameOf(sale.clerk),
    sale.shift ?? '',
    texts.statuses[reversal === null ? 'live' : sale.status === 'cancelled' ? 'cancelled' : 'void'],
    texts.payments[sale.payment.kind],
    { id: item.event },
    item.eventName,
    item.categoryName,
    tickets.length,
    { id: formatTicketRanges(tickets) },
    { cents: item.price },
    lines[index]!,
    { cents: reversal === null ? 0 : item.price * tickets.length },
    { cents: takings[index]!.cash },
    { cents: takings[index]!.card },
    sale.comp?.guest ?? sale.heldFor ?? '',
    { id: sale.requestId },
    reversal === null ? '' : { at: reversal.at },
    nameOf(reversal?.clerk),
    nameOf((reversal ?? sale.comp)?.approver),
    reversal?.reason ?? '',
    { id: formatTicketRanges(tickets.filter((number) => findReplacements(sale, { event: item.event, number }).length > 0)) },
    { id: formatTicketRanges(tickets.filter((number) => item.manual?.includes(number))) },
  ]);
  return rows.filter((_, index) => onlyEvent === undefined || groups[index]!.item.event === onlyEvent);
}

/** Returns the first and the last day of a period, such as 2026-12-01. An end that is open is empty. */
export function listPeriodDates({ from, to }: ReportQuery, timeZone: string): readonly [string, string] {
  return [from === undefined ? '' : toDateInput(from, timeZone), to === undefined ? '' : toDateInput(Math.max(0, to - 1), timeZone)];
}

/** Returns the tables of the Reports screen, in its order. Each row begins with the period and the name of its table. */
function toReportRows(report: SalesReport, query: ReportQuery, { timeZone, texts, nameOf }: RowContext): CsvCell[][] {
  type Cells = Partial<Record<keyof CsvTexts['columns'], CsvCell>>;
  const [from, to] = listPeriodDates(query, timeZone);
  const row = (table: keyof CsvTexts['groups'], of: CsvCell, name: string, cells: Cells) => {
    const all: Cells = { from: { date: from }, to: { date: to }, by: texts.groups[table], of, name, ...cells };
    return COLUMNS.report.map((column) => all[column] ?? '');
  };
  const dateOf = (at: number): Cells => ({ eventDate: { date: toDateInput(at, timeZone) } });
  const startOf = ({ starts, postponed }: ReportedEvent) => (starts === undefined || postponed ? {} : dateOf(Date.parse(starts)));
  const amounts = (figures: SalesFigures): Cells => ({
    sales: figures.sales - figures.refundedSales,
    tickets: figures.tickets - figures.refundedTickets,
    freeTickets: figures.freeTickets,
    revenue: { cents: figures.cents - figures.refundedCents },
    cash: { cents: figures.cash },
    card: { cents: figures.card },
    rounding: { cents: figures.rounding },
    refundedAmount: { cents: figures.refundedCents },
    refundedTickets: figures.refundedTickets,
    grossAmount: { cents: figures.cents },
    grossTickets: figures.tickets,
  });
  return [
    row('total', { id: query.event ?? '' }, report.events.find(({ event }) => event === query.event)?.name ?? '', amounts(report.totals)),
    ...report.attendance.map((game) =>
      row('attendance', { id: game.event }, game.name, {
        ...startOf(game),
        tickets: game.sold,
        admitted: game.admitted,
        noShows: game.noShows ?? '',
      }),
    ),
    ...report.earlierAttendance.map(({ event, name, day, admitted }) =>
      row('earlierAttendance', { id: event }, name, { ...dateOf(day), admitted }),
    ),
    ...report.comps.map(({ sale, guest, tickets, eventName, clerk, approver }) =>
      row('comp', { id: formatId(sale) }, guest, { tickets, eventName, approvedBy: nameOf(approver ?? clerk) }),
    ),
    ...report.events.map((event) => row('event', { id: event.event }, event.name, { ...amounts(event), ...startOf(event) })),
    ...report.events.flatMap((event) =>
      event.categories.map((category) =>
        row('eventCategory', { id: `${event.event}/${category.category}` }, category.name, {
          ...amounts(category),
          ...startOf(event),
          eventName: event.name,
        }),
      ),
    ),
    ...report.categories.map((category) => row('category', '', category.name, amounts(category))),
    ...report.clerks.map((clerk) => row('clerk', { id: clerk.clerk }, clerk.name, amounts(clerk))),
    ...report.kiosks.map((kiosk) => row('kiosk', kiosk.kiosk, kiosk.name, amounts(kiosk))),
    ...report.days.map((day) => row('day', { at: day.from }, '', amounts(day))),
    ...report.hours.map((hour) => row('hour', { at: hour.from }, '', amounts(hour))),
  ];
}

function toShiftRow({ shift, kiosk, clerk, openedAt, float, totals, expected, closed }: ShiftView, { nameOf }: RowContext): CsvCell[] {
  return [
    shift,
    closed?.z ?? '',
    kiosk,
    nameOf(clerk),
    { at: openedAt },
    closed === null ? '' : { at: closed.at },
    { cents: float },
    { cents: totals.sold.cash.cents },
    { cents: totals.sold.card.cents },
    totals.sold.free.tickets,
    { cents: totals.back.cash.cents },
    { cents: totals.back.card.cents },
    { cents: totals.rounding },
    { cents: totals.cashIn },
    { cents: totals.cashOut },
    { cents: expected },
    closed === null ? '' : { cents: closed.counted },
    closed === null ? '' : { cents: closed.difference },
    closed === null ? '' : { cents: closed.cancelledSince?.cash.cents ?? 0 },
    closed === null ? '' : { cents: closed.cancelledSince?.card.cents ?? 0 },
    closed === null ? '' : { cents: closed.reportedSince?.cash.cents ?? 0 },
    closed === null ? '' : { cents: closed.reportedSince?.card.cents ?? 0 },
  ];
}

/**
 * Returns a row for each pay-in (positive) and pay-out (negative). If this kiosk's history lacks some of them, a final row shows their net
 * amount.
 */
function toMovementRows(
  { shift, closed, kiosk, totals, movements, hasAllMovements }: ShiftReport,
  { texts, nameOf }: RowContext,
): CsvCell[][] {
  const start = [shift, closed?.z ?? '', kiosk];
  let balance = totals.cashIn - totals.cashOut;
  const rows = movements.map(({ at, kind, cents, reason, clerk, approver }): CsvCell[] => {
    const signedCents = kind === 'in' ? cents : -cents;
    balance -= signedCents;
    return [...start, { at }, { cents: signedCents }, reason, nameOf(clerk), nameOf(approver)];
  });
  return hasAllMovements ? rows : [...rows, [...start, '', { cents: balance }, texts.notListed, '', '']];
}
