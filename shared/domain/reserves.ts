import { z } from 'zod';
import { incarnationSchema, type KioskId, kioskIdSchema } from '../ballot';
import { MAX_CAPACITY, MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../constants';
import { clerkSchema, requestIdSchema, reserveIdSchema, saleIdSchema, saleSecretSchema, shiftNumberSchema } from './ids';
import { PAYMENT_KINDS } from './money';
import { centsSchema } from './payment';
import { categorySchema, nameIdSchema } from './site';

/** The maximum number of sales reported in one `settle` command. It keeps the log entry small enough for a slow network. */
export const MAX_SALES_PER_SETTLE = 25;

const ticketNumberSchema = z.int().min(1).max(MAX_CAPACITY);

/** A reserve: ticket numbers lent to one incarnation of a kiosk, which can sell them while offline. See docs/reserves.md. */
export const reserveSchema = z.strictObject({
  id: reserveIdSchema,
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  /** Only version 0.1.0 wrote this field, and nothing reads it. */
  certificate: z.string().max(40).optional(),
  /** When the reserve was lent, in ms since 1970. */
  since: z.int().min(0),
  /** Once a reserve is written off or stolen, the ticket numbers left in it are withheld from sale. */
  state: z.enum(['open', 'written_off', 'stolen']),
  items: z.array(
    z.strictObject({
      event: nameIdSchema,
      /** The lowest number that was lent. */
      first: ticketNumberSchema,
      /** The numbers that are not reported as sold, ascending. */
      tickets: z.array(ticketNumberSchema),
      /** Numbers that may have been recalled and sold in a part of the log that was lost in a recovery. They are never freed. */
      unsure: z.array(ticketNumberSchema),
    }),
  ),
});
export type Reserve = z.infer<typeof reserveSchema>;

/** The print claims and confirmations of a sale. The arrays have one element per ticket, in the order of the sale's items. */
export const printMarksSchema = z.strictObject({
  claims: z.array(z.int().min(0)).max(MAX_TICKETS_PER_BUY),
  confirmed: z.array(z.boolean()).max(MAX_TICKETS_PER_BUY),
  receipts: z.int().min(0),
});
export type PrintMarks = z.infer<typeof printMarksSchema>;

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
  /** How many tickets for the first item's event were left in the reserve after this sale. */
  remaining: z.int().min(0).max(MAX_CAPACITY),
  items: z
    .array(
      z.strictObject({
        event: nameIdSchema,
        category: nameIdSchema,
        price: categorySchema.shape.price,
        tickets: z.array(ticketNumberSchema).min(1).max(MAX_TICKETS_PER_BUY),
      }),
    )
    .min(1)
    .max(MAX_ITEMS_PER_BUY),
  marks: printMarksSchema,
  /**
   * Set if the request had already been sent to the leader when the kiosk sold it offline. If that earlier attempt was committed too,
   * reporting this sale cancels the earlier one.
   */
  gaveUp: z.literal(true).optional(),
  /** Set if the kiosk owns the sale and reports its print claims separately. It is absent before command version 3. */
  own: z.literal(true).optional(),
});
export type ReserveSale = z.infer<typeof reserveSaleSchema>;

/** Reconstructs the items of the buy request from an offline sale. */
export function toBuyItems({ items }: ReserveSale): { event: string; category: string; n: number }[] {
  return items.map(({ event, category, tickets }) => ({ event, category, n: tickets.length }));
}

const sale = saleIdSchema;
const scanSchema = z.strictObject({ kiosk: kioskIdSchema, at: z.int().min(0) });
const scannedFields = { sale, event: nameIdSchema, number: z.int().min(1), scan: scanSchema };

/** A conflict or change that was found when an offline sale or scan was reported. `describeNote` turns it into a message. */
const noteSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('sold_twice'), sale, other: sale, event: nameIdSchema, number: ticketNumberSchema }),
  /**
   * The same request also made the sale `other`. For `replaced`, `other` was an attempt that this kiosk had abandoned, and is now
   * cancelled.
   */
  z.strictObject({ kind: z.enum(['repeated', 'replaced']), sale, other: sale }),
  z.strictObject({ kind: z.enum(['request_cancelled', 'price_changed', 'shift_closed', 'clerk_disabled']), sale }),
  /** `event_lost` means that the event was lost in a recovery, so the sale can't be recorded. */
  z.strictObject({ kind: z.enum(['event_cancelled', 'event_closed', 'event_lost', 'quota_exceeded']), sale, event: nameIdSchema }),
  /** An offline gate admitted a ticket (`scan`) for which the log already has another admission (`otherScan`). */
  z.strictObject({ kind: z.literal('admitted_twice'), ...scannedFields, otherScan: scanSchema }),
  /** An offline gate admitted a ticket that was refunded, or that is invalid for another reason. */
  z.strictObject({ kind: z.literal('admitted_invalid'), ...scannedFields }),
]);
export type Note = z.infer<typeof noteSchema>;

/** The state of the reserves, as stored in a snapshot's header. */
export const reservesSchema = z.strictObject({
  /** All reserves that are not settled, oldest first. */
  all: z.array(reserveSchema),
  /**
   * For each kiosk, its newest reserve, whether settled or not. A kiosk that is being removed gets no new reserve until the log's time
   * reaches `leavingUntil`.
   */
  borrowers: z.array(z.strictObject({ kiosk: kioskIdSchema, newest: reserveIdSchema, leavingUntil: z.int().min(0) })),
  /** The notes that need somebody's attention, each with the log time at which it was raised. */
  alarms: z.array(z.strictObject({ note: noteSchema, at: z.int().min(0) })),
});
export type ReservesState = z.infer<typeof reservesSchema>;

/** Ascending ticket numbers of one event. */
export interface TicketNumbers {
  readonly event: string;
  readonly tickets: readonly number[];
}

/** A reserve as displayed by `show`, `status` and the window. */
export interface ReserveView {
  readonly id: string;
  readonly kiosk: KioskId;
  /** When the reserve was lent, in ms since 1970. */
  readonly since: number;
  /** A reserve is `lost` if its kiosk was removed or has lost its data. Its numbers stay lent until it is written off. */
  readonly state: Reserve['state'] | 'lost';
  readonly items: readonly TicketNumbers[];
}

/** What a kiosk knows of its own reserve and ledger. */
export interface LocalReserveView {
  /** True if the kiosk can't reach a leader and sells from its reserve. */
  readonly alone: boolean;
  /** How many tickets of each event the kiosk can still sell offline. Events without a reserve are omitted. */
  readonly left: readonly { readonly event: string; readonly n: number }[];
  /** The ids of the kiosk's offline sales that are not in the log yet, oldest first. */
  readonly unreported: readonly string[];
  /** How many of the kiosk's offline gate scans are not in the log yet. */
  readonly scans: number;
  /** For each event, the net change that the unreported scans make to the number of people inside. */
  readonly inside: readonly { readonly event: string; readonly n: number }[];
  /** The kiosk's latest report of offline sales to the log, or null if it has made none since it started. */
  readonly reported: { readonly reserve: string; readonly sales: number; readonly notes: readonly Note[] } | null;
}
