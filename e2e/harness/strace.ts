import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { readdir, readFile, readlink } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { execOutput, type TestProcess } from './process';
import type { LaunchOptions } from './site';

/** Makes the kiosk do all its file operations in one thread, because strace counts system calls per thread. */
const ONE_DISK_THREAD = { UV_THREADPOOL_SIZE: '1' };
/**
 * How long strace pauses the kiosk on entering a system call, before the kiosk is killed. The pause lets any message get out that the kiosk
 * sends without waiting for that call to finish.
 */
const KILL_DELAY_US = 50_000;
/**
 * How long strace pauses the kiosk on returning from a system call. The test needs far less time to notice the pause and kill the kiosk.
 */
const EXIT_DELAY_US = 20_000_000;
/** System calls that make data durable, or rename and delete files. */
const STEP_CALLS = ['fsync', 'fdatasync', 'pwrite64', 'rename', 'unlink'] as const;
/** The state code of a connected socket in /proc/net/tcp (for peers) and in /proc/net/unix (for clients). */
const CONNECTED = { peers: '01', clients: '03' } as const;

/**
 * A point at which a running kiosk is killed: either just before a system call runs, or just after it returns. `on` says what the call
 * operates on: the journal, a link to a peer, or a client's socket.
 */
export interface CrashPoint {
  readonly calls: string;
  readonly on: 'journal' | 'peers' | 'clients';
  readonly at: 'enter' | 'exit';
}

/**
 * A step in a kiosk's disk activity: the nth time that it makes the system call `call` after starting. `file` is the name of the file that
 * the call operates on, with each number replaced by `#`.
 */
export interface SyscallStep {
  readonly call: string;
  readonly n: number;
  readonly file: string;
}

/** Returns the reason why strace can't be used here, or null if it can. */
export async function whyNoStrace(): Promise<string | null> {
  if (process.platform !== 'linux') return 'needs Linux: it kills kiosks at chosen system calls by strace';
  try {
    await execOutput('strace', '-f', '-qq', '-o', '/dev/null', 'true');
    return null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT'
      ? 'needs strace, which is not installed (Debian: apt-get install strace)'
      : 'needs strace, which may not trace here (ptrace is not permitted)';
  }
}

/** Launch options for a kiosk that `crashAt` or `killAtCall` will attach to. */
export const TRACEABLE: LaunchOptions = { env: ONE_DISK_THREAD };

/** Returns launch options that kill the kiosk when it enters the system call `call` for the nth time. */
export function withKillAt({ call, n }: Pick<SyscallStep, 'call' | 'n'>): LaunchOptions {
  return underStrace(['-qq', '-o', '/dev/null', '-e', `trace=${call}`, '-e', `inject=${call}:signal=KILL:when=${n}`]);
}

/** Returns launch options that delay writes to `file` by `ms`. `when` selects writes in strace's syntax: `3` is only the third. */
export function withSlowFile(file: string, ms: number, when = '1+'): LaunchOptions {
  const calls = 'write,pwrite64';
  const inject = `inject=${calls}:delay_enter=${1_000 * ms}:when=${when}`;
  return underStrace(['-qq', '-o', '/dev/null', '-P', file, '-e', `trace=${calls}`, '-e', inject]);
}

/** Returns launch options that record the kiosk's `STEP_CALLS` in a file. */
export function withSyscallLog(file: string): LaunchOptions {
  return underStrace(['-qq', '-y', '-o', file, '-e', `trace=${STEP_CALLS.join(',')}`]);
}

/**
 * Returns launch options that run the kiosk under strace. -D keeps the kiosk our direct child, and --seccomp-bpf keeps untraced calls fast.
 */
function underStrace(args: readonly string[]): LaunchOptions {
  return { wrapper: ['strace', '-D', '-f', '--seccomp-bpf', ...args], env: ONE_DISK_THREAD };
}

/**
 * Reads the steps from a file that `withSyscallLog` wrote. If a call is repeated several times in a row on the same kind of file, only the
 * first and the last are returned.
 */
export async function readSteps(file: string): Promise<readonly SyscallStep[]> {
  const counts = new Map<string, number>();
  const steps: SyscallStep[] = [];
  for (const line of (await readFile(file, 'utf8')).split('\n')) {
    const [, call, pathArgument] = /^\d+ +([a-z0-9]+)\((?:"([^"]*)"|\d+<[^>]*>)/.exec(line) ?? [];
    if (call === undefined) continue;
    const target = pathArgument ?? /<([^>]*)>/.exec(line)![1]!;
    const n = (counts.get(call) ?? 0) + 1;
    counts.set(call, n);
    const step = { call, n, file: path.basename(target).replace(/\d+/g, '#') };
    const isSameStep = (other: SyscallStep | undefined) => other?.call === step.call && other.file === step.file;
    if (isSameStep(steps.at(-1)) && isSameStep(steps.at(-2))) steps.pop();
    steps.push(step);
  }
  return steps;
}

/** Kills a running kiosk when it makes this system call for the nth time, counting from now. Resolves when the kiosk has exited. */
export async function killAtCall(victim: TestProcess, { call, n }: Pick<SyscallStep, 'call' | 'n'>): Promise<void> {
  await trace(victim, call, [], `signal=KILL:when=${n}`);
}

/** Reports whether strace has attached to a running process. A process that has ended counts as traced, so that nobody waits for it. */
export function isTraced({ pid, hasEnded }: TestProcess): boolean {
  return hasEnded || !/^TracerPid:\s*0$/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
}

/** Kills a kiosk at the next matching crash point. The caller must keep selling, or the kiosk never reaches that point. */
export async function crashAt(victim: TestProcess, folder: string, { calls, on, at }: CrashPoint): Promise<void> {
  const files = on === 'journal' ? [await newestSegment(folder)] : await listSockets(victim.pid, on);
  const inject = at === 'enter' ? `delay_enter=${KILL_DELAY_US}:signal=KILL` : `delay_exit=${EXIT_DELAY_US}`;
  const filter = files.flatMap((file) => ['-P', file]);
  await trace(victim, calls, filter, `${inject}:when=1`);
}

async function trace(victim: TestProcess, calls: string, filter: readonly string[], inject: string): Promise<void> {
  const tracer = spawn('strace', ['-f', '-p', String(victim.pid), ...filter, '-e', `trace=${calls}`, '-e', `inject=${calls}:${inject}`], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const closed = once(tracer, 'close');
  const traceLines: string[] = [];
  createInterface({ input: tracer.stderr }).on('line', (line) => {
    traceLines.push(line);
    if (!line.endsWith('(DELAYED)')) return;
    void victim.end();
    // Kill strace too, or it would keep running until `EXIT_DELAY_US` has passed.
    tracer.kill('SIGKILL');
  });
  await closed;
  if (!traceLines.some((line) => /\(DELAYED\)$|killed by SIGKILL/.test(line)))
    throw new Error(`strace did not get the kiosk to its ${calls}: ${traceLines.join('\n')}`);
  await victim.ended;
}

async function newestSegment(folder: string): Promise<string> {
  const names = (await readdir(folder)).filter((name) => /^journal-\d+\.db$/.test(name)).sort();
  return path.join(folder, names.at(-1)!);
}

async function listSockets(pid: number, to: 'peers' | 'clients'): Promise<readonly string[]> {
  const table = await readFile(`/proc/${pid}/net/${to === 'peers' ? 'tcp' : 'unix'}`, 'utf8');
  const rows = table.split('\n').map((row) => row.trim().split(/\s+/));
  const inodes = rows.filter((row) => row[to === 'peers' ? 3 : 5] === CONNECTED[to]).map((row) => row[to === 'peers' ? 9 : 6]);
  const descriptors = await readdir(`/proc/${pid}/fd`);
  const targets = await Promise.all(descriptors.map((fd) => readlink(`/proc/${pid}/fd/${fd}`).catch(() => '')));
  return inodes.map((inode) => `socket:[${inode}]`).filter((name) => targets.includes(name));
}
