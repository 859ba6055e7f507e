import type { KioskId, Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import { PAGE_BYTES } from '../../../../shared/constants';
import type { RequestId } from '../../../../shared/domain/ids';
import { type Entry, type Identity, isSameIdentity, type Millis, NO_OP, type Route, TICK_MS } from '../../../paxos';
import type { JournalRecord } from '../../formats/journal';
import type { Message } from '../../formats/messages';
import { commandsIn, type Shop, type Value } from '../../formats/values';
import { findCancelTarget } from '../../tickets';
import type { EngineDeps } from '../effects';
import type { Mark } from '../health/progress';
import type { Batcher } from './batcher';
import type { PendingRequests } from './pendingRequests';
import { isSameRoute, Retry } from './retry';
import { getTraits } from './traits';

interface Outgoing {
  readonly command: Command;
  readonly submitted: Mark;
  retry: Retry;
  isInFlight: boolean;
}

/**
 * Sends this kiosk's commands to the leader until they are committed or withdrawn. If the leader is not directly reachable, one other kiosk
 * relays them. A command may be chosen more than once, so the state machine applies each request id only once (Ongaro, "Consensus: Bridging
 * Theory and Practice", section 6.3).
 */
export class Forwarder {
  private readonly outgoing = new Map<RequestId, Outgoing>();
  /** Those that have not yet been sent on the current route. */
  private unsent: Outgoing[] = [];
  private route: Route | null = null;
  private retriesCheckedAt: Millis = Number.NEGATIVE_INFINITY;
  /**
   * The commands in the log that this kiosk was the first to propose, and of which it would know if it had committed them. Any other may
   * have been confirmed although it is above the commit index: by an earlier leader, or by this kiosk before a power cut.
   */
  private readonly introduced: WeakSet<Command>;

  constructor(
    private readonly deps: Pick<EngineDeps, 'config' | 'replica' | 'progress' | 'shop' | 'now' | 'enqueueInput' | 'emit'>,
    private readonly batcher: Batcher,
    journal: readonly JournalRecord[],
    private readonly requests: PendingRequests,
  ) {
    const { replica, config } = deps;
    const pending = new Map<RequestId, Command>();
    for (const record of journal) if (record.t === 'pending') pending.set(record.command.requestId, record.command);
    this.introduced = new WeakSet(listAbandoned(journal, config.self));
    // A proposer could name this kiosk in a command of its own, so only this kiosk's own records may make it resend a command.
    for (const command of replica.listEntries(replica.commitIndex + 1).flatMap(({ value }) => commandsIn(value)))
      if (command.kiosk === config.self.node && !getTraits(command).resumesAfterRestart) pending.set(command.requestId, command);
    for (const { value } of replica.listEntries(deps.shop().applied + 1, replica.commitIndex))
      for (const id of listDecidedIds(value)) pending.delete(id);
    for (const command of pending.values()) {
      if (requests.isSettled(command)) continue;
      requests.restore(command);
      if (getTraits(command).resumesAfterRestart) this.add(command, true);
    }
  }

  /** Reports whether a command is still being sent to the leader. */
  isSending(id: RequestId): boolean {
    return this.outgoing.has(id);
  }

  /** When the oldest uncommitted command was submitted. Membership changes don't count, because the leader may hold them back. */
  get oldestCommand(): Mark | null {
    for (const { command, submitted } of this.outgoing.values()) if (!getTraits(command).mayWaitAtLeader) return submitted;
    return null;
  }

  /** Starts sending a command. Proposing it twice is harmless. */
  propose(command: Command): void {
    if (this.outgoing.has(command.requestId)) return;
    this.add(command, false);
    if (getTraits(command).journal === 'at-once') this.requests.journal(command, false);
  }

  /** Stops sending a command. It may still be chosen if it is in flight. */
  withdraw(id: RequestId): void {
    this.outgoing.delete(id);
    this.batcher.forget(id);
  }

  onCommitted(value: Value): void {
    for (const id of listDecidedIds(value)) this.finish(id);
  }

  /** Stops sending the commands whose results the snapshot has brought, and those that the kiosk will issue again by itself. */
  onSnapshotInstalled(): void {
    for (const command of this.requests.listJournaled()) if (this.requests.isSettled(command)) this.finish(command.requestId);
  }

  /** Takes a peer's commands one step towards the log. */
  onForward(from: KioskId, message: Extract<Message, { t: 'forward' }>): void {
    const { replica, config, emit } = this.deps;
    const { route } = replica;
    if (route?.isLeader !== true || replica.isSuspended) return;
    if (route.via === config.self.node)
      for (const command of message.commands) this.batcher.enqueue(command, message.applied, [from, message.origin ?? from]);
    // A new leader would take its own commands for forgeries if they came back.
    else if (message.origin === undefined && route.via !== from)
      emit({ type: 'send', to: route.via, message: { ...message, origin: from } });
  }

  /** Sends the commands that are new or overdue. It runs after every step of the replica. Returns true if this kiosk has some to propose. */
  advance(): boolean {
    if (this.outgoing.size === 0) return false;
    const { replica, config, shop, emit } = this.deps;
    const { route } = replica;
    if (!isSameRoute(route, this.route)) {
      this.route = route;
      this.unsent = [...this.outgoing.values()];
      for (const outgoing of this.unsent) outgoing.retry = new Retry();
    }
    if (route === null) return false;
    const due = this.takeDue();
    const { applied } = shop();
    if (route.via === config.self.node) {
      for (const { command } of due) this.batcher.enqueue(command, applied);
      return due.length > 0;
    }
    for (const outgoing of due) this.markInFlight(outgoing);
    for (const commands of toPages(due.map(({ command }) => command)))
      emit({ type: 'send', to: route.via, message: { t: 'forward', commands, applied } });
    return false;
  }

  /** Called when any kiosk's command has entered the log at this kiosk, which leads. */
  onProposed(command: Command): void {
    this.introduced.add(command);
    this.requests.onInFlight(command.requestId);
    if (command.kiosk === this.deps.config.self.node) this.requests.onLogged(command);
  }

  /** Makes this kiosk's own commands pending that it has proposed as leader but not committed, as if they had been forwarded. */
  onLeadershipLost(): void {
    // The message that has deposed this kiosk may already have replaced some of its entries.
    const logged = [...this.requests.all()].flatMap(({ kept }) => (kept?.place === 'log' ? kept.command : []));
    const uncommitted = new Set(this.listOwnProposals().flatMap(({ value }) => commandsIn(value)));
    const droppable = new Set(this.listOwnProposals().flatMap((entry) => this.listDroppable(entry)));
    for (const command of new Set([...logged, ...uncommitted])) {
      // A value from a promise could name this kiosk too, so only its own copy of a command may be resent after a restart.
      const own = getTraits(command).resumesAfterRestart ? this.outgoing.get(command.requestId)?.command : command;
      if (own?.kiosk !== this.deps.config.self.node || this.requests.get(own.requestId)?.journaled) continue;
      this.requests.journal(own, false);
      // The second record is for `listAbandoned`.
      if (droppable.has(own)) this.deps.enqueueInput({ type: 'write', record: { t: 'pending', command: own }, isDeferred: false });
    }
  }

  /**
   * Returns what a recovery commits in place of this kiosk's uncommitted proposals. It leaves out the buys and holds that nobody can
   * have confirmed, because the old majority may still be running, and may have sold the same tickets.
   */
  planRecovery(): ReadonlyMap<Slot, Value> {
    const replace = (entry: Entry<Shop>): Value => {
      const { value } = entry;
      if (value.kind !== 'batch') return value;
      const dropped = this.listDroppable(entry);
      const commands = value.commands.filter((command) => !dropped.includes(command));
      return commands.length === 0 ? NO_OP : { ...value, commands };
    };
    return new Map(this.listOwnProposals().map((entry) => [entry.slot, replace(entry)]));
  }

  /**
   * A buyer's kiosk that has counted the votes may have confirmed its sale. That slot stays whole, and so does every earlier one, or the sale
   * would get other numbers.
   */
  private listDroppable({ slot, value }: Entry<Shop>): readonly Command[] {
    if (slot <= this.deps.replica.lastNamedSlot) return [];
    return commandsIn(value).filter((command) => getTraits(command).isDroppedByRecovery && this.introduced.has(command));
  }

  private listOwnProposals() {
    const { replica, config } = this.deps;
    return replica.listEntries(replica.commitIndex + 1).filter(({ ballot }) => isSameIdentity(ballot, config.self));
  }

  private add(command: Command, isInFlight: boolean): void {
    const outgoing: Outgoing = { command, submitted: this.deps.progress.mark(), retry: new Retry(), isInFlight };
    this.outgoing.set(command.requestId, outgoing);
    this.unsent.push(outgoing);
  }

  private finish(id: RequestId): void {
    this.outgoing.delete(id);
    this.requests.onCommitted(id);
  }

  /** Returns the commands that are new or whose retry is due, and notes that they are sent. */
  private takeDue(): readonly Outgoing[] {
    const { replica, progress } = this.deps;
    const now = this.deps.now();
    // A kiosk sends no new commands while it is far behind or a slot is overdue, because it would not see their results for a long time. An
    // unsent command can still be withdrawn, and the client can then be told that it had no effect.
    const isBlocked = replica.lag > 0 || progress.isSlotOverdue;
    const isRetryTime = now - this.retriesCheckedAt >= TICK_MS;
    if (isRetryTime) this.retriesCheckedAt = now;
    const candidates = isRetryTime ? [...this.outgoing.values()] : this.unsent;
    this.unsent = [];
    return candidates.filter((outgoing) => {
      const { command, isInFlight, retry } = outgoing;
      const { resumesAfterRestart, journal } = getTraits(command);
      if (this.outgoing.get(command.requestId) !== outgoing || (isBlocked && !isInFlight && !resumesAfterRestart)) return false;
      if (journal !== 'deferred') {
        this.markInFlight(outgoing);
        if (this.requests.get(command.requestId)?.kept?.place === 'writing') {
          this.unsent.push(outgoing);
          return false;
        }
      }
      return retry.takeTurn(now);
    });
  }

  private markInFlight(outgoing: Outgoing): void {
    if (outgoing.isInFlight) return;
    outgoing.isInFlight = true;
    const { command } = outgoing;
    this.requests.onInFlight(command.requestId);
    this.requests.journal(command, getTraits(command).journal === 'deferred');
  }
}

/**
 * Returns the accepted commands that a recovery could have dropped when this kiosk stepped down, unless it has taken part in Paxos
 * since. They have two `pending` records in a row, because one would not tell these cases apart after a restart:
 *
 * 1. A leader is cut off, accepts a buy of ticket 7, steps down and journals the buy. The others sell ticket 7 to somebody else. A recovery
 *    here must drop the buy, or the ticket is sold twice.
 * 2. A kiosk forwards a buy and journals it. It becomes the leader, commits the buy, takes the money, and loses power before it saves its
 *    commit index. A recovery must keep the buy, although a deferred write or a checkpoint may have put its record after the `accept`.
 *
 * So only `onLeadershipLost` may write a pair. `PendingRequests.journal` writes once until the command is committed, and a checkpoint
 * repeats the record behind the votes that this kiosk has observed. If it has observed none, a checkpoint may write a pair too. But then
 * it has never led another voter: it has either no `accept` of its own ballot, or is the only voter, which needs no recovery.
 * Every simulated run checks this (`simulator/pendingPairs.ts`).
 */
function listAbandoned(journal: readonly JournalRecord[], self: Identity): readonly Command[] {
  const tail = journal.slice(journal.findLastIndex(({ t }) => t === 'promise' || t === 'accept' || t === 'learn') + 1);
  const ids = tail.map((record) => (record.t === 'pending' ? record.command.requestId : null));
  const doubled = ids.filter((id, index) => id !== null && id === ids[index + 1]);
  if (doubled.length === 0) return [];
  const accepted = journal.flatMap((record) =>
    record.t === 'accept' && isSameIdentity(record.ballot, self) ? commandsIn(record.value) : [],
  );
  return doubled.flatMap((id) => accepted.findLast(({ requestId }) => requestId === id) ?? []);
}

/** Divides commands among messages. A message that is too large would close the link, again at every retry. */
function toPages(commands: readonly Command[]): Command[][] {
  const pages: Command[][] = [];
  let bytes = 0;
  for (const command of commands) {
    const { length } = JSON.stringify(command);
    const page = pages.at(-1);
    const fits = page !== undefined && bytes + length <= PAGE_BYTES;
    if (fits) page.push(command);
    else pages.push([command]);
    bytes = fits ? bytes + length : length;
  }
  return pages;
}

/** Returns the ids of a committed value's commands. A cancellation also decides the outcome of its target, even if it fails. */
function listDecidedIds(value: Value): readonly RequestId[] {
  const commands = commandsIn(value);
  return [...commands.map(({ requestId }) => requestId), ...commands.map(findCancelTarget).filter((id) => id !== null)];
}
