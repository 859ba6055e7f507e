import { DAY_MS } from '../constants';
import { getDateFormat, toDate } from '../i18n/formatters';

const WALL_CLOCK_FORMAT = {
  hourCycle: 'h23',
  year: 'numeric',
  month: 'numeric',
  day: 'numeric',
  hour: 'numeric',
  minute: 'numeric',
  second: 'numeric',
} as const;

/** Asking for a zone's time takes microseconds, and an export asks for each row. So the offsets of the days until about 2100 are kept. */
const CACHED_DAYS = 47_500;
const offsetsByZone = new Map<string, Map<number, number>>();

/** Returns the wall-clock time in a time zone at the moment `at`, expressed as ms since 1970 as if that time were UTC. */
export function toWallClock(at: number, timeZone: string): number {
  const day = Math.floor(at / DAY_MS);
  if (!(day >= 0 && day < CACHED_DAYS)) return lookUpWallClock(at, timeZone);
  // No zone changes its clocks and changes them back within a day.
  const offsetMs = findOffsetMs(day, timeZone);
  return offsetMs === findOffsetMs(day + 1, timeZone) ? Math.floor(at / 1_000) * 1_000 + offsetMs : lookUpWallClock(at, timeZone);
}

/** Returns a zone's offset at the start of a day, which is counted from 1970 in UTC. */
function findOffsetMs(day: number, timeZone: string): number {
  const offsets = offsetsByZone.get(timeZone) ?? new Map<number, number>();
  if (!offsets.has(day)) offsetsByZone.set(timeZone, offsets.set(day, lookUpWallClock(day * DAY_MS, timeZone) - day * DAY_MS));
  return offsets.get(day)!;
}

function lookUpWallClock(at: number, timeZone: string): number {
  const parts = getDateFormat('en-US', { ...WALL_CLOCK_FORMAT, timeZone }).formatToParts(toDate(at));
  const readPart = (type: Intl.DateTimeFormatPartTypes) => Number(parts.find((candidate) => candidate.type === type)?.value);
  return Date.UTC(readPart('year'), readPart('month') - 1, readPart('day'), readPart('hour'), readPart('minute'), readPart('second'));
}

/**
 * Converts a wall-clock time back to ms since 1970; the inverse of `toWallClock`. A time that does not exist because the clocks go forward
 * is moved forward too, so 02:30 becomes 03:30.
 */
export function fromWallClock(wallTime: number, timeZone: string): number {
  const refineGuess = (at: number) => wallTime - (toWallClock(at, timeZone) - at);
  // The first guess may use the UTC offset from the wrong side of a daylight saving change, so a second pass corrects it.
  const firstGuess = refineGuess(wallTime);
  const secondGuess = refineGuess(firstGuess);
  return toWallClock(secondGuess, timeZone) === wallTime ? secondGuess : Math.max(firstGuess, secondGuess);
}

/** A calendar day, from midnight (inclusive) to the next midnight (exclusive), in ms since 1970. */
export interface DayRange {
  readonly from: number;
  readonly to: number;
}

/** Returns the day that begins at `midnight`, which is a wall-clock time as returned by `toWallClock`. */
function toDayRange(midnight: number, timeZone: string): DayRange {
  return { from: fromWallClock(midnight, timeZone), to: fromWallClock(midnight + DAY_MS, timeZone) };
}

/** Returns the calendar day, in the given time zone, that lies `daysAgo` days before `now`. */
export function getDayRange(now: number, timeZone: string, daysAgo: number): DayRange {
  return toDayRange(Math.floor(toWallClock(now, timeZone) / DAY_MS) * DAY_MS - daysAgo * DAY_MS, timeZone);
}

/** Returns the week that `now` is in, in the given time zone. It begins on `firstWeekday`, which is 1 for Monday and 7 for Sunday. */
export function getWeek(now: number, timeZone: string, firstWeekday: number): DayRange {
  const daysAgo = (new Date(toWallClock(now, timeZone)).getUTCDay() - firstWeekday + 7) % 7;
  return { from: getDayRange(now, timeZone, daysAgo).from, to: getDayRange(now, timeZone, daysAgo - 6).to };
}

/** Returns the calendar month that lies `monthsAgo` months before that of `now`, in the given time zone. */
export function getMonth(now: number, timeZone: string, monthsAgo: number): DayRange {
  const today = new Date(toWallClock(now, timeZone));
  const getStart = (ago: number) => fromWallClock(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - ago), timeZone);
  return { from: getStart(monthsAgo), to: getStart(monthsAgo - 1) };
}

/** Parses the value of a date input, such as `2026-11-28`. Returns null if the date is incomplete. */
export function parseDayRange(date: string, timeZone: string): DayRange | null {
  const midnight = /^\d{4}-\d{2}-\d{2}$/.test(date) ? Date.parse(`${date}T00:00:00Z`) : Number.NaN;
  return Number.isNaN(midnight) ? null : toDayRange(midnight, timeZone);
}

/** Formats a time, in ms since 1970, as the value of a date input. */
export function toDateInput(at: number, timeZone: string): string {
  return new Date(toWallClock(at, timeZone)).toISOString().slice(0, 10);
}

/** Converts an ISO 8601 time to the value of a `datetime-local` input, such as `2026-11-28T19:00`. */
export function toDateTimeInput(iso: string, timeZone: string): string {
  return new Date(toWallClock(Date.parse(iso), timeZone)).toISOString().slice(0, 16);
}

/** Returns the next occurrence of a local time of day, such as `18:30`, as ISO 8601 with offset. */
export function findNextTimeOfDay(time: string, now: number, timeZone: string): string {
  const [today, tomorrow] = [0, -1].map((daysAgo) => {
    const { from } = getDayRange(now, timeZone, daysAgo);
    return fromDateTimeInput(`${toDateInput(from, timeZone)}T${time}`, timeZone);
  });
  return Date.parse(today!) > now ? today! : tomorrow!;
}

/**
 * Converts the value of a `datetime-local` input to ISO 8601, with the time zone's UTC offset on that date.
 * @param initial the ISO 8601 time that the input was filled with. If the input still shows it, that time is returned. This matters when
 * the clocks go back, because the same local time then occurs twice.
 */
export function fromDateTimeInput(localTime: string, timeZone: string, initial?: string): string {
  if (initial !== undefined && localTime === toDateTimeInput(initial, timeZone)) return toLocalIso(Date.parse(initial), timeZone);
  return toLocalIso(fromWallClock(Date.parse(`${localTime}:00Z`), timeZone), timeZone);
}

/** Formats a time, in ms since 1970, as ISO 8601 with the time zone's UTC offset at that moment. Seconds are set to zero. */
export function toLocalIso(at: number, timeZone: string): string {
  const minute = Math.floor(at / 60_000) * 60_000;
  const wallTime = toWallClock(minute, timeZone);
  const offsetMinutes = Math.round((wallTime - minute) / 60_000);
  const pad = (n: number) => String(Math.floor(n)).padStart(2, '0');
  const offset = `${offsetMinutes < 0 ? '-' : '+'}${pad(Math.abs(offsetMinutes) / 60)}:${pad(Math.abs(offsetMinutes) % 60)}`;
  return `${new Date(wallTime).toISOString().slice(0, 16)}:00${offset}`;
}
