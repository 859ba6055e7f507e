import { mkdtempSync, readdirSync, readlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';

/** How often, 10 ms apart, the end of a test looks whether the writes that were in flight have closed their files. */
const CLOSE_CHECKS = 300;

let folder: string | null = null;

/**
 * Returns a path in the temporary folder of the running test, or the folder itself if no names are given. The folder is created on first
 * use and removed after the test's `afterEach` hooks. Call it only from a test or a `beforeEach` hook, and not from concurrent tests.
 * A test fails if it leaves a file in the folder open, because Windows could then not remove it.
 */
export function tempPath(...names: readonly string[]): string {
  if (folder === null) {
    const created = mkdtempSync(path.join(os.tmpdir(), 'qk-test-'));
    folder = created;
    onTestFinished(async () => {
      folder = null;
      for (let check = 0; check < CLOSE_CHECKS && listOpenFiles(created).length > 0; check += 1) await sleep(10);
      const openFiles = listOpenFiles(created);
      await rm(created, { recursive: true, force: true, maxRetries: 10 });
      expect(openFiles, 'files that the test has left open').toEqual([]);
    });
  }
  return path.join(folder, ...names);
}

/** Returns the files in a folder that this process has open. Only Linux tells. */
function listOpenFiles(parent: string): readonly string[] {
  if (process.platform !== 'linux') return [];
  return readdirSync('/proc/self/fd').flatMap((descriptor) => {
    try {
      const file = readlinkSync(`/proc/self/fd/${descriptor}`);
      return file.startsWith(parent) ? file : [];
    } catch {
      // It has been closed meanwhile.
      return [];
    }
  });
}
