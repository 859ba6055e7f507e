import { expect, it } from 'vitest';
import { idleMs } from './useAutoLock';

const SINCE = { wall: 1_000_000, steady: 500 };

it('idle time includes sleep, and does not shrink when the clock is set back', () => {
  expect(idleMs(SINCE, { wall: 1_003_000, steady: 3_500 })).toBe(3_000);
  expect(idleMs(SINCE, { wall: 1_600_000, steady: 600 })).toBe(600_000);
  expect(idleMs(SINCE, { wall: 0, steady: 300_500 })).toBe(300_000);
});
