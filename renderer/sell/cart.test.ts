import { describe, expect, it } from 'vitest';
import type { EventState } from '../../shared/domain/events/events';
import { withPackages } from '../features/stock/packages';
import { makeView } from '../testing/fixtures';
import {
  type Cart,
  countTickets,
  countTicketsByEvent,
  getLineQuantity,
  hasNewPrice,
  listShortages,
  toPrice,
  totalPrice,
  withCurrentPrices,
  withLine,
} from './cart';

const cart: Cart = [
  { event: 'match', category: 'adult', n: 2, price: 1200 },
  { event: 'final', category: 'adult', n: 1, price: 900 },
  { event: 'match', category: 'child', n: 3, price: 0 },
];
const events: readonly EventState[] = [
  {
    id: 'match',
    name: 'Match',
    capacity: 10,
    sold: 0,
    remaining: 10,
    open: true,
    categories: [
      { id: 'adult', name: 'Adult', price: 1200 },
      { id: 'child', name: 'Child', price: 0 },
    ],
  },
];

describe('a cart', () => {
  it('has one line per category, in the order they were added', () => {
    const adult = { event: 'match', category: 'adult', price: 1200 };
    const child = { event: 'match', category: 'child', price: 0 };
    const result = withLine(withLine(withLine([], adult, 2), child, 1), adult, 4);
    expect(result).toEqual([
      { ...adult, n: 4 },
      { ...child, n: 1 },
    ]);
    expect(getLineQuantity(result, 'match', 'adult')).toBe(4);
    expect(getLineQuantity(result, 'final', 'adult')).toBe(0);
  });

  it('removes a line when its number becomes 0', () => {
    expect(withLine(cart, cart[1]!, 0)).toHaveLength(2);
    expect(withLine([], cart[1]!, 0)).toEqual([]);
  });

  it('counts all tickets, and those of each event', () => {
    expect(countTickets(cart)).toBe(6);
    expect([...countTicketsByEvent(cart)]).toEqual([
      ['match', 5],
      ['final', 1],
    ]);
  });

  it('keeps the prices that the customer was told, until the clerk takes the new ones', () => {
    const quotedCart = cart.map((line) => ({ ...line, price: 1000 })).slice(0, 1);
    expect([totalPrice(quotedCart), hasNewPrice(quotedCart, events)]).toEqual([2000, true]);
    const largerCart = withLine(quotedCart, { ...quotedCart[0]!, price: 1200 }, 3);
    expect([totalPrice(largerCart), hasNewPrice(largerCart, events)]).toEqual([3000, true]);
    const repricedCart = withCurrentPrices(quotedCart, events);
    expect([totalPrice(repricedCart), hasNewPrice(repricedCart, events)]).toEqual([2400, false]);
    // A line that is no longer on sale does not count as a price change. Selling it is refused anyway.
    expect(hasNewPrice([cart[1]!], events)).toBe(false);
  });
});

it('lists a shortage on every line that shares it, packages included', () => {
  const categories = [
    { id: 'adult', name: 'Adult', price: 1 },
    { id: 'child', name: 'Child', price: 1, left: 3 },
  ];
  const toEvent = (id: string, remaining: number) => ({ id, name: id, remaining, categories, open: true }) as unknown as EventState;
  const packages = [
    { id: 'family', name: 'Family', price: 1, tickets: ['adult', 'child'].map((category) => ({ category, n: 2 })) },
    { id: 'season', name: 'Season', price: 1, tickets: [{ category: 'adult', n: 1 }], events: ['match', 'final'] },
  ];
  const events = withPackages([toEvent('match', 50), toEvent('final', 1)], makeView({ packages }), 0);
  const describeCart = (...lines: [event: 0 | 1, offer: number, n: number][]) => {
    const cart = lines.map(([event, offer, n]) => ({ ...toPrice(events[event]!.id, events[event]!.categories[offer]!), n }));
    return cart.map((line) =>
      listShortages(line, cart, events)
        .map((shortage) => Object.values(shortage).join(' '))
        .join(),
    );
  };
  expect(describeCart([0, 2, 1], [0, 1, 1], [1, 0, 1])).toEqual(['', '', '']);
  expect(describeCart([0, 2, 2], [0, 0, 1])).toEqual(['match Child 3 4', '']);
  expect(describeCart([0, 2, 1], [0, 1, 2])).toEqual(['match Child 3 4', 'match Child 3 4']);
  expect(describeCart([0, 3, 1], [1, 0, 1], [0, 0, 1])).toEqual(['final 1 2', 'final 1 2', '']);
});
