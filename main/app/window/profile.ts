import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { log } from '../kiosk/failStop';
import { app } from './electron';

/**
 * The maximum length of the temporary folder's path, in bytes. Chromium creates a socket in that folder for its lock, and crashes if the
 * socket's path exceeds Linux's limit of 107 bytes. Chromium appends up to 46 bytes to the folder's path.
 */
const TMPDIR_BYTES_MAX = 61;

/**
 * Makes `folder` Chromium's profile and locks it. Call it before Chromium writes anything. Returns false if another process has the lock.
 *
 * Locking also fails if the profile or the temporary folder is not writable. In that case this returns true, so that the window can open
 * and report the disk problem. Running without the lock is safe, because the data folder has a lock of its own.
 */
export function lockProfile(folder: string): boolean {
  if (process.platform === 'linux' && Buffer.byteLength(os.tmpdir()) > TMPDIR_BYTES_MAX) {
    log(`using /tmp, because the path of the temporary folder is too long for a socket: ${os.tmpdir()}`);
    process.env.TMPDIR = '/tmp';
  }
  app.setPath('userData', folder);
  if (app.requestSingleInstanceLock()) return true;
  for (const requiredFolder of [folder, os.tmpdir()]) {
    try {
      probeFolder(requiredFolder);
    } catch (error) {
      log(`the window opens without its lock, because it can't write to ${requiredFolder}: ${(error as Error).message}`);
      return true;
    }
  }
  return false;
}

function probeFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const probe = mkdtempSync(path.join(folder, 'probe-'));
  try {
    writeFileSync(path.join(probe, 'file'), Buffer.alloc(4_096));
  } finally {
    rmSync(probe, { recursive: true, force: true });
  }
}
