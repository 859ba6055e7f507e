import type { KioskId, Slot } from '../../shared/ballot';
import type { CatchUp } from './catchUp';
import type { Core } from './core';
import type { Election } from './election';
import type { MessageOf } from './messages';
import { FORWARD_COMMANDS_MAX, FORWARD_RETRY_MAX_MS, FORWARD_RETRY_MS, type Millis, TICK_MS } from './timing';
import { type Command, commandsIn, type Identity, isChange, type RequestId } from './values';
import type { WorkQueue } from './workQueue';

/** A message passes through at most one kiosk between its origin and the leader. */
const HOPS_MAX = 1;
/** Most reads of other kiosks to remember. The origin repeats a forgotten one. */
const RELAYED_READS_MAX = 1_000;

interface Waiting {
  readonly command: Command;
  sentAt: Millis;
  /** Time until it is sent again. */
  retryMs: Millis;
  inFlight: boolean;
}

/**
 * Sends this kiosk's commands and reads to the leader, directly or through one other kiosk, until they are applied or withdrawn,
 * and forwards those of others. Lost and duplicate messages do no harm, since each request id takes effect once.
 */
export class Routing {
  private readonly commands = new Map<RequestId, Waiting>();
  /** Commands that were not sent yet. */
  private fresh: Waiting[] = [];
  private tickedAt: Millis = Number.NEGATIVE_INFINITY;
  private readonly reads = new Map<RequestId, Pick<Waiting, 'sentAt' | 'retryMs'>>();
  private readonly relayed = new Map<RequestId, KioskId>();
  /** The last recipient. A new one gets everything at once. */
  private target: KioskId | null = null;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly catchUp: CatchUp,
    private readonly work: WorkQueue,
  ) {
    this.findPending();
    // After a restart, cancels and additions continue by themselves. A buy waits for its clerk.
    for (const command of core.pending.values()) if (this.resumesAfterRestart(command)) this.add(command, true);
  }

  /**
   * Finds the commands of this kiosk's clients whose outcome is unknown after a restart. A chosen command has its outcome, even if
   * it is not applied yet: no clerk should be asked about a sale that was answered long ago.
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
    // A cancel is durable from the start, whether or not a leader is reached.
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

  /** The command is applied: stop sending it. */
  onCommitted(id: RequestId): void {
    this.commands.delete(id);
    this.core.pending.delete(id);
  }

  /**
   * Saves a command, so that its clerk can be told of it after a restart. Cancels and additions, which continue by themselves then,
   * are written before they leave. Others share the sync of the Accept that they lead to, or of the next tick. A crash before that
   * loses only the reminder: if the sale was chosen, the log has it once, under its id and unprinted.
   */
  private journalPending(command: Command): void {
    const { pending, out, now } = this.core;
    if (pending.has(command.requestId)) return;
    pending.set(command.requestId, command);
    const record = { t: 'pending', command } as const;
    if (this.resumesAfterRestart(command)) out.write(record, now);
    else out.writeLater(record);
  }

  /** Whether a kiosk continues this command by itself after a restart. */
  private resumesAfterRestart(command: Command): boolean {
    return this.core.config.cancels(command) !== null || (isChange(command) && command.change.kind === 'add');
  }

  /** A serving leader is reached, directly or through one other kiosk. */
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

  /** Sends what is new or overdue. Runs after every input. */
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

  /** The commands to send now: new ones, and those sent long ago that are not applied. */
  private due(): readonly Waiting[] {
    const { now } = this.core;
    // While this kiosk is far behind, new sales wait here: their answers would take too long, and the clerk is told so.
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

  /** The serving leader, or else a kiosk that follows it. Null for a removed kiosk. */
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

  /** The leader that serves in the highest ballot. A learner has promised no ballot itself. */
  private servingLeader(): KioskId | null {
    return this.election.servingNeighbour()?.peer.kiosk ?? null;
  }
}

const UNSENT = { sentAt: Number.NEGATIVE_INFINITY, retryMs: FORWARD_RETRY_MS };

/** Whether to send it now. Each time the wait doubles, so that a slow network is not overloaded. */
function isDue(waiting: Pick<Waiting, 'sentAt' | 'retryMs'>, now: Millis): boolean {
  if (now - waiting.sentAt < waiting.retryMs) return false;
  if (waiting.sentAt !== Number.NEGATIVE_INFINITY) waiting.retryMs = Math.min(FORWARD_RETRY_MAX_MS, 2 * waiting.retryMs);
  waiting.sentAt = now;
  return true;
}
