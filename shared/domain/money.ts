import { getNumberFormat } from '../i18n/formatters';

/** The kinds of payment. Card payments use a separate terminal. `split` is partly cash and partly card. */
export const PAYMENT_KINDS = ['cash', 'card', 'free', 'split'] as const;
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

function getDecimalPlaces(currency: string): number {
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

/** Returns `Intl.NumberFormat` options that always show all of the currency's decimal places. */
export function getCurrencyFormatOptions(currency: string): Intl.NumberFormatOptions {
  const places = getDecimalPlaces(currency);
  return { style: 'currency', currency, minimumFractionDigits: places, maximumFractionDigits: places };
}

/** Formats an amount with its currency. For example, 1250 becomes "$12.50" in dollars. */
export function formatMoney(cents: number, currency: string, locale = 'en-US'): string {
  return getNumberFormat(locale, getCurrencyFormatOptions(currency)).format(cents / getCentsPerCurrencyUnit(currency));
}

/** Formats an amount without a currency symbol. For example, 1250 becomes "12.50" in dollars and "1250" in yen. */
export function formatPlainAmount(cents: number, currency: string): string {
  return (cents / getCentsPerCurrencyUnit(currency)).toFixed(getDecimalPlaces(currency));
}

/** Matches a number with thousands separators, which must all be the same. Groups of two digits are allowed, as in India. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}([.,'’\s])(?:\d{2,3}\1)*\d{3}$/;

/**
 * Parses a typed amount into cents. It accepts forms such as "28", "28.6", "28,6", "1,200.50", "1.200,50", "28,-" and "$28.60". Returns
 * null if the amount is invalid or has too many decimal places.
 * @param decimalComma whether the user's language uses a decimal comma. If true, "1.200" means 1200, and "1,200" is refused as a possible
 * typo. If false, the reverse applies. In a currency with three decimal places, both always mean 1.2.
 */
export function parseMoney(text: string, currency: string, decimalComma = false): number | null {
  const places = getDecimalPlaces(currency);
  const number = stripCurrency(text.normalize('NFKC').trim(), currency).replace(/(?<=\d[.,])[-–]+$/, '');
  const [, whole = '', separator, fraction = ''] = new RegExp(`^(.*?)(?:([.,])(\\d{0,${places}}))?$`, 's').exec(number)!;
  const [, groupSeparator] = GROUPED_DIGITS.exec(whole) ?? [];
  const digits = groupSeparator === undefined ? whole : whole.replaceAll(groupSeparator, '');
  if (!/^\d{0,10}$/.test(digits) || digits + fraction === '') return null;
  if (groupSeparator !== undefined && groupSeparator === separator && places > 0) return null;
  const isTypo = places > 0 && !fraction && groupSeparator === (decimalComma ? ',' : '.') && whole.length === digits.length + 1;
  return isTypo ? null : Number(digits + fraction.padEnd(places, '0'));
}

/** Parses a whole number, whose digits may be grouped as in 1,200. Returns null for anything else. */
export function parseCount(text: string): number | null {
  const number = text.trim();
  return /^\d+$/.test(number) || GROUPED_DIGITS.test(number) ? Number(number.replace(/\D/g, '')) : null;
}

/** Removes the currency's code or symbol from either end of an amount. Any other symbol stays, so that 50¢ is not read as $50. */
function stripCurrency(text: string, currency: string): string {
  if (/^[\d.,]*$/.test(text)) return text;
  const symbols = (['code', 'symbol', 'narrowSymbol'] as const).map((currencyDisplay) => {
    const parts = getNumberFormat('en', { style: 'currency', currency, currencyDisplay }).formatToParts(0);
    return parts.find(({ type }) => type === 'currency')!.value.toUpperCase();
  });
  const upperText = text.toUpperCase();
  const symbol = symbols.find((candidate) => upperText.startsWith(candidate) || upperText.endsWith(candidate));
  return upperText.replace(symbol ?? '', '').trim();
}
