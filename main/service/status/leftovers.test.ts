import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { Tickets } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import { listLeftovers } from './leftovers';

/** 19:00 at the site, on the evening before the clocks go forward. */
const EVENING = Date.parse('2027-03-13T19:00:00-08:00');
const GAME = { ...event('match', 10), starts: new Date(EVENING).toISOString() };

/** Lists the leftovers of a state that has been through a snapshot. */
const list = (tickets: Tickets, now: number, isInService = true) => listLeftovers(new Tickets(tickets.snapshot()), now, () => isInService);
const manage = (tickets: Tickets, kind: 'open' | 'close' | 'cancel' | 'postpone', at = 0) =>
  applyOne(tickets, { op: 'event', action: { kind, event: 'match' }, at });

it.each([
  ['past midnight', EVENING, 6, null],
  ['all day', EVENING - 12 * HOUR_MS, 16, null],
  ['until the next morning', EVENING, 12, 1],
  ['for two weeks', EVENING, 14 * 24, 14],
])('a shift that is open %s is left over only if its evening is past', (_, at, hours, days) => {
  const tickets = bootstrapSite(GAME);
  applyOne(tickets, { op: 'shift', action: { kind: 'open', float: 4_242 }, kiosk: 2, at });
  const now = at + hours * HOUR_MS;
  expect(list(tickets, now)).toEqual(days === null ? [] : [{ kind: 'shift', shift: 1, kiosk: 2, days, isInService: true }]);
  expect(list(tickets, now, false)).toMatchObject([{ kind: 'shift', isInService: false }]);
  applyOne(tickets, { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 }, at });
  expect(list(tickets, now, false)).toEqual([]);
});

it('a cancelled event is left over until its last paid ticket is refunded', () => {
  const tickets = bootstrapSite({ ...GAME, categories: [...GAME.categories, { id: 'free', name: 'Free', price: 0 }] }, event('gala', 5));
  applyOne(tickets, buy('a', '2 match + 1 match/free + 1 gala'));
  expect(list(tickets, EVENING + DAY_MS)).toEqual([]);
  manage(tickets, 'cancel');
  for (const number of [2, 1]) {
    expect(list(tickets, 0)).toEqual([{ kind: 'refunds', event: 'match', name: 'Event match', tickets: number }]);
    applyOne(tickets, { op: 'void', sale: '2.1', tickets: [{ event: 'match', number }] });
  }
  expect(list(tickets, 0)).toEqual([]);
});

it('a postponed event is left over from its old end until it has a new date', () => {
  const tickets = bootstrapSite(GAME);
  manage(tickets, 'postpone');
  expect([list(tickets, EVENING), list(tickets, EVENING + DAY_MS)]).toMatchObject([[], [{ kind: 'postponed', event: 'match' }]]);
  applyOne(tickets, { op: 'event', action: { kind: 'change', event: 'match', starts: '2027-04-01T19:00:00-07:00' } });
  expect(list(tickets, EVENING + DAY_MS)).toEqual([]);
});

it('an event that was reopened after its end is left over from the next day until its sales are stopped', () => {
  const tickets = bootstrapSite(GAME);
  const at = EVENING + 4 * HOUR_MS;
  manage(tickets, 'open', at);
  expect([list(tickets, at + 2 * HOUR_MS), list(tickets, at + DAY_MS)]).toMatchObject([[], [{ kind: 'reopened', event: 'match' }]]);
  manage(tickets, 'close', at);
  expect(list(tickets, at + DAY_MS)).toEqual([]);
});
