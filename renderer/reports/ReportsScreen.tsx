import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { EventFigures, ReportQuery, SalesFigures } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { toDateInput } from '../../shared/domain/day';
import { getSiteTime, useNow } from '../api/clock';
import { routeQuery } from '../api/queries';
import { CsvButton, PdfButton } from '../features/ExportButton';
import { ALL, createPeriod, DayField, listEventOptions, PERIOD_KINDS, type Period, Picker, resolvePeriod } from '../features/filters';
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
  const [period, setPeriod] = useState<Period>({ kind: 'today', date: '' });
  const [event, setEvent] = useState(ALL);
  const query: ReportQuery = { ...resolvePeriod(period, getSiteTime(), timeZone), ...(event === ALL ? {} : { event }) };
  const { data: report = null, error } = useQuery({ ...routeQuery('report', query), placeholderData: keepPreviousData });
  const now = useNow(CLOCK_INTERVAL_MS);
  const unreportedCount = view.reserve?.unreported.length ?? 0;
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
        {period.kind === 'day' && <DayField timeZone={timeZone} period={period} onPeriodChange={setPeriod} />}
        <Picker
          label={messages.sales.event}
          value={event}
          onChange={setEvent}
          all={texts.allEvents}
          options={listEventOptions(view.events)}
        />
        <div className="page-actions cluster">
          <CsvButton query={{ what: 'report', query }} />
          <PdfButton name={`report-${query.from === undefined ? period.kind : toDateInput(query.from, timeZone)}`} />
        </div>
      </div>
      <ErrorLine error={error} />
      {report === null && error === null && <p className="empty">{messages.common.wait}</p>}
      {report !== null && (
        <ScrollRegion className="reports-body stack-wide printable" aria-label={messages.nav.reports} data-testid="report">
          <header className="report-title">
            <h2>
              {texts.heading}: {query.from === undefined ? texts.allTime : formatDate(query.from, timeZone)}
            </h2>
            <p>
              {view.events.find(({ id }) => id === event)?.name ?? messages.log.allEvents} ·{' '}
              {texts.asOf(formatFullDate(new Date(now).toISOString(), timeZone))}
            </p>
          </header>
          {unreportedCount > 0 && <p className="dialog-warning">{messages.reserve.notInReport(unreportedCount)}</p>}
          <p className="note">{texts.scope}</p>
          <ul className="tiles">
            <StatTile label={texts.netRevenue} value={formatMoney(report.totals.cents - report.totals.refundedCents, currency)} />
            <StatTile label={texts.tickets} value={formatNumber(report.totals.tickets - report.totals.refundedTickets)} />
            <StatTile label={texts.sales} value={formatNumber(report.totals.sales - report.totals.refundedSales)} />
            <StatTile label={texts.refunded} value={formatMoney(report.totals.refundedCents, currency)} />
          </ul>
          {report.totals.tickets === 0 && report.totals.refundedTickets === 0 ? (
            <EmptyState title={texts.none} hint={period.kind === 'all' && event === ALL ? texts.noneYet : texts.noneHint} />
          ) : (
            <div className="reports-tables">
              <div className="stack-wide">
                <HoursChart hours={report.hours} timeZone={timeZone} currency={currency} />
                <BreakdownTable title={texts.perEvent} currency={currency} rows={report.events.filter(hasTickets)} showsRemaining />
                <BreakdownTable
                  title={texts.perHour}
                  currency={currency}
                  rows={report.hours.map((row) => ({ ...row, name: formatHour(row.from, timeZone) }))}
                />
              </div>
              <div className="stack-wide">
                <BreakdownTable
                  title={texts.perPayment}
                  currency={currency}
                  rows={report.payments
                    .filter(({ tickets, cents, refundedCents, refundedTickets }) => tickets + cents + refundedTickets + refundedCents > 0)
                    .map((row) => ({ ...row, name: messages.payment.kinds[row.payment] }))}
                />
                <BreakdownTable title={texts.perCategory} currency={currency} rows={sumCategories(report.events)} />
                <BreakdownTable
                  title={texts.perKiosk}
                  currency={currency}
                  rows={report.kiosks.map((row) => ({ ...row, name: messages.flows.kioskName(row.kiosk, row.name) }))}
                />
                <BreakdownTable title={texts.perClerk} currency={currency} rows={report.clerks} />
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

function hasTickets({ tickets, refundedTickets }: SalesFigures): boolean {
  return tickets > 0 || refundedTickets > 0;
}

/** Returns one row per category name, with that category's figures summed across all events. */
function sumCategories(events: readonly EventFigures[]): BreakdownRow[] {
  const categories = events.flatMap((event) => event.categories).filter(hasTickets);
  return [...new Set(categories.map(({ name }) => name))].map((name) => {
    const sum = (field: keyof SalesFigures) => categories.reduce((total, row) => total + (row.name === name ? row[field] : 0), 0);
    return {
      name,
      tickets: sum('tickets'),
      cents: sum('cents'),
      refundedTickets: sum('refundedTickets'),
      refundedCents: sum('refundedCents'),
    };
  });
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
  return (
    <section className="card breakdown">
      <table className="figures numeric">
        <caption className="visually-hidden">{title}</caption>
        <thead>
          <tr>
            <th scope="col">{title}</th>
            <th scope="col">{messages.reports.tickets}</th>
            {showsRemaining && <th scope="col">{messages.reports.remaining}</th>}
            <th scope="col">{messages.reports.revenue}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can have the same name
            <tr key={index}>
              <th scope="row">{row.name}</th>
              <td>{formatNumber(row.tickets - row.refundedTickets)}</td>
              {showsRemaining && <td>{formatNumber(row.remaining ?? 0)}</td>}
              <td>{formatMoney(row.cents - row.refundedCents, currency)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p className="empty">{messages.reports.none}</p>}
    </section>
  );
}
