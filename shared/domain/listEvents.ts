// The page loads this file at start-up, so it must not import schemas.

import type { EventState } from './events';
import type { GuestList } from './lists';

/** Returns the ids of the events that a list admits to. */
export function listEventIds({ events }: Pick<GuestList, 'events'>): string[] {
  return events.flatMap(({ event, removed }) => (removed ? [] : event));
}

/** Returns how many of an event's places its guest lists have taken. */
export function countListPlaces({ lists = [] }: Pick<EventState, 'lists'>): number {
  return lists.reduce((sum, { places }) => sum + places, 0);
}
