import type { Hold } from './events';

/** How many tickets of an event are held for somebody. */
export function countHeld({ holds = [] }: { readonly holds?: readonly Hold[] }): number {
  return holds.reduce((sum, { n }) => sum + n, 0);
}
