import type { SalesReport } from '../api/reports';
import type { ReportedEvent } from '../domain/gate/attendance';
import type { TenderKind } from '../domain/money/takings';
import { defineTable } from './table';
import { amountColumn, type ReportText } from './text';

/** What was sold and refunded on one day, for one event and in one way. The amounts are in cents, without the cash rounding. */
export interface JournalRow {
  /** The start of the day in the site's time zone, in ms since 1970. */
  readonly day: number;
  readonly event: ReportedEvent;
  readonly tender: TenderKind;
  readonly sold: number;
  readonly refunded: number;
}

/** Only the files for a spreadsheet have the journal, because a season's has thousands of rows. */
export interface JournaledReport extends SalesReport {
  readonly journal?: readonly JournalRow[];
}

/** The revenue for the business office. It has no row of totals, so that it can be imported or added up as it is. */
export function defineJournal({ journal = [] }: JournaledReport, text: ReportText) {
  const { tables, reports, payment } = text.messages;
  return defineTable(journal, {
    title: tables.journal.title,
    csv: tables.journal.csv,
    columns: [
      { label: tables.day, place: 'name', cell: ({ day }) => ({ day }), csv: 'name' },
      { label: tables.event, place: 'name', cell: ({ event }) => event.name, csv: 'eventName' },
      { label: tables.journal.eventDate, place: 'note', cell: ({ event }) => ({ startOf: event }), csv: 'eventDate' },
      { label: tables.journal.eventId, place: 'note', cell: ({ event }) => event.event, csv: 'of' },
      { label: tables.journal.payment, place: 'name', cell: ({ tender }) => payment.kinds[tender], csv: 'payment' },
      amountColumn(reports.sold, ({ sold }) => sold, { csv: 'grossAmount' }),
      amountColumn(reports.refunded, ({ refunded }) => refunded, { csv: 'refundedAmount' }),
      amountColumn(reports.revenue, ({ sold, refunded }) => sold - refunded, { csv: 'revenue' }),
    ],
    hint: tables.journal.hint,
  });
}
