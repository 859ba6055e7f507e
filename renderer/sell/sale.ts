import type { EventState, Refusal, Response } from '../../shared/api/responses';
import type { SaleView } from '../../shared/api/service';
import type { PendingSale } from '../../shared/api/till';
import type { BuyResponse } from '../../shared/commands/buy';
import { invariant } from '../../shared/invariant';
import { type Cart, countsByEvent, cutTo } from './cart';

/** A sale in the log or the ledger, as the screen shows it. */
export type Sold = Pick<BuyResponse, 'sale' | 'slot' | 'tickets' | 'items' | 'total' | 'payment' | 'unreported'>;

export type SaleState =
  | { readonly kind: 'idle' }
  | { readonly kind: 'selling'; readonly pending: PendingSale }
  /** It may be sold. The kiosk asks again until the log answers. */
  | { readonly kind: 'checking'; readonly pending: PendingSale }
  /** The clerk has cancelled it. It may still be sold until the log has answered. */
  | { readonly kind: 'cancelling'; readonly pending: PendingSale }
  /** The log says that it was not and never will be sold. */
  | { readonly kind: 'cancelled'; readonly pending: PendingSale }
  /** fresh: just sold, so its tickets are to be printed. False after a reload. */
  | { readonly kind: 'sold'; readonly sold: Sold; readonly fresh: boolean; readonly printed: boolean }
  /** The last sale, after it was given back. */
  | { readonly kind: 'undone'; readonly sold: Sold }
  | { readonly kind: 'refused'; readonly refusal: Refusal; readonly pending: PendingSale };

/** What to save for a reload: a sale without an answer. */
export function toPendingSale(state: SaleState): PendingSale | null {
  return state.kind === 'selling' || state.kind === 'checking' || state.kind === 'cancelling' ? state.pending : null;
}

/** The state after the final response to a sale. */
export function afterResponse(pending: PendingSale, response: Response): SaleState {
  if (!response.ok)
    return response.reason === 'cancelled' ? { kind: 'cancelled', pending } : { kind: 'refused', refusal: response, pending };
  invariant(response.op === 'buy', `the response to a buy is that of a ${response.op}`);
  return { kind: 'sold', sold: response, fresh: true, printed: false };
}

/**
 * The smaller cart to offer if fewer tickets are left; null for none. The refusal only has the count of the first event that fell short.
 * For the others this kiosk's own counts are used.
 */
export function reducedOffer(state: SaleState, events: readonly Pick<EventState, 'id' | 'remaining'>[]): Cart | null {
  if (state.kind !== 'refused' || state.refusal.reason !== 'not_enough') return null;
  const { refusal, pending } = state;
  const counts = countsByEvent(pending.order.items);
  let cart: Cart = pending.order.items;
  for (const [event, n] of counts) {
    const left = counts.size === 1 ? refusal.remaining : events.find(({ id }) => id === event)?.remaining;
    if (left !== undefined && left < n) cart = cutTo(cart, event, left);
  }
  return cart.length === 0 || cart === pending.order.items ? null : cart;
}

/** A sale from the log, as the screen shows it: without refunded tickets. */
export function toSold({ sale, slot, items, payment, unreported }: SaleView): Sold {
  const left = items
    .map((item) => ({ ...item, tickets: item.tickets.filter((_, place) => item.states[place] !== 'void') }))
    .filter(({ tickets }) => tickets.length > 0);
  return {
    sale,
    slot,
    ...(unreported ? { unreported } : {}),
    total: left.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0),
    // The change was for all tickets.
    payment:
      left.length === items.length && left.every(({ tickets }, index) => tickets.length === items[index]!.tickets.length)
        ? payment
        : { ...payment, change: 0 },
    tickets: left.flatMap(({ tickets }) => tickets),
    items: left.map(({ event, category, tickets }) => ({ event, category, n: tickets.length, tickets })),
  };
}

/** The state after the log has changed: the last sale may have been reported, printed, refunded in part or given back. */
export function afterChange(state: SaleState, sale: SaleView): SaleState {
  if (state.kind !== 'sold' || state.sold.sale !== sale.sale) return state;
  if (sale.status !== 'live') return { kind: 'undone', sold: state.sold };
  const printed = sale.items.every(({ states, confirmed }) => states.every((ticket, place) => ticket === 'void' || confirmed[place]));
  const sold = toSold(sale);
  const same =
    sold.unreported === state.sold.unreported &&
    sold.tickets.length === state.sold.tickets.length &&
    sold.payment.kind === state.sold.payment.kind;
  return printed === state.printed && same ? state : { ...state, printed, sold: same ? state.sold : sold };
}

/** Whether a new sale can begin: not before the last one has an answer. */
export function mayBegin(state: SaleState): boolean {
  return toPendingSale(state) === null;
}
