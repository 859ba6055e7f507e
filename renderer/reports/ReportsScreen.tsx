import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { Attendance, ReportQuery, SalesFigures } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { toDateInput } from '../../shared/domain/day';
import { getSiteTime, useNow } from '../api/clock';
import { routeQuery } from '../api/queries';
import { CsvButton, PdfButton } from '../features/ExportButton';
import { ALL, createPeriod, listEventOptions, PERIOD_KINDS, type Period, PeriodFields, Picker, resolvePeriod } from '../features/filters';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl, toOptions } from '../ui/fields';
import { formatDate, formatFullDate, formatHour, formatMoney, formatNumber } from '../ui/format';
import { EmptyState, ScrollRegion } from '../ui/layout';
import { HoursChart } from './HoursChart';

const CLOCK_INTERVAL_MS = 30_000;

/** Shows the sales figures from the committed log as a chart and tables. */
export function ReportsScreen({ view }: { view: KioskView }) {
  const texts = messages.reports;
  const { currency, timeZone } = view.site;
  const [period, setPeriod] = useState<Period>({ kind: 'today', first: '', last: '' });
  const [event, setEvent] = useState(ALL);
  const query: ReportQuery = { ...resolvePeriod(period, getSiteTime(), timeZone), ...(event === ALL ? {} : { event }) };
  const { data: report = null, error } = useQuery({ ...routeQuery('report', query), placeholderData: keepPreviousData });
  const now = useNow(CLOCK_INTERVAL_MS);
  const unreportedCount = view.reserve?.unreported.length ?? 0;
  const days = query.from === undefined || !query.to ? [] : [query.from, query.to - 1];
  const formatDays = (format: typeof toDateInput) => [...new Set(days.map((at) => format(at, timeZone)))];
  const money = (cents: number) => formatMoney(cents, currency);
  return (
    <div className="page reports">
      <h2 className="visually-hidden">{messages.nav.reports}</h2>
      <div className="page-head not-printed">
        <SegmentedControl
          label={messages.sales.period}
          value={period.kind}
          options={toOptions(PERIOD_KINDS, messages.sales.periods)}
          onChange={(kind) => setPeriod(createPeriod(kind, getSiteTime(), timeZone))}
        />
        <Picker
          label={messages.sales.event}
          value={event}
          onChange={setEvent}
          all={texts.allEvents}
          options={listEventOptions(view.events, view.site.timeZone)}
        />
        <div className="page-actions cluster">
          <CsvButton query={{ what: 'report', query }} />
          <PdfButton name={['report', ...formatDays(toDateInput)].join('-')} />
        </div>
      </div>
      {period.kind === 'dates' && (
        <div className="reports-dates cluster not-printed">
          <PeriodFields timeZone={timeZone} period={period} onChange={setPeriod} />
        </div>
      )}
      <ErrorLine error={error} />
      {report === null && error === null && <p className="empty">{messages.common.wait}</p>}
      {report !== null && (
        <ScrollRegion className="reports-body stack-wide printable" aria-label={messages.nav.reports} data-testid="report">
          <header className="report-title">
            <h2>
              {texts.heading}: {formatDays(formatDate).join(' – ') || texts.allTime}
            </h2>
            <p>
              {view.events.find(({ id }) => id === event)?.name ?? messages.log.allEvents} ·{' '}
              {texts.asOf(formatFullDate(new Date(now).toISOString(), timeZone))}
            </p>
          </header>
          {unreportedCount > 0 && <p className="dialog-warning">{messages.reserve.notInReport(unreportedCount)}</p>}
          <p className="note">{texts.scope}</p>
          <ul className="tiles">
            <StatTile label={texts.netRevenue} value={money(report.totals.cents - report.totals.refundedCents)} />
            <StatTile label={texts.tickets} value={formatNumber(report.totals.tickets - report.totals.refundedTickets)} />
            <StatTile label={texts.sales} value={formatNumber(report.totals.sales - report.totals.refundedSales)} />
            <StatTile label={texts.refunded} value={money(report.totals.refundedCents)} />
          </ul>
          {report.events.length === 0 ? (
            <>
              <EmptyState title={texts.none} hint={period.kind === 'all' && event === ALL ? texts.noneYet : texts.noneHint} />
              <AttendanceTable rows={report.attendance} />
            </>
          ) : (
            <div className="reports-tables">
              <div className="stack-wide">
                <Table
                  title={texts.perPayment}
                  columns={[messages.common.total]}
                  rows={[
                    [messages.payment.kinds.cash, money(report.totals.cash)],
                    [messages.payment.kinds.card, money(report.totals.card)],
                    ...(report.totals.rounding === 0 ? [] : [[texts.roundingInCash, money(report.totals.rounding)]]),
                    [texts.freeTickets, formatNumber(report.totals.freeTickets)],
                  ]}
                />
                <BreakdownTable title={texts.perCategory} currency={currency} rows={report.categories} />
                <BreakdownTable
                  title={texts.perKiosk}
                  currency={currency}
                  rows={report.kiosks.map((row) => ({ ...row, name: messages.flows.kioskName(row.kiosk, row.name) }))}
                />
                <BreakdownTable title={texts.perClerk} currency={currency} rows={report.clerks} />
              </div>
              <div className="stack-wide">
                <BreakdownTable title={texts.perEvent} currency={currency} rows={report.events} showsRemaining />
                <AttendanceTable rows={report.attendance} />
                <HoursChart hours={report.hours} timeZone={timeZone} currency={currency} />
                {report.days.length > 1 ? (
                  <BreakdownTable
                    title={texts.perDay}
                    currency={currency}
                    rows={report.days.map((row) => ({ ...row, name: formatDate(row.from, timeZone) }))}
                  />
                ) : (
                  <BreakdownTable
                    title={texts.perHour}
                    currency={currency}
                    rows={report.hours.map((row) => ({ ...row, name: formatHour(row.from, timeZone) }))}
                  />
                )}
                <Table
                  title={texts.comps}
                  columns={[texts.tickets]}
                  rows={report.comps.map(({ sale, guest, eventName, categoryName, tickets, clerk, approver }) => [
                    <span key={sale} className="flex-column">
                      {guest}
                      <span className="note">
                        {[categoryName, eventName, messages.shift.approvedBy(findName(view.session.clerks, approver ?? clerk))].join(' · ')}
                      </span>
                    </span>,
                    formatNumber(tickets),
                  ])}
                />
              </div>
            </div>
          )}
        </ScrollRegion>
      )}
    </div>
  );
}

function StatTile({ label, value }: { label: string; value: string }) {
  return (
    <li className="card tile flex-column">
      <span className="label">{label}</span>
      <strong>{value}</strong>
    </li>
  );
}

interface BreakdownRow extends Pick<SalesFigures, 'tickets' | 'cents' | 'refundedTickets' | 'refundedCents'> {
  readonly name: string;
  /** The number of tickets remaining. Set only in an event's row. */
  readonly remaining?: number;
}

interface BreakdownTableProps {
  readonly title: string;
  readonly currency: string;
  readonly rows: readonly BreakdownRow[];
  /** If true, the table has a column for the remaining tickets. */
  readonly showsRemaining?: boolean;
}

/** A table of tickets and revenue, after refunds. */
function BreakdownTable({ title, currency, rows, showsRemaining }: BreakdownTableProps) {
  const texts = messages.reports;
  return (
    <Table
      title={title}
      columns={[texts.tickets, ...(showsRemaining ? [texts.remaining] : []), texts.revenue]}
      rows={rows.map((row) => [
        row.name,
        formatNumber(row.tickets - row.refundedTickets),
        ...(showsRemaining ? [formatNumber(row.remaining ?? 0)] : []),
        formatMoney(row.cents - row.refundedCents, currency),
      ])}
    />
  );
}

function AttendanceTable({ rows }: { rows: readonly Attendance[] }) {
  const texts = messages.reports;
  return (
    <Table
      title={texts.attendance}
      columns={[texts.soldInAll, texts.admitted, texts.noShows]}
      rows={rows.map(({ name, sold, admitted, noShows }) => [
        name,
        formatNumber(sold),
        formatNumber(admitted),
        noShows === null ? '–' : formatNumber(noShows),
      ])}
    />
  );
}

/** Each row begins with its name, which is followed by a value for each of the `columns`. A table without rows is not shown. */
function Table({ title, columns, rows }: { title: string; columns: readonly string[]; rows: readonly (readonly ReactNode[])[] }) {
  if (rows.length === 0) return null;
  return (
    <section className="card breakdown">
      <table className="figures numeric">
        <caption className="visually-hidden">{title}</caption>
        <thead>
          <tr>
            {[title, ...columns].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, ...values], index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can have the same name
            <tr key={index}>
              <th scope="row">{name}</th>
              {columns.map((column, at) => (
                <td key={column}>{values[at]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
