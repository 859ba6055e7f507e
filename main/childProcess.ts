import { execFile, spawn } from 'node:child_process';
import { promisify } from 'node:util';
import { withTimeout } from './timeout';

/** All child processes of the product start here, so that each has a time limit. Lint forbids `node:child_process` elsewhere. */

/**
 * Runs a program without a shell and without input, and resolves with its standard output.
 * @throws TimeoutError if it has not ended after `limitMs` milliseconds; the program is then killed
 * @throws Error if it can't be started, or if its exit status is not 0
 */
export async function runCommand(program: string, args: readonly string[], limitMs: number): Promise<string> {
  const running = promisify(execFile)(program, args, { windowsHide: true });
  const { child } = running;
  child.stdin?.destroy();
  try {
    return (await withTimeout(running, limitMs, program)).stdout;
  } finally {
    // The `timeout` option of execFile would wait for the program to end, which one that is stuck on a disk never does.
    if (child.pid !== undefined) child.kill('SIGKILL');
    child.stdout?.destroy();
    child.stderr?.destroy();
    child.unref();
  }
}

/** Sends signal $3 to process $1 after $2 seconds. It ends early, without a signal, when that process has ended. */
const WATCHDOG = 'sleep $2 & while kill -0 $1 && kill -0 $!; do sleep 0.1; done; kill $! || { wait $! && kill -s $3 $1; }';

/**
 * Kills this process if it still runs after `limitMs` milliseconds.
 *
 * Another process keeps the time, because no timer fires while Node and Chromium exit, and both then wait for threads that may be stuck
 * on a disk, a name server or a child process. Windows has no `sh`, and gets a timer.
 */
export function killSelfAfter(limitMs: number, signal: 'ALRM' | 'KILL'): void {
  const startTimer = () => setTimeout(() => process.kill(process.pid, 'SIGKILL'), limitMs).unref();
  const args = ['-c', WATCHDOG, 'watchdog', String(process.pid), String(limitMs / 1_000), signal];
  try {
    if (process.platform === 'win32') startTimer();
    else spawn('/bin/sh', args, { cwd: '/', detached: true, stdio: 'ignore' }).on('error', startTimer).unref();
  } catch {
    // Some errors, such as a lack of memory, are thrown instead of emitted.
    startTimer();
  }
}
