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
import { EXACT_CASH, type Tender } from './tender';

const MS_PER_MINUTE = 60_000;
/** Each sale defaults to the next event if it starts within this time. */
const SOON_MS = 24 * 60 * MS_PER_MINUTE;

/** The cart, and the line that is being edited. */
export interface OrderEditor {
  /** The events to sell, the next one first. */
  readonly events: readonly EventState[];
  /** Null if there are no events. */
  readonly event: EventState | null;
  readonly category: EventState['categories'][number] | null;
  /** Number of tickets in the selected category. */
  readonly quantity: Quantity;
  readonly cart: Cart;
  chooseEvent(id: string): void;
  chooseCategory(id: string): void;
  chooseLine(event: string, category: string): void;
  setQuantity(change: (old: Quantity) => Quantity): void;
  /** The selected payment. */
  readonly tender: Tender;
  setTender(tender: Tender): void;
  /** Replaces the cart, for example by a refused one. An empty one starts the next sale. */
  setCart(cart: Cart, hold?: string): void;
  /** The hold that the tickets in the cart come from; null for none. */
  readonly hold: Hold | null;
  /** The cart was filled from a hold that has since been sold, been released or expired. */
  readonly holdEnded: boolean;
  /** Adds all tickets of a hold to the cart. Those of another hold are put back. */
  takeHold(event: EventState, hold: Hold): void;
}

interface Chosen {
  readonly event: string;
  /** Null for the event's first category. */
  readonly category: string | null;
}

/** The cart. It is kept while other screens are open, and by the main process during a reload. */
export function useOrder(all: readonly EventState[]): OrderEditor {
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
    events,
    event,
    category,
    quantity,
    cart,
    tender,
    setTender,
    chooseEvent: (id) => choose({ event: id, category: null }),
    chooseCategory: (id) => event !== null && choose({ event: event.id, category: id }),
    chooseLine: (line, of) => choose({ event: line, category: of }),
    setQuantity: (change) => {
      if (event === null || category === null) return;
      const next = change(quantity);
      setTyping(next.typing);
      put(withLine(cart, { event: event.id, category: category.id, price: category.price }, next.value), held?.hold.id);
    },
    hold: held?.hold ?? null,
    holdEnded: heldBy !== null && held === null,
    takeHold: ({ id, categories }, hold) => {
      const { id: category, price } = categories[0]!;
      choose({ event: id, category: null });
      if (held?.hold.id === hold.id) return;
      // One sale takes from one hold.
      const before = heldBy === null ? cart : [];
      setCart(withLine(before, { event: id, category, price }, lineQuantity(before, id, category) + hold.n));
      setHeldBy(hold.id);
      setTender(EXACT_CASH);
    },
    setCart: (next, hold) => {
      setTyping(false);
      put(next, hold ?? held?.hold.id);
      if (next.length > 0) return;
      // The next customer must not get the last one's payment, child's price or match by mistake.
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
