import type { KioskId, Slot } from '../../../../shared/ballot';
import { isClearlyAfter } from '../../../../shared/clocks';
import type { Command } from '../../../../shared/commands';
import type { ChangeCommand } from '../../../../shared/commands/site/change.format';
import type { RequestId } from '../../../../shared/domain/ids';
import { isOverdue } from '../../../../shared/domain/site/updates';
import { isSameIdentity, type Leadership, type Proposal } from '../../../paxos';
import { commandsIn, type Shop, type Value } from '../../formats/values';
import { type ChangeDeps, type Plan, planChange } from './changes';
import { getTraits } from './traits';

const BATCH_COMMANDS_MAX = 256;
/** The maximum size of one batch, estimated from the length of its commands as JSON. */
const BATCH_BYTES_MAX = 64 * 1024;
/** The capacity of `Batcher.recent` and of `Batcher.older`. */
const RECENT_REQUESTS_MAX = 5_000;

interface BatcherDeps extends ChangeDeps {
  /** Reports whether a peer may still submit commands. */
  readonly mayPropose: (kiosk: KioskId) => boolean;
}

/** The fields that distinguish a resent command from a client's new attempt with the same id. */
type Attempt = Pick<Command, 'kiosk' | 'issued' | 'at'>;

export function isSameAttempt(a: Attempt, b: Attempt): boolean {
  return a.kiosk === b.kiosk && a.issued === b.issued && a.at === b.at;
}

/** Queues everybody's commands while this kiosk leads, and decides what goes into the next slot. */
export class Batcher {
  private readonly commands = new Map<RequestId, Command>();
  private readonly changes = new Map<RequestId, ChangeCommand>();
  /** The peers through which a queued command came: its origin, and its relay if it had one. */
  private readonly senders = new WeakMap<Command, readonly KioskId[]>();
  /**
   * The recently committed requests, by which late duplicates are dropped. When `recent` is full, it becomes `older` and a new map is
   * started. This is faster than deleting the oldest entries of one large Map.
   */
  private recent = new Map<RequestId, Attempt & { readonly slot: Slot }>();
  private older = new Map<RequestId, Attempt & { readonly slot: Slot }>();

  /** @param onProposed called when a command has entered this kiosk's log, and so may take effect */
  constructor(
    private readonly deps: BatcherDeps,
    private readonly onProposed: (command: Command) => void,
  ) {}

  /**
   * Queues a command, unless it is a duplicate of one that is in flight, or of a committed one that its origin has yet to see.
   * @param applied the last slot that the origin had applied. If that includes the command, the origin waits for another commit of it
   * @param senders are omitted for this kiosk's own commands
   */
  enqueue(command: Command, applied: Slot, senders?: readonly KioskId[]): void {
    if (senders !== undefined) this.senders.set(command, senders);
    const id = command.requestId;
    const committed = this.recent.get(id) ?? this.older.get(id);
    if (committed !== undefined && committed.slot > applied && isSameAttempt(committed, command)) return;
    if (this.deps.replica.leadership?.isAnyProposed((value) => commandsIn(value).some(({ requestId }) => requestId === id)))
      this.onProposed(command);
    else if (command.op === 'change') this.changes.set(id, command);
    else this.commands.set(id, command);
  }

  forget(id: RequestId): void {
    this.commands.delete(id);
    this.changes.delete(id);
  }

  /** Clears the queues. The other kiosks send their commands to the next leader. */
  onLeadershipLost(): void {
    this.commands.clear();
    this.changes.clear();
  }

  onCommitted(slot: Slot, value: Value): void {
    for (const { requestId, kiosk, issued, at } of commandsIn(value)) {
      this.forget(requestId);
      this.recent.set(requestId, { kiosk, issued, at, slot });
    }
    if (this.recent.size < RECENT_REQUESTS_MAX) return;
    this.older = this.recent;
    this.recent = new Map();
  }

  /** The replica calls this when it has a free slot, and proposes the result at once. */
  nextProposal(): Proposal<Shop> | null {
    for (const [id, command] of this.changes) if (!this.isStillBelieved(command)) this.changes.delete(id);
    const value = this.nextValue(this.deps.replica.leadership!);
    if (value === null) return null;
    const commands = commandsIn(value);
    for (const command of commands) this.onProposed(command);
    const isAnnouncedToAll = value.kind !== 'batch' || commands.some((command) => getTraits(command).isAnnouncedToAll);
    return { value, waiting: isAnnouncedToAll ? undefined : commands.map(({ kiosk }) => kiosk) };
  }

  /** A sender may be stolen or retired while its command waits. If it was only an honest relay, the origin sends the command again. */
  private isStillBelieved(command: Command): boolean {
    return this.senders.get(command)?.every(this.deps.mayPropose) ?? true;
  }

  /** A new version goes first, then a membership change, then a batch of commands. */
  private nextValue(leadership: Leadership<Shop>): Value | null {
    const isProposing = (kind: Value['kind']) => leadership.isAnyProposed((value) => value.kind === kind);
    const version = this.findNewVersion(leadership);
    if (version !== null && !isProposing('version')) return { kind: 'version', version };
    const plan = this.planNextChange(leadership);
    // A change is planned from the applied log, so it must go into the very next slot. In a later slot, it could outlive this leader, and
    // take effect after a cancellation, a theft or a new version that the plan did not know. Other commands wait too, or the slots in
    // flight might never drain.
    if (plan !== null && leadership.isAnyProposed(() => true)) return null;
    if (plan !== null) this.takeChange('kind' in plan ? plan.command : plan);
    if (plan !== null && 'kind' in plan) return plan;
    const commands: Command[] = plan === null ? [] : [plan];
    const skipsSlot = this.commands.size > 0 && this.hasImportedId(leadership);
    let bytes = 0;
    for (const [id, command] of skipsSlot ? [] : this.commands) {
      bytes += JSON.stringify(command).length;
      if (commands.length > 0 && (commands.length >= BATCH_COMMANDS_MAX || bytes > BATCH_BYTES_MAX)) break;
      this.commands.delete(id);
      if (this.isStillBelieved(command)) commands.push(command);
    }
    // An empty batch sets the log's time. One is due if that time is wrong, or if something in the state is due to end.
    const shop = this.deps.shop();
    const at = this.deps.statuses.clusterTime.now;
    const setsTimeBack = isClearlyAfter(shop.now, at);
    const isTimeDue = () => (setsTimeBack || at >= (shop.deadline ?? Number.POSITIVE_INFINITY)) && !isProposing('batch');
    return commands.length > 0 || skipsSlot || isTimeDue()
      ? { kind: 'batch', at, ...(setsTimeBack ? { setsTimeBack } : {}), commands }
      : null;
  }

  /**
   * Reports whether a sale that is imported, or about to be, has its id from the next slot. That happens if it comes from a longer fork of
   * this log. The slot must then stay empty, because a new sale there would get the same id, and could never be found.
   */
  private hasImportedId(leadership: Leadership<Shop>): boolean {
    const { nextSlot } = leadership;
    const { sales } = this.deps.shop();
    const importsIt = (command: Command) => command.op === 'import' && sales.isIdFrom(nextSlot, command.sale.sale);
    return (
      sales.hasOfflineIdFrom(nextSlot) ||
      [...this.commands.values()].some(importsIt) ||
      leadership.isAnyProposed((value) => commandsIn(value).some(importsIt))
    );
  }

  /** Returns the command version that a manager has allowed and all members support, or null if it is not newer than the log's. */
  private findNewVersion(leadership: Leadership<Shop>): number | null {
    const { config, replica, statuses, shop } = this.deps;
    const { commandsVersion, updates } = shop();
    if (updates?.finished === undefined || isOverdue(updates.finished, statuses.clusterTime.now)) return null;
    const allowed = Math.min(config.supports, updates.finished.version);
    if (allowed <= commandsVersion || leadership.isChangePending) return null;
    const peers = replica.configurations.newest!.members.filter((member) => !isSameIdentity(member, config.self));
    const version = Math.min(
      allowed,
      ...peers.map((member) => (replica.peers.findLinkedNeighbour(member) && statuses.get(member.node))?.supports ?? 0),
    );
    return version > commandsVersion ? version : null;
  }

  /** Returns the plan for the first queued change that need not wait, or null. */
  private planNextChange(leadership: Leadership<Shop>): Plan | null {
    for (const command of this.changes.values()) {
      const plan = planChange(this.deps, leadership, command);
      if (plan !== null) return plan;
    }
    return null;
  }

  private takeChange({ requestId, change, outcome }: ChangeCommand): void {
    this.changes.delete(requestId);
    if (change.kind === 'leader' && outcome === 'done') this.deps.enqueueInput({ type: 'hand-over', to: change.kiosk });
  }
}
