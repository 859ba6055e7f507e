import { useRef, useState } from 'react';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskSummary, KioskView, SaleView } from '../../shared/api/service';
import type { Order, PendingSale } from '../../shared/api/till';
import type { KioskId, Slot } from '../../shared/ballot';
import type { BuyResponse } from '../../shared/commands/buy';
import type { EventState } from '../../shared/domain/events';
import { invariant } from '../../shared/invariant';
import { useSaleView } from '../api/queries';
import { replicationState } from '../features/members';
import { isOffline } from '../features/offline';
import { play } from '../features/sound';
import { toast } from '../features/Toast';
import { newRequestId, useAction } from '../features/useAction';
import { refundedText } from '../features/VoidDialog';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { refusalError } from '../ui/errors';
import { type Cart, countsByEvent, limitCart } from './cart';
import { keepTill, savedTill } from './useOrder';

/** A sale in the log or the ledger, as the screen shows it. */
type Sold = Pick<BuyResponse, 'sale' | 'slot' | 'tickets' | 'items' | 'total' | 'payment' | 'unreported'>;

export type SaleState =
  | { readonly kind: 'idle' }
  | { readonly kind: 'selling'; readonly pending: PendingSale }
  /** The outcome is unknown. The kiosk retries until the log responds. */
  | { readonly kind: 'checking'; readonly pending: PendingSale }
  /** The clerk has cancelled it. It may still be sold until the log has answered. */
  | { readonly kind: 'cancelling'; readonly pending: PendingSale }
  /** The log says that it was not and never will be sold. */
  | { readonly kind: 'cancelled'; readonly pending: PendingSale }
  /** `fresh` means that the sale has just been made, so its tickets should be printed. It is false after a reload. */
  | { readonly kind: 'sold'; readonly sold: Sold; readonly fresh: boolean; readonly printed: boolean }
  /** The last sale, after it was refunded. */
  | { readonly kind: 'undone'; readonly sold: Sold }
  | { readonly kind: 'refused'; readonly refusal: Refusal; readonly pending: PendingSale };

/** Returns the sale that is still waiting for its response, or null. It is saved, so that it can be resumed after a reload. */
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
    if (left !== undefined && left < n) cart = limitCart(cart, event, left);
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
    // The change applied to the whole sale, so hide it after a partial refund.
    payment:
      left.length === items.length && left.every(({ tickets }, index) => tickets.length === items[index]!.tickets.length)
        ? payment
        : { ...payment, change: 0 },
    tickets: left.flatMap(({ tickets }) => tickets),
    items: left.map(({ event, category, tickets }) => ({ event, category, n: tickets.length, tickets })),
  };
}

/** Returns the state after the log has changed: the last sale may have been reported, printed or refunded, in part or in full. */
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

/** Whether a new sale can begin, which is once the previous one has its response. */
export function canBegin(state: SaleState): boolean {
  return toPendingSale(state) === null;
}

export type Sale = ReturnType<typeof useSale>;

/**
 * The current sale: one at a time per window. After a reload it continues.
 * @param ordering the next order is being typed
 */
export function useSale(view: KioskView, ordering: boolean) {
  const [buy, cancel, refund] = [useAction(), useAction(), useAction()];
  const [{ pending: resumed, last }] = useState(savedTill);
  /** Null at first, unless a sale is resumed. While it is null, the last sale from before the reload or lock is looked up. */
  const [saved, setState] = useState<SaleState | null>(resumed && { kind: 'selling', pending: resumed });

  const current = useSaleView(saved === null ? last : saved.kind === 'sold' ? saved.sold.sale : null);
  if (saved === null && current?.status === 'live') setState({ kind: 'sold', sold: toSold(current), fresh: false, printed: false });
  if (saved !== null && current !== null && afterChange(saved, current) !== saved) setState(afterChange(saved, current));
  const state: SaleState =
    saved?.kind === 'selling' && buy.delayed !== null
      ? { ...saved, kind: buy.delayed.cancelling ? 'cancelling' : 'checking' }
      : (saved ?? { kind: 'idle' });

  const enter = (next: SaleState) => {
    keepTill({ pending: toPendingSale(next), last: next.kind === 'sold' ? next.sold.sale : null });
    setState(next);
  };
  const sell = async (pending: PendingSale) => {
    enter({ kind: 'selling', pending });
    const items = pending.order.items.map(({ event, category, n }) => ({ event, category, n }));
    const response = await buy.run({ op: 'buy', id: pending.id, ...pending.order, items });
    if (response !== null) enter(afterResponse(pending, response));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, with the same request id
  useEffect(() => {
    if (resumed !== null) void sell(resumed);
  }, []);

  // Offline, a cancellation gets no response. Once it is saved, the sale moves to Messages, and the next one can begin.
  const abandoned = isOffline(view) && state.kind === 'cancelling' ? state.pending : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each sale
  useEffect(() => {
    if (abandoned === null) return;
    const { kind } = abandoned.order.payment;
    toast(messages.reserve.cancelled + (kind === 'card' || kind === 'split' ? ` ${messages.payment.charged}` : ''));
    buy.detach();
    enter({ kind: 'idle' });
  }, [abandoned]);

  const sound = state.kind === 'sold' && state.fresh ? 'good' : state.kind === 'refused' ? 'refused' : null;
  useEffect(() => {
    if (sound !== null) play(sound);
  }, [sound]);

  const [unseen, setUnseen] = useState<SaleState | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the cart at the time of the response counts
  useEffect(() => {
    if (saved?.kind === 'refused' && ordering) setUnseen(saved);
  }, [saved]);

  const [undone, setUndone] = useState<string | null>(null);
  /** The sale in the result panel. */
  const shown = useRef<string>(undefined);
  shown.current = 'sold' in state && !ordering ? state.sold.sale : undefined;
  return {
    state,
    /** The kiosks that have reported the last sale, even if they are offline now. */
    agreed: useAgreed(view.kiosks, state.kind === 'sold' ? state.sold.slot : null),
    /** True if a refusal came while the next order was being typed. It stays until the clerk has seen it. */
    unseen: unseen === state,
    /** True if the last sale was undone here, so that this clerk gives the money back. */
    undoneHere: state.kind === 'undone' && state.sold.sale === undone,
    /** The dialog that shows "Checking" while an undo is delayed. */
    dialog: refund.dialog,
    begin(order: Order) {
      // A second tap before the screen has changed must not sell again.
      if (savedTill().pending === null) void sell({ id: newRequestId(), order });
    },
    /** Cancels the sale in progress. The log decides whether it was sold. */
    async cancelSale() {
      if (state.kind !== 'checking') return;
      const response = await cancel.run({ op: 'cancel', target: state.pending.id });
      if (response?.ok === false) toast(refusalError(response));
    },
    dismiss: () => canBegin(state) && enter({ kind: 'idle' }),
    /** Undoes a sale without a reason. Resolves with true if that was not possible and the refund dialog should open. */
    async undo(sale: string) {
      // Offline, the refund dialog explains that this has to wait.
      if (isOffline(view)) return true;
      const response = await refund.run({ op: 'void', sale, undo: true });
      if (!response?.ok || response.op !== 'void') return response?.ok === false && response.reason !== 'already_void';
      setUndone(sale);
      if (shown.current !== sale) toast(refundedText(response.refund.cash, response.refund.card, view.site.currency));
      return false;
    },
  };
}

function useAgreed(kiosks: readonly KioskSummary[], slot: Slot | null): readonly KioskId[] {
  const [seen, setSeen] = useState<{ readonly slot: Slot; readonly ids: readonly KioskId[] }>();
  if (slot === null) return [];
  const ids = seen?.slot === slot ? seen.ids : [];
  const fresh = kiosks.filter((kiosk) => replicationState(kiosk, slot) === 'has' && !ids.includes(kiosk.id));
  if (fresh.length > 0) setSeen({ slot, ids: [...ids, ...fresh.map(({ id }) => id)] });
  return ids;
}
