import type { Sale } from './sales';

/** Place of a ticket in its sale, from 0; -1 if it is not one of its tickets. */
export function findTicketIndex({ items }: Sale, event: string, number: number): number {
  let place = 0;
  for (const { pool, tickets } of items) {
    const at = pool.spec.id === event ? tickets.indexOf(number) : -1;
    if (at !== -1) return place + at;
    place += tickets.length;
  }
  return -1;
}
