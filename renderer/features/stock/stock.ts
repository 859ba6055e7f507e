import type { EventState } from '../../../shared/domain/events';
import { type EventTimes, getSalesEndTime, isOver, sortByDate } from '../../../shared/domain/eventTimes';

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
