import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

export const TIMEOUT_MS = 60_000;

/** Calls `check` until it returns a truthy value, and returns that value. Throws after a minute. */
export async function waitFor<T>(what: string, check: () => T | false | Promise<T | false>, intervalMs = 20): Promise<NonNullable<T>> {
  for (const deadline = performance.now() + TIMEOUT_MS; performance.now() < deadline; await sleep(intervalMs)) {
    const value = await check();
    if (value) return value;
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** Returns how many ms a step takes. */
export async function time(step: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await step();
  return performance.now() - start;
}

export function run(command: string, ...args: string[]): string {
  return execFileSync(command, args, { encoding: 'utf8', stdio: 'pipe' });
}

/** Installs a program's Debian package if it is missing. For a user other than root, it throws an error with the command to run. */
export function ensureInstalled(program: string, debianPackage: string): void {
  if (existsSync(`/usr/bin/${program}`)) return;
  const command = `apt-get install -y --no-install-recommends ${debianPackage}`;
  if (process.getuid?.() !== 0) throw new Error(`${program} is missing; install it, then try again: sudo ${command}`);
  logProgress(`${program} is missing; installing it: ${command}`);
  run('sh', '-c', `apt-get update && DEBIAN_FRONTEND=noninteractive ${command}`);
}

export function logProgress(line: string): void {
  process.stderr.write(`${line}\n`);
}
