import { countListPlaces } from '../gate/listEvents';
import type { EventState, Hold } from './events';

/** Returns how many tickets of an event are on hold for customers. */
export function countHeld({ holds = [] }: { readonly holds?: readonly Hold[] }): number {
  return holds.reduce((sum, { n }) => sum + n, 0);
}

/** Returns how many tickets of an event are not sold: those on sale, those on hold, and the places of its guest lists. */
export function countUnsold(event: EventState): number {
  return event.remaining + countHeld(event) + countListPlaces(event);
}
