import { setImmediate } from 'node:timers/promises';
import type { PrintLanguage } from '../../shared/api/printing';
import type { CsvFile, ExportQuery, ReportQuery, SalesReport, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import type { ShiftView } from '../../shared/domain/shifts';
import type { Locality } from '../../shared/domain/site';
import { ticketRanges } from '../../shared/i18n/ticketText';
import { type CsvCell, CsvTable } from './csv';
import { CSV_TEXTS, type CsvColumn, type CsvTexts, REPORT_COLUMNS, type ReportPart, SALE_COLUMNS, SHIFT_COLUMNS } from './csvTexts';

/** Sales per page while a file is written. */
const PAGE_SALES = 200;
/** Most shifts in one file: several seasons. */
const SHIFTS_MAX = 100_000;

export interface ExportDeps {
  readonly site: string;
  readonly locality: Pick<Locality, 'currency' | 'timeZone'>;
  readonly search: (query: SearchQuery) => Promise<SearchPage>;
  readonly report: (query: ReportQuery) => Promise<SalesReport>;
  readonly shifts: (before: number | null, limit: number) => readonly ShiftView[];
}

/** Makes a CSV file for the spreadsheet of a language. Times are local. */
export async function exportCsv(query: ExportQuery, language: PrintLanguage, deps: ExportDeps): Promise<CsvFile> {
  const table = await buildTable(query, CSV_TEXTS[language], deps);
  return { name: `${deps.site}-${query.what}.csv`, text: table.text(), rows: table.rows };
}

async function buildTable(query: ExportQuery, words: CsvTexts, deps: ExportDeps): Promise<CsvTable> {
  switch (query.what) {
    case 'sales':
      return salesTable(query.query, words, deps);
    case 'report': {
      const table = tableWith(REPORT_COLUMNS, words, deps);
      table.add(reportRows(await deps.report(query.query), words));
      return table;
    }
    case 'shifts': {
      const table = tableWith(SHIFT_COLUMNS, words, deps);
      table.add(deps.shifts(null, SHIFTS_MAX).map(shiftRow));
      return table;
    }
  }
}

function tableWith(columns: readonly CsvColumn[], words: CsvTexts, { locality }: ExportDeps): CsvTable {
  return new CsvTable(
    columns.map((column) => words.columns[column]),
    { ...locality, decimalComma: words.decimalComma },
  );
}

async function salesTable(query: Omit<SearchQuery, 'limit' | 'before'>, words: CsvTexts, deps: ExportDeps): Promise<CsvTable> {
  const table = tableWith(SALE_COLUMNS, words, deps);
  let before: number | null = null;
  do {
    const page: SearchPage = await deps.search({ ...query, limit: PAGE_SALES, ...(before === null ? {} : { before }) });
    table.add(page.sales.flatMap((sale) => toCsvRows(sale, words)));
    before = page.next;
    // Let other work run between pages.
    await setImmediate();
  } while (before !== null);
  return table;
}

/** One row per category, and one more for each refund of its tickets. */
function toCsvRows(sale: SaleView, words: CsvTexts): CsvCell[][] {
  return sale.items.flatMap((item) => {
    const left = item.tickets.filter((_, place) => item.states[place] !== 'void');
    const undone = sale.undone.flatMap((undoing) =>
      undoing.items
        .filter(({ event, category }) => event === item.event && category === item.category)
        .map(({ tickets }) => ({ tickets: tickets.filter((number) => item.tickets.includes(number)), undoing })),
    );
    return [{ tickets: left, undoing: null }, ...undone]
      .filter(({ tickets }) => tickets.length > 0)
      .map(({ tickets, undoing }) => [
        { id: sale.sale },
        { at: sale.at },
        sale.kiosk,
        { id: sale.clerk },
        sale.shift ?? '',
        words.statuses[undoing === null ? 'live' : sale.status === 'cancelled' ? 'cancelled' : 'void'],
        words.payments[sale.payment.kind],
        { id: item.event },
        item.eventName,
        item.categoryName,
        tickets.length,
        { id: ticketRanges(tickets) },
        { cents: item.price },
        { cents: item.price * tickets.length },
        { id: sale.requestId },
        undoing === null ? '' : { at: undoing.at },
        { id: undoing?.clerk ?? '' },
        { id: undoing?.approver ?? '' },
        undoing?.reason ?? '',
      ]);
  });
}

function reportRows({ totals, events, hours, kiosks, clerks, payments }: SalesReport, words: CsvTexts): CsvCell[][] {
  const row = (by: ReportPart, of: CsvCell, name: string, figures: SalesReport['totals']): CsvCell[] => [
    words.deps[by],
    of,
    name,
    figures.sales,
    figures.tickets,
    { cents: figures.cents },
    figures.backSales,
    figures.backTickets,
    { cents: figures.backCents },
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
    ...payments.map((payment) => row('payment', payment.payment, words.payments[payment.payment], payment)),
  ];
}

function shiftRow({ shift, kiosk, clerk, openedAt, float, totals, expected, closed }: ShiftView): CsvCell[] {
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
