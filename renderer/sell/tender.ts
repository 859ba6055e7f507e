import type { CheckoutState } from '../../shared/api/checkout';
import { getCentsPerCurrencyUnit } from '../../shared/domain/money/money';
import type { Payment } from '../../shared/domain/money/payment';
import { findDenominations } from '../features/cash/denominations';

/** The selected payment. For cash, `given: null` means the exact amount. For a card, `cash` is the part that is paid in cash. */
export type Tender = CheckoutState['tender'];

export const EXACT_CASH: Tender = { kind: 'cash', given: null };

/** Returns the change in cents, or null if none is owed. `dueCents` is the total after cash rounding. */
export function changeDue(tender: Tender, dueCents: number): number | null {
  if (tender.kind !== 'cash' || tender.given === null || tender.given <= dueCents) return null;
  return tender.given - dueCents;
}

/** Whether the cash given is less than the amount due, which can happen if tickets were added after the cash was entered. */
export function isUnderpaid(tender: Tender, dueCents: number): boolean {
  return tender.kind === 'cash' && tender.given !== null && tender.given < dueCents;
}

/**
 * Returns the cash part of a split payment, in cents. Returns 0 if the payment is not split, or if the cash would cover the whole total.
 */
export function cashPart(tender: Tender, total: number): number {
  return tender.kind === 'card' && tender.cash < total ? tender.cash : 0;
}

/** Converts a tender to the payment that is logged. A total of 0 is always `free`. */
export function toPayment(tender: Tender, total: number): Payment {
  if (total === 0) return { kind: 'free' };
  if (tender.kind === 'card') return cashPart(tender, total) === 0 ? { kind: 'card' } : { kind: 'split', cash: tender.cash };
  if (tender.kind !== 'cash') return tender;
  return tender.given === null ? { kind: 'cash' } : { kind: 'cash', given: tender.given };
}

/** The inverse of `toPayment`, for retrying a refused order. */
export function toTender(payment: Payment): Tender {
  switch (payment.kind) {
    case 'cash':
      return { kind: 'cash', given: payment.given ?? null };
    case 'free':
      return EXACT_CASH;
    case 'card':
      return { kind: 'card', cash: 0 };
    case 'split':
      return { kind: 'card', cash: payment.cash };
    case 'check':
    case 'invoice':
      return payment;
  }
}

/**
 * Small banknotes, such as a dollar bill, are not suggested. A note is small if it is below both limits: `SMALL_NOTE_RATIO` of the largest
 * note, and `SMALL_NOTE_UNITS` whole currency units.
 */
const SMALL_NOTE_RATIO = 1 / 40;
const SMALL_NOTE_UNITS = 5;

/**
 * Returns up to `limit` amounts that a customer is likely to hand over, by rounding the total up to a multiple of each banknote. For
 * example, 24.00 gives 25, 30, 40 and 50. If the currency's banknotes are unknown, it uses round values of a similar size to the total.
 */
export function suggestCashAmounts(total: number, currency: string, limit: number): readonly number[] {
  if (total <= 0) return [];
  const magnitude = 10 ** Math.max(2, Math.floor(Math.log10(total)));
  const notes = findDenominations(currency)?.notes ?? [10, 5, 1, 0.5].map((factor) => factor * magnitude);
  const amounts = notes
    .filter((note) => note >= Math.min(notes[0]! * SMALL_NOTE_RATIO, SMALL_NOTE_UNITS * getCentsPerCurrencyUnit(currency)))
    .map((note) => Math.ceil(total / note) * note)
    .filter((sum) => sum > total);
  return [...new Set(amounts)].sort((a, b) => a - b).slice(0, limit);
}
