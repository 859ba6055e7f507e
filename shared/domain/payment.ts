import { z } from 'zod';
import type { PaymentKind } from './money';

export const MAX_AMOUNT_CENTS = 2_000_000_000;
/** An amount in cents of the site's currency. */
export const centsSchema = z.int().min(0).max(MAX_AMOUNT_CENTS);

/** How the customer pays. `given` is the cash that they handed over, and defaults to the exact total. */
export const paymentSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('cash'), given: centsSchema.optional() }),
  z.strictObject({ kind: z.literal('card') }),
  z.strictObject({ kind: z.literal('free') }),
  /** A split payment: the amount in `cash` is paid in cash, and the rest by card. */
  z.strictObject({ kind: z.literal('split'), cash: centsSchema.min(1) }),
]);
export type Payment = z.infer<typeof paymentSchema>;

/** How a sale was paid. Amounts are in cents. */
export interface PaymentDetails {
  readonly kind: PaymentKind;
  /** The cash that the customer handed over. For a card payment, it is the amount charged. */
  readonly given: number;
  /** Cash returned from the drawer. */
  readonly change: number;
  /** The amount that cash rounding added to the total. It is negative if the total was rounded down. */
  readonly rounding: number;
}
