import { describe, expect, it, vi } from 'vitest';
import {
  findNextTimeOfDay,
  fromDateTimeInput,
  getDayRange,
  getMonth,
  getWeek,
  parseDayRange,
  toDateInput,
  toDateTimeInput,
  toWallClock,
} from './day';
import { isTimeZone } from './site/region';

const ZONE = 'America/Los_Angeles';
const epochMs = (iso: string) => Date.parse(iso);

describe('a day of the site', () => {
  it('is in the site’s time zone, not in UTC', () => {
    const day = getDayRange(epochMs('2026-11-29T03:30:00Z'), ZONE, 0);
    expect(day).toEqual({ from: epochMs('2026-11-28T00:00:00-08:00'), to: epochMs('2026-11-29T00:00:00-08:00') });
    expect(getDayRange(epochMs('2026-11-29T03:30:00Z'), ZONE, 1).to).toBe(day.from);
  });

  it('has 25 hours when the clocks go back, and 23 when they go forward', () => {
    const lengthInHours = ({ from, to }: { from: number; to: number }) => (to - from) / 3_600_000;
    expect(lengthInHours(getDayRange(epochMs('2026-11-01T20:00:00Z'), ZONE, 0))).toBe(25);
    expect(lengthInHours(getDayRange(epochMs('2026-03-08T20:00:00Z'), ZONE, 0))).toBe(23);
  });
});

describe('a date field', () => {
  it('is a day at the site, or nothing while it is incomplete', () => {
    expect(parseDayRange('2026-11-01', ZONE)).toEqual({
      from: epochMs('2026-11-01T00:00:00-07:00'),
      to: epochMs('2026-11-02T00:00:00-08:00'),
    });
    for (const incomplete of ['', '2026-11', '2026-13-01', 'today']) expect(parseDayRange(incomplete, ZONE)).toBeNull();
    expect(toDateInput(epochMs('2026-11-29T03:30:00Z'), ZONE)).toBe('2026-11-28');
    expect(parseDayRange(toDateInput(epochMs('2026-11-29T03:30:00Z'), ZONE), ZONE)).toEqual(
      getDayRange(epochMs('2026-11-29T03:30:00Z'), ZONE, 0),
    );
  });
});

describe('a day whose midnight the clocks skip', () => {
  it('begins when the day before ends, at 1:00 local time', () => {
    const day = getDayRange(epochMs('2026-09-06T15:00:00Z'), 'America/Santiago', 0);
    expect(day).toEqual({ from: epochMs('2026-09-06T01:00:00-03:00'), to: epochMs('2026-09-07T00:00:00-03:00') });
    expect(getDayRange(epochMs('2026-09-06T15:00:00Z'), 'America/Santiago', 1)).toEqual({
      from: epochMs('2026-09-05T00:00:00-04:00'),
      to: day.from,
    });
  });
});

describe('a date and time field', () => {
  it('uses the site’s time zone, with the offset at that time', () => {
    expect(toDateTimeInput('2026-11-29T03:00:00Z', ZONE)).toBe('2026-11-28T19:00');
    expect(fromDateTimeInput('2026-11-28T19:00', ZONE)).toBe('2026-11-28T19:00:00-08:00');
    expect(fromDateTimeInput('2026-07-01T19:00', ZONE)).toBe('2026-07-01T19:00:00-07:00');
    expect(fromDateTimeInput('2026-07-01T19:00', 'Asia/Kolkata')).toBe('2026-07-01T19:00:00+05:30');
    // This time does not exist, because the clocks skip it. It is read as one hour later.
    expect(epochMs(fromDateTimeInput('2026-03-08T02:30', ZONE))).toBe(epochMs('2026-03-08T03:30:00-07:00'));
    expect(fromDateTimeInput('2026-07-01T19:00', 'UTC')).toBe('2026-07-01T19:00:00+00:00');
  });

  it('keeps the time that an input was filled with, in the hour that occurs twice', () => {
    for (const time of ['2026-11-01T01:30:00-07:00', '2026-11-01T01:30:00-08:00']) {
      expect(fromDateTimeInput('2026-11-01T01:30', ZONE, time)).toBe(time);
      expect(fromDateTimeInput('2026-11-01T03:00', ZONE, time)).toBe('2026-11-01T03:00:00-08:00');
    }
  });
});

describe('a time of day', () => {
  it.each([
    ['2026-11-28T18:29:59-08:00', '2026-11-28T18:30:00-08:00'],
    ['2026-11-28T18:30:00-08:00', '2026-11-29T18:30:00-08:00'],
    // The clocks change on the night in between.
    ['2026-10-31T20:00:00-07:00', '2026-11-01T18:30:00-08:00'],
  ])('after %s is the next one, %s', (now, next) => {
    expect(findNextTimeOfDay('18:30', epochMs(now), ZONE)).toBe(next);
  });
});

it('checks each time zone only once, however its name is spelled', () => {
  expect(['Asia/Tokyo', 'CET', 'Asia/Nowhere'].map(isTimeZone)).toEqual([true, true, false]);
  const create = vi.spyOn(Intl, 'DateTimeFormat');
  expect(['ASIA/tokyo', 'cet', 'Asia/Tokyo'].map(isTimeZone)).toEqual([true, true, true]);
  expect(['+01:00', '-0100', ''].map(isTimeZone)).toEqual([false, false, false]);
  expect(create).not.toHaveBeenCalled();
});

it.each([
  ['2027-01-01T00:30:00-08:00', '2026-12-01T00:00:00-08:00', '2027-01-01T00:00:00-08:00'],
  ['2026-12-31T23:30:00-08:00', '2026-11-01T00:00:00-07:00', '2026-12-01T00:00:00-08:00'],
])('the last month at %s is that of the site, also if its clocks have changed', (now, from, to) => {
  expect(getMonth(Date.parse(now), 'America/Los_Angeles', 1)).toEqual({ from: Date.parse(from), to: Date.parse(to) });
});

it.each([
  ['Europe/Berlin', '2027-03-28T01:00:00Z', 60, 120],
  ['Australia/Lord_Howe', '2027-04-03T15:00:00Z', 660, 630],
  ['Africa/Cairo', '2026-04-23T22:00:00Z', 120, 180],
])('the clocks of %s change at %s, and not a second before', (timeZone, change, minutesBefore, minutesAfter) => {
  const readOffset = (seconds: number) => {
    const at = Date.parse(change) + 1_000 * seconds;
    return (toWallClock(at + 999, timeZone) - at) / 60_000;
  };
  expect([-86_400, -1, 0, 86_400].map(readOffset)).toEqual([minutesBefore, minutesBefore, minutesAfter, minutesAfter]);
});

it.each([
  // The clocks go forward on March 14.
  ['2027-03-14T23:00:00-07:00', 7, '2027-03-14T00:00:00-08:00', '2027-03-21T00:00:00-07:00'],
  ['2027-03-14T23:00:00-07:00', 1, '2027-03-08T00:00:00-08:00', '2027-03-15T00:00:00-07:00'],
  ['2027-01-01T00:00:00-08:00', 6, '2026-12-26T00:00:00-08:00', '2027-01-02T00:00:00-08:00'],
])('the week of %s that begins on weekday %i runs from %s to %s', (now, firstWeekday, from, to) => {
  expect(getWeek(Date.parse(now), 'America/Los_Angeles', firstWeekday)).toEqual({ from: Date.parse(from), to: Date.parse(to) });
});
