import { describe, expect, it } from 'vitest';
import {
  type EventTimes,
  gateAcceptsEvent,
  getEventPhase,
  getGateChoiceEnd,
  getSalesEndTime,
  isOnDay,
  isOver,
  sortByDate,
} from './eventTimes';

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
    ['one that may run past midnight', { starts: '2026-12-17T21:00:00-08:00' }, '18', '18T00:30:00', true],
    ['one that is over since the night', { starts: '2026-12-17T19:00:00-08:00' }, '18', '18T01:00:00', false],
    ['one that begins at midnight, once its doors may open', midnightEvent, '18', '18T23:20:00', true],
    ['a pass without an end', {}, '18', '18T12:00:00', true],
    ['a pass that has ended', { ends: '2026-11-30T22:00:00-08:00' }, '18', '18T12:00:00', false],
  ])('knows %s', (_, event, date, now, expected) => {
    expect(isOnDay(event, decemberDay(date), decemberTime(now))).toBe(expected);
  });

  const doubleheader = [
    { id: 'noon', starts: '2026-12-18T12:00:00-08:00' },
    { id: 'evening', starts },
    { id: 'tomorrow', starts: '2026-12-19T12:00:00-08:00' },
  ];
  const listAccepted = (events: readonly (EventTimes & { id: string })[], time: string) =>
    events
      .filter((event) => gateAcceptsEvent(decemberDay('18'), event, events, decemberTime(`18T${time}:00`)))
      .map(({ id }) => id)
      .join(' ');

  it.each([
    ['08:00', 'noon'],
    ['12:00', 'noon'],
    ['14:59', 'noon'],
    ['15:00', 'noon evening'],
    ['17:59', 'noon evening'],
    ['18:01', 'evening'],
    ['21:59', 'evening'],
  ])('admits at %s of a doubleheader for: %s', (time, expected) => {
    expect(listAccepted(doubleheader, time)).toBe(expected);
  });

  it.each([
    ['16:59', 'first'],
    ['17:00', 'first second'],
    ['19:59', 'first second'],
    ['20:00', 'second'],
  ])('allows for early guests and a long game, at %s of two games in a row: %s', (time, expected) => {
    const games = [
      { id: 'first', starts: '2026-12-18T16:00:00-08:00' },
      { id: 'second', starts },
    ];
    expect(listAccepted(games, time)).toBe(expected);
  });

  it.each(['00:00', '12:00', '23:59'])('admits at %s for the only game with a time, and for those without one', (time) => {
    const events = [{ id: 'game', starts }, { id: 'tba', starts: '2026-12-18T00:00:00-08:00', allDay: true as const }, { id: 'parking' }];
    expect(listAccepted(events, time)).toBe('game tba parking');
  });
});

it.each([
  ['an hour after its event', { starts }, '18T17:00:00', '18T23:00:00'],
  ['with an event of several days', { starts, ends: '2026-12-20T18:00:00-08:00' }, '18T17:00:00', '20T19:00:00'],
  ['with its event if it was made the night before', { starts }, '17T22:00:00', '18T23:00:00'],
  ['after 12 hours if the event was over', { starts }, '18T22:30:00', '19T10:30:00'],
  ['after 12 hours if the event is days away', { starts }, '11T18:00:00', '12T06:00:00'],
  ['after 12 hours if the event has no date', {}, '18T17:00:00', '19T05:00:00'],
])("the choice of a gate's event ends %s", (_, event, chosenAt, end) => {
  expect(getGateChoiceEnd(event, decemberTime(chosenAt))).toBe(decemberTime(end));
});
