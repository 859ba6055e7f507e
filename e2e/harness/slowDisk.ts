import { rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type Command, execOutput, ROOT } from './process';

const SOURCE = path.join(ROOT, 'e2e/harness/slowDisk.c');

/** The delay of a disk whose fsync does not return. */
export const HANGS = Number.POSITIVE_INFINITY;

/** Makes the fsync calls of one process slow, or hang, at any time. Its reads and writes stay fast, as they do in the page cache. */
export class SlowDisk {
  private constructor(
    private readonly program: string,
    private readonly file: string,
  ) {}

  /** Returns a disk without a delay for each id, or the reason why this machine has none. Their files are put into `folder`. */
  static async createAll(folder: string, ids: readonly number[]): Promise<ReadonlyMap<number, SlowDisk> | string> {
    if (process.platform !== 'linux') return 'needs Linux, to slow down a disk';
    const program = path.join(folder, 'slowDisk');
    try {
      await execOutput('gcc', '-o', program, SOURCE);
      await execOutput(program, '/dev/null', 'true');
    } catch (error) {
      return `needs gcc, libc6-dev and seccomp, to slow down a disk: ${(error as Error).message}`;
    }
    return new Map(ids.map((id) => [id, new SlowDisk(program, path.join(folder, `sync-delay-${id}`))]));
  }

  /** The command prefix that runs a program with this disk. */
  get commandPrefix(): Command {
    return [this.program, this.file];
  }

  /** Sets how many ms each fsync takes, including those that are waiting now. */
  async setDelay(ms: number): Promise<void> {
    // Write and rename, so that the helper never reads a half-written file.
    await writeFile(`${this.file}.new`, `${ms}\n`);
    await rename(`${this.file}.new`, this.file);
  }
}
