import type { PackageFigures, SalesFigures, SalesReport } from '../api/reports';
import { sortByDate } from '../domain/events/eventTimes';
import { REFERENCED_KINDS } from '../domain/money/bankChecks';
import { eventColumns } from './games';
import { type Cell, type Column, defineTable, type Phrase } from './table';
import { amountColumn, countColumn, type ReportText } from './text';

interface Total {
  readonly label: string;
  readonly value: Cell;
  readonly note?: Phrase;
  readonly warning?: Phrase;
}

function listTotals({ totals, comps, events }: SalesReport, { messages, money, number }: ReportText): Total[] {
  const texts = messages.reports;
  const compCount = comps.reduce((sum, { tickets }) => sum + tickets, 0);
  const cancelledCents = events.reduce((sum, row) => sum + (row.cancelled ? row.cents - row.refundedCents : 0), 0);
  const refundNotes = [
    ...(totals.refundedSales > 0 ? [texts.wholeSales(number(totals.refundedSales))] : []),
    texts.netTickets(number(totals.tickets - totals.refundedTickets)),
  ];
  return [
    {
      label: texts.netRevenue,
      value: { cents: totals.cents - totals.refundedCents },
      note: totals.refundedCents > 0 && texts.afterRefunds(money(totals.refundedCents)),
      warning: cancelledCents > 0 && texts.ofWhichCancelled(money(cancelledCents)),
    },
    {
      label: messages.payment.kinds.cash,
      value: { cents: totals.cash },
      note: totals.rounding !== 0 && texts.roundingInCash(money(totals.rounding)),
    },
    { label: messages.payment.kinds.card, value: { cents: totals.card } },
    ...REFERENCED_KINDS.filter((kind) => totals[kind] !== 0).map((kind) => ({
      label: messages.payment.kinds[kind],
      value: { cents: totals[kind] },
    })),
    { label: texts.ticketsSold, value: totals.tickets, note: texts.inSales(number(totals.sales)) },
    { label: texts.ticketsRefunded, value: totals.refundedTickets, note: totals.refundedTickets > 0 && refundNotes.join(' · ') },
    { label: texts.freeTickets, value: totals.freeTickets, note: compCount > 0 && texts.ofWhichComps(number(compCount)) },
  ];
}

/** Returns the tables that say what was sold, in the order of the PDF. */
export function defineRevenueTables(report: SalesReport, text: ReportText) {
  const { tables, reports: texts, common, events, flows, packages } = text.messages;
  const net: Column<SalesFigures>[] = [
    countColumn(texts.tickets, (row) => row.tickets - row.refundedTickets),
    amountColumn(texts.revenue, (row) => row.cents - row.refundedCents),
  ];
  const named = (label: string): Column<{ readonly name: string }> => ({ label, place: 'name', cell: ({ name }) => name });
  const ticketsBelow = (count: (row: Pick<PackageFigures, 'tickets' | 'refundedTickets'>) => number) =>
    countColumn(texts.tickets, count, { place: 'below', phrase: (row) => common.tickets(count(row)) });
  const eventRows = sortByDate(report.events, 0);
  const isByDay = report.days.length > 1;
  return {
    totals: defineTable(listTotals(report, text), {
      title: texts.revenue,
      columns: [
        { label: tables.line, place: 'name', cell: ({ label }) => label },
        { label: common.total, place: 'figure', cell: ({ value }) => value },
      ],
      notes: ({ note = false, warning = false }) => [note, warning],
    }),
    events: defineTable(eventRows, {
      title: texts.perEvent,
      columns: [
        ...eventColumns(text),
        { label: tables.left, place: 'note', cell: (row) => row.remaining, phrase: (row) => texts.left(text.number(row.remaining)) },
        ...net,
      ],
      notes: ({ event, cancelled }) => {
        const due = report.refundsDue.find((other) => other.event === event);
        return cancelled ? [events.phases.cancelled, due !== undefined && texts.leftToRefund(text.money(due.cents))] : [];
      },
    }),
    categories: defineTable(report.categories, { title: texts.perCategory, columns: [named(tables.price), ...net] }),
    eventCategories: defineTable(
      eventRows.flatMap((event) => event.categories.map((figures) => ({ ...event, ...figures, name: event.name, price: figures.name }))),
      {
        title: tables.perEventAndPrice,
        columns: [...eventColumns(text), { label: tables.price, place: 'note', cell: ({ price }) => price }, ...net],
        isUnprinted: true,
      },
    ),
    clerks: defineTable(report.clerks, {
      title: texts.perClerk,
      columns: [
        named(tables.clerk),
        amountColumn(texts.sold, (row) => row.cents),
        ticketsBelow((row) => row.tickets),
        amountColumn(texts.refunded, (row) => row.refundedCents),
        ticketsBelow((row) => row.refundedTickets),
        amountColumn(texts.net, (row) => row.cents - row.refundedCents),
        ticketsBelow((row) => row.tickets - row.refundedTickets),
      ],
      hint: texts.refundsHint,
    }),
    kiosks: defineTable(report.kiosks, {
      title: texts.perKiosk,
      columns: [{ label: tables.kiosk, place: 'name', cell: ({ kiosk, name }) => flows.kioskName(kiosk, name) }, ...net],
    }),
    days: defineTable(report.days, {
      title: texts.perDay,
      columns: [
        { label: tables.day, place: 'name', cell: ({ from }) => ({ day: from }), phrase: ({ from }) => text.longDate(from) },
        ...net,
      ],
      isUnprinted: !isByDay,
    }),
    hours: defineTable(report.hours, {
      title: texts.perHour,
      columns: [{ label: tables.hour, place: 'name', cell: ({ from }) => ({ hour: from }) }, ...net],
      isUnprinted: isByDay,
    }),
    packages: defineTable(report.packages, {
      title: packages.title,
      columns: [
        named(tables.package),
        countColumn(texts.sold, (row) => row.sales),
        ticketsBelow((row) => row.tickets),
        countColumn(texts.refunded, (row) => row.refundedSales),
        ticketsBelow((row) => row.refundedTickets),
        amountColumn(texts.revenue, (row) => row.cents - row.refundedCents),
      ],
      hint: packages.reportHint,
    }),
  };
}
