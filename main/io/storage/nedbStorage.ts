import { type FileHandle, readFile } from 'node:fs/promises';
import storage from '@seald-io/nedb/lib/storage.js';
import { nullIfMissing, writeDurably } from './files';

/** The handle of each file that NeDB is changing. */
const handles = new Map<string, FileHandle>();

/** Runs a change of NeDB, which then appends to `file` through `handle`. Changes to one file must not overlap. */
export async function appendThrough(file: string, handle: FileHandle, change: () => Promise<unknown>): Promise<void> {
  handles.set(file, handle);
  await change().finally(() => handles.delete(file));
}

/**
 * Replaces NeDB's file operations, for these reasons:
 * - It opens and closes the file for each append, which delays every vote.
 * - If its existence check fails for any reason, it takes the file for missing and empties it.
 * - Nothing handles an error of its read stream, so such an error ends the process.
 * - If an fsync of its rewrite fails, it throws a TypeError without the error's code.
 */
export function replaceNedbStorage(): void {
  storage.appendFileAsync = (file, text) => handles.get(file)!.writeFile(text);
  storage.ensureDatafileIntegrityAsync = async () => {};
  // Without a stream, NeDB uses `readFileAsync`.
  storage.readFileStream = null;
  storage.readFileAsync = async (file) => (await readFile(file, 'utf8').catch(nullIfMissing)) ?? '';
  storage.crashSafeWriteFileLinesAsync = (file, lines) => writeDurably(file, lines.map((line) => `${line}\n`).join(''));
}
