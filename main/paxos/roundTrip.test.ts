import { describe, expect, it } from 'vitest';
import { RoundTrip } from './roundTrip';

/** A pause between responses that is longer than this counts as an outage. */
const GAP_MS = 450;

/** Records responses at `now` to the rounds that began at the given times. */
function respondInBurst(roundTrip: RoundTrip, now: number, ...startTimes: readonly number[]): void {
  for (const at of startTimes) roundTrip.onResponse(now, at, 0, GAP_MS);
}

/** Records a round every 75 ms over a period, each answered after `ms`. */
function respondSteadily(roundTrip: RoundTrip, from: number, to: number, ms: number): void {
  for (let at = from; at < to; at += 75) roundTrip.onResponse(at + ms, at, 0, Math.max(GAP_MS, 2 * roundTrip.timeoutMs));
}

function makeFastLink(): RoundTrip {
  const roundTrip = new RoundTrip();
  respondSteadily(roundTrip, 0, 3_000, 2);
  expect(roundTrip.timeoutMs).toBeLessThan(5);
  return roundTrip;
}

describe('the usual time of an answer', () => {
  it('stays after a cut, whose late answers arrive in small groups', () => {
    const roundTrip = makeFastLink();
    respondInBurst(roundTrip, 6_300, 3_000, 3_075, 3_150);
    respondInBurst(roundTrip, 6_900, 3_225, 3_300);
    expect(roundTrip.timeoutMs).toBeLessThan(5);
    respondInBurst(roundTrip, 7_500, ...Array.from({ length: 50 }, (_, index) => 3_750 + 75 * index));
    expect(roundTrip.timeoutMs).toBeLessThan(100);
  });

  it('stays after a second cut that comes before the link has recovered', () => {
    const roundTrip = makeFastLink();
    respondInBurst(roundTrip, 6_300, 3_000);
    respondInBurst(roundTrip, 9_700, 3_075, 3_150);
    expect(roundTrip.timeoutMs).toBeLessThan(5);
  });

  it.each([600, 2_000])('follows a network whose answers now take %i ms', (ms) => {
    const roundTrip = makeFastLink();
    respondSteadily(roundTrip, 3_000, 10_000, ms);
    expect(roundTrip.timeoutMs).toBeGreaterThanOrEqual(ms);
  });

  it('follows a network that answers slowly and seldom', () => {
    const roundTrip = makeFastLink();
    for (let at = 3_000; at < 8_000; at += 1_000) roundTrip.onResponse(at + 2_000, at, 0, GAP_MS);
    expect(roundTrip.timeoutMs).toBeGreaterThan(500);
  });
});

it.each([
  ['stays high after a response that is even later', 2_000, 1_200],
  ['is low again once a queue that was full for a while drains', 650, 2],
])("a link's latency %s", (_title, lastMs, latencyMs) => {
  const roundTrip = makeFastLink();
  respondSteadily(roundTrip, 3_000, 6_000, 1_200);
  expect(roundTrip.latencyMs).toBe(1_200);
  respondInBurst(roundTrip, 8_000, 8_000 - lastMs);
  expect(roundTrip.latencyMs).toBe(latencyMs);
});
