import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import { listLeftovers } from './leftovers';

/** 19:00 at the site, on the evening before the clocks go forward. */
const EVENING = Date.parse('2027-03-13T19:00:00-08:00');
const GAME = { ...event('match', 10), starts: new Date(EVENING).toISOString() };

/** Lists the leftovers of a state that has been through a snapshot. */
const list = (shop: ShopState, now: number, isInService = true) => listLeftovers(new ShopState(shop.snapshot()), now, () => isInService);
const manage = (shop: ShopState, kind: 'open' | 'close' | 'cancel' | 'postpone', at = 0) =>
  applyOne(shop, { op: 'event', action: { kind, event: 'match' }, at });

it.each([
  ['past midnight', EVENING, 6, null],
  ['all day', EVENING - 12 * HOUR_MS, 16, null],
  ['until the next morning', EVENING, 12, 1],
  ['for two weeks', EVENING, 14 * 24, 14],
])('a shift that is open %s is left over only if its evening is past', (_, at, hours, days) => {
  const shop = bootstrapSite(GAME);
  applyOne(shop, { op: 'shift', action: { kind: 'open', float: 4_242 }, kiosk: 2, at });
  const now = at + hours * HOUR_MS;
  expect(list(shop, now)).toEqual(days === null ? [] : [{ kind: 'shift', shift: 1, kiosk: 2, days, isInService: true }]);
  expect(list(shop, now, false)).toMatchObject([{ kind: 'shift', isInService: false }]);
  applyOne(shop, { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 }, at });
  expect(list(shop, now, false)).toEqual([]);
});

it('a cancelled event is left over until its last paid ticket is refunded', () => {
  const shop = bootstrapSite({ ...GAME, categories: [...GAME.categories, { id: 'free', name: 'Free', price: 0 }] }, event('gala', 5));
  applyOne(shop, buy('a', '2 match + 1 match/free + 1 gala'));
  expect(list(shop, EVENING + DAY_MS)).toEqual([]);
  manage(shop, 'cancel');
  for (const number of [2, 1]) {
    expect(list(shop, 0)).toEqual([{ kind: 'refunds', event: 'match', name: 'Event match', tickets: number }]);
    applyOne(shop, { op: 'void', sale: '2.1', tickets: [{ event: 'match', number }] });
  }
  expect(list(shop, 0)).toEqual([]);
});

it('a postponed event is left over from its old end until it has a new date', () => {
  const shop = bootstrapSite(GAME);
  manage(shop, 'postpone');
  expect([list(shop, EVENING), list(shop, EVENING + DAY_MS)]).toMatchObject([[], [{ kind: 'postponed', event: 'match' }]]);
  applyOne(shop, { op: 'event', action: { kind: 'change', event: 'match', starts: '2027-04-01T19:00:00-07:00' } });
  expect(list(shop, EVENING + DAY_MS)).toEqual([]);
});

it('an event that was reopened after its end is left over from the next day until its sales are stopped', () => {
  const shop = bootstrapSite(GAME);
  const at = EVENING + 4 * HOUR_MS;
  manage(shop, 'open', at);
  expect([list(shop, at + 2 * HOUR_MS), list(shop, at + DAY_MS)]).toMatchObject([[], [{ kind: 'reopened', event: 'match' }]]);
  manage(shop, 'close', at);
  expect(list(shop, at + DAY_MS)).toEqual([]);
});
