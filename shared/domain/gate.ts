import type { Day } from './day';
import { doorsOpenTime, type EventTimes, isOver, parseTime } from './eventTimes';

// This file must not import schemas, because the page loads it at start-up.

/** What a gate admits: the event with this id, or all events of a day. */
export type Gate = string | Day;

/**
 * Reports whether an event takes place on a day. That includes an event whose doors open before midnight, and one that began the day before
 * and is still running. An event without a start time takes place every day until it ends. `now` is in ms since 1970.
 */
export function isOnDay(event: EventTimes, { from, to }: Day, now: number): boolean {
  const doors = doorsOpenTime(event);
  if (doors === null) return !isOver(event, now);
  return doors < to && (parseTime(event.starts!) >= from || !isOver(event, now));
}
