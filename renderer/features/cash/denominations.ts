import { parseMoney } from '../../../shared/i18n/formatters';

/** The face values of a currency's banknotes and coins, in cents and in descending order. */
export interface Denominations {
  readonly notes: readonly number[];
  readonly coins: readonly number[];
}

/**
 * The common denominations of each currency, in the format "banknotes | coins". A value that exists as both a banknote and a coin is listed
 * only once.
 */
export const DENOMINATIONS: Readonly<Record<string, string>> = {
  AED: '1000 500 200 100 50 20 10 5 | 1 0.50 0.25',
  AUD: '100 50 20 10 5 | 2 1 0.50 0.20 0.10 0.05',
  BHD: '20 10 5 1 0.500 | 0.100 0.050 0.025 0.010 0.005',
  BRL: '200 100 50 20 10 5 2 | 1 0.50 0.25 0.10 0.05',
  CAD: '100 50 20 10 5 | 2 1 0.25 0.10 0.05',
  CHF: '200 100 50 20 10 | 5 2 1 0.50 0.20 0.10 0.05',
  CLP: '20000 10000 5000 2000 1000 | 500 100 50 10',
  CNY: '100 50 20 10 5 | 1 0.50 0.10',
  CZK: '5000 2000 1000 500 200 100 | 50 20 10 5 2 1',
  DKK: '500 200 100 50 | 20 10 5 2 1 0.50',
  EUR: '200 100 50 20 10 5 | 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  GBP: '50 20 10 5 | 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  HKD: '1000 500 100 50 20 | 10 5 2 1 0.50 0.20 0.10',
  HUF: '20000 10000 5000 2000 1000 500 | 200 100 50 20 10 5',
  ILS: '200 100 50 20 | 10 5 2 1 0.50 0.10',
  INR: '500 200 100 50 20 10 | 5 2 1',
  ISK: '10000 5000 2000 1000 500 | 100 50 10 5 1',
  JPY: '10000 5000 2000 1000 | 500 100 50 10 5 1',
  KRW: '50000 10000 5000 1000 | 500 100 50 10',
  KWD: '20 10 5 1 0.500 0.250 | 0.100 0.050 0.020 0.010 0.005',
  MXN: '1000 500 200 100 50 20 | 10 5 2 1 0.50',
  MYR: '100 50 20 10 5 1 | 0.50 0.20 0.10 0.05',
  NOK: '1000 500 200 100 50 | 20 10 5 1',
  NZD: '100 50 20 10 5 | 2 1 0.50 0.20 0.10',
  PLN: '500 200 100 50 20 10 | 5 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  SEK: '1000 500 200 100 50 20 | 10 5 2 1',
  SGD: '100 50 10 5 2 | 1 0.50 0.20 0.10 0.05',
  USD: '100 50 20 10 5 2 1 | 0.50 0.25 0.10 0.05 0.01',
  ZAR: '200 100 50 20 10 | 5 2 1 0.50 0.20 0.10',
};

/** Returns a currency's notes and coins, or null if they are not known. */
export function findDenominations(currency: string): Denominations | null {
  const [notes, coins] =
    DENOMINATIONS[currency]?.split(' | ').map((list) => list.split(' ').map((text) => parseMoney(text, { currency, region: 'US' })!)) ?? [];
  return notes === undefined || coins === undefined ? null : { notes, coins };
}

/** Returns the face value of a currency's largest note in cents, or infinity if it is not known. */
export function findLargestBanknote(currency: string): number {
  return findDenominations(currency)?.notes[0] ?? Number.POSITIVE_INFINITY;
}
