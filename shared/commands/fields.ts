import { z } from 'zod';
import { incarnationSchema, kioskIdSchema, slotSchema } from '../ballot';
import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../constants';
import { clerkIdSchema } from '../domain/clerks';
import { clerkSchema, requestIdSchema, reserveIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site';

export const DEFAULT_REQUEST_TIMEOUT_MS = 5_000;
export const CHANGE_TIMEOUT_MS = 30_000;
export const MAX_TIMEOUT_MS = 3_600_000;

/** The fields that all state-changing requests have in common. */
export const requestFields = {
  id: requestIdSchema.optional(),
  timeoutMs: z.int().min(1).max(MAX_TIMEOUT_MS).optional(),
  /** The clerk who makes the request. The default is `operator`, the user of the command-line client. */
  clerk: clerkSchema.optional(),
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

const possiblyEmptyTicketsSchema = z.array(z.strictObject({ event: nameIdSchema, number: z.int().min(1) })).max(MAX_TICKETS_PER_BUY);
export const ticketsSchema = possiblyEmptyTicketsSchema.min(1);
/** A request's selection of tickets from one sale. A ticket's event may be omitted if its number is unique within the sale. */
export const requestedTicketsSchema = z
  .array(z.strictObject({ event: nameIdSchema.optional(), number: z.int().min(1) }))
  .min(1)
  .max(MAX_TICKETS_PER_BUY);

/** Fields that say what to print: either a list of tickets or the receipt. */
export const printTargetFields = { tickets: possiblyEmptyTicketsSchema, receipt: z.literal(true).optional() };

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
