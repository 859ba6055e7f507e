import { mkdir, open, rm } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { mountTmpfs } from './sandbox';

/** The size of the disk, which is enough for a whole run. */
const SIZE = '48m';
/** The block sizes for filling the disk: large blocks are written until no more fit, then small ones. */
const CHUNKS_BYTES = [1024 * 1024, 4096] as const;

/** A small file system that holds one kiosk's data and can be filled up. It can only be mounted inside the sandbox (see sandbox.ts). */
export class SmallDisk {
  private constructor(
    readonly kiosk: KioskId,
    readonly folder: string,
  ) {}

  static async mount(kiosk: KioskId, folder: string): Promise<SmallDisk> {
    await mkdir(folder);
    await mountTmpfs(folder, SIZE);
    return new SmallDisk(kiosk, folder);
  }

  async fill(): Promise<void> {
    const file = await open(this.filler, 'w');
    try {
      for (const bytes of CHUNKS_BYTES) await writeUntilFull(file, Buffer.alloc(bytes));
    } finally {
      await file.close();
    }
  }

  async free(): Promise<void> {
    await rm(this.filler, { force: true });
  }

  private get filler(): string {
    return path.join(this.folder, 'filler');
  }
}

async function writeUntilFull(file: { write(buffer: Buffer): Promise<unknown> }, chunk: Buffer): Promise<void> {
  for (;;) {
    try {
      await file.write(chunk);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOSPC') return;
      throw error;
    }
  }
}
