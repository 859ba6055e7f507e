import { setTimeout as pause } from 'node:timers/promises';
import type { KioskId } from '../../shared/ballot';
import type { Hosts } from '../harness/hosts';
import type { SmallDisk } from './disk';
import type { Kiosks } from './kiosks';
import type { Operator } from './operator';
import { type Direction, describeFault, type Fault, type FaultKind, type PlannedFault, type Target } from './plan';
import { now, type Requester } from './requester';

const DIRECTIONS: readonly Direction[] = ['in', 'out'];
/** The tc settings for a link so slow that messages queue up, as on bad Wi-Fi. Packets that wait longer than `latency` are lost. */
const SLOW_LINK = 'tbf rate 256kbit burst 4kb latency 400ms';

/** These faults must not overlap: a kiosk with a full disk can't start, and one that is not running can't be paused. */
const PROCESS_FAULTS: ReadonlySet<FaultKind> = new Set(['kill', 'blackout', 'pause', 'clock', 'full-disk']);

type Heal = () => Promise<void>;

export interface NemesisDeps {
  readonly kiosks: Kiosks;
  readonly operator: Operator;
  readonly requester: Requester;
  readonly hosts: Hosts | null;
  readonly disk: SmallDisk | null;
}

export class Nemesis {
  /** The number of injected faults of each kind. */
  readonly done = new Map<FaultKind, number>();
  /** A message for each fault that could not be injected or undone. */
  readonly problems: string[] = [];
  private readonly slowKiosks = new Set<KioskId>();
  private queue: Promise<void> = Promise.resolve();

  constructor(private readonly deps: NemesisDeps) {}

  async run(plan: readonly PlannedFault[]): Promise<void> {
    const startedAt = now();
    await Promise.all(
      plan.map(async (planned) => {
        await pause(Math.max(0, planned.at - (now() - startedAt)));
        const isOverdue = () => now() - startedAt > planned.at + planned.lastsMs;
        await (PROCESS_FAULTS.has(planned.fault.kind) ? this.enqueue(planned, isOverdue) : this.execute(planned));
      }),
    );
    await this.deps.operator.waitUntilIdle();
  }

  /**
   * Queues a fault so that it starts only after the previous queued fault has been undone, which can be late on a busy machine. The new
   * fault is skipped if it is overdue when its turn comes.
   */
  private enqueue(planned: PlannedFault, isOverdue: () => boolean): Promise<void> {
    this.queue = this.queue.then(() => (isOverdue() ? undefined : this.execute(planned)));
    return this.queue;
  }

  private execute({ fault, lastsMs }: PlannedFault): Promise<void> {
    return this.withFault(fault, () => pause(lastsMs));
  }

  /** Injects a fault, runs `action`, and then undoes the fault. Errors are added to `problems`. */
  async withFault(fault: Fault, action: () => Promise<unknown>): Promise<void> {
    const start = now();
    try {
      const heal = await this.inject(fault);
      if (heal === null) return;
      this.done.set(fault.kind, (this.done.get(fault.kind) ?? 0) + 1);
      await action().finally(heal);
    } catch (error) {
      this.problems.push(`${describeFault(fault)}: ${(error as Error).message}`);
    } finally {
      this.deps.requester.record({ type: 'fault', what: describeFault(fault), start, end: now() });
    }
  }

  /** Injects a fault. Returns a function that undoes it, or null if the fault is not possible now. */
  private async inject(fault: Fault): Promise<Heal | null> {
    const { kiosks, operator, disk } = this.deps;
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
      case 'clock': {
        const kiosk = await this.resolve(fault.target);
        await kiosks.setClock(kiosk, fault.seconds);
        return async () => kiosks.setClock(kiosk, 0);
      }
      case 'full-disk':
        return disk === null ? null : this.fillDisk(disk);
      case 'members':
        return operator.tryStartChange() ? async () => {} : null;
      case 'isolate':
      case 'split':
      case 'cut-off':
      case 'one-way':
      case 'loss':
      case 'slow':
        return this.deps.hosts === null ? null : this.injectNetworkFault(fault, this.deps.hosts);
    }
  }

  private async injectNetworkFault(
    fault: Extract<Fault, { kind: 'isolate' | 'split' | 'cut-off' | 'one-way' | 'loss' | 'slow' }>,
    hosts: Hosts,
  ): Promise<Heal | null> {
    switch (fault.kind) {
      case 'isolate':
        // The site always has three members or more, so a single kiosk is a minority.
        return this.isolate([await this.resolve(fault.target)], DIRECTIONS, hosts);
      case 'cut-off':
        return this.isolate(fault.side, fault.directions, hosts);
      case 'split':
        return this.cut(fault.side, DIRECTIONS, hosts);
      case 'one-way': {
        const kiosk = await this.resolve(fault.target);
        const others = fault.others.filter((other) => other !== kiosk);
        if (others.length === 0) return null;
        return hosts.drop(kiosk, matchPackets(others, fault.direction, hosts));
      }
      case 'loss':
        return hosts.drop(await this.resolve(fault.target), `INPUT -m statistic --mode random --probability ${fault.share}`);
      case 'slow': {
        const kiosk = await this.resolve(fault.target);
        // Skip the fault if the link is slow already. The link recovers when the earlier fault ends.
        if (this.slowKiosks.has(kiosk)) return null;
        this.slowKiosks.add(kiosk);
        await hosts.run(kiosk, `tc qdisc add dev cable${kiosk} root ${SLOW_LINK}`);
        return () => hosts.run(kiosk, `tc qdisc del dev cable${kiosk} root`).then(() => void this.slowKiosks.delete(kiosk));
      }
    }
  }

  private async cut(side: readonly KioskId[], directions: readonly Direction[], hosts: Hosts): Promise<Heal> {
    const heals: Heal[] = [];
    for (const kiosk of side)
      for (const direction of directions) heals.push(await hosts.drop(kiosk, matchPackets(this.otherKiosks(side), direction, hosts)));
    return async () => {
      for (const heal of heals) await heal();
    };
  }

  /** Cuts off a minority, and records the interval so that the checker can verify that the minority sold nothing. */
  private async isolate(kiosks: readonly KioskId[], directions: readonly Direction[], hosts: Hosts): Promise<Heal> {
    const heal = await this.cut(kiosks, directions, hosts);
    const start = now();
    return async () => {
      this.deps.requester.record({ type: 'isolation', kiosks, hears: !directions.includes('in'), start, end: now() });
      await heal();
    };
  }

  private async fillDisk(disk: SmallDisk): Promise<Heal> {
    const { kiosks, operator } = this.deps;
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

  private otherKiosks(kiosks: readonly KioskId[]): readonly KioskId[] {
    return this.deps.kiosks.all.filter((kiosk) => !kiosks.includes(kiosk));
  }
}

/** Returns the iptables rule that matches the packets from these peers, or to them. */
function matchPackets(peers: readonly KioskId[], direction: Direction, hosts: Hosts): string {
  return `${direction === 'in' ? 'INPUT -s' : 'OUTPUT -d'} ${peers.map((peer) => hosts.address(peer)).join(',')}`;
}
