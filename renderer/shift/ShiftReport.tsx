import { useQueries } from '@tanstack/react-query';
import { Calculator, EyeOff, Pencil, Printer } from 'lucide-react';
import { Fragment, type ReactNode, useState } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { listUnsettledSales } from '../../shared/api/actions';
import { findName } from '../../shared/api/orderText';
import { isInProgress } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { BlindShiftReport, ShiftReport as Report } from '../../shared/domain/money/shifts';
import { supports } from '../../shared/domain/site/features';
import {
  compareWithLastCount,
  type EntryList,
  formatLineAmount,
  formatReportTitle,
  formatUnreportedSalesWarning,
  listCancelledCardSales,
  listCashFlow,
  listChangesSinceClosing,
  listEntries,
  type ReportLine,
} from '../../shared/i18n/shiftText';
import { formatZNumber } from '../../shared/i18n/ticketText';
import { getSiteTime } from '../api/clock';
import { routeQuery, useCall, useQuery } from '../api/queries';
import { useDelayedActions } from '../features/actions/useAction';
import { printDropSlip } from '../features/cash/dropSlip';
import { toast } from '../features/feedback/Toast';
import { PdfButton } from '../features/files/ExportButton';
import { PrintJobRow } from '../features/print-jobs/PrintJobRow';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { toDisplayError } from '../ui/errors';
import { formatDate, formatMoney, formatShortDateTime, joinFacts } from '../ui/format';
import { List, ListRow, RowButton } from '../ui/List';
import { Section, StatusLine } from '../ui/layout';
import { Table, Tiles } from '../ui/Table';
import { RecountDialog } from './RecountDialog';
import { SalesTable, ShiftPaper } from './ShiftPaper';
import { TakeBackDialog } from './TakeBackDialog';

interface ShiftReportProps {
  readonly shift: Report | BlindShiftReport;
  readonly view: KioskView;
}

/** Shows a shift's cash and sales: an interim "X report" while the shift is open, or the final "Z report" once it is closed. */
export function ShiftReport({ shift, view, onCorrectFloat }: ShiftReportProps & { onCorrectFloat: (() => void) | undefined }) {
  const { currency } = view.site;
  const formatCash = (cents: number) => formatMoney(cents, currency);
  const floatNote = compareWithLastCount(shift, messages, formatCash);
  const z = shift.closed && formatZNumber(shift.closed);
  const title = formatReportTitle(shift.shift, z, messages);
  /** The print queue, or undefined if the clerk may not see it. */
  const queue = useQuery({ ...routeQuery('printQueue'), enabled: hasAccess(view.session, PRINT_ACCESS) }).data;
  const latestJob = queue?.jobs.findLast(
    ({ report }) => report?.shift === shift.shift && !report.deposit && (report.z === z || report.drop !== undefined),
  );
  const lists = listEntries(shift, messages, formatCash);
  const renderList = (name: keyof typeof lists) => <Entries list={lists[name]} shift={shift} view={view} />;
  const warnings = useWarnings(shift, view);
  const [isRecounting, setRecounting] = useState(false);
  const print = useCall('printShiftReport');
  const printReport = () =>
    print.mutate(shift.shift, {
      onSuccess: () => queue === undefined && toast(messages.shift.queued),
      onError: (error) => toast(toDisplayError(error)),
    });
  return (
    <section className="stack-wide" aria-label={title} data-testid="shift-report">
      <header className="shift-head cluster flex-row">
        <div>
          <h3>{title}</h3>
          <p className="note">
            {shift.closed === null ? messages.shift.interim : messages.shift.closedBy(findName(view.session.clerks, shift.closed.clerk))}
          </p>
          {shift.totals !== null && shift.clerks.length > 0 && (
            <p className="note">{messages.shift.workedBy(shift.clerks.map((id) => findName(view.session.clerks, id)).join(', '))}</p>
          )}
        </div>
        <div className="page-actions cluster">
          {onCorrectFloat !== undefined && (
            <Button icon={Pencil} onClick={onCorrectFloat}>
              {messages.shift.steps.float.title}
            </Button>
          )}
          {shift.closed !== null && (
            <Button icon={Calculator} onClick={() => setRecounting(true)}>
              {messages.shift.recount.title}
            </Button>
          )}
          <Button icon={Printer} disabled={print.isPending || (latestJob !== undefined && isInProgress(latestJob))} onClick={printReport}>
            {messages.common.print}
          </Button>
          <PdfButton
            subject={{ what: 'shift', shift: shift.shift, z }}
            heading={joinFacts(view.site.place || view.site.id, title, formatDate(shift.closed?.at ?? getSiteTime(), view.site.timeZone))}
            layOut={() => <ShiftPaper shift={shift} view={view} title={title} warnings={warnings} />}
          />
        </div>
      </header>
      {queue !== undefined && latestJob !== undefined && (
        <List aria-live="polite">
          <PrintJobRow key={latestJob.id} jobs={[latestJob]} view={view} queue={queue} />
        </List>
      )}
      {warnings.map((warning) => (
        <p key={warning} className="dialog-warning">
          {warning}
        </p>
      ))}
      {floatNote !== null && <p className="note">{floatNote}</p>}
      {shift.totals === null ? (
        <>
          <Amounts lines={[{ label: messages.shift.float, cents: shift.float }]} currency={currency} />
          <StatusLine icon={EyeOff} text={messages.shift.blindCountHint} />
        </>
      ) : (
        <ShiftFigures shift={shift} currency={currency} recounts={renderList('recounts')} />
      )}
      {renderList('checks')}
      {renderList('invoices')}
      {renderList('corrections')}
      {renderList('movements')}
      {renderList('drops')}
      {!shift.hasAllMovements && <p className="dialog-warning">{messages.shift.movementsMissing}</p>}
      {renderList('undos')}
      {renderList('refunds')}
      {renderList('owed')}
      {renderList('cancellations')}
      {isRecounting && shift.closed !== null && (
        <RecountDialog shift={{ ...shift, closed: shift.closed }} view={view} onClose={() => setRecounting(false)} />
      )}
    </section>
  );
}

function ShiftFigures({ shift, currency, recounts }: { shift: Report; currency: string; recounts: ReactNode }) {
  const texts = messages.shift;
  const formatCash = (cents: number) => formatMoney(cents, currency);
  const count: readonly ReportLine[] | null = shift.closed && [
    { label: texts.counted, cents: shift.closed.counted },
    { label: texts.difference, cents: shift.closed.difference, isDifference: true },
  ];
  const changes = listChangesSinceClosing(shift, messages);
  const toRow = ({ label, cents }: ReportLine) => <ListRow key={label} tone="quiet" title={label} value={formatCash(cents)} />;
  return (
    <>
      <Amounts lines={[{ label: texts.expected, cents: shift.expected }, ...(count ?? [])]} currency={currency} />
      <List>{changes.filter(({ isTotal }) => !isTotal).map(toRow)}</List>
      <Amounts lines={changes.filter(({ isTotal }) => isTotal)} currency={currency} />
      {recounts}
      <div className="tables">
        <Table
          title={texts.drawer}
          columns={[messages.reports.amount]}
          rows={listCashFlow(shift, messages).map((line) => [line.label, formatLineAmount(line, messages, formatCash)])}
        />
        <SalesTable shift={shift} currency={currency} />
      </div>
      <List>{listCancelledCardSales(shift, messages).map(toRow)}</List>
    </>
  );
}

/** Shows each entry of a list with its time, clerk and approver. */
function Entries({ list: { title, entries, result }, shift, view }: ShiftReportProps & { list: EntryList }) {
  const { site, session } = view;
  const [takingBack, setTakingBack] = useState<{ drop: string; cents: number } | null>(null);
  const mayTakeBack = shift.closed === null && supports(view.update, 'dropsTakenBack');
  if (entries.length === 0) return null;
  return (
    <Section title={title}>
      {takingBack && <TakeBackDialog {...takingBack} shift={shift.shift} currency={site.currency} onClose={() => setTakingBack(null)} />}
      <List>
        {entries.map(({ kind, cents, text, at, clerk, approver, requestId, isInSafe, subtotal }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: entries are only appended, and two of them can be equal
          <Fragment key={index}>
            <ListRow
              title={text}
              detail={
                <>
                  {kind && `${kind} · `}
                  {formatShortDateTime(at, site.timeZone, shift.openedAt)} · {findName(session.clerks, clerk)}
                  {approver !== null && `, ${messages.shift.approvedBy(findName(session.clerks, approver))}`}
                </>
              }
              value={formatMoney(cents, site.currency)}
              action={
                requestId === undefined
                  ? undefined
                  : { label: messages.safeDrop.printSlip, onClick: () => printDropSlip(shift.shift, requestId) }
              }
            >
              {mayTakeBack && isInSafe && (
                <RowButton label={messages.safeDrop.takeBack.open} onClick={() => setTakingBack({ drop: requestId!, cents: -cents })} />
              )}
            </ListRow>
            {subtotal && <ListRow tone="quiet" title={subtotal.label} value={formatMoney(subtotal.cents, site.currency)} />}
          </Fragment>
        ))}
        {result && (
          <ListRow
            tone="quiet"
            title={result.label}
            value={formatLineAmount(result, messages, (cents) => formatMoney(cents, site.currency))}
          />
        )}
      </List>
    </Section>
  );
}

/** Says what a report may lack: offline sales that are not in the log yet, or entries that a recovery has lost. */
function useWarnings(shift: Report | BlindShiftReport, view: KioskView): string[] {
  const actions = useDelayedActions();
  const unsettled = shift.closed === null ? listUnsettledSales(view, actions) : [];
  const queries = useQueries({ queries: unsettled.map((id) => routeQuery('sale', id)) });
  // Show no amount until all sales are loaded, because a partial sum would be wrong.
  const sales = queries.every(({ isSuccess }) => isSuccess) ? queries.flatMap(({ data }) => data ?? []) : [];
  const warning = formatUnreportedSalesWarning(shift, view, sales, actions, messages, (cents) => formatMoney(cents, view.site.currency));
  return [...(warning === null ? [] : [warning]), ...(shift.spansRecovery ? [messages.shift.spansRecovery] : [])];
}

/** Shows each amount on a tile. A difference is green when it is zero, and red otherwise. */
function Amounts({ lines, currency }: { lines: readonly ReportLine[]; currency: string }) {
  return (
    <Tiles
      tiles={lines.map((line) => ({
        label: line.label,
        value: formatLineAmount(line, messages, (cents) => formatMoney(cents, currency)),
        tone: line.isDifference ? (line.cents === 0 ? 'good' : 'bad') : undefined,
      }))}
    />
  );
}
