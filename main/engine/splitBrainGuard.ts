import type { Incarnation, KioskId } from '../../shared/ballot';
import { isClearlyAfter, isPossibleTime } from '../../shared/clocks';
import { formatClockTime } from '../../shared/domain/day';
import type { FenceKind } from '../../shared/domain/fences';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import type { JournalRecord } from '../log/journal';
import type { LogStatus } from '../log/messages';
import { commandsIn } from '../log/values';
import type { Identity, Millis } from '../paxos';
import type { EngineDeps } from './effects';
import type { Fences } from './fences';
import { haveLogsDiverged, type LocalLog, MIN_SELLING_MS, OTHER_LOG_TTL_MS, OtherLogs } from './otherLogs';

/** If a disk write takes longer than this, the kiosk stops selling and reports the problem until the write completes. */
export const DISK_STALL_MS = 800;
/** The minimum interval between routine checks of whether this kiosk may sell. A new handshake or fence triggers a check at once. */
const REEVALUATE_INTERVAL_MS = 100;

/**
 * Decides whether this kiosk may sell. It must not sell while any of these holds:
 * - The site is selling from a different log (see `OtherLogs`).
 * - The members disagree on the application's state.
 * - No clock shows a possible time.
 * - The disk is not responding.
 * - A `blocker` event has given a reason not to sell.
 *
 * All times are on the monotonic clock, except `lastCommandAt` and `ownCommandAt`.
 */
export class SplitBrainGuard {
  /** Why this kiosk must not sell, apart from network problems; null if there is no reason. The engine also sets it if the kiosk fails. */
  problem: LocalizedMessage | null = null;
  /** The time of the newest command found at startup, in ms since 1970; null if unknown. */
  ownCommandAt: number | null;
  /** When the newest command that a peer reported in a handshake was made; null if there is none. */
  private peerCommandAt: Millis | null = null;
  private readonly otherLogs = new OtherLogs();
  /** Whether the replica is suspended, because the site sells from another log. */
  private isSuspended = false;
  /**
   * If a diverged log had suspended the kiosk before it restarted, it stays suspended until this time. The delay gives the kiosks with the
   * other log a chance to reconnect.
   */
  private suspendedUntil: Millis = 0;
  private onlineAt: Millis = 0;
  private evaluatedAt: Millis = 0;
  private isLeaving = false;
  private blocker: LocalizedMessage | null = null;
  /** When the site started selling from this log; null if it has not been seen selling since startup, system sleep or a recovery. */
  private sellingSince: Millis | null = null;
  /**
   * When this kiosk first saw each recovery, keyed by the recovered incarnation. The recovery can't have happened later than this, even if
   * its own timestamp, which comes from a wall clock, says so.
   */
  private readonly seenAt = new Map<Incarnation, Millis>();

  constructor(
    private readonly deps: EngineDeps,
    private readonly fences: Fences,
    journal: readonly JournalRecord[],
  ) {
    this.ownCommandAt = findLastCommandTime(journal);
  }

  /** The time of the newest command found at startup or reported in a peer's handshake, in ms since 1970; null if unknown. */
  get lastCommandAt(): number | null {
    const { replica, now } = this.deps;
    return findLatest(
      this.ownCommandAt,
      this.peerCommandAt === null ? null : Math.round(replica.clusterTime - (now() - this.peerCommandAt)),
    );
  }

  /** Whether this kiosk may sell from its reserve, which requires that it has no `problem` and no fence. */
  get maySellOffline(): boolean {
    return this.problem === null && !this.fences.isFenced;
  }

  /** Makes the initial decision on whether this kiosk may sell. Call it before the replica's first step. */
  start(): void {
    const now = this.deps.now();
    this.onlineAt = now;
    if (this.fences.reasonFor('other_log') !== null) this.suspendedUntil = now + OTHER_LOG_TTL_MS;
    this.reevaluate();
  }

  /** Returns the status of this kiosk's log, which is sent to peers in the handshake. */
  logStatus(now: Millis): LogStatus {
    const { generation, recovery, members } = this.deps.replica.view(now);
    const { sellingSince, lastCommandAt, recoveries } = this.buildLocalLog(now);
    return {
      generation,
      recovery,
      openMs: sellingSince === null ? null : now - sellingSince,
      soldMs: lastCommandAt === null ? null : now - lastCommandAt,
      ...(this.deps.progress.isOnline && !this.isSuspended ? { sellingWith: members.map(({ node }) => node) } : {}),
      recoveries: recoveries.map(({ incarnation, at }) => ({ incarnation, ms: now - at })),
    };
  }

  onSelling(): void {
    this.sellingSince ??= this.deps.now();
  }

  /**
   * Resets `sellingSince`, the time at which the site started selling. After a system sleep or a recovery, this kiosk does not know whether
   * the site is selling until it reaches a leader again.
   */
  resetSellingSince(): void {
    this.sellingSince = null;
  }

  setBlocker(reason: LocalizedMessage | null): void {
    this.blocker = reason;
    this.reevaluate();
  }

  /** Stops re-evaluating whether this kiosk may sell, because it is shutting down. */
  onLeave(): void {
    this.isLeaving = true;
  }

  /** Updates `sellingSince` and `lastCommandAt` from a linked peer's handshake. The peer has the same log, and may have seen more of it. */
  onLinked({ generation, openMs, soldMs }: LogStatus): void {
    const { replica, now } = this.deps;
    if (generation !== replica.view(now()).generation) return;
    if (openMs !== null && this.problem === null && !this.isSuspended)
      this.sellingSince = Math.min(this.sellingSince ?? Number.POSITIVE_INFINITY, now() - openMs);
    if (soldMs !== null) this.peerCommandAt = findLatest(this.peerCommandAt, now() - soldMs);
  }

  /** Records a peer's log status from a handshake, if its log has diverged from ours. */
  onPeerLogStatus(from: Identity, status: LogStatus): void {
    const now = this.deps.now();
    if (!haveLogsDiverged(status, this.logStatus(now))) return;
    this.otherLogs.record(from.node, status, now);
    this.reevaluate();
  }

  tick(): void {
    if (this.deps.now() - this.evaluatedAt >= REEVALUATE_INTERVAL_MS) this.reevaluate();
  }

  /** Updates `problem`, raises fences as needed, and suspends or resumes the replica. */
  reevaluate(): void {
    if (this.isLeaving) return;
    const { config, replica, enqueueInput, emit } = this.deps;
    const { node: kiosk } = config.self;
    const now = this.deps.now();
    const previousProblem = this.problem;
    const localLog = this.buildLocalLog(now);
    const { disputedBy, diskDelayMs, lacksTime, members } = replica.view(now);
    const { isOnline } = this.deps.progress;
    const formatClock = () => formatClockTime(config.clock(), (this.deps.tickets().venueSettings ?? config.venueSettings).timeZone);
    this.evaluatedAt = now;
    if (isOnline) this.onlineAt = now;
    const otherLogReason =
      this.findSavedSuspensionReason(members.length === 1 && this.deps.tickets().isMember(config.self.incarnation)) ??
      this.otherLogs.findReasonToStop(localLog, now);
    const newerLogReason = this.raiseFence('newer_generation', isOnline ? null : this.otherLogs.findNewerLog(localLog, now));
    this.problem =
      this.raiseFence('other_log', otherLogReason) ??
      // If the members' states differ and neither side has a majority, nobody knows whose is right, so even offline sales stop.
      this.raiseFence('states_differ', disputedBy.length > 0 ? localized('states_differ', kiosk, disputedBy) : null) ??
      this.blocker ??
      (lacksTime ? localized('not_valid_now', kiosk, formatClock()) : null) ??
      (diskDelayMs > DISK_STALL_MS ? localized('disk_silent', config.dataFolder) : null) ??
      (now - this.onlineAt > OTHER_LOG_TTL_MS ? newerLogReason : null);
    if (otherLogReason !== null) this.sellingSince = null;
    if (this.isSuspended !== (otherLogReason !== null)) {
      this.isSuspended = otherLogReason !== null;
      enqueueInput({ type: 'suspend', on: this.isSuspended });
    }
    if ((previousProblem === null) === (this.problem === null)) return;
    emit({ type: 'log', line: `kiosk ${kiosk} ${this.problem === null ? 'may sell again' : `sells nothing: ${toEnglish(this.problem)}`}` });
  }

  /** Raises a fence if there is a reason. Returns that reason once the fence is durable, and otherwise null. */
  private raiseFence(kind: FenceKind, reason: LocalizedMessage | null): LocalizedMessage | null {
    if (reason === null) return null;
    this.fences.raise(kind, { reason });
    return this.fences.reasonFor(kind) === null ? null : reason;
  }

  /**
   * Returns the saved reason why this kiosk was suspended for a diverged log, or null if that reason has expired.
   *
   * The reason normally expires at `suspendedUntil`. For a recovered kiosk that is the only member, the reason lasts until the kiosk
   * rejoins the site. Such a kiosk is a majority by itself, so it would otherwise resume selling whenever its network failed. The reason
   * also ends if the kiosks that reported the other log are marked as stolen.
   */
  private findSavedSuspensionReason(isOnlyMember: boolean): LocalizedMessage | null {
    const reason = this.fences.reasonFor('other_log');
    if (reason === null) return null;
    const reporters = [reason.values[0] as KioskId | KioskId[]].flat();
    if (reporters.every((kiosk) => this.deps.config.keyring.trustLevel(kiosk) === 'stolen')) return null;
    const isFinal = isOnlyMember && reason.code !== 'older_generation';
    return isFinal || this.deps.now() < this.suspendedUntil ? reason : null;
  }

  private buildLocalLog(now: Millis): LocalLog {
    const { config, tickets, replica } = this.deps;
    const { ownCommandAt } = this;
    const { clusterTime } = replica;
    const { memberships } = tickets();
    // The wall clock can be changed at any time, so times are converted to the monotonic clock before they are compared.
    const toMonotonic = (at: number) => now - Math.max(0, clusterTime - at);
    // Without the time, or with a command that is dated in the future, the command's age is unknown. It must not look like a new one.
    const isAgeKnown = ownCommandAt !== null && !isClearlyAfter(ownCommandAt, clusterTime) && !replica.view(now).lacksTime;
    const recoveredAt = (incarnation: Incarnation, at: number) => {
      const seenAt = this.seenAt.get(incarnation) ?? now;
      this.seenAt.set(incarnation, seenAt);
      return Math.min(seenAt, toMonotonic(at));
    };
    return {
      kiosk: config.self.node,
      sellingSince: this.sellingSince,
      lastCommandAt: findLatest(isAgeKnown ? toMonotonic(ownCommandAt) : null, this.peerCommandAt),
      recoveries: memberships.flatMap(({ kind, members, at = 0 }, index) => {
        if (kind !== 'recovery') return [];
        const { incarnation } = members[0]!;
        return [{ incarnation, at: recoveredAt(incarnation, at), before: memberships[index - 1]!.members.map(({ node }) => node) }];
      }),
    };
  }
}

/**
 * Returns the timestamp for a new recovery, which is normally `now`. If the wall clock is behind `lastCommandAt`, the time of the last
 * known command, it returns a time shortly after that command instead, unless no clock can show that. All times are in ms since 1970.
 */
export function chooseRecoveryTime(lastCommandAt: number | null, now: number): number {
  return lastCommandAt === null || lastCommandAt < now || !isPossibleTime(lastCommandAt) ? now : lastCommandAt + MIN_SELLING_MS;
}

function findLatest(a: number | null, b: number | null): number | null {
  return a === null || b === null ? (a ?? b) : Math.max(a, b);
}

/** Returns the time of the newest command in the journal; null if there is none since the last snapshot. */
function findLastCommandTime(records: readonly JournalRecord[]): number | null {
  for (const record of records.toReversed()) {
    const command = record.t === 'accept' || record.t === 'learn' ? commandsIn(record.value).at(-1) : undefined;
    if (command !== undefined) return command.at;
  }
  return null;
}
