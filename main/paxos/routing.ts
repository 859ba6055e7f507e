import type { KioskId, Slot } from '../../shared/ballot';
import type { CatchUp } from './catchUp';
import type { Core } from './core';
import type { Election } from './election';
import type { MessageOf } from './messages';
import { FORWARD_COMMANDS_MAX, FORWARD_RETRY_MAX_MS, FORWARD_RETRY_MS, type Millis, TICK_MS } from './timing';
import { type Command, commandsIn, type Identity, isChange, type RequestId } from './values';
import type { WorkQueue } from './workQueue';

/** How many nodes may relay a command or a read on its way to the leader. */
const HOPS_MAX = 1;
/** How many relayed reads a node remembers. Forgetting one is harmless, because its origin sends it again. */
const RELAYED_READS_MAX = 1_000;

interface Waiting {
  readonly command: Command;
  sentAt: Millis;
  /** How long after `sentAt` it is sent again. */
  retryMs: Millis;
  inFlight: boolean;
}

/**
 * Gets the commands and reads of local clients to the leader, and resends them until they are committed or withdrawn. If the leader is
 * not directly reachable, one other node relays them. Duplicates are harmless, because the application applies each request id once.
 */
export class Routing {
  private readonly commands = new Map<RequestId, Waiting>();
  /** The commands that have not yet been sent to the current target. */
  private fresh: Waiting[] = [];
  private tickedAt: Millis = Number.NEGATIVE_INFINITY;
  private readonly reads = new Map<RequestId, Pick<Waiting, 'sentAt' | 'retryMs'>>();
  /** For each read that this node has relayed, the node that is waiting for its index. */
  private readonly relayed = new Map<RequestId, KioskId>();
  /** The node to which commands were last sent. When it changes, everything is resent at once. */
  private target: KioskId | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly catchUp: CatchUp,
    private readonly work: WorkQueue,
  ) {
    this.findPending();
    // Other pending commands are not resent after a restart until their client proposes them again.
    for (const command of core.pending.values()) if (this.resumesAfterRestart(command)) this.add(command, true);
  }

  /**
   * Works out which local commands have no known outcome after a restart. A committed command has one, even if the application has not
   * yet applied it again.
   */
  private findPending(): void {
    const { config, log, pending } = this.core;
    const ended = new Set<RequestId>();
    for (const { value } of log.range(log.base + 1, log.commitIndex)) {
      for (const command of commandsIn(value)) {
        ended.add(command.requestId);
        const cancelled = config.cancels(command);
        if (cancelled !== null) ended.add(cancelled);
      }
    }
    for (const { value } of log.range(log.commitIndex + 1, log.last)) {
      for (const command of commandsIn(value)) if (command.kiosk === config.self.kiosk) pending.set(command.requestId, command);
    }
    for (const [id, command] of pending) if (ended.has(id) || config.hasResult(command)) pending.delete(id);
  }

  propose(command: Command): void {
    if (this.commands.has(command.requestId)) return;
    this.add(command, false);
    // A cancellation must survive a restart even if no leader can be reached now.
    if (this.core.config.cancels(command) !== null) this.journalPending(command);
  }

  private add(command: Command, inFlight: boolean): void {
    const waiting: Waiting = { command, ...UNSENT, inFlight };
    this.commands.set(command.requestId, waiting);
    this.fresh.push(waiting);
  }

  isSending(id: RequestId): boolean {
    return this.commands.has(id);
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
   * A command that resumes after a restart is written at once. Any other shares the sync of the Accept that it causes, or that of the
   * next tick. A crash before then loses only this note: if the command was chosen, the log has it under its id.
   */
  private journalPending(command: Command): void {
    const { pending, out, now } = this.core;
    if (pending.has(command.requestId)) return;
    pending.set(command.requestId, command);
    const record = { t: 'pending', command } as const;
    if (this.resumesAfterRestart(command)) out.write(record, now);
    else out.writeLater(record);
  }

  /** Reports whether a command is resent after a restart without its client: a cancellation, or the addition of a member. */
  private resumesAfterRestart(command: Command): boolean {
    return this.core.config.cancels(command) !== null || (isChange(command) && command.change.kind === 'add');
  }

  /** Whether this node is the serving leader, or reaches it directly or through one other node. */
  get reachesLeader(): boolean {
    return this.work.accepting || this.nextHop() !== null;
  }

  onForward(message: MessageOf<'forward'>): void {
    if (this.work.accepting) {
      for (const command of message.commands) this.work.enqueue(command);
      return;
    }
    const leader = this.servingLeader();
    if (leader === null || message.hops >= HOPS_MAX) return;
    this.core.out.send(leader, { ...message, hops: message.hops + 1 });
  }

  onRead(from: Identity, message: MessageOf<'read'>): void {
    if (this.work.accepting) {
      this.work.read(message.id, from.kiosk);
      return;
    }
    const leader = this.servingLeader();
    if (leader === null || message.hops >= HOPS_MAX) return;
    if (this.relayed.size >= RELAYED_READS_MAX) this.relayed.clear();
    this.relayed.set(message.id, from.kiosk);
    this.core.out.send(leader, { ...message, hops: message.hops + 1 });
  }

  onReadIndex(id: RequestId, index: Slot): void {
    if (this.reads.delete(id)) this.core.out.readReady(id, index);
    const origin = this.relayed.get(id);
    if (origin === undefined) return;
    this.relayed.delete(id);
    this.core.out.send(origin, { t: 'read-index', id, index });
  }

  /** Sends the commands and reads that are new or overdue. It runs after every step. */
  advance(): void {
    if (this.commands.size === 0 && this.reads.size === 0) return;
    const self = this.core.config.self.kiosk;
    const target = this.work.accepting ? self : this.nextHop();
    if (target !== this.target) {
      this.target = target;
      this.fresh = [...this.commands.values()];
      for (const waiting of [...this.fresh, ...this.reads.values()]) Object.assign(waiting, UNSENT);
    }
    if (target === null) return;
    const { now } = this.core;
    const due = this.due();
    if (target === self) for (const { command } of due) this.work.enqueue(command);
    else this.forward(target, due);
    for (const [id, waiting] of this.reads) {
      if (!isDue(waiting, now)) continue;
      if (target === self) this.work.read(id, self);
      else this.core.out.send(target, { t: 'read', id, hops: 0 });
    }
  }

  /** Returns the commands that are new or whose retry is due, and marks them as sent. */
  private due(): readonly Waiting[] {
    const { now } = this.core;
    // A node that is far behind would not see a result for a long time. It keeps new commands here, where they can still be withdrawn
    // without effect.
    const isBehind = this.catchUp.lag > 0;
    const mayLeave = ({ command, inFlight }: Waiting) => !isBehind || inFlight || this.resumesAfterRestart(command);
    const due = this.fresh.filter((waiting) => this.commands.get(waiting.command.requestId) === waiting && mayLeave(waiting));
    this.fresh = [];
    for (const waiting of due) waiting.sentAt = now;
    if (now - this.tickedAt < TICK_MS) return due;
    this.tickedAt = now;
    for (const waiting of this.commands.values()) {
      if (mayLeave(waiting) && isDue(waiting, now)) due.push(waiting);
    }
    return due;
  }

  private forward(target: KioskId, due: readonly Waiting[]): void {
    for (const waiting of due) {
      if (waiting.inFlight) continue;
      this.core.out.markInFlight(waiting.command.requestId);
      this.journalPending(waiting.command);
      waiting.inFlight = true;
    }
    for (let at = 0; at < due.length; at += FORWARD_COMMANDS_MAX) {
      const commands = due.slice(at, at + FORWARD_COMMANDS_MAX).map(({ command }) => command);
      this.core.out.send(target, { t: 'forward', commands, hops: 0 });
    }
  }

  /** Returns the serving leader, or else a peer that has a healthy leader and can relay. A removed node has no route. */
  private nextHop(): KioskId | null {
    if (this.core.removed) return null;
    const leader = this.servingLeader();
    if (leader !== null) return leader;
    for (const neighbour of this.election.all()) {
      const { status } = neighbour;
      if (status?.content === true && !status.claims && this.election.reaches(neighbour)) return neighbour.peer.kiosk;
    }
    return null;
  }

  /** The leader is found from heartbeats rather than from the promised ballot, because a learner has promised none. */
  private servingLeader(): KioskId | null {
    return this.election.servingNeighbour()?.peer.kiosk ?? null;
  }
}

const UNSENT = { sentAt: Number.NEGATIVE_INFINITY, retryMs: FORWARD_RETRY_MS };

/** Reports whether to send it now, and if so marks it as sent. The interval doubles each time, so as not to flood a slow link. */
function isDue(waiting: Pick<Waiting, 'sentAt' | 'retryMs'>, now: Millis): boolean {
  if (now - waiting.sentAt < waiting.retryMs) return false;
  if (waiting.sentAt !== Number.NEGATIVE_INFINITY) waiting.retryMs = Math.min(FORWARD_RETRY_MAX_MS, 2 * waiting.retryMs);
  waiting.sentAt = now;
  return true;
}
