import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { BlindShiftReport, ShiftReport } from '../../shared/domain/money/shifts';
import {
  compareWithLastCount,
  type EntryList,
  formatLineAmount,
  listCancelledCardSales,
  listCashFlow,
  listChangesSinceClosing,
  listEntries,
  listSalesRows,
  type ReportLine,
} from '../../shared/i18n/shiftText';
import { getSiteTime } from '../api/clock';
import { messages } from '../messages';
import { formatDateTime, formatMoney, formatNumber, joinFacts } from '../ui/format';
import { Noted, Sum, Table } from '../ui/Table';
import { formatKiosk } from './ShiftList';

interface ShiftPaperProps {
  readonly shift: ShiftReport | BlindShiftReport;
  readonly view: KioskView;
  readonly title: string;
  readonly warnings: readonly string[];
}

/** An X or Z report as a PDF. */
export function ShiftPaper({ shift, view, title, warnings }: ShiftPaperProps) {
  const texts = messages.shift;
  const { currency, timeZone } = view.site;
  const { closed } = shift;
  const money = (cents: number) => formatMoney(cents, currency);
  const time = (at: number) => formatDateTime(at, 'dateAndTime', timeZone);
  const name = (clerk: string) => findName(view.session.clerks, clerk);
  const toRow = (line: ReportLine) =>
    [line.label, formatLineAmount(line, messages, money)].map((text) => (line.isTotal ? <Sum key={text}>{text}</Sum> : text));
  const renderLines = (heading: string, lines: readonly ReportLine[], hint?: string | null) => (
    <Table title={heading} columns={[messages.reports.amount]} rows={lines.map(toRow)} hint={hint} />
  );
  const renderList = ({ title: heading, entries, result }: EntryList) => {
    const rows = entries.flatMap(({ text, kind, cents, at, clerk, approver, subtotal }) => [
      [
        <Noted key="name" notes={[kind ?? false, time(at), name(clerk), approver !== null && texts.approvedBy(name(approver))]}>
          {text}
        </Noted>,
        money(cents),
      ],
      ...(subtotal ? [toRow({ ...subtotal, isTotal: true })] : []),
    ]);
    const sum = result && rows.length > 0 ? [toRow({ ...result, isTotal: true })] : [];
    return <Table title={heading} columns={[messages.reports.amount]} rows={[...rows, ...sum]} />;
  };
  const lists = listEntries(shift, messages, money);
  const count: readonly ReportLine[] =
    closed === null
      ? []
      : [
          { label: texts.counted, cents: closed.counted },
          { label: texts.difference, cents: closed.difference, isDifference: true, isTotal: true },
        ];
  const floatNote = compareWithLastCount(shift, messages, money);
  return (
    <>
      <h2>{joinFacts(title, texts.owner(formatKiosk({ shift, view }), closed === null ? 0 : shift.shift))}</h2>
      <p>{joinFacts(texts.openedBy(name(shift.clerk)), time(shift.openedAt))}</p>
      <p>
        {closed === null ? joinFacts(texts.interim, time(getSiteTime())) : joinFacts(texts.closedBy(name(closed.clerk)), time(closed.at))}
      </p>
      {shift.totals !== null && shift.clerks.length > 0 && <p>{texts.workedBy(shift.clerks.map(name).join(', '))}</p>}
      {warnings.map((warning) => (
        <p key={warning} className="dialog-warning">
          {warning}
        </p>
      ))}
      {shift.totals === null ? (
        renderLines(texts.drawer, [{ label: texts.float, cents: shift.float }], [floatNote, texts.blindCountHint].join(' '))
      ) : (
        <>
          {renderLines(
            texts.drawer,
            [...listCashFlow(shift, messages), { label: texts.expected, cents: shift.expected, isTotal: true }, ...count],
            floatNote,
          )}
          {renderLines(messages.reports.drawerFigures.changes, listChangesSinceClosing(shift, messages))}
          {renderList(lists.recounts)}
          <SalesTable shift={shift} currency={currency} />
          {listCancelledCardSales(shift, messages).map(({ label, cents }) => (
            <p key={label}>{`${label}: ${money(cents)}`}</p>
          ))}
        </>
      )}
      {renderList(lists.checks)}
      {renderList(lists.invoices)}
      {renderList(lists.corrections)}
      {renderList(lists.movements)}
      {renderList(lists.drops)}
      {!shift.hasAllMovements && <p className="dialog-warning">{texts.movementsMissing}</p>}
      {renderList(lists.undos)}
      {renderList(lists.refunds)}
      {renderList(lists.owed)}
      {renderList(lists.cancellations)}
    </>
  );
}

/** What a shift has sold and refunded. */
export function SalesTable({ shift, currency }: { shift: ShiftReport; currency: string }) {
  return (
    <Table
      title={messages.reports.sales}
      columns={[messages.shift.sold, messages.reports.refunded, messages.sales.net]}
      rows={listSalesRows(shift, messages, (cents) => formatMoney(cents, currency), formatNumber).map(({ label, values, isTotal }) =>
        [label, ...values].map((text) => (isTotal ? <Sum key={text}>{text}</Sum> : text)),
      )}
    />
  );
}
