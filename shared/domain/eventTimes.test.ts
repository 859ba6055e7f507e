import { describe, expect, it } from 'vitest';
import { type EventTimes, getEventPhase, getSalesEndTime, isOnDay, isOver, sortByDate } from './eventTimes';

const starts = '2026-12-18T19:00:00-08:00';
const decemberTime = (time: string) => Date.parse(`2026-12-${time}-08:00`);

describe('the life of an event', () => {
  it.each([
    ['17T12:00:00', 'on_sale'],
    ['18T17:59:59', 'on_sale'],
    ['18T18:00:00', 'doors_open'],
    ['18T19:00:00', 'started'],
    ['18T21:59:59', 'started'],
    ['18T22:00:00', 'over'],
  ])('at %s it is %s', (time, phase) => {
    expect(getEventPhase({ starts, open: true }, decemberTime(time))).toBe(phase);
  });

  it('is upcoming while it is not sold', () => {
    expect(getEventPhase({ starts, open: false }, decemberTime('17T12:00:00'))).toBe('upcoming');
  });

  it('is on sale for ever without a date', () => {
    expect(getEventPhase({ open: true }, Date.parse('2099-01-01T00:00:00Z'))).toBe('on_sale');
    expect(getSalesEndTime({})).toBeNull();
  });

  it('ends, and its sales end, when it says so', () => {
    const event = { starts, ends: '2026-12-18T20:45:00-08:00', salesEnd: '2026-12-18T19:15:00-08:00' };
    expect(isOver(event, decemberTime('18T20:44:59'))).toBe(false);
    expect(isOver(event, decemberTime('18T20:45:00'))).toBe(true);
    expect(getSalesEndTime(event)).toBe(decemberTime('18T19:15:00'));
    expect(getSalesEndTime({ starts, ends: event.ends })).toBe(decemberTime('18T20:45:00'));
  });

  it('lists the next event first, and past ones last', () => {
    const eventOn = (day: string) => ({ id: day, starts: `2026-12-${day}T19:00:00-08:00` });
    const events: ({ id: string } & EventTimes)[] = [eventOn('01'), eventOn('10'), { id: 'parking' }, eventOn('30'), eventOn('18')];
    expect(sortByDate(events, decemberTime('18T12:00:00')).map(({ id }) => id)).toEqual(['18', '30', 'parking', '10', '01']);
  });
});

describe('a gate that lets in the events of a day', () => {
  const decemberDay = (date: string) => ({ from: decemberTime(`${date}T00:00:00`), to: decemberTime(`${date}T00:00:00`) + 86_400_000 });
  const midnightEvent = { starts: '2026-12-19T00:00:00-08:00' };
  it.each<[string, EventTimes, string, string, boolean]>([
    ['an event of this day', { starts }, '18', '18T12:00:00', true],
    ['an event of the next day', { starts }, '17', '17T23:59:00', false],
    ['one that began the evening before', { starts: '2026-12-17T23:00:00-08:00' }, '18', '18T01:00:00', true],
    ['one that is over since the night', { starts: '2026-12-17T19:00:00-08:00' }, '18', '18T01:00:00', false],
    ['one that begins at midnight, once its doors may open', midnightEvent, '18', '18T23:20:00', true],
    ['a pass without an end', {}, '18', '18T12:00:00', true],
    ['a pass that has ended', { ends: '2026-11-30T22:00:00-08:00' }, '18', '18T12:00:00', false],
  ])('knows %s', (_, event, date, now, expected) => {
    expect(isOnDay(event, decemberDay(date), decemberTime(now))).toBe(expected);
  });
});
