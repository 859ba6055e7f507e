import { useQueries } from '@tanstack/react-query';
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KioskView } from '../../shared/api/service';
import {
  type BlindShiftReport,
  type ShiftReport as Report,
  SHIFT_PAYMENT_KINDS,
  type ShiftHeader,
  type ShiftView,
  type SumsByKind,
} from '../../shared/domain/shifts';
import { computeTakings } from '../../shared/domain/takings';
import { routeQuery } from '../api/queries';
import { mightBeOffline } from '../features/offline';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { formatMoney, formatNumber, formatTimestamp } from '../ui/format';

interface ShiftReportProps {
  readonly shift: Report | BlindShiftReport;
  readonly view: KioskView;
}

/** Shows a shift's cash and sales: an interim "X report" while the shift is open, or the final "Z report" once it is closed. */
export function ShiftReport({ shift, view }: ShiftReportProps) {
  const { currency, timeZone } = view.site;
  const formatCash = (cents: number) => formatMoney(cents, currency);
  return (
    <section className="shift-report stack-wide" aria-label={reportTitle(shift)} data-testid="shift-report">
      <header>
        <h3>{reportTitle(shift)}</h3>
        <p className="note">
          {shiftOpenedText(shift, view)}
          {shift.closed !== null &&
            ` ${messages.shift.closedAt(findName(view.session.clerks, shift.closed.clerk), formatTimestamp(shift.closed.at, timeZone))}`}
        </p>
      </header>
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
  const { sold, back, cashIn, cashOut, rounding } = shift.totals;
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
      <ChangesSinceClosing shift={shift} cash={cash} />
      <div className="shift-figures">
        <dl className="flex-column">
          <Sum label={messages.shift.float}>{cash(shift.float)}</Sum>
          <Sum label={messages.shift.cashSold}>{cash(sold.cash.cents)}</Sum>
          <Sum label={messages.shift.cashBack}>{cash(0 - back.cash.cents)}</Sum>
          {rounding !== 0 && <Sum label={messages.shift.rounding}>{cash(rounding)}</Sum>}
          <Sum label={messages.shift.cashIn}>{cash(cashIn)}</Sum>
          <Sum label={messages.shift.cashOut}>{cash(0 - cashOut)}</Sum>
        </dl>
        <table className="figures numeric">
          <thead>
            <tr>
              <th scope="col">{messages.sales.payment}</th>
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
        </table>
      </div>
    </>
  );
}

/** Lists each pay-in and pay-out with its reason, time, clerk and approver. */
function Movements({ shift, view: { site, session } }: ShiftReportProps) {
  return (
    <div>
      <h4 className="label">{messages.shift.movements}</h4>
      <ul>
        {shift.movements.map(({ kind, cents, reason, at, clerk, approver }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can be equal
          <li key={index} className="movement">
            <span className="row-text">
              <strong>{reason}</strong>
              <span>
                {messages.shift[kind]} · {formatTimestamp(at, site.timeZone)} · {findName(session.clerks, clerk)}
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

/** Warns that an open shift's report may be incomplete: it is built from the log, which lacks unreported offline sales. */
function UnreportedWarning({ shift: { kiosk, shift, totals }, view }: ShiftReportProps) {
  const unreportedCents = useUnreportedCash(view, shift);
  if (kiosk !== view.kiosk.id) return mightBeOffline(view, kiosk) && <p className="dialog-warning">{messages.reserve.holderAway(kiosk)}</p>;
  const unreportedCount = view.reserve?.unreported.length ?? 0;
  const cashText =
    unreportedCents && totals !== null ? messages.reserve.cashNotInReport(formatMoney(unreportedCents, view.site.currency)) : '';
  return (
    unreportedCount > 0 && (
      <p className="dialog-warning">
        {messages.reserve.notInReport(unreportedCount)} {cashText}
      </p>
    )
  );
}

/** Sales that were cancelled or reported after the shift was closed. A closed report never changes, so they are listed separately. */
function ChangesSinceClosing({ shift: { expected, closed }, cash }: FiguresProps) {
  if (closed === null || (closed.cancelledSince === null && closed.reportedSince === undefined)) return null;
  const { cancelledSince: cancelled, reportedSince: reported } = closed;
  const renderRows = (sums: SumsByKind, label: (sales: number, kind: string) => string, sign: 1 | -1) =>
    SHIFT_PAYMENT_KINDS.filter((kind) => sums[kind].sales > 0).map((kind) => (
      <Sum key={kind} label={label(sums[kind].sales, messages.payment.kinds[kind])}>
        {cash(sign * sums[kind].cents || 0)}
      </Sum>
    ));
  const adjustment = cashSinceClosing(closed);
  return (
    <dl className="flex-column">
      {cancelled && renderRows(cancelled, messages.shift.cancelledSince, -1)}
      {reported && renderRows(reported, messages.reserve.reportedSince, 1)}
      {adjustment !== 0 && (
        <>
          <Sum label={reported ? messages.reserve.expectedWith : messages.shift.expectedWithout}>{cash(expected + adjustment)}</Sum>
          <Sum
            label={reported ? messages.reserve.differenceWith : messages.shift.differenceWithout}
            strong
            tone={closed.difference === adjustment ? 'good' : 'bad'}
          >
            {cash(closed.difference - adjustment)}
          </Sum>
        </>
      )}
    </dl>
  );
}

/** Returns the change in a closed shift's expected cash, in cents, that results from sales reported or cancelled after the closing. */
export function cashSinceClosing({ reportedSince, cancelledSince }: NonNullable<ShiftView['closed']>): number {
  return (reportedSince?.cash.cents ?? 0) - (cancelledSince?.cash.cents ?? 0);
}

export function shiftOpenedText({ clerk, kiosk, openedAt }: ShiftHeader, view: KioskView): string {
  return messages.shift.opened(findName(view.session.clerks, clerk), kiosk, formatTimestamp(openedAt, view.site.timeZone));
}

function reportTitle({ closed, shift }: Pick<ShiftView, 'closed' | 'shift'>): string {
  if (shift === 0) return messages.reserve.shift;
  return closed === null ? messages.shift.x(shift) : messages.shift.z(closed.z);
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

/** Returns the cash, in cents, that this kiosk's unreported sales added to a shift's drawer, or null while loading. */
function useUnreportedCash({ reserve, site }: KioskView, shift: number): number | null {
  const saleQueries = useQueries({ queries: (reserve?.unreported ?? []).map((id) => routeQuery('sale', id)) });
  if (saleQueries.some(({ isSuccess }) => !isSuccess)) return null;
  return saleQueries.reduce(
    (sum, { data }) => sum + (data && (data.shift ?? 0) === shift ? computeTakings(data.payment, data.total, site.currency).cash : 0),
    0,
  );
}
