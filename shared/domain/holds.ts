import type { Hold } from './events';

/** Returns how many tickets of an event are on hold for customers. */
export function countHeld({ holds = [] }: { readonly holds?: readonly Hold[] }): number {
  return holds.reduce((sum, { n }) => sum + n, 0);
}
