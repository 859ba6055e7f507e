import { setTimeout as sleep } from 'node:timers/promises';
import type { KioskId } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import type { Hosts } from '../harness/hosts';
import { HANGS } from '../harness/slowDisk';
import type { Kiosks } from './kiosks';
import type { Operator } from './operator';
import { type Direction, describeFault, type Fault, type FaultKind, findQueue, type PlannedFault, type Target } from './plan';
import { now, type Requester } from './requester';
import type { SmallDisk } from './sandbox';

const DIRECTIONS: readonly Direction[] = ['in', 'out'];
/** The tc settings for a link so slow that messages queue up, as on bad Wi-Fi. Packets that wait longer than `latency` are lost. */
const SLOW_LINK = 'tbf rate 256kbit burst 4kb latency 400ms';

type Heal = () => Promise<void>;

interface NemesisDeps {
  readonly kiosks: Kiosks;
  readonly operator: Operator;
  readonly requester: Requester;
  readonly hosts: Hosts | null;
  readonly disk: SmallDisk | null;
}

/** Injects faults into a running site, and undoes them. */
export class Nemesis {
  /** The number of injected faults of each kind. */
  readonly faultCounts = new Map<FaultKind, number>();
  /** A message for each fault that could not be injected or undone. */
  readonly problems: string[] = [];
  private readonly slowKiosks = new Set<KioskId>();
  private readonly queues = new Map<string, Promise<void>>();

  constructor(private readonly deps: NemesisDeps) {}

  async run(plan: readonly PlannedFault[]): Promise<void> {
    const startedAt = now();
    await Promise.all(
      plan.map(async (planned) => {
        await sleep(Math.max(0, planned.at - (now() - startedAt)));
        const isOverdue = () => now() - startedAt > planned.at + planned.lastsMs;
        await this.enqueue(planned, isOverdue);
      }),
    );
    await this.deps.operator.waitUntilIdle();
  }

  /**
   * Starts a fault only after the previous one in its queue has been undone, which can be late on a busy machine. The new fault is skipped
   * if it is overdue when its turn comes.
   */
  private enqueue(planned: PlannedFault, isOverdue: () => boolean): Promise<void> {
    const name = findQueue(planned.fault);
    if (name === null) return this.execute(planned);
    const done = Promise.resolve(this.queues.get(name)).then(() => (isOverdue() ? undefined : this.execute(planned)));
    this.queues.set(name, done);
    return done;
  }

  private execute({ fault, lastsMs }: PlannedFault): Promise<void> {
    return this.withFault(fault, () => sleep(lastsMs));
  }

  /** Injects a fault, runs `action`, and then undoes the fault. Errors are added to `problems`. */
  async withFault(fault: Fault, action: () => Promise<unknown>): Promise<void> {
    const start = now();
    try {
      const heal = await this.inject(fault);
      if (heal === null) return;
      this.faultCounts.set(fault.kind, (this.faultCounts.get(fault.kind) ?? 0) + 1);
      await action().finally(heal);
    } catch (error) {
      this.problems.push(`${describeFault(fault)}: ${(error as Error).message}`);
    } finally {
      this.deps.requester.record({ type: 'fault', what: describeFault(fault), start, end: now() });
    }
  }

  /** Injects a fault. Returns a function that undoes it, or null if the fault is not possible now. */
  private async inject(fault: Fault): Promise<Heal | null> {
    const { kiosks, operator } = this.deps;
    switch (fault.kind) {
      case 'kill': {
        const kiosk = await this.resolve(fault.target);
        await kiosks.kill(kiosk);
        return () => kiosks.start(kiosk);
      }
      case 'blackout':
        await kiosks.killAll();
        return () => kiosks.startAll();
      case 'pause': {
        const kiosk = await this.resolve(fault.target);
        kiosks.signal(kiosk, 'SIGSTOP');
        return async () => kiosks.signal(kiosk, 'SIGCONT');
      }
      case 'clock':
        return this.setAt(fault.targets, fault.seconds, (kiosk, seconds) => kiosks.setClock(kiosk, seconds));
      case 'hung-disk':
      case 'slow-disk':
        return this.setAt(fault.targets, 'syncMs' in fault ? fault.syncMs : HANGS, (kiosk, ms) => kiosks.setSyncDelay(kiosk, ms));
      case 'full-disk':
        return this.fillDisk();
      case 'members':
        return operator.tryStartChange() ? async () => {} : null;
      case 'isolate':
        // The site always has three members or more, so a single kiosk is a minority.
        return this.isolate([await this.resolve(fault.target)], DIRECTIONS);
      case 'cut-off':
        return this.isolate(fault.side, fault.directions);
      case 'split':
        return this.cut(fault.side, DIRECTIONS);
      case 'one-way': {
        const kiosk = await this.resolve(fault.target);
        const others = fault.others.filter((other) => other !== kiosk);
        if (others.length === 0) return null;
        return this.drop(kiosk, others, fault.direction);
      }
      case 'loss':
        return this.hosts.drop(await this.resolve(fault.target), `INPUT -m statistic --mode random --probability ${fault.share}`);
      case 'slow': {
        const kiosk = await this.resolve(fault.target);
        // Skip the fault if the link is slow already. The link recovers when the earlier fault ends.
        if (this.slowKiosks.has(kiosk)) return null;
        this.slowKiosks.add(kiosk);
        await this.hosts.run(kiosk, `tc qdisc add dev cable${kiosk} root ${SLOW_LINK}`);
        return () => this.hosts.run(kiosk, `tc qdisc del dev cable${kiosk} root`).then(() => void this.slowKiosks.delete(kiosk));
      }
    }
  }

  /** Sets a value at each target. Healing sets it to 0. */
  private async setAt(targets: readonly Target[], value: number, set: (kiosk: KioskId, value: number) => Promise<void>): Promise<Heal> {
    const kiosks = new Set(await Promise.all(targets.map((target) => this.resolve(target))));
    const setAll = async (to: number) => {
      for (const kiosk of kiosks) await set(kiosk, to);
    };
    await setAll(value);
    return () => setAll(0);
  }

  /** Makes a kiosk drop the packets from these peers, or to them. */
  private drop(kiosk: KioskId, peers: readonly KioskId[], direction: Direction): Promise<Heal> {
    const addresses = peers.map((peer) => this.hosts.address(peer)).join(',');
    return this.hosts.drop(kiosk, `${direction === 'in' ? 'INPUT -s' : 'OUTPUT -d'} ${addresses}`);
  }

  private async cut(side: readonly KioskId[], directions: readonly Direction[]): Promise<Heal> {
    const others = this.deps.kiosks.all.filter((kiosk) => !side.includes(kiosk));
    const heals: Heal[] = [];
    for (const kiosk of side) for (const direction of directions) heals.push(await this.drop(kiosk, others, direction));
    return async () => {
      for (const heal of heals) await heal();
    };
  }

  /** Cuts off a minority, and records the interval so that the checker can verify that the minority sold nothing. */
  private async isolate(kiosks: readonly KioskId[], directions: readonly Direction[]): Promise<Heal> {
    const heal = await this.cut(kiosks, directions);
    const start = now();
    return async () => {
      this.deps.requester.record({ type: 'isolation', kiosks, hears: !directions.includes('in'), start, end: now() });
      await heal();
    };
  }

  private async fillDisk(): Promise<Heal> {
    const { kiosks, operator, disk } = this.deps;
    invariant(disk !== null, 'a full disk is planned, but there is no small disk');
    await disk.fill();
    return async () => {
      const status = await operator.status(disk.kiosk);
      await disk.free();
      if (status?.role !== 'faulty') return;
      // Do what the kiosk's error message tells the operator: free some space, then restart it.
      await kiosks.kill(disk.kiosk);
      await kiosks.start(disk.kiosk);
    };
  }

  private async resolve(target: Target): Promise<KioskId> {
    if (target !== 'leader') return target;
    return (await this.deps.operator.findLeader()) ?? this.deps.kiosks.all[0]!;
  }

  private get hosts(): Hosts {
    invariant(this.deps.hosts !== null, 'a network fault is planned, but there are no hosts');
    return this.deps.hosts;
  }
}
