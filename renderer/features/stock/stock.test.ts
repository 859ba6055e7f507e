import { describe, expect, it } from 'vitest';
import type { EventState } from '../../../shared/domain/events/events';
import { canBeSold, getStockLevel, listEventsOnSale } from './stock';

function event(id: string, starts?: string): EventState {
  return { id, name: id, capacity: 10, sold: 0, remaining: 10, open: true, categories: [], ...(starts === undefined ? {} : { starts }) };
}

it('offers the next event first, and no past ones unless they were reopened', () => {
  const pastEvent = { ...event('november', '2026-11-28T19:00:00-08:00'), open: false };
  const events = [event('undated'), event('tonight', '2026-12-19T18:00:00-08:00'), pastEvent];
  const eventIdsAt = (now: string) => listEventsOnSale(events, Date.parse(now)).map(({ id }) => id);
  expect(eventIdsAt('2026-11-28T21:59:00-08:00')).toEqual(['november', 'tonight', 'undated']);
  expect(eventIdsAt('2026-12-19T20:59:00-08:00')).toEqual(['tonight', 'undated']);
  expect(eventIdsAt('2027-12-19T20:59:00-08:00')).toEqual(['undated', 'tonight']);
});

describe('stock', () => {
  it.each([
    [0, 100, 'sold_out'],
    [1, 100, 'low'],
    [9, 20, 'low'],
    [10, 100, 'plenty'],
    [99, 1000, 'low'],
    [100, 1000, 'plenty'],
    [5, 5, 'low'],
  ])('%i of %i is %s', (remaining, capacity, stock) => {
    expect(getStockLevel({ remaining, capacity, open: true })).toBe(stock);
  });

  it('is closed, whatever is left', () => {
    expect(getStockLevel({ remaining: 50, capacity: 100, open: false })).toBe('closed');
    expect(canBeSold({ ...event('demo'), open: false })).toBe(false);
    expect(canBeSold({ ...event('demo'), remaining: 0 })).toBe(false);
    expect(canBeSold({ ...event('demo'), remaining: 1 })).toBe(true);
  });
});
