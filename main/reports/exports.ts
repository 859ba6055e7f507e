import { setImmediate } from 'node:timers/promises';
import type { CsvFile, ExportQuery, ReportQuery, SalesReport, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import { findReplacements } from '../../shared/domain/sales';
import type { ShiftReport, ShiftView } from '../../shared/domain/shifts';
import type { Locality } from '../../shared/domain/site';
import { CATALOGUES } from '../../shared/i18n';
import type { Catalogue } from '../../shared/i18n/catalogue';
import type { Language } from '../../shared/i18n/languages';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { type CsvCell, CsvTable } from './csv';

type CsvTexts = Catalogue['csv'];

const SALE_COLUMNS = [
  ...(['sale', 'time', 'kiosk', 'clerk', 'shift', 'status', 'payment', 'event', 'eventName', 'category', 'tickets', 'numbers'] as const),
  ...(['price', 'amount', 'requestId', 'undoneAt', 'undoneBy', 'allowedBy', 'reason', 'replaced', 'manual'] as const),
] as const;

const REPORT_COLUMNS = [
  ...(['by', 'of', 'name', 'sales', 'tickets', 'amount'] as const),
  ...(['refundedSales', 'refundedTickets', 'refundedAmount'] as const),
] as const;

const SHIFT_COLUMNS = [
  ...(['shift', 'z', 'kiosk', 'clerk', 'opened', 'closed', 'float', 'cashSales', 'cardSales', 'freeTickets'] as const),
  ...(['cashBack', 'cardBack', 'rounding', 'cashIn', 'cashOut', 'expected', 'counted', 'difference'] as const),
  ...(['cashGivenUp', 'cardGivenUp', 'cashReported', 'cardReported'] as const),
] as const;

const MOVEMENT_COLUMNS = ['shift', 'z', 'kiosk', 'time', 'amount', 'reason', 'clerk', 'allowedBy'] as const;

const SALES_PER_PAGE = 200;
/** The maximum number of shifts in one file, which is enough for several seasons. */
const SHIFTS_MAX = 100_000;

export interface ExportDeps {
  readonly site: string;
  readonly locality: Pick<Locality, 'currency' | 'timeZone'>;
  readonly search: (query: SearchQuery) => Promise<SearchPage>;
  readonly report: (query: ReportQuery) => Promise<SalesReport>;
  readonly shifts: (before: number | null, limit: number) => readonly ShiftView[];
  readonly shiftReport: (shift: ShiftView) => Promise<ShiftReport>;
}

/** Builds a CSV export with the column names and number format of a language. Times are in the site's time zone. */
export async function exportCsv(query: ExportQuery, language: Language, deps: ExportDeps): Promise<CsvFile> {
  const table = await buildTable(query, CATALOGUES[language].csv, deps);
  return { name: `${deps.site}-${query.what}.csv`, text: table.toText(), rows: table.rows };
}

async function buildTable(query: ExportQuery, texts: CsvTexts, deps: ExportDeps): Promise<CsvTable> {
  switch (query.what) {
    case 'sales':
      return salesTable(query.query, texts, deps);
    case 'report':
      return createTable(REPORT_COLUMNS, texts, deps).add(toReportRows(await deps.report(query.query), texts));
    case 'shifts':
      return createTable(SHIFT_COLUMNS, texts, deps).add(deps.shifts(null, SHIFTS_MAX).map(toShiftRow));
    case 'pay-ins-and-outs': {
      const table = createTable(MOVEMENT_COLUMNS, texts, deps);
      for (const shift of deps.shifts(null, SHIFTS_MAX)) table.add(toMovementRows(await deps.shiftReport(shift), texts));
      return table;
    }
  }
}

function createTable(columns: readonly (keyof CsvTexts['columns'])[], texts: CsvTexts, { locality }: ExportDeps): CsvTable {
  return new CsvTable(
    columns.map((column) => texts.columns[column]),
    { ...locality, decimalComma: texts.decimalComma },
  );
}

async function salesTable(query: Omit<SearchQuery, 'limit' | 'before'>, texts: CsvTexts, deps: ExportDeps): Promise<CsvTable> {
  const table = createTable(SALE_COLUMNS, texts, deps);
  let before: number | null = null;
  do {
    const page: SearchPage = await deps.search({ ...query, limit: SALES_PER_PAGE, ...(before === null ? {} : { before }) });
    table.add(page.sales.flatMap((sale) => toSaleRows(sale, texts)));
    before = page.next;
    // Let other work run between pages.
    await setImmediate();
  } while (before !== null);
  return table;
}

/** Returns a sale's rows. Each item gets one row for its unrefunded tickets, and one more for each refund of its tickets. */
function toSaleRows(sale: SaleView, texts: CsvTexts): CsvCell[][] {
  return sale.items.flatMap((item) => {
    const liveTickets = item.tickets.filter((_, ticketIndex) => item.states[ticketIndex] !== 'void');
    const refundedGroups = sale.reversals.flatMap((reversal) =>
      reversal.items
        .filter(({ event, category }) => event === item.event && category === item.category)
        .map(({ tickets }) => ({ tickets: tickets.filter((number) => item.tickets.includes(number)), reversal })),
    );
    return [{ tickets: liveTickets, reversal: null }, ...refundedGroups]
      .filter(({ tickets }) => tickets.length > 0)
      .map(({ tickets, reversal }) => [
        { id: sale.sale },
        { at: sale.at },
        sale.kiosk,
        { id: sale.clerk },
        sale.shift ?? '',
        texts.statuses[reversal === null ? 'live' : sale.status === 'cancelled' ? 'cancelled' : 'void'],
        texts.payments[sale.payment.kind],
        { id: item.event },
        item.eventName,
        item.categoryName,
        tickets.length,
        { id: formatTicketRanges(tickets) },
        { cents: item.price },
        { cents: item.price * tickets.length },
        { id: sale.requestId },
        reversal === null ? '' : { at: reversal.at },
        { id: reversal?.clerk ?? '' },
        { id: reversal?.approver ?? '' },
        reversal?.reason ?? '',
        { id: formatTicketRanges(tickets.filter((number) => findReplacements(sale, { event: item.event, number }).length > 0)) },
        { id: formatTicketRanges(tickets.filter((number) => item.manual?.includes(number))) },
      ]);
  });
}

function toReportRows({ totals, events, hours, kiosks, clerks, payments }: SalesReport, texts: CsvTexts): CsvCell[][] {
  const row = (group: keyof CsvTexts['groups'], key: CsvCell, name: string, figures: SalesReport['totals']): CsvCell[] => [
    texts.groups[group],
    key,
    name,
    figures.sales,
    figures.tickets,
    { cents: figures.cents },
    figures.refundedSales,
    figures.refundedTickets,
    { cents: figures.refundedCents },
  ];
  return [
    row('total', '', '', totals),
    ...events.flatMap((event) => [
      row('event', { id: event.event }, event.name, event),
      ...event.categories.map((category) => row('category', { id: `${event.event}/${category.category}` }, category.name, category)),
    ]),
    ...hours.map((hour) => row('hour', { at: hour.from }, '', hour)),
    ...kiosks.map((kiosk) => row('kiosk', kiosk.kiosk, kiosk.name, kiosk)),
    ...clerks.map((clerk) => row('clerk', { id: clerk.clerk }, clerk.name, clerk)),
    ...payments.map((payment) => row('payment', payment.payment, texts.payments[payment.payment], payment)),
  ];
}

function toShiftRow({ shift, kiosk, clerk, openedAt, float, totals, expected, closed }: ShiftView): CsvCell[] {
  return [
    shift,
    closed?.z ?? '',
    kiosk,
    { id: clerk },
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

/** Returns a row for each pay-in and pay-out; the latter are negative. If some are not known here, one more row has their balance. */
function toMovementRows({ shift, closed, kiosk, totals, movements, hasAllMovements }: ShiftReport, texts: CsvTexts): CsvCell[][] {
  const start = [shift, closed?.z ?? '', kiosk];
  let balance = totals.cashIn - totals.cashOut;
  const rows = movements.map(({ at, kind, cents, reason, clerk, approver }): CsvCell[] => {
    const signedCents = kind === 'in' ? cents : -cents;
    balance -= signedCents;
    return [...start, { at }, { cents: signedCents }, reason, { id: clerk }, { id: approver ?? '' }];
  });
  return hasAllMovements ? rows : [...rows, [...start, '', { cents: balance }, texts.notListed, '', '']];
}
