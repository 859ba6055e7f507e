import { expect, it } from 'vitest';
import { toEnglish } from '../../../shared/i18n/messages';
import { type ClockFacts, findClockWarning } from './clockWarning';

const NOW = Date.UTC(2027, 0, 1, 12);
const HOUR_MS = 3_600_000;
const FACTS: ClockFacts = {
  self: 1,
  clockDispute: null,
  clockOffMs: 0,
  canPropose: true,
  siteTime: NOW,
  logTime: NOW,
  timeZone: 'Europe/Berlin',
  region: 'DE',
};

function dispute(times: readonly number[], wrong: readonly number[]): Partial<ClockFacts> {
  return { clockOffMs: times[0]! - NOW, clockDispute: { clocks: times.map((time, index) => ({ node: index + 1, time })), wrong } };
}

it.each<[Partial<ClockFacts>, string | null]>([
  [{}, null],
  [{ logTime: NOW + HOUR_MS }, null],
  [{ logTime: NOW + HOUR_MS, canPropose: false }, "says 01.01.2027, 13:00, but the site's time was already 01.01.2027, 14:00"],
  [dispute([NOW - HOUR_MS, NOW, NOW], [1]), '60 min behind the other kiosks: it says 01.01.2027, 12:00, and they say 01.01.2027, 13:00'],
  [dispute([NOW + 9_600 * HOUR_MS, NOW, NOW], [1]), "this machine's clock is 400 d ahead"],
  [dispute([0, NOW], [1]), "this machine's clock says 01.01.1970, 01:00, which can't be right"],
  [dispute([NOW, 0], [2]), "another kiosk's clock is ignored (kiosk 2: 01.01.1970, 01:00)"],
  [dispute([NOW + HOUR_MS, NOW], []), 'the clocks disagree (kiosk 1: 01.01.2027, 14:00; 2: 01.01.2027, 13:00)'],
])('warns of %j with %j', (facts, text) => {
  const warning = findClockWarning({ ...FACTS, ...facts });
  expect(warning && toEnglish(warning)).toEqual(text && expect.stringContaining(text));
});
