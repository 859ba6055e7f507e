import type { Day } from './day';
import { doorsOpenTime, type EventTimes, isOver, parseTime } from './eventTimes';

// No schemas here: a starting page loads this file.

/** Whose tickets a gate lets in: those of one event, by its id, or of a day's events. */
export type Gate = string | Day;

/**
 * Whether an event takes place on this day. Its doors may open on it before midnight, and it may have begun the day before.
 * Without a start it takes place every day until it ends.
 * @param now ms since 1970
 */
export function isOnDay(event: EventTimes, { from, to }: Day, now: number): boolean {
  const doors = doorsOpenTime(event);
  if (doors === null) return !isOver(event, now);
  return doors < to && (parseTime(event.starts!) >= from || !isOver(event, now));
}
