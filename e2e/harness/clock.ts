import { existsSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';

const LIBRARIES = ['x86_64-linux-gnu', 'aarch64-linux-gnu'].map((machine) => `/usr/lib/${machine}/faketime/libfaketimeMT.so.1`);
/** How often libfaketime rereads its offset file, in seconds. This is the longest delay before a clock jump takes effect. */
const CACHE_S = 1;

export function findClockLibrary(): string | null {
  return LIBRARIES.find((file) => existsSync(file)) ?? null;
}

/** A fake wall clock for one process, which a test can make jump at any time. The process's monotonic clock stays real. */
export class FakeClock {
  private constructor(
    private readonly library: string,
    private readonly file: string,
  ) {}

  static async create(library: string, file: string): Promise<FakeClock> {
    const clock = new FakeClock(library, file);
    await clock.setOffset(0);
    return clock;
  }

  get environment(): Readonly<Record<string, string>> {
    return {
      LD_PRELOAD: this.library,
      FAKETIME_TIMESTAMP_FILE: this.file,
      FAKETIME_CACHE_DURATION: String(CACHE_S),
      // Leave the monotonic clock alone: if it jumped back, the event loop would stall.
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
    };
  }

  /** Sets the clock's offset from the real time. */
  async setOffset(seconds: number): Promise<void> {
    // Write and rename, so that libfaketime never reads a half-written file.
    await writeFile(`${this.file}.new`, `${seconds < 0 ? '' : '+'}${seconds}s\n`);
    await rename(`${this.file}.new`, this.file);
  }
}
