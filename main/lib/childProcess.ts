import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { EventEmitter, on } from 'node:events';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { withTimeout } from './timeout';

/** The product starts all child processes here, so that each has a time limit. A test forbids `node:child_process` elsewhere. */

/**
 * Runs a program without a shell and without input, and resolves with its standard output.
 * @throws TimeoutError if it has not ended after `limitMs` milliseconds; the program is then killed
 * @throws Error if it can't be started, or if its exit status is not 0
 */
export async function runCommand(program: string, args: readonly string[], limitMs: number): Promise<string> {
  const execution = promisify(execFile)(program, args, { windowsHide: true });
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

/** How long a program may take to exit once its input has ended. It may be waiting for a thread that is stuck on a disk. */
const EXIT_LIMIT_MS = 5_000;

/** A program that answers with lines of text. It does not keep this process alive, and its input ends when this process does. */
export class LineProcess {
  private readonly child: ChildProcess;
  private readonly events = new EventEmitter();
  /** Why no more lines will come. Its `code` is the signal, the exit status, or the reason that the program could not be started. */
  private ending: Error | null = null;

  constructor(
    private readonly program: string,
    args: readonly string[],
  ) {
    const onEnd = (error: Error) => {
      this.ending ??= error;
      this.events.emit('end');
    };
    this.child = spawn(program, args, { windowsHide: true, stdio: ['pipe', 'pipe', 'ignore'] })
      .on('error', onEnd)
      .on('close', (status, signal) => onEnd(Object.assign(new Error(`${program} has ended`), { code: signal ?? status })));
    this.child.unref();
    // There are no pipes if this process has too many open files.
    const { stdin, stdout } = this.child;
    for (const pipe of [stdin, stdout]) (pipe as Socket | undefined)?.on('error', () => undefined).unref();
    if (stdout) createInterface({ input: stdout }).on('line', (line) => this.events.emit('line', line));
  }

  get isRunning(): boolean {
    return this.ending === null && this.child.exitCode === null && this.child.signalCode === null;
  }

  writeLine(line: string): void {
    this.child.stdin?.write(`${line}\n`);
  }

  /**
   * Reads lines until `toAnswer` returns something. After an error, the program is killed, without waiting for it to exit.
   * @throws TimeoutError if there is none within `limitMs` milliseconds
   * @throws Error if the program ends first, or if `signal` aborts the wait
   */
  async readAnswer<T>(toAnswer: (line: string) => T | undefined, limitMs: number, signal?: AbortSignal): Promise<T> {
    const read = async () => {
      for await (const [line] of this.ending === null ? on(this.events, 'line', { close: ['end'], signal }) : []) {
        const answer = toAnswer(line);
        if (answer !== undefined) return answer;
      }
      throw this.ending;
    };
    return withTimeout(read(), limitMs, this.program).catch((error: unknown) => {
      this.kill();
      throw error;
    });
  }

  /** Ends the program's input, and kills the program unless it then exits by itself. */
  end(): void {
    this.child.stdin?.end();
    setTimeout(() => this.kill(), EXIT_LIMIT_MS).unref();
  }

  private kill(): void {
    if (this.child.pid !== undefined) this.child.kill('SIGKILL');
    this.child.stdin?.destroy();
    this.child.stdout?.destroy();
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

/** A line of bash that closes the files which Chromium passes on. A program that outlives this one would keep them open. */
const CLOSE_FILES = 'for file in /proc/$$/fd/*; do fd=$(basename $file); ((fd > 2)) && exec {fd}>&-; done';

/** Runs a command that may outlive this process, such as a viewer, and resolves with whether it has succeeded. It works on Linux only. */
export function runDetached(command: readonly string[]): Promise<boolean> {
  return new Promise((resolve) => {
    spawn('/bin/bash', ['-c', `${CLOSE_FILES}; exec "$@"`, 'detached', ...command], { detached: true, stdio: 'ignore' })
      .on('error', () => resolve(false))
      .on('exit', (status) => resolve(status === 0))
      .unref();
  });
}

/** A bash script that waits at most 15 s for process $0 to end, and runs its arguments. */
const SUCCESSOR_SCRIPT = `${CLOSE_FILES}
while kill -0 $0 2>/dev/null && ((SECONDS < 15)); do sleep 0.1; done; exec "$@"`;

/** Runs a command once this process has ended. It works on Linux only. */
export function startAfterExit(command: readonly string[]): void {
  spawn('/bin/bash', ['-c', SUCCESSOR_SCRIPT, String(process.pid), ...command], {
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
  }).unref();
}
