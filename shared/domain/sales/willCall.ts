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

/** What is left of a sale that was picked up in part. A ticket is picked up once it is claimed for printing, or checked in. */
export interface PickUpRest {
  /** The valid tickets that still wait. */
  readonly tickets: readonly { readonly event: string; readonly number: number }[];
  /** How many tickets are picked up. A kiosk names this number to take the rest, so that it can't get in another kiosk's way. */
  readonly after: number;
}

/** Reports whether a sale is kept for pick-up, and none of its tickets has been picked up. */
export function awaitsPickUp(sale: { readonly pickUp?: string | undefined; readonly pickedUp?: PickedUp } | null | undefined): boolean {
  return sale?.pickUp !== undefined && sale.pickedUp === undefined;
}

/** Reports whether all tickets of a sale wait for pick-up, or a rest of them. */
export function hasTicketsWaiting(sale: (Parameters<typeof awaitsPickUp>[0] & { readonly rest?: PickUpRest }) | null | undefined): boolean {
  return awaitsPickUp(sale) || sale?.rest !== undefined;
}

/**
 * Reports whether another kiosk's printer or a gate has got in first.
 * @param after `PickUpRest.after` as the clerk has seen it, if they hand over a rest
 */
export function isPickedUpElsewhere(
  { pickedUp, handedOverBy, rest }: { readonly pickedUp?: PickedUp; readonly handedOverBy?: KioskId; readonly rest?: PickUpRest },
  kiosk: KioskId,
  after?: number,
): boolean {
  return pickedUp !== undefined && handedOverBy !== kiosk && (rest === undefined || rest.after !== after);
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
  /** Omitted while the whole sale waits. */
  readonly pickedUp?: PickedUp;
  /** Set if it was picked up in part: how many of its valid tickets, for all its events, are picked up, and how many wait. */
  readonly part?: { readonly pickedUp: number; readonly waiting: number };
}

/** Reports whether a listed sale has tickets to hand over. */
export function isWaiting({ pickedUp, part, isCancelled }: WillCallSale): boolean {
  return (pickedUp === undefined || part !== undefined) && !isCancelled;
}

export interface WillCallPage {
  /** By event, and then by name. The query may ask for those that wait first. */
  readonly sales: readonly WillCallSale[];
  /** Whether more sales match than the query's `limit`. */
  readonly hasMore: boolean;
  /** Set if no sale or hold has the text as its name or number, so that the names of the events count too. */
  readonly isBroad?: true;
}
