import { useState } from 'react';
import { EMPTY_TILL } from '../../shared/api/defaults';
import type { Till } from '../../shared/api/till';
import type { EventState, Hold } from '../../shared/domain/events';
import { notify } from '../api/call';
import { useNow } from '../api/clock';
import { cached, queryClient } from '../api/queries';
import { canBeSold, eventsOnSale } from '../features/stock';
import { useEffect } from '../ui/effects';
import { type Cart, lineQuantity, withLine } from './cart';
import type { Quantity } from './quantity';
import { EXACT_CASH } from './tender';

const MS_PER_MINUTE = 60_000;
/** Each sale defaults to the next event if it starts within this time. */
const SOON_MS = 24 * 60 * MS_PER_MINUTE;

/** The cart, and the line that is being edited. */
export type OrderEditor = ReturnType<typeof useOrder>;

interface Chosen {
  readonly event: string;
  /** Null for the event's first category. */
  readonly category: string | null;
}

/** The cart. It is kept while other screens are open, and by the main process during a reload. */
export function useOrder(all: readonly EventState[]) {
  const now = useNow(MS_PER_MINUTE);
  const events = eventsOnSale(all, now);
  const [cart, setCart] = useState<Cart>(() => savedTill().cart);
  const [heldBy, setHeldBy] = useState(() => savedTill().hold);
  const [chosen, setChosen] = useState<Chosen | null>(cart.at(-1) ?? null);
  const [typing, setTyping] = useState(false);
  const [tender, setTender] = useState(() => savedTill().tender);
  useEffect(() => {
    keepTill({ cart: [...cart], hold: heldBy, tender });
  }, [cart, heldBy, tender]);

  const preset = events.find(canBeSold) ?? events[0];
  // Keep the selected event: it must not change under the clerk's finger when it sells out.
  if (chosen === null && preset !== undefined) setChosen({ event: preset.id, category: null });
  const event = events.find(({ id }) => id === chosen?.event) ?? preset ?? null;
  const category = event?.categories.find(({ id }) => id === chosen?.category) ?? event?.categories[0] ?? null;

  const holds = all.flatMap((of) => (of.holds ?? []).map((hold) => ({ event: of.id, hold })));
  const held = holds.find(({ hold }) => hold.id === heldBy) ?? null;
  /** Sets the cart. If no line is for the hold's event, the hold is deselected, so that the next customer does not get its tickets. */
  const put = (next: Cart, hold: string | undefined) => {
    const of = holds.find((one) => one.hold.id === hold)?.event;
    setCart(next);
    setHeldBy(next.some((line) => line.event === of) ? (hold ?? null) : null);
  };
  const choose = (next: Chosen) => {
    setChosen(next);
    setTyping(false);
  };
  const quantity: Quantity =
    event === null || category === null ? { value: 0, typing } : { value: lineQuantity(cart, event.id, category.id), typing };
  return {
    /** The events to sell, the next one first. */
    events,
    event,
    category,
    /** The number of tickets in the selected category. */
    quantity,
    cart,
    tender,
    setTender,
    chooseEvent: (id: string) => choose({ event: id, category: null }),
    chooseCategory: (id: string) => event !== null && choose({ event: event.id, category: id }),
    chooseLine: (line: string, of: string) => choose({ event: line, category: of }),
    setQuantity: (change: (old: Quantity) => Quantity) => {
      if (event === null || category === null) return;
      const next = change(quantity);
      setTyping(next.typing);
      put(withLine(cart, { event: event.id, category: category.id, price: category.price }, next.value), held?.hold.id);
    },
    /** The hold that the tickets in the cart come from, or null. */
    hold: held?.hold ?? null,
    /** True if the cart was filled from a hold that has since been sold, been released or expired. */
    holdEnded: heldBy !== null && held === null,
    /** Adds all tickets of a hold to the cart. If the cart was filled from another hold, it is emptied first. */
    takeHold: ({ id, categories }: EventState, hold: Hold) => {
      const { id: category, price } = categories[0]!;
      choose({ event: id, category: null });
      if (held?.hold.id === hold.id) return;
      // One sale takes from one hold.
      const before = heldBy === null ? cart : [];
      setCart(withLine(before, { event: id, category, price }, lineQuantity(before, id, category) + hold.n));
      setHeldBy(hold.id);
      setTender(EXACT_CASH);
    },
    /** Replaces the cart, for example by a refused one. An empty one starts the next sale. */
    setCart: (next: Cart, hold?: string) => {
      setTyping(false);
      put(next, hold ?? held?.hold.id);
      if (next.length > 0) return;
      // Reset the payment, the category and the event, so that they do not carry over to the next customer.
      setTender(EXACT_CASH);
      const first = preset?.starts !== undefined && Date.parse(preset.starts) <= now + SOON_MS ? preset : event;
      if (first !== null) choose({ event: first.id, category: null });
    },
  };
}

/** Returns the saved cart and current sale. The main process keeps them while the page reloads or the screen is locked. */
export function savedTill(): Till {
  return cached('till') ?? EMPTY_TILL;
}

/** Saves part of the till. The main process handles calls in order, so a sale that is saved before it is sent also arrives first. */
export function keepTill(part: Partial<Till>): void {
  const till = queryClient.setQueryData<Till>(['till'], (old) => old && { ...old, ...part });
  if (till !== undefined) notify('keepTill', till);
}
