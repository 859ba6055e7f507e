import { execFile } from 'node:child_process';
import { chmod, copyFile, cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { FuseV1Options, FuseVersion, flipFuses } from '@electron/fuses';
import { ROOT } from '../harness/process';

export const RELEASE_FOLDER = path.join(ROOT, 'release');
export const UNPACKED_FOLDER = path.join(RELEASE_FOLDER, 'linux-unpacked');
/** Time limit for making a package while other tests are still closing their windows. */
export const BUILD_TIMEOUT_MS = 600_000;
const OUTPUT_MAX_BYTES = 64 * 1024 * 1024;

export const execFileAsync = promisify(execFile);

export async function runDist(...args: readonly string[]): Promise<string> {
  const { stderr } = await execFileAsync(process.execPath, [path.join(ROOT, 'scripts/dist.mjs'), ...args], {
    cwd: ROOT,
    maxBuffer: OUTPUT_MAX_BYTES,
  });
  return stderr;
}

/** Returns the path of the only release file that matches. Throws unless there is exactly one. */
export async function findRelease(pattern: RegExp, names: readonly string[]): Promise<string> {
  const matches = names.filter((name) => pattern.test(name));
  if (matches.length !== 1) throw new Error(`${matches.length} of ${names.join(', ')} match ${pattern}`);
  return path.join(RELEASE_FOLDER, matches[0]!);
}

/** A copy of the packaged app that other users can run. It differs from what ships in one fuse, which lets a test control it. */
export class PackagedAppCopy {
  private constructor(readonly folder: string) {}

  static async create(): Promise<PackagedAppCopy> {
    const folder = await mkdtemp(path.join(os.tmpdir(), 'qk-packaged-'));
    const copy = new PackagedAppCopy(folder);
    await chmod(folder, 0o755);
    await cp(UNPACKED_FOLDER, path.join(folder, 'app'), { recursive: true });
    await copyFile(path.join(UNPACKED_FOLDER, 'quorum-kiosk'), copy.executable);
    await flipFuses(copy.executable, {
      version: FuseVersion.V1,
      strictlyRequireAllFuses: false,
      [FuseV1Options.EnableNodeCliInspectArguments]: true,
    });
    return copy;
  }

  get executable(): string {
    return path.join(this.folder, 'app', 'quorum-kiosk');
  }

  /** Number of bytes in which the executable differs from the one that ships. */
  async countChangedBytes(): Promise<number> {
    const [copyBytes, originalBytes] = await Promise.all([readFile(this.executable), readFile(path.join(UNPACKED_FOLDER, 'quorum-kiosk'))]);
    if (copyBytes.length !== originalBytes.length) return Number.POSITIVE_INFINITY;
    let count = 0;
    for (let index = 0; index < copyBytes.length; index += 1) if (copyBytes[index] !== originalBytes[index]) count += 1;
    return count;
  }

  async remove(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }
}
