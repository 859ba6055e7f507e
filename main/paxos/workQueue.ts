import type { KioskId, Slot } from '../../shared/ballot';
import { type ChangeQueue, planChange } from './changes';
import { sameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Leadership, WorkSource } from './leadership';
import { BATCH_BYTES_MAX, BATCH_COMMANDS_MAX } from './timing';
import { type ChangeCommand, type Command, isChange, type RequestId, type Value } from './values';

/** Most requests in each of the two maps of applied ones. They keep a late repeat out of the log. */
const RECENT_MAX = 5_000;

/** Attempt. */
type Attempt = Pick<Command, 'kiosk' | 'issued' | 'at'>;

interface WaitingRead {
  readonly id: RequestId;
  readonly from: KioskId;
  /** The read is confirmed once a majority has answered this round or a later one. Null until the leader has finished taking over. */
  begun: { readonly index: Slot; readonly round: number } | null;
}

/**
 * Work that waits at the leader: commands for the next batches, membership changes one at a time, and reads until a majority has
 * confirmed the ballot.
 */
export class WorkQueue implements WorkSource, ChangeQueue {
  private readonly commands = new Map<RequestId, Command>();
  private readonly changes = new Map<RequestId, ChangeCommand>();
  /** When `recent` is full, it becomes `older`. Deleting single entries of one large map gets slower and slower. */
  private recent = new Map<RequestId, Attempt>();
  private older = new Map<RequestId, Attempt>();
  private reads: WaitingRead[] = [];
  private leadership: Leadership | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
  ) {}

  /** Starts or, with null, ends a leadership. Other kiosks will send their unanswered requests again. */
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

  next(): Value | null {
    const version = this.nextVersion();
    if (version !== null) return version;
    // An old kiosk must not become a member while the version rises: it would stop at once.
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

  /** Takes out the reads that a majority has confirmed since they came, with their index. */
  takeConfirmedReads(): readonly { readonly id: RequestId; readonly from: KioskId; readonly index: Slot }[] {
    const { core, election, leadership } = this;
    if (leadership === null || this.reads.length === 0) return [];
    const fresh = leadership.isUpToDate ? this.reads.filter(({ begun }) => begun === null) : [];
    if (fresh.length > 0) {
      // The index first, then the round: the members that answer it had promised no higher ballot when the index was taken.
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

  /** Commands of a new version may be proposed once every member supports it. The log says so first. */
  private nextVersion(): Value | null {
    const { self, supports, logVersion } = this.core.config;
    if (supports <= logVersion() || this.leadership?.changePending === true) return null;
    const least = this.core.voters.reduce((version, member) => {
      const understood = sameIdentity(member, self) ? supports : (this.election.linked(member)?.peer.supports ?? 0);
      return Math.min(version, understood);
    }, supports);
    return least > logVersion() && this.leadership?.isProposingKind('version') !== true ? { kind: 'version', version: least } : null;
  }

  /** Sales or a hold end, and no batch on its way tells the log the time. */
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

/** The same command sent again, not a client's second try with the same id. */
function isSameAttempt(a: Attempt, b: Attempt): boolean {
  return a.kiosk === b.kiosk && a.issued === b.issued && a.at === b.at;
}
