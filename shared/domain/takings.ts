// The page loads this file at start-up, so it must not import schemas.
import { type PaymentKind, roundToCoins } from './money';
import type { PaymentDetails } from './payment';

/** Amounts taken in cash and by card, in cents. `cash` includes `rounding`. */
export interface Takings {
  readonly cash: number;
  readonly card: number;
  readonly rounding: number;
}

/** Reports whether all or part of a payment goes through the card terminal. */
export function usesCard(payment: { readonly kind: PaymentKind } | undefined): boolean {
  return payment?.kind === 'card' || payment?.kind === 'split';
}

/** Splits a total in cents into the amounts that were taken in cash and by card. */
export function computeTakings({ kind, given }: Pick<PaymentDetails, 'kind' | 'given'>, total: number, currency: string): Takings {
  if (kind === 'card') return { cash: 0, card: total, rounding: 0 };
  if (kind === 'split' && total > given) return { cash: given, card: total - given, rounding: 0 };
  const cash = roundToCoins(total, currency);
  return { cash, card: 0, rounding: cash - total };
}

/** Divides a payment among the lines of its sale. Cash pays for the first lines, and the first line with a price gets the rounding. */
export function allocatePayment(
  paid: Pick<PaymentDetails, 'kind' | 'given'>,
  lines: readonly { readonly cents: number }[],
  currency: string,
): readonly Takings[] {
  const total = lines.reduce((sum, { cents }) => sum + cents, 0);
  const takings = computeTakings(paid, total, currency);
  const firstPaidIndex = lines.findIndex(({ cents }) => cents > 0);
  let cashLeft = takings.cash - takings.rounding;
  return lines.map(({ cents }, index) => {
    const [cash, rounding] = [Math.min(cents, cashLeft), index === firstPaidIndex ? takings.rounding : 0];
    cashLeft -= cash;
    return { cash: cash + rounding, card: cents - cash, rounding };
  });
}

/**
 * Computes a refund, in cents. `before` and `after` are the total price of the sale's valid tickets before and after the refund. Cash
 * rounding is applied to each total rather than to their difference, so that partial refunds add up to exactly what was paid.
 */
export function computeRefund(paid: Pick<PaymentDetails, 'kind' | 'given'>, before: number, after: number, currency: string): Takings {
  const [original, remaining] = [computeTakings(paid, before, currency), computeTakings(paid, after, currency)];
  return { cash: original.cash - remaining.cash, card: original.card - remaining.card, rounding: original.rounding - remaining.rounding };
}

/** Computes the change and rounding of a payment. `given` is the cash that the customer handed over; amounts are in cents. */
export function computePaymentDetails(kind: PaymentKind, given: number, total: number, currency: string): PaymentDetails {
  const { cash, card, rounding } = computeTakings({ kind, given }, total, currency);
  return { kind, given: kind === 'card' ? card : given, change: kind === 'cash' ? given - cash : 0, rounding };
}
