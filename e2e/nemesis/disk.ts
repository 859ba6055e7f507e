import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { mountTmpfs } from './sandbox';

/** The size of the disk, which is enough for a whole run. */
const SIZE_MIB = 48;

/** A small file system that holds one kiosk's data and can be filled up. It can only be mounted inside the sandbox (see sandbox.ts). */
export class SmallDisk {
  private constructor(
    readonly kiosk: KioskId,
    readonly folder: string,
  ) {}

  static async mount(kiosk: KioskId, folder: string): Promise<SmallDisk> {
    await mkdir(folder);
    await mountTmpfs(folder, `${SIZE_MIB}m`);
    return new SmallDisk(kiosk, folder);
  }

  /** Writes a file that is larger than the disk. On tmpfs, the failed write leaves no page free. */
  async fill(): Promise<void> {
    await writeFile(this.filler, Buffer.alloc((SIZE_MIB + 1) * 1024 * 1024)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOSPC') throw error;
    });
  }

  async free(): Promise<void> {
    await rm(this.filler, { force: true });
  }

  private get filler(): string {
    return path.join(this.folder, 'filler');
  }
}
