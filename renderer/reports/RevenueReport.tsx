import { type ReactNode, use } from 'react';
import { findName } from '../../shared/api/orderText';
import type { SalesFigures, SalesReport } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { sortByDate } from '../../shared/domain/eventTimes';
import { messages } from '../messages';
import { describeEventDate, formatDate, formatHour, formatMoney, formatNumber } from '../ui/format';
import { IsPaper } from '../ui/paper';
import { Facts, Noted, Table, type TableProps, type Tile, Tiles } from '../ui/Table';
import { HoursChart } from './HoursChart';

/** The part of a report that says what was sold. `empty` stands in for the tables if nothing was. */
export function RevenueReport({ report, view, empty }: { report: SalesReport; view: KioskView; empty?: ReactNode }) {
  const texts = messages.reports;
  const { currency } = view.site;
  const totals = listTotals(report, currency);
  return (
    <>
      {report.refundsDue.map(({ event, name, cents, tickets }) => (
        <p key={event} className="dialog-warning" data-testid="refunds-due">
          {texts.refundsDue(name, formatMoney(cents, currency), messages.common.tickets(tickets))}
        </p>
      ))}
      {use(IsPaper) ? (
        <Table
          title={texts.revenue}
          columns={[messages.common.total]}
          rows={totals.map(({ label, value, note = false, warning = false }) => [
            <Noted key="name" notes={[note, warning]}>
              {label}
            </Noted>,
            value,
          ])}
        />
      ) : (
        <Tiles tiles={totals} />
      )}
      {report.events.length === 0 ? empty : <Breakdowns report={report} site={view.site} />}
      <Table
        title={texts.comps}
        columns={[texts.tickets]}
        rows={report.comps.map(({ guest, eventName, categoryName, tickets, clerk, approver }) => [
          <Noted key="name" notes={[categoryName, eventName, messages.shift.approvedBy(findName(view.session.clerks, approver ?? clerk))]}>
            {guest}
          </Noted>,
          formatNumber(tickets),
        ])}
      />
    </>
  );
}

function listTotals({ totals, comps, events }: SalesReport, currency: string): readonly Tile[] {
  const texts = messages.reports;
  const money = (cents: number) => formatMoney(cents, currency);
  const compCount = comps.reduce((sum, { tickets }) => sum + tickets, 0);
  const cancelledCents = events.reduce((sum, row) => sum + (row.cancelled ? row.cents - row.refundedCents : 0), 0);
  const refundNotes = [
    ...(totals.refundedSales > 0 ? [texts.wholeSales(formatNumber(totals.refundedSales))] : []),
    texts.netTickets(formatNumber(totals.tickets - totals.refundedTickets)),
  ];
  return [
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
  ];
}

function Breakdowns({ report, site: { currency, timeZone } }: { report: SalesReport; site: KioskView['site'] }) {
  const texts = messages.reports;
  const isPaper = use(IsPaper);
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
  const singles = tables.filter(({ title, rows }) => !isPaper && rows.length === 1 && title !== timeTitle);
  return (
    <>
      {singles.length > 0 && (
        <div className="card breakdown">
          <Facts facts={singles.map(({ title, rows }) => [title, rows[0]![0]])} />
        </div>
      )}
      <div className="tables">
        {tables.map((table) => !singles.includes(table) && <Table key={table.title} {...table} />)}
        {!isPaper && <HoursChart hours={report.hours} timeZone={timeZone} currency={currency} />}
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
