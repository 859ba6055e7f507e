/** The kinds of payment. Card payments use a separate terminal. `split` is partly cash and partly card. A sale's row stores the index. */
export const PAYMENT_KINDS = ['cash', 'card', 'free', 'split', 'check', 'invoice'] as const;
export type PaymentKind = (typeof PAYMENT_KINDS)[number];

/**
 * The number of decimal places, from ISO 4217, for currencies that don't have the usual two. We don't use Intl's list, because it varies
 * between versions, and an amount must mean the same at every kiosk.
 */
const DECIMAL_PLACES: Readonly<Record<string, number>> = {
  ...Object.fromEntries('BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF'.split(' ').map((code) => [code, 0])),
  ...Object.fromEntries('BHD IQD JOD KWD LYD OMR TND'.split(' ').map((code) => [code, 3])),
};

/** The ISO 4217 code for "no currency", which is used until the site is bootstrapped. */
export const NO_CURRENCY = 'XXX';

export function getDecimalPlaces(currency: string): number {
  return DECIMAL_PLACES[currency] ?? 2;
}

/**
 * Returns how many cents make one unit of the currency, for example 1 for yen and 1000 for dinars. In this code, a "cent" is the smallest
 * unit of any currency, and all amounts are whole numbers of cents.
 */
export function getCentsPerCurrencyUnit(currency: string): number {
  return 10 ** getDecimalPlaces(currency);
}

/** The value of each currency's smallest coin, in cents. Currencies that are not listed default to 1. */
const SMALLEST_COIN_CENTS: Readonly<Record<string, number>> = {
  AUD: 5,
  CAD: 5,
  CHF: 5,
  CLP: 10,
  CZK: 100,
  DKK: 50,
  HUF: 500,
  ILS: 10,
  KWD: 5,
  MYR: 5,
  NOK: 100,
  NZD: 10,
  SEK: 100,
  SGD: 5,
  ZAR: 10,
};

/** Rounds an amount to the currency's smallest coin. For example, 12.53 francs become 12.55. */
export function roundToCoins(cents: number, currency: string): number {
  const coin = SMALLEST_COIN_CENTS[currency] ?? 1;
  return Math.round(cents / coin) * coin;
}

/** Formats an amount for programs, the same in all regions: 1250 becomes "12.50" in dollars and "1250" in yen. */
export function formatPlainAmount(cents: number, currency: string): string {
  return (cents / getCentsPerCurrencyUnit(currency)).toFixed(getDecimalPlaces(currency));
}
