import { readFile, truncate } from 'node:fs/promises';
import path from 'node:path';
import type { z } from 'zod';
import { SerialQueue } from '../../lib/serialQueue';
import { DataFile, type Document } from './dataFile';
import { exists, FOLDER_MODE, fileSize, makeFolder, syncFile, trackWrite, writeDurably } from './files';
import { decodeLine, encodeLines, scan } from './line';

/** The file is compacted once it has grown to twice its size after the last compaction, plus this much. */
const SLACK_BYTES = 64 * 1024;

export interface CollectionOptions<T> {
  readonly file: string;
  readonly schema: z.ZodType<T>;
  /**
   * Reports whether an outdated version of this value would be dangerous to use. Such a value is dropped if any later line of the file is
   * lost, because the lost line may have updated it.
   */
  readonly isUnsafeIfStale?: (value: T) => boolean;
  readonly log: (line: string) => void;
}

/**
 * A key-value store in a `DataFile`, for data whose loss must not stop the kiosk. Calls are serialized. A change resolves once it is
 * durable. If it fails, it is rolled back and rejects with the system's error, and the next change tries the disk again.
 */
export class Collection<T> {
  private dataFile: DataFile | null = null;
  private compactAtBytes = 0;
  private readonly queue = new SerialQueue();

  constructor(private readonly options: CollectionOptions<T>) {}

  /** Returns all values. Unreadable ones are logged and skipped. Loading an empty collection does not create its file. */
  async load(): Promise<T[]> {
    const { file, log } = this.options;
    try {
      const documents = await exists(file)
        .then((isThere) => (isThere ? this.enqueue((data) => data.find()) : []))
        .catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? [] : this.readWithoutWriting(error)));
      return documents.flatMap(({ _id, value }) => this.parse(`${_id} in ${file}`, value) ?? []);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') log(`${file} can't be read: ${(error as Error).message}`);
      return [];
    }
  }

  /** Adds values under new ids, with one fsync. */
  insert(entries: readonly (readonly [id: string, value: T])[]): Promise<void> {
    return this.enqueue((data) => data.insert(entries.map(([_id, value]) => ({ _id, value }))));
  }

  set(_id: string, value: T): Promise<void> {
    return this.enqueue((data) => data.update({ _id, value }));
  }

  remove(id: string): Promise<void> {
    return this.enqueue((data) => data.remove(id));
  }

  private enqueue<R>(action: (data: DataFile) => Promise<R>): Promise<R> {
    return this.queue.run(() => trackWrite(this.options.file, this.runWithRollback(action)));
  }

  private async runWithRollback<R>(action: (data: DataFile) => Promise<R>): Promise<R> {
    const { file, log } = this.options;
    const size = await fileSize(file);
    const data = this.dataFile?.bytes === size && size < this.compactAtBytes ? this.dataFile : await this.open();
    const { bytes } = data;
    try {
      const result = await action(data).finally(() => data.close());
      this.dataFile = data;
      return result;
    } catch (error) {
      this.dataFile = null;
      // Roll back, so that the failed change does not reappear after a restart. Truncating works even on a full disk.
      await truncate(file, bytes)
        .then(() => syncFile(file))
        .catch(({ message }: Error) => log(`a failed write to ${file} can't be undone, and may reappear: ${message}`));
      throw error;
    }
  }

  private async open(): Promise<DataFile> {
    const { file } = this.options;
    this.dataFile = null;
    await makeFolder(path.dirname(file), FOLDER_MODE);
    if (await exists(file)) await this.repair(await readFile(file));
    const data = await DataFile.open(file);
    this.compactAtBytes = 2 * data.bytes + SLACK_BYTES;
    return data;
  }

  /** Reads the documents without NeDB. This is the fallback for a full disk, because NeDB can't load a file without rewriting it. */
  private async readWithoutWriting(cause: Error): Promise<Document[]> {
    const { file, log } = this.options;
    log(`${file} can't be rewritten: ${cause.message}`);
    const documents = this.findUsableLines(await readFile(file)).map((line): Document => JSON.parse(line));
    return [...new Map(documents.map((document) => [document._id, document])).values()].filter(({ $$deleted }) => !$$deleted);
  }

  /** Removes torn and damaged lines, because NeDB would refuse to load a file that contains them. */
  private async repair(bytes: Buffer): Promise<void> {
    const { file, log } = this.options;
    const { tail } = scan(bytes);
    if (tail === 'whole') return;
    if (tail === 'damaged') {
      await writeDurably(`${file}.damaged`, bytes);
      log(`${file} is damaged, so some changes are lost; it was copied to ${file}.damaged`);
    }
    await writeDurably(file, encodeLines(this.findUsableLines(bytes)));
  }

  /** Returns the payloads of the intact lines. A value for which `isUnsafeIfStale` is true is left out if any later line was lost. */
  private findUsableLines(bytes: Buffer): readonly string[] {
    const { schema, isUnsafeIfStale } = this.options;
    const { tail, payloads } = scan(bytes);
    if (tail === 'whole') return payloads;
    // A torn write also counts as a lost line, because it looks the same as a file whose end was zeroed by corruption.
    const lines = tail === 'torn' ? [...payloads, null] : bytes.toString('latin1').trimEnd().split('\n').map(decodeLine);
    const lastLostIndex = lines.lastIndexOf(null);
    return lines.filter((line, index): line is string => {
      if (line === null) return false;
      const { data: value } = schema.safeParse(JSON.parse(line).value);
      return index > lastLostIndex || value === undefined || !isUnsafeIfStale?.(value);
    });
  }

  private parse(name: string, value: unknown): T | undefined {
    const { success, data } = this.options.schema.safeParse(value);
    if (!success) this.options.log(`${name} can't be read by this version, and is ignored`);
    return data;
  }
}
