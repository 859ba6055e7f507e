import { useState } from 'react';
import { isInProgress, needsClerk, type PrintDecision, type PrinterView, type PrintJobView } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import { isReplacementPrint } from '../../shared/domain/sales';
import { formatReportTitle } from '../../shared/i18n/shiftText';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { call } from '../api/call';
import { useSaleView } from '../api/queries';
import { spansSeveralEvents } from '../features/orderText';
import { OpenButton } from '../features/Toast';
import { VoidDialog } from '../features/VoidDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { type DisplayError, ErrorText, toDisplayError } from '../ui/errors';
import { formatTimestamp } from '../ui/format';

export function printerName({ name, label }: Pick<PrinterView, 'name' | 'label'>): string {
  return name === null ? messages.print.folder : label;
}

export function findPrinterName(name: string | null, printers: readonly PrinterView[]): string {
  return printerName(printers.find((printer) => printer.name === name) ?? { name, label: name ?? '' });
}

/** Returns a job's detail: a translated message, the spooler's own text or, for a PDF file, its path and an error code. */
function detailText({ reason, detail }: PrintJobView): string {
  if (detail === null) return '';
  if (typeof detail === 'object') return messages.formatMessage(detail);
  return reason === 'not_written' ? detail : messages.print.systemMessage(detail);
}

/** Returns why a job is waiting, has failed or has an unknown outcome, with the remedy. Returns null if nothing is wrong. */
export function findJobError(job: PrintJobView, printers: readonly PrinterView[]): DisplayError | null {
  const { reason } = job;
  // Waiting for the network is not a failure, so it has no code to quote to support.
  if (reason !== null)
    return { code: reason === 'no_majority' ? null : reason, format: () => messages.print.reasons[reason](detailText(job)) };
  const printer = printers.find(({ name }) => name === job.printer);
  if (!isInProgress(job) || printer === undefined || printer.state === 'ready' || printer.state === 'untold') return null;
  const { state } = printer;
  return { code: state, format: () => `${messages.print.printerStates[state]}. ${messages.print.remedies[state]}` };
}

/** Describes the tickets of a job by their numbers, or by their count if they are for several events. */
function ticketsText({ tickets }: PrintJobView): string {
  if (spansSeveralEvents(tickets)) return messages.common.tickets(tickets.length);
  return messages.print.jobTickets(formatTicketRanges(tickets.map(({ number }) => number)), tickets.length);
}

interface PrintJobRowProps {
  readonly job: PrintJobView;
  readonly view: KioskView;
  readonly printers: readonly PrinterView[];
}

export function PrintJobRow({ job, view, printers }: PrintJobRowProps) {
  const [error, setError] = useState<DisplayError | null>(null);
  const [refundOpen, setRefundOpen] = useState(false);
  const copyNumber = Math.max(job.copy ?? 0, ...job.tickets.map((ticket) => ticket.copy ?? 0));
  const sale = useSaleView(refundOpen || copyNumber > 0 ? job.sale : null);
  const isReplacement = job.tickets.some((ticket) => isReplacementPrint(sale ?? {}, ticket));
  const showError = (error: unknown) => setError(toDisplayError(error));
  const decide = async (decision: PrintDecision) => {
    try {
      await call('printDecision', { id: job.id, decision });
      setError(null);
    } catch (failure) {
      showError(failure);
    }
  };
  const problem = findJobError(job, printers);
  const printer = findPrinterName(job.printer, printers);
  const claimed = job.tickets.some((ticket) => ticket.copy !== null);
  return (
    <li className={`open-row print-row print-row-${job.state}`} data-testid="print-row" data-state={job.state}>
      <div className="open-text">
        <strong>
          {job.state === 'done' && job.file !== null ? messages.print.savedPdf : messages.print.states[job.state]} ·{' '}
          {job.report
            ? formatReportTitle(job.report.shift, job.report.z, messages)
            : job.kind === 'receipt'
              ? messages.print.receipt
              : ticketsText(job)}
          {copyNumber > 0 && ` · ${isReplacement ? messages.replacing.replacement : messages.print.copy(copyNumber)}`}
        </strong>
        <span>
          {job.report ? printer : messages.print.of(job.sale, printer)} · {formatTimestamp(job.at, view.site.timeZone)}
        </span>
        {problem !== null && (
          <span className="open-warning">
            <ErrorText error={problem} />
          </span>
        )}
        {job.file !== null && <span className="quiet">{messages.exports.saved(job.file)}</span>}
        {error !== null && (
          <span className="open-warning" role="alert">
            <ErrorText error={error} />
          </span>
        )}
      </div>
      <div className="open-actions">
        {job.file !== null && <OpenButton file={job.file} onError={showError} />}
        <JobActions job={job} claimed={claimed} onDecision={(decision) => void decide(decision)} onVoid={() => setRefundOpen(true)} />
      </div>
      {refundOpen && sale !== null && (
        <VoidDialog sale={sale} view={view} reason={messages.print.voidReason} onClose={() => setRefundOpen(false)} />
      )}
    </li>
  );
}

interface JobActionsProps {
  readonly job: PrintJobView;
  /** True if the log has already assigned a copy number to one of the job's tickets. */
  readonly claimed: boolean;
  readonly onDecision: (decision: PrintDecision) => void;
  readonly onVoid: () => void;
}

function JobActions({ job, claimed, onDecision, onVoid }: JobActionsProps) {
  const actionButton = (decision: PrintDecision, label: string, primary = false) => (
    <Button kind={primary ? 'primary' : undefined} onClick={() => onDecision(decision)}>
      {label}
    </Button>
  );
  if (job.state === 'queued') return actionButton('drop', messages.print.drop);
  if (isInProgress(job)) return job.printer === null ? null : actionButton('drop', messages.print.cancelJob);
  if (!needsClerk(job)) return null;
  return (
    <>
      {actionButton('copy', claimed ? messages.print.printCopy : messages.print.printAgain, true)}
      {claimed && actionButton('printed', messages.print.alreadyPrinted)}
      {job.kind !== 'tickets' ? actionButton('drop', messages.print.drop) : <Button onClick={onVoid}>{messages.common.refund}</Button>}
    </>
  );
}
