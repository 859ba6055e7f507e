import { rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { execOutput, ROOT } from './process';

const SOURCE = path.join(ROOT, 'e2e/harness/slowDisk.c');

/** The delay of a disk whose fsync does not return. */
export const HANGS = Number.POSITIVE_INFINITY;

/** Makes the fsync calls of one process slow, or hang, at any time. Its reads and writes stay fast, as they do in the page cache. */
export class SlowDisk {
  private constructor(
    private readonly library: string,
    private readonly file: string,
  ) {}

  /** Returns a disk without a delay for each id, or the reason why this machine has none. Their files are put into `folder`. */
  static async createAll(folder: string, ids: readonly number[]): Promise<ReadonlyMap<number, SlowDisk> | string> {
    if (process.platform !== 'linux') return 'needs Linux, to slow down a disk';
    const library = path.join(folder, 'slowDisk.so');
    try {
      await execOutput('gcc', '-shared', '-fPIC', '-o', library, SOURCE);
    } catch (error) {
      return `needs gcc and libc6-dev, to slow down a disk: ${(error as Error).message}`;
    }
    return new Map(ids.map((id) => [id, new SlowDisk(library, path.join(folder, `sync-delay-${id}`))]));
  }

  get environment(): Readonly<Record<string, string>> {
    return { LD_PRELOAD: this.library, SLOW_DISK_FILE: this.file };
  }

  /** Sets how many ms each fsync takes, including those that are waiting now. */
  async setDelay(ms: number): Promise<void> {
    // Write and rename, so that the library never reads a half-written file.
    await writeFile(`${this.file}.new`, `${ms}\n`);
    await rename(`${this.file}.new`, this.file);
  }
}
