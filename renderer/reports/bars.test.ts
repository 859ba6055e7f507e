import { beforeEach, describe, expect, it, vi } from 'vitest';
import { formatTickLabels, toBars } from './bars';

const MS_PER_HOUR = 3_600_000;
const ZONE = 'America/Los_Angeles';
const hourFigures = (n: number, tickets: number, refundedTickets = 0) => ({
  from: n * MS_PER_HOUR,
  sales: 1,
  tickets,
  cents: tickets * 100,
  refundedSales: 0,
  refundedTickets,
  refundedCents: refundedTickets * 100,
});
const salesAt = (iso: string, tickets: number) => hourFigures(Date.parse(iso) / MS_PER_HOUR, tickets);
const toSeconds = (iso: string) => Date.parse(iso) / 1_000;

describe('bars by the hour', () => {
  it('subtract refunds, and fill gaps with 0', () => {
    const bars = toBars([hourFigures(10, 3), hourFigures(12, 5, 2), hourFigures(15, 1)], 'UTC');
    expect(bars.unit).toBe('hour');
    expect(bars.from).toEqual([10, 11, 12, 13, 14, 15].map((n) => n * 3_600));
    expect(bars.tickets).toEqual([3, 0, 3, 0, 0, 1]);
    expect(bars.cents).toEqual([300, 0, 300, 0, 0, 100]);
  });

  it('span at most four days', () => {
    expect([96, 97].map((span) => toBars([hourFigures(10, 3), hourFigures(10 + span, 1)], 'UTC').unit)).toEqual(['hour', 'day']);
  });

  it('begin with the first sale and end with the last', () => {
    expect(toBars([hourFigures(10, 3)], 'UTC')).toEqual({ unit: 'hour', from: [36_000], tickets: [3], cents: [300] });
    expect(toBars([], 'UTC')).toEqual({ unit: 'hour', from: [], tickets: [], cents: [] });
  });
});

describe('bars of a season', () => {
  it('are days of the site, also with 23 or 25 hours', () => {
    const bars = toBars(
      [
        salesAt('2026-10-30T23:00:00-07:00', 1),
        salesAt('2026-10-31T23:00:00-07:00', 2),
        // The night the clocks go back: the day has 25 hours.
        salesAt('2026-11-01T00:00:00-07:00', 3),
        salesAt('2026-11-01T23:00:00-08:00', 4),
        salesAt('2026-11-04T10:00:00-08:00', 5),
      ],
      ZONE,
    );
    expect(bars.unit).toBe('day');
    expect(bars.from).toEqual(
      ['10-30T00:00:00-07', '10-31T00:00:00-07', '11-01T00:00:00-07', '11-02T00:00:00-08', '11-03T00:00:00-08', '11-04T00:00:00-08'].map(
        (at) => toSeconds(`2026-${at}:00`),
      ),
    );
    expect(bars.tickets).toEqual([1, 2, 7, 0, 0, 5]);
  });

  it('are not too many, and include all sales', () => {
    const hours = Array.from({ length: 900 }, (_, index) => hourFigures(5 * index, 1));
    const bars = toBars(hours, ZONE);
    expect(bars.from.length).toBeLessThan(200);
    expect(bars.tickets.reduce((sum, n) => sum + n, 0)).toBe(900);
    expect(bars.cents.reduce((sum, n) => sum + n, 0)).toBe(90_000);
  });
});

describe('the labels below the bars', () => {
  beforeEach(() => void vi.useFakeTimers({ now: new Date('2026-12-01') }));
  const labelsFor = (unit: 'hour' | 'day', ...ticks: string[]) =>
    formatTickLabels(ticks.map(toSeconds), unit, ZONE).map((text) => text.replace(/\s/g, ' '));

  it('are hours, with the date at the first hour of a day', () => {
    expect(labelsFor('hour', '2026-11-28T18:00:00-08:00', '2026-11-28T20:00:00-08:00')).toEqual(['6 PM Nov 28', '8 PM']);
    expect(labelsFor('hour', '2026-11-28T18:00:00-08:00', '2026-11-29T00:00:00-08:00', '2026-11-29T06:00:00-08:00')).toEqual([
      '6 PM Nov 28',
      '12 AM Nov 29',
      '6 AM',
    ]);
  });

  it('are dates if each bar is a day', () => {
    expect(labelsFor('day', '2026-10-31T00:00:00-07:00', '2026-11-01T00:00:00-07:00', '2026-11-01T23:00:00-08:00')).toEqual([
      'Oct 31',
      'Nov 1',
      '',
    ]);
  });
});
