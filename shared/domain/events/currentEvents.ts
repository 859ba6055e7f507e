import { getDayRange } from '../day';
import type { EventState } from './events';
import { type EventTimes, getSalesEndTime, isOnDay, isOver, sortByDate } from './eventTimes';

/** What the calendar says about an event. It has no stock, which differs with the network. */
export type CalendarEvent = EventTimes & Pick<EventState, 'id' | 'open' | 'reopened'>;

/** Reports whether an event is on sale at `now`. `open` alone goes by the log's time, which stands still while there is no majority. */
export function isOnSale(event: CalendarEvent, now: number): boolean {
  const end = event.reopened ? null : getSalesEndTime(event);
  return event.open && (end === null || now < end);
}

/** Returns the event that a sale or a hold is for until the clerk chooses another: the next one on sale, even if none of it is left. */
export function findDefaultEvent<E extends CalendarEvent>(events: readonly E[], now: number): E | undefined {
  return sortByDate(events, now).find((event) => isOnSale(event, now));
}

/** Returns today's events or, on a day without one, the next event on sale. */
export function listCurrentEvents(all: readonly EventState[], now: number, timeZone: string): readonly EventState[] {
  const events = all.filter(({ cancelled, postponed }) => !cancelled && !postponed);
  const today = getDayRange(now, timeZone, 0);
  const todays = events.filter((event) => isOnDay(event, today, now) && !isOver(event, now));
  return todays.length > 0 ? todays : [findDefaultEvent(events, now) ?? []].flat();
}
