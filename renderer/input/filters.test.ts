import { describe, expect, it } from 'vitest';
import { getDayRange } from '../../shared/domain/day';
import { createPeriod, listEventOptions, resolvePeriod } from './filters';

const ZONE = 'America/Los_Angeles';
const NOW = Date.parse('2026-11-29T03:30:00Z');

describe('the selected period', () => {
  it('is one or more days at the site, or all time', () => {
    const rangeFor = (kind: Parameters<typeof createPeriod>[0]) => resolvePeriod(createPeriod(kind, NOW, ZONE), NOW, ZONE);
    expect(rangeFor('today')).toEqual(getDayRange(NOW, ZONE, 0));
    expect(rangeFor('yesterday')).toEqual(getDayRange(NOW, ZONE, 1));
    expect(rangeFor('all')).toEqual({});
    // The dates default to this month so far, in the site's time zone.
    expect(rangeFor('dates')).toEqual({ from: Date.parse('2026-11-01T00:00:00-07:00'), to: getDayRange(NOW, ZONE, 0).to });
    expect(resolvePeriod({ kind: 'dates', first: '2026-11-01', last: '2026-11-01' }, NOW, ZONE)).toEqual(
      getDayRange(Date.parse('2026-11-01T20:00:00Z'), ZONE, 0),
    );
    const december = { from: Date.parse('2026-12-01T00:00:00-08:00'), to: Date.parse('2027-01-01T00:00:00-08:00') };
    expect(resolvePeriod({ kind: 'dates', first: '2026-12-01', last: '2026-12-31' }, NOW, ZONE)).toEqual(december);
    expect(resolvePeriod({ kind: 'dates', first: '2026-12-31', last: '2026-12-01' }, NOW, ZONE)).toEqual(december);
  });

  it('matches nothing while its date is incomplete', () => {
    expect(resolvePeriod({ kind: 'dates', first: '', last: '2026-12-31' }, NOW, ZONE)).toEqual({ from: 0, to: 0 });
  });
});

it('an event’s label has its time only if another would look the same', () => {
  const game = (name: string, start: string, more = {}) => ({ id: name + start, name, starts: `2098-10-${start}:00:00-07:00`, ...more });
  const events = [
    ...['07T12', '07T18', '08T12'].map((start) => game('Owls', start)),
    game('Emus', '08T15'),
    ...['09T12', '09T15'].map((start) => game('Owls', start, { postponed: true })),
    game('Emus', '10T15', { postponed: true }),
    { id: 'undated', name: 'Owls' },
  ];
  expect(listEventOptions(events, ZONE).map(({ label }) => label.replace(/\s/g, ' '))).toEqual([
    'Oct 7, 2098, 12:00 PM · Owls',
    'Oct 7, 2098, 6:00 PM · Owls',
    'Oct 8, 2098 · Owls',
    'Oct 8, 2098 · Emus',
    'Postponed (Oct 9, 2098, 12:00 PM) · Owls',
    'Postponed (Oct 9, 2098, 3:00 PM) · Owls',
    'Postponed · Emus',
    'Owls',
  ]);
});
