import { CircleCheck, CircleHelp, CircleX, FileText, Hourglass, Send } from 'lucide-react';
import { useState } from 'react';
import { spansSeveralEvents } from '../../../shared/api/orderText';
import {
  isAwaitingDecision,
  isInProgress,
  isUnsent,
  type PrintDecision,
  type PrinterView,
  type PrintJob,
  type PrintQueueView,
} from '../../../shared/api/printing';
import { isReceiptPrinter } from '../../../shared/api/receiptPrinter';
import type { KioskView } from '../../../shared/api/service';
import { groupBy } from '../../../shared/domain/groupBy';
import { isReplacementPrint } from '../../../shared/domain/sales/sales';
import { formatReportTitle } from '../../../shared/i18n/shiftText';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { call } from '../../api/call';
import { useSaleView } from '../../api/queries';
import { messages } from '../../messages';
import { type DisplayError, ErrorLine, ErrorText, toDisplayError } from '../../ui/errors';
import { formatTime, joinFacts } from '../../ui/format';
import { ListRow, type RowAction, RowButton } from '../../ui/List';
import { offerToOpen } from '../feedback/Toast';
import { JobAnswers } from './JobAnswers';
import { describeRemedy, findBlockingPrinter, findPrintOutcome, formatPrinterName, mayHavePrinted, type PrintProgress } from './printStage';

const ICONS = {
  printed: CircleCheck,
  sent: Send,
  savedPdf: FileText,
  issued: CircleCheck,
  notPrinted: CircleX,
  printing: Hourglass,
  waiting: Hourglass,
  unknown: CircleHelp,
} as const;

const TONES: Partial<Record<PrintProgress, 'waits' | 'bad'>> = { waiting: 'waits', unknown: 'waits', notPrinted: 'bad' };

export function findPrinterName(name: string | null, printers: readonly PrinterView[]): string {
  const label = isReceiptPrinter(name) ? messages.receiptPrinter.defaultLabel : (name ?? '');
  return formatPrinterName(printers.find((printer) => printer.name === name) ?? { name, label });
}

/** Formats a job's error detail, which is a translated message, the spooler's own text, or the error code of a failed PDF. */
function formatJobDetail({ reason, detail }: PrintJob): string {
  if (detail === null) return '';
  if (typeof detail === 'object') return messages.formatMessage(detail);
  return reason === 'not_written' ? detail : messages.print.systemMessage(detail);
}

/** Returns an error that explains why a job is stuck or has failed, and how to fix it. Returns null if nothing is wrong. */
export function findJobError(job: PrintJob, printers: readonly PrinterView[]): DisplayError | null {
  const { reason } = job;
  // Only a fault that the system has reported needs a code. The clerk settles the others alone.
  const code = job.detail === null || reason === 'no_majority' || reason === 'refused' ? null : reason;
  if (reason !== null) return { code, format: () => messages.print.reasons[reason](formatJobDetail(job)) };
  const printer = findBlockingPrinter(job, printers);
  return printer === undefined ? null : toPrinterError(printer);
}

export function toPrinterError(printer: PrinterView): DisplayError {
  return {
    code: null,
    format: () => `${messages.print.fault(messages.print.printerStates[printer.state], printer.label)}. ${describeRemedy(printer)}`,
  };
}

/** Returns a title for a group of print jobs. Tickets are listed by number, or only counted if they are for several events. */
export function describeJobs(jobs: readonly PrintJob[]): string {
  const tickets = jobs.flatMap((job) => job.tickets);
  const report = jobs[0]?.report;
  if (report?.deposit !== undefined) return messages.deposit.slip;
  if (report?.drop !== undefined) return messages.safeDrop.title;
  if (report !== undefined) return formatReportTitle(report.shift, report.z, messages);
  if (tickets.length === 0) return messages.print.receipt;
  if (spansSeveralEvents(tickets)) return messages.common.tickets(tickets.length);
  return messages.print.jobTickets(formatTicketRanges(tickets.map(({ number }) => number).sort((a, b) => a - b)), tickets.length);
}

const findCopyNumber = (job: PrintJob) => Math.max(job.copy ?? 0, ...job.tickets.map((ticket) => ticket.copy ?? 0));

/**
 * Groups print jobs into rows. Jobs share a row if they have the same sale, kind, printer and outcome. So a sale's pages that may or may
 * not have been printed are one question. A shift report gets its own row.
 */
function groupJobs(jobs: readonly PrintJob[]): readonly (readonly PrintJob[])[] {
  return groupBy(jobs, (job) => {
    if (job.kind === 'report') return job.id;
    if (mayHavePrinted(job)) return JSON.stringify([job.sale, job.kind]);
    const outcome = isInProgress(job) ? [] : [job.reason, job.isProven, job.file, findCopyNumber(job)];
    return JSON.stringify([job.sale, job.kind, job.printer, outcome]);
  });
}

interface PrintJobRowProps {
  readonly jobs: readonly PrintJob[];
  readonly view: KioskView;
  readonly queue: PrintQueueView;
  /** Opens the print dialog to reprint a sale's tickets. */
  readonly onReprint?: (sale: string) => void;
}

/** Shows any jobs, with a row for each group. */
export function PrintJobRows({ jobs, ...props }: PrintJobRowProps) {
  return groupJobs(jobs).map((group) => <PrintJobRow key={group.at(-1)!.id} jobs={group} {...props} />);
}

/** Shows one of the groups that `groupJobs` returns. */
export function PrintJobRow({ jobs, view, queue: { printers, choice }, onReprint }: PrintJobRowProps) {
  const job = jobs[0]!;
  const [error, setError] = useState<DisplayError | null>(null);
  const copyNumber = findCopyNumber(job);
  const offersReprint = onReprint !== undefined && job.state === 'done' && job.kind === 'tickets' && job.file === null;
  const sale = useSaleView(offersReprint || copyNumber > 0 ? job.sale : null);
  const isReplacement = job.tickets.some((ticket) => isReplacementPrint(sale ?? {}, ticket));
  const showError = (error: unknown) => setError(toDisplayError(error));
  const decideJobs = (list: readonly PrintJob[], decision: PrintDecision) => {
    setError(null);
    return Promise.all(list.map(({ id }) => call('printDecision', { id, decision })));
  };
  const decide = (decision: PrintDecision) => void decideJobs(jobs, decision).catch(showError);
  const unsentJobs = jobs.filter(isUnsent);
  const moveToSelectedPrinter = async () => {
    await decideJobs(unsentJobs, 'drop');
    const tickets = unsentJobs.flatMap((unsent) => unsent.tickets).map(({ event, number }) => ({ event, number }));
    await call('print', { sale: job.sale, ...choice, ...(job.kind === 'receipt' ? { receipt: true } : { tickets }) });
  };
  const problem = findJobError(job, printers);
  const progress = findRowProgress(job, problem !== null);
  const Icon = ICONS[progress];
  const tickets = jobs.flatMap((each) => each.tickets);
  const event = spansSeveralEvents(tickets) ? undefined : view.events.find(({ id }) => id === tickets[0]?.event);
  const isVoid = offersReprint && sale !== null && sale.status !== 'live';
  const offers: (RowAction | false | undefined)[] = [
    job.file !== null && offerToOpen(job.file, showError),
    offersReprint && !isVoid && { label: messages.result.reprint, onClick: () => onReprint(job.sale) },
    unsentJobs.length > 0 &&
      job.kind !== 'report' &&
      job.printer !== choice.printer && { label: messages.print.move, onClick: () => void moveToSelectedPrinter().catch(showError) },
    isInProgress(job) &&
      (job.printer !== null || job.state === 'queued') && { label: messages.print.cancelJob, onClick: () => decide('drop') },
  ];
  const actions = offers.flatMap((action) => action || []);
  return (
    <ListRow
      data-testid="print-row"
      data-state={job.state}
      data-progress={progress}
      lead={<Icon />}
      tone={TONES[progress]}
      title={joinFacts(
        describeJobs(jobs),
        copyNumber > 0 && (isReplacement ? messages.replacing.replacement : messages.print.copy(copyNumber)),
        messages.print.progressLabels[progress],
      )}
      detail={joinFacts(
        event?.name,
        job.kind !== 'report' && messages.result.sale(job.sale),
        progress !== 'savedPdf' && findPrinterName(job.printer, printers),
        formatTime(job.at, view.site.timeZone),
      )}
      value={isVoid ? <span className="chip chip-removed">{messages.sales.statuses[sale.status]}</span> : undefined}
      action={actions.length === 1 && !isAwaitingDecision(job) ? actions[0] : undefined}
      footer={
        <>
          {problem !== null && <ErrorText error={problem} />}
          <ErrorLine error={error} />
          {/* A job that is stuck asks a question while the customer waits, so all its answers are in sight. */}
          {(actions.length > 1 || isAwaitingDecision(job)) && (
            <div className="cluster guards-taps">
              {isAwaitingDecision(job) && <JobAnswers job={job} onDecide={decide} />}
              {actions.map((action) => (
                <RowButton key={action.label} {...action} />
              ))}
            </div>
          )}
        </>
      }
    />
  );
}

export function findRowProgress(job: PrintJob, hasProblem: boolean): PrintProgress {
  if (isInProgress(job)) return hasProblem || job.state === 'queued' ? 'waiting' : 'printing';
  if (isAwaitingDecision(job)) return mayHavePrinted(job) ? 'unknown' : 'notPrinted';
  return findPrintOutcome([job]);
}
