const MINUTE_SECONDS = 60;
const HOUR_SECONDS = 60 * MINUTE_SECONDS;

/** Formats a duration, rounded down to seconds, minutes or hours. The units are the same in all languages. */
export function formatAge(seconds: number): string {
  if (seconds < MINUTE_SECONDS) return `${seconds} s`;
  return seconds < 2 * HOUR_SECONDS ? `${Math.floor(seconds / MINUTE_SECONDS)} min` : `${Math.floor(seconds / HOUR_SECONDS)} h`;
}
