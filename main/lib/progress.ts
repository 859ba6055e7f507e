/** The line that tells a user at a terminal that a command is still at work, and how far it has come. */

import { fstatSync } from 'node:fs';
import { advanceNewestTask } from './tasks';
import { setStatus } from './terminal';

/** A quicker command shows nothing. */
export const PROGRESS_DELAY_MS = 2_000;
const REDRAW_INTERVAL_MS = 250;

/** The share of the work that is done, from 0 to 1, or null if the work does not say. */
let done: number | null = null;

/** Says how far the work has come. This is cheap, and has an effect only within `withProgress` or `runTask`. */
export function reportProgress(count: number, total: number): void {
  done = count / total;
  advanceNewestTask(count, total);
}

/**
 * Runs one step of a command, and erases its line afterwards. Steps must not overlap.
 * @param label a few words, because a line that wraps can't be erased
 */
export async function withProgress<T>(label: string, work: () => Promise<T>): Promise<T> {
  if (!isWatched()) return work();
  done = null;
  const startedAt = performance.now();
  const timer = setInterval(() => {
    const ms = performance.now() - startedAt;
    const percent = done === null ? '' : `${Math.floor(100 * Math.min(1, done))} %, `;
    if (ms >= PROGRESS_DELAY_MS) setStatus(`${label}: ${percent}${Math.floor(ms / 1_000)} s`);
  }, REDRAW_INTERVAL_MS);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    setStatus(null);
  }
}

/** The program at the other end of a pipe, such as a pager, may be using the same terminal. */
function isWatched(): boolean {
  return process.stderr.isTTY === true && process.env.TERM !== 'dumb' && (process.stdout.isTTY === true || !fstatSync(1).isFIFO());
}
