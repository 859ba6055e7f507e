import { keepPreviousData } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { ReportQuery, SalesFigures, SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { toDateInput } from '../../shared/domain/day';
import { sortByDate } from '../../shared/domain/eventTimes';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime, useNow } from '../api/clock';
import { queryClient, routeQuery, useQuery } from '../api/queries';
import { CsvButton, PdfButton } from '../features/ExportButton';
import { ALL, createPeriod, listEventOptions, PERIOD_KINDS, type Period, PeriodFields, Picker, resolvePeriod } from '../features/filters';
import { LeftOpenShifts } from '../features/LeftOpenShifts';
import { MissingGates } from '../features/MissingGates';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl, toOptions } from '../ui/fields';
import { describeEventDate, formatDate, formatFullDate, formatHour, formatMoney, formatNumber } from '../ui/format';
import { EmptyState, ScrollRegion } from '../ui/layout';
import { Noted, Table } from '../ui/Table';
import { AttendanceReport } from './AttendanceReport';
import { HoursChart } from './HoursChart';

const CLOCK_INTERVAL_MS = 30_000;
/** The chosen period stays in the cache under this key, until somebody else signs in. */
const PERIOD_KEY = ['reportPeriod'];
queryClient.setQueryDefaults(PERIOD_KEY, { gcTime: Infinity });

/** Shows the sales figures from the committed log as a chart and tables. */
export function ReportsScreen({ view }: { view: KioskView }) {
  const texts = messages.reports;
  const { currency, timeZone } = view.site;
  const [period, setPeriod] = useState(
    () => queryClient.getQueryData<Period>(PERIOD_KEY) ?? createPeriod('today', getSiteTime(), timeZone),
  );
  useEffect(() => {
    queryClient.setQueryData(PERIOD_KEY, period);
  }, [period]);
  const [event, setEvent] = useState(ALL);
  const query: ReportQuery = { ...resolvePeriod(period, getSiteTime(), timeZone), ...(event === ALL ? {} : { event }) };
  const { data: report = null, error } = useQuery({ ...routeQuery('report', query), placeholderData: keepPreviousData });
  const now = useNow(CLOCK_INTERVAL_MS);
  const unreportedCount = view.reserve?.unreported.length ?? 0;
  const days = query.from === undefined || !query.to ? [] : [query.from, query.to - 1];
  const formatDays = (format: typeof toDateInput) => [...new Set(days.map((at) => format(at, timeZone)))];
  return (
    <div className="page reports">
      <h2 className="visually-hidden">{messages.nav.reports}</h2>
      <div className="page-head not-printed">
        <SegmentedControl
          label={messages.sales.period}
          value={period.kind}
          options={toOptions(PERIOD_KINDS, messages.sales.periods)}
          onChange={(kind) => setPeriod({ ...period, kind })}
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
          <PdfButton name={['report', ...formatDays(toDateInput), ...(event === ALL ? [] : [event])].join('-').slice(0, 64)} />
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
              {view.site.place || view.site.id} · {texts.heading}: {formatDays(formatDate).join(' – ') || texts.allTime}
            </h2>
            <p>
              {view.events.find(({ id }) => id === event)?.name ?? messages.log.allEvents} ·{' '}
              {texts.asOf(formatFullDate(new Date(now).toISOString(), timeZone))}
            </p>
          </header>
          {unreportedCount > 0 && <p className="dialog-warning">{messages.reserve.notInReport(unreportedCount)}</p>}
          {report.refundsDue.map(({ event: id, name, cents, tickets }) => (
            <p key={id} className="dialog-warning" data-testid="refunds-due">
              {texts.refundsDue(name, formatMoney(cents, currency), messages.common.tickets(tickets))}
            </p>
          ))}
          <LeftOpenShifts view={view} />
          <p className="note">
            {event !== ALL && <strong className="not-printed">{findName(view.events, event)}: </strong>}
            {texts.scope}
          </p>
          <Totals report={report} currency={currency} />
          <MissingGates gates={listMissingGates(view, report.attendance, now)} />
          <AttendanceReport attendance={report.attendance} query={query} timeZone={timeZone} />
          <div className="reports-tables">
            <Table
              title={texts.comps}
              columns={[texts.tickets]}
              rows={report.comps.map(({ sale, guest, eventName, categoryName, tickets, clerk, approver }) => [
                <Noted
                  key={sale}
                  notes={[categoryName, eventName, messages.shift.approvedBy(findName(view.session.clerks, approver ?? clerk))]}
                >
                  {guest}
                </Noted>,
                formatNumber(tickets),
              ])}
            />
          </div>
          {report.events.length === 0 ? (
            <EmptyState title={texts.none} hint={period.kind === 'all' && event === ALL ? texts.noneYet : texts.noneHint} />
          ) : (
            <Breakdowns report={report} site={view.site} />
          )}
        </ScrollRegion>
      )}
    </div>
  );
}

function Totals({ report: { totals, comps, events }, currency }: { report: SalesReport; currency: string }) {
  const texts = messages.reports;
  const money = (cents: number) => formatMoney(cents, currency);
  const compCount = comps.reduce((sum, { tickets }) => sum + tickets, 0);
  const cancelledCents = events.reduce((sum, row) => sum + (row.cancelled ? row.cents - row.refundedCents : 0), 0);
  const tiles = [
    [
      texts.netRevenue,
      money(totals.cents - totals.refundedCents),
      totals.refundedCents > 0 && texts.afterRefunds(money(totals.refundedCents)),
      cancelledCents > 0 && texts.ofWhichCancelled(money(cancelledCents)),
    ],
    [messages.payment.kinds.cash, money(totals.cash), totals.rounding !== 0 && texts.roundingInCash(money(totals.rounding))],
    [messages.payment.kinds.card, money(totals.card)],
    [
      texts.tickets,
      formatNumber(totals.tickets - totals.refundedTickets),
      texts.inSales(formatNumber(totals.sales - totals.refundedSales)),
    ],
    [texts.freeTickets, formatNumber(totals.freeTickets), compCount > 0 && texts.ofWhichComps(formatNumber(compCount))],
  ] as const;
  return (
    <ul className="tiles">
      {tiles.map(([label, value, note, warning]) => (
        <li key={label} className="card tile flex-column">
          <span className="label">{label}</span>
          <strong>{value}</strong>
          {note && <span className="note">{note}</span>}
          {warning && <span className="text-warn semibold">{warning}</span>}
        </li>
      ))}
    </ul>
  );
}

function Breakdowns({ report, site: { currency, timeZone } }: { report: SalesReport; site: KioskView['site'] }) {
  const texts = messages.reports;
  const amount = (cents: number, tickets: number) => (
    <Noted notes={[messages.common.tickets(tickets)]}>{formatMoney(cents, currency)}</Noted>
  );
  const describeCancellation = (event: string) => {
    const due = report.refundsDue.find((other) => other.event === event);
    return [messages.events.phases.cancelled, due !== undefined && texts.leftToRefund(formatMoney(due.cents, currency))];
  };
  const count = (packages: number, tickets: number) => <Noted notes={[messages.common.tickets(tickets)]}>{formatNumber(packages)}</Noted>;
  const [timeTitle, times, formatTime] =
    report.days.length > 1 ? [texts.perDay, report.days, formatDate] : [texts.perHour, report.hours, formatHour];
  return (
    <>
      <div className="reports-tables">
        <BreakdownTable
          title={texts.perEvent}
          currency={currency}
          rows={sortByDate(report.events, 0).map((row) => ({
            ...row,
            name: (
              <Noted notes={[describeEventDate(row, timeZone), ...(row.cancelled ? describeCancellation(row.event) : [])]}>
                {row.name}
              </Noted>
            ),
          }))}
          showsRemaining
        />
        <BreakdownTable title={texts.perCategory} currency={currency} rows={report.categories} />
        <Table
          title={messages.packages.title}
          columns={[texts.sold, texts.refunded, texts.revenue]}
          rows={report.packages.map(({ name, sales, refundedSales, tickets, refundedTickets, cents, refundedCents }) => [
            name,
            count(sales, tickets),
            count(refundedSales, refundedTickets),
            formatMoney(cents - refundedCents, currency),
          ])}
          hint={messages.packages.reportHint}
        />
      </div>
      <div className="reports-tables">
        <Table
          title={texts.perClerk}
          columns={[texts.sold, texts.refunded, texts.net]}
          rows={report.clerks.map(({ name, cents, tickets, refundedCents, refundedTickets }) => [
            name,
            amount(cents, tickets),
            amount(refundedCents, refundedTickets),
            amount(cents - refundedCents, tickets - refundedTickets),
          ])}
          hint={texts.refundsHint}
        />
        <BreakdownTable
          title={texts.perKiosk}
          currency={currency}
          rows={report.kiosks.map((row) => ({ ...row, name: messages.flows.kioskName(row.kiosk, row.name) }))}
        />
      </div>
      <div className="reports-tables">
        <HoursChart hours={report.hours} timeZone={timeZone} currency={currency} />
        <BreakdownTable
          title={timeTitle}
          currency={currency}
          rows={times.map((row) => ({ ...row, name: formatTime(row.from, timeZone) }))}
        />
      </div>
    </>
  );
}

interface BreakdownRow extends Pick<SalesFigures, 'tickets' | 'cents' | 'refundedTickets' | 'refundedCents'> {
  readonly name: ReactNode;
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
