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
  /** Set if the ticket was identified by its number instead of being scanned. */
  readonly manual?: true;
}

/** When, where and by whom a ticket was refunded, cancelled or replaced. */
export type Stamp = Omit<Admission, 'manual'>;

/** The record of a ticket being given a new code. */
export interface ReplacementView extends Stamp {
  readonly event: string;
  readonly number: number;
  /** The copy number of the first print with the new code, which is marked REPLACEMENT. Prints with lower numbers have an old code. */
  readonly copy: number;
}

/** Returns the replacements of one ticket of a sale, oldest first. */
export function findReplacements(
  { replacements = [] }: { readonly replacements?: readonly ReplacementView[] },
  { event, number }: { readonly event: string; readonly number: number },
): readonly ReplacementView[] {
  return replacements.filter((other) => other.event === event && other.number === number);
}

/** Reports whether this copy number belongs to the first print of a new code, which is not marked as a copy. */
export function isReplacementPrint(
  sale: { readonly replacements?: readonly ReplacementView[] },
  ticket: { readonly event: string; readonly number: number; readonly copy: number | null },
): boolean {
  return findReplacements(sale, ticket).some(({ copy }) => copy === ticket.copy);
}

/** Returns the items, and all of their ticket numbers as one list. */
export function withTickets(items: readonly SoldItem[]) {
  return { tickets: items.flatMap(({ tickets }) => tickets), items };
}
