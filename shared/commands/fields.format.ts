import { z } from 'zod';
import { incarnationSchema, kioskIdSchema, slotSchema } from '../ballot';
import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY, SLOT_MAX } from '../constants';
import { clerkIdSchema } from '../domain/clerks/clerks';
import { clerkSchema, newClerkSchema, requestIdSchema, reserveIdSchema } from '../domain/ids';
import { ticketNumberSchema } from '../domain/reserves/reserves';
import { nameIdSchema } from '../domain/site/site';

export const DEFAULT_REQUEST_TIMEOUT_MS = 5_000;
export const CHANGE_TIMEOUT_MS = 30_000;
export const MAX_TIMEOUT_MS = 3_600_000;

/** The fields that all state-changing requests have in common. */
export const requestFields = {
  id: requestIdSchema.optional(),
  timeoutMs: z.int().min(1).max(MAX_TIMEOUT_MS).optional(),
  /** The clerk who makes the request. The default is `operator`, the user of the command-line client. */
  clerk: newClerkSchema.optional(),
};

/** Fields of every command in the log. */
export const commandFields = {
  requestId: requestIdSchema,
  /** The kiosk that issued the command. */
  kiosk: kioskIdSchema,
  /** The clerk who issued the command, or `operator` for the command-line client. */
  clerk: clerkSchema,
  /**
   * The issuing kiosk's last applied slot when the request was first made. Retries keep this value, which lets the state machine refuse a
   * request that is too old to be checked for duplicates.
   */
  issued: slotSchema,
  /** When the request was made, in ms since 1970 by the issuing kiosk's clock. Sales reports use the time of the log entry instead. */
  at: z.int().min(0),
  /** The manager who approved the command by entering a PIN. */
  approver: clerkIdSchema.optional(),
};

/** The log takes any ticket number, and refuses the command if no ticket has it. A request names only those that can exist. */
const loggedTicketSchema = z.strictObject({ event: nameIdSchema, number: z.int().min(1) });
const ticketSchema = loggedTicketSchema.extend({ number: ticketNumberSchema });
const listTickets = <Ticket extends z.ZodType>(ticket: Ticket) => z.array(ticket).max(MAX_TICKETS_PER_BUY);

export const loggedTicketsSchema = listTickets(loggedTicketSchema).min(1);
export const ticketsSchema = listTickets(ticketSchema).min(1);
/** A request's selection of tickets from one sale. A ticket's event may be omitted if its number is unique within the sale. */
export const requestedTicketsSchema = listTickets(ticketSchema.partial({ event: true })).min(1);

/** Fields that say what to print: either a list of tickets or the receipt. */
export const printTargetFields = { tickets: listTickets(ticketSchema), receipt: z.literal(true).optional() };
export const loggedPrintTargetFields = { ...printTargetFields, tickets: listTickets(loggedTicketSchema) };

/** A slot, or another count of what has happened, in a request or an import. */
export const countSchema = z.int().min(0).max(SLOT_MAX);

/** Arguments for zod's `refine` that require either tickets or the receipt, but not both. */
export const ticketsOrReceiptRefinement = [
  ({ tickets, receipt }: { readonly tickets: readonly unknown[]; readonly receipt?: true | undefined }) =>
    (receipt === true) === (tickets.length === 0),
  'name tickets, or ask for the receipt',
] as const;

/** The text of a ticket's QR code. */
export const codeSchema = z.string().trim().min(1).max(CODE_LENGTH_MAX);

/** Fields of a command that a kiosk can execute offline and report later. */
export const offlineFields = {
  /**
   * Set if the command reports an action that was already executed offline. The value is the id of the original request; the report has a
   * `requestId` of its own. In such a command, `at` is the time of the offline action.
   */
  offline: requestIdSchema.optional(),
  /** The kiosk that took this command from the ledger of the lost kiosk that made it. */
  importedBy: kioskIdSchema.optional(),
};

/**
 * Fields of a command that depends on which kiosk owns the sale. Only the owner may print the original tickets or cancel the sale. See
 * "Printing" in docs/reserves.md.
 */
export const ownerFields = {
  /**
   * The issuing kiosk's incarnation, which is compared with that of the sale's owner. A kiosk omits this field if it might have lost its
   * print records. It is then granted only copies, so it can't print an original twice.
   */
  incarnation: incarnationSchema.optional(),
};

/** Fields of a command that may have to recall the kiosks' reserves, because it needs tickets that are lent to them. */
export const recallFields = {
  /** The reserves that an earlier attempt failed to recall. This attempt goes ahead without waiting for them. */
  without: z.array(reserveIdSchema).optional(),
};
