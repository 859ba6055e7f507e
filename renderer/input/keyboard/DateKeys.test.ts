import { expect, it } from 'vitest';
import { stepTime } from './DateKeys';

it.each([
  ['2026-12-31T23:55', 'minute', 1, '2027-01-01T00:00'],
  ['2027-03-01T19:00', 'day', -1, '2027-02-28T19:00'],
  ['2027-01-31T19:00', 'month', 1, '2027-02-28T19:00'],
  ['2027-03-31T19:00', 'month', -1, '2027-02-28T19:00'],
  ['20277-03-31T19:00', 'hour', 1, ''],
] as const)('%s, by %s times %i, is "%s"', (from, unit, sign, to) => {
  expect(stepTime(from, unit, sign)).toBe(to);
});
