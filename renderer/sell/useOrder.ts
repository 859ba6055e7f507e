import { useState } from 'react';
import type { CartLine, CheckoutState } from '../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../shared/api/defaults';
import { MINUTE_MS } from '../../shared/constants';
import type { EventState, Hold } from '../../shared/domain/events';
import { notify } from '../api/call';
import { useNow } from '../api/clock';
import { getCached, queryClient } from '../api/queries';
import type { EventWithOffers, Offer } from '../features/stock/packages';
import { canBeSold, listEventsOnSale } from '../features/stock/stock';
import { useEffect } from '../ui/effects';
import { useOnReturn } from '../ui/Kept';
import { type Cart, getLineQuantity, toPrice, withLine } from './cart';
import { beginLine, enterHold, enterNumber, enterPrice, stepToPrice } from './entry';
import type { Quantity } from './quantity';
import { followCalendar, SAME_DAY_MS, type Selection, selectForNextCustomer } from './selection';
import { EXACT_CASH } from './tender';

export type OrderEditor = ReturnType<typeof useOrder>;

/** Manages the cart, the selected event and the payment method. The main process keeps a copy of the cart, so it survives a page reload. */
export function useOrder(allEvents: readonly EventWithOffers[]) {
  const now = useNow(MINUTE_MS);
  const [entry, setEntry] = useState(() => beginLine(getSavedCheckout().cart));
  const { cart } = entry;
  const [holdId, setHoldId] = useState(() => getSavedCheckout().hold);
  const [selection, setSelection] = useState<Selection | null>(cart.at(-1) ?? null);
  const [isTyping, setIsTyping] = useState(false);
  const [tender, setTender] = useState(() => getSavedCheckout().tender);
  const [cleared, setCleared] = useState<Pick<CheckoutState, 'hold' | 'tender'> & { readonly cart: Cart }>();
  if (cleared !== undefined && cart.length > 0) setCleared(undefined);
  // The cart is the customer's, so a colleague may have changed or sold it in the meantime.
  useOnReturn(() => {
    const saved = getSavedCheckout();
    setEntry(beginLine(saved.cart));
    setHoldId(saved.hold);
    setSelection((old) => saved.cart.at(-1) ?? (old && selectForNextCustomer(old, events, now)));
    setIsTyping(false);
    setTender(saved.tender);
    setCleared(undefined);
  });
  useEffect(() => {
    saveCheckout({ cart: [...cart], hold: holdId, tender });
  }, [cart, holdId, tender]);

  // An event that closes while it is selected or in the cart stays, so that the clerk sees why, and does not sell another in its place.
  const isInUse = (id: string) => id === selection?.event || cart.some((line) => line.event === id);
  const events = listEventsOnSale(allEvents, now).filter(({ id, open }) => open || isInUse(id));
  const followed = followCalendar(selection, events, now);
  // The selection does not move in the middle of an order.
  if (followed !== selection && cart.length === 0) setSelection(followed);
  const findEvent = (chosen: Selection | null) => events.find(({ id }) => id === chosen?.event);
  const event = findEvent(selection) ?? findEvent(followed) ?? null;
  // If the selected event gets a new date, return to the default event, or the next customer would get tickets for that date.
  const [seen, setSeen] = useState(event);
  if (seen?.id !== event?.id || seen?.starts !== event?.starts) {
    setSeen(event);
    const isSameDay = Math.abs(Date.parse(seen?.starts ?? '') - Date.parse(event?.starts ?? '')) < SAME_DAY_MS;
    if (seen?.id === event?.id && !isSameDay && cart.length === 0) setSelection(null);
  }
  const category = event?.categories.find(({ id }) => id === selection?.category) ?? event?.categories[0] ?? null;
  const selected = event && category && toPrice(event.id, category);

  const heldEvent = allEvents.find(({ holds }) => holds?.some(({ id }) => id === holdId));
  const select = (eventId: string, categoryId?: string) => {
    setSelection({ ...(eventId === selection?.event && selection), event: eventId, category: categoryId });
    setIsTyping(false);
  };
  /** Replaces the cart. If that removes the selected line, the last line is selected. */
  const setLines = (next: Cart) => {
    setEntry(beginLine(next, next.length === 0 ? 'nothing' : 'both'));
    const line = next.find((other) => other.event === event?.id && other.category === category?.id) ?? next.at(-1);
    if (line !== undefined) select(line.event, line.category);
  };
  const choosePrice = (enter: typeof enterPrice) => (offer: Offer) => {
    if (selected === null) return;
    select(selected.event, offer.id);
    if (canBeSold(event!) || heldEvent?.id === selected.event) setEntry(enter(entry, selected, toPrice(selected.event, offer)));
  };
  /** Replaces the cart, for example with the items of a refused order. An empty cart also resets the order for the next sale. */
  const setCart = (next: Cart, hold?: string) => {
    setLines(next);
    setHoldId(next.length === 0 ? null : (hold ?? holdId));
    if (next.length > 0) return;
    // Reset the payment, the category and the event, so that they do not carry over to the next customer.
    setTender(EXACT_CASH);
    setIsTyping(false);
    setSelection(selection && selectForNextCustomer(selection, events, now));
  };
  const quantity: Quantity = { value: selected === null ? 0 : getLineQuantity(cart, selected.event, selected.category), isTyping };
  return {
    events,
    event,
    category,
    quantity,
    cart,
    tender,
    setTender,
    /** Selects an event, with the price of its last line in the cart, or else with its first price. */
    selectEvent: (id: string) => {
      const line = cart.findLast((other) => other.event === id);
      setSelection({ event: id, category: line?.category });
      setIsTyping(false);
      setEntry(beginLine(cart, line === undefined ? 'nothing' : 'both'));
    },
    /** Returns to the default event if the selected one has closed, unless a sale is under way. */
    leaveClosedEvent: () => {
      if (event?.open === false && cart.length === 0) setSelection(null);
    },
    /** Selects a line of the cart, so that the next number corrects it. */
    selectLine: (line: CartLine) => {
      select(line.event, line.category);
      setEntry(beginLine(cart, 'both'));
    },
    /** Selects a price of the selected event, and puts it into the cart. */
    enterPrice: choosePrice(enterPrice),
    stepToPrice: choosePrice(stepToPrice),
    setQuantity: (change: (old: Quantity) => Quantity) => {
      if (selected === null) return;
      const next = change(quantity);
      setIsTyping(next.isTyping);
      setEntry(enterNumber(entry, selected, next.value));
    },
    /** Returns a function that takes back whatever number is typed from now on. */
    markTyping: () => () => {
      setEntry(entry);
      setIsTyping(isTyping);
      setCleared(cleared);
    },
    /** The hold that the customer collects, or null. It stays with the cart until that is sold or cleared. */
    hold: heldEvent?.holds?.find(({ id }) => id === holdId) ?? null,
    /** True if the cart was filled from a hold that has since expired or been sold or released. */
    hasHoldEnded: holdId !== null && heldEvent === undefined,
    /** Enters the number of a hold's tickets, for which the clerk can then tap any price. A cart from another hold is emptied first. */
    takeHold: ({ id, categories }: EventState, hold: Hold) => {
      const { id: category, price } = categories[0]!;
      if (holdId === hold.id && cart.length > 0) return;
      select(id);
      // A sale can draw on only one hold.
      setEntry(enterHold(holdId === null ? cart : [], { event: id, category, price }, hold.n));
      setHoldId(hold.id);
      setTender(EXACT_CASH);
    },
    /** Removes a line. The hold stays, because the clerk may be about to enter its tickets at another price. */
    removeLine: (line: CartLine) => setLines(withLine(cart, line, 0)),
    setCart,
    /** Empties the cart without a sale. */
    clear: () => {
      if (cart.length > 0) setCleared({ cart, hold: holdId, tender });
      setCart([]);
    },
    /** The cart that was cleared, until there is another one. */
    cleared:
      cleared === undefined
        ? null
        : {
            cart: cleared.cart,
            restore: () => {
              setCart(cleared.cart, cleared.hold ?? undefined);
              setTender(cleared.tender);
            },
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
