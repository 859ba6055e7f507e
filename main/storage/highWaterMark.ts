import { constants } from 'node:fs';
import { type FileHandle, open, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Incarnation } from '../../shared/ballot';
import { checkOrigin, ensureAnchor } from './anchor';
import { createDurably, FILE_MODE, FOLDER_MODE, fileSize, madeAt, makeFolder } from './files';

const DIGITS = 16;

export interface MarkReading {
  /** Number of the newest journal record; 0 if the witness knows nothing. */
  readonly last: number;
  /** The witness file itself is not a copy, as after a whole home folder was restored. */
  readonly original: boolean;
}

/**
 * Records outside the data folder how far its journal has got. A journal that ends earlier was restored from an old copy and lacks
 * votes. The file is never synced: after a power cut it may be behind, and the check misses more.
 */
export class HighWaterMark {
  /** The newest record that is still to be noted; 0 for none. */
  private next = 0;
  private writing: Promise<void> | null = null;

  private constructor(private handle: FileHandle | null) {}

  /** What the witness knows of a data folder. */
  static async read(folder: string, data: string, incarnation: Incarnation): Promise<MarkReading> {
    const all = await Promise.all(markFiles(folder, data, incarnation).map(readFrom));
    return all.reduce((best, other) => (other.last > best.last ? other : best));
  }

  /**
   * If the file can't be written, the kiosk runs without it: this is one check of several.
   * @param folder the folder of all witness files; created if missing
   * @param last number of the newest journal record
   */
  static async open(folder: string, data: string, incarnation: Incarnation, last: number): Promise<HighWaterMark> {
    for (const file of markFiles(folder, data, incarnation)) {
      const handle = await begin(file, last).catch(() => null);
      if (handle !== null) return new HighWaterMark(handle);
    }
    return new HighWaterMark(null);
  }

  /** The journal record with this number is durable. Nobody waits for the note, because this disk may hang too. */
  note(last: number): void {
    this.next = last;
    this.writing ??= this.writeNotes();
  }

  async close(): Promise<void> {
    await this.writing;
    await this.handle?.close();
    this.handle = null;
  }

  private async writeNotes(): Promise<void> {
    try {
      while (this.next > 0) {
        const line = Buffer.from(encodeMark(this.next));
        this.next = 0;
        await this.handle?.write(line, 0, line.length, 0);
      }
    } catch {
      await this.handle?.close();
      this.handle = null;
    }
    this.writing = null;
  }
}

/** Notes that this machine holds sales of a site, whichever of its kiosks it is: without their data the site is not to be opened anew. */
export async function noteSales(folder: string, data: string, uid: string): Promise<void> {
  for (const file of markFiles(folder, data, salesMarkName(uid))) {
    const isWritten = await makeFolder(path.dirname(file), FOLDER_MODE)
      .then(() => createDurably(file, ''))
      .then(
        () => true,
        ({ code, syscall }: NodeJS.ErrnoException) => code === 'EEXIST' && syscall === 'open',
      );
    if (isWritten) return;
  }
}

/** Whether this machine has ever held sales of the site. */
export async function hadSales(folder: string, data: string, uid: string): Promise<boolean> {
  const sizes = await Promise.all(markFiles(folder, data, salesMarkName(uid)).map((file) => fileSize(file).catch(() => null)));
  return sizes.some((size) => size !== null);
}

function salesMarkName(uid: string): string {
  return `sales-${uid}`;
}

/** The second file is for a user without a writable home folder. */
export function markFiles(folder: string, data: string, name: string): readonly string[] {
  return [path.join(folder, name), path.join(path.dirname(path.resolve(data)), 'witnesses', name)];
}

async function readFrom(file: string): Promise<MarkReading> {
  const [last = '', made, anchor] = (await readFile(file, 'utf8').catch(() => '')).split('\n');
  if (!/^\d+$/.test(last)) return { last: 0, original: false };
  return { last: Number(last), original: (await checkOrigin(file, { made, anchor: anchor || undefined })) !== 'copy' };
}

async function begin(file: string, last: number): Promise<FileHandle> {
  await makeFolder(path.dirname(file), FOLDER_MODE);
  const handle = await open(file, constants.O_WRONLY | constants.O_CREAT, FILE_MODE);
  try {
    const text = Buffer.from(`${encodeMark(last)}${await madeAt(handle)}\n${await ensureAnchor(file)}\n`);
    await handle.write(text, 0, text.length, 0);
    await handle.truncate(text.length);
    return handle;
  } catch (error) {
    await handle.close();
    throw error;
  }
}

function encodeMark(last: number): string {
  return `${String(last).padStart(DIGITS, '0')}\n`;
}
