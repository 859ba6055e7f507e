import type { SalesReport } from '../api/reports';
import { sortByDate } from '../domain/events/eventTimes';
import type { ReportedEvent } from '../domain/gate/attendance';
import { type Column, defineTable } from './table';
import { amountColumn, countColumn, type ReportText } from './text';

export function eventColumns({ messages: { tables } }: ReportText): Column<ReportedEvent>[] {
  return [
    { label: tables.event, place: 'name', cell: ({ name }) => name, csv: 'eventName' },
    { label: tables.date, place: 'note', cell: (event) => ({ startOf: event }), csv: 'eventDate' },
  ];
}

/** Returns a row for each event that has sales or an attendance in the report. */
function listGames({ events, attendance }: SalesReport) {
  const all = new Map<string, ReportedEvent>([...attendance, ...events].map((event) => [event.event, event]));
  return sortByDate([...all.values()], 0).map((event) => {
    const sales = events.find((other) => other.event === event.event);
    const days = attendance.filter((other) => other.event === event.event);
    const day = days.find(({ earlierDay }) => earlierDay === undefined);
    const [tickets, free] = sales === undefined ? [0, 0] : [sales.tickets - sales.refundedTickets, sales.freeTickets];
    return {
      ...event,
      paid: tickets - free,
      free,
      fromLists: (day?.kinds ?? []).reduce((sum, { kind, admitted }) => sum + (kind === 'list' ? admitted : 0), 0),
      admitted: day?.admitted ?? 0,
      noShows: day?.noShows ?? null,
      cents: sales === undefined ? 0 : sales.cents - sales.refundedCents,
      soldInAll: day?.sold ?? tickets,
      admittedEarlier: days.reduce((sum, other) => sum + (other === day ? 0 : other.admitted), 0),
    };
  });
}

/** The season on one page. */
export function defineGames(report: SalesReport, text: ReportText) {
  const { tables, reports, events } = text.messages;
  return defineTable(listGames(report), {
    title: tables.games.title,
    csv: tables.games.csv,
    columns: [
      ...eventColumns(text),
      countColumn(tables.games.paid, (row) => row.paid, { isSummed: true, csv: 'paidTickets' }),
      countColumn(tables.games.free, (row) => row.free, { isSummed: true, csv: 'freeTickets' }),
      countColumn(tables.games.fromLists, (row) => row.fromLists, { isSummed: true, csv: 'fromLists' }),
      countColumn(reports.admitted, (row) => row.admitted, { isSummed: true, csv: 'admitted' }),
      countColumn(reports.noShows, (row) => row.noShows, { isSummed: true, csv: 'noShows' }),
      amountColumn(reports.revenue, (row) => row.cents, { isSummed: true, csv: 'revenue' }),
    ],
    notes: ({ cancelled, paid, free, soldInAll, admittedEarlier }) => [
      cancelled === true && events.phases.cancelled,
      soldInAll !== paid + free && tables.games.soldInAll(text.number(soldInAll)),
      admittedEarlier > 0 && tables.games.admittedEarlier(text.number(admittedEarlier)),
    ],
    hint: tables.games.hint,
    isWide: true,
  });
}
