import type { CartLine } from '../../shared/api/checkout';
import { type Cart, getLineQuantity, withLine } from './cart';

/** A price of an event. */
export type Price = Omit<CartLine, 'n'>;

/** The cart, and the line that the clerk is entering. A line takes one number and one price, in either order. */
export interface Entry {
  readonly cart: Cart;
  /** The cart as it was before this line. */
  readonly before: Cart;
  /**
   * What the clerk has tapped for this line. With `both`, a further number corrects it, and a further price begins the next line. With
   * `hold`, the number came from a hold, so the clerk's first tap decides the order.
   */
  readonly has: 'nothing' | 'hold' | 'number' | 'price' | 'both';
}

export function beginLine(cart: Cart, has: Entry['has'] = 'nothing'): Entry {
  return { cart, before: cart, has };
}

/** Gives the selected price `n` tickets. If the number comes first, the next price that is tapped takes it over. */
export function enterNumber({ cart, before, has }: Entry, selected: Price, n: number): Entry {
  return { cart: withLine(cart, selected, n), before, has: has === 'price' || has === 'both' ? 'both' : 'number' };
}

/** Enters a hold's `n` tickets at a price, which the next price that is tapped replaces. */
export function enterHold(cart: Cart, price: Price, n: number): Entry {
  const earlierCount = getLineQuantity(cart, price.event, price.category);
  return { cart: withLine(cart, price, earlierCount + n), before: cart, has: earlierCount === 0 ? 'hold' : 'both' };
}

/** Puts a price into the cart: with the number that was tapped just before, or else with one ticket for each tap. */
export function enterPrice({ cart, before, has }: Entry, selected: Price, tapped: Price): Entry {
  const n = getLineQuantity(cart, selected.event, selected.category);
  if (has === 'hold') return beginLine(withLine(before, tapped, Math.ceil(n / (tapped.package?.perEvent ?? 1))), 'both');
  if (has === 'number' && n > 0) return beginLine(withLine(before, tapped, n));
  return { cart: withLine(cart, tapped, getLineQuantity(cart, tapped.event, tapped.category) + 1), before: cart, has: 'price' };
}

/** Like `enterPrice`, for the arrow keys: a price that they only pass does not stay in the cart, and one in the cart is only selected. */
export function stepToPrice(entry: Entry, selected: Price, next: Price): Entry {
  const rest = entry.has === 'price' ? beginLine(entry.before) : entry;
  return getLineQuantity(rest.cart, next.event, next.category) > 0 ? beginLine(rest.cart, 'both') : enterPrice(rest, selected, next);
}
