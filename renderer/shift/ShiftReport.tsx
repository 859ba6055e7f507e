import { useQueries } from '@tanstack/react-query';
import { EyeOff, Pencil, Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import { isInProgress } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { BlindShiftReport, CashMovement, ShiftReport as Report } from '../../shared/domain/shifts';
import {
  compareWithLastCount,
  describeCorrection,
  formatLineAmount,
  formatReportTitle,
  formatUnreportedSalesWarning,
  listCancelledCardSales,
  listCashFlow,
  listChangesSinceClosing,
  listSalesRows,
  type ReportLine,
} from '../../shared/i18n/shiftText';
import { formatZNumber } from '../../shared/i18n/ticketText';
import { routeQuery, useCall, useQuery } from '../api/queries';
import { PdfButton } from '../features/ExportButton';
import { PrintJobRow } from '../features/PrintJobRow';
import { toast } from '../features/Toast';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { toDisplayError } from '../ui/errors';
import { formatMoney, formatNumber, formatShortDateTime } from '../ui/format';

interface ShiftReportProps {
  readonly shift: Report | BlindShiftReport;
  readonly view: KioskView;
}

/** Shows a shift's cash and sales: an interim "X report" while the shift is open, or the final "Z report" once it is closed. */
export function ShiftReport({ shift, view, onCorrectFloat }: ShiftReportProps & { onCorrectFloat: (() => void) | undefined }) {
  const { currency } = view.site;
  const formatCash = (cents: number) => formatMoney(cents, currency);
  const floatNote = compareWithLastCount(shift, messages, formatCash);
  const z = shift.closed && formatZNumber(shift.closed);
  const title = formatReportTitle(shift.shift, z, messages);
  /** The print queue, or undefined if the clerk may not see it. */
  const queue = useQuery({ ...routeQuery('printQueue'), enabled: hasAccess(view.session, PRINT_ACCESS) }).data;
  const latestJob = queue?.jobs.findLast(({ report }) => report?.shift === shift.shift && report.z === z);
  const print = useCall('printShiftReport');
  const printReport = () =>
    print.mutate(shift.shift, {
      onSuccess: () => queue === undefined && toast(messages.shift.queued),
      onError: (error) => toast(toDisplayError(error)),
    });
  const floatRow = (floatNote !== null || onCorrectFloat !== undefined) && (
    <div className="shift-float flex-row">
      <p className="fill text-warn">{floatNote}</p>
      {onCorrectFloat !== undefined && (
        <Button className="not-printed" icon={Pencil} onClick={onCorrectFloat}>
          {messages.shift.steps.float.title}
        </Button>
      )}
    </div>
  );
  return (
    <section className="shift-report stack-wide" aria-label={title} data-testid="shift-report">
      <header>
        <div>
          <h3>{title}</h3>
          <p className="note">
            {shift.closed === null ? messages.shift.interim : messages.shift.closedBy(findName(view.session.clerks, shift.closed.clerk))}
          </p>
          {shift.totals !== null && shift.clerks.length > 0 && (
            <p className="note">{messages.shift.workedBy(shift.clerks.map((id) => findName(view.session.clerks, id)).join(', '))}</p>
          )}
        </div>
        <div className="cluster not-printed">
          <Button icon={Printer} disabled={print.isPending || (latestJob !== undefined && isInProgress(latestJob))} onClick={printReport}>
            {messages.common.print}
          </Button>
          <PdfButton name={z === null ? `x-report-shift-${shift.shift}` : `z-report-${z}`} />
        </div>
      </header>
      {queue !== undefined && latestJob !== undefined && (
        <ul className="print-list card not-printed" aria-live="polite">
          <PrintJobRow key={latestJob.id} jobs={[latestJob]} view={view} queue={queue} />
        </ul>
      )}
      {shift.closed === null && <UnreportedSalesWarning shift={shift} view={view} />}
      {shift.totals === null ? (
        <>
          <dl className="shift-results cluster">
            <Amount label={messages.shift.float} cents={shift.float} currency={currency} />
          </dl>
          {floatRow}
          <p className="shift-blind flex-row">
            <EyeOff aria-hidden="true" />
            {messages.shift.blindCountHint}
          </p>
        </>
      ) : (
        <ShiftFigures shift={shift} currency={currency} floatRow={floatRow} />
      )}
      <EntryList
        title={messages.shift.corrections}
        entries={shift.corrections.map((entry) => ({ ...entry, text: describeCorrection(entry, messages, formatCash) }))}
        shift={shift}
        view={view}
      />
      <EntryList
        title={messages.shift.movements}
        entries={shift.movements.map(({ kind, cents, reason, ...entry }) => ({
          ...entry,
          text: reason,
          kind: messages.shift[kind],
          cents: kind === 'in' ? cents : -cents,
        }))}
        shift={shift}
        view={view}
      />
      {!shift.hasAllMovements && <p className="dialog-warning">{messages.shift.movementsMissing}</p>}
    </section>
  );
}

function ShiftFigures({ shift, currency, floatRow }: { shift: Report; currency: string; floatRow: ReactNode }) {
  const formatCash = (cents: number) => formatMoney(cents, currency);
  return (
    <>
      <dl className="shift-results cluster">
        <Amount label={messages.shift.expected} cents={shift.expected} currency={currency} />
        {shift.closed !== null && (
          <>
            <Amount label={messages.shift.counted} cents={shift.closed.counted} currency={currency} />
            <Amount label={messages.shift.difference} cents={shift.closed.difference} currency={currency} isDifference />
          </>
        )}
      </dl>
      <AmountList lines={listChangesSinceClosing(shift, messages)} currency={currency} />
      {floatRow}
      <div className="shift-figures cluster">
        <div>
          <h4>{messages.shift.drawer}</h4>
          <AmountList lines={listCashFlow(shift, messages)} currency={currency} />
        </div>
        <table className="figures numeric">
          <thead>
            <tr>
              <th scope="col">{messages.reports.sales}</th>
              <th scope="col">{messages.shift.sold}</th>
              <th scope="col">{messages.reports.refunded}</th>
              <th scope="col">{messages.sales.net}</th>
            </tr>
          </thead>
          <tbody>
            {listSalesRows(shift, messages, formatCash, formatNumber).map(({ label, values: [sold, back, net], isTotal }) => (
              <tr key={label} className={isTotal ? 'shift-total' : undefined}>
                <th scope="row">{label}</th>
                <td>{sold}</td>
                <td>{back}</td>
                <td>{net}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <AmountList lines={listCancelledCardSales(shift, messages)} currency={currency} />
    </>
  );
}

interface EntryListProps extends ShiftReportProps {
  readonly title: string;
  /** `cents` is the effect on the expected cash. */
  readonly entries: readonly (Pick<CashMovement, 'cents' | 'at' | 'clerk' | 'approver'> & { text: string; kind?: string })[];
}

/** Lists corrections, or pay-ins and pay-outs, each with its time, clerk and approver. */
function EntryList({ title, entries, shift, view: { site, session } }: EntryListProps) {
  if (entries.length === 0) return null;
  return (
    <div>
      <h4>{title}</h4>
      <ul>
        {entries.map(({ kind, cents, text, at, clerk, approver }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can be equal
          <li key={index} className="movement">
            <span className="row-text">
              <strong>{text}</strong>
              <span>
                {kind && `${kind} · `}
                {formatShortDateTime(at, site.timeZone, shift.openedAt)} · {findName(session.clerks, clerk)}
                {approver !== null && `, ${messages.shift.approvedBy(findName(session.clerks, approver))}`}
              </span>
            </span>
            <strong className="numeric">{formatMoney(cents, site.currency)}</strong>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Shows a warning if an open shift's report may be missing offline sales that are not in the log yet. */
function UnreportedSalesWarning({ shift, view }: ShiftReportProps) {
  const queries = useQueries({ queries: (view.reserve?.unreported ?? []).map((id) => routeQuery('sale', id)) });
  // Show no amount until all sales are loaded, because a partial sum would be wrong.
  const sales = queries.every(({ isSuccess }) => isSuccess) ? queries.flatMap(({ data }) => data ?? []) : [];
  const warning = formatUnreportedSalesWarning(shift, view, sales, messages, (cents) => formatMoney(cents, view.site.currency));
  return warning !== null && <p className="dialog-warning">{warning}</p>;
}

function AmountList({ lines, currency }: { lines: readonly ReportLine[]; currency: string }) {
  if (lines.length === 0) return null;
  return (
    <dl className="flex-column">
      {lines.map((line) => (
        <Amount key={line.label} {...line} currency={currency} className={line.isDifference ? 'sum-strong' : ''} />
      ))}
    </dl>
  );
}

/** An amount with its label. If `isDifference` is set, the amount is green when it is zero, and red otherwise. */
function Amount({ currency, className = '', ...line }: ReportLine & { currency: string; className?: string }) {
  const { label, cents, isDifference } = line;
  const tone = cents === 0 ? 'sum-good' : 'sum-bad';
  return (
    <div className={`sum ${className} ${isDifference ? tone : ''}`}>
      <dt className="note">{label}</dt>
      <dd>{formatLineAmount(line, messages, (amount) => formatMoney(amount, currency))}</dd>
    </div>
  );
}
