import type { LocalizedMessage } from '../i18n/messages';

/**
 * The state of a print job.
 * - queued: it is waiting in this kiosk.
 * - rendering: it is being claimed in the log, or its page is being rendered.
 * - submitted: it has been handed to the spooler, or is about to be.
 * - unknown: the spooler has no record of it, so only a clerk can tell whether it was printed.
 */
export type PrintState = 'queued' | 'rendering' | 'submitted' | 'printing' | 'done' | 'failed' | 'unknown';

/** Why a job failed, waits or is unknown. */
export type PrintReason =
  /** The log refused the claim. The detail says why. */
  | 'refused'
  /** It can't be claimed in the log until there is a majority. */
  | 'no_majority'
  | 'not_rendered'
  | 'not_written'
  /** The spooler or the printer refused it. */
  | 'not_taken'
  /** Cancelled at the spooler or by a clerk. */
  | 'cancelled'
  | 'aborted'
  /** The kiosk stopped before the page was sent. */
  | 'restarted'
  /** The spooler does not know the job's name. */
  | 'vanished'
  /** This system's spooler does not report what becomes of a job. */
  | 'not_told';

/** The states of a printer. `untold` means that the system reports no state, and `none` that no printer has this name. */
export const PRINTER_STATES = ['ready', 'untold', 'out_of_paper', 'stopped', 'unreachable', 'none'] as const;
export type PrinterState = (typeof PRINTER_STATES)[number];

/** `ticket` is 80 x 127 mm, with one job per ticket. `a4` has four tickets on a page. */
export const PAPERS = ['ticket', 'a4'] as const;
export type Paper = (typeof PAPERS)[number];

export interface PrinterView {
  /** Null for "PDF to a folder", which always exists. */
  readonly name: string | null;
  readonly label: string;
  readonly isDefault: boolean;
  readonly state: PrinterState;
  /** The spooler's message; null for none. */
  readonly detail: string | null;
}

/** A kiosk's printer, as the other kiosks see it. */
export interface ChosenPrinter {
  /** Its name on the kiosk's own screen; null for "PDF to a folder". */
  readonly label: string | null;
  readonly state: PrinterState;
}

export interface PrintedTicket {
  readonly event: string;
  readonly number: number;
  /** 0 is the original, n is COPY n; null until it is claimed. */
  readonly copy: number | null;
}

/** A job in the print queue. Its id is also its name at the spooler. */
export interface PrintJobView {
  readonly id: string;
  readonly kind: 'tickets' | 'receipt';
  readonly sale: string;
  /** The clerk in whose name the tickets are claimed. */
  readonly clerk: string;
  /** The tickets of one A4 page or PDF file, or a single ticket on ticket paper. It is empty for a receipt. */
  readonly tickets: readonly PrintedTicket[];
  /** For a receipt: 0 is the original, n is COPY n. */
  readonly copy: number | null;
  /** Null for "PDF to a folder". */
  readonly printer: string | null;
  readonly paper: Paper;
  readonly state: PrintState;
  readonly reason: PrintReason | null;
  /** A message of the kiosk, or text of the spooler or the system; null for none. */
  readonly detail: LocalizedMessage | string | null;
  /** The PDF file, if it was printed to a folder. */
  readonly file: string | null;
  /** ms since 1970, by this kiosk's clock. */
  readonly at: number;
}

/** This kiosk's default printer and paper. They survive a restart. */
export interface PrintChoice {
  readonly printer: string | null;
  readonly paper: Paper;
}

/** A list on the screen has at most this many jobs. Thousands may wait while a printer is off. */
export const JOBS_LISTED_MAX = 50;

/** The print queue and the printers. The version increases with each change. */
export interface PrintQueueView {
  readonly version: number;
  /** The jobs of the sales that a screen can list, and of the latest orders, oldest first. Some of them are done. */
  readonly jobs: readonly PrintJobView[];
  /** The numbers of all jobs that need a clerk or are in progress, including those that are not in `jobs`. */
  readonly needClerk: number;
  readonly inProgress: number;
  /** The number of sales with a job that waits for a majority. */
  readonly blockedSales: number;
  /** "PDF to a folder" comes last. */
  readonly printers: readonly PrinterView[];
  readonly choice: PrintChoice;
}

/** Returns what other kiosks are told about this kiosk's printer. */
export function chosenPrinter({ printers, choice }: PrintQueueView): ChosenPrinter {
  const printer = printers.find(({ name }) => name === choice.printer);
  return { label: choice.printer === null ? null : (printer?.label ?? choice.printer), state: printer?.state ?? 'none' };
}

/**
 * What a clerk can decide about a job: print it again (`copy`), confirm that it was `printed`, or `drop` it and cancel it at the spooler.
 */
export const PRINT_DECISIONS = ['copy', 'printed', 'drop'] as const;
export type PrintDecision = (typeof PRINT_DECISIONS)[number];

/** Reports whether a job may still be printed without a clerk's help. */
export function isInProgress({ state }: Pick<PrintJobView, 'state'>): boolean {
  return state === 'queued' || state === 'rendering' || state === 'submitted' || state === 'printing';
}

/** Reports whether a job is waiting for a clerk's decision. */
export function needsClerk({ state }: Pick<PrintJobView, 'state'>): boolean {
  return state === 'failed' || state === 'unknown';
}
