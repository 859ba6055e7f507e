import { useQueries } from '@tanstack/react-query';
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KioskView } from '../../shared/api/service';
import { type BlindShiftReport, type ShiftReport as Report, SHIFT_PAYMENT_KINDS, type ShiftView } from '../../shared/domain/shifts';
import {
  describeMissingSales,
  formatReportTitle,
  listCashFlow,
  listChangesSinceClosing,
  type ReportLine,
} from '../../shared/i18n/shiftText';
import { routeQuery } from '../api/queries';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { formatDeadline, formatMoney, formatNumber } from '../ui/format';
import { ReportPrintState } from './ReportPrinting';

interface ShiftReportProps {
  readonly shift: Report | BlindShiftReport;
  readonly view: KioskView;
}

/**
 * Shows a shift's cash and sales: an interim "X report" while the shift is open, or the final "Z report" once it is closed. `children` are
 * the buttons beside its title.
 */
export function ShiftReport({ shift, view, children }: ShiftReportProps & { readonly children: ReactNode }) {
  const { currency } = view.site;
  const formatCash = (cents: number) => formatMoney(cents, currency);
  const title = formatReportTitle(shift.shift, shift.closed?.z ?? null, messages);
  return (
    <section className="shift-report stack-wide" aria-label={title} data-testid="shift-report">
      <header>
        <div>
          <h3>{title}</h3>
          <p className="note">
            {shift.closed === null ? messages.shift.interim : messages.shift.closedBy(findName(view.session.clerks, shift.closed.clerk))}
          </p>
        </div>
        <div className="cluster not-printed">{children}</div>
      </header>
      <ReportPrintState shift={shift} view={view} />
      {shift.closed === null && <UnreportedWarning shift={shift} view={view} />}
      {shift.totals === null ? (
        <>
          <dl className="shift-results">
            <Sum label={messages.shift.float}>{formatCash(shift.float)}</Sum>
          </dl>
          <p className="shift-blind flex-row">
            <EyeOff aria-hidden="true" />
            {messages.shift.blind}
          </p>
        </>
      ) : (
        <Figures shift={shift} cash={formatCash} />
      )}
      {(shift.movements.length > 0 || !shift.hasAllMovements) && <Movements shift={shift} view={view} />}
    </section>
  );
}

interface FiguresProps {
  readonly shift: ShiftView;
  readonly cash: (cents: number) => string;
}

function Figures({ shift, cash }: FiguresProps) {
  const { sold, back } = shift.totals;
  const total = (sums: typeof sold, field: 'tickets' | 'cents') => SHIFT_PAYMENT_KINDS.reduce((sum, kind) => sum + sums[kind][field], 0);
  return (
    <>
      <dl className="shift-results">
        <Sum label={messages.shift.expected}>{cash(shift.expected)}</Sum>
        {shift.closed !== null && (
          <>
            <Sum label={messages.shift.counted}>{cash(shift.closed.counted)}</Sum>
            <Sum label={messages.shift.difference} tone={shift.closed.difference === 0 ? 'good' : 'bad'}>
              {cash(shift.closed.difference)}
            </Sum>
          </>
        )}
      </dl>
      <Lines lines={listChangesSinceClosing(shift, messages)} cash={cash} />
      <div className="shift-figures">
        <div>
          <h4>{messages.shift.drawer}</h4>
          <Lines lines={listCashFlow(shift, messages)} cash={cash} />
        </div>
        <table className="figures numeric">
          <thead>
            <tr>
              <th scope="col">{messages.reports.sales}</th>
              <th scope="col">{messages.reports.tickets}</th>
              <th scope="col">{messages.shift.sold}</th>
              <th scope="col">{messages.reports.back}</th>
            </tr>
          </thead>
          <tbody>
            {SHIFT_PAYMENT_KINDS.map((kind) => (
              <tr key={kind}>
                <th scope="row">{messages.payment.kinds[kind]}</th>
                <td>{formatNumber(sold[kind].tickets - back[kind].tickets)}</td>
                <td>{cash(sold[kind].cents)}</td>
                <td>{cash(back[kind].cents)}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{messages.shift.total}</th>
              <td>{formatNumber(total(sold, 'tickets') - total(back, 'tickets'))}</td>
              <td>{cash(total(sold, 'cents'))}</td>
              <td>{cash(total(back, 'cents'))}</td>
            </tr>
            <tr>
              <th scope="row" colSpan={4} className="shift-net">
                {messages.reports.netRevenue}: {cash(total(sold, 'cents') - total(back, 'cents'))}
              </th>
            </tr>
          </tfoot>
        </table>
      </div>
    </>
  );
}

/** Lists each pay-in and pay-out with its reason, time, clerk and approver. */
function Movements({ shift, view: { site, session } }: ShiftReportProps) {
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
                {messages.shift[kind]} · {formatDeadline(at, site.timeZone, shift.openedAt)} · {findName(session.clerks, clerk)}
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

/** Warns that an open shift's report lacks offline sales. */
function UnreportedWarning({ shift, view }: ShiftReportProps) {
  const queries = useQueries({ queries: (view.reserve?.unreported ?? []).map((id) => routeQuery('sale', id)) });
  // Show no amount until all sales are loaded, because a partial sum would be wrong.
  const sales = queries.every(({ isSuccess }) => isSuccess) ? queries.flatMap(({ data }) => data ?? []) : [];
  const warning = describeMissingSales(shift, view, sales, messages, (cents) => formatMoney(cents, view.site.currency));
  return warning !== null && <p className="dialog-warning">{warning}</p>;
}

function Lines({ lines, cash }: { readonly lines: readonly ReportLine[]; readonly cash: FiguresProps['cash'] }) {
  if (lines.length === 0) return null;
  return (
    <dl className="flex-column">
      {lines.map(({ label, cents, isDifference }) => (
        <Sum key={label} label={label} {...(isDifference && { strong: true, tone: cents === 0 ? 'good' : 'bad' })}>
          {cash(cents)}
        </Sum>
      ))}
    </dl>
  );
}

interface SumProps {
  readonly label: string;
  readonly strong?: boolean;
  readonly tone?: 'good' | 'bad';
  readonly children: ReactNode;
}

function Sum({ label, strong = false, tone, children }: SumProps) {
  return (
    <div className={`sum ${strong ? 'sum-strong' : ''} ${tone === undefined ? '' : `sum-${tone}`}`}>
      <dt className="note">{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}
