/** Two clocks agree if they differ by at most this much. */
const CLOCK_SKEW_MAX_MS = 60_000;
/** A clock that shows an earlier time was never set, or has a dead battery. */
const EARLIEST_POSSIBLE_TIME = Date.UTC(2025, 0, 1);
const LATEST_POSSIBLE_TIME = Date.UTC(2100, 0, 1);

/** Reports whether two times, in ms, are close enough to count as the same. */
export function doClocksAgree(a: number, b: number): boolean {
  return Math.abs(a - b) <= CLOCK_SKEW_MAX_MS;
}

/** Reports whether `time` is ahead of `other` by more than clocks may differ. Both are in ms. */
export function isClearlyAfter(time: number, other: number): boolean {
  return time - other > CLOCK_SKEW_MAX_MS;
}

/** Reports whether a correct clock can show this time, in ms since 1970. */
export function isPossibleTime(time: number): boolean {
  return time >= EARLIEST_POSSIBLE_TIME && time < LATEST_POSSIBLE_TIME;
}
