import type { Hold } from './events';

export function countHeld({ holds = [] }: { readonly holds?: readonly Hold[] }): number {
  return holds.reduce((sum, { n }) => sum + n, 0);
}
