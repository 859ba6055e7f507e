import { expect, type TestContext } from 'vitest';
import { skipBecause } from './skip';

export const IS_WINDOWS = process.platform === 'win32';

/** Skips a test on Windows. `reason` explains why the test can't run there. */
export function skipOnWindows(context: TestContext, reason: string): void {
  if (IS_WINDOWS) skipBecause(context, reason);
}

/** Checks the permission bits in a result of stat. It checks nothing on Windows, where files inherit their folder's access rights. */
export function expectMode(stats: { readonly mode: number }, mode: number): void {
  if (!IS_WINDOWS) expect((stats.mode & 0o777).toString(8)).toBe(mode.toString(8));
}

/** Returns a path with slashes as separators, so that it compares equal on all systems. */
export function withSlashes(file: string): string {
  return file.replaceAll('\\', '/');
}
