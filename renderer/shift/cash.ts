import { parseMoney } from '../../shared/domain/money';

/** Notes and coins, the largest first. Any that are not listed can be entered as "other amount". */
const DENOMINATIONS: Readonly<Record<string, string>> = {
  AUD: '100 50 20 10 5 2 1 0.50 0.20 0.10 0.05',
  CAD: '100 50 20 10 5 2 1 0.25 0.10 0.05',
  CHF: '200 100 50 20 10 5 2 1 0.50 0.20 0.10 0.05',
  CZK: '5000 2000 1000 500 200 100 50 20 10 5 2 1',
  DKK: '1000 500 200 100 50 20 10 5 2 1 0.50',
  EUR: '200 100 50 20 10 5 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  GBP: '50 20 10 5 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  HUF: '20000 10000 5000 2000 1000 500 200 100 50 20 10 5',
  JPY: '10000 5000 2000 1000 500 100 50 10 5 1',
  KWD: '20 10 5 1 0.500 0.250 0.100 0.050 0.020 0.010 0.005',
  NOK: '1000 500 200 100 50 20 10 5 1',
  NZD: '100 50 20 10 5 2 1 0.50 0.20 0.10',
  PLN: '500 200 100 50 20 10 5 2 1 0.50 0.20 0.10 0.05 0.02 0.01',
  SEK: '1000 500 200 100 50 20 10 5 2 1',
  USD: '100 50 20 10 5 2 1 0.50 0.25 0.10 0.05 0.01',
};
const DEFAULT_DENOMINATIONS = '1000 500 200 100 50 20 10 5 2 1';

export function denominations(currency: string): readonly number[] {
  return (DENOMINATIONS[currency] ?? DEFAULT_DENOMINATIONS).split(' ').map((text) => parseMoney(text, currency)!);
}

/** Adds up a count in cents. `counts` has the number of each note and coin, followed by any other amount in cents. */
export function countedCents(faceValues: readonly number[], counts: readonly number[]): number {
  return counts.reduce((sum, n, index) => sum + n * (faceValues[index] ?? 1), 0);
}
