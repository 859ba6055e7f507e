import { z } from 'zod';
import { saleIdSchema } from '../ids';
import { CHECKS_PER_SHIFT_MAX, REFERENCE_LENGTH_MAX, REFERENCED_KINDS } from './bankChecks';
import type { PaymentKind } from './money';

export const MAX_AMOUNT_CENTS = 2_000_000_000;
/** An amount in cents of the site's currency. */
export const centsSchema = z.int().min(0).max(MAX_AMOUNT_CENTS);

/** The check's number, or who is billed. */
export const referenceSchema = z.string().trim().min(1).max(REFERENCE_LENGTH_MAX);
export const referencedPaymentSchema = z.strictObject({ kind: z.enum(REFERENCED_KINDS), reference: referenceSchema });
/** The sales whose checks were ticked off in a drawer. */
export const tickedChecksSchema = z.array(saleIdSchema).max(CHECKS_PER_SHIFT_MAX).readonly();
/** The same in a request, which may name a check by its number instead. */
export const namedChecksSchema = z.array(referenceSchema).max(CHECKS_PER_SHIFT_MAX).readonly();

/** How the customer pays. `given` is the cash that they handed over, and defaults to the exact total. */
export const paymentSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('cash'), given: centsSchema.optional() }),
  z.strictObject({ kind: z.literal('card') }),
  z.strictObject({ kind: z.literal('free') }),
  /** A split payment: the amount in `cash` is paid in cash, and the rest by card. */
  z.strictObject({ kind: z.literal('split'), cash: centsSchema.min(1) }),
  referencedPaymentSchema,
]);
export type Payment = z.infer<typeof paymentSchema>;

/** How a sale was paid. Amounts are in cents. */
export interface PaymentDetails {
  readonly kind: PaymentKind;
  /** The cash that the customer handed over. For a card, a check or an invoice, it is the total. */
  readonly given: number;
  /** Cash returned from the drawer. */
  readonly change: number;
  /** The amount that cash rounding added to the total. It is negative if the total was rounded down. */
  readonly rounding: number;
  /** Set for a check and an invoice. */
  readonly reference?: string | undefined;
}
