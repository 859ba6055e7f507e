import { readFile } from 'node:fs/promises';
import type { z } from 'zod';
import { tryParseJson } from '../../lib/json';
import { SerialQueue } from '../../lib/serialQueue';
import { withTimeout } from '../../lib/timeout';
import { nullIfMissing, writeDurably } from './files';

const SAVE_TIMEOUT_MS = 3_000;

/** A small JSON file that a kiosk can do without. If the disk fails or hangs, that is logged, and the kiosk goes on. */
export interface StateFile<T> {
  /** What the file held when it was opened, or null if it was missing or unreadable. */
  readonly saved: T | null;
  /** Replaces the contents. Resolves once they are durable, or the write has failed or taken `SAVE_TIMEOUT_MS`. It never rejects. */
  save(value: T): Promise<void>;
}

/** Reads a file in a data folder that this process has locked. */
export async function openStateFile<T>(file: string, schema: z.ZodType<T>, log: (line: string) => void): Promise<StateFile<T>> {
  const text = await readFile(file, 'utf8')
    .catch(nullIfMissing)
    .catch(() => '');
  const saved = text === null ? null : (schema.safeParse(tryParseJson(text)).data ?? null);
  if (text !== null && saved === null) log(`${file} is unreadable, and is started anew`);
  const queue = new SerialQueue();
  let latest: T;
  /** The write that has not begun yet. All saves share it, so that none pile up behind a hanging disk. */
  let nextWrite: Promise<void> | null = null;
  return {
    saved,
    save(value) {
      latest = value;
      nextWrite ??= queue.run(() => {
        nextWrite = null;
        return writeDurably(file, `${JSON.stringify(latest)}\n`);
      });
      return withTimeout(nextWrite, SAVE_TIMEOUT_MS, 'the write').catch(({ message }: Error) => log(`could not save ${file}: ${message}`));
    },
  };
}
