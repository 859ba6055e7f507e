/** The ways in which a handed-in log can differ from the site's. `describe.ts` puts them into words. */
import type { KioskId } from '../../../shared/ballot';
import type { Fact, Movement } from '../../../shared/domain/handIn/facts';
import type { SaleHistory } from '../../../shared/domain/handIn/handIn';
import type { ReserveSale, TicketNumbers } from '../../../shared/domain/reserves/reserves';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { findVisit, type Sale, type ShopReader, type Verdict } from '../../core/tickets';
import type { HandedInLog, HandedInReserve, Orphan, OtherScan } from './handIn';

/** A dialog shows this many lines below each heading. */
export const NOTES_MAX = 12;

/** Returns a heading with its first notes, and how many more there are. Without notes, it returns nothing. */
export function limitNotes(heading: LocalizedMessage, notes: readonly LocalizedMessage[], limit = NOTES_MAX): LocalizedMessage[] {
  const rest = notes.length > limit ? [localized('lost_more', notes.length - limit)] : [];
  return notes.length === 0 ? [] : [heading, ...notes.slice(0, limit), ...rest];
}

export interface SaleWithHistory {
  readonly sale: ReserveSale;
  readonly history?: SaleHistory | undefined;
}

/** A sale with the refunds and admissions that may have happened. If `isNew` is set, the sale itself is uncertain too. */
export interface UncertainSale extends SaleWithHistory {
  readonly history: SaleHistory;
  readonly isNew: boolean;
}

type Stamp = Pick<ReserveSale, 'kiosk' | 'clerk' | 'at'>;

/** Only a `fact` may be entered. The others are what remains once the sales are. */
export type Difference =
  | { readonly kind: 'fact'; readonly fact: Fact | Movement; readonly verdict: Verdict }
  /** The site lacks its event. */
  | ({ readonly kind: 'lost_sale' } & SaleWithHistory)
  | { readonly kind: 'unknown_admission'; readonly admission: HandedInLog['admissions'][number]; readonly isCertain: boolean }
  /** It is printed, used or partly refunded here. */
  | { readonly kind: 'cancelled_late'; readonly sale: ReserveSale }
  | { readonly kind: 'refunded_twice'; readonly sale: ReserveSale; readonly ticketIndex: number; readonly refund: Stamp }
  /** Only command version 4 can say that a payment failed. */
  | { readonly kind: 'unpaid_awaits_update'; readonly sale: ReserveSale }
  | { readonly kind: 'still_inside'; readonly sale: ReserveSale; readonly ticketIndex: number; readonly leftAt: number }
  | { readonly kind: 'stolen_in_use'; readonly kiosk: KioskId }
  | { readonly kind: 'ledger'; readonly file: string; readonly what: 'forged' | 'guests' | 'unprinted' | 'no_shift'; readonly n: number }
  | ({ readonly kind: 'uncertain_sale' } & UncertainSale)
  | { readonly kind: 'uncertain_scan'; readonly scan: OtherScan }
  | { readonly kind: 'uncertain_orphan'; readonly orphan: Orphan }
  | { readonly kind: 'uncertain_reserve'; readonly reserve: HandedInReserve };

export type FactDifference = Extract<Difference, { kind: 'fact' }>;

/** Returns the price of each ticket that is not refunded, in cents. */
export function listValidPrices({ sale, history }: SaleWithHistory): number[] {
  const refunded = history?.reversals.flatMap(({ ticketIndexes }) => ticketIndexes) ?? [];
  return sale.items.flatMap(({ price, tickets }) => tickets.map(() => price)).filter((_, index) => !refunded.includes(index));
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Returns the name of each ticket of a sale, such as "match 12". */
export function nameTickets({ items }: { readonly items: readonly TicketNumbers[] }): string[] {
  return items.flatMap(({ event, tickets }) => tickets.map((number) => `${event} ${number}`));
}

/** Reports whether a number is free, or in the reserve of a kiosk that can sell it. */
export function isOnSale(shop: ShopReader, event: string, number: number): boolean {
  const reserve = shop.reserves.findByTicket(event, number);
  return shop.inventory.get(event)?.isFree(number) || (reserve?.state === 'open' && shop.isMember(reserve.incarnation));
}

/**
 * Lists what the other log has done with a sale, and this one can't follow.
 * @param own the sale as this log has it
 * @param news the part of `history` that will be entered
 */
export function listConflicts(shop: ShopReader, own: Sale, sale: ReserveSale, history: SaleHistory, news: SaleHistory): Difference[] {
  const conflicts: Difference[] = [];
  if (history.reversals.some(({ status }) => status === 'cancelled') && own.status === 'live' && news.reversals.length === 0)
    conflicts.push({ kind: 'cancelled_late', sale });
  for (const { status, ticketIndexes, ...refund } of history.reversals) {
    const others = shop.reversals.findBySale(own.row).filter(({ at, kiosk }) => at !== refund.at || kiosk !== refund.kiosk);
    const twice = ticketIndexes.filter((index) => status === 'void' && others.some((other) => other.ticketIndexes.includes(index)));
    for (const ticketIndex of twice) conflicts.push({ kind: 'refunded_twice', sale, ticketIndex, refund });
  }
  for (const { ticketIndex, at, leftAt } of history.admissions) {
    const last = leftAt === undefined ? null : findVisit(shop, own, ticketIndex);
    if (last !== null && last.leftAt === undefined && last.at <= at)
      conflicts.push({ kind: 'still_inside', sale, ticketIndex, leftAt: leftAt! });
  }
  return conflicts;
}
