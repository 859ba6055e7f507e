import type { DrawersReport } from '../api/drawers';
import type { OwedRefund } from '../domain/money/bankChecks';
import { formatId } from '../i18n/ticketText';
import { type Column, defineTable } from './table';
import { amountColumn, clerkColumn, type ReportText, shiftColumn } from './text';

function listColumns(text: ReportText): Column<OwedRefund>[] {
  const { tables, payment, checks, result } = text.messages;
  return [
    { label: tables.kind, place: 'name', cell: ({ kind }) => payment.kinds[kind], csv: 'payment' },
    { label: checks.table.reference, place: 'name', cell: ({ reference }) => reference, csv: 'name' },
    { label: tables.sale, place: 'note', cell: ({ sale }) => formatId(sale), phrase: ({ sale }) => result.sale(sale), csv: 'sale' },
    { label: tables.time, place: 'note', cell: ({ at }) => ({ at }), csv: 'time' },
    clerkColumn(text, 'note'),
  ];
}

function sumColumn({ messages }: ReportText): Column<OwedRefund> {
  return amountColumn(messages.reports.amount, ({ cents }) => cents, { isSummed: true, csv: 'amount' });
}

export function defineReferenced({ referenced }: DrawersReport, text: ReportText) {
  const texts = text.messages.checks.table;
  return defineTable(referenced, {
    title: texts.title,
    columns: [
      ...listColumns(text),
      shiftColumn(text, 'note'),
      sumColumn(text),
      { label: texts.status, place: 'below', cell: ({ fate }) => fate && texts.fates[fate], csv: 'status' },
    ],
    notes: ({ owed }) => [owed > 0 && texts.refunded(text.money(owed))],
    hint: texts.hint,
    csv: texts.csv.referenced,
  });
}

export function defineOwed({ owed }: DrawersReport, text: ReportText) {
  const { checks } = text.messages;
  return defineTable(owed, {
    title: checks.owed,
    columns: [...listColumns(text), sumColumn(text)],
    notes: ({ cents }) => (cents < 0 ? [checks.noLongerOwed, checks.table.askBack] : []),
    hint: checks.table.owedHint,
    csv: checks.table.csv.owed,
  });
}
