import type { PrinterView } from '../../../shared/api/printing';
import type { PageSize } from '../../../shared/domain/sales/paper';
import type { LocalizedMessage } from '../../../shared/i18n/messages';

export type SpooledState =
  /** `unknown` means that a receipt printer was sent the page, but did not confirm it. */
  | { readonly state: 'submitted' | 'printing' | 'unknown' }
  /** `isProven` is set only if the printer itself has confirmed the page. */
  | { readonly state: 'done'; readonly isProven?: true }
  /** `unknown` means that the job is stuck, and that the spooler has not confirmed its cancellation. */
  | { readonly state: 'failed' | 'unknown'; readonly reason: 'cancelled' | 'aborted' | 'not_sent'; readonly detail: string | null };

export type SubmitResult =
  | { readonly kind: 'accepted' }
  /** The spooler rejected the job, so nothing was printed. */
  | { readonly kind: 'refused'; readonly detail: LocalizedMessage | string }
  /** It is unknown whether the spooler accepted the job. */
  | { readonly kind: 'unknown' };

/** A document that is ready for a printer. */
export interface Printout {
  /** The document in the spooler's own format, which is PDF for CUPS and a bitmap for receipt printers. */
  readonly document: Uint8Array;
  /** The page size. On a roll, the width is the printable width, and the height is the length of the content. */
  readonly size: PageSize;
}

export interface Submission extends Printout {
  /** Our print queue's id for the job. It serves as the job's name, because spoolers reuse their job numbers. */
  readonly name: string;
  readonly printer: string;
}

/** Sends pages to printers. There are three implementations: for CUPS, for Windows, and for ESC/POS receipt printers. */
export interface Spooler {
  /** Whether the spooler can report the state of a job. If not, the clerk has to say whether each page was printed. */
  readonly tracksJobs: boolean;
  /** Returns all printers, or null if the spooler does not respond. */
  printers(): Promise<readonly PrinterView[] | null>;
  submit(job: Submission): Promise<SubmitResult>;
  /** Returns the state of each named job that the spooler knows, or null if it does not respond. */
  find(printer: string, names: readonly string[]): Promise<ReadonlyMap<string, SpooledState> | null>;
  /** Asks the spooler to cancel a job. `find` reports the outcome. */
  cancel(printer: string, name: string): Promise<void>;
}
