import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { sum } from './report';
import { waitFor } from './system';

const MS_PER_TICK = 10;

/** The process types by which processor time is broken down. "short-lived" covers all processes that ended during a measurement. */
export const PROCESS_TYPES = ['main', 'renderer', 'gpu-process', 'utility', 'other', 'short-lived'] as const;
type ProcessType = (typeof PROCESS_TYPES)[number];
/** Processor time in ms. */
export type ProcessorTime = Record<ProcessType | 'total', number>;

const livePrograms = new Set<Program>();
process.on('exit', () => {
  for (const program of livePrograms) program.killNow();
});

/** Reads one of a process's files in /proc. Returns an empty string if the process has ended. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/**
 * Returns a process's memory use in MB. This is its proportional set size (PSS), which divides shared pages among the processes that use
 * them. If the kernel reports no PSS, the resident set size (RSS) is used.
 */
export function readMemoryMb(pid: number): number {
  const match = /^Pss:\s+(\d+)/m.exec(readProc(pid, 'smaps_rollup')) ?? /^VmRSS:\s+(\d+)/m.exec(readProc(pid, 'status'));
  return Number(match?.[1] ?? 0) / 1_024;
}

/** Starts to measure the processor time of all threads, in ms. It reads the scheduler's statistics, because a tap takes only a few ticks. */
function measureThreads(processes: readonly { readonly pid: number }[]): () => number {
  const readThreads = () =>
    processes.flatMap(({ pid }) =>
      (existsSync(`/proc/${pid}`) ? readdirSync(`/proc/${pid}/task`) : []).map(
        (thread) => [thread, Number(readProc(pid, `task/${thread}/schedstat`).split(' ')[0]) / 1e6] as const,
      ),
    );
  const before = new Map(readThreads());
  return () => sum(readThreads().map(([thread, ms]) => Math.max(0, ms - (before.get(thread) ?? 0))));
}

/** A program with all the processes that it starts. They share a Linux session, so they are found even after their parent has died. */
export class Program {
  readonly child: ChildProcess;
  readonly pid: number;

  constructor([command, ...args]: readonly string[], options: SpawnOptions) {
    this.child = spawn(command!, args, { ...options, detached: true });
    this.pid = this.child.pid!;
    livePrograms.add(this);
  }

  /** Starts a measurement. The returned function gives the processor time that was used since then. */
  measureProcessorTime(): () => ProcessorTime {
    const before = this.processes();
    return () => {
      const after = this.processes();
      const msByType = Object.fromEntries(PROCESS_TYPES.map((type) => [type, 0])) as Record<ProcessType, number>;
      for (const { pid, ownMs } of after) msByType[this.findType(pid)] += ownMs - (before.find((entry) => entry.pid === pid)?.ownMs ?? 0);
      const total = sum(after.map((entry) => entry.withChildrenMs)) - sum(before.map((entry) => entry.withChildrenMs));
      return { ...msByType, 'short-lived': total - sum(Object.values(msByType)), total };
    };
  }

  /** Like `measureProcessorTime`, in ms, for the renderer that has worked most so far. */
  measurePageTime(): () => number {
    const renderers = this.processes().filter(({ pid }) => this.findType(pid) === 'renderer');
    return measureThreads(renderers.sort((a, b) => b.ownMs - a.ownMs).slice(0, 1));
  }

  /** Like `measurePageTime`, for all processes that are running now. */
  measureShortTime(): () => number {
    return measureThreads(this.processes());
  }

  readMemoryMb(): number {
    return sum(this.processes().map(({ pid }) => readMemoryMb(pid)));
  }

  /** Kills all of the program's processes, and resolves when they have exited. */
  async kill(): Promise<void> {
    if (!livePrograms.has(this)) return;
    const hasExited = () => this.child.exitCode !== null || this.child.signalCode !== null;
    await waitFor('killed processes to end', () => this.killNow() === 0 && hasExited());
    livePrograms.delete(this);
  }

  /** Sends SIGKILL to all of the program's processes, and returns how many there were. */
  killNow(): number {
    const liveProcesses = this.processes().filter(({ state }) => state !== 'Z');
    for (const { pid } of liveProcesses) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // The process has exited in the meantime.
      }
    }
    return liveProcesses.length;
  }

  private findType(pid: number): ProcessType {
    if (pid === this.pid) return 'main';
    const commandLine = readProc(pid, 'cmdline');
    return PROCESS_TYPES.find((type) => commandLine.includes(`--type=${type}`)) ?? 'other';
  }

  private processes() {
    return readdirSync('/proc')
      .map(Number)
      .filter(Number.isInteger)
      .flatMap((pid) => {
        const stat = readProc(pid, 'stat');
        // Skip the process name, which may contain spaces and parentheses, and split the remaining fields. See proc_pid_stat(5).
        const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
        const [state, , , session] = fields;
        if (Number(session) !== this.pid) return [];
        // These four fields are the user and system time of the process itself, and the user and system time of its exited children.
        const times = fields.slice(11, 15).map((ticks) => Number(ticks) * MS_PER_TICK);
        return [{ pid, state, ownMs: sum(times.slice(0, 2)), withChildrenMs: sum(times) }];
      });
  }
}
