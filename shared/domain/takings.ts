// No schemas here: a starting page loads this file.
import { inCoins, type PaymentKind } from './money';
import type { Paid } from './payment';

/** Money that goes into the drawer and comes by card, in cents. `rounding` is part of `cash`. */
export interface Takings {
  readonly cash: number;
  readonly card: number;
  readonly rounding: number;
}

export function computeTakings({ kind, given }: Pick<Paid, 'kind' | 'given'>, total: number, currency: string): Takings {
  if (kind === 'card') return { cash: 0, card: total, rounding: 0 };
  if (kind === 'split' && total > given) return { cash: given, card: total - given, rounding: 0 };
  const cash = inCoins(total, currency);
  return { cash, card: 0, rounding: cash - total };
}

/** What is given back when the tickets left of a sale cost `after` instead of `before`. All refunds together give back what was taken. */
export function computeRefund(paid: Pick<Paid, 'kind' | 'given'>, before: number, after: number, currency: string): Takings {
  const [had, keeps] = [computeTakings(paid, before, currency), computeTakings(paid, after, currency)];
  return { cash: had.cash - keeps.cash, card: had.card - keeps.card, rounding: had.rounding - keeps.rounding };
}

/** @param given the customer's cash */
export function computePaid(kind: PaymentKind, given: number, total: number, currency: string): Paid {
  const { cash, card, rounding } = computeTakings({ kind, given }, total, currency);
  return { kind, given: kind === 'card' ? card : given, change: kind === 'cash' ? given - cash : 0, rounding };
}
