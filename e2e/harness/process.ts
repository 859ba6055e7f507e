import { type ChildProcess, type ChildProcessWithoutNullStreams, execFile, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';

/** Searches upwards, because the build puts this module into a folder of its choice. The story also runs in the npm package. */
function findCheckout(folder: string): string {
  return existsSync(path.join(folder, 'scripts/main.mjs')) || folder === path.dirname(folder) ? folder : findCheckout(path.dirname(folder));
}

export const ROOT = findCheckout(import.meta.dirname);
export const BUILD_FOLDER = path.join(ROOT, 'out/main');
const CODE_CACHE = path.join(ROOT, 'e2e/harness/codeCache.cjs');
const NORMAL_PRIORITY = path.join(ROOT, 'e2e/harness/normalPriority.cjs');

/** The line that a kiosk prints when it accepts clients. */
export const READY_PATTERN = /^ready \{/;

const OUTPUT_MAX_BYTES = 64 * 1024 * 1024;
const QUOTED_LINES = 5;

export type Command = readonly string[];

/** Returns the command that starts a subcommand of the command-line program, such as `kiosk`, `client` or `site`. */
export function programCommand(name: string, programs = BUILD_FOLDER): Command {
  return [process.execPath, path.join(programs, 'cli.js'), name];
}

/**
 * Returns the environment for a `programCommand`, with `overrides` added. It makes the program start faster. In a test run other than the
 * nightly one, it also keeps backups at the normal priority.
 */
export function programEnvironment(overrides: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  // The programs trust no certificate authority, but Node would parse these certificates at each start, which can take 70 ms.
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
  if (env.QK_CODE_CACHE !== undefined)
    for (const file of env.QK_DEPTH === 'nightly' ? [CODE_CACHE] : [CODE_CACHE, NORMAL_PRIORITY])
      env.NODE_OPTIONS = `${env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(file)}`;
  return { ...env, ...overrides };
}

/**
 * Runs a command to its end, and returns its standard output.
 * @throws Error with the properties `stdout` and `stderr` if the exit status is not 0
 */
export async function execOutput(...[program = '', ...args]: Command): Promise<string> {
  return (await promisify(execFile)(program, args, { maxBuffer: OUTPUT_MAX_BYTES })).stdout;
}

export function runProgram(name: string, ...args: readonly string[]): Promise<string> {
  return execOutput(...programCommand(name), ...args);
}

export interface ProgramRun {
  readonly status: number | string;
  readonly stdout: string;
  readonly stderr: string;
}

interface ProcessOptions extends SpawnOptionsWithoutStdio {
  /** The text to write to standard input before closing it. If this is null, standard input stays open for the `type` method. */
  readonly input?: string | null;
}

/** Says whether a process runs, or with which exit status or signal it has ended, and whether the test had sent it a signal. */
export function describeProcess({ pid, exitCode, signalCode, killed }: ChildProcess): string {
  if (exitCode === null && signalCode === null) return `process ${pid}: running`;
  return `process ${pid}: ended with ${signalCode ?? `status ${exitCode}`}${killed ? ', after a signal from the harness' : ''}`;
}

export class TestProcess {
  stdout = '';
  stderr = '';
  /** Resolves with the exit status or the name of the signal, once all output has been recorded. */
  readonly ended: Promise<number | string>;
  hasEnded = false;
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly waiters: (() => void)[] = [];

  constructor([program = '', ...args]: Command, { input = '', ...options }: ProcessOptions = {}) {
    this.child = spawn(program, args, options);
    // A program may end without reading its input.
    this.child.stdin.on('error', () => undefined);
    if (input !== null) this.child.stdin.end(input);
    for (const stream of ['stdout', 'stderr'] as const) {
      this.child[stream].setEncoding('utf8').on('data', (text: string) => {
        this[stream] += text;
        this.wakeWaiters();
      });
    }
    this.ended = once(this.child, 'close').then(([status, signal]) => {
      this.hasEnded = true;
      this.wakeWaiters();
      return status ?? signal;
    });
  }

  get pid(): number {
    return this.child.pid!;
  }

  /** The complete lines of standard output, followed by those of standard error. */
  get lines(): readonly string[] {
    return [this.stdout, this.stderr].flatMap((text) => text.split(/\r?\n/).slice(0, -1));
  }

  /** Resolves with the first line that matches, or with null if the process ends without one. */
  async waitForLine(pattern: RegExp): Promise<string | null> {
    for (;;) {
      const line = this.lines.find((candidate) => pattern.test(candidate));
      if (line !== undefined || this.hasEnded) return line ?? null;
      await new Promise<void>((resolve) => this.waiters.push(resolve));
    }
  }

  /** Waits until the kiosk in this process accepts clients. If it exits first, this throws an error that quotes its standard error. */
  async waitUntilReady(): Promise<this> {
    if ((await this.waitForLine(READY_PATTERN)) === null) throw new Error(`the kiosk ended with ${await this.ended}: ${this.stderr}`);
    return this;
  }

  /** Says whether the process runs or how it has ended, and quotes the end of its standard error. */
  describe(): string {
    return [describeProcess(this.child), ...this.stderr.split('\n').filter(Boolean).slice(-QUOTED_LINES)].join('\n  ');
  }

  type(line: string): void {
    this.write(`${line}\n`);
  }

  write(text: string): void {
    this.child.stdin.write(text);
  }

  /** Closes standard input, and waits for the process to end by itself. */
  async finish(): Promise<ProgramRun> {
    this.child.stdin.end();
    return { status: await this.ended, stdout: this.stdout, stderr: this.stderr };
  }

  signal(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }

  /** Sends a signal, unless the process has ended already, and returns `ended`. */
  end(signal: NodeJS.Signals = 'SIGKILL'): Promise<number | string> {
    this.signal(signal);
    return this.ended;
  }

  private wakeWaiters(): void {
    for (const wake of this.waiters.splice(0)) wake();
  }
}
