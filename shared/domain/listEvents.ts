// The page loads this file at start-up, so it must not import schemas.

import type { EventState } from './events';
import type { GuestList, ListView } from './lists';

/** Returns the ids of the events that a list admits to. */
export function listEventIds({ events }: Pick<GuestList, 'events'>): string[] {
  return events.flatMap(({ event, removed }) => (removed ? [] : event));
}

/** Reports whether a list is one like a season's students: in use, only counted, and for several events. A new event may belong on it. */
export function isSeasonList(list: ListView): boolean {
  return !list.takesPlaces && !list.isExpired && listEventIds(list).length > 1;
}

/** Returns the names of the season's lists that don't admit to an event. */
export function nameListsLacking(lists: readonly ListView[], event: string): string[] {
  return lists.flatMap((list) => (isSeasonList(list) && !listEventIds(list).includes(event) ? list.name : []));
}

/** Returns how many of an event's places its guest lists have taken. */
export function countListPlaces({ lists = [] }: Pick<EventState, 'lists'>): number {
  return lists.reduce((sum, { places }) => sum + places, 0);
}
