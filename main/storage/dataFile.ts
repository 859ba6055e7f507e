import { accessSync, constants, statSync } from 'node:fs';
import { type FileHandle, open, rm, stat } from 'node:fs/promises';
import Datastore from 'nedb-promises';
import { invariant } from '../../shared/invariant';
import { said } from '../../shared/said';
import { ioError, StorageError } from './errors';
import { FILE_MODE, FOLDER_MODE, retryWhileBusy, sizeOf, syncFile } from './files';
import { asciiJson, encodeLine, intactPayload, lineBytes } from './line';

/** Plain JSON. NeDB drops a document whose `_id` is 0 or empty. */
export interface Document {
  readonly _id: number | string;
  readonly [field: string]: unknown;
}

/**
 * A document as NeDB holds it. Nothing is looked up but the id, and NeDB would copy and check every nested object several times in each
 * write. The hooks convert between this and a line of the file, which holds the document itself.
 */
interface Entry {
  readonly _id: Document['_id'];
  readonly json: string;
}

function toEntry(document: Document): Entry {
  return { _id: document._id, json: asciiJson(JSON.stringify(document)) };
}

/**
 * A NeDB datastore with checksums and fsync. Each change resolves once it is durable, or rejects with the system's error. Changes must not
 * overlap. After a failure the object must not be used again: NeDB keeps the change in memory, and the file may end in half a line.
 */
export class DataFile {
  /** The length of the file. */
  bytes = 0;
  lines = 0;
  private readonly store: ReturnType<typeof Datastore.create>;
  private inode = 0;
  /** Used for fsync only. NeDB opens the file by its name for each write. */
  private handle: FileHandle | null = null;
  private writing: Promise<void> = Promise.resolve();
  /** The length that the file will have after the newest `insert`. */
  private groupEnd = 0;

  private constructor(readonly file: string) {
    this.store = Datastore.create({
      filename: file,
      corruptAlertThreshold: 0,
      modes: { fileMode: FILE_MODE, dirMode: FOLDER_MODE },
      afterSerialization: (serialized: string) => this.encode(serialized),
      beforeDeserialization: decode,
    } as Parameters<typeof Datastore.create>[0]);
  }

  /**
   * Loads or creates a file. NeDB rewrites it, so only the owner of the data folder may call this, after it has checked the file with
   * `scan`. The rewrite makes all that was read durable, even if an earlier fsync has failed.
   * @throws the system's error
   */
  static async open(file: string): Promise<DataFile> {
    // NeDB would take an unfinished rewrite for the data if it could not find the file.
    await rm(`${file}~`, { force: true });
    return retryWhileBusy(async () => {
      // NeDB syncs the file too, but loses the code of an error.
      if ((await sizeOf(file)) !== null) await syncFile(file);
      const data = new DataFile(file);
      await data.store.load();
      data.inode = (await stat(file)).ino;
      return data;
    });
  }

  /** Returns all documents in the order of their ids. */
  async find(): Promise<Document[]> {
    const entries = await this.store.find<Entry>({}).sort({ _id: 1 });
    return entries.map(({ json }) => JSON.parse(json));
  }

  /** Adds new documents as one append group, with one write and one fsync. */
  insert(documents: readonly Document[]): Promise<void> {
    const entries = documents.map(toEntry);
    this.groupEnd = entries.reduce((end, { json }) => end + lineBytes(json), this.bytes);
    return this.commit(() => this.store.insert(entries));
  }

  /** Adds or replaces a document. */
  update(document: Document): Promise<void> {
    return this.commit(() => this.store.update({ _id: document._id }, toEntry(document), { upsert: true }));
  }

  remove(_id: Document['_id']): Promise<void> {
    return this.commit(() => this.store.remove({ _id }, {}));
  }

  /** Waits for the change in flight and releases the file descriptor. A later change opens another. */
  async close(): Promise<void> {
    await this.writing.catch(() => undefined);
    await this.handle?.close();
    this.handle = null;
  }

  /** Makes the line for an entry or for NeDB's mark of a removal. Outside of `insert`, each line is a group of its own. */
  private encode(serialized: string): string {
    const payload = (JSON.parse(serialized) as Partial<Entry>).json ?? asciiJson(serialized);
    const remaining = Math.max(this.groupEnd - this.bytes, lineBytes(payload));
    this.bytes += lineBytes(payload);
    this.lines += 1;
    return encodeLine(payload, remaining);
  }

  private commit(change: () => Promise<unknown>): Promise<void> {
    this.writing = this.writeAndSync(change);
    return this.writing;
  }

  private async writeAndSync(change: () => Promise<unknown>): Promise<void> {
    // Open it before the write: fsync may not report errors that are older than its descriptor.
    this.handle ??= await retryWhileBusy(() => open(this.file, 'r+'));
    const before = this.bytes;
    await change();
    if (this.bytes === before) return;
    await this.handle.datasync();
    // These checks block the thread, so they come after the disk has responded. If the file was replaced, the wrong one was synced.
    const { ino, size } = statSync(this.file);
    invariant(size === this.bytes && (ino === this.inode || process.platform === 'win32'), `${this.file} was replaced while it was open`);
    // While ext4 turns read-only after an error, a sync may report success and write nothing.
    accessSync(this.file, constants.W_OK);
  }
}

/** The inverse of `DataFile.encode`. If it throws, NeDB refuses the file. */
function decode(line: string): string {
  const json = intactPayload(line);
  if (json === null) throw new Error('damaged line');
  const { _id, $$deleted } = JSON.parse(json) as Document;
  return JSON.stringify({ _id, $$deleted, json });
}

/**
 * Opens a file that is only appended to: a segment of the journal, or the ledger.
 * @param count the number of records that `scan` has found. NeDB empties a file if it fails to look it up.
 * @throws StorageError
 */
export async function openLog(file: string, count: number): Promise<DataFile> {
  const data = await DataFile.open(file).catch((error) => Promise.reject(ioError('load', file, error)));
  if (data.lines !== count) throw new StorageError('damaged', said('journal_miscounted', file, count, data.lines));
  return data;
}

/** Appends one group to a file from `openLog`. @throws StorageError */
export function appendToLog(data: DataFile, documents: readonly Document[]): Promise<void> {
  return data.insert(documents).catch((error) => Promise.reject(ioError('write', data.file, error)));
}
