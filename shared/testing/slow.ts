/** To leave a whole file out of `npm test`, begin it with the line `// @slow: ` and a reason. See scripts/test/marks.mjs. */

import { describe, it, type TestFunction } from 'vitest';
import { DEPTH } from './depth';

const SLOW_TIMEOUT_MS = 1_200_000;

/** Like `it`, for a test that takes seconds however it is sampled. `npm test` leaves it out, and does not count it as skipped. */
export function slowIt(name: string, test: TestFunction): void {
  if (DEPTH !== 'quick') it(name, { timeout: SLOW_TIMEOUT_MS }, test);
}

/** Like `describe`, for a group of such tests. */
export function slowDescribe(name: string, defineTests: () => void): void {
  if (DEPTH !== 'quick') describe(name, () => defineTests());
}

/** Like `it`, for a slow test that only the nightly run has, because cheaper ones cover its promise. */
export function nightlyIt(name: string, test: TestFunction): void {
  if (DEPTH === 'nightly') it(name, test);
}
