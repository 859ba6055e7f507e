import { z } from 'zod';
import { MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../../domain/events/events';
import { getLinesVersion } from '../../domain/events/packagePrices';
import { namesakeFields, type SoldPackage } from '../../domain/events/packageSpec';
import { saleIdSchema, saleSecretSchema, shiftNumberSchema } from '../../domain/ids';
import { getPaymentVersion } from '../../domain/money/bankChecks';
import { centsSchema, type PaymentDetails, paymentSchema } from '../../domain/money/payment';
import { needsManager } from '../../domain/money/paymentKinds';
import { type SoldItem, withTicketNumbers } from '../../domain/sales/sales';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, countSchema, recallFields, requestFields } from '../fields.format';

const opSchema = z.literal('buy');
const quantitySchema = z.int().min(1).max(MAX_TICKETS_PER_BUY);
/**
 * An order of `n` packages. `event` says which event a package for any one event is for. It defaults to that of the hold, or else to the
 * next event on sale. A package that lists its events must still have `event` among them.
 */
const packageOrderSchema = z.strictObject({ package: nameIdSchema, n: quantitySchema, event: nameIdSchema.optional() });
const optionalFields = {
  packages: z.array(packageOrderSchema).min(1).max(MAX_ITEMS_PER_BUY).optional(),
  /** How many tickets the customer was promised. If a package has since lost an event or was changed, nothing is sold. */
  expectsTickets: z.int().min(1).optional(),
  /** How the customer pays. The default is the exact amount in cash, or `free` if the total is 0. */
  payment: paymentSchema.optional(),
  /** The total in cents that the customer was quoted. If the price has changed, nothing is sold. */
  expects: centsSchema.optional(),
  /** The hold to sell from. If more tickets are requested than the hold contains, the rest come from the event's general pool. */
  hold: saleIdSchema.optional(),
  /** Who gets the complimentary tickets. A sale that has any needs this name, and only a manager may give it. */
  guest: customerNameSchema.optional(),
  /** Keeps the sale for pick-up under this name. It then has no owner, and is printed only when it is handed over. */
  pickUp: customerNameSchema.optional(),
};

const hasLines = [
  ({ items, packages = [] }: { readonly items: readonly unknown[]; readonly packages?: readonly unknown[] | undefined }) =>
    items.length + packages.length > 0,
  'name tickets or packages',
] as const;

/** A request for `n` tickets. `event` defaults to the next event on sale, even if it is sold out, and `category` to its first one. */
const requestedItemSchema = z.strictObject({ n: quantitySchema, event: nameIdSchema.optional(), category: nameIdSchema.optional() });
const requestSchema = z
  .strictObject({
    op: opSchema,
    items: z
      .array(requestedItemSchema)
      .max(MAX_ITEMS_PER_BUY)
      .refine((items) => countTickets(items) <= MAX_TICKETS_PER_BUY, `take at most ${MAX_TICKETS_PER_BUY} tickets in all`),
    ...optionalFields,
    expectsTickets: countSchema.min(1).optional(),
    /** Set if an attempt with this id was made before. A kiosk that is cut off then does not sell from its reserve. */
    isRepeat: z.literal(true).optional(),
    ...requestFields,
  })
  .refine(...hasLines);

const itemSchema = z.strictObject({ event: nameIdSchema, category: nameIdSchema, n: quantitySchema });
const commandSchema = z
  .strictObject({
    op: opSchema,
    ...commandFields,
    ...recallFields,
    items: z.array(itemSchema).max(MAX_ITEMS_PER_BUY),
    ...optionalFields,
    ...namesakeFields,
    /** Whose guest `guest` is, as a pass list says. */
    host: customerNameSchema.optional(),
    /** Set if the kiosk asks for the card once the sale is made. */
    unapproved: z.literal(true).optional(),
    /** The secret that is embedded in the sale's ticket codes. If it is absent, none of the sale's codes is valid. */
    secret: saleSecretSchema.optional(),
    /** The shift whose drawer gets the money. */
    shift: shiftNumberSchema.optional(),
    /**
     * Set if the selling kiosk owns the sale. No other kiosk may then print the original tickets or cancel the sale. See "Printing" in
     * docs/reserves.md.
     */
    own: z.literal(true).optional(),
  })
  .refine(...hasLines);

export type BuyItem = z.infer<typeof itemSchema>;
export type PackageOrder = z.infer<typeof packageOrderSchema>;
export type BuyRequest = z.infer<typeof requestSchema>;
export type BuyCommand = z.infer<typeof commandSchema>;
export interface BuyResult extends AppliedResult<'buy'> {
  readonly sale: string;
  readonly items: readonly SoldItem[];
  /** The packages that the first of the items belong to. Omitted if there are none. */
  readonly packages?: readonly SoldPackage[];
  /** The name under which the sale is kept for pick-up, if it is. */
  readonly pickUp?: string;
  /** The total price in cents. */
  readonly total: number;
  readonly payment: PaymentDetails;
  /** The shift in which the sale was made, or null if there was none. */
  readonly shift: number | null;
  /** How many tickets are left for the event. If the sale covers several events, this refers to the first. */
  readonly remaining: number;
  /** Set if the sale has since been voided, so its tickets are no longer valid. */
  readonly voided?: true;
  /**
   * Set if the sale was made offline and is not in the log yet. `remaining` then counts only the tickets in this kiosk's reserve, and
   * `slot` is the slot in which that reserve was lent.
   */
  readonly unreported?: true;
}
export interface BuyResponse extends ResponseTo<BuyResult> {
  /** The event of the first item. */
  readonly event: string;
  /** The numbers of all tickets sold, in the order of the items. */
  readonly tickets: readonly number[];
}

export const buy = {
  op: 'buy',
  permission: ({ guest, payment }: BuyRequest) => (guest === undefined && !needsManager(payment) ? 'sell' : 'clerks'),
  refusalPhrase: 'sold',
  getMinVersion: ({ namesakes, pickUp, host, payment, unapproved }: BuyCommand) =>
    Math.max(
      namesakes === undefined ? 1 : FEATURES.namesakes,
      getLinesVersion(namesakes),
      (pickUp ?? host) === undefined ? 1 : FEATURES.pickUps,
      getPaymentVersion(payment),
      unapproved ? FEATURES.approvals : 1,
    ),
  requestSchema,
  commandSchema,
  response: declareResponse<BuyResponse>(),
  logView: defineLogView({
    command: ({ items, packages, own, guest, host, pickUp }: BuyCommand) => ({
      n: countTickets(items),
      event: (items[0] ?? packages![0]!).event,
      items,
      ...(packages && { packages }),
      ...(own && { own }),
      ...(guest !== undefined && { guest }),
      ...(host !== undefined && { host }),
      ...(pickUp !== undefined && { pickUp }),
    }),
    result: ({ sale, items, packages, total, payment, shift }: BuyResult) => ({
      sale,
      ...withTicketNumbers(items),
      ...(packages && { packages }),
      total,
      payment,
      shift,
    }),
  }),
} as const satisfies LoggedDefinition;

export function countTickets(items: readonly { readonly n: number }[]): number {
  return items.reduce((sum, { n }) => sum + n, 0);
}
