import { expect, it } from 'vitest';
import type { EventState } from '../../shared/domain/events';
import { eventsOnSale } from './stock';

function event(id: string, starts?: string): EventState {
  return { id, name: id, capacity: 10, sold: 0, remaining: 10, open: true, categories: [], ...(starts === undefined ? {} : { starts }) };
}

it('offers the next event first, and no past ones unless they were reopened', () => {
  const pastEvent = { ...event('november', '2026-11-28T19:00:00-08:00'), open: false };
  const events = [event('undated'), event('tonight', '2026-12-19T18:00:00-08:00'), pastEvent];
  const eventIdsAt = (now: string) => eventsOnSale(events, Date.parse(now)).map(({ id }) => id);
  expect(eventIdsAt('2026-11-28T21:59:00-08:00')).toEqual(['november', 'tonight', 'undated']);
  expect(eventIdsAt('2026-12-19T20:59:00-08:00')).toEqual(['tonight', 'undated']);
  expect(eventIdsAt('2027-12-19T20:59:00-08:00')).toEqual(['undated', 'tonight']);
});
