// The formats of `shared/i18n/formatters.ts`, for the site's region and the window's language.

import { HOUR_MS } from '../../shared/constants';
import type { EventTimes } from '../../shared/domain/events/eventTimes';
import * as formatters from '../../shared/i18n/formatters';
import { keepWhole } from '../../shared/i18n/formatters';
import { messages, region } from '../messages';

/** Formats an amount in cents. `short` leaves out ".00", for buttons and chart axes. */
export function formatMoney(cents: number, currency: string, short = false): string {
  return formatters.formatMoney(cents, { currency, region }, short);
}

/** Like `formatMoney`, but returns the currency symbol, the digits and the separators as separate parts. */
export function formatMoneyParts(cents: number, currency: string) {
  return formatters.formatMoneyParts(cents, { currency, region });
}

/** Formats an amount in cents the way a clerk would type it: "12.50" in Canada, "12,50" in Germany, and "1250" for yen. */
export function formatTypedAmount(cents: number, currency: string): string {
  return formatters.formatTypedAmount(cents, { currency, region });
}

/** Parses a typed amount into cents, or returns null if it is invalid. */
export function parseMoney(text: string, currency: string): number | null {
  return formatters.parseMoney(text, { currency, region });
}

/** Returns a sample amount, such as "12.50", for hints that show how to type one. */
export function formatExampleAmount(currency: string): string {
  return formatTypedAmount(1_250, currency);
}

export function decimalSeparator(): string {
  return formatters.getDecimalMark(region);
}

export function formatNumber(value: number): string {
  return formatters.formatNumber(value, region);
}

/** Formats a moment in one of `DATE_STYLES`. A date has its year unless that is the year of `now`, by default the site's time. */
export function formatDateTime(at: formatters.Moment, style: formatters.DateStyle, timeZone: string, now?: formatters.Moment): string {
  return keepWhole(formatters.formatDateTime(at, style, { timeZone, region }, messages.languageCode, now));
}

/** Formats the date and hour of `from`. Adds the time zone if that hour occurs twice because daylight saving time ends. */
export function formatHour(from: number, timeZone: string): string {
  const text = formatDateTime(from, 'dayAndHour', timeZone);
  const isAmbiguous = [from - HOUR_MS, from + HOUR_MS].some((other) => formatDateTime(other, 'dayAndHour', timeZone) === text);
  return isAmbiguous ? formatDateTime(from, 'dayAndHourWithZone', timeZone) : text;
}

/** Formats a date with its year. `at` is in ms since 1970. */
export function formatDate(at: number, timeZone: string): string {
  return formatDateTime(at, 'longDate', timeZone);
}

/** An event's start in the site's time zone, split into the parts shown on the event's tile. */
export interface EventDate {
  /** The abbreviated month, with the year if that is not the current one, or "Today" if the event is today. */
  readonly month: string;
  readonly day: string;
  readonly weekdayAndTime: string;
}

export function formatEventDate(starts: string, timeZone: string, now: Date, allDay?: true): EventDate {
  const format = (style: formatters.DateStyle) => formatDateTime(starts, style, timeZone, now);
  const isToday = format('date') === formatDateTime(now, 'date', timeZone);
  const weekdayAndTime = allDay ? `${format('weekday')} · ${messages.events.tba}` : format(isToday ? 'time' : 'weekdayAndTime');
  return {
    month: isToday ? messages.sales.periods.today : format('month'),
    day: format('day'),
    weekdayAndTime,
  };
}

/** `formatLongDate` in the current language. */
export function formatFullDate(isoTime: string, timeZone: string, allDay?: true): string {
  return keepWhole(formatters.formatLongDate(isoTime, { timeZone, region }, messages, allDay));
}

/** Formats an event's start date and time in the short form used in lists. */
export function formatEventStart({ starts, allDay }: EventTimes, timeZone: string): string {
  if (starts === undefined) return messages.sell.noDate;
  return allDay ? messages.events.withoutTime(formatDateTime(starts, 'date', timeZone)) : formatDateTime(starts, 'dateAndTime', timeZone);
}

/** Says when an event takes place. A postponed event still has its old start, which must not pass for its date. */
export function describeEventDate(event: EventTimes, timeZone: string): string {
  return event.postponed ? messages.events.phases.postponed : formatEventStart(event, timeZone);
}

/** Formats the day of an ISO 8601 time briefly, for example "Dec 28", or "Dec 28, 2026" in another year. */
export function formatDayAndMonth(isoTime: string, timeZone: string): string {
  return formatDateTime(isoTime, 'dayAndMonth', timeZone);
}

/** Returns the everyday name of a time zone, such as "Pacific Time". */
export function formatTimeZone(timeZone: string): string {
  return formatters.nameTimeZone(timeZone, messages.languageCode);
}

export function formatTime(at: formatters.Moment, timeZone: string): string {
  return formatDateTime(at, 'time', timeZone);
}

/** Formats `at` as a time of day, and adds the date if it is not on the same day as `now`. Both are in ms since 1970. */
export function formatShortDateTime(at: number, timeZone: string, now: number): string {
  return formatDateTime(at, formatDate(at, timeZone) === formatDate(now, timeZone) ? 'time' : 'dayAndTime', timeZone);
}

/** Formats the range from `from` to `to` with dates and times, or only `from` if `to` is null. Both are in ms since 1970. */
export function formatTimeRange(from: number, to: number | null, timeZone: string): string {
  const start = formatDateTime(from, 'dayAndTime', timeZone);
  return to === null ? start : `${start} – ${formatShortDateTime(to, timeZone, from)}`;
}

/** Puts the facts that are given on one line, with a dot between them. */
export function joinFacts(...facts: readonly (string | false | null | undefined)[]): string {
  return facts.filter(Boolean).join(' · ');
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Formats the day, month and time of `at`, including seconds. `at` is in ms since 1970. */
export function formatTimestamp(at: number, timeZone: string): string {
  return formatDateTime(at, 'timestamp', timeZone);
}
