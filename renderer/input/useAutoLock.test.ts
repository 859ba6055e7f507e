import { expect, it } from 'vitest';
import { getElapsedMs } from './useAutoLock';

const LAST_INPUT = { wallMs: 1_000_000, monotonicMs: 500 };

it('idle time includes sleep, and does not shrink when the clock is set back', () => {
  expect(getElapsedMs(LAST_INPUT, { wallMs: 1_003_000, monotonicMs: 3_500 })).toBe(3_000);
  expect(getElapsedMs(LAST_INPUT, { wallMs: 1_600_000, monotonicMs: 600 })).toBe(600_000);
  expect(getElapsedMs(LAST_INPUT, { wallMs: 0, monotonicMs: 300_500 })).toBe(300_000);
});
