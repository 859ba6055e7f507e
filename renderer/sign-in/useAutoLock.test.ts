import { expect, it } from 'vitest';
import { getElapsedMs } from './useAutoLock';

const LAST_INPUT = { wall: 1_000_000, monotonic: 500 };

it('idle time includes sleep, and does not shrink when the clock is set back', () => {
  expect(getElapsedMs(LAST_INPUT, { wall: 1_003_000, monotonic: 3_500 })).toBe(3_000);
  expect(getElapsedMs(LAST_INPUT, { wall: 1_600_000, monotonic: 600 })).toBe(600_000);
  expect(getElapsedMs(LAST_INPUT, { wall: 0, monotonic: 300_500 })).toBe(300_000);
});
