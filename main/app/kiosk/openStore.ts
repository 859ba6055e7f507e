import { setTimeout as sleep } from 'node:timers/promises';
import { StorageError, Store, type StoreOptions } from '../../io/storage';
import { LOCK_POLL_MS, LOCK_WAIT_MS, SLOW_OPEN_WARNING_MS } from './timing';

/** Opens the data folder, and logs a warning if that takes too long. @throws StorageError */
export async function openStore(options: StoreOptions, log: (line: string) => void): Promise<Store> {
  const warningTimer = setTimeout(() => {
    log(`still waiting for the disk with ${options.folder}: if this goes on, check the disk`);
  }, SLOW_OPEN_WARNING_MS);
  try {
    return await openWhenUnlocked(options, log);
  } finally {
    clearTimeout(warningTimer);
  }
}

/** Opens the store. If another process holds its lock, as an exiting kiosk may, this retries for up to `LOCK_WAIT_MS`. */
async function openWhenUnlocked(options: StoreOptions, log: (line: string) => void): Promise<Store> {
  const deadline = performance.now() + LOCK_WAIT_MS;
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await Store.open({ ...options, log });
    } catch (error) {
      if (!(error instanceof StorageError) || error.fault !== 'locked' || performance.now() > deadline) throw error;
      if (attempt === 0) log(`waiting for another process to leave the data folder ${options.folder}`);
      await sleep(LOCK_POLL_MS);
    }
  }
}
