import { readFile } from 'node:fs/promises';
import storage from '@seald-io/nedb/lib/storage.js';
import { nullIfMissing, writeDurably } from './files';

/**
 * Replaces the file operations with which NeDB loads a datastore, because its own do not survive errors:
 * - If its existence check fails for any reason, it takes the file for missing and empties it.
 * - Nothing handles an error of its read stream, so such an error ends the process.
 * - If an fsync of its rewrite fails, it throws a TypeError without the error's code.
 */
export function makeNedbLoadSafely(): void {
  storage.ensureDatafileIntegrityAsync = async () => {};
  // Without a stream, NeDB uses `readFileAsync`.
  storage.readFileStream = null;
  storage.readFileAsync = async (file) => (await readFile(file, 'utf8').catch(nullIfMissing)) ?? '';
  storage.crashSafeWriteFileLinesAsync = (file, lines) => writeDurably(file, lines.map((line) => `${line}\n`).join(''));
}
