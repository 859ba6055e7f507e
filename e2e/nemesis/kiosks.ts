import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, type WriteStream } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '../../scripts/ports.mjs';
import type { KioskId } from '../../shared/ballot';
import type { SiteFile } from '../../shared/domain/site';
import { Clock } from '../harness/clock';
import type { Hosts } from './hosts';

const execute = promisify(execFile);
/** Time limit for a start: it reads the journal and opens the socket, and needs no majority. */
const READY_MS = 90_000;
/** On separate hosts, all kiosks use the same port. */
const PORT = 7_400;

export interface SitePlan {
  /** The folder for this site. */
  readonly folder: string;
  /** The folder with the built programs. */
  readonly programs: string;
  readonly kiosks: readonly KioskId[];
  readonly members: number;
  readonly events: readonly { readonly event: string; readonly capacity: number; readonly priceCents: number; readonly keep?: number }[];
  /** Null if all kiosks use this machine's own network. */
  readonly hosts: Hosts | null;
  /** The path of libfaketime, or null if all kiosks have the machine's clock. */
  readonly clockLibrary: string | null;
}

/** Kiosks of one site without windows, as real processes that can be killed, paused and restarted. */
export class Kiosks {
  private readonly running = new Map<KioskId, ChildProcess>();
  /** Killed by a fault, possibly while starting. */
  private readonly killed = new WeakSet<ChildProcess>();
  private readonly clocks = new Map<KioskId, Clock>();
  /** Processes that ended without a fault. */
  readonly died: string[] = [];

  private constructor(private readonly plan: SitePlan) {}

  static async make(plan: SitePlan): Promise<Kiosks> {
    const kiosks = new Kiosks(plan);
    const args = ['--site', 'nemesis', '--kiosks', String(plan.kiosks.length), '--members', String(plan.members)];
    const events = plan.events.flatMap(({ event, capacity, priceCents }) => ['--event', `${event}=${capacity}:${priceCents}`]);
    await execute(process.execPath, [path.join(plan.programs, 'site.js'), 'create', kiosks.siteFolder, ...args, ...events]);
    await kiosks.completeSiteFile();
    for (const kiosk of plan.kiosks) {
      await mkdir(kiosks.data(kiosk), { recursive: true });
      if (plan.clockLibrary !== null)
        kiosks.clocks.set(kiosk, await Clock.make(plan.clockLibrary, path.join(plan.folder, `clock-${kiosk}`)));
    }
    return kiosks;
  }

  get all(): readonly KioskId[] {
    return this.plan.kiosks;
  }

  data(kiosk: KioskId): string {
    return path.join(this.plan.folder, `k${kiosk}`);
  }

  /**
   * Resolves when the kiosk is ready, or was killed before that. Does nothing if it is running.
   * @throws Error with the kiosk's own message if it does not start
   */
  async start(kiosk: KioskId): Promise<void> {
    if (this.running.has(kiosk)) return;
    const [program = '', ...args] = this.command(kiosk);
    const clock = this.clocks.get(kiosk)?.environment ?? {};
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...clock } });
    this.running.set(kiosk, child);
    const log = createWriteStream(path.join(this.plan.folder, `kiosk-${kiosk}.log`), { flags: 'a' });
    const words = keepWords(child, log);
    child.once('exit', (status, signal) => {
      if (this.running.get(kiosk) !== child) return;
      this.running.delete(kiosk);
      this.died.push(`kiosk ${kiosk} ended by itself (${status ?? signal}): ${words()}`);
    });
    const late = AbortSignal.timeout(READY_MS);
    const exited = once(child, 'exit').then(() => {
      if (!this.killed.has(child)) throw new Error(`kiosk ${kiosk} did not start: ${words()}`);
    });
    await Promise.race([once(child.stdout!, 'data', { signal: late }), exited]).catch((error: Error) => {
      throw late.aborted ? new Error(`kiosk ${kiosk} was not ready within ${READY_MS} ms: ${words()}`) : error;
    });
    exited.catch(() => undefined);
  }

  /** Like a power cut. */
  async kill(kiosk: KioskId): Promise<void> {
    const child = this.running.get(kiosk);
    if (child === undefined) return;
    this.running.delete(kiosk);
    this.killed.add(child);
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }

  /** Pauses or continues the process, if it is running. */
  signal(kiosk: KioskId, signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.running.get(kiosk)?.kill(signal);
  }

  /** @param seconds difference from the real time; ignored without libfaketime */
  async setClock(kiosk: KioskId, seconds: number): Promise<void> {
    await this.clocks.get(kiosk)?.jump(seconds);
  }

  async killAll(): Promise<void> {
    await Promise.all(this.all.map((kiosk) => this.kill(kiosk)));
  }

  async startAll(): Promise<void> {
    await Promise.all(this.all.map((kiosk) => this.start(kiosk)));
  }

  async site(): Promise<SiteFile> {
    return JSON.parse(await readFile(this.siteFile, 'utf8')) as SiteFile;
  }

  private get siteFolder(): string {
    return path.join(this.plan.folder, 'site');
  }

  private get siteFile(): string {
    return path.join(this.siteFolder, 'site.json');
  }

  private command(kiosk: KioskId): readonly string[] {
    const { programs, hosts } = this.plan;
    const program = path.join(programs, 'kiosk.js');
    const command = [process.execPath, program, String(kiosk), '--site', this.siteFile, '--data', this.data(kiosk), '--headless'];
    return hosts === null ? command : hosts.on(kiosk, command);
  }

  /** Gives every kiosk its address, and every event its `keep`. */
  private async completeSiteFile(): Promise<void> {
    const { hosts, kiosks } = this.plan;
    const site = await this.site();
    const ports = hosts === null ? await freePorts(kiosks.length) : kiosks.map(() => PORT);
    const placed = site.kiosks.map((kiosk, index) => ({
      ...kiosk,
      host: hosts === null ? kiosk.host : hosts.address(kiosk.id),
      port: ports[index]!,
    }));
    const events = site.events.map((event, index) => ({ ...event, keep: this.plan.events[index]?.keep }));
    await writeFile(this.siteFile, JSON.stringify({ ...site, events, kiosks: placed }));
  }
}

/** Saves a kiosk's output to a file, and returns the end of it. */
function keepWords(child: ChildProcess, log: WriteStream): () => string {
  const LETTERS = 2_000;
  let words = '';
  child.stderr!.setEncoding('utf8').on('data', (text: string) => {
    words = (words + text).slice(-LETTERS);
    log.write(text);
  });
  child.once('close', () => log.end());
  return () => words.trim();
}
