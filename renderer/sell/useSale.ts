import { useRef, useState } from 'react';
import { findCashTaken } from '../../shared/api/actions';
import type { Order, PendingSale } from '../../shared/api/checkout';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskSummary, KioskView, SaleView } from '../../shared/api/service';
import type { KioskId, Slot } from '../../shared/ballot';
import type { BuyResponse } from '../../shared/commands/buy';
import type { EventState } from '../../shared/domain/events';
import { usesCard } from '../../shared/domain/takings';
import { invariant } from '../../shared/invariant';
import { useSaleView } from '../api/queries';
import { newRequestId, useAction, useDelayedActions, useUnwatchedActions } from '../features/actions/useAction';
import { showRefundToast } from '../features/cash/LargeAmount';
import { getReplicationState } from '../features/cluster/AgreementDots';
import { playSound } from '../features/feedback/sound';
import { toast } from '../features/feedback/Toast';
import { listValidItems } from '../features/sold-tickets/TicketChoice';
import { isOffline } from '../features/stock/offline';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { refusalError } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { useOnChange, useOnReturn } from '../ui/Kept';
import { type Cart, countTicketsByEvent, limitCart, toBuyFields } from './cart';
import { useCardSale } from './useCardSale';
import { getSavedCheckout, saveCheckout } from './useOrder';

/** A completed sale as the screen shows it. It is recorded in the log or, if it was made offline, in the kiosk's own ledger. */
export type CompletedSale = Pick<BuyResponse, 'sale' | 'slot' | 'tickets' | 'items' | 'packages' | 'total' | 'payment' | 'unreported'>;

/** What the result panel shows. The states of the sale itself are `ACTION_STATES`. */
export type SaleState =
  /** `unpaid` is the order of a card sale that has just been made, so that it can return to the cart if the sale is cancelled. */
  | { readonly kind: 'idle'; readonly unpaid?: PendingSale }
  | { readonly kind: 'selling'; readonly pending: PendingSale }
  /** The outcome is unknown. The kiosk retries until the log responds. */
  | { readonly kind: 'checking'; readonly pending: PendingSale }
  /** The clerk has asked to cancel the sale. It may still go through until the cancellation is in the log. */
  | { readonly kind: 'cancelling'; readonly pending: PendingSale }
  /** The log confirms that the sale did not go through and never will. */
  | { readonly kind: 'cancelled'; readonly pending: PendingSale }
  /** The sale succeeded. `fresh` is true for a new sale, whose tickets should be printed, and false for one restored after a reload. */
  | { readonly kind: 'sold'; readonly sold: CompletedSale; readonly fresh: boolean; readonly printed: boolean }
  /** The last sale has been refunded. */
  | { readonly kind: 'undone'; readonly sold: CompletedSale }
  | { readonly kind: 'refused'; readonly refusal: Refusal; readonly pending: PendingSale };

/** Returns the sale that is waiting for a response, or null if there is none. */
export function toPendingSale(state: SaleState): PendingSale | null {
  return state.kind === 'selling' || state.kind === 'checking' || state.kind === 'cancelling' ? state.pending : null;
}

export function stateAfterResponse(pending: PendingSale, response: Response): SaleState {
  if (!response.ok)
    return response.reason === 'cancelled' ? { kind: 'cancelled', pending } : { kind: 'refused', refusal: response, pending };
  invariant(response.op === 'buy', `the response to a buy is that of a ${response.op}`);
  // The outbox has the question of a card sale, and the screen shows the sale once it is paid.
  return usesCard(response.payment) ? { kind: 'idle', unpaid: pending } : { kind: 'sold', sold: response, fresh: true, printed: false };
}

/**
 * After a `not_enough` refusal, returns the cart reduced to the available tickets, or null if there is nothing to offer. A refusal reports
 * the stock of only one event, so for a multi-event order the stock is read from `events`.
 */
export function reduceCartToAvailable(state: SaleState, events: readonly Pick<EventState, 'id' | 'remaining'>[]): Cart | null {
  if (state.kind !== 'refused' || state.refusal.reason !== 'not_enough') return null;
  const { refusal, pending } = state;
  if (pending.order.items.some((line) => line.package)) return null;
  const counts = countTicketsByEvent(pending.order.items);
  let cart: Cart = pending.order.items;
  for (const [event, n] of counts) {
    const remaining = counts.size === 1 ? refusal.remaining : events.find(({ id }) => id === event)?.remaining;
    if (remaining !== undefined && remaining < n) cart = limitCart(cart, event, remaining);
  }
  return cart.length === 0 || cart === pending.order.items ? null : cart;
}

/** Converts a `SaleView` to the form that the result panel shows. Refunded tickets are omitted. */
export function toCompletedSale(view: SaleView): CompletedSale {
  const { sale, slot, payment, unreported, packages } = view;
  const items = listValidItems(view);
  const hasRefunds = view.items.some(({ states }) => states.includes('void'));
  return {
    sale,
    slot,
    ...(unreported ? { unreported } : {}),
    ...(packages && { packages }),
    total: items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0),
    // The change due was calculated for the whole sale, so hide it after a partial refund.
    payment: hasRefunds ? { ...payment, change: 0 } : payment,
    tickets: items.flatMap(({ tickets }) => tickets),
    items: items.map(({ event, category, categoryName, tickets }) => ({ event, category, categoryName, n: tickets.length, tickets })),
  };
}

/**
 * Updates `state` from the latest version of the sale. The sale may have been printed or refunded (partly or fully) in the meantime, and an
 * offline sale may have reached the log.
 */
export function stateAfterSaleUpdate(state: SaleState, sale: SaleView): SaleState {
  if (state.kind !== 'sold' || state.sold.sale !== sale.sale) return state;
  if (sale.status !== 'live') return { kind: 'undone', sold: state.sold };
  const printed = sale.items.every(({ states, confirmed }) => states.every((ticket, index) => ticket === 'void' || confirmed[index]));
  const sold = toCompletedSale(sale);
  const isUnchanged =
    sold.unreported === state.sold.unreported &&
    sold.tickets.length === state.sold.tickets.length &&
    sold.payment.kind === state.sold.payment.kind;
  return printed === state.printed && isUnchanged ? state : { ...state, printed, sold: isUnchanged ? state.sold : sold };
}

/** Reports whether a new sale can begin. Returns false while another sale is waiting for a response. */
export function canBeginSale(state: SaleState): boolean {
  return toPendingSale(state) === null;
}

export type SaleController = ReturnType<typeof useSale>;

/**
 * Runs the window's sales, one at a time, and resumes a pending one after a reload.
 * @param isOrdering true while the cart has items
 * @param isOnScreen whether the Sell screen is shown, which has the result
 */
export function useSale(view: KioskView, isOrdering: boolean, isOnScreen: boolean) {
  const [buy, cancel, refund] = [useAction(), useAction(), useAction()];
  const [{ pending: resumedSale, lastSaleId }, setSaved] = useState(getSavedCheckout);
  /**
   * The state of the current sale. After a reload or a screen lock, the pending sale is restored if there is one. Otherwise the state is
   * null until the last completed sale has been loaded.
   */
  const [storedState, setState] = useState<SaleState | null>(resumedSale && { kind: 'selling', pending: resumedSale });
  useOnReturn(() => {
    const saved = getSavedCheckout();
    setSaved(saved);
    // A refusal stays, because it holds the order.
    if (storedState?.kind !== 'refused') setState(saved.pending && { kind: 'selling', pending: saved.pending });
  });

  const saleId = storedState === null ? lastSaleId : storedState.kind === 'sold' ? storedState.sold.sale : null;
  const waitingChange = findCashTaken(useDelayedActions(), saleId);
  const withChange = (sale: SaleView) => (waitingChange?.card ? { ...sale, payment: waitingChange.card.payment } : sale);
  const saleView = useSaleView(
    saleId,
    (sale) => storedState === null || stateAfterSaleUpdate(storedState, withChange(sale)) !== storedState,
  );
  const loggedSale = saleView && withChange(saleView);
  if (storedState === null && loggedSale?.status === 'live')
    setState({ kind: 'sold', sold: toCompletedSale(loggedSale), fresh: false, printed: false });
  if (storedState !== null && loggedSale !== null) setState(stateAfterSaleUpdate(storedState, loggedSale));
  const state: SaleState =
    storedState?.kind === 'selling' && buy.delayed !== null
      ? { ...storedState, kind: buy.delayed.state === 'cancelling' ? 'cancelling' : 'checking' }
      : (storedState ?? { kind: 'idle' });

  const transition = (next: SaleState) => {
    saveCheckout({ pending: toPendingSale(next), lastSaleId: next.kind === 'sold' ? next.sold.sale : null });
    setState(next);
  };
  const sell = async (pending: PendingSale) => {
    transition({ kind: 'selling', pending });
    const show = (response: Response) => transition(stateAfterResponse(pending, response));
    const response = await buy.run({ op: 'buy', id: pending.id, ...pending.order, ...toBuyFields(pending.order.items) }, undefined, show);
    if (response !== null) show(response);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: resume the sale only on mount and after a lock, with its original request id
  useEffect(() => {
    if (resumedSale !== null) void sell(resumedSale);
  }, []);

  // A cancellation can't be confirmed while the kiosk is offline. Stop waiting for it, so that the next sale can begin. The outcome will
  // appear in the Messages dialog.
  const abandonedSale = isOffline(view) && state.kind === 'cancelling' ? state.pending : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: run only once for each abandoned sale
  useEffect(() => {
    if (abandonedSale === null) return;
    toast(messages.reserve.cancelled);
    buy.detach();
    transition({ kind: 'idle' });
  }, [abandonedSale]);

  const card = useCardSale(view, {
    onPaid: (sold) => {
      // A late card sale must not hide the next customer's sale, and so its own result may not be seen.
      const isBusy = getSavedCheckout().pending !== null;
      if (!isBusy) transition({ kind: 'sold', sold, fresh: true, printed: false });
      if ((isBusy || isOrdering || !isOnScreen) && sold.payment.change > 0)
        toast(messages.payment.change(formatMoney(sold.payment.change, view.site.currency)), { stays: true });
    },
    onCancelled: (id) =>
      setState((old) => (old?.kind === 'idle' && old.unpaid?.id === id ? { kind: 'cancelled', pending: old.unpaid } : old)),
  });
  const unwatchedSale = useUnwatchedActions().find((action) => action.command.op === 'buy' && action.state === 'checking') ?? null;

  const sound = state.kind === 'sold' && state.fresh ? 'good' : state.kind === 'refused' ? 'refused' : null;
  useOnChange(sound, () => sound !== null && playSound(sound));

  const [unseenRefusal, setUnseenRefusal] = useState<SaleState | null>(null);
  useOnChange(storedState, () => {
    if (storedState?.kind === 'refused' && isOrdering) setUnseenRefusal(storedState);
  });

  const [undoneSaleId, setUndoneSaleId] = useState<string | null>(null);
  const visibleSaleId = useRef<string>(undefined);
  visibleSaleId.current = 'sold' in state && !isOrdering ? state.sold.sale : undefined;
  return {
    state,
    /** The card sale that the screen asks about, if any, and the answers to it. */
    card,
    /** A sale that is being checked, and that a colleague has made, or that was made before a restart. It does not hold up the next one. */
    unwatchedSale,
    /** The kiosks that are known to have the last sale in their logs, including any that have since gone offline. */
    kiosksWithSlot: useKiosksWithSlot(view.kiosks, state.kind === 'sold' ? state.sold.slot : null),
    /** True if a refusal arrived while the clerk was entering the next order. It stays true until the clerk dismisses the refusal. */
    hasUnseenRefusal: unseenRefusal === state,
    /** True if the last sale was undone at this kiosk, so this clerk must return the money. */
    wasUndoneHere: state.kind === 'undone' && state.sold.sale === undoneSaleId,
    /** The dialog in which a manager approves comps, or the "Checking" dialog, which is shown if an undo is slow to complete. */
    dialog: buy.approval || cancel.approval || refund.dialog,
    begin(order: Order) {
      // Ignore the call if a sale is already pending, so that a double tap does not sell twice.
      if (getSavedCheckout().pending === null) void sell({ id: newRequestId(), order });
    },
    /** Asks to cancel the sale in progress. The sale still goes through if it reaches the log before the cancellation does. */
    async cancelSale(target: string) {
      const response = await cancel.run({ op: 'cancel', target });
      if (response?.ok === false) toast(refusalError(response));
    },
    dismiss: () => canBeginSale(state) && transition({ kind: 'idle' }),
    /** Undoes a sale without asking the clerk for a reason. Resolves to true if the undo is refused and the refund dialog should open. */
    async undo(sale: string) {
      const response = await refund.run({ op: 'void', sale, undo: true });
      if (!response?.ok || response.op !== 'void') return response?.ok === false && response.reason !== 'already_void';
      setUndoneSaleId(sale);
      if (visibleSaleId.current !== sale) showRefundToast(response.refund, view.site.currency);
      return false;
    },
  };
}

function useKiosksWithSlot(kiosks: readonly KioskSummary[], slot: Slot | null): readonly KioskId[] {
  const [agreement, setAgreement] = useState<{ readonly slot: Slot; readonly ids: readonly KioskId[] }>();
  if (slot === null) return [];
  const ids = agreement?.slot === slot ? agreement.ids : [];
  const newlyAgreedKiosks = kiosks.filter((kiosk) => getReplicationState(kiosk, slot) === 'has' && !ids.includes(kiosk.id));
  if (newlyAgreedKiosks.length > 0) setAgreement({ slot, ids: [...ids, ...newlyAgreedKiosks.map(({ id }) => id)] });
  return ids;
}
