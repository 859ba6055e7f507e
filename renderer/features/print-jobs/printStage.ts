import {
  isAwaitingDecision,
  isInProgress,
  isPrinterUsable,
  type PrinterState,
  type PrinterView,
  type PrintJob,
  type PrintReason,
} from '../../../shared/api/printing';
import { isUsbAddress } from '../../../shared/api/receiptPrinter';
import { messages } from '../../messages';

/**
 * The stage of a print request. `unconfirmed` means that the printer does not report results, so the clerk has to check the pages.
 * `finished` does not guarantee that anything was printed on paper; `findPrintOutcome` decides that.
 */
export type PrintStage = 'ready' | 'in_progress' | 'unconfirmed' | 'finished' | 'needs_clerk';

/**
 * Returns the overall stage of a print request from the states of its jobs. A job that is no longer in the queue counts as finished,
 * because either a clerk has resolved the job or its sale was undone.
 * @param jobCount how many jobs the request created
 */
export function findPrintStage(jobs: readonly PrintJob[], jobCount: number): PrintStage {
  if (jobCount === 0) return 'ready';
  // A failed job does not block the others. The clerk is asked once, when all have ended.
  if (jobs.some(isInProgress)) return 'in_progress';
  const blockedJobs = jobs.filter(isAwaitingDecision);
  if (blockedJobs.some(({ reason }) => reason !== 'not_told')) return 'needs_clerk';
  return blockedJobs.length > 0 ? 'unconfirmed' : 'finished';
}

/** The reasons that leave a job's outcome uncertain: it reached the printer, but may or may not have been printed. */
const UNCERTAIN_REASONS: readonly (PrintReason | null)[] = ['cancelled', 'aborted', 'vanished', 'not_told', 'no_proof'];

/** Whether the clerk has to check a job because it may or may not have been printed. */
export function mayHavePrinted(job: PrintJob): boolean {
  return isAwaitingDecision(job) && UNCERTAIN_REASONS.includes(job.reason);
}

/** Returns the jobs with tickets of these sales that wait for a clerk's answer. */
export function listAskedJobs(queue: { readonly jobs: readonly PrintJob[] } | null, ...sales: readonly string[]): readonly PrintJob[] {
  return queue?.jobs.filter((job) => job.kind === 'tickets' && isAwaitingDecision(job) && sales.includes(job.sale)) ?? [];
}

/**
 * How the tickets of finished jobs were delivered:
 * - `printed`: on paper, as confirmed by the printer or a clerk.
 * - `sent`: to a printer, without confirmation.
 * - `savedPdf`: as a PDF file.
 * - `issued`: partly on paper and partly as a PDF, or in an unknown way because this kiosk has no finished job for them.
 */
export type PrintOutcome = 'printed' | 'sent' | 'savedPdf' | 'issued';

/** Returns the combined outcome of the finished jobs. This is the only place that decides whether the screen says "Printed". */
export function findPrintOutcome(jobs: readonly PrintJob[]): PrintOutcome {
  const doneJobs = jobs.filter(({ state }) => state === 'done');
  const paperJobs = doneJobs.filter(({ printer }) => printer !== null);
  if (paperJobs.length === 0) return doneJobs.length === 0 ? 'issued' : 'savedPdf';
  if (countTickets(paperJobs) < countTickets(doneJobs)) return 'issued';
  return paperJobs.every(({ isProven }) => isProven) ? 'printed' : 'sent';
}

/** Counts the distinct tickets in `jobs`. */
export function countTickets(jobs: readonly PrintJob[]): number {
  return new Set(jobs.flatMap(({ tickets }) => tickets.map(({ event, number }) => `${event}/${number}`))).size;
}

export type PrintProgress = PrintOutcome | 'notPrinted' | 'printing' | 'waiting' | 'unknown';

interface SaleProgress {
  readonly ticketCount: number;
  /** Whether the log says that all tickets have been issued. */
  readonly isIssued: boolean;
  readonly isPrinting: boolean;
}

/**
 * Returns the print progress of a sale or, if a printer fault is blocking it, that printer's state. The local print jobs are checked as
 * well as the log, because the log can't record a print while there is no majority.
 */
export function findPrintProgress(
  saleJobs: readonly PrintJob[],
  printers: readonly PrinterView[],
  { ticketCount, isIssued, isPrinting }: SaleProgress,
): PrintProgress | PrinterState {
  const jobs = saleJobs.filter(({ kind }) => kind === 'tickets');
  if (isIssued || countTickets(jobs.filter(({ state }) => state === 'done')) >= ticketCount) return findPrintOutcome(jobs);
  const [blockingPrinter] = jobs.flatMap((job) => findBlockingPrinter(job, printers) ?? []);
  if (blockingPrinter !== undefined) return blockingPrinter.state;
  if (jobs.some(isAwaitingDecision)) return jobs.some(mayHavePrinted) ? 'unknown' : 'notPrinted';
  return isPrinting ? 'printing' : 'notPrinted';
}

/** Returns the job's printer if the job is waiting because that printer is unusable, for example out of paper. */
export function findBlockingPrinter(job: PrintJob, printers: readonly PrinterView[]): PrinterView | undefined {
  return isInProgress(job) ? printers.find(({ name, state }) => name === job.printer && !isPrinterUsable(state)) : undefined;
}

/** Whether a printer confirms each page that it has printed. */
export function confirmsPages(printer: PrinterView | undefined): boolean {
  return (printer?.receipt?.proof ?? 'none') !== 'none';
}

export function formatPrinterName({ name, label }: Pick<PrinterView, 'name' | 'label'>): string {
  return name === null ? messages.print.folder : label;
}

export function describeRemedy({ state, receipt, candidates }: PrinterView): string {
  const texts = messages.receiptPrinter;
  if (candidates !== undefined) return texts.ambiguous;
  if (receipt === undefined || state !== 'unreachable') return messages.print.remedies[state];
  return isUsbAddress(receipt.address) ? texts.usbUnreachable : texts.unreachable;
}
