import { accessSync, constants, statSync, write } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import Datastore from 'nedb-promises';
import { invariant } from '../../shared/invariant';
import type { JournalRecord } from '../../shared/journal';
import { said } from '../../shared/said';
import { ioError, StorageError } from './errors';
import { FILE_MODE, FOLDER_MODE } from './files';
import { asciiJson, decodeLine, encodeLine, lineBytes, linesOf } from './line';

/** A document of the journal. `_id` counts from 1 without gaps, over all segments. */
export interface JournalDocument {
  readonly _id: number;
  readonly r?: JournalRecord;
  readonly [field: string]: unknown;
}

/** Writes bytes to a place of the journal's file; resolves once they are durable. Tests replace it. */
export type Write = (handle: FileHandle, bytes: Buffer, at: number) => Promise<void>;

/**
 * On Linux a write to the journal returns once it is durable, like `fdatasync` after it but in one step. Other systems would leave the
 * data in the disk's own cache.
 */
const DURABLE = process.platform === 'linux' ? constants.O_DSYNC : 0;

/** The callback takes less time than a promise, which counts here. */
export async function writeThrough(handle: FileHandle, bytes: Buffer, at: number): Promise<void> {
  for (let done = 0; done < bytes.length; )
    done += await new Promise<number>((resolve, reject) => {
      write(handle.fd, bytes, done, bytes.length - done, at + done, (error, written) =>
        error === null ? resolve(written) : reject(error),
      );
    });
  if (DURABLE === 0) await handle.datasync();
}

/**
 * The segment being written: a NeDB datastore that NeDB loads and this class appends to. NeDB's own insert copies, checks and
 * indexes each document, keeps it in memory, opens and closes the file each time, and never syncs. A journal needs one
 * durable write per append, and nothing in memory. So documents are appended in NeDB's format, and NeDB reads them at the next
 * start.
 */
export class Segment {
  private appending: Promise<void> = Promise.resolve();

  private constructor(
    readonly file: string,
    private readonly handle: FileHandle,
    private readonly writeTo: Write,
    /** Inode of the open file. */
    private readonly inode: number,
    public count: number,
    public bytes: number,
  ) {}

  /**
   * Loads or creates the file, after it was scanned. NeDB rewrites and syncs it, so that no vote rests on data that only the page
   * cache holds.
   */
  static async open(file: string, count: number, writeTo: Write): Promise<Segment> {
    try {
      const held = await load(file);
      if (held !== count) throw new StorageError('damaged', said('journal_miscounted', file, count, held));
      const handle = await open(file, constants.O_WRONLY | DURABLE);
      const { ino, size } = await handle.stat();
      return new Segment(file, handle, writeTo, ino, count, size);
    } catch (error) {
      throw ioError('load', file, error);
    }
  }

  /**
   * Appends one group; resolves once it is durable. After a failure nothing may be appended any more. While the disk hangs, this
   * waits and the process does not: the checks of the file come last, because they would wait in the main thread.
   */
  append(documents: readonly JournalDocument[]): Promise<void> {
    this.appending = this.write(documents);
    return this.appending;
  }

  /** Waits for an append: what is written to a closed descriptor may end up in another file. */
  async close(): Promise<void> {
    await this.appending.catch(() => undefined);
    await this.handle.close();
  }

  private async write(documents: readonly JournalDocument[]): Promise<void> {
    try {
      const lines = linesOf(
        documents.map((document) => asciiJson(JSON.stringify(document))),
        true,
      );
      await this.writeTo(this.handle, lines, this.bytes);
      this.bytes += lines.length;
      this.count += documents.length;
      this.checkName();
      this.checkWritable();
    } catch (error) {
      throw ioError('write', this.file, error);
    }
  }

  /**
   * After an error ext4 turns read-only. A write right then may report success and write nothing. The file system stays read-only,
   * so a check after the write notices it.
   */
  private checkWritable(): void {
    if (process.platform === 'win32') return;
    accessSync(this.file, constants.W_OK);
  }

  /** If the file was replaced, a write to the old descriptor would succeed without effect. */
  private checkName(): void {
    if (process.platform === 'win32') return;
    invariant(statSync(this.file).ino === this.inode, `the journal ${this.file} was replaced while it was open`);
  }
}

/** Lets NeDB read and rewrite the file. Returns the number of documents. */
async function load(file: string): Promise<number> {
  const store = Datastore.create({
    filename: file,
    autoload: false,
    corruptAlertThreshold: 0,
    modes: { fileMode: FILE_MODE, dirMode: FOLDER_MODE },
    // Each record becomes a group of its own.
    afterSerialization: (json: string) => encodeLine(asciiJson(json), lineBytes(asciiJson(json))),
    beforeDeserialization: decodeLine,
  } as Parameters<typeof Datastore.create>[0]);
  await store.load();
  return store.count({});
}
