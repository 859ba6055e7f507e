import type { EventState } from '../../../shared/domain/events/events';
import { isOver, sortByDate } from '../../../shared/domain/events/eventTimes';

export { type CalendarEvent, findDefaultEvent, isOnSale } from '../../../shared/domain/events/currentEvents';

/** An event's stock counts as low if it is under `LOW_STOCK_COUNT` tickets, or under `LOW_STOCK_RATIO` of the event's capacity. */
const LOW_STOCK_COUNT = 10;
const LOW_STOCK_RATIO = 0.1;

export type StockLevel = 'plenty' | 'low' | 'sold_out' | 'closed';

export function getStockLevel({ remaining, capacity, open }: Pick<EventState, 'remaining' | 'capacity' | 'open'>): StockLevel {
  if (!open) return 'closed';
  if (remaining === 0) return 'sold_out';
  return remaining < LOW_STOCK_COUNT || remaining < capacity * LOW_STOCK_RATIO ? 'low' : 'plenty';
}

export function canBeSold(event: Pick<EventState, 'remaining' | 'capacity' | 'open'>): boolean {
  const stock = getStockLevel(event);
  return stock === 'plenty' || stock === 'low';
}

/** Returns a copy of `events` in which the given hold's tickets count as remaining stock. */
export function addHoldToStock(events: readonly EventState[], holdId: string | null | undefined): readonly EventState[] {
  return events.map((event) => {
    const hold = event.holds?.find(({ id }) => id === holdId);
    return hold === undefined ? event : { ...event, remaining: event.remaining + hold.n };
  });
}

/** Returns the events to offer at `now`, soonest first. Past events are omitted unless a manager has reopened them. */
export function listEventsOnSale<E extends EventState>(events: readonly E[], now: number): readonly E[] {
  return sortByDate(events, now).filter((event) => event.open || !isOver(event, now));
}
