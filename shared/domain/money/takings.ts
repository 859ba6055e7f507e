// The page loads this file at start-up, so it must not import schemas.
import { type PaymentKind, roundToCoins } from './money';
import type { PaymentDetails } from './payment';
import { hasCash, isAllCash, isFree, PAYMENT_RULES } from './paymentKinds';

/** The ways in which money comes in. Only `cash` is cash, and only `card` goes through the terminal. */
export const TENDERS = ['cash', 'card', 'check', 'invoice'] as const;
export type TenderKind = (typeof TENDERS)[number];

/** The amounts that were taken in each way, in cents. `cash` includes `rounding`. */
export type Takings = Readonly<Record<TenderKind | 'rounding', number>>;

export const NO_TAKINGS: Takings = { cash: 0, card: 0, check: 0, invoice: 0, rounding: 0 };

export function addTakings(a: Takings, b: Takings, sign: 1 | -1 = 1): Takings {
  return {
    cash: a.cash + sign * b.cash,
    card: a.card + sign * b.card,
    check: a.check + sign * b.check,
    invoice: a.invoice + sign * b.invoice,
    rounding: a.rounding + sign * b.rounding,
  };
}

/** Returns the price of the tickets that some takings have paid for. */
export function sumPrice(takings: Takings): number {
  return TENDERS.reduce((sum, tender) => sum + takings[tender], 0) - takings.rounding;
}

/** Returns all the money of some takings. */
export function sumMoney(takings: Takings): number {
  return sumPrice(takings) + takings.rounding;
}

/** Reports whether all or part of a payment goes through the card terminal. */
export function usesCard(payment: { readonly kind: PaymentKind } | undefined): boolean {
  return payment !== undefined && PAYMENT_RULES[payment.kind].rest === 'card';
}

/** Reports whether a sale was made for a card, even if it was then paid in another way. */
export function wasCardSale(sale: {
  readonly payment: PaymentDetails;
  readonly corrections?: readonly { readonly from: PaymentKind }[];
}): boolean {
  const first = sale.corrections?.[0];
  return usesCard(sale.payment) || usesCard(first && { kind: first.from });
}

/** Splits a total in cents into the amounts that were taken in each way. */
export function computeTakings({ kind, given }: Pick<PaymentDetails, 'kind' | 'given'>, total: number, currency: string): Takings {
  const tender = PAYMENT_RULES[kind].rest;
  if (tender !== null && !hasCash({ kind })) return { ...NO_TAKINGS, [tender]: total };
  if (tender !== null && total > given) return { ...NO_TAKINGS, cash: given, [tender]: total - given };
  const cash = roundToCoins(total, currency);
  return { ...NO_TAKINGS, cash, rounding: cash - total };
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
  const tender = PAYMENT_RULES[paid.kind].rest;
  let cashLeft = takings.cash - takings.rounding;
  return lines.map(({ cents }, index) => {
    const [cash, rounding] = [Math.min(cents, cashLeft), index === firstPaidIndex ? takings.rounding : 0];
    cashLeft -= cash;
    const line = { ...NO_TAKINGS, cash: cash + rounding, rounding };
    if (tender !== null) line[tender] = cents - cash;
    return line;
  });
}

/**
 * Computes a refund, in cents. `before` and `after` are the total price of the sale's valid tickets before and after the refund. Cash
 * rounding is applied to each total rather than to their difference, so that partial refunds add up to exactly what was paid.
 */
export function computeRefund(paid: Pick<PaymentDetails, 'kind' | 'given'>, before: number, after: number, currency: string): Takings {
  return addTakings(computeTakings(paid, before, currency), computeTakings(paid, after, currency), -1);
}

/** Computes the change and rounding of a payment. `given` is the cash that the customer handed over; amounts are in cents. */
export function computePaymentDetails(
  kind: PaymentKind,
  given: number,
  total: number,
  currency: string,
  reference?: string,
): PaymentDetails {
  const { cash, rounding } = computeTakings({ kind, given }, total, currency);
  const details = {
    kind,
    given: hasCash({ kind }) || isFree({ kind }) ? given : total,
    change: isAllCash({ kind }) ? given - cash : 0,
    rounding,
  };
  return reference === undefined ? details : { ...details, reference };
}

/** What a customer gets back, in cents. It is part of a result, so a field that old logs lack is omitted if it is 0. */
export interface Refund extends Pick<Takings, 'cash' | 'card' | 'rounding'> {
  /** The check that is handed back. */
  readonly check?: number;
  /** What the business office owes for a check or an invoice. No drawer pays it. */
  readonly owed?: number;
  /** This keeps `Takings` from passing for a refund, in which a check would be handed back and an invoice would be lost. */
  readonly invoice?: never;
}

export const NO_REFUND: Refund = { cash: 0, card: 0, rounding: 0 };
