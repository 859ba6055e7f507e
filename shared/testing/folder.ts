import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';

let folder: string | null = null;

/**
 * Returns a path in the temporary folder of the running test, or the folder itself if no names are given. The folder is created on first
 * use and removed after the test's `afterEach` hooks. Call it only from a test or a `beforeEach` hook, and not from concurrent tests.
 */
export function tempPath(...names: readonly string[]): string {
  if (folder === null) {
    const created = mkdtempSync(path.join(os.tmpdir(), 'qk-test-'));
    folder = created;
    onTestFinished(() => {
      folder = null;
      rmSync(created, { recursive: true, force: true, maxRetries: 5 });
    });
  }
  return path.join(folder, ...names);
}
