import { describe, expect, it } from 'vitest';
import { RoundTrip } from './roundTrip';

/** A silence longer than this is a gap. */
const GAP_MS = 450;

/** Records responses at `now` to the rounds that began at the given times. */
function together(trip: RoundTrip, now: number, ...began: readonly number[]): void {
  for (const at of began) trip.onResponse(now, at, 0, GAP_MS);
}

/** Records a round every 75 ms over a period, each answered after `ms`. */
function steady(trip: RoundTrip, from: number, to: number, ms: number): void {
  for (let at = from; at < to; at += 75) trip.onResponse(at + ms, at, 0, Math.max(GAP_MS, 2 * trip.timeoutMs));
}

function fast(): RoundTrip {
  const trip = new RoundTrip();
  steady(trip, 0, 3_000, 2);
  expect(trip.timeoutMs).toBeLessThan(5);
  return trip;
}

describe('the usual time of an answer', () => {
  it('stays after a cut, whose late answers arrive in small groups', () => {
    const trip = fast();
    together(trip, 6_300, 3_000, 3_075, 3_150);
    together(trip, 6_900, 3_225, 3_300);
    expect(trip.timeoutMs).toBeLessThan(5);
    together(trip, 7_500, ...Array.from({ length: 50 }, (_, index) => 3_750 + 75 * index));
    expect(trip.timeoutMs).toBeLessThan(100);
  });

  it('stays after a second cut that comes before the link has recovered', () => {
    const trip = fast();
    together(trip, 6_300, 3_000);
    together(trip, 9_700, 3_075, 3_150);
    expect(trip.timeoutMs).toBeLessThan(5);
  });

  it.each([600, 2_000])('follows a network whose answers now take %i ms', (ms) => {
    const trip = fast();
    steady(trip, 3_000, 10_000, ms);
    expect(trip.timeoutMs).toBeGreaterThanOrEqual(ms);
  });

  it('follows a network that answers slowly and seldom', () => {
    const trip = fast();
    for (let at = 3_000; at < 8_000; at += 1_000) trip.onResponse(at + 2_000, at, 0, GAP_MS);
    expect(trip.timeoutMs).toBeGreaterThan(500);
  });
});
