import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { withTimeout } from '../../main/lib/timeout';
import type { KioskId } from '../../shared/ballot';
import type { FakeClock } from '../harness/clock';
import { FORK_PATTERN } from '../harness/lyingDisk';
import { READY_PATTERN, type TestProcess } from '../harness/process';
import type { Site } from '../harness/site';
import type { SlowDisk } from '../harness/slowDisk';

/** The time limit for starting a kiosk. Starting needs no majority, because the kiosk only reads its journal and opens its socket. */
const START_TIMEOUT_MS = 90_000;
const TAIL_CHARS = 2_000;

/** Kills, pauses and restarts the kiosks of a site, and notices if one ends by itself. */
export class Kiosks {
  /** A message for each process that ended although no fault killed it, or that reported a forked log although no disk has lied. */
  readonly problems: string[] = [];
  private readonly running = new Map<KioskId, TestProcess>();

  /** `clocks` and `disks` are empty if this machine can't fake them. */
  constructor(
    readonly site: Site,
    readonly all: readonly KioskId[],
    private readonly clocks: ReadonlyMap<KioskId, FakeClock>,
    private readonly disks: ReadonlyMap<KioskId, SlowDisk>,
  ) {}

  /**
   * Starts a kiosk unless it is running. Resolves when the kiosk is ready, or when it exits without becoming ready.
   * @throws Error if the start takes too long
   */
  async start(kiosk: KioskId): Promise<void> {
    if (this.running.has(kiosk)) return;
    const child = this.site.launch(kiosk, {
      wrapper: this.disks.get(kiosk)?.commandPrefix ?? [],
      env: this.clocks.get(kiosk)?.environment ?? {},
    });
    this.running.set(kiosk, child);
    void child.waitForLine(FORK_PATTERN).then((line) => {
      if (line !== null) this.problems.push(`kiosk ${kiosk} raised a false alarm: ${line}`);
    });
    void child.ended.then((status) => {
      appendFileSync(path.join(this.site.folder, `kiosk-${kiosk}.log`), child.stderr);
      if (this.running.get(kiosk) !== child) return;
      this.running.delete(kiosk);
      this.problems.push(`kiosk ${kiosk} ended by itself (${status}): ${child.stderr.slice(-TAIL_CHARS).trim()}`);
    });
    await withTimeout(child.waitForLine(READY_PATTERN), START_TIMEOUT_MS, `the start of kiosk ${kiosk}`);
  }

  async kill(kiosk: KioskId): Promise<void> {
    const victim = this.running.get(kiosk);
    this.running.delete(kiosk);
    await victim?.end();
  }

  signal(kiosk: KioskId, signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.running.get(kiosk)?.signal(signal);
  }

  /** @param seconds the offset from the real time */
  async setClock(kiosk: KioskId, seconds: number): Promise<void> {
    await this.clocks.get(kiosk)?.setOffset(seconds);
  }

  async setSyncDelay(kiosk: KioskId, ms: number): Promise<void> {
    await this.disks.get(kiosk)?.setDelay(ms);
  }

  async killAll(): Promise<void> {
    await Promise.all(this.all.map((kiosk) => this.kill(kiosk)));
  }

  async startAll(): Promise<void> {
    await Promise.all(this.all.map((kiosk) => this.start(kiosk)));
  }
}
