// The one place that turns money, numbers and times into text for people, and reads what they type. The site's region decides the marks,
// the order of a date in digits, and the clock. The language supplies the words, and the grammar of a date that has words.
//
// Intl is never asked for a pair such as de-GB. It lacks most pairs, and would silently answer for the language's home country.

import { LATEST_TIME } from '../constants';
import { formatPlainAmount, getCentsPerCurrencyUnit, getDecimalPlaces, NO_CURRENCY } from '../domain/money/money';
import { DEFAULT_REGION, toKnownTimeZone } from '../domain/site/region';
import { LANGUAGES } from './languages';

/** The settings of a site that decide how amounts are written. `region` is a country code, such as `CA`. */
export interface MoneyFormat {
  readonly currency: string;
  readonly region: string;
}

/** The settings of a site that decide how times are written. */
export interface TimeFormat {
  readonly timeZone: string;
  readonly region: string;
}

export type SiteFormat = MoneyFormat & TimeFormat;

/** Stands in for a site's settings until they are known. */
export const NO_SITE: SiteFormat = { currency: NO_CURRENCY, timeZone: 'UTC', region: DEFAULT_REGION };

const cache = new Map<string, unknown>();

/** Calls `create` only once for each key. Creating a formatter takes far longer than using it. */
function remember<T>(key: string, create: () => T): T {
  if (!cache.has(key)) cache.set(key, create());
  return cache.get(key) as T;
}

function getNumberFormat(locale: string, options: Intl.NumberFormatOptions): Intl.NumberFormat {
  return remember(`${locale}n${JSON.stringify(options)}`, () => new Intl.NumberFormat(locale, { numberingSystem: 'latn', ...options }));
}

/** Like `new Intl.DateTimeFormat`, but cached. It is for calculating with time zones. @throws RangeError if an argument is invalid */
export function getDateFormat(locale: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const create = () => {
    const timeZone = options.timeZone === undefined ? undefined : toKnownTimeZone(options.timeZone);
    return new Intl.DateTimeFormat(locale, { calendar: 'gregory', numberingSystem: 'latn', ...options, timeZone });
  };
  return remember(`${locale}d${JSON.stringify(options)}`, create);
}

/**
 * Electron has no data for the main language of these regions, so each is listed under a locale that writes numbers and dates as it does.
 * Cape Verde is here because its own decimal mark in amounts is "$", which the keypad lacks.
 */
const STAND_INS = {
  de: 'AZ BA FO GL IS MK',
  'en-001': 'BT ER KH LS PG SL SO TK TO TV VU WS ZM',
  'en-GB': 'GS LK MM MT MU MV NP RW ZW',
  'en-US': 'AS PW',
  'es-PY': 'PY',
  fr: 'BI CD CF DJ HT MG ML NE SN TD',
  nl: 'BQ CW',
  'pt-PT': 'CV',
  ru: 'AL AM BY GE KG TJ TM UZ',
  vi: 'LA',
  zh: 'MN',
};

type DatePart = 'day' | 'month' | 'year';

/** How a region writes numbers and dates. */
interface Conventions {
  readonly decimalMark: '.' | ',';
  /** The order in a date that has only digits. */
  readonly order: readonly DatePart[];
  /** Whether a month's name comes before the day. */
  readonly isMonthFirst: boolean;
  readonly hourCycle: 'h12' | 'h23';
}

const NUMERIC_DATE = { day: '2-digit', month: '2-digit', year: 'numeric' } as const;

/** Returns the locale of the region's main language. An amount needs no more, and is spared the time that the first date takes. */
function getLocale(region: string): string {
  return remember(`locale ${region}`, () => {
    const standIn = Object.entries(STAND_INS).find(([, regions]) => regions.split(' ').includes(region))?.[0];
    const own = `${new Intl.Locale('und', { region }).maximize().language}-${region}`;
    return standIn ?? Intl.NumberFormat.supportedLocalesOf(own)[0] ?? 'en-GB';
  });
}

function getConventions(region: string): Conventions {
  return remember(region, () => {
    const locale = getLocale(region);
    const listParts = (options: Intl.DateTimeFormatOptions) =>
      getDateFormat(locale, options)
        .formatToParts(0)
        .flatMap(({ type }) => (type === 'day' || type === 'month' || type === 'year' ? [type] : []));
    const order = listParts(NUMERIC_DATE);
    return {
      decimalMark: getNumberFormat(locale, {}).format(1.5).includes(',') ? ',' : '.',
      order,
      // Sweden and Japan both write 2027-02-03, but only Sweden says "3 February".
      isMonthFirst: (order[0] === 'year' ? listParts({ day: 'numeric', month: 'long' }) : order)[0] === 'month',
      hourCycle: getDateFormat(locale, { hour: 'numeric' }).resolvedOptions().hour12 ? 'h12' : 'h23',
    };
  });
}

/** Leaves out the invisible marks for right-to-left text, and replaces the characters that fonts and terminals often lack. */
function simplify(text: string): string {
  return text
    .replace(/\p{Cf}/gu, '')
    .replaceAll('\u202f', '\u00a0')
    .replaceAll('\u2212', '-')
    .replaceAll('\uffe5', '¥');
}

/** Reports whether the region names the month before the day, as in "Feb 3". */
export function putsMonthFirst(region: string): boolean {
  return getConventions(region).isMonthFirst;
}

/** Returns the day on which the region's week begins: 1 for Monday, up to 7 for Sunday. */
export function getFirstWeekday(region: string): number {
  return (new Intl.Locale('und', { region }) as Intl.Locale & { getWeekInfo(): { firstDay: number } }).getWeekInfo().firstDay;
}

export function getDecimalMark(region: string): '.' | ',' {
  return getConventions(region).decimalMark;
}

/** Returns what the region's spreadsheets expect between the cells of a CSV file. Swiss ones want a semicolon despite their decimal point. */
export function getCsvSeparator(region: string): ',' | ';' {
  return getDecimalMark(region) === ',' || region === 'CH' || region === 'LI' ? ';' : ',';
}

export function formatNumber(value: number, region: string): string {
  return simplify(getNumberFormat(getLocale(region), {}).format(value));
}

/**
 * Formats an amount in cents: "$12.50" in Canada, "12,50 €" in Germany. A negative amount starts with "-" in every region. `short` leaves
 * out ".00", for buttons and chart axes.
 */
export function formatMoney(cents: number, site: MoneyFormat, short = false): string {
  return joinParts(formatMoneyParts(cents, site, short));
}

/** Like `formatMoney`, but returns the currency symbol, the digits and the separators as separate parts. */
export function formatMoneyParts(cents: number, { currency, region }: MoneyFormat, short = false): Intl.NumberFormatPart[] {
  const centsInUnit = getCentsPerCurrencyUnit(currency);
  const places = short && cents % centsInUnit === 0 ? 0 : getDecimalPlaces(currency);
  const format = remember(`${region} ${currency} ${places}`, () => {
    const options = { style: 'currency', currency, minimumFractionDigits: places, maximumFractionDigits: places } as const;
    const create = (currencyDisplay: 'narrowSymbol' | 'symbol' | 'code') =>
      getNumberFormat(getLocale(region), { ...options, currencyDisplay });
    // Only a region's own dollar is a plain "$". A symbol in another alphabet gives way to the code, which readers of our languages know.
    const withSymbol = create(currency.startsWith(region) ? 'narrowSymbol' : 'symbol');
    return /(?!\p{Script=Latin})\p{L}|[\u0600-\u06ff]/u.test(withSymbol.format(1)) ? create('code') : withSymbol;
  });
  // Regions put the sign in different places, and "CHF-20.00" does not look negative. So it always comes first.
  const sign: Intl.NumberFormatPart[] = cents < 0 ? [{ type: 'minusSign', value: '-' }] : [];
  return [...sign, ...format.formatToParts(Math.abs(cents) / centsInUnit)]
    .map(({ type, value }) => ({ type, value: simplify(value) }))
    .filter(({ value }) => value !== '');
}

function joinParts(parts: readonly { readonly value: string }[]): string {
  return parts.map(({ value }) => value).join('');
}

/** Formats an amount in cents for a field or a CSV file, without symbol and grouping: "1200.50" in Canada, "1200,50" in Germany. */
export function formatTypedAmount(cents: number, { currency, region }: MoneyFormat): string {
  return formatPlainAmount(cents, currency).replace('.', getDecimalMark(region));
}

/** Matches a number with thousands separators, which must all be the same. Groups of two digits are allowed, as in India. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}([.,'’\s])(?:\d{2,3}\1)*\d{3}$/;

/**
 * Parses a typed amount into cents. It accepts forms such as "28", "28.6", "28,6", "1,200.50", "1.200,50", "28,-" and "$28.60". Returns
 * null if the amount is invalid or has too many decimal places.
 *
 * In a region with a decimal comma, "1.200" means 1200, and "1,200" is refused as a possible typo. Elsewhere, the reverse applies. In a
 * currency with three decimal places, three digits are decimals after the region's mark, and are refused after the other.
 */
export function parseMoney(text: string, site: MoneyFormat): number | null {
  const places = getDecimalPlaces(site.currency);
  const number = stripCurrency(text.normalize('NFKC').trim(), site).replace(/(?<=\d[.,])[-–]+$/, '');
  const [, whole = '', separator, fraction = ''] = new RegExp(`^(.*?)(?:([.,])(\\d{0,${places}}))?$`, 's').exec(number)!;
  const [, groupSeparator] = GROUPED_DIGITS.exec(whole) ?? [];
  const digits = groupSeparator === undefined ? whole : whole.replaceAll(groupSeparator, '');
  if (!/^\d{0,10}$/.test(digits) || digits + fraction === '') return null;
  if (groupSeparator !== undefined && groupSeparator === separator && places > 0) return null;
  if (fraction.length === 3 && groupSeparator === undefined && separator !== getDecimalMark(site.region)) return null;
  const isTypo = places > 0 && !fraction && groupSeparator === getDecimalMark(site.region) && whole.length === digits.length + 1;
  return isTypo ? null : Number(digits + fraction.padEnd(places, '0'));
}

/** Parses a whole number, whose digits may be grouped as in 1,200. Returns null for anything else. */
export function parseCount(text: string): number | null {
  const number = text.trim();
  return /^\d+$/.test(number) || GROUPED_DIGITS.test(number) ? Number(number.replace(/\D/g, '')) : null;
}

/** Removes the currency's code or symbol from either end of an amount. Any other symbol stays, so that 50¢ is not read as $50. */
function stripCurrency(text: string, site: MoneyFormat): string {
  if (/^[\d.,]*$/.test(text)) return text;
  const inEnglish = (['code', 'symbol', 'narrowSymbol'] as const).map((currencyDisplay) =>
    getNumberFormat('en', { style: 'currency', currency: site.currency, currencyDisplay }).formatToParts(0),
  );
  const upperText = text.toUpperCase();
  const symbol = [...inEnglish, formatMoneyParts(0, site)]
    .map((parts) => joinParts(parts.filter(({ type }) => type === 'currency')))
    .map((candidate) => candidate.normalize('NFKC').toUpperCase())
    .sort((a, b) => b.length - a.length)
    .find((candidate) => upperText.startsWith(candidate) || upperText.endsWith(candidate));
  return upperText.replace(symbol ?? '', '').trim();
}

const TIME = { hour: 'numeric', minute: '2-digit' } as const;
const YEAR = { year: 'numeric' } as const;
const DAY_AND_MONTH = { day: 'numeric', month: 'short' } as const;
const DATE = { weekday: 'short', ...DAY_AND_MONTH, year: 'numeric' } as const;
const FULL_DATE = { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' } as const;

/** The ways to write a time. The examples are for Britain, in English, in 2027. */
export const DATE_STYLES = {
  /** 19:45 */
  time: TIME,
  /** 19:45:30 */
  timeWithSeconds: { ...TIME, second: '2-digit' },
  /** 19:00, or "7 PM" on a clock with 12 hours */
  hour: { hour: 'numeric' },
  /** 3 */
  day: { day: 'numeric' },
  /** Wed */
  weekday: { weekday: 'short' },
  /** Feb */
  month: { month: 'short' },
  /** Wed 19:45 */
  weekdayAndTime: { weekday: 'short', ...TIME },
  /** Feb 2027 */
  shortMonthAndYear: { month: 'short', year: 'numeric' },
  /** 3 Feb */
  dayAndMonth: DAY_AND_MONTH,
  /** Wed 3 Feb */
  weekdayAndDay: { weekday: 'short', ...DAY_AND_MONTH },
  /** 3 Feb, 19:45 */
  dayAndTime: { ...DAY_AND_MONTH, ...TIME },
  /** 3 Feb, 19:45:30 */
  timestamp: { ...DAY_AND_MONTH, ...TIME, second: '2-digit' },
  /** Wed 3 Feb, 19:00 */
  dayAndHour: { weekday: 'short', ...DAY_AND_MONTH, hour: 'numeric' },
  /** Wed 3 Feb, 19:00 GMT */
  dayAndHourWithZone: { weekday: 'short', ...DAY_AND_MONTH, hour: 'numeric', timeZoneName: 'short' },
  /** Wed, 3 Feb 2027 */
  date: DATE,
  /** Wed, 3 Feb 2027, 19:45 */
  dateAndTime: { ...DATE, ...TIME },
  /** 3 February 2027 */
  longDate: { day: 'numeric', month: 'long', year: 'numeric' },
  /** Wednesday, 3 February 2027 */
  fullDate: FULL_DATE,
  /** Wednesday, 3 February 2027 at 19:45 */
  fullDateAndTime: { ...FULL_DATE, ...TIME },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>;
export type DateStyle = keyof typeof DATE_STYLES;

/** A moment: in ms since 1970, in ISO 8601 with offset, or as a `Date`. */
export type Moment = number | string | Date;

/** Use this instead of `new Date` for a time from the log, which may be later than a `Date` can be. */
export function toDate(at: Moment): Date {
  return new Date(typeof at === 'number' ? Math.min(at, LATEST_TIME) : at);
}

let clockOffMs = 0;

/** Says by how many ms this machine's clock is ahead of the site's time, which decides what the current year is. */
export function setClockOffset(ms: number): void {
  clockOffMs = ms;
}

function formatYear(at: Moment, timeZone: string): string {
  return remember(`year in ${timeZone}`, () => getDateFormat('en-US', { ...YEAR, timeZone })).format(toDate(at));
}

/**
 * Formats a moment as the site's region does, with the words of `language`. Every style with a month also gets the year, unless that is
 * the year of `now` in the site's time zone.
 * @throws RangeError if `at` is invalid
 */
export function formatDateTime(
  at: Moment,
  style: DateStyle,
  { timeZone, region }: TimeFormat,
  language = 'en',
  now: Moment = Date.now() - clockOffMs,
): string {
  const fields = DATE_STYLES[style];
  const addsYear = 'month' in fields && !('year' in fields) && formatYear(at, timeZone) !== formatYear(now, timeZone);
  const format = remember(`${style} ${addsYear} ${timeZone} ${region} ${language}`, () => {
    const [locale, { isMonthFirst, hourCycle }] = [getLocale(region), getConventions(region)];
    // A bare "19" does not look like a time, and only English has a "7 PM": German would get "7 Uhr PM".
    const needsMinutes = 'hour' in fields && (hourCycle === 'h23' || language !== 'en');
    const clock = needsMinutes && ({ hour: hourCycle === 'h23' ? '2-digit' : 'numeric', minute: '2-digit' } as const);
    // English is written with the month first or last, as the region has it. Any other language has one order of its own.
    const english = isMonthFirst ? 'en-US' : 'en-GB';
    const wordsLocale = locale.split('-')[0] === language ? locale : language === 'en' ? english : language;
    return getDateFormat(wordsLocale, { ...fields, ...(addsYear && YEAR), ...clock, hourCycle, timeZone });
  });
  return joinParts(format.formatToParts(toDate(at))).replace(/\s/g, ' ');
}

/** Keeps a line from breaking inside "7:00 PM", "Jan 3" or "3. Jan.". */
export function keepWhole(text: string): string {
  return text.replace(/(?<=\b\d\d?\.?) (?=\p{L})|(?<=\p{L}\.?) (?=\d\d?(,|$))|(?<=\b[ap]\.) /gu, '\u00a0');
}

/** Formats the day of a moment with digits only: "03/02/2027" in Britain, "2027-02-03" in Canada. It suits all languages. */
export function formatNumericDate(at: Moment, { timeZone, region }: TimeFormat): string {
  const text = getDateFormat(getLocale(region), { ...NUMERIC_DATE, timeZone }).format(toDate(at));
  // Bulgarian, for one, adds an abbreviation for "year".
  return simplify(text).replace(/\s*\p{L}.*/u, '');
}

/** Formats a moment with digits only, such as "03/02/2027, 19:45". It suits all languages. */
export function formatClockTime(at: Moment, site: TimeFormat): string {
  return `${formatNumericDate(at, site)}, ${formatDateTime(at, 'time', site)}`;
}

/** Returns the number formats by which a spreadsheet shows the site's amounts, dates and times. It supplies the marks within a number itself. */
export function getSheetFormats(site: MoneyFormat): Readonly<Record<'money' | 'date' | 'time', string>> {
  const quote = (text: string) => (text === '' ? '' : `"${text}"`);
  const [before = '', after = ''] = formatMoney(0, site).split(/\d.*\d|\d/);
  const digits = `#,##${(0).toFixed(getDecimalPlaces(site.currency))}`;
  const fields: Record<string, string> = { 2033: 'yyyy', 11: 'mm', 22: 'dd' };
  const date = formatTypedDate('2033-11-22', site.region).replace(/\d+|\D+/g, (part) => fields[part] ?? quote(part));
  const clock = getConventions(site.region).hourCycle === 'h12' ? 'h:mm AM/PM' : 'hh:mm';
  return { money: `${quote(before)}${digits}${quote(after)}`, date, time: `${date} ${clock}` };
}

/** Returns the names of the months and weekdays that the region's spreadsheets may know, in lower case. */
export function listCalendarWords(region: string): readonly string[] {
  return remember(`words ${region}`, () =>
    [...new Set([...LANGUAGES, getLocale(region)])].flatMap((locale) => {
      const format = getDateFormat(locale, { weekday: 'long', month: 'long', timeZone: 'UTC' });
      const shortFormat = getDateFormat(locale, { month: 'short', timeZone: 'UTC' });
      const days = Array.from({ length: 12 }, (_, month) => Date.UTC(2027, month, 1));
      return days.flatMap((day) => `${format.format(day)} ${shortFormat.format(day)}`.toLowerCase().match(/\p{L}+/gu) ?? []);
    }),
  );
}

/** Formats the value of a date field, which is a local date (`2027-02-03`), a local time (`2027-02-03T19:45`), or empty. */
export function formatTypedDate(value: string, region: string): string {
  if (value === '') return '';
  const site = { timeZone: 'UTC', region };
  return value.includes('T') ? formatClockTime(`${value}Z`, site) : formatNumericDate(value, site);
}

/** Matches what follows a typed date: a time such as "19:45", "1945", "7.45 p.m." or "7pm". */
const TYPED_TIME = /^[\s.,]*(t)?(\d\d?)(?:[:.h]?(\d\d))?\s*(?:([ap])\.?\s*m?\.?)?$/;

/**
 * Parses a typed date into the value of a date field. The numbers are in the region's order, unless the year comes first. Any separators
 * will do, or none. Returns null if the text is incomplete or no real date. On a clock with 12 hours, "7:45" is incomplete.
 * @param hasTime whether a time of day must follow the date
 */
export function parseTypedDate(text: string, hasTime: boolean, region: string): string | null {
  const { order, hourCycle } = getConventions(region);
  const typed = text.normalize('NFKC').trim().toLowerCase();
  const yearFirst = /^(\d{4})[\s./-]+(\d\d?)[\s./-]+(\d\d?)(?!\d)(.*)$/.exec(typed);
  const match =
    yearFirst ??
    (order[0] === 'year'
      ? /^(\d{4})(\d\d)(\d\d)(.*)$/.exec(typed)
      : (/^(\d\d?)[\s.,/-]+(\d\d?)[\s.,/-]+(\d{4}|\d\d)(?![\d:])(.*)$/.exec(typed) ?? /^(\d\d)(\d\d)(\d{4})(.*)$/.exec(typed)));
  if (match === null) return null;
  const read = (part: DatePart) => match[(yearFirst ? ['year', 'month', 'day'] : order).indexOf(part) + 1]!.padStart(2, '0');
  const day = `${read('year').padStart(4, '20')}-${read('month')}-${read('day')}`;
  const midnight = new Date(day);
  if (!(midnight.getTime() >= 0) || !midnight.toISOString().startsWith(day)) return null;
  if (!hasTime) return /^\.?$/.test(match[4]!) ? day : null;

  const [, isIso, hourText, minute, half] = TYPED_TIME.exec(match[4]!) ?? [];
  const hour = Number(hourText);
  const fitsHalf = hour >= 1 && hour <= 12;
  const isClear = half === undefined ? minute !== undefined && (hourCycle === 'h23' || isIso !== undefined || !fitsHalf) : fitsHalf;
  if (!isClear || hour > 23 || Number(minute) > 59) return null;
  const hourOfDay = half === undefined ? hour : (hour % 12) + (half === 'p' ? 12 : 0);
  return `${day}T${String(hourOfDay).padStart(2, '0')}:${minute ?? '00'}`;
}

type DateTexts = { readonly languageCode: string; readonly events: { readonly withoutTime: (date: string) => string } };

/** Formats a moment with weekday, date and time of day. If `allDay` is set, the time of day is shown as "to be announced". */
export function formatLongDate(at: Moment, site: TimeFormat, { languageCode: language, events }: DateTexts, allDay?: true): string {
  return allDay
    ? events.withoutTime(formatDateTime(at, 'fullDate', site, language))
    : formatDateTime(at, 'fullDateAndTime', site, language);
}

/** Returns the everyday name of a time zone, such as "Pacific Time". */
export function nameTimeZone(timeZone: string, language: string): string {
  const parts = getDateFormat(language, { timeZone, timeZoneName: 'longGeneric' }).formatToParts();
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone;
}

/** Returns the name for the code of a region or a currency. */
export function nameCode(type: 'region' | 'currency', code: string, language: string): string {
  return remember(`${type} ${language}`, () => new Intl.DisplayNames(language, { type })).of(code) ?? code;
}

/** Formats a wait in seconds or, from two minutes on, in minutes. The units are the same in all languages. */
export function formatWait(seconds: number): string {
  return seconds < 120 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}
