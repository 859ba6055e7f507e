import type { Paper, SheetFormat } from '../domain/sales/paper';
import { type AppError, appError, type LocalizedMessage } from '../i18n/messages';
import { isUsbAddress, type ReceiptPrinterSettings, type UsbPrinter } from './receiptPrinter';

/**
 * The states of a print job.
 * - queued: the job is waiting in this kiosk's queue.
 * - rendering: its tickets are being claimed for printing in the log, its page is being rendered, or it waits for the page before it.
 * - submitted: it has been handed to the spooler, or is about to be.
 * - done: the kiosk has finished with it. It is known to have been printed only if `isProven` is set.
 * - unknown: only a clerk can tell whether it was printed, because the spooler has no record of it or the printer's confirmation was lost.
 */
export const PRINT_STATES = ['queued', 'rendering', 'submitted', 'printing', 'done', 'failed', 'unknown'] as const;
export type PrintState = (typeof PRINT_STATES)[number];

/** Why a job has failed, is waiting, or has an unknown outcome. */
export const PRINT_REASONS = [
  /** The print claim for the job's tickets or receipt was refused. The job's `detail` says why. */
  'refused',
  /** The job is waiting for a majority of the kiosks, because it must be claimed in the log before it is printed. */
  'no_majority',
  'not_rendered',
  /** The PDF file could not be written. */
  'not_written',
  /** The spooler or the printer rejected the job. */
  'not_taken',
  /** The job was cancelled before any of it had been sent to a receipt printer. */
  'not_sent',
  /** A receipt printer received all or part of the job, but did not confirm it. */
  'no_proof',
  /** The job was cancelled at the spooler or by a clerk. */
  'cancelled',
  /** The job had an error at the spooler, or was stuck there. */
  'aborted',
  /** The kiosk stopped before the page was sent. */
  'restarted',
  /** The job was submitted, but the spooler has no record of it. */
  'vanished',
  /** This system's spooler does not report what becomes of a job. */
  'not_told',
] as const;
export type PrintReason = (typeof PRINT_REASONS)[number];

/**
 * The states of a printer. The less obvious ones are:
 * - untold: the printer does not report its state, or not in a way that we know.
 * - untested: a receipt printer whose test page neither it nor a person has confirmed.
 * - taken: a receipt printer that another kiosk uses.
 * - faulty: it has an error, such as a jammed cutter, or its last page has failed.
 * - no_access: the operating system denies access to its device.
 * - none: the printer does not exist.
 */
export const PRINTER_STATES = [
  'ready',
  'paper_low',
  'untold',
  'untested',
  'taken',
  'out_of_paper',
  'cover_open',
  'faulty',
  'stopped',
  'unreachable',
  'no_access',
  'none',
] as const;
export type PrinterState = (typeof PRINTER_STATES)[number];

export function isPrinterUsable(state: PrinterState): boolean {
  return state === 'ready' || state === 'paper_low' || state === 'untold';
}

/** Says what to check at a printer that can't take a page now. */
export function createNotReadyError(state: PrinterState, label: string): AppError {
  return appError(['out_of_paper', 'cover_open', 'faulty'].includes(state) ? 'printer_not_ready' : 'printer_unreachable', label);
}

/** Reports whether somebody should see to a printer: it can't print, or soon won't. */
export function needsAttention(state: PrinterState): boolean {
  return state === 'paper_low' || !isPrinterUsable(state);
}

export interface PrinterView {
  /** The system's name for the printer, or null for the built-in "PDF to a folder" option, which is always available. */
  readonly name: string | null;
  readonly label: string;
  readonly isDefault: boolean;
  readonly state: PrinterState;
  /** The spooler's status message, or null if there is none. */
  readonly detail: string | null;
  /** Set if a system printer warns that it lacks paper. It may have more in another tray. */
  readonly hasEmptyTray?: true;
  /** A system printer's default paper, if the spooler tells it and we can print on it. */
  readonly paper?: Paper;
  /** The size of that paper, if it is a sheet. */
  readonly sheet?: SheetFormat | undefined;
  /** Set for a receipt printer, which the kiosk drives itself. */
  readonly receipt?: ReceiptPrinterSettings;
  /** The USB devices that may be this printer, if a person has to choose. The state is then `unreachable`. */
  readonly candidates?: readonly UsbPrinter[];
}

/** The printer that a kiosk has selected, as reported to the other kiosks. */
export interface PrinterSummary {
  /** The printer's name as shown on that kiosk's own screen, or null for "PDF to a folder". */
  readonly label: string | null;
  readonly state: PrinterState;
  /** The addresses of all receipt printers on the network that the kiosk uses, selected or not. */
  readonly addresses?: readonly string[] | undefined;
}

export interface PrintJobTicket {
  readonly event: string;
  readonly number: number;
  /** The copy number: 0 is the original, and n is marked "COPY n". It is null until the ticket has been claimed for printing. */
  readonly copy: number | null;
}

/** The value of `PrintJob.sale` for a report. */
export const NO_SALE = '';

/** A job in the print queue. Its id is also used as the job's name in the spooler. */
export interface PrintJob {
  readonly id: string;
  readonly kind: 'tickets' | 'receipt' | 'report';
  /** The sale's id, or `NO_SALE` for a report. */
  readonly sale: string;
  /**
   * Set for a shift report. `z` is the number of a final (Z) report, or null for an interim (X) report. The report's figures are not stored
   * in the job, because not every clerk may see them. If `drop` is set, the job is the slip of the safe drop with that request id.
   * If `deposit` is set, it is the slip of the deposit with that number, and `shift` is 0.
   */
  readonly report?:
    | { readonly shift: number; readonly z: string | null; readonly drop?: string | undefined; readonly deposit?: number | undefined }
    | undefined;
  /** Set if the tickets are handed over at will-call. The job is dropped if they are picked up elsewhere first. */
  readonly handOver?: true | undefined;
  /** Set if that is the rest of a sale; see `PickUpRest.after`. */
  readonly after?: number | undefined;
  /** The clerk on whose behalf the tickets are claimed for printing. */
  readonly clerk: string;
  /** The tickets to print, or an empty list for a receipt or report. A job covers one sheet, one PDF file, or one ticket on roll paper. */
  readonly tickets: readonly PrintJobTicket[];
  /** The copy number of a receipt: 0 is the original, and n is marked "COPY n". */
  readonly copy: number | null;
  /** The name of the printer, or null for "PDF to a folder". */
  readonly printer: string | null;
  readonly paper: Paper;
  readonly state: PrintState;
  /** Set if the printer or a clerk has confirmed that the job was printed. Otherwise, `done` means only that it was sent or saved. */
  readonly isProven?: true | undefined;
  /** Set for a failed job once its printer has finished a later page. The job then no longer counts against the printer. */
  readonly hasPrinterRecovered?: true | undefined;
  readonly reason: PrintReason | null;
  /** Details on `reason`: a translatable message from the kiosk, raw text from the spooler or the operating system, or null. */
  readonly detail: LocalizedMessage | string | null;
  /** The path of the PDF file, if the job was printed to a folder. */
  readonly file: string | null;
  /** When the job was queued, in ms since 1970 by this kiosk's clock. */
  readonly at: number;
}

/** This kiosk's default printer and paper. They survive a restart. */
export interface PrintChoice {
  readonly printer: string | null;
  readonly paper: Paper;
}

/** Returns the choice once a person has picked a printer. The printer of `current` keeps its paper, and another brings its own, if known. */
export function choosePrinter(printer: PrinterView | undefined, current: PrintChoice): PrintChoice {
  const name = printer?.name ?? null;
  return { printer: name, paper: name === current.printer ? current.paper : (printer?.paper ?? current.paper) };
}

/** The maximum number of jobs in a list on the screen. Lists are capped because thousands of jobs can pile up while a printer is off. */
export const MAX_LISTED_JOBS = 50;

/** The print queue and the printers. The version increases with each change. */
export interface PrintQueueView {
  readonly version: number;
  /**
   * The jobs to display, oldest first, including finished ones. A long queue is truncated (see `MAX_LISTED_JOBS`), but the jobs of the most
   * recently queued sales are always included. A sale's jobs are either all included or all omitted.
   */
  readonly jobs: readonly PrintJob[];
  /** The number of jobs that need a clerk's decision, including any that are omitted from `jobs`. */
  readonly awaitingDecisionCount: number;
  /** The number of jobs in progress, including any that are omitted from `jobs`. */
  readonly inProgressCount: number;
  /** The number of sales with a job that is blocked until a majority of the kiosks is reachable. */
  readonly blockedSaleCount: number;
  /** The available printers, with "PDF to a folder" last. */
  readonly printers: readonly PrinterView[];
  readonly choice: PrintChoice;
}

/** The limits of a `PrinterSummary`. The other kiosks would refuse a whole report that exceeds them. */
export const PRINTER_LABEL_LENGTH_MAX = 200;
export const PRINTER_ADDRESSES_MAX = 100;

/** Returns the label and state of this kiosk's selected printer, for reporting to the other kiosks. */
export function toPrinterSummary({ printers, choice }: PrintQueueView): PrinterSummary {
  const printer = printers.find(({ name }) => name === choice.printer);
  const addresses = printers.flatMap(({ receipt }) => (receipt?.proof && !isUsbAddress(receipt.address) ? [receipt.address] : []));
  return {
    label: choice.printer === null ? null : (printer?.label ?? choice.printer).slice(0, PRINTER_LABEL_LENGTH_MAX),
    state: printer?.state ?? 'none',
    addresses: addresses.slice(0, PRINTER_ADDRESSES_MAX),
  };
}

/**
 * The decisions that a clerk can make about a job.
 * - copy: print it again.
 * - printed: confirm that it was printed.
 * - drop: discard it, and cancel it at the spooler.
 */
export const PRINT_DECISIONS = ['copy', 'printed', 'drop'] as const;
export type PrintDecision = (typeof PRINT_DECISIONS)[number];

/** Reports whether a job is in progress: it is neither done nor waiting for a clerk's decision. */
export function isInProgress({ state }: Pick<PrintJob, 'state'>): boolean {
  return state === 'queued' || state === 'rendering' || state === 'submitted' || state === 'printing';
}

/** Reports whether a job is in progress but not at its printer yet, so that it can still be taken back. */
export function isUnsent({ state }: Pick<PrintJob, 'state'>): boolean {
  return state === 'queued' || state === 'rendering';
}

/** Reports whether the log has recorded a print claim for the job's receipt or for any of its tickets. */
export function isClaimed(job: PrintJob): boolean {
  return [job, ...job.tickets].some(({ copy }) => copy !== null);
}

/**
 * Reports whether a saved job is unsafe to load when its later updates may have been lost. This applies to a job that may hold a claim
 * and looks unprinted, because the queue would release the claim. If the page had in fact been printed, the next print would be a second
 * original.
 */
export function isUnsafeIfStale(job: PrintJob): boolean {
  return job.state === 'rendering' || (job.state === 'failed' && isClaimed(job));
}

/** Reports whether a job is waiting for a clerk's decision. */
export function isAwaitingDecision({ state }: Pick<PrintJob, 'state'>): boolean {
  return state === 'failed' || state === 'unknown';
}
