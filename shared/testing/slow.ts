import { it, type TestFunction } from 'vitest';
import { DEPTH } from './depth';

const SLOW_TIMEOUT_MS = 600_000;

/** Like `it`, for a test that takes seconds however it is sampled. `npm test` leaves it out, and does not count it as skipped. */
export function slowIt(name: string, test: TestFunction): void {
  if (DEPTH !== 'quick') it(name, { timeout: SLOW_TIMEOUT_MS }, test);
}
