import { expect, it } from 'vitest';
import type { EventState } from '../../shared/domain/events/events';
import type { PackageSpec } from '../../shared/domain/events/packageSpec';
import { describeLateness, describeObstacle, withPackages } from '../features/stock/packages';
import { makeView } from '../testing/fixtures';
import { type Cart, countTickets, findCategory, findUnderstockedEvent, toBuyFields, toPrice, withCurrentPrices } from './cart';
import { createCheckout } from './checkout/reducer';
import { EMPTY_DRAFT } from './checkout/state';
import { findDisabledReason } from './sellCheck';
import { makeSellingView } from './testing/fixtures';

const [ADULT, CHILD] = [
  { id: 'adult', name: 'Adult', price: 1_200 },
  { id: 'child', name: 'Child', price: 500 },
];
const game = (id: string, fields: Partial<EventState> = {}): EventState => ({
  id,
  name: `Game ${id}`,
  capacity: 50,
  sold: 0,
  remaining: 50,
  open: true,
  categories: [ADULT, CHILD],
  ...fields,
});
const PACKAGES: readonly PackageSpec[] = [
  {
    id: 'family',
    name: 'Family',
    price: 3_000,
    tickets: [
      { category: 'adult', n: 2 },
      { category: 'child', n: 2 },
    ],
  },
  { id: 'season', name: 'Season', price: 2_500, tickets: [{ category: 'adult', n: 1 }], events: ['a', 'b', 'c'] },
];
const offer = (third: Partial<EventState> = {}) =>
  withPackages([game('a'), game('b'), game('c', third)], makeView({ packages: PACKAGES }), 0);
const [FAMILY, SEASON] = offer()[0]!
  .categories.slice(2)
  .map((price) => toPrice('a', price));
const CART: Cart = [
  { ...FAMILY!, n: 2 },
  { ...SEASON!, n: 1 },
  { ...toPrice('a', ADULT), n: 1 },
];
function findReason(events = offer(), { cart = CART, view = makeSellingView() } = {}) {
  return findDisabledReason({ ...createCheckout(view), events, draft: { ...EMPTY_DRAFT, cart } });
}

it('a cart counts the tickets of its packages, and orders what the customer was promised', () => {
  expect(findReason()).toBeNull();
  expect(countTickets(CART)).toBe(12);
  expect(toBuyFields(CART)).toEqual({
    items: [{ event: 'a', category: 'adult', n: 1 }],
    packages: [
      { package: 'family', event: 'a', n: 2 },
      { package: 'season', event: 'a', n: 1 },
    ],
    expectsTickets: 12,
  });
  expect(findUnderstockedEvent([{ ...SEASON!, n: 3 }], offer({ remaining: 2 }))?.id).toBe('c');
  expect(findReason(offer(), { cart: [{ ...SEASON!, n: 34 }] })).toBe('too_many');
});

it.each([
  [{ remaining: 0 }, 'Not enough tickets left: Game c'],
  [{ categories: [{ ...ADULT, quota: 1, left: 0 }] }, 'Not enough tickets left: Game c'],
  [{ open: false }, 'Not on sale: Game c'],
  [{ categories: [CHILD] }, 'Lacks a price of the package: Game c'],
  [{ open: false, postponed: true }, null],
] as const)('a season ticket names the game that keeps it from being sold whole: %o', (third, obstacle) => {
  expect(describeObstacle(findCategory(CART[1]!, offer(third))!.package!)).toBe(obstacle);
  expect(findReason(offer(third))).toBe(obstacle && 'package_blocked');
});

it('a season ticket that loses a game in the cart is sold only once the clerk has seen that', () => {
  const events = offer({ open: false, cancelled: true });
  expect(describeLateness(findCategory(CART[1]!, events)!.package!)).toBe('Only 2 of 3 events are left, at the full price');
  expect(findReason(events)).toBe('package_changed');
  expect(findReason(events, { cart: withCurrentPrices(CART, events) })).toBeNull();
});

it('a kiosk that is cut off says that packages need the network', () => {
  const reserve = { alone: true, left: [{ event: 'a', n: 50 }], unreported: [], scans: 0, inside: [], reported: null };
  expect(findReason(offer(), { view: makeSellingView({ connection: 'cut_off', reserve }) })).toBe('package_offline');
});
