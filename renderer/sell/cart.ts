import type { CartLine, PendingSale } from '../../shared/api/checkout';
import type { BuyRequest } from '../../shared/commands/sales/buy.format';
import type { EventState } from '../../shared/domain/events/events';
import { findPrice } from '../../shared/domain/events/packagePrices';
import { countPerEvent, toPackageId } from '../../shared/domain/events/packages';
import type { EventWithOffers, Offer } from '../features/stock/packages';

/** The cart: one line per category or package, in the order they were added. */
export type Cart = readonly CartLine[];

/** Returns what a cart line notes of a price or a package of an event. */
export function toPrice(event: string, { id, price, package: offer }: Offer): Omit<CartLine, 'n'> {
  return { event, category: id, price, ...(offer && { package: { events: [...offer.events], perEvent: countPerEvent(offer.spec) } }) };
}

const matchesLine = (event: string, category: string) => (line: CartLine) => line.event === event && line.category === category;

export function getLineQuantity(cart: Cart, event: string, category: string): number {
  return cart.find(matchesLine(event, category))?.n ?? 0;
}

/**
 * Returns a copy of the cart with a line's quantity set to `n`. If `n` is 0, the line is removed. An existing line keeps its quoted price.
 */
export function withLine(cart: Cart, price: Omit<CartLine, 'n'>, n: number, isTyped = price.isTyped ?? false): Cart {
  const update = (line: typeof price) => markTyped({ ...line, n }, isTyped);
  const isTarget = matchesLine(price.event, price.category);
  if (n === 0) return cart.filter((line) => !isTarget(line));
  return cart.some(isTarget) ? cart.map((line) => (isTarget(line) ? update(line) : line)) : [...cart, update(price)];
}

/** A typed quantity is confirmed from this number up. */
const LARGE_QUANTITY = 10;

/** Marks a line whose quantity is large and typed, and takes the mark off any other. */
export function markTyped({ isTyped: _, ...line }: CartLine, isTyped: boolean): CartLine {
  return isTyped && line.n >= LARGE_QUANTITY ? { ...line, isTyped } : line;
}

export function countTickets(cart: Cart): number {
  return [...countTicketsByEvent(cart).values()].reduce((sum, n) => sum + n, 0);
}

/** Returns the number of tickets per event. Stock is checked per event, because all its categories share one pool of tickets. */
export function countTicketsByEvent(cart: Cart): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const line of cart) {
    const { events, perEvent } = line.package ?? { events: [line.event], perEvent: 1 };
    for (const event of events) counts.set(event, (counts.get(event) ?? 0) + line.n * perEvent);
  }
  return counts;
}

/** Looks up a cart line's category in `events`. Returns undefined if the event or the category is not there. */
export function findCategory({ event, category }: Pick<CartLine, 'event' | 'category'>, events: readonly EventWithOffers[]) {
  return events.find(({ id }) => id === event)?.categories.find(({ id }) => id === category);
}

/** Returns the cart with today's prices, and with its packages as they are now. */
export function withCurrentPrices(cart: Cart, events: readonly EventWithOffers[]): Cart {
  return cart.map((line) => {
    const offer = findCategory(line, events);
    return offer === undefined ? line : { ...line, ...toPrice(line.event, offer) };
  });
}

export function hasChangedPackage(cart: Cart, events: readonly EventWithOffers[]): boolean {
  const describe = (lines: Cart) => lines.map((line) => `${line.package?.events} ${line.package?.perEvent}`).join();
  return describe(withCurrentPrices(cart, events)) !== describe(cart);
}

/** Returns the fields of the request that sells a cart. */
export function toBuyFields(cart: Cart): Pick<BuyRequest, 'items' | 'packages' | 'expectsTickets'> {
  const items = cart.filter((line) => !line.package).map(({ event, category, n }) => ({ event, category, n }));
  const packages = cart.filter((line) => line.package).map(({ event, category, n }) => ({ package: toPackageId(category)!, event, n }));
  return packages.length === 0 ? { items } : { items, packages, expectsTickets: countTickets(cart) };
}

export function toBuyRequest({ id, order }: PendingSale) {
  return { op: 'buy', id, ...order, ...toBuyFields(order.items) } as const;
}

export function hasNewPrice(cart: Cart, events: readonly EventState[]): boolean {
  return withCurrentPrices(cart, events).some(({ price }, index) => price !== cart[index]!.price);
}

/** Returns the total in cents, at the prices that the customer was quoted. */
export function totalPrice(cart: Cart): number {
  return cart.reduce((sum, { n, price }) => sum + n * price, 0);
}

/** Returns the first event in `events` that has fewer tickets left than the cart needs, or null if there is no shortage. */
export function findUnderstockedEvent(cart: Cart, events: readonly EventState[]): EventState | null {
  for (const [id, n] of countTicketsByEvent(cart)) {
    const event = events.find((other) => other.id === id);
    if (event !== undefined && n > event.remaining) return event;
  }
  return null;
}

/** Something of which a cart needs more than is left: an event's tickets or, if `price` is set, the quota of that price. */
export interface Shortage {
  readonly event: string;
  readonly price?: string;
  readonly left: number;
  /** What the whole cart needs of it. */
  readonly needed: number;
}

/** Returns what is short of the things that a line needs, with the names of events and prices. All lines that share a shortage list it. */
export function listShortages(line: CartLine, cart: Cart, events: readonly EventWithOffers[]): readonly Shortage[] {
  const listTickets = (other: CartLine) => {
    const offer = findCategory(other, events)?.package;
    const tickets = other.package ? (offer?.spec.tickets ?? []) : [{ category: other.category, n: 1 }];
    return (other.package?.events ?? [other.event]).flatMap((event) => {
      const priced = offer && events.find(({ id }) => id === event);
      return tickets.map((part) => ({
        event,
        category: (priced && findPrice(priced, part, offer.namesakes))?.id ?? part.category,
        n: part.n * other.n,
      }));
    });
  };
  const [own, all] = [listTickets(line), cart.flatMap(listTickets)];
  return events.flatMap(({ id, name, remaining, categories }) => {
    if (!own.some(({ event }) => event === id)) return [];
    const count = (tickets: typeof all, category?: string) =>
      tickets.reduce((sum, ticket) => sum + (ticket.event === id && (category ?? ticket.category) === ticket.category ? ticket.n : 0), 0);
    const limits = [
      { category: undefined, left: remaining },
      ...categories.map(({ id: category, name: price, left }) => ({ category, price, left: left ?? Number.POSITIVE_INFINITY })),
    ];
    return limits.flatMap(({ category, ...limit }) =>
      count(own, category) > 0 && count(all, category) > limit.left ? { event: name, ...limit, needed: count(all, category) } : [],
    );
  });
}
