import { z } from 'zod';
import type { PaymentKind } from './money';

/** Highest amount of money, in cents. */
export const MAX_AMOUNT_CENTS = 2_000_000_000;
/** An amount in cents of the site's currency. */
export const centsSchema = z.int().min(0).max(MAX_AMOUNT_CENTS);

/** How the customer pays. `given` is the cash that they gave; by default exactly the total. */
export const paymentSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('cash'), given: centsSchema.optional() }),
  z.strictObject({ kind: z.literal('card') }),
  z.strictObject({ kind: z.literal('free') }),
  /** So much in cash, and the rest by card. */
  z.strictObject({ kind: z.literal('split'), cash: centsSchema.min(1) }),
]);
export type Payment = z.infer<typeof paymentSchema>;

/** How a sale was paid. Amounts are in cents. */
export interface Paid {
  readonly kind: PaymentKind;
  /** In cash, also if the rest was paid by card; else by card. */
  readonly given: number;
  /** Cash returned from the drawer. */
  readonly change: number;
  /** What the customer paid more than the total, because small coins don't exist. Negative if it was less. */
  readonly rounding: number;
}
