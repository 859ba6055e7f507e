import { z } from 'zod';
import { incarnationSchema, kioskIdSchema, slotSchema } from '../ballot';
import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../constants';
import { clerkIdSchema } from '../domain/clerks';
import { clerkSchema, requestIdSchema, reserveIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site';

export const BUY_TIMEOUT_MS = 5_000;
export const CHANGE_TIMEOUT_MS = 30_000;
export const MAX_TIMEOUT_MS = 3_600_000;

/** Fields of every request that is written to the log. */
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
  /** The last applied slot when the request was first made. Retries carry the same value, so that very old requests can be recognized. */
  issued: slotSchema,
  /** When the request was made, in ms since 1970 by the issuing kiosk's clock. Sales reports use the time of the log entry instead. */
  at: z.int().min(0),
  /** The manager who approved the command by entering a PIN. */
  approver: clerkIdSchema.optional(),
};

const anyTicketsSchema = z.array(z.strictObject({ event: nameIdSchema, number: z.int().min(1) })).max(MAX_TICKETS_PER_BUY);
export const ticketsSchema = anyTicketsSchema.min(1);
/** Tickets of one sale, as a request names them. The event may be omitted if only one ticket of the sale has that number. */
export const requestedTicketsSchema = z
  .array(z.strictObject({ event: nameIdSchema.optional(), number: z.int().min(1) }))
  .min(1)
  .max(MAX_TICKETS_PER_BUY);

/** Fields that say what to print: either a list of tickets or the receipt. */
export const printTargetFields = { tickets: anyTicketsSchema, receipt: z.literal(true).optional() };

/** Arguments for zod's `refine` that require either tickets or the receipt, but not both. */
export const ticketsOrReceipt = [
  ({ tickets, receipt }: { readonly tickets: readonly unknown[]; readonly receipt?: true | undefined }) =>
    (receipt === true) === (tickets.length === 0),
  'name tickets, or ask for the receipt',
] as const;

/** The text of a ticket's QR code. */
export const codeSchema = z.string().trim().min(1).max(CODE_LENGTH_MAX);

/** Fields of a command that a kiosk can execute offline and report later. */
export const offlineFields = {
  /**
   * Set if the command reports an action that was executed offline. The value is the id of the client's original request, which differs
   * from the command's own `requestId`. `at` is then the time of the offline execution.
   */
  offline: requestIdSchema.optional(),
};

/** Fields that identify a sale's owner. Only the owner may print its originals or cancel it. See "Printing" in docs/reserves.md. */
export const ownerFields = {
  /**
   * The issuing kiosk's incarnation, which proves that the kiosk owns the sale. A kiosk that may have lost its record of the sale's print
   * claims leaves this field out, so that it can't print a second original.
   */
  incarnation: incarnationSchema.optional(),
};

/** Fields of a command that may need tickets back from the kiosks' reserves, and so may have to recall those reserves. */
export const recallFields = {
  /** The reserves that an earlier attempt failed to recall. This attempt goes ahead without waiting for them. */
  without: z.array(reserveIdSchema).optional(),
};
