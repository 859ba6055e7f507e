import { expect, it } from 'vitest';
import type { EventState } from '../../../shared/domain/events/events';
import { keepLocalTimes } from './timeZones';

const NOW = Date.parse('2027-01-10T00:00:00Z');
const STARTS = '2027-07-01T19:00:00+02:00';
const move = (fields: Partial<EventState>, to = 'America/New_York') =>
  keepLocalTimes([{ id: 'gala', ...fields } as EventState], 'Europe/Berlin', to, NOW);

it.each<[Partial<EventState>, object]>([
  [{ starts: STARTS }, { starts: '2027-07-01T19:00:00-04:00' }],
  [
    { starts: STARTS, salesEnd: '2027-02-01T12:00:00+01:00' },
    { starts: '2027-07-01T19:00:00-04:00', salesEnd: '2027-02-01T12:00:00-05:00' },
  ],
  [
    { starts: '2027-07-01T00:00:00+02:00', allDay: true, uid: 'u' },
    { starts: '2027-07-01T00:00:00-04:00', allDay: true },
  ],
  // The wrong zone has ended tonight's event too early.
  [{ starts: '2027-01-09T20:00:00+01:00' }, { starts: '2027-01-09T20:00:00-05:00' }],
])('%j keeps its local times', (fields, times) => {
  expect(move(fields)).toEqual([{ kind: 'change', event: 'gala', ...times }]);
});

it('moves no other event', () => {
  const others: Partial<EventState>[] = [
    { starts: undefined },
    { starts: '2026-07-01T19:00:00+02:00' },
    { uid: 'u' },
    { cancelled: true },
    { postponed: true },
  ];
  for (const fields of others) expect(move({ starts: STARTS, ...fields })).toEqual([]);
  expect(move({ starts: STARTS }, 'Europe/Zurich')).toEqual([]);
});
