import type { Till } from '../../shared/api/till';
import { centsPerUnit } from '../../shared/domain/money';
import type { Payment } from '../../shared/domain/payment';

/** The selected payment. For cash, null means the exact amount. By card, `cash` is the part that is paid in cash. */
export type Tender = Till['tender'];

export const EXACT_CASH: Tender = { kind: 'cash', given: null };

/** The change in cents; null if there is none or too little was given. @param due the total in cash */
export function changeDue(tender: Tender, due: number): number | null {
  if (tender.kind !== 'cash' || tender.given === null || tender.given <= due) return null;
  return tender.given - due;
}

/** Whether the cash given is less than the total. The cart may have grown since. */
export function isShort(tender: Tender, due: number): boolean {
  return tender.kind === 'cash' && tender.given !== null && tender.given < due;
}

/** Returns the cash part of a split payment in cents. It is 0 if there is none, or if the total no longer exceeds it. */
export function cashPart(tender: Tender, total: number): number {
  return tender.kind === 'card' && tender.cash < total ? tender.cash : 0;
}

/** The payment for the log. If the total is 0, it is free. */
export function toPayment(tender: Tender, total: number): Payment {
  if (total === 0) return { kind: 'free' };
  if (tender.kind === 'card') return cashPart(tender, total) === 0 ? { kind: 'card' } : { kind: 'split', cash: tender.cash };
  return tender.given === null ? { kind: 'cash' } : { kind: 'cash', given: tender.given };
}

/** The selected payment of a refused order, for the next try. */
export function toTender(payment: Payment): Tender {
  if (payment.kind === 'card') return { kind: 'card', cash: 0 };
  if (payment.kind === 'split') return { kind: 'card', cash: payment.cash };
  return { kind: 'cash', given: payment.kind === 'cash' ? (payment.given ?? null) : null };
}

/** Banknotes by currency. Other currencies use a default. */
const NOTES: Readonly<Record<string, readonly number[]>> = {
  USD: [5, 10, 20, 50, 100],
  EUR: [5, 10, 20, 50, 100, 200],
  GBP: [5, 10, 20, 50],
  CHF: [10, 20, 50, 100, 200],
  JPY: [1000, 2000, 5000, 10_000],
};
const OTHER_NOTES = [5, 10, 20, 50, 100];

/**
 * Amounts that a customer is likely to give for this total: the next multiples of the usual notes. For 24.00 these are 25, 30, 40 and 50.
 */
export function suggestCashAmounts(total: number, currency: string, most: number): readonly number[] {
  if (total <= 0) return [];
  const sums = (NOTES[currency] ?? OTHER_NOTES)
    .map((note) => note * centsPerUnit(currency))
    .map((note) => Math.ceil(total / note) * note)
    .filter((sum) => sum > total);
  return [...new Set(sums)].sort((a, b) => a - b).slice(0, most);
}
