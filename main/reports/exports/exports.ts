import { setImmediate } from 'node:timers/promises';
import type { PeriodMovements } from '../../../shared/api/drawers';
import type { ExportQuery, ReportQuery, SearchPage, SearchQuery } from '../../../shared/api/reports';
import type { KioskId } from '../../../shared/ballot';
import type { ShiftReport, ShiftView } from '../../../shared/domain/money/shifts';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { Catalogue } from '../../../shared/i18n/catalogue';
import { listTables } from '../../../shared/reports';
import { defineGames } from '../../../shared/reports/games';
import { defineJournal, type JournaledReport } from '../../../shared/reports/journal';
import { createReportText } from '../../../shared/reports/text';
import type { FindRefundShift } from '../../core/tickets';
import { runTask } from '../../lib/tasks';
import type { AttendanceTotals } from '../gate/attendanceTotals';
import { REPORT_CHECK_COLUMNS, SALE_CHECK_COLUMNS, SHIFT_CHECK_COLUMNS } from '../money/checkCells';
import { toMovementRows, toShiftRows } from '../money/shiftRows';
import { toSaleRows, toScanRow } from '../sales/saleRows';
import { CsvTable } from './csv';
import type { Column, Row, RowContext } from './csvRows';
import { createRowBuilder, toDrawerRows, toReportRows, toStatementRows, toTableRows } from './reportRows';

const REFUND_COLUMNS = ['undos', 'undoneAmount', 'refunds', 'otherRefundsAmount'] as const;
const CORRECTION_COLUMNS = ['cancelledCash', 'editedAwayCash', 'loweredFloat'] as const;
const DEPOSIT_COLUMNS = ['drops', 'checksToDeposit', 'toDeposit'] as const;
const SINCE_CLOSING_COLUMNS = ['cashCancelled', 'cardCancelled', 'cashReported', 'cardReported'] as const;

const COLUMNS: Readonly<Record<ExportQuery['what'], readonly Column[]>> = {
  sales: [
    ...([
      'sale',
      'time',
      'kiosk',
      'clerk',
      'shift',
      'status',
      'payment',
      'eventName',
      'eventDate',
      'category',
      'price',
      'numbers',
    ] as const),
    ...(['tickets', 'revenue', 'cash', 'card', 'refundedTickets', 'refundedAmount', 'guest'] as const),
    ...(['cashTaken', 'cardTaken', 'cashRefunded', 'cardRefunded', 'refundShift'] as const),
    ...(['refundedAt', 'refundedBy', 'approvedBy', 'reason', 'firstPayment', 'editedBy', 'editApprovedBy'] as const),
    ...(['replaced', 'manual', 'event', 'requestId', 'package', 'isUndo'] as const),
    ...SALE_CHECK_COLUMNS,
  ],
  report: [
    ...(['from', 'to', 'by', 'eventName', 'eventDate', 'category', 'name'] as const),
    ...(['sales', 'tickets', 'freeTickets', 'revenue', 'cash', 'card', 'rounding'] as const),
    ...(['refundedAmount', 'refundedTickets', 'grossAmount', 'grossTickets'] as const),
    ...([
      'soldInAll',
      'admitted',
      'admittedThenRefunded',
      'noShows',
      'approvedBy',
      'of',
      'listed',
      'inside',
      'status',
      'refundsDue',
      'grossSales',
      'refundedSales',
    ] as const),
    ...([
      'shift',
      'z',
      'kiosk',
      'time',
      'clerk',
      'shifts',
      'expected',
      'counted',
      'firstCount',
      'short',
      'over',
      'cashIn',
      'cashOut',
    ] as const),
    ...REFUND_COLUMNS,
    ...(['reason', 'lastCountAt', 'lastCount', 'float', 'belowLastCount', 'aboveLastCount'] as const),
    ...(['amount', 'sale', 'firstFloat', 'firstExpected'] as const),
    ...CORRECTION_COLUMNS,
    ...SINCE_CLOSING_COLUMNS,
    ...(['paidTickets', 'fromLists', 'payment'] as const),
    ...DEPOSIT_COLUMNS,
    'host',
    ...REPORT_CHECK_COLUMNS,
  ],
  scans: [
    'time',
    'eventName',
    'eventDate',
    'scan',
    'kiosk',
    'gate',
    'clerk',
    'kind',
    'priceOrList',
    'isManual',
    'isOffline',
    'isConflict',
    'event',
  ],
  shifts: [
    ...(['shift', 'z', 'kiosk', 'opened', 'openedBy', 'closed', 'closedBy', 'clerks'] as const),
    ...(['grossTickets', 'refundedTickets', 'freeTickets', 'float', 'cashSales', 'cardSales'] as const),
    ...(['cashRefunded', 'cardRefunded', 'rounding', 'cashIn', 'cashOut', 'expected', 'counted', 'difference'] as const),
    ...(['firstFloat', 'floatCorrectedBy', 'editedSales', 'editedCash'] as const),
    ...SINCE_CLOSING_COLUMNS,
    ...REFUND_COLUMNS,
    ...(['recounted', 'recountDifference', 'recountedAt', 'recountedBy', 'recountApprovedBy', 'recountReason'] as const),
    ...CORRECTION_COLUMNS,
    'status',
    'drops',
    ...SHIFT_CHECK_COLUMNS,
  ],
  'pay-ins-and-outs': ['shift', 'z', 'kiosk', 'time', 'amount', 'reason', 'clerk', 'approvedBy', 'kind'],
};

const SALES_PER_PAGE = 200;
const ROWS_PER_YIELD = 50;
/** The maximum number of shifts in one file, which is enough for several seasons. */
const SHIFTS_MAX = 100_000;

/** The methods of `Reports` that supply the data for exports. */
interface ExportSource {
  search(query: SearchQuery): Promise<SearchPage>;
  report(query: ReportQuery, hasJournal: true): Promise<JournaledReport>;
  movements(query: ReportQuery): Promise<PeriodMovements>;
  shifts(before: number | null, limit: number): readonly ShiftView[];
  shiftReport(shift: ShiftView): Promise<ShiftReport>;
  createRefundShiftFinder(): FindRefundShift;
  readonly attendance: Pick<AttendanceTotals, 'listScans'>;
  kioskName(kiosk: KioskId): string;
  clerkName(clerk: string): string;
}

export async function buildExport(
  query: ExportQuery,
  catalogue: Catalogue,
  venueSettings: VenueSettings,
  source: ExportSource,
  lacksGate: RowContext['lacksGate'],
): Promise<CsvTable> {
  const { csv: texts } = catalogue;
  const header = COLUMNS[query.what].map((column) => texts.columns[column]);
  const table = new CsvTable(header, venueSettings);
  const context: RowContext = {
    ...venueSettings,
    texts,
    labels: catalogue.reports,
    paymentFailed: catalogue.voiding.reasons.payment,
    checkTexts: catalogue.checks.table,
    movementKinds: catalogue.deposit.csv.movements,
    lacksGate,
    nameOf: (clerk) => (clerk == null ? '' : source.clerkName(clerk)),
  };
  /** Lets other work run after each few rows. */
  const add = async <T>(items: readonly T[], toRows: (some: readonly T[]) => readonly Row[]) => {
    for (let start = 0; start < items.length; start += ROWS_PER_YIELD) {
      table.add(toRows(items.slice(start, start + ROWS_PER_YIELD)).map((row) => COLUMNS[query.what].map((column) => row[column] ?? '')));
      await setImmediate();
    }
  };
  const addRows = (rows: readonly Row[]) => add(rows, (some) => some);
  await runTask('rows', async (advance) => {
    switch (query.what) {
      case 'sales': {
        const findRefundShift = source.createRefundShiftFinder();
        let rowCount: number | undefined;
        for (let before: number | null | undefined; before !== null;) {
          const page: SearchPage = await source.search({ ...query.query, limit: SALES_PER_PAGE, before });
          await add(page.sales, (sales) => sales.flatMap((sale) => toSaleRows(sale, query.query.event, findRefundShift, context)));
          before = page.next;
          // The search goes from the newest sale to the oldest.
          rowCount ??= before ?? 0;
          advance(rowCount - (before ?? 0), rowCount);
        }
        return;
      }
      case 'report': {
        const report = await source.report(query.query, true);
        const row = createRowBuilder(query.query, context);
        await addRows(toReportRows(report, query.query, row, context));
        const paid = report.drawers === null ? undefined : await source.movements(query.query);
        if (report.drawers !== null) {
          await addRows(toStatementRows(report.drawers, paid!, row, context));
          await addRows(toDrawerRows(report.drawers, row, context));
        }
        const text = createReportText(catalogue, venueSettings, query.query, source);
        const tables = [defineGames(report, text), ...listTables(report, paid, undefined, text), defineJournal(report, text)];
        for (const shared of tables) await add(shared.rows, (rows) => toTableRows({ ...shared, rows }, row('total'), context));
        return;
      }
      case 'scans':
        for await (const scans of source.attendance.listScans(query.query, advance))
          await addRows(scans.map((scan) => toScanRow(scan, source.kioskName(scan.kiosk), context)));
        return;
      default: {
        const toRows = query.what === 'shifts' ? toShiftRows : toMovementRows;
        const shifts = source.shifts(null, SHIFTS_MAX);
        for (const [index, shift] of shifts.entries()) {
          await addRows(toRows(await source.shiftReport(shift), context));
          advance(index, shifts.length);
        }
      }
    }
  });
  return table;
}
