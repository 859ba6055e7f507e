import type { Paper } from '../domain/paper';
import type { LocalizedMessage } from '../i18n/messages';
import type { ReceiptPrinterSettings } from './receiptPrinter';

/**
 * The state of a print job.
 * - queued: it is waiting in this kiosk.
 * - rendering: it is being claimed in the log, or its page is being rendered.
 * - submitted: it has been handed to the spooler, or is about to be.
 * - done: the kiosk has finished with it. It is known to be on paper only if `isProven` is set.
 * - unknown: the spooler has no record of it or the printer's confirmation was lost, so only a clerk can tell whether it was printed.
 */
export const PRINT_STATES = ['queued', 'rendering', 'submitted', 'printing', 'done', 'failed', 'unknown'] as const;
export type PrintState = (typeof PRINT_STATES)[number];

/** Why a job has failed, is waiting, or has an unknown outcome. */
export const PRINT_REASONS = [
  /** The job's print claim was refused when it was applied from the log. The job's `detail` says why. */
  'refused',
  /** The job's print claim can't be committed until a majority of the kiosks is reachable. */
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
  'aborted',
  /** The kiosk stopped before the page was sent. */
  'restarted',
  /** The spooler has no record of a job with this name. */
  'vanished',
  /** This system's spooler does not report what becomes of a job. */
  'not_told',
] as const;
export type PrintReason = (typeof PRINT_REASONS)[number];

/**
 * The states of a printer. `untold` means that it reports no state, `faulty` that it has an error such as a jammed cutter, `no_access` that
 * this user may not open its device, and `none` that it does not exist.
 */
export const PRINTER_STATES = [
  'ready',
  'untold',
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
  return state === 'ready' || state === 'untold';
}

export interface PrinterView {
  /** The system's name for the printer, or null for the built-in "PDF to a folder" option, which is always available. */
  readonly name: string | null;
  readonly label: string;
  readonly isDefault: boolean;
  readonly state: PrinterState;
  /** The spooler's status message, or null if there is none. */
  readonly detail: string | null;
  /** Set for a receipt printer, which the kiosk drives itself. */
  readonly receipt?: ReceiptPrinterSettings;
}

/** A kiosk's printer, as the other kiosks see it. */
export interface ChosenPrinter {
  /** The printer's name as shown on that kiosk's own screen, or null for "PDF to a folder". */
  readonly label: string | null;
  readonly state: PrinterState;
}

export interface PrintedTicket {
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
  /** Set for an X or Z report. `z` is null for an X report. The figures are not in the job, because not every clerk may see them. */
  readonly report?: { readonly shift: number; readonly z: number | null } | undefined;
  /** The clerk on whose behalf the tickets are claimed for printing. */
  readonly clerk: string;
  /** The tickets of one sheet or PDF file, or a single ticket on a roll. It is empty for a receipt or a report. */
  readonly tickets: readonly PrintedTicket[];
  /** The copy number of a receipt: 0 is the original, and n is marked "COPY n". */
  readonly copy: number | null;
  /** The name of the printer, or null for "PDF to a folder". */
  readonly printer: string | null;
  readonly paper: Paper;
  readonly state: PrintState;
  /** Set if the printer or a clerk has confirmed that the job is on paper. Without it, a job that is done has only been sent or saved. */
  readonly isProven?: true | undefined;
  readonly reason: PrintReason | null;
  /** Details on `reason`: a translatable message from the kiosk, raw text from the spooler or the operating system, or null. */
  readonly detail: LocalizedMessage | string | null;
  /** The path of the PDF file, if the job was printed to a folder. */
  readonly file: string | null;
  /** The job's timestamp, in ms since 1970 by this kiosk's clock. */
  readonly at: number;
}

/** This kiosk's default printer and paper. They survive a restart. */
export interface PrintChoice {
  readonly printer: string | null;
  readonly paper: Paper;
}

/** The maximum number of jobs in a list on the screen. Lists are capped because thousands of jobs can pile up while a printer is off. */
export const JOBS_LISTED_MAX = 50;

/** The print queue and the printers. The version increases with each change. */
export interface PrintQueueView {
  readonly version: number;
  /** The jobs of the sales that a screen can list and of the most recently queued sales, oldest first. Finished jobs are included. */
  readonly jobs: readonly PrintJob[];
  /** How many jobs need a clerk's decision, and how many are in progress. Both counts include jobs that are not in `jobs`. */
  readonly needsClerkCount: number;
  readonly inProgressCount: number;
  /** The number of sales with a job that is blocked until a majority of the kiosks is reachable. */
  readonly blockedSaleCount: number;
  /** The available printers, with "PDF to a folder" last. */
  readonly printers: readonly PrinterView[];
  readonly choice: PrintChoice;
}

/** Returns what other kiosks are told about this kiosk's printer. */
export function toChosenPrinter({ printers, choice }: PrintQueueView): ChosenPrinter {
  const printer = printers.find(({ name }) => name === choice.printer);
  return { label: choice.printer === null ? null : (printer?.label ?? choice.printer), state: printer?.state ?? 'none' };
}

/**
 * What a clerk can decide about a job: print it again (`copy`), confirm that it was `printed`, or `drop` it and cancel it at the spooler.
 */
export const PRINT_DECISIONS = ['copy', 'printed', 'drop'] as const;
export type PrintDecision = (typeof PRINT_DECISIONS)[number];

/** Reports whether a job may still be printed without a clerk's help. */
export function isInProgress({ state }: Pick<PrintJob, 'state'>): boolean {
  return state === 'queued' || state === 'rendering' || state === 'submitted' || state === 'printing';
}

/** Reports whether a job's receipt or any of its tickets has been claimed in the log. */
export function isClaimed(job: PrintJob): boolean {
  return [job, ...job.tickets].some(({ copy }) => copy !== null);
}

/** Reports whether a job is waiting for a clerk's decision. */
export function needsClerk({ state }: Pick<PrintJob, 'state'>): boolean {
  return state === 'failed' || state === 'unknown';
}
