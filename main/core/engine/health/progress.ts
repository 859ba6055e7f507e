import { isSameBallot, type Slot } from '../../../../shared/ballot';
import { type Millis, type Replica, STALL_MS } from '../../../paxos';
import type { Shop } from '../../formats/values';
import { LoadMonitor } from './loadMonitor';

/** The limit while the leader's majority needs a disk that is slow but within STALL_MS. It leaves just enough time to serve offline. */
const SLOW_STALL_MS: Millis = 1_400;
/** The log is also stalled if a kiosk's own command has waited for TRICKLE_MS, and fewer than TRICKLE_COMMANDS were committed meanwhile. */
const TRICKLE_MS: Millis = 1_300;
const TRICKLE_COMMANDS = 64;
/** A majority that was too slow counts as such for this long, unless it becomes fast. Near the limit, the verdict would otherwise flicker. */
const TOO_SLOW_MEMORY_MS: Millis = 5_000;

/** A kiosk is cut off once it has had no leader for this long. Its links open sooner after a restart. */
export const CUT_OFF_MS: Millis = 3_000;

/** A moment, as a reading of `Health.runningMs` and of `ProgressMonitor.committedCount`. */
export interface Mark {
  readonly at: Millis;
  readonly committedCount: number;
}

/**
 * Decides whether the log makes progress, as far as this kiosk can see. Heartbeats can't tell: a peer may answer every ping and never vote.
 *
 * The kiosk waits for the log while it has no route to a leader, and while a slot or one of its own commands is uncommitted. The log is
 * stalled if meanwhile it commits nothing, or only a trickle. Everybody's commands count, so a long queue is not a stall. Safety never
 * depends on `isStalled`.
 */
export class ProgressMonitor {
  /** Whether a new command can't be expected to commit in time. */
  isStalled = false;
  /** How many commands have been committed since this kiosk started. */
  committedCount = 0;
  /** Since when this kiosk has waited without seeing a commit, as a reading of `Health.runningMs`. Null while it does not wait. */
  private waitingSince: Millis | null = null;
  /** Since when this kiosk has had no route to a leader. Null while it has one. */
  private leaderlessSince: Millis | null = null;
  /** When the leader last reported that its majority is too slow. */
  private tooSlowAt: Millis = Number.NEGATIVE_INFINITY;
  /** How long the log may go without a commit. */
  private stallMs = STALL_MS;
  private commitIndex: Slot;
  /** Whether this kiosk has had a route to a leader since it started or slept. */
  private hasHadRoute = false;
  /** The values of `Health.pausedMs` at the last step, and of `responseCount` when this kiosk last woke. */
  private pausedMs: Millis = 0;
  private responsesAtWake = 0;
  private readonly load: LoadMonitor;

  constructor(
    private readonly replica: Omit<Replica<Shop>, 'step' | 'takeReady'>,
    private readonly statuses: { readonly leaderVoteMs: Millis; readonly responseCount: number },
  ) {
    this.commitIndex = replica.commitIndex;
    this.load = new LoadMonitor(replica);
  }

  /** Whether this kiosk has a route to a leader, and the log is not stalled. */
  get isOnline(): boolean {
    return !this.isStalled && this.replica.canPropose;
  }

  get isCutOff(): boolean {
    return this.leaderlessSince !== null && this.replica.health.runningMs - this.leaderlessSince >= CUT_OFF_MS;
  }

  /** Whether this kiosk has just started or slept, and has neither found a leader nor given up on one. */
  get isConnecting(): boolean {
    return !this.hasHadRoute && !this.isCutOff;
  }

  /** Whether this kiosk may have missed a part of the log, and can expect to get it. A gate then waits, instead of working offline. */
  get isLogOutdated(): boolean {
    return this.isConnecting || this.load.isLoading;
  }

  onSlept(): void {
    this.hasHadRoute = false;
    this.leaderlessSince = null;
    this.responsesAtWake = this.statuses.responseCount;
  }

  mark(): Mark {
    return { at: this.replica.health.runningMs, committedCount: this.committedCount };
  }

  /** Call this at the end of every step. `oldestCommand` says when this kiosk's oldest uncommitted command was submitted. */
  update(oldestCommand: Mark | null): void {
    const { canPropose, commitIndex, health, route } = this.replica;
    // Nobody tells a process that was frozen.
    if (health.pausedMs - this.pausedMs >= CUT_OFF_MS) this.onSlept();
    this.pausedMs = health.pausedMs;
    if (route !== null) this.leaderlessSince = null;
    else this.leaderlessSince ??= health.runningMs;
    this.load.update(!this.hasHadRoute);
    // Messages that have waited in a buffer show a route that may be long gone.
    this.hasHadRoute ||= route !== null && (this.replica.roleKind === 'leader' || this.statuses.responseCount > this.responsesAtWake);
    const hasAdvanced = commitIndex > this.commitIndex;
    this.commitIndex = commitIndex;
    if (canPropose && oldestCommand === null && !this.awaitsSlot) this.waitingSince = null;
    else if (this.waitingSince === null || (canPropose && hasAdvanced)) this.waitingSince = health.runningMs;

    // If the leader knows that its majority is too slow, there is no need to wait and find out again with every command.
    const { leaderVoteMs } = this.statuses;
    if (leaderVoteMs > STALL_MS + 2 * health.diskMs) this.tooSlowAt = health.runningMs;
    const isTooSlow = leaderVoteMs > 0 && health.runningMs - this.tooSlowAt < TOO_SLOW_MEMORY_MS;
    // A disk that is slow but within STALL_MS delays a command by two writes at most, and that is still in time. The first of the two need
    // not commit anything.
    this.stallMs = canPropose && leaderVoteMs > 0 && leaderVoteMs <= STALL_MS ? SLOW_STALL_MS : STALL_MS;
    const isTrickling =
      oldestCommand !== null &&
      this.committedCount - oldestCommand.committedCount < TRICKLE_COMMANDS &&
      this.replica.isOverdue(health.runningMs - oldestCommand.at, Math.max(TRICKLE_MS, this.stallMs));
    this.isStalled = this.replica.isOverdue(this.waitMs, this.stallMs) || isTrickling || isTooSlow;
  }

  /** Whether the next slot has been waiting too long for its votes. */
  get isSlotOverdue(): boolean {
    return this.replica.isOverdue(this.waitMs, this.stallMs) && this.awaitsSlot;
  }

  private get waitMs(): Millis {
    return this.waitingSince === null ? 0 : this.replica.health.runningMs - this.waitingSince;
  }

  /** An entry of an earlier ballot does not count, because the current leader may not know of it. */
  private get awaitsSlot(): boolean {
    const { replica } = this;
    const [next] = replica.listEntries(replica.commitIndex + 1, replica.commitIndex + 1);
    return next !== undefined && isSameBallot(next.ballot, replica.promised);
  }
}
