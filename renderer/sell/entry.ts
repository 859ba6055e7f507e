import type { CartLine } from '../../shared/api/checkout';
import { type Cart, getLineQuantity, withLine } from './cart';

/** A price of an event. */
export type Price = Omit<CartLine, 'n'>;

/** The cart, and the line that the clerk is entering. A line takes one number and one price, in either order. */
export interface Entry {
  readonly cart: Cart;
  /** The cart as it was before this line. */
  readonly before: Cart;
  /** What the clerk has tapped for this line. With `both`, a further number corrects it, and a further price begins the next line. */
  readonly has: 'nothing' | 'number' | 'price' | 'both';
}

export function beginLine(cart: Cart, has: Entry['has'] = 'nothing'): Entry {
  return { cart, before: cart, has };
}

/** Gives the selected price `n` tickets. If the number comes first, the next price that is tapped takes it over. */
export function enterNumber({ cart, before, has }: Entry, selected: Price, n: number): Entry {
  return { cart: withLine(cart, selected, n), before, has: has === 'nothing' || has === 'number' ? 'number' : 'both' };
}

/** Puts a price into the cart: with the number that was tapped just before, or else with one ticket. */
export function enterPrice({ cart, before, has }: Entry, selected: Price, tapped: Price): Entry {
  const n = getLineQuantity(cart, selected.event, selected.category);
  if (has === 'number' && n > 0) return beginLine(withLine(before, tapped, n));
  // A second price without a number in between corrects the first.
  const rest = has === 'price' ? before : cart;
  return { cart: withLine(rest, tapped, getLineQuantity(rest, tapped.event, tapped.category) || 1), before: rest, has: 'price' };
}
