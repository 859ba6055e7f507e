// The page loads this file at start-up, so it must not import schemas.

import type { EventState } from '../events/events';
import { isOver } from '../events/eventTimes';
import type { GuestList, ListView } from './lists';

/** Returns the ids of the events that a list admits to. */
export function listEventIds({ events }: Pick<GuestList, 'events'>): string[] {
  return events.flatMap(({ event, removed }) => (removed ? [] : event));
}

/** Reports whether a list is one like a season's students: in use, only counted, and for several events. A new event may belong on it. */
export function isSeasonList(list: ListView): boolean {
  return !list.takesPlaces && !list.isExpired && listEventIds(list).length > 1;
}

/** Reports whether a manager has said if a list admits to an event: by adding it, taking it off, or declining it. */
export function isAnswered({ events, declined = [] }: Pick<GuestList, 'events' | 'declined'>, event: string): boolean {
  return declined.includes(event) || events.some((other) => other.event === event);
}

/** Returns the season's lists of which nobody has said if they admit to an event. The gate refuses their guests. */
export function findListsLacking(lists: readonly ListView[], event: string): ListView[] {
  return lists.filter((list) => isSeasonList(list) && !isAnswered(list, event));
}

export function nameListsLacking(lists: readonly ListView[], event: string): string[] {
  return findListsLacking(lists, event).map(({ name }) => name);
}

/** Reports whether an event is over or called off at `now`, in ms since 1970. No list can get it then. */
export function isPast(event: EventState, now: number): boolean {
  return event.cancelled === true || isOver(event, now);
}

/**
 * Returns the events that an answer for all coming games covers. One without a date, such as a parking permit, is not among them: a gate
 * accepts it every day, so each card would admit a second person.
 */
export function listComingGames(events: readonly EventState[], now: number): EventState[] {
  return events.filter((event) => event.starts !== undefined && !isPast(event, now));
}

/** Returns how many of an event's places its guest lists have taken. */
export function countListPlaces({ lists = [] }: Pick<EventState, 'lists'>): number {
  return lists.reduce((sum, { places }) => sum + places, 0);
}
