import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { errorCode } from './report.mjs';

const RETRY_INTERVAL_MS = 200;
/** A lock without a valid owner is taken over after this time. */
const ORPHAN_TIMEOUT_MS = 10_000;

/** Reports whether a process is running. A zombie does not count. @param {number} pid */
export function isAlive(pid) {
  try {
    if (process.platform === 'linux') return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

/** Returns the pid plus the process's start time, because pids are reused. Returns null if it is not running. @param {number} pid */
function identify(pid) {
  if (!isAlive(pid)) return null;
  if (process.platform !== 'linux') return String(pid);
  const statFields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ');
  return `${pid} ${statFields?.[19]}`;
}

/**
 * Runs `work` while holding the folder's lock. The lock of a dead process is taken over.
 * @template T
 * @param {string} folder
 * @param {() => Promise<T>} work
 * @param {() => void} [onWait] called once if it has to wait
 */
export async function withLock(folder, work, onWait = () => undefined) {
  mkdirSync(folder, { recursive: true });
  const lockFolder = path.join(folder, '.setup-lock');
  let isWaiting = false;
  for (;;) {
    try {
      mkdirSync(lockFolder);
      break;
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
      if (isOrphan(lockFolder)) {
        rmSync(lockFolder, { recursive: true, force: true });
        continue;
      }
      if (!isWaiting) onWait();
      isWaiting = true;
      await wait(RETRY_INTERVAL_MS);
    }
  }
  try {
    writeFileSync(path.join(lockFolder, 'pid'), String(identify(process.pid)));
    return await work();
  } finally {
    rmSync(lockFolder, { recursive: true, force: true });
  }
}

/** @param {string} lockFolder */
function isOrphan(lockFolder) {
  try {
    const owner = readFileSync(path.join(lockFolder, 'pid'), 'utf8');
    return identify(Number.parseInt(owner, 10)) !== owner;
  } catch {
    try {
      return Date.now() - statSync(lockFolder).mtimeMs > ORPHAN_TIMEOUT_MS;
    } catch {
      return false;
    }
  }
}
