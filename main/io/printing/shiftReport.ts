import type { ActionView } from '../../../shared/api/actions';
import type { KioskView, SaleView } from '../../../shared/api/service';
import type { BlindShiftReport, ShiftReport } from '../../../shared/domain/money/shifts';
import { CATALOGUES } from '../../../shared/i18n';
import { formatMoney } from '../../../shared/i18n/formatters';
import {
  compareWithLastCount,
  type EntryList,
  formatLineAmount,
  formatReportTitle,
  formatUnreportedSalesWarning,
  listCancelledCardSales,
  listCashFlow,
  listChangesSinceClosing,
  listEntries,
  listSalesRows,
  type ReportLine,
} from '../../../shared/i18n/shiftText';
import { formatZNumber } from '../../../shared/i18n/ticketText';
import { findClerkName, formatDateAndTime, formatSeller, type PrintContext } from './format';
import { type Block, BOLD, gap, paragraph, row, rule, type Slip, stack } from './slip';

/** The state of the kiosk when a report's figures were read. */
interface KioskStateAtPrint {
  /** The time, in ms since 1970. */
  readonly printedAt: number;
  readonly view: KioskView;
  readonly unsettledSales: readonly SaleView[];
  readonly actions: readonly ActionView[];
}

const LARGE_BOLD = { ...BOLD, size: 33 } as const;

/** Lays out an X or Z report. A blind report hides the takings, and shows only the starting cash, corrections and cash movements. */
export function layOutShiftReport(
  report: ShiftReport | BlindShiftReport,
  { printedAt, view, unsettledSales, actions }: KioskStateAtPrint,
  context: PrintContext,
): Slip {
  const { site } = context;
  const catalogue = CATALOGUES[context.language];
  const { shift: texts, paper } = catalogue;
  const money = (cents: number) => formatMoney(cents, site);
  const time = (at: number) => formatDateAndTime(at, context);
  const layOutLine = (line: ReportLine) => row(line.label, formatLineAmount(line, catalogue, money), line.isDifference && BOLD);
  const section = (blocks: readonly Block[]) => (blocks.length === 0 ? [] : [stack([rule('thin'), ...blocks])]);

  const layOutFigures = (shift: ShiftReport) => {
    const { expected, closed } = shift;
    const countRows =
      closed === null
        ? []
        : [
            row(texts.counted, money(closed.counted), LARGE_BOLD),
            row(texts.difference, formatLineAmount({ cents: closed.difference, isDifference: true }, catalogue, money), LARGE_BOLD),
          ];
    const sales = listSalesRows(shift, catalogue, money, String).map(({ label, values: [sold, back, net] }) =>
      stack([paragraph(label, BOLD), row(texts.sold, sold), row(catalogue.reports.refunded, back), row(catalogue.sales.net, net), gap(9)]),
    );
    return [
      ...section([
        ...listCashFlow(shift, catalogue).map(layOutLine),
        rule('thick'),
        row(paper.expected, money(expected), LARGE_BOLD),
        ...countRows,
      ]),
      ...section(listChangesSinceClosing(shift, catalogue).map(layOutLine)),
      ...section(sales),
      ...section(listCancelledCardSales(shift, catalogue).map(layOutLine)),
      ...section(
        shift.clerks.length === 0 ? [] : [paragraph(texts.workedBy(shift.clerks.map((id) => findClerkName(id, context)).join(', ')))],
      ),
    ];
  };
  const layOutEntry = ({ text, kind, cents, at, clerk, approver, subtotal }: EntryList['entries'][number]) =>
    stack([
      gap(9),
      row(text, money(cents), BOLD),
      ...(kind === undefined ? [] : [paragraph(kind)]),
      paragraph(time(at)),
      paragraph(findClerkName(clerk, context) + (approver === null ? '' : `, ${texts.approvedBy(findClerkName(approver, context))}`)),
      ...(subtotal ? [gap(9), layOutLine(subtotal)] : []),
    ]);
  const layOutList = ({ title, entries, result }: EntryList, isShown = entries.length > 0) =>
    isShown
      ? [...section([paragraph(title.toUpperCase())]), ...entries.map(layOutEntry), ...(result ? [gap(9), layOutLine(result)] : [])]
      : [];

  const { shift, closed, hasAllMovements } = report;
  const { corrections, movements, drops, undos, refunds, cancellations, recounts, ...lists } = listEntries(report, catalogue, money);
  const floatNote = compareWithLastCount(report, catalogue, money);
  const warning = formatUnreportedSalesWarning(report, view, unsettledSales, actions, catalogue, money);
  const title = formatReportTitle(shift, closed && formatZNumber(closed), catalogue);
  return {
    label: title,
    header: [paragraph(site.place || site.id, BOLD), paragraph(title, { ...BOLD, size: 48, maxHeight: 66 }), rule('thick')],
    body: [
      paragraph(formatSeller(report, context), BOLD),
      paragraph(paper.opened(shift)),
      paragraph(time(report.openedAt)),
      ...(closed === null ? [] : [gap(9), paragraph(paper.closedBy(findClerkName(closed.clerk, context))), paragraph(time(closed.at))]),
      ...section(warning === null ? [] : [paragraph(warning, BOLD)]),
      ...section(report.spansRecovery ? [paragraph(texts.spansRecovery, BOLD)] : []),
      ...(report.totals === null
        ? section([row(texts.float, money(report.float)), paragraph(texts.blindCountHint)])
        : layOutFigures(report)),
      ...section(floatNote === null ? [] : [paragraph(floatNote)]),
      ...[lists.checks, lists.invoices, corrections].flatMap((list) => layOutList(list)),
      ...layOutList(movements, movements.entries.length > 0 || !hasAllMovements),
      ...(hasAllMovements ? [] : [paragraph(texts.movementsMissing, BOLD)]),
      ...[drops, undos, refunds, lists.owed, cancellations, recounts].flatMap((list) => layOutList(list)),
      ...section([paragraph(paper.asOf(time(printedAt)))]),
    ],
  };
}
