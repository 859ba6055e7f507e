import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { findEndpoint } from '../main/client/address';
import { Connection } from '../main/client/connection';
import { placeAtFreePorts } from '../scripts/ports.mjs';
import type { Answer } from '../shared/answers';

const execute = promisify(execFile);
const children = new Set<ChildProcess>();
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
});
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => process.exit(1));

/** Ends all processes when the bench ends. */
export function endWithThis(child: ChildProcess): void {
  children.add(child);
  child.once('exit', () => children.delete(child));
}

const PROGRAMS = import.meta.dirname;
const ANSWER_POLL_MS = 2;

/** Runs inside a measured kiosk. Once a second it writes the longest time in ms that the event loop was blocked. */
const STALLS = `import { monitorEventLoopDelay } from 'node:perf_hooks';
import { writeFileSync } from 'node:fs';
const delay = monitorEventLoopDelay({ resolution: 2 });
delay.enable();
setInterval(() => { writeFileSync(process.env.QK_BENCH_STALLS, String(delay.max / 1e6)); }, 1000).unref();
process.on('SIGUSR2', () => delay.reset());`;

export interface BenchSiteOptions {
  /** Measure how long event loops are blocked. This costs 500 timers per second and kiosk. */
  readonly watchStalls?: boolean;
  /** The founding members. Default: all kiosks. */
  readonly members?: number;
  /** The folder for the kiosks' data. Default: next to the site file. */
  readonly data?: string;
}

/** Kiosks of one site on this machine, each a process without a window. */
export class BenchSite {
  private readonly processes = new Map<number, ChildProcess>();

  constructor(
    private readonly folder: string,
    readonly kiosks: number,
    private readonly options: BenchSiteOptions = {},
  ) {}

  get site(): string {
    return path.join(this.folder, 'site', 'site.json');
  }

  data(kiosk: number): string {
    return path.join(this.options.data ?? this.folder, `k${kiosk}`);
  }

  async make(): Promise<void> {
    const site = path.join(this.folder, 'site');
    const args = [
      'create',
      site,
      '--site',
      'bench',
      '--kiosks',
      String(this.kiosks),
      '--members',
      String(this.options.members ?? this.kiosks),
    ];
    await execute(process.execPath, [path.join(PROGRAMS, 'site.js'), ...args, '--event', 'bench=1000000', '--event', 'more=1000000']);
    await placeAtFreePorts(this.site);
  }

  /** Resolves when it answers on its local socket. @param wrapper a command that starts the kiosk and becomes it */
  async start(kiosk: number, wrapper: readonly string[] = []): Promise<void> {
    const program = path.join(PROGRAMS, 'kiosk.js');
    const [command, ...first] = [...wrapper, process.execPath];
    const child = spawn(
      command!,
      [
        ...first,
        ...(this.options.watchStalls ? [`--import=data:text/javascript,${encodeURIComponent(STALLS)}`] : []),
        program,
        String(kiosk),
        '--site',
        this.site,
        '--data',
        this.data(kiosk),
      ],
      { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, QK_BENCH_STALLS: this.stallsFile(kiosk) } },
    );
    this.processes.set(kiosk, child);
    endWithThis(child);
    await once(child.stdout!, 'data');
  }

  async kill(kiosk: number): Promise<void> {
    const child = this.processes.get(kiosk)!;
    if (child.exitCode !== null || child.signalCode !== null) return;
    const gone = once(child, 'exit');
    child.kill('SIGKILL');
    await gone;
  }

  async connect(kiosk: number): Promise<Connection> {
    return Connection.open(await findEndpoint(this.data(kiosk)));
  }

  async leader(at: Connection): Promise<number> {
    for (;;) {
      const status = await at.execute({ op: 'status' });
      if (status.ok && status.op === 'status' && status.leader !== null && status.majority && status.applied > 0) return status.leader;
      await new Promise((resolve) => setTimeout(resolve, ANSWER_POLL_MS));
    }
  }

  /** Waits until all kiosks are linked and have applied the same slots. @returns the leader */
  async whole(): Promise<number> {
    const kiosks = [...this.processes.keys()];
    const connections = await Promise.all(kiosks.map((kiosk) => this.connect(kiosk)));
    try {
      for (;;) {
        const answers = await Promise.all(connections.map((connection) => connection.execute({ op: 'status' })));
        const states = answers.flatMap((answer) => (answer.ok && answer.op === 'status' ? [answer] : []));
        const [first] = states;
        const agreed = states.length === kiosks.length && states.every(({ leader, majority }) => leader === first?.leader && majority);
        const linked = states.every(({ connected }) => connected.length === kiosks.length - 1);
        const level = states.every(({ applied }) => applied > 0 && Math.abs(applied - (first?.applied ?? 0)) <= 2);
        if (agreed && linked && level && first?.leader != null) return first.leader;
        await new Promise((resolve) => setTimeout(resolve, ANSWER_POLL_MS));
      }
    } finally {
      for (const connection of connections) connection.close();
    }
  }

  pid(kiosk: number): number {
    return this.processes.get(kiosk)!.pid!;
  }

  /** The leader, as one of these kiosks reports. */
  async leaderOf(kiosks: readonly number[]): Promise<number> {
    const connection = await this.connect(kiosks[0]!);
    const leader = await this.leader(connection);
    connection.close();
    return leader;
  }

  /** From now on this killed kiosk is ignored. */
  forget(kiosk: number): void {
    this.processes.delete(kiosk);
  }

  /** Size of the kiosk's data on disk, in MB. */
  async diskMb(kiosk: number): Promise<number> {
    const { stdout } = await execute('du', ['-sk', this.data(kiosk)]);
    return Number.parseInt(stdout, 10) / 1024;
  }

  /** Processor time of the kiosk's process, in microseconds. */
  processorTime(kiosk: number): Promise<number> {
    return processorTime(this.pid(kiosk));
  }

  /** Resident memory of the kiosk's process, in MB. */
  async memoryMb(kiosk: number): Promise<number> {
    const status = await readFile(`/proc/${this.processes.get(kiosk)!.pid}/status`, 'utf8');
    return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? Number.NaN) / 1024;
  }

  /** Resets the measurement of the event loop. */
  resetStalls(kiosk: number): void {
    this.processes.get(kiosk)!.kill('SIGUSR2');
  }

  /** The longest time in ms that the event loop was blocked since the reset. */
  async stallMs(kiosk: number): Promise<number> {
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    return Number(await readFile(this.stallsFile(kiosk), 'utf8'));
  }

  async end(): Promise<void> {
    const alive = [...this.processes].filter(([, child]) => child.exitCode === null && child.signalCode === null);
    await Promise.all(alive.map(([kiosk]) => this.kill(kiosk)));
  }

  private stallsFile(kiosk: number): string {
    return path.join(this.folder, `stalls-${kiosk}`);
  }
}

const MICROSECONDS_PER_TICK = 10_000;

/** Processor time of a process, in microseconds. */
export async function processorTime(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
  // After the name, which may contain anything. User and system time are fields 14 and 15.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * MICROSECONDS_PER_TICK;
}

export function sold(answer: Answer): void {
  if (!answer.ok) throw new Error(`a buy was refused: ${answer.reason}: ${answer.message}`);
}
