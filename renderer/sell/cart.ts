import type { CartLine } from '../../shared/api/checkout';
import type { EventState } from '../../shared/domain/events';

/** The cart: one line per category, in the order they were added. */
export type Cart = readonly CartLine[];

const matchesLine = (event: string, category: string) => (line: CartLine) => line.event === event && line.category === category;

export function getLineQuantity(cart: Cart, event: string, category: string): number {
  return cart.find(matchesLine(event, category))?.n ?? 0;
}

/**
 * Returns a copy of the cart with a line's quantity set to `n`. If `n` is 0, the line is removed. An existing line keeps its quoted price.
 */
export function withLine(cart: Cart, { event, category, price }: Omit<CartLine, 'n'>, n: number): Cart {
  const isTarget = matchesLine(event, category);
  if (n === 0) return cart.filter((line) => !isTarget(line));
  return cart.some(isTarget) ? cart.map((line) => (isTarget(line) ? { ...line, n } : line)) : [...cart, { event, category, n, price }];
}

export function countTickets(cart: Cart): number {
  return cart.reduce((sum, { n }) => sum + n, 0);
}

/** Returns the number of tickets per event. Stock is checked per event, because all its categories share one pool of tickets. */
export function countTicketsByEvent(cart: Cart): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { event, n } of cart) counts.set(event, (counts.get(event) ?? 0) + n);
  return counts;
}

/** Looks up a cart line's category in `events`. Returns undefined if the event or the category is not there. */
export function findCategory({ event, category }: CartLine, events: readonly EventState[]) {
  return events.find(({ id }) => id === event)?.categories.find(({ id }) => id === category);
}

export function withCurrentPrices(cart: Cart, events: readonly EventState[]): Cart {
  return cart.map((line) => ({ ...line, price: findCategory(line, events)?.price ?? line.price }));
}

export function hasNewPrice(cart: Cart, events: readonly EventState[]): boolean {
  return withCurrentPrices(cart, events).some(({ price }, index) => price !== cart[index]!.price);
}

/** Returns the total in cents, at the prices that the customer was quoted. */
export function totalPrice(cart: Cart): number {
  return cart.reduce((sum, { n, price }) => sum + n * price, 0);
}

/** Reduces the cart to at most `limit` tickets of an event. The lines added last are reduced first. */
export function limitCart(cart: Cart, event: string, limit: number): Cart {
  let remaining = limit;
  return cart.flatMap((line) => {
    if (line.event !== event) return [line];
    const n = Math.min(line.n, remaining);
    remaining -= n;
    return n === 0 ? [] : [{ ...line, n }];
  });
}

/** Returns the first event in `events` that has fewer tickets left than the cart needs, or null if there is no shortage. */
export function findUnderstockedEvent(cart: Cart, events: readonly EventState[]): EventState | null {
  for (const [id, n] of countTicketsByEvent(cart)) {
    const event = events.find((other) => other.id === id);
    if (event !== undefined && n > event.remaining) return event;
  }
  return null;
}
