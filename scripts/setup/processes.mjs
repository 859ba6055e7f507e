import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { enableCodeCache } from './codeCache.mjs';
import { builtProgramPath, PLAYWRIGHT, ROOT } from './paths.mjs';

/** The signals with which a user or a closed terminal ends a script. */
export const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
const SETPRIV = '/usr/bin/setpriv';

/**
 * Returns the program and the arguments to pass to spawn or execFile. On Windows npm is a batch file, which only cmd.exe can run.
 * @param {string} command
 * @param {readonly string[]} args
 * @returns {[string, readonly string[]]}
 */
export function resolveCommand(command, args) {
  return process.platform === 'win32' && command === 'npm' ? ['cmd.exe', ['/d', '/c', command, ...args]] : [command, args];
}

/**
 * Kills a child process at once. On Windows this includes its descendants, because there Playwright starts Electron through cmd.exe.
 * @param {import('node:child_process').ChildProcess} child
 */
export function killProcess(child) {
  if (process.platform === 'win32') spawnSync('taskkill', ['/f', '/t', '/pid', String(child.pid)]);
  else child.kill('SIGKILL');
}

/**
 * Reports whether a process ended by killing itself. Windows has no signals, and reports exit status 1 instead.
 * @param {number | null} status
 * @param {string | null} signal
 */
export function wasKilled(status, signal) {
  return signal === 'SIGKILL' || (process.platform === 'win32' && status === 1);
}

/** @param {import('node:child_process').ChildProcess} child */
export function isRunning(child) {
  return child.exitCode === null && child.signalCode === null;
}

/**
 * Runs a script in the checkout's root, and passes its output on.
 * @param {readonly string[]} args
 * @param {'inherit' | number} output an open file that gets the output instead
 * @returns {Promise<number>} its exit status
 */
export function runNode(args, env = process.env, output = 'inherit') {
  // As root, Chromium would raise its threads' priority above that of the kiosks that it waits for.
  const wrapper =
    args[0] === PLAYWRIGHT && process.getuid?.() === 0 && existsSync(SETPRIV)
      ? [SETPRIV, '--bounding-set=-sys_nice', '--inh-caps=-sys_nice']
      : [];
  const [command = '', ...rest] = [...wrapper, process.execPath, ...args];
  const child = spawn(command, rest, { cwd: ROOT, stdio: ['ignore', output, output], env });
  return new Promise((resolve) => child.on('close', (code) => resolve(code ?? 1)));
}

/**
 * Like `runNode`, but shows the output only if the script fails. It waits in a file, because a stray process could keep a pipe open.
 * @param {readonly string[]} args
 */
export async function runNodeQuietly(args, env = process.env, file = path.join(ROOT, 'node_modules', '.test.log')) {
  const output = openSync(file, 'w');
  const status = await runNode(args, env, output);
  closeSync(output);
  if (status !== 0) await new Promise((resolve) => process.stdout.write(readFileSync(file, 'utf8'), resolve));
  return status;
}

/**
 * Runs a built program in this process, so that it gets all signals and standard streams.
 * @param {string} name
 * @param {readonly string[]} args
 */
export async function runHere(name, args) {
  process.argv = [process.execPath, builtProgramPath(name), ...args];
  enableCodeCache();
  await import(/* @vite-ignore */ pathToFileURL(builtProgramPath(name)).href);
}
