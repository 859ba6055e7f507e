const MINUTE_SECONDS = 60;
const HOUR_SECONDS = 60 * MINUTE_SECONDS;
const DAY_SECONDS = 24 * HOUR_SECONDS;

/** Formats a duration, rounded down to seconds, minutes, hours or days. The units are the same in all languages. */
export function formatAge(seconds: number): string {
  if (seconds < MINUTE_SECONDS) return `${seconds} s`;
  if (seconds >= 10 * DAY_SECONDS) return `${Math.floor(seconds / DAY_SECONDS)} d`;
  return seconds < 2 * HOUR_SECONDS ? `${Math.floor(seconds / MINUTE_SECONDS)} min` : `${Math.floor(seconds / HOUR_SECONDS)} h`;
}
