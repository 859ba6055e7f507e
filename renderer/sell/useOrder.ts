import { useState } from 'react';
import type { CheckoutState } from '../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../shared/api/defaults';
import { MINUTE_MS } from '../../shared/constants';
import type { EventState, Hold } from '../../shared/domain/events';
import { notify } from '../api/call';
import { useNow } from '../api/clock';
import { getCached, queryClient } from '../api/queries';
import { canBeSold, listEventsOnSale } from '../features/stock';
import { useEffect } from '../ui/effects';
import { type Cart, getLineQuantity, withLine } from './cart';
import type { Quantity } from './quantity';
import { EXACT_CASH } from './tender';

/** After a sale, the selection returns to the default event if that event starts within this period. */
const PRESELECT_WINDOW_MS = 24 * 60 * MINUTE_MS;

export type OrderEditor = ReturnType<typeof useOrder>;

/** Manages the cart, the selected event and the payment method. The main process keeps a copy of the cart, so it survives a page reload. */
export function useOrder(allEvents: readonly EventState[]) {
  const now = useNow(MINUTE_MS);
  const events = listEventsOnSale(allEvents, now);
  const [cart, setCart] = useState<Cart>(() => getSavedCheckout().cart);
  const [holdId, setHoldId] = useState(() => getSavedCheckout().hold);
  const [selection, setSelection] = useState<{ event: string; category?: string | undefined } | null>(cart.at(-1) ?? null);
  const [isTyping, setIsTyping] = useState(false);
  const [tender, setTender] = useState(() => getSavedCheckout().tender);
  useEffect(() => {
    saveCheckout({ cart: [...cart], hold: holdId, tender });
  }, [cart, holdId, tender]);

  const defaultEvent = events.find(canBeSold) ?? events[0];
  // Store the default event as the selection, so that the selection does not jump to another event when this one sells out.
  if (selection === null && defaultEvent !== undefined) setSelection({ event: defaultEvent.id });
  const event = events.find(({ id }) => id === selection?.event) ?? defaultEvent ?? null;
  const category = event?.categories.find(({ id }) => id === selection?.category) ?? event?.categories[0] ?? null;

  const holds = allEvents.flatMap((owner) => (owner.holds ?? []).map((hold) => ({ event: owner.id, hold })));
  const activeHold = holds.find(({ hold }) => hold.id === holdId) ?? null;
  /**
   * Sets the cart and its hold. Clears the hold if the cart has no tickets for the held event, so that the next customer does not get the
   * held tickets.
   */
  const updateCart = (next: Cart, hold: string | undefined) => {
    const holdEvent = holds.find((entry) => entry.hold.id === hold)?.event;
    setCart(next);
    setHoldId(next.some((line) => line.event === holdEvent) ? (hold ?? null) : null);
  };
  const select = (eventId: string, categoryId?: string) => {
    setSelection({ event: eventId, category: categoryId });
    setIsTyping(false);
  };
  const quantity: Quantity = { value: event === null || category === null ? 0 : getLineQuantity(cart, event.id, category.id), isTyping };
  return {
    events,
    event,
    category,
    quantity,
    cart,
    tender,
    setTender,
    /** Selects the event and category that the quantity keys apply to. The category defaults to the event's first one. */
    select,
    setQuantity: (change: (old: Quantity) => Quantity) => {
      if (event === null || category === null) return;
      const next = change(quantity);
      setIsTyping(next.isTyping);
      updateCart(withLine(cart, { event: event.id, category: category.id, price: category.price }, next.value), activeHold?.hold.id);
    },
    /** The hold that the tickets in the cart come from, or null. */
    hold: activeHold?.hold ?? null,
    /** True if the cart was filled from a hold that has since expired or been sold or released. */
    hasHoldEnded: holdId !== null && activeHold === null,
    /** Adds all tickets of a hold to the cart. If the cart was filled from another hold, it is emptied first. */
    takeHold: ({ id, categories }: EventState, hold: Hold) => {
      const { id: category, price } = categories[0]!;
      select(id);
      if (activeHold?.hold.id === hold.id) return;
      // A sale can draw on only one hold.
      const baseCart = holdId === null ? cart : [];
      setCart(withLine(baseCart, { event: id, category, price }, getLineQuantity(baseCart, id, category) + hold.n));
      setHoldId(hold.id);
      setTender(EXACT_CASH);
    },
    /** Replaces the cart, for example with the items of a refused order. An empty cart also resets the order for the next sale. */
    setCart: (next: Cart, hold?: string) => {
      setIsTyping(false);
      updateCart(next, hold ?? activeHold?.hold.id);
      if (next.length > 0) return;
      // Reset the payment, the category and the event, so that they do not carry over to the next customer.
      setTender(EXACT_CASH);
      const nextEvent =
        defaultEvent?.starts !== undefined && Date.parse(defaultEvent.starts) <= now + PRESELECT_WINDOW_MS ? defaultEvent : event;
      if (nextEvent !== null) select(nextEvent.id);
    },
  };
}

/** Returns the saved cart and current sale. The main process keeps them while the page reloads or the screen is locked. */
export function getSavedCheckout(): CheckoutState {
  return getCached('checkout') ?? EMPTY_CHECKOUT;
}

/** Saves checkout changes in the main process. Calls are handled in order, so a pending sale is stored before its buy request runs. */
export function saveCheckout(patch: Partial<CheckoutState>): void {
  const checkout = queryClient.setQueryData<CheckoutState>(['checkout'], (old) => old && { ...old, ...patch });
  if (checkout !== undefined) notify('saveCheckout', checkout);
}
