import { describe, expect, it } from 'vitest';
import { getDayRange } from '../../shared/domain/day';
import { createPeriod, resolvePeriod } from './filters';

const ZONE = 'America/Los_Angeles';
const NOW = Date.parse('2026-11-29T03:30:00Z');

describe('the selected period', () => {
  it('is a day at the site, or all time', () => {
    const rangeFor = (kind: Parameters<typeof createPeriod>[0]) => resolvePeriod(createPeriod(kind, NOW, ZONE), NOW, ZONE);
    expect(rangeFor('today')).toEqual(getDayRange(NOW, ZONE, 0));
    expect(rangeFor('yesterday')).toEqual(getDayRange(NOW, ZONE, 1));
    expect(rangeFor('all')).toEqual({});
    // The date defaults to today in the site's time zone.
    expect(rangeFor('day')).toEqual(getDayRange(NOW, ZONE, 0));
    expect(resolvePeriod({ kind: 'day', date: '2026-11-01' }, NOW, ZONE)).toEqual(getDayRange(Date.parse('2026-11-01T20:00:00Z'), ZONE, 0));
  });

  it('matches nothing while its date is incomplete', () => {
    expect(resolvePeriod({ kind: 'day', date: '' }, NOW, ZONE)).toEqual({ from: 0, to: 0 });
  });
});
