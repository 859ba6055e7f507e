import { type EventTimes, parseTime, salesEndTime } from '../../shared/domain/eventTimes';

const MS_PER_HOUR = 60 * 60 * 1_000;

/** Half an hour before the start, but at least an hour from now, and not after the sales. @param now ms since 1970 @returns ISO 8601 */
export function usualEnd(event: EventTimes, now: number): string {
  const usual = event.starts === undefined ? 0 : parseTime(event.starts) - MS_PER_HOUR / 2;
  const wanted = Math.max(usual, now + MS_PER_HOUR);
  const salesEnd = salesEndTime(event) ?? 0;
  return new Date(salesEnd > now ? Math.min(wanted, salesEnd) : wanted).toISOString();
}
