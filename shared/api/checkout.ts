import { z } from 'zod';
import { MAX_ITEMS_PER_BUY, MAX_LINE_QUANTITY, MAX_TICKETS_PER_BUY } from '../constants';
import { customerNameSchema } from '../domain/events/events';
import { toPackageId } from '../domain/events/packages';
import { requestIdSchema, saleIdSchema } from '../domain/ids';
import { centsSchema, paymentSchema, referencedPaymentSchema } from '../domain/money/payment';
import { nameIdSchema } from '../domain/site/site';

const cartLineSchema = z.strictObject({
  event: nameIdSchema,
  /** The id of a category, or that of a package after `PACKAGE_PREFIX`. */
  category: z.string().refine((id) => nameIdSchema.safeParse(toPackageId(id) ?? id).success),
  n: z.int().min(1).max(MAX_LINE_QUANTITY),
  /** Set for a large quantity from the keyboard. It may have been meant as a banknote, so it is confirmed before it is sold. */
  isTyped: z.literal(true).optional(),
  /** The unit price quoted to the customer, in cents. */
  price: centsSchema,
  /** For a package: the events that the customer was promised, and how many tickets one package has for each. */
  package: z.strictObject({ events: z.array(nameIdSchema).max(MAX_TICKETS_PER_BUY), perEvent: z.int().min(1) }).optional(),
});
export type CartLine = Readonly<z.infer<typeof cartLineSchema>>;

const orderSchema = z.strictObject({
  items: z.array(cartLineSchema).min(1).max(MAX_ITEMS_PER_BUY),
  payment: paymentSchema,
  /** The total that the customer was quoted, in cents. */
  expects: centsSchema,
  /** The id of the hold (a reservation for a customer) that the tickets are taken from, if any. */
  hold: saleIdSchema.optional(),
  /** Who gets the complimentary tickets, if there are any. */
  guest: customerNameSchema.optional(),
  pickUp: customerNameSchema.optional(),
});
export type Order = Readonly<z.infer<typeof orderSchema>>;

const pendingSaleSchema = z.strictObject({ id: requestIdSchema, order: orderSchema });
/** A sale that has no response yet. Retries use the same request id. */
export type PendingSale = Readonly<z.infer<typeof pendingSaleSchema>>;

const tenderSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('cash'), given: z.int().min(0).nullable() }),
  z.strictObject({ kind: z.literal('card'), cash: z.int().min(0) }),
  referencedPaymentSchema,
]);

const cartSchema = z.array(cartLineSchema).max(MAX_ITEMS_PER_BUY).readonly();

const draftSchema = z.strictObject({
  cart: cartSchema,
  /** The id of the hold (a reservation for a customer) that the cart was filled from, or null. */
  hold: saleIdSchema.nullable(),
  /** How the customer is going to pay. */
  tender: tenderSchema,
  /** The name under which the sale is to be kept for pick-up, if it is. */
  pickUp: customerNameSchema.optional(),
});

export const checkoutStateSchema = draftSchema.extend({
  /** The orders of other customers that are neither sold nor given up, oldest first. */
  waiting: z.array(draftSchema),
  pending: pendingSaleSchema.nullable(),
  /** The id of the last sale, which stays on the screen until the next sale begins. */
  lastSaleId: saleIdSchema.nullable(),
});
/** A window's cart and sale in progress. The main process stores them, so that they survive a page reload or a screen lock. */
export type CheckoutState = Readonly<z.infer<typeof checkoutStateSchema>>;
