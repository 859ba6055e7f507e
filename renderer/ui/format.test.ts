import { describe, expect, it, vi } from 'vitest';
import { formatEventDate, formatHour, formatMoney, formatTime, formatTimeRange } from './format';

const ZONE = 'America/Los_Angeles';

describe('format', () => {
  it('shows money in the currency of the site', () => {
    expect(formatMoney(2400, 'USD')).toBe('$24.00');
    expect(formatMoney(5, 'EUR')).toBe('€0.05');
    expect(formatMoney(123_456_789, 'USD')).toBe('$1,234,567.89');
  });

  it('shows an amount with the decimal places of its currency', () => {
    expect([formatMoney(1200, 'JPY'), formatMoney(-5, 'JPY'), formatMoney(1200, 'USD')]).toEqual(['¥1,200', '-¥5', '$12.00']);
    expect([formatMoney(12_050, 'KWD'), formatMoney(12_000, 'KWD', true)]).toEqual(['KWD\u00a012.050', 'KWD\u00a012']);
  });

  it('only distinguishes the two equal hours when the clocks go back', () => {
    const hourLabel = (utc: string) => formatHour(Date.parse(utc), ZONE);
    expect(hourLabel('2026-11-01T08:00:00Z')).toMatch(/1\sAM PDT$/);
    expect(hourLabel('2026-11-01T09:00:00Z')).toMatch(/1\sAM PST$/);
    expect(hourLabel('2026-11-01T10:00:00Z')).toMatch(/2\sAM$/);
  });

  it("shows an event in the site's time zone, with the year if it is not the current one", () => {
    const now = new Date('2026-11-24T12:00:00Z');
    expect(formatEventDate('2026-11-29T03:00:00Z', ZONE, now)).toMatchObject({ month: 'Nov', day: '28' });
    expect(formatEventDate('2026-11-29T03:00:00Z', ZONE, now).weekdayAndTime).toMatch(/^Sat 7:00\sPM$/);
    expect(formatEventDate('2027-02-19T21:00:00Z', ZONE, now)).toEqual({
      month: 'Feb 2027',
      day: '19',
      weekdayAndTime: 'Fri 1:00\u00a0PM',
    });
    // New Year's Eve at the stadium is already next year in London.
    expect(formatEventDate('2027-01-01T03:00:00Z', ZONE, now).month).toBe('Dec');
  });

  it('lets no line break inside a day or a time', () => {
    const from = Date.parse('2026-11-24T12:05:00Z');
    vi.useFakeTimers({ now: from });
    expect(formatTimeRange(from, from + 60_000, ZONE).replaceAll('\u00a0', '_')).toBe('Nov_24, 4:05_AM – 4:06_AM');
  });

  it("shows the site's clock", () => {
    expect(formatTime(new Date('2026-11-24T12:05:00Z'), ZONE)).toMatch(/^4:05\sAM$/);
  });
});
