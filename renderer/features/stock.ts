import type { EventState } from '../../shared/domain/events';
import { isOver, sortByDate } from '../../shared/domain/eventTimes';

/** Below this number, or this share of the capacity, a warning is shown. */
const LOW_COUNT = 10;
const LOW_SHARE = 0.1;

export type Stock = 'plenty' | 'low' | 'sold_out' | 'closed';

/** Classifies an event's remaining tickets for display. */
export function stockLevel({ remaining, capacity, open }: Pick<EventState, 'remaining' | 'capacity' | 'open'>): Stock {
  if (!open) return 'closed';
  if (remaining === 0) return 'sold_out';
  return remaining < LOW_COUNT || remaining < capacity * LOW_SHARE ? 'low' : 'plenty';
}

export function canBeSold(event: Pick<EventState, 'remaining' | 'capacity' | 'open'>): boolean {
  const stock = stockLevel(event);
  return stock === 'plenty' || stock === 'low';
}

/** Returns the events with the tickets of this hold counted as available. */
export function includeHeld(events: readonly EventState[], hold: string | undefined): readonly EventState[] {
  return events.map((event) => {
    const held = event.holds?.find(({ id }) => id === hold);
    return held === undefined ? event : { ...event, remaining: event.remaining + held.n };
  });
}

/** The events to sell, the next one first. Those that are over are left out unless a manager has reopened them. @param now ms since 1970 */
export function eventsOnSale(events: readonly EventState[], now: number): readonly EventState[] {
  return sortByDate(events, now).filter((event) => event.open || !isOver(event, now));
}
