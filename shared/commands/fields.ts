import { z } from 'zod';
import { kioskIdSchema, slotSchema } from '../ballot';
import { CODE_LETTERS_MAX, HOLDER_LETTERS_MAX, MAX_TICKETS_PER_BUY, REQUEST_ID } from '../constants';
import { clerkIdSchema } from '../domain/clerks';
import { nameIdSchema } from '../domain/site';

export const BUY_TIMEOUT_MS = 5_000;
export const CHANGE_TIMEOUT_MS = 30_000;
export const MAX_TIMEOUT_MS = 3_600_000;
export const CLERK_MAX = 64;

export const requestIdSchema = z.string().regex(REQUEST_ID, 'must be 1 to 64 of A-Z a-z 0-9 . _ : -');
export type RequestId = string;

const clerkSchema = z.string().min(1).max(CLERK_MAX);

/** Fields of every request that is written to the log. */
export const requestFields = {
  id: requestIdSchema.optional(),
  timeoutMs: z.int().min(1).max(MAX_TIMEOUT_MS).optional(),
  /** By default `operator`, for the command-line client. */
  clerk: clerkSchema.optional(),
};

/** Fields of every command in the log. */
export const commandFields = {
  requestId: requestIdSchema,
  /** The kiosk where it was made. */
  kiosk: kioskIdSchema,
  /** Who made it; `operator` for the command-line client. */
  clerk: clerkSchema,
  /** The last applied slot when the request was first made. Retries keep it, so that very old requests can be recognized. */
  issued: slotSchema,
  /** When the request was made, in ms since 1970 by that kiosk's clock. Reports use the time of the log entry instead. */
  at: z.int().min(0),
  /** The manager who approved it with a PIN. */
  approver: clerkIdSchema.optional(),
};

/** The id of a sale: the slot of its buy and its position in the batch, for example 12.1. */
export const saleIdSchema = z.string().regex(/^[1-9]\d{0,15}\.[1-9]\d{0,15}$/, 'must be a sale as it was answered, for example 12.1');

/** Tickets that are held for somebody. They have no numbers before they are sold. */
export const holdSchema = z.strictObject({
  /** The slot and position of the command that made the hold, as in a sale id. */
  id: saleIdSchema,
  n: z.int().min(1),
  /** The name of the customer who will collect them. */
  for: z.string().trim().min(1).max(HOLDER_LETTERS_MAX),
  /** When unsold tickets return to the pool, as ISO 8601 with offset. */
  until: z.iso.datetime({ offset: true }),
});
export type Hold = z.infer<typeof holdSchema>;

export const anyTicketsSchema = z.array(z.strictObject({ event: nameIdSchema, number: z.int().min(1) })).max(MAX_TICKETS_PER_BUY);
/** At least one ticket. */
export const ticketsSchema = anyTicketsSchema.min(1);

/** Tickets to print, or the receipt instead. */
export const paperFields = { tickets: anyTicketsSchema, receipt: z.literal(true).optional() };

/** Arguments for `refine`, which require either tickets or the receipt, but not both. */
export const namesItsPaper = [
  ({ tickets, receipt }: { readonly tickets: readonly unknown[]; readonly receipt?: true | undefined }) =>
    (receipt === true) === (tickets.length === 0),
  'name tickets, or ask for the receipt',
] as const;

/** Shifts are numbered from 1, in the order of the log. */
export const shiftNumberSchema = z.int().min(1).max(0xffff_ffff);

/**
 * A random number in a buy and in the codes of its tickets. Somebody who steals a kiosk has the key that signs codes, but not the secrets
 * of later sales, and so can't forge their tickets.
 */
export const saleSecretSchema = z.int().min(1).max(0xffff_ffff);

/** The text of a ticket's QR code. */
export const codeSchema = z.string().trim().min(1).max(CODE_LETTERS_MAX);

/** The id of a reserve: the slot of its `lend` and its position in the batch. */
export const reserveIdSchema = z.string().regex(/^[1-9]\d{0,15}\.[1-9]\d{0,2}$/, 'must be a reserve as status lists it, for example 12.1');

/** Fields of a command that may have to recall reserves. */
export const recallFields = {
  /** Reserves that an earlier attempt recalled without success. This attempt does not wait for them. */
  without: z.array(reserveIdSchema).optional(),
};
