// Reads the dates of a series, which a shop writes in the format of its user's language.

import { toDateTimeInput } from '../domain/day';
import type { EventState } from '../domain/events/events';
import { formatTypedDate, type TimeFormat } from '../i18n/formatters';
import { type AppError, appError } from '../i18n/messages';

const ENGLISH_HEADER = /\b(?:date|day|time|starts?)\b(?! d)/i;
const ISO_PATTERN = /\b(\d{4})-(\d\d)-(\d\d)/;
const NUMERIC_PATTERN = /\b(\d\d?)([./-])(\d\d?)\2(\d{4}|\d\d)\b/;
/** `Oct. 3, 2027`, `3 October 2027` and `3. Oktober 2027`. */
const NAMED_MONTH_PATTERN = /(?:\b(\d\d?)\.? (\p{L}{3,9})\.?|(\p{L}{3,9})\.? (\d\d?)(?:st|nd|rd|th)?),? (\d{4})\b/u;
const MONTHS = 'jan feb mar|mär apr may|mai jun jul aug sep oct|okt nov dec|dez'
  .split(' ')
  .map((names) => new RegExp(`^(?:${names})`, 'i'));
const TIME_PATTERN = /^\D{1,5}(\d\d?)(?::(\d\d))?(?::\d\d)?\s?(?:([ap])\.?m)?/i;
const MONTH_COUNT = MONTHS.length;
const NOON = 12;
const DAY_LENGTH = 'YYYY-MM-DD'.length;
/** How many of a file's dates an error names. */
const NAMED_DATES_MAX = 5;

/**
 * Returns a function that reads a cell of this column as `2027-10-03` or `2027-10-03T19:00`, or returns null if it has no date.
 * If no cell tells what `10/03/2027` begins with, an English file is taken to be American, unless the site's region also writes slashes and
 * puts the day first, as Britain does.
 */
export function createDateReader(header: string, cells: readonly string[], region: string): (cell: string) => string | null {
  const isAmerican = ENGLISH_HEADER.test(header) && !formatTypedDate('2027-10-03', region).startsWith('03/');
  const cannotBeMonth = (position: number) => cells.some((cell) => Number(NUMERIC_PATTERN.exec(cell)?.[position]) > MONTH_COUNT);
  const isMonthFirst = cannotBeMonth(3) || (isAmerican && !cannotBeMonth(1));
  return (cell) => {
    const [match, year = 0, month = 0, day = 0] = findDay(cell, isMonthFirst) ?? [];
    if (match === undefined || month < 1 || month > MONTH_COUNT || day < 1 || day > 31) return null;
    return `${year < 100 ? 2000 + year : year}-${pad(month)}-${pad(day)}${readTime(cell.slice(match.index + match[0].length))}`;
  };
}

/**
 * Returns the one of these dates that the events are on, or an error that says that there is none. The time counts only on a day with
 * several games, because a shop may give the time at which the doors open.
 * @throws AppError if the events are on several of the dates
 */
export function findEventDate(
  dates: readonly string[],
  events: readonly Pick<EventState, 'name' | 'starts'>[],
  site: TimeFormat,
): string | AppError | undefined {
  const matches = events.map(({ name, starts }) => {
    const start = starts === undefined ? '' : toDateTimeInput(starts, site.timeZone);
    const sameDay = dates.filter((date) => date.slice(0, DAY_LENGTH) === start.slice(0, DAY_LENGTH));
    const match = sameDay.length === 1 ? sameDay[0] : sameDay.find((date) => date === start);
    if (match !== undefined) return match;
    const named = (sameDay.length > 0 ? sameDay : dates).toSorted().map((date) => formatTypedDate(date, site.region));
    return appError(
      'guests_other_date',
      name,
      [...named.slice(0, NAMED_DATES_MAX), ...(named.length > NAMED_DATES_MAX ? ['…'] : [])].join('; '),
    );
  });
  if (new Set(matches.filter((match) => typeof match === 'string')).size > 1) throw appError('guests_several_dates');
  return matches.find((match) => typeof match !== 'string') ?? matches[0];
}

function findDay(cell: string, isMonthFirst: boolean): [match: RegExpExecArray, year: number, month: number, day: number] | null {
  const iso = ISO_PATTERN.exec(cell);
  if (iso !== null) return [iso, Number(iso[1]), Number(iso[2]), Number(iso[3])];
  const numeric = NUMERIC_PATTERN.exec(cell);
  if (numeric !== null) {
    const [month, day] = isMonthFirst && numeric[2] !== '.' ? [numeric[1], numeric[3]] : [numeric[3], numeric[1]];
    return [numeric, Number(numeric[4]), Number(month), Number(day)];
  }
  const named = NAMED_MONTH_PATTERN.exec(cell);
  return (
    named && [named, Number(named[5]), MONTHS.findIndex((name) => name.test((named[2] ?? named[3])!)) + 1, Number(named[1] ?? named[4])]
  );
}

function readTime(text: string): string {
  const [, hour, minute, half] = TIME_PATTERN.exec(text) ?? [];
  if (minute === undefined && half === undefined) return '';
  const hours = half === undefined ? Number(hour) : (Number(hour) % NOON) + (half.toLowerCase() === 'p' ? NOON : 0);
  return `T${pad(hours)}:${minute ?? '00'}`;
}

function pad(number: number): string {
  return String(number).padStart(2, '0');
}
