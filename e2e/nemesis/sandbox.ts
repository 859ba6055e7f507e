import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { execOutput } from '../harness/process';

/**
 * The command that creates mount, network and process namespaces. The kernel removes them when their first process ends, even after kill
 * -9.
 */
const UNSHARE = ['unshare', '--mount', '--net', '--pid', '--fork', '--mount-proc', '--kill-child', '--propagation', 'private'];
/** A user other than root also needs a user namespace, which the system may forbid. */
const AS_USER = ['--user', '--map-root-user'];
/** The folder in which iptables keeps its lock. */
const RUN_FOLDER = '/run';
/** The size of the small disk, which is enough for a whole run. */
const DISK_MIB = 48;

/** The prefix that runs a command in new namespaces, or the reason why that is not possible. */
export type Sandbox = { readonly ok: true; readonly command: readonly string[] } | { readonly ok: false; readonly why: string };

export async function findSandbox(): Promise<Sandbox> {
  if (process.platform !== 'linux') return { ok: false, why: 'only Linux has namespaces' };
  const command = process.getuid?.() === 0 ? UNSHARE : [...UNSHARE, ...AS_USER];
  try {
    await execOutput(...command, 'true');
    return { ok: true, command };
  } catch (error) {
    return { ok: false, why: `no namespaces for this user (${summarizeError(error)})` };
  }
}

/** Mounts a private /run and brings up the loopback device. Call it first inside the sandbox. */
export async function prepareSandbox(): Promise<void> {
  await execOutput('mount', '-t', 'tmpfs', 'tmpfs', RUN_FOLDER);
  await execOutput('ip', 'link', 'set', 'lo', 'up');
}

/** A small file system that holds one kiosk's data and can be filled up. It can only be mounted inside the sandbox. */
export class SmallDisk {
  private constructor(
    readonly kiosk: KioskId,
    private readonly filler: string,
  ) {}

  static async mount(kiosk: KioskId, folder: string): Promise<SmallDisk> {
    await mkdir(folder);
    await execOutput('mount', '-t', 'tmpfs', '-o', `size=${DISK_MIB}m`, 'tmpfs', folder);
    return new SmallDisk(kiosk, path.join(folder, 'filler'));
  }

  /** Writes a file that is larger than the disk. On tmpfs, the failed write leaves no page free. */
  async fill(): Promise<void> {
    await writeFile(this.filler, Buffer.alloc((DISK_MIB + 1) * 1024 * 1024)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOSPC') throw error;
    });
  }

  async free(): Promise<void> {
    await rm(this.filler, { force: true });
  }
}

/** Returns the first line of a failed command's standard error, or else of the error's message. */
export function summarizeError(error: unknown): string {
  const { stderr, message } = error as { readonly stderr?: string; readonly message: string };
  return (stderr?.trim() || message).split('\n')[0] ?? '';
}
