const MINUTE = 60;
const HOUR = 60 * MINUTE;

/** Formats a duration, rounded down to seconds, minutes or hours. The units are the same in all languages. */
export function formatAge(seconds: number): string {
  if (seconds < 2 * MINUTE) return `${seconds} s`;
  return seconds < 2 * HOUR ? `${Math.floor(seconds / MINUTE)} min` : `${Math.floor(seconds / HOUR)} h`;
}
