import { isSameBallot, type Slot } from '../../shared/ballot';
import type { Core } from './core';
import type { Election } from './election';
import { type Millis, SLOW_STALL_MS, STALL_MS, STALL_ROUND_TRIPS, TOO_SLOW_MEMORY_MS, TRICKLE_COMMANDS, TRICKLE_MS } from './timing';

/** A moment, as a reading of `Health.runningMs` and of `ProgressMonitor.committedCount`. */
export interface Mark {
  readonly at: Millis;
  readonly committedCount: number;
}

/**
 * Decides whether the log makes progress, as far as this node can see. Heartbeats can't tell: a peer may answer every ping and never vote.
 *
 * The node waits for the log while it has no route to a leader, and while a slot or one of its own commands is uncommitted. The log is
 * stalled if meanwhile it commits nothing, or only a trickle. Everybody's commands count, so a long queue is not a stall. Safety never
 * depends on the verdict.
 */
export class ProgressMonitor {
  /** Whether a new command can't be expected to commit in time. */
  isStalled = false;
  /** How many commands have been committed since this node started. */
  committedCount = 0;
  /** Since when this node has waited without seeing a commit, as a reading of `Health.runningMs`. Null while it does not wait. */
  private waitingSince: Millis | null = null;
  /** When the leader last reported that its majority is too slow. */
  private tooSlowAt: Millis = Number.NEGATIVE_INFINITY;
  /** How long the log may go without a commit. */
  private stallMs = STALL_MS;
  private commitIndex: Slot;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
  ) {
    this.commitIndex = core.log.commitIndex;
  }

  mark(): Mark {
    return { at: this.core.health.runningMs, committedCount: this.committedCount };
  }

  /** Call this at the end of every step. `oldestCommand` says when this node's oldest uncommitted command was submitted. */
  update(canPropose: boolean, oldestCommand: Mark | null): void {
    const { log, health } = this.core;
    const hasAdvanced = log.commitIndex > this.commitIndex;
    this.commitIndex = log.commitIndex;
    if (canPropose && oldestCommand === null && !this.awaitsSlot) this.waitingSince = null;
    else if (this.waitingSince === null || (canPropose && hasAdvanced)) this.waitingSince = health.runningMs;

    // If the leader knows that its majority is too slow, there is no need to wait and find out again with every command.
    const { leaderVoteMs } = this.election;
    if (leaderVoteMs > STALL_MS + 2 * health.diskMs) this.tooSlowAt = health.runningMs;
    const isTooSlow = leaderVoteMs > 0 && health.runningMs - this.tooSlowAt < TOO_SLOW_MEMORY_MS;
    // A disk that is slow but within STALL_MS delays a command by two writes at most, and that is still in time. The first of the two need
    // not commit anything.
    this.stallMs = canPropose && leaderVoteMs > 0 && leaderVoteMs <= STALL_MS ? SLOW_STALL_MS : STALL_MS;
    const isTrickling =
      oldestCommand !== null &&
      this.committedCount - oldestCommand.committedCount < TRICKLE_COMMANDS &&
      this.exceeds(health.runningMs - oldestCommand.at, Math.max(TRICKLE_MS, this.stallMs));
    this.isStalled = this.exceeds(this.waitMs, this.stallMs) || isTrickling || isTooSlow;
  }

  /** Whether the next slot has been waiting too long for its votes. */
  get isSlotOverdue(): boolean {
    return this.exceeds(this.waitMs, this.stallMs) && this.awaitsSlot;
  }

  /**
   * Returns how long the log has been stalled under this node's leadership, or 0 if it is not. `slotWaitMs` is the age of the leader's
   * oldest slot in flight, so that a new leader is not blamed for the outage before it.
   */
  measureLeaderStall(slotWaitMs: Millis): Millis {
    const ms = Math.min(this.waitMs, slotWaitMs);
    return this.exceeds(ms, STALL_MS) ? ms : 0;
  }

  private get waitMs(): Millis {
    return this.waitingSince === null ? 0 : this.core.health.runningMs - this.waitingSince;
  }

  /** An entry of an earlier ballot does not count, because the current leader may not know of it. */
  private get awaitsSlot(): boolean {
    const { log, promised } = this.core;
    const next = log.get(log.commitIndex + 1);
    return next !== undefined && isSameBallot(next.ballot, promised);
  }

  /** Links that are always slow extend a limit. So does this node's own disk, because working offline would be no faster on it. */
  private exceeds(ms: Millis, limitMs: Millis): boolean {
    return ms > limitMs && ms > limitMs + STALL_ROUND_TRIPS * this.election.baseRoundTripMs + 2 * this.core.health.diskMs;
  }
}
