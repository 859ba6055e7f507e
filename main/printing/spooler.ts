import type { Paper, PrinterView } from '../../shared/api/printing';
import type { LocalizedMessage } from '../../shared/i18n/messages';

/** The state of a job that a spooler knows. */
export type SpooledState =
  | { readonly state: 'submitted' | 'printing' | 'done' }
  | { readonly state: 'failed'; readonly reason: 'cancelled' | 'aborted'; readonly detail: string | null };

export type Submitted =
  | { readonly kind: 'taken' }
  /** Certainly nothing was printed. */
  | { readonly kind: 'refused'; readonly detail: LocalizedMessage | string }
  /** The spooler may have taken it. */
  | { readonly kind: 'unclear' };

export interface Submission {
  /** The job's id in the queue. Spoolers reuse their own job numbers. */
  readonly name: string;
  readonly printer: string;
  readonly paper: Paper;
  /** In the format that this spooler takes: a PDF for CUPS. */
  readonly document: Uint8Array;
}

/** Sends pages to printers: CUPS, or the system's own printing where there is no CUPS. */
export interface Spooler {
  /** Whether it can report the state of a job. If not, the clerk has to say whether each page was printed. */
  readonly follows: boolean;
  /** Returns all printers, or null if the spooler does not respond. */
  printers(): Promise<readonly PrinterView[] | null>;
  submit(job: Submission): Promise<Submitted>;
  /** Returns the state of each named job that the spooler knows, or null if it does not respond. */
  find(printer: string, names: readonly string[]): Promise<ReadonlyMap<string, SpooledState> | null>;
  /** Asks the spooler to cancel a job. `find` reports the outcome. */
  cancel(printer: string, name: string): Promise<void>;
}
