import { describe, expect, it } from 'vitest';
import { dayRange } from '../../shared/domain/day';
import { createPeriod, resolvePeriod } from './filters';

const ZONE = 'America/Los_Angeles';
const NOW = Date.parse('2026-11-29T03:30:00Z');

describe('the selected period', () => {
  it('is a day at the site, or all time', () => {
    const of = (span: Parameters<typeof createPeriod>[0]) => resolvePeriod(createPeriod(span, NOW, ZONE), NOW, ZONE);
    expect(of('today')).toEqual(dayRange(NOW, ZONE, 0));
    expect(of('yesterday')).toEqual(dayRange(NOW, ZONE, 1));
    expect(of('all')).toEqual({});
    // Begins with today, by the calendar of the site.
    expect(of('day')).toEqual(dayRange(NOW, ZONE, 0));
    expect(resolvePeriod({ span: 'day', date: '2026-11-01' }, NOW, ZONE)).toEqual(dayRange(Date.parse('2026-11-01T20:00:00Z'), ZONE, 0));
  });

  it('matches nothing while its date is incomplete', () => {
    expect(resolvePeriod({ span: 'day', date: '' }, NOW, ZONE)).toEqual({ from: 0, to: 0 });
  });
});
