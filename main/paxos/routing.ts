import type { KioskId, Slot } from '../../shared/ballot';
import { isClearlyAfter } from '../../shared/clocks';
import type { CatchUp } from './catchUp';
import { type ChangeQueue, planChange } from './changes';
import { isSameIdentity } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Lsn } from './io';
import type { Leadership, WorkSource } from './leadership';
import type { MessageOf } from './messages';
import type { Mark, ProgressMonitor } from './progress';
import {
  ALPHA,
  BATCH_BYTES_MAX,
  BATCH_COMMANDS_MAX,
  FORWARD_COMMANDS_MAX,
  FORWARD_RETRY_MAX_MS,
  FORWARD_RETRY_MS,
  type Millis,
  TICK_MS,
} from './timing';
import {
  type Attempt,
  type ChangeCommand,
  type Command,
  commandsIn,
  type Identity,
  isMembershipChange,
  isSameAttempt,
  type RequestId,
  type Value,
} from './values';

// A command or a read passes through two queues: `Routing` at the node where it was submitted, and `WorkQueue` at the leader.

/** How many nodes may relay a read on its way to the leader. */
const HOPS_MAX = 1;
/** How many relayed reads a node remembers. Forgetting one is harmless, because its origin sends it again. */
const RELAYED_READS_MAX = 1_000;

interface QueuedCommand {
  readonly command: Command;
  readonly submitted: Mark;
  sentAt: Millis;
  /** How long after `sentAt` the command is sent again. */
  retryMs: Millis;
  inFlight: boolean;
  /** The sequence number of the journal record that must be on disk before the command is sent. Unset if there is none to wait for. */
  lsn?: Lsn;
}

/**
 * Forwards the commands and reads of local clients to the leader, and resends them until they are committed or withdrawn. If the leader is
 * not directly reachable, one other node relays them. Duplicates are harmless, because the application applies each request id once.
 */
export class Routing {
  private readonly commands = new Map<RequestId, QueuedCommand>();
  /** The commands that have not yet been sent to the current target. */
  private unsent: QueuedCommand[] = [];
  private retriesCheckedAt: Millis = Number.NEGATIVE_INFINITY;
  private readonly reads = new Map<RequestId, Pick<QueuedCommand, 'sentAt' | 'retryMs'>>();
  /** Maps each relayed read to the node that is waiting for its read index. */
  private readonly relayedReads = new Map<RequestId, KioskId>();
  /** The node to which commands were last sent, with its ballot and role. When any of them changes, everything is resent at once. */
  private route = '';

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly catchUp: CatchUp,
    private readonly work: WorkQueue,
    private readonly progress: ProgressMonitor,
  ) {
    this.rebuildPending();
    // Resend only cancellations and requests to add a member. Any other pending command waits until its client proposes it again.
    for (const command of core.pending.values()) if (this.resumesAfterRestart(command)) this.add(command, true);
  }

  /**
   * Rebuilds `core.pending` after a restart, so that it holds the local commands whose outcome is unknown. A committed command is not
   * pending, even if the application has not replayed it yet.
   */
  private rebuildPending(): void {
    const { config, log, pending } = this.core;
    const decidedIds = new Set<RequestId>();
    for (const { value } of log.range(log.base + 1, log.commitIndex)) {
      for (const command of commandsIn(value)) {
        decidedIds.add(command.requestId);
        const cancelledId = config.findCancelledRequest(command);
        if (cancelledId !== null) decidedIds.add(cancelledId);
      }
    }
    for (const { value } of log.range(log.commitIndex + 1, log.last)) {
      // A proposer could name this node in a command of its own, so only this node's own records may make it resend a command.
      for (const command of commandsIn(value))
        if (command.kiosk === config.self.kiosk && !this.resumesAfterRestart(command)) pending.set(command.requestId, command);
    }
    for (const [id, command] of pending) if (decidedIds.has(id) || this.core.isSettled(command)) pending.delete(id);
  }

  propose(command: Command): void {
    if (this.commands.has(command.requestId)) return;
    this.add(command, false);
    // A cancellation must survive a restart even if no leader can be reached now.
    if (this.core.config.findCancelledRequest(command) !== null) this.journalPending(command);
  }

  private add(command: Command, inFlight: boolean): void {
    const queued: QueuedCommand = { command, submitted: this.progress.mark(), ...UNSENT, inFlight };
    this.commands.set(command.requestId, queued);
    this.unsent.push(queued);
  }

  isPending(id: RequestId): boolean {
    return this.commands.has(id);
  }

  /** Returns the uncommitted commands that would add or readmit a node: this node's own and, at the leader, everybody's. */
  listAdditions(kiosk: KioskId): readonly Command[] {
    return [...[...this.commands.values()].map(({ command }) => command), ...this.work.listChanges()].filter(
      (command) => isMembershipChange(command) && command.change.kiosk === kiosk && ['add', 'readmit'].includes(command.change.kind),
    );
  }

  withdraw(id: RequestId): void {
    this.commands.delete(id);
    this.work.forget(id);
  }

  read(id: RequestId): void {
    this.reads.set(id, { ...UNSENT });
    this.advance();
  }

  withdrawRead(id: RequestId): void {
    this.reads.delete(id);
  }

  /** Stops resending a request whose outcome is now in the log. */
  onCommitted(id: RequestId): void {
    this.commands.delete(id);
    this.core.pending.delete(id);
  }

  /**
   * Journals a command as pending, so that its client can be told after a restart that it may have taken effect.
   *
   * If the command is resent automatically after a restart, the record is written at once. Otherwise it is deferred until the next write or
   * tick, to avoid an extra fsync. A crash may lose a deferred record, but if the command was chosen, its result can still be found in the
   * log by its id.
   */
  private journalPending(command: Command): void {
    const { pending, out } = this.core;
    if (pending.has(command.requestId)) return;
    pending.set(command.requestId, command);
    const record = { t: 'pending', command } as const;
    if (this.resumesAfterRestart(command)) out.write(record);
    else out.writeLater(record);
  }

  /** Reports whether a command is resent automatically after a restart. This applies only to cancellations and requests to add a member. */
  private resumesAfterRestart(command: Command): boolean {
    return this.core.config.findCancelledRequest(command) !== null || (isMembershipChange(command) && command.change.kind === 'add');
  }

  /** Whether this node is the serving leader, or reaches it directly or through one other node. */
  get reachesLeader(): boolean {
    return this.work.isAccepting || this.nextHop() !== null;
  }

  /** When the oldest uncommitted command was submitted. Membership changes don't count, because the leader may hold them back. */
  get oldestCommand(): Mark | null {
    for (const { command, submitted } of this.commands.values()) if (!isMembershipChange(command)) return submitted;
    return null;
  }

  onForward(from: Identity, message: MessageOf<'forward'>): void {
    if (this.work.isAccepting) {
      for (const command of message.commands) this.work.enqueue(command, message.applied);
      return;
    }
    const leader = this.servingLeader();
    if (leader !== null && message.origin === undefined) this.core.out.send(leader, { ...message, origin: from.kiosk });
  }

  onRead(from: Identity, message: MessageOf<'read'>): void {
    if (this.work.isAccepting) {
      this.work.read(message.id, from.kiosk);
      return;
    }
    const leader = this.servingLeader();
    if (leader === null || message.hops >= HOPS_MAX) return;
    if (this.relayedReads.size >= RELAYED_READS_MAX) this.relayedReads.clear();
    this.relayedReads.set(message.id, from.kiosk);
    this.core.out.send(leader, { ...message, hops: message.hops + 1 });
  }

  onReadIndex(id: RequestId, index: Slot): void {
    if (this.reads.delete(id)) this.core.out.confirmRead(id, index);
    const origin = this.relayedReads.get(id);
    if (origin === undefined) return;
    this.relayedReads.delete(id);
    this.core.out.send(origin, { t: 'read-index', id, index });
  }

  /** Sends the commands and reads that are new or overdue. It runs after every step. */
  advance(): void {
    if (this.commands.size === 0 && this.reads.size === 0) return;
    const self = this.core.config.self.kiosk;
    const target = this.work.isAccepting ? self : this.nextHop();
    const status = target === null ? null : this.election.neighbour(target)?.status;
    const route = `${target} ${status?.promised.round} ${status?.claims}`;
    if (route !== this.route) {
      this.route = route;
      this.unsent = [...this.commands.values()];
      for (const queued of [...this.unsent, ...this.reads.values()]) Object.assign(queued, UNSENT);
    }
    if (target === null) return;
    const { now } = this.core;
    const dueCommands = this.takeDueCommands();
    if (target === self) for (const { command } of dueCommands) this.work.enqueue(command, this.core.applied);
    else this.forward(target, dueCommands);
    for (const [id, queued] of this.reads) {
      if (!markSentIfDue(queued, now)) continue;
      if (target === self) this.work.read(id, self);
      else this.core.out.send(target, { t: 'read', id, hops: 0 });
    }
  }

  /** Returns the commands that are new or whose retry is due, and marks them as sent. */
  private takeDueCommands(): readonly QueuedCommand[] {
    const { now } = this.core;
    // A node sends no new commands while it is far behind or a slot is overdue, because it would not see their results for a long time. An
    // unsent command can still be withdrawn, and the client can then be told that it had no effect.
    const isBlocked = this.catchUp.lag > 0 || this.progress.isSlotOverdue;
    const maySend = (queued: QueuedCommand) =>
      (!isBlocked || queued.inFlight || this.resumesAfterRestart(queued.command)) && this.ensureJournaled(queued);
    const unsentCommands = this.unsent.filter((queued) => this.commands.get(queued.command.requestId) === queued);
    const dueCommands = unsentCommands.filter(maySend);
    this.unsent = unsentCommands.filter(({ lsn }) => lsn !== undefined && !this.core.out.isDurable(lsn));
    for (const queued of dueCommands) queued.sentAt = now;
    if (now - this.retriesCheckedAt < TICK_MS) return dueCommands;
    this.retriesCheckedAt = now;
    for (const queued of this.commands.values()) if (maySend(queued) && markSentIfDue(queued, now)) dueCommands.push(queued);
    return dueCommands;
  }

  /** Journals a command before it is sent, if the application requires that. Returns false until the record is on disk. */
  private ensureJournaled(queued: QueuedCommand): boolean {
    const { config, out } = this.core;
    if (queued.lsn === undefined && config.mustJournalBeforeSending(queued.command)) {
      this.markInFlight(queued);
      out.writeDeferred();
      queued.lsn = out.lastLsn;
    }
    return queued.lsn === undefined || out.isDurable(queued.lsn);
  }

  private markInFlight(queued: QueuedCommand): void {
    if (queued.inFlight) return;
    this.core.out.markInFlight(queued.command.requestId);
    this.journalPending(queued.command);
    queued.inFlight = true;
  }

  private forward(target: KioskId, dueCommands: readonly QueuedCommand[]): void {
    for (const queued of dueCommands) this.markInFlight(queued);
    for (let offset = 0; offset < dueCommands.length; offset += FORWARD_COMMANDS_MAX) {
      const commands = dueCommands.slice(offset, offset + FORWARD_COMMANDS_MAX).map(({ command }) => command);
      this.core.out.send(target, { t: 'forward', commands, applied: this.core.applied });
    }
  }

  /** Returns the node to forward commands to, or null if there is none or this node has been removed. */
  private nextHop(): KioskId | null {
    return this.core.isRemoved ? null : (this.election.nextHop()?.peer.kiosk ?? null);
  }

  /**
   * Returns the serving leader, or null. The leader is identified from heartbeats rather than from this node's promise, because a learner
   * may never have promised the leader's ballot.
   */
  private servingLeader(): KioskId | null {
    return this.election.servingNeighbour()?.peer.kiosk ?? null;
  }
}

const UNSENT = { sentAt: Number.NEGATIVE_INFINITY, retryMs: FORWARD_RETRY_MS };

/**
 * Reports whether a request is due to be sent, and if so marks it as sent. Retries back off exponentially, to avoid overloading a slow
 * link.
 */
function markSentIfDue(queued: Pick<QueuedCommand, 'sentAt' | 'retryMs'>, now: Millis): boolean {
  if (now - queued.sentAt < queued.retryMs) return false;
  if (queued.sentAt !== Number.NEGATIVE_INFINITY) queued.retryMs = Math.min(FORWARD_RETRY_MAX_MS, 2 * queued.retryMs);
  queued.sentAt = now;
  return true;
}

/**
 * The capacity of `WorkQueue.recent` and of `WorkQueue.older`. The leader uses these maps to drop late duplicates of committed requests.
 */
const RECENT_REQUESTS_MAX = 5_000;

interface WaitingRead {
  readonly id: RequestId;
  readonly from: KioskId;
  /** The commit index for this read, and the heartbeat round in which a majority must confirm it. Null until the leader is up to date. */
  confirmation: { readonly index: Slot; readonly round: number } | null;
}

/**
 * The work that is queued at the leader: commands for the next batches, membership changes, and reads.
 *
 * Reads use the ReadIndex protocol (Ongaro, "Consensus: Bridging Theory and Practice", section 6.4). The leader notes its commit index, and
 * then confirms with a heartbeat round that a majority has not promised a higher ballot. This relies on neither leases nor clocks.
 */
export class WorkQueue implements WorkSource, ChangeQueue {
  private readonly commands = new Map<RequestId, Command>();
  private readonly changes = new Map<RequestId, ChangeCommand>();
  /**
   * The recently committed requests, in two maps. When `recent` is full, it becomes `older` and a new map is started. This is faster than
   * deleting the oldest entries of one large Map.
   */
  private recent = new Map<RequestId, Attempt & { readonly slot: Slot }>();
  private older = new Map<RequestId, Attempt & { readonly slot: Slot }>();
  private reads: WaitingRead[] = [];
  private leadership: Leadership | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
  ) {}

  /**
   * Called with the new `Leadership` when this node campaigns, and with null when it steps down. It clears the queues, which is safe
   * because the other nodes resend their requests to the new leader.
   */
  setLeadership(leadership: Leadership | null): void {
    this.leadership = leadership;
    this.commands.clear();
    this.changes.clear();
    this.reads = [];
  }

  get isAccepting(): boolean {
    return this.leadership?.isServing === true && !this.core.leaving;
  }

  get hasWork(): boolean {
    return this.commands.size > 0 || this.changes.size > 0;
  }

  /**
   * Queues a command, unless it is a duplicate of one that is in flight, or of a committed one that its origin has yet to see.
   * @param applied the last slot that the origin had applied. If that includes the command, the origin waits for another commit of it
   */
  enqueue(command: Command, applied: Slot): void {
    const committed = this.recent.get(command.requestId) ?? this.older.get(command.requestId);
    if (committed !== undefined && committed.slot > applied && isSameAttempt(committed, command)) return;
    if (this.leadership?.isProposing(command.requestId)) return;
    if (isMembershipChange(command)) this.changes.set(command.requestId, command);
    else this.commands.set(command.requestId, command);
  }

  forget(id: RequestId): void {
    this.commands.delete(id);
    this.changes.delete(id);
  }

  onCommitted(command: Command, slot: Slot): void {
    this.commands.delete(command.requestId);
    this.changes.delete(command.requestId);
    this.recent.set(command.requestId, { kiosk: command.kiosk, issued: command.issued, at: command.at, slot });
    if (this.recent.size < RECENT_REQUESTS_MAX) return;
    this.older = this.recent;
    this.recent = new Map();
  }

  /** Returns the next value to propose. A new version goes first, then a membership change, then a batch of commands. */
  next(): Value | null {
    const version = this.nextVersion();
    if (version !== null) return version;
    // Hold back membership changes while a version entry is in flight. A new member that does not support that version would halt at once.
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
    const now = this.election.clusterTime.now;
    const setsTimeBack = isClearlyAfter(this.core.config.logTime(), now);
    if (commands.length === 0 && !this.needsEmptyBatch(now, setsTimeBack)) return null;
    return { kind: 'batch', at: now, ...(setsTimeBack ? { setsTimeBack } : {}), commands };
  }

  read(id: RequestId, from: KioskId): void {
    if (this.leadership === null) return;
    this.reads = this.reads.filter((queued) => queued.id !== id);
    this.reads.push({ id, from, confirmation: null });
  }

  /** Removes and returns the reads that a majority has confirmed. It also starts a heartbeat round if there are new reads. */
  takeConfirmedReads(): readonly { readonly id: RequestId; readonly from: KioskId; readonly index: Slot }[] {
    const { core, election, leadership } = this;
    if (leadership === null || this.reads.length === 0) return [];
    const newReads = leadership.isUpToDate ? this.reads.filter(({ confirmation }) => confirmation === null) : [];
    if (newReads.length > 0) {
      // Take the commit index first, and then start the round. If a majority responds to that round without a higher promise, then no newer
      // leader had committed anything when the read arrived, so this index is up to date.
      const confirmation = { index: core.log.commitIndex, round: election.startRound() };
      for (const queued of newReads) queued.confirmation = confirmation;
    }
    const confirmedReads = this.reads.flatMap(({ id, from, confirmation }) => {
      if (confirmation === null) return [];
      const confirmingVoters = election.confirmingVoters(confirmation.round, leadership.ballot);
      return core.rules.isQuorum(core.electorate(confirmation.index + 1), confirmingVoters)
        ? [{ id, from, index: confirmation.index }]
        : [];
    });
    if (confirmedReads.length > 0) this.reads = this.reads.filter((queued) => !confirmedReads.some(({ id }) => id === queued.id));
    return confirmedReads;
  }

  /** Returns the membership changes that this leader has queued or proposed. */
  listChanges(): readonly Command[] {
    const { log } = this.core;
    const proposed = this.leadership === null ? [] : [...log.range(log.commitIndex + 1, log.commitIndex + ALPHA)];
    return [...this.changes.values(), ...proposed.flatMap(({ value }) => (value.kind === 'configuration' ? [value.command] : []))];
  }

  pendingAdditions(kiosk: KioskId): readonly ChangeCommand[] {
    return [...this.changes.values()].filter(({ change }) => change.kind === 'add' && change.kiosk === kiosk);
  }

  isBeingCancelled(id: RequestId): boolean {
    return this.leadership?.isCancelling(id) === true;
  }

  /** Returns an entry that upgrades the log's command version, if all members support a newer version. Otherwise returns null. */
  private nextVersion(): Value | null {
    const { self, supports, logVersion } = this.core.config;
    if (supports <= logVersion() || this.leadership?.isChangePending === true) return null;
    const commonVersion = this.core.voters.reduce((version, member) => {
      const supportedVersion = isSameIdentity(member, self) ? supports : (this.election.findLinkedNeighbour(member)?.peer.supports ?? 0);
      return Math.min(version, supportedVersion);
    }, supports);
    return commonVersion > logVersion() && this.leadership?.isProposingKind('version') !== true
      ? { kind: 'version', version: commonVersion }
      : null;
  }

  /**
   * Reports whether the leader should propose an empty batch to set the log's time. This is the case if that time is wrong or the
   * application's deadline has passed, and no other batch is in flight.
   */
  private needsEmptyBatch(now: number, setsTimeBack: boolean): boolean {
    const isDue = setsTimeBack || now >= (this.core.config.nextDeadline() ?? Number.POSITIVE_INFINITY);
    return isDue && this.leadership?.isProposingKind('batch') !== true;
  }

  private nextChange(): ReturnType<typeof planChange> {
    for (const [id, command] of this.changes) {
      const plan = planChange(this.core, this.election, this.leadership!, this, command);
      if (plan === null) continue;
      this.changes.delete(id);
      for (const plannedCommand of 'kind' in plan ? [plan.command] : plan) {
        this.changes.delete(plannedCommand.requestId);
        if (plannedCommand.change.kind === 'leader' && plannedCommand.outcome === 'done')
          this.leadership!.handOverTo(plannedCommand.change.kiosk);
      }
      return plan;
    }
    return null;
  }
}
