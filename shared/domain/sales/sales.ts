import type { KioskId, Slot } from '../../ballot';
import type { SaleExtras } from './saleExtras';

/** What an undo or a cancellation has put back on hold. */
export interface RestoredHold {
  readonly hold: string;
  readonly n: number;
}

/** Some tickets of one line of a sale. */
export interface ItemTickets {
  readonly event: string;
  readonly category: string;
  /** The number of tickets. */
  readonly n: number;
  readonly tickets: readonly number[];
}

/** One line of a sale. */
export interface SoldItem extends ItemTickets {
  /** The category's name at the time of the sale. */
  readonly categoryName: string;
}

/** Says whom the complimentary tickets of a sale were given to. */
export type Comp = Readonly<NonNullable<SaleExtras['comp']>>;

/** Returns the name by which a sale is known, if it has one. */
export function findSaleName({ pickUp, heldFor, comp }: SaleExtras): string | undefined {
  return pickUp ?? heldFor ?? comp?.guest;
}

/** When and where somebody was admitted with a ticket. */
export interface Admission {
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The time of the log entry, in ms since 1970. */
  readonly at: number;
  readonly slot: Slot;
  /** Set if the ticket was identified by its number instead of being scanned. */
  readonly manual?: true;
}

/** When, where and by whom a ticket was refunded, cancelled or replaced. */
export type AuditStamp = Omit<Admission, 'manual'>;

/** Records that a ticket was replaced, which gave it a new code. */
export interface ReplacementView extends AuditStamp {
  readonly event: string;
  readonly number: number;
  /** The copy number of the first print with the new code, which is marked REPLACEMENT. Prints with lower numbers have an old code. */
  readonly copy: number;
}

/** Returns a ticket's replacement history, oldest first. */
export function findReplacements(
  { replacements = [] }: { readonly replacements?: readonly ReplacementView[] },
  { event, number }: { readonly event: string; readonly number: number },
): readonly ReplacementView[] {
  return replacements.filter((other) => other.event === event && other.number === number);
}

/** Reports whether `ticket.copy` is the first print after a replacement. That print is marked REPLACEMENT rather than COPY. */
export function isReplacementPrint(
  sale: { readonly replacements?: readonly ReplacementView[] },
  ticket: { readonly event: string; readonly number: number; readonly copy: number | null },
): boolean {
  return findReplacements(sale, ticket).some(({ copy }) => copy === ticket.copy);
}

/** Returns the items together with a flat list of their ticket numbers. */
export function withTicketNumbers<Item extends ItemTickets>(items: readonly Item[]) {
  return { tickets: items.flatMap(({ tickets }) => tickets), items };
}
