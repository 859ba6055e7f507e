import { keepPreviousData } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { ReportQuery, SalesFigures, SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { sortByDate } from '../../shared/domain/eventTimes';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime, useNow } from '../api/clock';
import { queryClient, routeQuery, useQuery } from '../api/queries';
import { MissingGates } from '../features/attendance/MissingGates';
import { LeftOpenShifts } from '../features/cash/LeftOpenShifts';
import { CsvButton, PdfButton } from '../features/files/ExportButton';
import { ALL, createPeriod, EventFilter, PERIOD_KINDS, type Period, PeriodFields, resolvePeriod } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl, toOptions } from '../ui/fields';
import { describeEventDate, formatDate, formatFullDate, formatHour, formatMoney, formatNumber } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page, ScrollRegion, Section } from '../ui/layout';
import { Facts, Noted, Table, type TableProps, Tiles } from '../ui/Table';
import { AttendanceReport } from './AttendanceReport';
import { DrawersReport } from './DrawersReport';
import { HoursChart } from './HoursChart';

const TABS = ['revenue', 'drawers', 'attendance'] as const;
const CLOCK_INTERVAL_MS = 30_000;
/** The chosen period stays in the cache under this key, until somebody else signs in. */
const PERIOD_KEY = ['reportPeriod'];
queryClient.setQueryDefaults(PERIOD_KEY, { gcTime: Infinity });

/** Shows the revenue, the drawers and the attendance from the committed log, each on a tab. The printed report has all. */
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
  const [tab, setTab] = useState<(typeof TABS)[number]>('revenue');
  const query: ReportQuery = { ...resolvePeriod(period, getSiteTime(), timeZone), ...(event === ALL ? {} : { event }) };
  const { data: report = null, error } = useQuery({ ...routeQuery('report', query), placeholderData: keepPreviousData });
  const now = useNow(CLOCK_INTERVAL_MS);
  const unreportedCount = view.reserve?.unreported.length ?? 0;
  const days = query.from === undefined || !query.to ? [] : [query.from, query.to - 1];
  const dates = [...new Set(days.map((at) => formatDate(at, timeZone)))];
  const isFiltered = period.kind !== 'all' || event !== ALL;
  const showAll = () => {
    setPeriod({ ...period, kind: 'all' });
    setEvent(ALL);
  };
  const renderEmpty = (title: string, hintWithoutFilter: string) => (
    <EmptyState title={title} hint={isFiltered ? texts.noneHint : hintWithoutFilter}>
      {isFiltered && (
        <Button className="not-printed" onClick={showAll}>
          {messages.sales.reset}
        </Button>
      )}
    </EmptyState>
  );
  const classOf = (own: typeof tab) => (own === tab ? 'stack-wide printable' : 'only-printed');
  return (
    <Page
      title={messages.nav.reports}
      className="reports"
      filters={
        <>
          <SegmentedControl
            label={messages.sales.period}
            value={period.kind}
            options={toOptions(PERIOD_KINDS, messages.sales.periods)}
            onChange={(kind) => setPeriod({ ...period, kind })}
          />
          <PeriodFields timeZone={timeZone} period={period} onChange={setPeriod} />
          <EventFilter
            label={messages.sales.event}
            value={event}
            onChange={setEvent}
            all={texts.allEvents}
            events={view.events}
            timeZone={timeZone}
          />
        </>
      }
      actions={
        <>
          <CsvButton query={{ what: 'report', query }} />
          <PdfButton subject={{ what: 'report', query }} />
        </>
      }
    >
      <ErrorLine error={error} />
      {report === null && error === null && <p className="empty">{messages.common.wait}</p>}
      {report !== null && (
        <ScrollRegion className="reports-body stack-wide printable" aria-label={messages.nav.reports} data-testid="report">
          <header className="report-title only-printed">
            <h2>
              {view.site.place || view.site.id} · {texts.heading}: {dates.join(' – ') || texts.allTime}
            </h2>
            <p>
              {view.events.find(({ id }) => id === event)?.name ?? messages.log.allEvents} ·{' '}
              {texts.asOf(formatFullDate(new Date(now).toISOString(), timeZone))}
            </p>
          </header>
          <div className="reports-tabs cluster flex-row">
            {TABS.map((name) => (
              <Button key={name} className="not-printed" aria-pressed={name === tab} onClick={() => setTab(name)}>
                {texts[name]}
              </Button>
            ))}
            <p className={tab === 'revenue' ? 'note' : 'note only-printed'}>
              {event !== ALL && <strong className="not-printed">{findName(view.events, event)}: </strong>}
              {texts.scope}
            </p>
          </div>
          {unreportedCount > 0 && <p className="dialog-warning">{messages.reserve.notInReport(unreportedCount)}</p>}
          <LeftOpenShifts view={view} />
          <div className={classOf('revenue')}>
            {report.refundsDue.map(({ event: id, name, cents, tickets }) => (
              <p key={id} className="dialog-warning" data-testid="refunds-due">
                {texts.refundsDue(name, formatMoney(cents, currency), messages.common.tickets(tickets))}
              </p>
            ))}
            <Totals report={report} currency={currency} />
            {report.events.length === 0 ? renderEmpty(texts.none, texts.noneYet) : <Breakdowns report={report} site={view.site} />}
            {report.comps.length > 0 && (
              <Section title={texts.comps}>
                <List>
                  {report.comps.map(({ sale, guest, eventName, categoryName, tickets, clerk, approver }, index) => (
                    <ListRow
                      // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and a sale can have several
                      key={`${sale} ${index}`}
                      title={guest}
                      detail={[categoryName, eventName, messages.shift.approvedBy(findName(view.session.clerks, approver ?? clerk))].join(
                        ' · ',
                      )}
                      value={messages.common.tickets(tickets)}
                    />
                  ))}
                </List>
              </Section>
            )}
          </div>
          <div className={classOf('drawers')} data-testid="drawers">
            {report.drawers !== null && report.drawers.shifts.length + report.drawers.openings.length > 0 ? (
              <>
                <h2 className="drawers-title only-printed">{texts.drawers}</h2>
                <DrawersReport report={report.drawers} view={view} />
              </>
            ) : (
              tab === 'drawers' && renderEmpty(texts.drawerFigures[report.drawers ? 'none' : 'notByEvent'], texts.drawerFigures.noneYet)
            )}
          </div>
          <div className={classOf('attendance')}>
            <MissingGates gates={listMissingGates(view, report.attendance, now)} />
            <AttendanceReport attendance={report.attendance} query={query} timeZone={timeZone} />
            {report.attendance.length === 0 && tab === 'attendance' && renderEmpty(texts.noAttendance, texts.noEvents)}
          </div>
        </ScrollRegion>
      )}
    </Page>
  );
}

function Totals({ report: { totals, comps, events }, currency }: { report: SalesReport; currency: string }) {
  const texts = messages.reports;
  const money = (cents: number) => formatMoney(cents, currency);
  const compCount = comps.reduce((sum, { tickets }) => sum + tickets, 0);
  const cancelledCents = events.reduce((sum, row) => sum + (row.cancelled ? row.cents - row.refundedCents : 0), 0);
  const refundNotes = [
    ...(totals.refundedSales > 0 ? [texts.wholeSales(formatNumber(totals.refundedSales))] : []),
    texts.netTickets(formatNumber(totals.tickets - totals.refundedTickets)),
  ];
  return (
    <Tiles
      tiles={[
        {
          label: texts.netRevenue,
          value: money(totals.cents - totals.refundedCents),
          note: totals.refundedCents > 0 && texts.afterRefunds(money(totals.refundedCents)),
          warning: cancelledCents > 0 && texts.ofWhichCancelled(money(cancelledCents)),
        },
        {
          label: messages.payment.kinds.cash,
          value: money(totals.cash),
          note: totals.rounding !== 0 && texts.roundingInCash(money(totals.rounding)),
        },
        { label: messages.payment.kinds.card, value: money(totals.card) },
        { label: texts.ticketsSold, value: formatNumber(totals.tickets), note: texts.inSales(formatNumber(totals.sales)) },
        {
          label: texts.ticketsRefunded,
          value: formatNumber(totals.refundedTickets),
          note: totals.refundedTickets > 0 && refundNotes.join(' · '),
        },
        {
          label: texts.freeTickets,
          value: formatNumber(totals.freeTickets),
          note: compCount > 0 && texts.ofWhichComps(formatNumber(compCount)),
        },
      ]}
    />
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
  /** A table of tickets and revenue, after refunds. */
  const toTable = <R extends SalesFigures>(title: string, rows: readonly R[], name: (row: R) => ReactNode): TableProps => ({
    title,
    columns: [texts.tickets, texts.revenue],
    rows: rows.map((row) => [
      name(row),
      formatNumber(row.tickets - row.refundedTickets),
      formatMoney(row.cents - row.refundedCents, currency),
    ]),
  });
  const tables: readonly TableProps[] = [
    toTable(texts.perEvent, sortByDate(report.events, 0), (row) => (
      <Noted
        notes={[
          describeEventDate(row, timeZone),
          texts.left(formatNumber(row.remaining)),
          ...(row.cancelled ? describeCancellation(row.event) : []),
        ]}
      >
        {row.name}
      </Noted>
    )),
    toTable(texts.perCategory, report.categories, ({ name }) => name),
    {
      title: texts.perClerk,
      columns: [texts.sold, texts.refunded, texts.net],
      rows: report.clerks.map(({ name, cents, tickets, refundedCents, refundedTickets }) => [
        name,
        amount(cents, tickets),
        amount(refundedCents, refundedTickets),
        amount(cents - refundedCents, tickets - refundedTickets),
      ]),
      hint: texts.refundsHint,
    },
    toTable(texts.perKiosk, report.kiosks, ({ kiosk, name }) => messages.flows.kioskName(kiosk, name)),
    toTable(timeTitle, times, ({ from }) => formatTime(from, timeZone)),
  ];
  // A single row would only repeat the totals, so the screen shows just its name. An hour says nothing without its figures.
  const singles = tables.filter(({ title, rows }) => rows.length === 1 && title !== timeTitle);
  return (
    <>
      {singles.length > 0 && (
        <div className="card breakdown not-printed">
          <Facts facts={singles.map(({ title, rows }) => [title, rows[0]![0]])} />
        </div>
      )}
      <div className="tables">
        {tables.map((table) => (
          <div key={table.title} className={singles.includes(table) ? 'only-printed' : undefined}>
            <Table {...table} />
          </div>
        ))}
        <HoursChart hours={report.hours} timeZone={timeZone} currency={currency} />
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
    </>
  );
}
