import type { KioskId } from '../../ballot';
import { formatId } from '../../i18n/ticketText';
import type { Hold } from '../events/events';
import type { SearchRow } from './search';

/** Where and when a sale that was kept for pick-up has reached its guest. */
export interface PickedUp {
  /** Whether its tickets were printed first, or its guest was checked in without them. */
  readonly by: 'print' | 'check-in';
  readonly kiosk: KioskId;
  /** The log's time, in ms since 1970. */
  readonly at: number;
}

/** Reports whether a sale is kept for pick-up, and has not been picked up. */
export function awaitsPickUp(sale: { readonly pickUp?: string | undefined; readonly pickedUp?: PickedUp } | null | undefined): boolean {
  return sale?.pickUp !== undefined && sale.pickedUp === undefined;
}

/** Reports whether a sale was picked up in another way than from this kiosk's printer. */
export function isPickedUpElsewhere({ pickedUp }: { readonly pickedUp?: PickedUp }, kiosk: KioskId): boolean {
  return pickedUp !== undefined && (pickedUp.by !== 'print' || pickedUp.kiosk !== kiosk);
}

/** Returns what a search finds a hold by. @param event the name of its event, if that counts */
export function toHoldRow(hold: Pick<Hold, 'id' | 'for'>, event?: string): SearchRow {
  return { names: [hold.for], texts: [formatId(hold.id), event] };
}

/** The most sales that one search of will-call lists. */
export const WILL_CALL_ROWS_MAX = 1_000;

/** A sale that was kept for pick-up. One for several events is listed once, under the first of the searched events that is not cancelled. */
export interface WillCallSale {
  readonly sale: string;
  readonly name: string;
  /** Whose guest they are, if the sale has comps that say so. */
  readonly host?: string;
  readonly event: string;
  /** How many tickets the sale has for `event`, without refunded ones, and how many of them are used. */
  readonly tickets: number;
  readonly used: number;
  /** For how many further events it has tickets. */
  readonly otherEvents: number;
  /** Set if `event` is cancelled. */
  readonly isCancelled?: true;
  /** Omitted while the sale waits. */
  readonly pickedUp?: PickedUp;
}

export interface WillCallPage {
  /** By event, and then by name. */
  readonly sales: readonly WillCallSale[];
  /** Whether more sales match than the query's `limit`. */
  readonly hasMore: boolean;
  /** Set if no sale or hold has the text as its name or number, so that the names of the events count too. */
  readonly isBroad?: true;
}
