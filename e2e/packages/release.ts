import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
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
