import type { KioskId, Slot } from '../ballot';

export interface SoldItem {
  readonly event: string;
  readonly category: string;
  /** The number of tickets. */
  readonly n: number;
  readonly tickets: readonly number[];
}

/** When and where somebody was admitted with a ticket. */
export interface Admission {
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The log's time, in ms since 1970. */
  readonly at: number;
  readonly slot: Slot;
}

/** When, where and by whom a sale was refunded or cancelled. */
export type ReversalStamp = Admission;

/** Returns the items, and all of their ticket numbers as one list. */
export function withTickets(items: readonly SoldItem[]) {
  return { tickets: items.flatMap(({ tickets }) => tickets), items };
}
