import { setTimeout as sleep } from 'node:timers/promises';
import { StorageError, Store, type StoreOptions } from '../storage';
import { ENDING_MS, ENDING_POLL_MS, OPENING_MS } from './timing';

/** Opens the data folder, and logs a warning if that takes too long. @throws StorageError */
export async function openStore(options: StoreOptions, log: (line: string) => void): Promise<Store> {
  const late = setTimeout(() => {
    log(`still waiting for the disk with ${options.folder}: if this goes on, check the disk`);
  }, OPENING_MS);
  try {
    return await openUnlocked(options, log);
  } finally {
    clearTimeout(late);
  }
}

/** Waits if an earlier process of this kiosk is still ending. */
async function openUnlocked(options: StoreOptions, log: (line: string) => void): Promise<Store> {
  const deadline = performance.now() + ENDING_MS;
  for (let tries = 0; ; tries += 1) {
    try {
      return await Store.open(options);
    } catch (error) {
      if (!(error instanceof StorageError) || error.fault !== 'locked' || performance.now() > deadline) throw error;
      if (tries === 0) log(`waiting for another process to leave the data folder ${options.folder}`);
      await sleep(ENDING_POLL_MS);
    }
  }
}
