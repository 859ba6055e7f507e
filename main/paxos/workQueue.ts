import type { KioskId, Slot } from '../../shared/ballot';
import { type ChangeQueue, planChange } from './changes';
import { sameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Leadership, WorkSource } from './leadership';
import { BATCH_BYTES_MAX, BATCH_COMMANDS_MAX } from './timing';
import { type ChangeCommand, type Command, isChange, type RequestId, type Value } from './values';

/** The size of each of the two generations of recently committed requests, which keep late duplicates out of the log. */
const RECENT_MAX = 5_000;

/** The fields that tell a resent command from a client's new attempt with the same id. */
type Attempt = Pick<Command, 'kiosk' | 'issued' | 'at'>;

interface WaitingRead {
  readonly id: RequestId;
  readonly from: KioskId;
  /** The read index, and the round that a majority has to respond to. It is null until the leader is up to date. */
  begun: { readonly index: Slot; readonly round: number } | null;
}

/**
 * The work that is queued at the leader: commands for the next batches, membership changes, and reads.
 *
 * Reads use the ReadIndex protocol (Ongaro, "Consensus: Bridging Theory and Practice", section 6.4). The leader notes its commit index,
 * and then confirms with a heartbeat round that no majority has moved on to a higher ballot. No lease and no clock is involved.
 */
export class WorkQueue implements WorkSource, ChangeQueue {
  private readonly commands = new Map<RequestId, Command>();
  private readonly changes = new Map<RequestId, ChangeCommand>();
  /** When `recent` is full, it replaces `older`. That is faster than deleting the oldest entries of one large Map. */
  private recent = new Map<RequestId, Attempt>();
  private older = new Map<RequestId, Attempt>();
  private reads: WaitingRead[] = [];
  private leadership: Leadership | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
  ) {}

  /** Starts a leadership, or ends it if given null. The queues are cleared, because the origins resend their requests to a new leader. */
  lead(leadership: Leadership | null): void {
    this.leadership = leadership;
    this.commands.clear();
    this.changes.clear();
    this.reads = [];
  }

  get accepting(): boolean {
    return this.leadership?.serves === true && !this.core.leaving;
  }

  get hasWork(): boolean {
    return this.commands.size > 0 || this.changes.size > 0;
  }

  /** Queues a command, unless it is a duplicate of one that is in flight or was recently committed. */
  enqueue(command: Command): void {
    const applied = this.recent.get(command.requestId) ?? this.older.get(command.requestId);
    if (applied !== undefined && isSameAttempt(applied, command)) return;
    if (this.leadership?.isProposing(command.requestId)) return;
    if (isChange(command)) this.changes.set(command.requestId, command);
    else this.commands.set(command.requestId, command);
  }

  forget(id: RequestId): void {
    this.commands.delete(id);
    this.changes.delete(id);
  }

  onCommitted(command: Command): void {
    this.commands.delete(command.requestId);
    this.changes.delete(command.requestId);
    this.recent.set(command.requestId, { kiosk: command.kiosk, issued: command.issued, at: command.at });
    if (this.recent.size < RECENT_MAX) return;
    this.older = this.recent;
    this.recent = new Map();
  }

  /** Returns the next value to propose. A new version goes first, then a membership change, then a batch of commands. */
  next(): Value | null {
    const version = this.nextVersion();
    if (version !== null) return version;
    // Admit no member while a new version is in flight. One that does not support it would stop at once.
    const change = this.leadership?.isProposingKind('version') === true ? null : this.nextChange();
    if (change !== null && 'kind' in change) return change;
    const commands: Command[] = [...(change ?? [])];
    let bytes = 0;
    for (const [id, command] of this.commands) {
      bytes += JSON.stringify(command).length;
      if (commands.length > 0 && (commands.length >= BATCH_COMMANDS_MAX || bytes > BATCH_BYTES_MAX)) break;
      this.commands.delete(id);
      commands.push(command);
    }
    const now = this.election.time.now;
    return commands.length > 0 || this.isDue(now) ? { kind: 'batch', at: now, commands } : null;
  }

  read(id: RequestId, from: KioskId): void {
    if (this.leadership === null) return;
    this.reads = this.reads.filter((waiting) => waiting.id !== id);
    this.reads.push({ id, from, begun: null });
  }

  /** Starts a heartbeat round for new reads, and removes and returns those that a majority has confirmed. */
  takeConfirmedReads(): readonly { readonly id: RequestId; readonly from: KioskId; readonly index: Slot }[] {
    const { core, election, leadership } = this;
    if (leadership === null || this.reads.length === 0) return [];
    const fresh = leadership.isUpToDate ? this.reads.filter(({ begun }) => begun === null) : [];
    if (fresh.length > 0) {
      // The index is taken before the round starts. If a majority then still has no higher promise, no other leader can have committed
      // anything when the read arrived.
      const begun = { index: core.log.commitIndex, round: election.startRound() };
      for (const waiting of fresh) waiting.begun = begun;
    }
    const done = this.reads.flatMap(({ id, from, begun }) => {
      if (begun === null) return [];
      const confirming = election.confirmingVoters(begun.round, leadership.ballot);
      return core.rules.quorum(core.electorate(begun.index + 1), confirming) ? [{ id, from, index: begun.index }] : [];
    });
    if (done.length > 0) this.reads = this.reads.filter((waiting) => !done.some(({ id }) => id === waiting.id));
    return done;
  }

  pendingAdditions(kiosk: KioskId): readonly ChangeCommand[] {
    return [...this.changes.values()].filter(({ change }) => change.kind === 'add' && change.kiosk === kiosk);
  }

  isBeingCancelled(id: RequestId): boolean {
    return this.leadership?.isCancelling(id) === true;
  }

  /** Returns a version entry if all members support a newer version of commands than the log has, and otherwise null. */
  private nextVersion(): Value | null {
    const { self, supports, logVersion } = this.core.config;
    if (supports <= logVersion() || this.leadership?.changePending === true) return null;
    const least = this.core.voters.reduce((version, member) => {
      const understood = sameIdentity(member, self) ? supports : (this.election.linked(member)?.peer.supports ?? 0);
      return Math.min(version, understood);
    }, supports);
    return least > logVersion() && this.leadership?.isProposingKind('version') !== true ? { kind: 'version', version: least } : null;
  }

  /** Reports whether the application's deadline has passed, and no batch is in flight that would advance the log's time anyway. */
  private isDue(now: number): boolean {
    const deadline = this.core.config.deadline();
    return deadline !== null && now >= deadline && this.leadership?.isProposingKind('batch') !== true;
  }

  private nextChange(): ReturnType<typeof planChange> {
    for (const [id, command] of this.changes) {
      const plan = planChange(this.core, this.election, this.leadership!, this, command);
      if (plan === null) continue;
      this.changes.delete(id);
      for (const planned of 'kind' in plan ? [plan.command] : plan) {
        this.changes.delete(planned.requestId);
        if (planned.change.kind === 'leader' && planned.outcome === 'done') this.leadership!.handOverTo(planned.change.kiosk);
      }
      return plan;
    }
    return null;
  }
}

function isSameAttempt(a: Attempt, b: Attempt): boolean {
  return a.kiosk === b.kiosk && a.issued === b.issued && a.at === b.at;
}
