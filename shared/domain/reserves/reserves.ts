import { z } from 'zod';
import { incarnationSchema, type KioskId, kioskIdSchema } from '../../ballot';
import { MAX_CAPACITY, MAX_TICKETS_PER_BUY } from '../../constants';
import { clerkSchema, requestIdSchema, reserveIdSchema, saleIdSchema, saleSecretSchema, shiftNumberSchema } from '../ids';
import { PAYMENT_KINDS } from '../money/money';
import { centsSchema, referenceSchema } from '../money/payment';
import { saleExtrasSchema } from '../sales/saleExtras';
import { categorySchema, nameIdSchema } from '../site/site';

/** The maximum number of sales reported in one `settle` command. It keeps the log entry small enough for a slow network. */
export const MAX_SALES_PER_SETTLE = 25;

export const ticketNumberSchema = z.int().min(1).max(MAX_CAPACITY);

/** A reserve: ticket numbers lent to one incarnation of a kiosk, which can sell them while offline. See docs/reserves.md. */
export const reserveSchema = z.strictObject({
  id: reserveIdSchema,
  kiosk: kioskIdSchema,
  incarnation: incarnationSchema,
  /** When the reserve was lent, in ms since 1970. */
  since: z.int().min(0),
  /** Once a reserve is written off or stolen, the ticket numbers left in it are withheld from sale. */
  state: z.enum(['open', 'written_off', 'stolen']),
  items: z.array(
    z.strictObject({
      event: nameIdSchema,
      /** The lowest number that was lent. */
      first: ticketNumberSchema,
      /** The ticket numbers that have not been reported as sold, in ascending order. */
      tickets: z.array(ticketNumberSchema),
    }),
  ),
});
export type Reserve = z.infer<typeof reserveSchema>;

/** Ticket numbers in a row: the first, and how many they are. */
const rangeSchema = z.tuple([z.int().min(1), z.int().min(0)]).readonly();

/** The ticket numbers that one recovery has frozen, because the lost part of the log may have sold them. See docs/reserves.md. */
const frozenReserveSchema = z.strictObject({
  /** It is named after the recovery's slot. */
  id: reserveIdSchema,
  /** The kiosks that the recovery has left behind. Their signatures count for these numbers. */
  kiosks: z.array(kioskIdSchema),
  /** The time of the recovery, in ms since 1970. */
  since: z.int().min(0),
  state: z.enum(['open', 'written_off']),
  items: z.array(
    z.strictObject({
      event: nameIdSchema,
      /** Whether the old log sold the highest free number first. */
      downward: z.boolean(),
      /** The lowest number that was frozen. */
      first: z.int().min(1),
      /** The numbers whose sales have not reached the log, in ascending order. */
      ranges: z.array(rangeSchema),
      /** How far the old log may have got, from the end where it began. The numbers in it that were lent to reserves may be sold too. */
      reach: rangeSchema,
      /**
       * The free numbers that the recovery took, and how many of them were its margin for unknown reserves. A log has it from command
       * version 4 on. It decides nothing, and is stored so that such a log gives the same snapshot in every release.
       */
      origin: z.strictObject({ ranges: z.array(rangeSchema), margin: z.int().min(0) }).optional(),
    }),
  ),
});
export type FrozenReserve = z.infer<typeof frozenReserveSchema>;

/** What has been printed for a sale. Both arrays have one element per ticket, in the order of the sale's items. */
export interface SalePrintState {
  /** How many times each ticket has been claimed for printing. */
  readonly claims: readonly number[];
  /** Whether each ticket has been confirmed as issued. */
  readonly confirmed: readonly boolean[];
  /** How many times the receipt has been claimed for printing. */
  readonly receipts: number;
}

/** A sale that a kiosk made offline, from its reserve. */
export const reserveSaleSchema = z.strictObject({
  /** The sale's id, which is derived from the reserve's id. For example, the first sale of reserve 12.3 is 12.3001. */
  sale: saleIdSchema,
  requestId: requestIdSchema,
  kiosk: kioskIdSchema,
  clerk: clerkSchema,
  /** The time of the sale, in ms since 1970, as estimated by the selling kiosk. */
  at: z.int().min(0),
  /** Set if the kiosk knows that its clock was wrong at the sale, so that `at` comes from another source. */
  wrongClock: z.literal(true).optional(),
  shift: shiftNumberSchema.nullable(),
  secret: saleSecretSchema,
  payment: z.strictObject({
    kind: z.enum(PAYMENT_KINDS),
    given: centsSchema,
    change: centsSchema,
    rounding: z.int(),
    reference: referenceSchema.optional(),
  }),
  ...saleExtrasSchema.shape,
  /** How many tickets for the first item's event were left in the reserve after this sale. */
  remaining: z.int().min(0).max(MAX_CAPACITY),
  items: z
    .array(
      z.strictObject({
        event: nameIdSchema,
        category: nameIdSchema,
        /** The category's name, price and comp flag at the time of the sale. */
        categoryName: categorySchema.shape.name,
        price: categorySchema.shape.price,
        isComp: z.literal(true).optional(),
        tickets: z.array(ticketNumberSchema).min(1).max(MAX_TICKETS_PER_BUY),
      }),
    )
    .min(1)
    // A package can have a line for each of its tickets.
    .max(MAX_TICKETS_PER_BUY),
  /**
   * Whether each ticket has been confirmed as issued, in the order of the items. It is set only if the sale is imported from a ledger or
   * a backup. Otherwise the selling kiosk reports what it prints in separate commands.
   */
  confirmed: z.array(z.boolean()).max(MAX_TICKETS_PER_BUY).optional(),
  /**
   * Set if the kiosk first sent the request to the leader, gave up waiting, and then sold offline. If the first attempt turns out to have
   * been committed, reporting this offline sale cancels the earlier sale.
   */
  gaveUp: z.literal(true).optional(),
});
export type ReserveSale = z.infer<typeof reserveSaleSchema>;

/** Reports whether a kiosk can make a sale: it has at most MAX_TICKETS_PER_BUY tickets, and none of them twice. The log's schema does not ask. */
export function isPossibleSale({ items }: { readonly items: readonly TicketNumbers[] }): boolean {
  const tickets = items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => `${event} ${number}`));
  return tickets.length <= MAX_TICKETS_PER_BUY && new Set(tickets).size === tickets.length;
}

/** An offline sale as a file may bring it into the log. */
export const possibleSaleSchema = reserveSaleSchema.refine(
  isPossibleSale,
  `a sale has at most ${MAX_TICKETS_PER_BUY} tickets, and none twice`,
);

/** Reconstructs the items of the buy request from an offline sale. */
export function toBuyItems({ items }: ReserveSale): { event: string; category: string; n: number }[] {
  return items.map(({ event, category, tickets }) => ({ event, category, n: tickets.length }));
}

/** The id under which a sale is recorded. Its position may have ten more digits than the one on its tickets; see `deriveRecordedId`. */
const sale = z.string();
const scanSchema = z.strictObject({ kiosk: kioskIdSchema, at: z.int().min(0) });
/** A scan is of a ticket of a `sale`, or of a code of a `list`. */
const scannedFields = { sale: sale.optional(), list: z.string().optional(), event: nameIdSchema, number: z.int().min(1), scan: scanSchema };

/** A conflict or change found while recording an offline sale or scan in the log. `describeReconciliationNote` turns it into a message. */
const reconciliationNoteSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('sold_twice'), sale, other: sale, event: nameIdSchema, number: ticketNumberSchema }),
  /**
   * One request resulted in two sales, `sale` and `other`. With `repeated`, both stay valid. With `replaced`, `other` was an attempt that
   * the kiosk had abandoned, and it is now cancelled.
   */
  z.strictObject({ kind: z.enum(['repeated', 'replaced']), sale, other: sale }),
  z.strictObject({ kind: z.enum(['request_cancelled', 'price_changed', 'shift_closed', 'clerk_disabled', 'clock_wrong']), sale }),
  /** `event_lost` means that the log lacks the event, for example after a recovery, so the sale can't be recorded. */
  z.strictObject({ kind: z.enum(['event_cancelled', 'event_closed', 'event_lost', 'quota_exceeded']), sale, event: nameIdSchema }),
  /** The sale's tickets were written off, and have since been held for customers, or removed by lowering the capacity. */
  z.strictObject({ kind: z.enum(['holds_short', 'capacity_raised']), sale, event: nameIdSchema }),
  /** An offline gate admitted a ticket (`scan`) for which the log already has another admission (`otherScan`). */
  z.strictObject({ kind: z.literal('admitted_twice'), ...scannedFields, otherScan: scanSchema }),
  /** An offline gate admitted a ticket that was refunded, or that is invalid for another reason. */
  z.strictObject({ kind: z.literal('admitted_invalid'), ...scannedFields }),
]);
export type ReconciliationNote = z.infer<typeof reconciliationNoteSchema>;

/** The state of the reserves, as stored in a snapshot's header. */
export const reservesSchema = z.strictObject({
  /** All reserves that are not settled, oldest first. */
  all: z.array(reserveSchema),
  /** What each recovery has frozen, oldest first. */
  heldBack: z.array(frozenReserveSchema),
  /**
   * One record per kiosk that has borrowed tickets. `newest` is the id of its newest reserve, which might already be settled. A kiosk that
   * is being removed gets no new reserves until the log time `leavingUntil`.
   */
  borrowers: z.array(z.strictObject({ kiosk: kioskIdSchema, newest: reserveIdSchema, leavingUntil: z.int().min(0) })),
  /** The notes that need a manager's attention. `at` is the log time at which the alarm was raised. */
  alarms: z.array(z.strictObject({ note: reconciliationNoteSchema, at: z.int().min(0) })),
  /** The time to which the log was last set back. */
  setBackTo: z.int().min(0).optional(),
});
export type ReservesState = z.infer<typeof reservesSchema>;

/** A list of ticket numbers for one event, in ascending order. */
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
  /** Set if its kiosk has started over, and all its sales are entered. The numbers are then unsold, unless its data were a copy. */
  readonly isHandedIn?: true;
  readonly items: readonly TicketNumbers[];
}

/** The numbers that a recovery has frozen, as displayed by `show`, `status` and the window. */
export interface FrozenView extends Pick<FrozenReserve, 'id' | 'since' | 'state'> {
  /** Set if every other kiosk from before the recovery has handed in, even a stolen one; see `ReserveView`. */
  readonly isHandedIn?: true;
  /** For each event, `n` numbers from `first` to `last`, with any gaps. If `downward` is true, the old log sold `last` first. */
  readonly items: readonly {
    readonly event: string;
    readonly n: number;
    readonly first: number;
    readonly last: number;
    readonly downward: boolean;
  }[];
}

/** A kiosk's view of its own reserve, and of its offline sales and scans. */
export interface LocalReserveView {
  /** True if the kiosk can't reach a leader and is selling from its reserve. */
  readonly alone: boolean;
  /** How many tickets of each event the kiosk can still sell offline. Events without a reserve are omitted. */
  readonly left: readonly { readonly event: string; readonly n: number }[];
  /** The ids of the kiosk's offline sales that are not in the log yet, oldest first. */
  readonly unreported: readonly string[];
  /** How many of the kiosk's offline gate scans are not in the log yet. */
  readonly scans: number;
  /** For each event, the unreported check-ins minus the unreported check-outs. */
  readonly inside: readonly { readonly event: string; readonly n: number }[];
  /** The kiosk's latest report of offline sales to the log, or null if it has made none since it started. */
  readonly reported: { readonly reserve: string; readonly sales: number; readonly notes: readonly ReconciliationNote[] } | null;
}
