import { HOUR_MS } from '../../shared/constants';
import type { EventTimes } from '../../shared/domain/eventTimes';
import { formatPlainAmount, getCentsPerCurrencyUnit, getCurrencyFormatOptions } from '../../shared/domain/money';
import { formatLongDate, getDateFormat, getNumberFormat } from '../../shared/i18n/formatters';
import { messages } from '../messages';

const numberFormat = (options: Intl.NumberFormatOptions) => getNumberFormat(messages.locale, options);
const dateFormat = (options: Intl.DateTimeFormatOptions) => getDateFormat(messages.locale, options);

/** Formats an amount in cents. `short` leaves out ".00", for buttons and chart axes. */
export function formatMoney(cents: number, currency: string, short = false): string {
  const centsInUnit = getCentsPerCurrencyUnit(currency);
  const noDecimals = short && cents % centsInUnit === 0 ? { minimumFractionDigits: 0, maximumFractionDigits: 0 } : {};
  return numberFormat({ ...getCurrencyFormatOptions(currency), ...noDecimals }).format(cents / centsInUnit);
}

/** Like `formatMoney`, but allows a line break between the currency and the amount, for narrow buttons. */
export function formatWrappableMoney(cents: number, currency: string, short = false): string {
  return formatMoney(cents, currency, short).replaceAll('\u00a0', ' ');
}

/** Like `formatMoney`, but returns the currency symbol, the digits and the separators as separate parts. */
export function formatMoneyParts(cents: number, currency: string): Intl.NumberFormatPart[] {
  return numberFormat(getCurrencyFormatOptions(currency)).formatToParts(cents / getCentsPerCurrencyUnit(currency));
}

/**
 * Formats an amount in cents the way a clerk would type it. For example, $12.50 becomes "12.50" in English and "12,50" in German, and ¥1250
 * becomes "1250".
 */
export function formatTypedAmount(cents: number, currency: string): string {
  return formatPlainAmount(cents, currency).replace('.', decimalSeparator());
}

/** Returns a sample amount, such as "12.50", for hints that show how to type one. */
export function formatExampleAmount(currency: string): string {
  return formatTypedAmount(1_250, currency);
}

export function decimalSeparator(): string {
  return usesDecimalComma() ? ',' : '.';
}

/** Whether amounts are typed with a decimal comma in this language. */
export function usesDecimalComma(): boolean {
  return numberFormat({}).format(1.5).includes(',');
}

export function formatNumber(value: number): string {
  return numberFormat({}).format(value);
}

/** Formats the date and hour of `from`. Adds the time zone if that hour occurs twice because daylight saving time ends. */
export function formatHour(from: number, timeZone: string): string {
  const options = { timeZone, weekday: 'short', day: 'numeric', month: 'short', hour: 'numeric' } as const;
  const formatter = dateFormat(options);
  const text = formatter.format(from);
  const isAmbiguous = [from - HOUR_MS, from + HOUR_MS].some((other) => formatter.format(other) === text);
  return isAmbiguous ? dateFormat({ ...options, timeZoneName: 'short' }).format(from) : text;
}

/** Formats a date with its year. `at` is in ms since 1970. */
export function formatDate(at: number, timeZone: string): string {
  return dateFormat({ timeZone, dateStyle: 'long' }).format(at);
}

/** An event's start in the site's time zone, split into the parts shown on the event's tile. */
export interface EventDate {
  /** The abbreviated month, or "Today" if the event is today. */
  readonly month: string;
  readonly day: string;
  /** The weekday and time. Includes the year if the event is not in the current year. */
  readonly weekdayAndTime: string;
}

export function formatEventDate(starts: string, timeZone: string, now: Date, allDay?: true): EventDate {
  const at = new Date(starts);
  const formatYear = (date: Date) => dateFormat({ timeZone, year: 'numeric' }).format(date);
  const formatShortMonth = (date: Date) => dateFormat({ timeZone, month: 'short' }).format(date);
  const formatDay = (date: Date) => dateFormat({ timeZone, day: 'numeric' }).format(date);
  const isToday = [formatDay, formatShortMonth, formatYear].every((part) => part(at) === part(now));
  const weekdayAndTime = allDay
    ? `${dateFormat({ timeZone, weekday: 'short' }).format(at)} · ${messages.events.tba}`
    : dateFormat({ timeZone, ...(!isToday && { weekday: 'short' }), hour: 'numeric', minute: '2-digit' }).format(at);
  return {
    month: isToday ? messages.sales.periods.today : formatShortMonth(at),
    day: formatDay(at),
    weekdayAndTime: formatYear(at) === formatYear(now) ? weekdayAndTime : `${weekdayAndTime} ${formatYear(at)}`,
  };
}

/** `formatLongDate` in the current language. */
export function formatFullDate(isoTime: string, timeZone: string, allDay?: true): string {
  return formatLongDate(isoTime, timeZone, messages, allDay);
}

/** Formats an event's start date and time in the short form used in lists. */
export function formatEventStart({ starts, allDay }: EventTimes, timeZone: string): string {
  if (starts === undefined) return messages.sell.noDate;
  const day = { timeZone, weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
  const text = dateFormat(allDay ? day : { ...day, hour: 'numeric', minute: '2-digit' }).format(new Date(starts));
  return allDay ? messages.events.withoutTime(text) : text;
}

/** Says when an event takes place. A postponed event still has its old start, which must not pass for its date. */
export function describeEventDate(event: EventTimes, timeZone: string): string {
  return event.postponed ? messages.events.phases.postponed : formatEventStart(event, timeZone);
}

/** Formats the day of an ISO 8601 time briefly, for example "Dec 28". */
export function formatDayAndMonth(isoTime: string, timeZone: string): string {
  return dateFormat({ timeZone, day: 'numeric', month: 'short' }).format(new Date(isoTime));
}

/** Formats the month of an ISO 8601 time, with its year. */
export function formatMonth(isoTime: string, timeZone: string): string {
  return dateFormat({ timeZone, month: 'long', year: 'numeric' }).format(new Date(isoTime));
}

/** Returns the everyday name of a time zone, such as "Pacific Time". */
export function formatTimeZone(timeZone: string): string {
  const parts = dateFormat({ timeZone, timeZoneName: 'longGeneric' }).formatToParts();
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone;
}

export function formatTime(at: Date, timeZone: string): string {
  return dateFormat({ timeZone, hour: 'numeric', minute: '2-digit' }).format(at);
}

/** Formats `at` as a time of day, and adds the date if it is not on the same day as `now`. Both are in ms since 1970. */
export function formatShortDateTime(at: number, timeZone: string, now: number): string {
  const date = formatDate(at, timeZone) === formatDate(now, timeZone) ? {} : ({ day: 'numeric', month: 'short' } as const);
  return dateFormat({ timeZone, ...date, hour: 'numeric', minute: '2-digit' }).format(at);
}

/** Formats the range from `from` to `to` with dates and times, or only `from` if `to` is null. Both are in ms since 1970. */
export function formatTimeRange(from: number, to: number | null, timeZone: string): string {
  const format = dateFormat({ timeZone, day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
  return to === null ? format.format(from) : format.formatRange(from, to);
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Formats the day, month and time of `at`, including seconds. `at` is in ms since 1970. */
export function formatTimestamp(at: number, timeZone: string): string {
  return dateFormat({ timeZone, day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit', second: '2-digit' }).format(at);
}
