import { constants } from 'node:fs';
import { type FileHandle, open, readFile } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Incarnation } from '../../shared/ballot';
import { checkOrigin, ensureAnchor } from './anchor';
import { birthTime, createDurably, exists, FILE_MODE, FOLDER_MODE, makeFolder } from './files';

const MARK_DIGITS = 16;

export interface MarkReading {
  /** The number of the newest journal record, or 0 if there is no mark. */
  readonly lastRecordId: number;
  /** False if the mark's file is itself a copy, for example after a whole home folder was restored. */
  readonly isOriginal: boolean;
}

/**
 * Stores the number of the newest journal record outside the data folder. A journal that ends before this mark was restored from an old
 * copy and lacks votes. The file is never synced, so after a power cut the mark may be too low, which only weakens the check.
 */
export class HighWaterMark {
  /** The value that is waiting to be written to the mark's file, or 0 if there is none. */
  private pendingMark = 0;
  private pendingWrite: Promise<void> | null = null;

  private constructor(private handle: FileHandle | null) {}

  /** Reads the mark of an incarnation. It looks in `folder` and in a fallback folder next to `dataFolder`, and returns the higher mark. */
  static async read(folder: string, dataFolder: string, incarnation: Incarnation): Promise<MarkReading> {
    const readings = await Promise.all(markPaths(folder, dataFolder, incarnation).map(readMarkFile));
    return readings.reduce((best, other) => (other.lastRecordId > best.lastRecordId ? other : best));
  }

  /**
   * Opens the mark for writing. If that fails, the kiosk runs without a mark, because there are other checks for an outdated journal.
   * @param folder the folder of all marks, which is created if it is missing
   * @param lastId the number of the newest journal record
   */
  static async open(folder: string, dataFolder: string, incarnation: Incarnation, lastId: number): Promise<HighWaterMark> {
    for (const file of markPaths(folder, dataFolder, incarnation)) {
      const handle = await openMarkFile(file, lastId).catch(() => null);
      if (handle !== null) return new HighWaterMark(handle);
    }
    return new HighWaterMark(null);
  }

  /**
   * Raises the mark to `lastId`, which must be the number of a record that is already durable. It does not wait for the write, because the
   * mark's disk may hang.
   */
  raise(lastId: number): void {
    this.pendingMark = lastId;
    this.pendingWrite ??= this.flush();
  }

  async close(): Promise<void> {
    await this.pendingWrite;
    await this.handle?.close();
    this.handle = null;
  }

  private async flush(): Promise<void> {
    // Yield to the event loop first, so that writing the mark does not delay the vote that was waiting for the journal record.
    await setImmediate();
    try {
      while (this.pendingMark > 0) {
        const line = Buffer.from(encodeMark(this.pendingMark));
        this.pendingMark = 0;
        await this.handle?.write(line, 0, line.length, 0);
      }
    } catch {
      await this.handle?.close();
      this.handle = null;
    }
    this.pendingWrite = null;
  }
}

/**
 * Leaves a marker outside the data folder to record that this machine has stored sales of the site. If the data folder is lost, the marker
 * keeps the kiosk from bootstrapping the site again and selling the same tickets twice.
 */
export async function writeSalesMarker(folder: string, dataFolder: string, uid: string): Promise<void> {
  for (const file of markPaths(folder, dataFolder, salesMarkerName(uid))) {
    const isWritten = await makeFolder(path.dirname(file), FOLDER_MODE)
      .then(() => createDurably(file, ''))
      .then(
        () => true,
        ({ code, syscall }: NodeJS.ErrnoException) => code === 'EEXIST' && syscall === 'open',
      );
    if (isWritten) return;
  }
}

/** Reports whether `writeSalesMarker` has been called for a site on this machine. */
export async function hasSalesMarker(folder: string, dataFolder: string, uid: string): Promise<boolean> {
  const files = markPaths(folder, dataFolder, salesMarkerName(uid));
  return (await Promise.all(files.map((file) => exists(file).catch(() => false)))).includes(true);
}

function salesMarkerName(uid: string): string {
  return `sales-${uid}`;
}

/** Returns the two possible paths of a mark. The second is the fallback for a user without a writable home folder. */
export function markPaths(folder: string, dataFolder: string, name: string): readonly string[] {
  return [path.join(folder, name), path.join(path.dirname(path.resolve(dataFolder)), 'witnesses', name)];
}

async function readMarkFile(file: string): Promise<MarkReading> {
  const [last = '', made, anchor] = (await readFile(file, 'utf8').catch(() => '')).split('\n');
  if (!/^\d+$/.test(last)) return { lastRecordId: 0, isOriginal: false };
  return { lastRecordId: Number(last), isOriginal: (await checkOrigin(file, { made, anchor: anchor || undefined })) !== 'copy' };
}

async function openMarkFile(file: string, lastId: number): Promise<FileHandle> {
  await makeFolder(path.dirname(file), FOLDER_MODE);
  const handle = await open(file, constants.O_WRONLY | constants.O_CREAT, FILE_MODE);
  try {
    const text = Buffer.from(`${encodeMark(lastId)}${await birthTime(handle)}\n${await ensureAnchor(file)}\n`);
    await handle.write(text, 0, text.length, 0);
    await handle.truncate(text.length);
    return handle;
  } catch (error) {
    await handle.close();
    throw error;
  }
}

function encodeMark(lastId: number): string {
  return `${String(lastId).padStart(MARK_DIGITS, '0')}\n`;
}
