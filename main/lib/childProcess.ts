import { execFile, spawn } from 'node:child_process';
import { promisify } from 'node:util';
import { withTimeout } from './timeout';

/** The product starts all child processes here, so that each has a time limit. A test forbids `node:child_process` elsewhere. */

/**
 * Runs a program without a shell and without input, and resolves with its standard output.
 * @throws TimeoutError if it has not ended after `limitMs` milliseconds; the program is then killed
 * @throws Error if it can't be started, if its exit status is not 0, or if `signal` aborts it
 */
export async function runCommand(program: string, args: readonly string[], limitMs: number, signal?: AbortSignal): Promise<string> {
  const execution = promisify(execFile)(program, args, { windowsHide: true, signal });
  const { child } = execution;
  child.stdin?.destroy();
  try {
    return (await withTimeout(execution, limitMs, program)).stdout;
  } finally {
    // Kill the program without waiting for it to exit. execFile's `timeout` option would wait, and a program that is stuck on a disk never
    // exits.
    if (child.pid !== undefined) child.kill('SIGKILL');
    child.stdout?.destroy();
    child.stderr?.destroy();
    child.unref();
  }
}

/** A shell script that sends signal $3 to process $1 after $2 seconds. If that process ends sooner, the script exits without signalling. */
const WATCHDOG_SCRIPT = 'sleep $2 & while kill -0 $1 && kill -0 $!; do sleep 0.1; done; kill $! || { wait $! && kill -s $3 $1; }';

/**
 * Kills this process if it is still running after `limitMs` milliseconds.
 *
 * Node and Chromium can hang while exiting, because they wait for threads that may be stuck on a disk, a DNS lookup or a child process.
 * Timers no longer fire at that point, so a separate watchdog process does the timing. Windows has no `sh`, so a plain timer is used there.
 */
export function killSelfAfter(limitMs: number, signal: 'ALRM' | 'KILL'): void {
  const startTimer = () => setTimeout(() => process.kill(process.pid, 'SIGKILL'), limitMs).unref();
  const args = ['-c', WATCHDOG_SCRIPT, 'watchdog', String(process.pid), String(limitMs / 1_000), signal];
  try {
    if (process.platform === 'win32') startTimer();
    else spawn('/bin/sh', args, { cwd: '/', detached: true, stdio: 'ignore' }).on('error', startTimer).unref();
  } catch {
    // Some errors, such as a lack of memory, are thrown instead of emitted.
    startTimer();
  }
}

/** A bash script that closes the files which Chromium passes on, waits at most 15 s for process $0 to end, and runs its arguments. */
const SUCCESSOR_SCRIPT = `for file in /proc/$$/fd/*; do fd=$(basename $file); ((fd > 2)) && exec {fd}>&-; done
while kill -0 $0 2>/dev/null && ((SECONDS < 15)); do sleep 0.1; done; exec "$@"`;

/** Runs a command once this process has ended. It works on Linux only. */
export function startAfterExit(command: readonly string[]): void {
  spawn('/bin/bash', ['-c', SUCCESSOR_SCRIPT, String(process.pid), ...command], {
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
  }).unref();
}
