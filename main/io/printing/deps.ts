import { NO_SALE, type PrintJob } from '../../../shared/api/printing';
import type { Response } from '../../../shared/api/responses';
import type { SaleView } from '../../../shared/api/service';
import type { ConfirmRequest } from '../../../shared/commands/sales/confirm.format';
import type { PrintRequest } from '../../../shared/commands/sales/print.format';
import type { Paper, SheetFormat } from '../../../shared/domain/sales/paper';
import type { TicketRef } from './jobs';
import type { Slip } from './slip';
import type { Printout, Spooler } from './spooler';
import type { SavedQueue } from './store';

export interface QueueDeps {
  readonly kiosk: number;
  /** The demo starts with the PDF folder, even if the system has a default printer. */
  readonly isDemo?: boolean | undefined;
  readonly savedQueue: SavedQueue;
  /** The output folder of the "PDF to a folder" printer. */
  readonly ticketFolder: string;
  /** The operating system's spooler. It handles all printers except receipt printers. */
  readonly spooler: Spooler;
  readonly receiptSpooler: Spooler;
  /** Looks up a sale. Returns null if this kiosk does not know it yet. */
  readonly findSale: (id: string) => SaleView | null;
  /** Whether this kiosk is cancelling the sale with this request id. If so, the queue does not claim the sale's tickets. */
  readonly isBeingCancelled: (requestId: string) => boolean;
  readonly isOffline: () => boolean;
  /** Whether this kiosk can claim a sale's tickets for printing even while it is offline. */
  readonly canPrintOffline: (sale: string) => boolean;
  readonly execute: (request: PrintRequest | ConfirmRequest) => Promise<Response>;
  /**
   * Renders a job in the format that its printer's spooler needs, or as a PDF if it goes to the PDF folder. On failure, it rejects with a
   * message for the clerk.
   * @param sheet the size of the printer's sheets, if it is known
   */
  readonly render: (job: PrintJob, subject: SaleView | Slip, sheet?: SheetFormat) => Promise<Printout>;
  readonly log: (line: string) => void;
  /** The delay before printers and saved jobs are first polled, which lets the kiosk finish starting. */
  readonly firstPollMs?: number;
}

/**
 * Reports whether printing a sale has to wait for the network. An offline kiosk can claim and confirm only the sales that it has made. It does
 * not attempt other sales, because each failed attempt would delay the next customer's tickets.
 */
export function mustWaitForNetwork(deps: Pick<QueueDeps, 'canPrintOffline' | 'isOffline'>, sale: string): boolean {
  return sale !== NO_SALE && deps.isOffline() && !deps.canPrintOffline(sale);
}

/** A request to print a sale's tickets or its receipt. */
export interface PrintOrder {
  readonly sale: SaleView;
  readonly clerk: string;
  /** The tickets to print. By default, all tickets of the sale are printed. */
  readonly tickets?: readonly TicketRef[] | undefined;
  readonly receipt?: boolean | undefined;
  /** Set if the clerk hands the tickets over at will-call; see `planHandOver`. */
  readonly handOver?: boolean | undefined;
  /** For the rest of a sale: `PickUpRest.after`, as the clerk has seen it. */
  readonly after?: number | undefined;
  /** Whether to skip tickets that are already queued but not yet claimed. Otherwise such a ticket makes the whole order fail. */
  readonly skipQueued?: boolean;
  readonly printer: string | null;
  readonly paper: Paper;
}
