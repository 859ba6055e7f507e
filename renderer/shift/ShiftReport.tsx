import { useQueries, useQuery } from '@tanstack/react-query';
import { EyeOff, Printer } from 'lucide-react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { isInProgress } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import { type BlindShiftReport, type ShiftReport as Report, SHIFT_PAYMENT_KINDS, type ShiftView } from '../../shared/domain/shifts';
import {
  formatReportTitle,
  formatUnreportedSalesWarning,
  listCashFlow,
  listChangesSinceClosing,
  type ReportLine,
} from '../../shared/i18n/shiftText';
import { routeQuery, useCall } from '../api/queries';
import { PdfButton } from '../features/ExportButton';
import { findName } from '../features/orderText';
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
export function ShiftReport({ shift, view }: ShiftReportProps) {
  const { currency } = view.site;
  const z = shift.closed?.z ?? null;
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
  return (
    <section className="shift-report stack-wide" aria-label={title} data-testid="shift-report">
      <header>
        <div>
          <h3>{title}</h3>
          <p className="note">
            {shift.closed === null ? messages.shift.interim : messages.shift.closedBy(findName(view.session.clerks, shift.closed.clerk))}
          </p>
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
          <p className="shift-blind flex-row">
            <EyeOff aria-hidden="true" />
            {messages.shift.blindCountHint}
          </p>
        </>
      ) : (
        <ShiftFigures shift={shift} currency={currency} />
      )}
      {(shift.movements.length > 0 || !shift.hasAllMovements) && <CashMovements shift={shift} view={view} />}
    </section>
  );
}

function ShiftFigures({ shift, currency }: { shift: ShiftView; currency: string }) {
  const formatCash = (cents: number) => formatMoney(cents, currency);
  const { sold, back } = shift.totals;
  const total = (sums: typeof sold, field: 'tickets' | 'cents') => SHIFT_PAYMENT_KINDS.reduce((sum, kind) => sum + sums[kind][field], 0);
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
      <div className="shift-figures cluster">
        <div>
          <h4>{messages.shift.drawer}</h4>
          <AmountList lines={listCashFlow(shift, messages)} currency={currency} />
        </div>
        <table className="figures numeric">
          <thead>
            <tr>
              <th scope="col">{messages.reports.sales}</th>
              <th scope="col">{messages.reports.tickets}</th>
              <th scope="col">{messages.shift.sold}</th>
              <th scope="col">{messages.reports.refunded}</th>
            </tr>
          </thead>
          <tbody>
            {SHIFT_PAYMENT_KINDS.map((kind) => (
              <tr key={kind}>
                <th scope="row">{messages.payment.kinds[kind]}</th>
                <td>{formatNumber(sold[kind].tickets - back[kind].tickets)}</td>
                <td>{formatCash(sold[kind].cents)}</td>
                <td>{formatCash(back[kind].cents)}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{messages.common.total}</th>
              <td>{formatNumber(total(sold, 'tickets') - total(back, 'tickets'))}</td>
              <td>{formatCash(total(sold, 'cents'))}</td>
              <td>{formatCash(total(back, 'cents'))}</td>
            </tr>
            <tr>
              <th scope="row" colSpan={4} className="shift-net">
                {messages.reports.netRevenue}: {formatCash(total(sold, 'cents') - total(back, 'cents'))}
              </th>
            </tr>
          </tfoot>
        </table>
      </div>
    </>
  );
}

/** Lists each pay-in and pay-out with its reason, time, clerk and approver. */
function CashMovements({ shift, view: { site, session } }: ShiftReportProps) {
  return (
    <div>
      <h4>{messages.shift.movements}</h4>
      <ul>
        {shift.movements.map(({ kind, cents, reason, at, clerk, approver }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can be equal
          <li key={index} className="movement">
            <span className="row-text">
              <strong>{reason}</strong>
              <span>
                {messages.shift[kind]} · {formatShortDateTime(at, site.timeZone, shift.openedAt)} · {findName(session.clerks, clerk)}
                {approver !== null && `, ${messages.shift.approvedBy(findName(session.clerks, approver))}`}
              </span>
            </span>
            <strong className="numeric">{formatMoney(kind === 'in' ? cents : -cents, site.currency)}</strong>
          </li>
        ))}
      </ul>
      {!shift.hasAllMovements && <p className="dialog-warning">{messages.shift.movementsMissing}</p>}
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
function Amount({ label, cents, isDifference, currency, className = '' }: ReportLine & { currency: string; className?: string }) {
  const tone = cents === 0 ? 'sum-good' : 'sum-bad';
  return (
    <div className={`sum ${className} ${isDifference ? tone : ''}`}>
      <dt className="note">{label}</dt>
      <dd>{formatMoney(cents, currency)}</dd>
    </div>
  );
}
