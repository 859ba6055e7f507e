import { z } from 'zod';
import { incarnationSchema, type KioskId, kioskIdSchema } from '../ballot';
import { MAX_CAPACITY, MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../constants';
import { clerkSchema, requestIdSchema, reserveIdSchema, saleIdSchema, saleSecretSchema, shiftNumberSchema } from './ids';
import { PAYMENT_KINDS } from './money';
import { centsSchema } from './payment';
import { categorySchema, nameIdSchema } from './site';

/** The maximum number of sales in one `settle`, so that an entry stays small on a slow network. */
export const REPORTED_MAX = 25;

const numberSchema = z.int().min(1).max(MAX_CAPACITY);

/** Ticket numbers that the log has lent to one incarnation of a kiosk. See docs/reserves.md. */
export const reserveSchema = z.strictObject({
  id: reserveIdSchema,
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  /** Serial number of the kiosk's certificate. If it is revoked, the reserve counts as stolen. */
  certificate: z.string().max(40),
  /** When it was lent, in ms since 1970. */
  since: z.int().min(0),
  /** The numbers of a reserve that is not open are held back. */
  state: z.enum(['open', 'written_off', 'stolen']),
  items: z.array(
    z.strictObject({
      event: nameIdSchema,
      /** The lowest number that was lent. */
      first: numberSchema,
      /** The numbers that are not reported as sold, ascending. */
      tickets: z.array(numberSchema),
      /** Numbers that may have been taken back and sold in a part of the log that a recovery lost. They are never freed. */
      unsure: z.array(numberSchema),
    }),
  ),
});
export type Reserve = z.infer<typeof reserveSchema>;

/** The print claims and confirmations of a sale. Tickets are in the order of its items. */
export const marksSchema = z.strictObject({
  claims: z.array(z.int().min(0)).max(MAX_TICKETS_PER_BUY),
  confirmed: z.array(z.boolean()).max(MAX_TICKETS_PER_BUY),
  receipts: z.int().min(0),
});
export type PrintMarks = z.infer<typeof marksSchema>;

/** A sale that a kiosk made offline, from its reserve. */
export const reserveSaleSchema = z.strictObject({
  /** The sale's id, which is derived from the reserve's id. For example, the first sale of reserve 12.3 is 12.3001. */
  sale: saleIdSchema,
  requestId: requestIdSchema,
  kiosk: kioskIdSchema,
  clerk: clerkSchema,
  /** The time of the sale in ms since 1970, by that kiosk's best estimate. */
  at: z.int().min(0),
  shift: shiftNumberSchema.nullable(),
  secret: saleSecretSchema,
  payment: z.strictObject({ kind: z.enum(PAYMENT_KINDS), given: centsSchema, change: centsSchema, rounding: z.int() }),
  /** Tickets of the first item's event that were left in the reserve. */
  remaining: z.int().min(0).max(MAX_CAPACITY),
  items: z
    .array(
      z.strictObject({
        event: nameIdSchema,
        category: nameIdSchema,
        price: categorySchema.shape.price,
        tickets: z.array(numberSchema).min(1).max(MAX_TICKETS_PER_BUY),
      }),
    )
    .min(1)
    .max(MAX_ITEMS_PER_BUY),
  marks: marksSchema,
  /** Set if the request had already been sent when the kiosk went offline. If that attempt was chosen, the report cancels it. */
  gaveUp: z.literal(true).optional(),
  /** The kiosk owns the sale, and reports its print claims separately. Absent before version 3. */
  own: z.literal(true).optional(),
});
export type ReserveSale = z.infer<typeof reserveSaleSchema>;

/** Reconstructs the items of the buy request from an offline sale. */
export function askedItems({ items }: ReserveSale): { event: string; category: string; n: number }[] {
  return items.map(({ event, category, tickets }) => ({ event, category, n: tickets.length }));
}

const sale = saleIdSchema;
const scanSchema = z.strictObject({ kiosk: kioskIdSchema, at: z.int().min(0) });
const scannedFields = { sale, event: nameIdSchema, number: z.int().min(1), scan: scanSchema };

/** A conflict or change that was found when an offline sale or scan was reported. `describeNote` makes a message of it. */
const noteSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('sold_twice'), sale, other: sale, event: nameIdSchema, number: numberSchema }),
  /** The same request also made another sale. `replaced` means that the other was this kiosk's abandoned attempt, and is now cancelled. */
  z.strictObject({ kind: z.enum(['repeated', 'replaced']), sale, other: sale }),
  z.strictObject({ kind: z.enum(['request_cancelled', 'price_changed', 'shift_closed', 'clerk_disabled']), sale }),
  /** `event_lost` means that a recovery has lost the event, so the sale can't be recorded. */
  z.strictObject({ kind: z.enum(['event_cancelled', 'event_closed', 'event_lost', 'quota_exceeded']), sale, event: nameIdSchema }),
  /** An offline gate admitted a ticket with `scan`, although the log has admitted it with `otherScan`. */
  z.strictObject({ kind: z.literal('admitted_twice'), ...scannedFields, otherScan: scanSchema }),
  /** An offline gate admitted a ticket that was refunded, or that is invalid for another reason. */
  z.strictObject({ kind: z.literal('admitted_invalid'), ...scannedFields }),
]);
export type Note = z.infer<typeof noteSchema>;

/** The state of the reserves, as stored in a snapshot's header. */
export const reservesSchema = z.strictObject({
  /** All reserves that are not settled, oldest first. */
  all: z.array(reserveSchema),
  /** Each kiosk's newest reserve, settled or not. A kiosk that is being removed gets none before `leavingUntil`, by the log's time. */
  borrowers: z.array(z.strictObject({ kiosk: kioskIdSchema, newest: reserveIdSchema, leavingUntil: z.int().min(0) })),
  /** The notes that somebody has to act on, with the log's time. */
  alarms: z.array(z.strictObject({ note: noteSchema, at: z.int().min(0) })),
});
export type ReservesState = z.infer<typeof reservesSchema>;

/** Ascending ticket numbers of one event. */
export interface Numbers {
  readonly event: string;
  readonly tickets: readonly number[];
}

/** A reserve for `show`, `status` and the window. */
export interface ReserveView {
  readonly id: string;
  readonly kiosk: KioskId;
  /** ms since 1970. */
  readonly since: number;
  /** A reserve is `lost` if its kiosk was removed or has lost its data. Its numbers stay lent until it is written off. */
  readonly state: Reserve['state'] | 'lost';
  readonly items: readonly Numbers[];
}

/** What a kiosk knows of its own reserve and ledger. */
export interface OwnReserve {
  /** True if the kiosk can't reach a leader and sells from its reserve. */
  readonly alone: boolean;
  /** How many tickets of each event it can still sell offline. An event without a reserve is absent. */
  readonly left: readonly { readonly event: string; readonly n: number }[];
  /** Its sales that the log does not have yet, oldest first. */
  readonly unreported: readonly string[];
  /** How many scans at its gate the log does not have yet. */
  readonly scans: number;
  /** Its last report since it started; null for none. */
  readonly reported: { readonly reserve: string; readonly sales: number; readonly notes: readonly Note[] } | null;
}
