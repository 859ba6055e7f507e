import type { Incarnation, KioskId } from '../../shared/ballot';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import type { Engine } from '../engine';
import type { History } from '../history/history';
import type { JournalRecord } from '../log/journal';
import type { LogStatus } from '../log/messages';
import { commandsIn } from '../log/values';
import { isOtherLog } from '../mesh/linkRefusal';
import type { Identity } from '../paxos';
import type { FenceKind } from '../storage';
import type { Fences } from './fences';
import { OtherLogs, type OwnLog } from './otherLogs';
import { DISK_SILENT_MS, HELD_BACK_MS, JUST_OPENED_MS } from './timing';

export interface SplitBrainGuardDeps {
  readonly kiosk: KioskId;
  readonly dataFolder: string;
  readonly engine: Pick<Engine, 'view' | 'tickets' | 'fencedFrom'>;
  readonly history: Pick<History, 'lastSoldAt'>;
  readonly fences: Fences;
  /** False once this kiosk has failed or is shutting down. */
  readonly isRunning: () => boolean;
  /** Tells the replica to stop taking part because of another log, or to take part again. */
  readonly holdBack: (on: boolean) => void;
  readonly log: (line: string) => void;
}

/**
 * Decides whether this kiosk may sell. It may not while the site sells from another log, while the members' states differ, or while
 * its disk doesn't answer.
 */
export class SplitBrainGuard {
  private readonly otherLogs = new OtherLogs(() => performance.now());
  private why: LocalizedMessage | null = null;
  private holdsBack = false;
  /** A kiosk that was holding back when its last run ended goes on until this time, as if it had just heard of the other log. */
  private holdsBackUntil = 0;
  /** When a leader was last reached. */
  private soldUntil = performance.now();
  /** Since when the site sells from this log; null if not since the start or the last recovery. */
  private openSince: number | null = null;
  /** When the site last sold from this log before this run, by the wall clock. */
  private soldAt: number | null;
  /** When each recovery was first seen here: it is no younger, whatever the wall clock says. */
  private readonly seen = new Map<Incarnation, number>();

  constructor(
    private readonly deps: SplitBrainGuardDeps,
    journal: readonly JournalRecord[],
  ) {
    this.soldAt = lastSoldAt(journal);
  }

  /** Must finish before other kiosks hear of this log. */
  async open(): Promise<void> {
    if (this.deps.fences.reasonFor('other_log') !== null) this.holdsBackUntil = performance.now() + HELD_BACK_MS;
    this.tick();
    this.soldAt ??= await this.deps.history.lastSoldAt();
  }

  /** Why this kiosk sells nothing, apart from the network; null if it may sell. */
  get obstacle(): LocalizedMessage | null {
    return this.why;
  }

  /** What this kiosk tells others about its log. */
  get logStatus(): LogStatus {
    const { generation, recovery } = this.deps.engine.view(performance.now());
    const { openSince, soldAt, recoveries } = this.own;
    const age = (since: number) => performance.now() - since;
    return {
      generation,
      recovery,
      openMs: openSince === null ? null : age(openSince),
      soldMs: soldAt === null ? null : age(soldAt),
      recoveries: recoveries.map(({ incarnation, at }) => ({ incarnation, ms: age(at) })),
    };
  }

  /** When a recovery of now takes place. */
  get recoveryAt(): number {
    return recoveryAfter(this.soldAt);
  }

  /** The site sells from this log. */
  opened(): void {
    this.openSince ??= performance.now();
  }

  /** The machine slept, or a new generation begins. Whether the site sells is unknown until a leader is reached. */
  interrupted(): void {
    this.openSince = null;
  }

  /** A linked kiosk may know better when their common log was in use. */
  onLinked({ generation, openMs, soldMs }: LogStatus): void {
    if (generation !== this.deps.engine.view(performance.now()).generation) return;
    if (openMs !== null && this.why === null && !this.holdsBack)
      this.openSince = Math.min(this.openSince ?? Number.POSITIVE_INFINITY, performance.now() - openMs);
    if (soldMs !== null) this.soldAt = Math.max(this.soldAt ?? 0, Date.now() - soldMs);
  }

  /** An unlinked kiosk says which log it has. Removed kiosks are ignored, unless a recovery gave them up. */
  onStatus(from: Identity, status: LogStatus): void {
    const gaveUp = this.own.recoveries.some(({ before }) => before.includes(from.kiosk));
    if ((this.deps.engine.fencedFrom(from) !== null && !gaveUp) || !isOtherLog(status, this.logStatus)) return;
    this.otherLogs.hear(from.kiosk, status);
    // Later, because the mesh or the replica is busy now.
    setImmediate(() => this.tick());
  }

  /** Decides again. Called regularly. */
  tick(): void {
    const { kiosk, dataFolder, engine, isRunning, holdBack, log } = this.deps;
    if (!isRunning()) return;
    const before = this.why;
    const { disputedBy, canPropose, diskMs, members } = engine.view(performance.now());
    if (canPropose) this.soldUntil = performance.now();
    const other = this.rememberedOtherLog(members.length) ?? this.otherLogs.holdsBack(this.own);
    const successor = this.fence('newer_generation', canPropose ? null : this.otherLogs.successor(this.own));
    this.why =
      this.fence('other_log', other) ??
      this.fence('states_differ', disputedBy.length > 0 ? localized('states_differ', kiosk, disputedBy) : null) ??
      (diskMs > DISK_SILENT_MS ? localized('disk_silent', dataFolder) : null) ??
      (performance.now() - this.soldUntil > HELD_BACK_MS ? successor : null);
    if (other !== null) this.openSince = null;
    if (this.holdsBack !== (other !== null)) {
      this.holdsBack = other !== null;
      holdBack(this.holdsBack);
    }
    if ((before === null) === (this.why === null)) return;
    log(`kiosk ${kiosk} ${this.why === null ? 'may sell again' : `sells nothing: ${toEnglish(this.why)}`}`);
  }

  /** Raises a fence if there is a reason. @returns the reason once the fence is durable, and otherwise null */
  private fence(kind: FenceKind, reason: LocalizedMessage | null): LocalizedMessage | null {
    if (reason === null) return null;
    const { fences } = this.deps;
    fences.raise(kind, { reason });
    return fences.reasonFor(kind) === null ? null : reason;
  }

  /**
   * Why this kiosk holds back even if it does not hear the other log. A kiosk whose own recovery was a mistake, and which is its own
   * majority, would sell again whenever its network fails. So it holds back until it rejoins.
   */
  private rememberedOtherLog(members: number): LocalizedMessage | null {
    const reason = this.deps.fences.reasonFor('other_log');
    const isFinal = members === 1 && reason?.code !== 'older_generation';
    return isFinal || performance.now() < this.holdsBackUntil ? reason : null;
  }

  private get own(): OwnLog {
    const { memberships } = this.deps.engine.tickets;
    // Converts to the monotonic clock, since the wall clock may be changed.
    const passed = (at: number) => performance.now() - Math.max(0, Date.now() - at);
    const recoveredAt = (incarnation: Incarnation, at: number) => {
      const seen = this.seen.get(incarnation) ?? performance.now();
      this.seen.set(incarnation, seen);
      return Math.min(seen, passed(at));
    };
    return {
      kiosk: this.deps.kiosk,
      openSince: this.openSince,
      soldAt: this.soldAt === null ? null : passed(this.soldAt),
      recoveries: memberships.flatMap(({ kind, members, at = 0 }, index) => {
        if (kind !== 'recovery') return [];
        const { incarnation } = members[0]!;
        return [{ incarnation, at: recoveredAt(incarnation, at), before: memberships[index - 1]!.members.map(({ kiosk }) => kiosk) }];
      }),
    };
  }
}

/** The time to record for a recovery made now. If the wall clock is slow, it is still later than the last known sale. */
export function recoveryAfter(soldAt: number | null): number {
  const now = Date.now();
  return soldAt === null || soldAt < now ? now : soldAt + JUST_OPENED_MS;
}

/** Time of the newest command in the journal; null if there is none since the last snapshot. */
function lastSoldAt(records: readonly JournalRecord[]): number | null {
  for (const record of records.toReversed()) {
    const command = record.t === 'accept' || record.t === 'learn' ? commandsIn(record.value).at(-1) : undefined;
    if (command !== undefined) return command.at;
  }
  return null;
}
