import { accessSync, constants, statSync } from 'node:fs';
import { type FileHandle, open, stat } from 'node:fs/promises';
import Datastore from 'nedb-promises';
import { localized } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import { ioError, StorageError } from './errors';
import { FILE_MODE, FOLDER_MODE, retryWhileBusy } from './files';
import { decodeLine, encodeLine, escapeNonAscii, lineBytes } from './line';
import { appendThrough, replaceNedbStorage } from './nedbStorage';

replaceNedbStorage();

/** A plain JSON document. The `_id` must not be 0 or empty, because NeDB drops such documents. */
export interface Document {
  readonly _id: number | string;
  readonly [field: string]: unknown;
}

/**
 * A document as NeDB holds it in memory. The body is one string, because only the id is ever queried, and NeDB would otherwise copy and
 * validate every nested object several times per write. The serialization hooks convert between this form and a line of the file.
 */
interface StoredDocument {
  readonly _id: Document['_id'];
  readonly json: string;
}

function toStoredDocument(document: Document): StoredDocument {
  return { _id: document._id, json: escapeNonAscii(JSON.stringify(document)) };
}

/**
 * A NeDB datastore with checksums and fsync. Each change resolves once it is durable, or rejects with the system's error. Changes must not
 * overlap. After a failure the object must not be used again: NeDB keeps the change in memory, and the file may end in half a line.
 */
export class DataFile {
  /** The size of the file in bytes. */
  bytes = 0;
  /** The number of lines in the file. */
  lines = 0;
  private store!: ReturnType<typeof Datastore.create>;
  private inode = 0;
  private handle: FileHandle | null = null;
  /** The file offset at which the append group of the latest `insert` ends. */
  private groupEnd = 0;

  private constructor(readonly file: string) {}

  /**
   * Loads or creates a file. NeDB rewrites the file when loading it, so the caller must hold the lock on the data folder, and must have
   * checked the file with `scan`. The rewrite also makes all loaded documents durable, even if an earlier fsync has failed.
   * @throws the system's error
   */
  static async open(file: string): Promise<DataFile> {
    const data = new DataFile(file);
    await retryWhileBusy(() => data.load());
    return data;
  }

  /** Returns all documents in the order of their ids. */
  async find(): Promise<Document[]> {
    const storedDocuments = await this.store.find<StoredDocument>({}).sort({ _id: 1 });
    return storedDocuments.map(({ json }) => JSON.parse(json));
  }

  /** Adds new documents with one write and one fsync. Their lines form one append group (see `line.ts`). */
  insert(documents: readonly Document[]): Promise<void> {
    const storedDocuments = documents.map(toStoredDocument);
    this.groupEnd = storedDocuments.reduce((end, { json }) => end + lineBytes(json), this.bytes);
    return this.commit(() => this.store.insert(storedDocuments));
  }

  update(document: Document): Promise<void> {
    return this.commit(() => this.store.update({ _id: document._id }, toStoredDocument(document), { upsert: true }));
  }

  remove(_id: Document['_id']): Promise<void> {
    return this.commit(() => this.store.remove({ _id }, {}));
  }

  /** Releases the file descriptor. No change may be in flight. The next change reopens the file. */
  async close(): Promise<void> {
    const { handle } = this;
    this.handle = null;
    await handle?.close();
  }

  private async load(): Promise<void> {
    const { file } = this;
    [this.bytes, this.lines, this.groupEnd] = [0, 0, 0];
    this.store = Datastore.create({
      filename: file,
      corruptAlertThreshold: 0,
      modes: { fileMode: FILE_MODE, dirMode: FOLDER_MODE },
      afterSerialization: (serialized: string) => this.encode(serialized),
      beforeDeserialization: decode,
    } as Parameters<typeof Datastore.create>[0]);
    await this.store.load();
    this.inode = (await stat(file)).ino;
  }

  /**
   * Encodes a document or a NeDB tombstone as a line. The lines of one `insert` share an append group (see `line.ts`). Any other line forms
   * a group of its own.
   */
  private encode(serialized: string): string {
    const payload = (JSON.parse(serialized) as Partial<StoredDocument>).json ?? escapeNonAscii(serialized);
    const remainingBytes = Math.max(this.groupEnd - this.bytes, lineBytes(payload));
    this.bytes += lineBytes(payload);
    this.lines += 1;
    return encodeLine(payload, remainingBytes);
  }

  private async commit(change: () => Promise<unknown>): Promise<void> {
    this.handle ??= await retryWhileBusy(() => open(this.file, constants.O_WRONLY | constants.O_APPEND));
    const sizeBefore = this.bytes;
    await appendThrough(this.file, this.handle, change);
    if (this.bytes === sizeBefore) return;
    await this.handle.datasync();
    // Check that the synced file has not been replaced. A blocking call is acceptable here, because the sync has just shown that the disk
    // is not hung.
    const { ino, size } = statSync(this.file);
    invariant(size === this.bytes && (ino === this.inode || process.platform === 'win32'), `${this.file} was replaced while it was open`);
    // Check that the file is still writable: while ext4 is turning read-only after an error, a sync may succeed without writing anything.
    accessSync(this.file, constants.W_OK);
  }
}

/** The inverse of `DataFile.encode`. If it throws, NeDB refuses the file. */
function decode(line: string): string {
  const json = decodeLine(line);
  if (json === null) throw new Error('damaged line');
  const { _id, $$deleted } = JSON.parse(json) as Document;
  return JSON.stringify({ _id, $$deleted, json });
}

/**
 * Opens a file that is only appended to: a segment of the journal, or the ledger.
 * @param recordCount the number of records that `scan` has found
 * @throws StorageError
 */
export async function openAppendOnlyFile(file: string, recordCount: number): Promise<DataFile> {
  const data = await DataFile.open(file).catch((error) => Promise.reject(ioError('load', file, error)));
  if (data.lines !== recordCount) throw new StorageError('damaged', localized('journal_miscounted', file, recordCount, data.lines));
  return data;
}

/** Appends documents to a file from `openAppendOnlyFile`, with one write and one fsync. @throws StorageError */
export function appendDocuments(data: DataFile, documents: readonly Document[]): Promise<void> {
  return data.insert(documents).catch((error) => Promise.reject(ioError('write', data.file, error)));
}
