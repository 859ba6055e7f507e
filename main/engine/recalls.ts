import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results';
import type { RequestId } from '../../shared/domain/ids';
import type { Reserve } from '../../shared/domain/reserves';
import type { Millis } from '../paxos';
import type { Ledger, RecallingCommand } from '../tickets';
import type { EngineDeps } from './effects';
import type { PendingRequests } from './pendingRequests';

/** How long a command waits for an unreachable kiosk to return its reserve, before it is retried without that reserve. */
const RECALL_WAIT_MS = 1_000;
/** The longest wait for a kiosk that is reachable but does not return its reserve, for example because its disk hangs. */
const SETTLE_TIMEOUT_MS = 10_000;

interface Recall {
  /** The command as it was last proposed. */
  command: RecallingCommand;
  startedAt: Millis;
  /** The reserves that the command is waiting for, and when the wait began. Null while a retry is in flight. */
  awaited: { readonly reserves: readonly string[]; readonly since: Millis } | null;
}

/**
 * Retries commands that the log has refused with the reason `lent`, until they have a final result. That reason means that the command
 * needs tickets from the kiosks' offline reserves, and that those kiosks have been asked to return them.
 */
export class Recalls {
  /** The pending commands that could trigger a recall of reserves, by request id. `inFlight` is set once a command may take effect. */
  private readonly tracked = new Map<RequestId, { readonly command: RecallingCommand; inFlight: boolean }>();
  private readonly recalls = new Map<RequestId, Recall>();
  /** Reserves that were not returned within SETTLE_TIMEOUT_MS. They count as unreachable, so that later buys do not wait for them again. */
  private readonly stuckReserves = new Set<string>();

  constructor(
    private readonly deps: EngineDeps,
    private readonly ledger: Ledger,
    private readonly requests: Pick<PendingRequests, 'onInFlight'>,
  ) {
    for (const command of deps.forwarder.pendingCommands) {
      this.intercept(command);
      this.onInFlight(command.requestId);
    }
  }

  get pending(): readonly Command[] {
    return [...this.recalls.values()].map(({ command }) => command);
  }

  /** Tracks a client's command. Returns true if it is already being retried, and so must not be passed to the replica. */
  intercept(command: Command): boolean {
    if (mayTriggerRecall(command) && !this.tracked.has(command.requestId))
      this.tracked.set(command.requestId, { command, inFlight: false });
    return this.recalls.has(command.requestId);
  }

  isInFlight(id: RequestId): boolean {
    return this.tracked.get(id)?.inFlight === true;
  }

  onInFlight(id: RequestId): void {
    const entry = this.tracked.get(id);
    if (entry !== undefined) entry.inFlight = true;
  }

  /**
   * Handles a withdrawn command. If a recall is under way for it, the command waits to be retried. Otherwise it is forgotten, unless it is
   * in flight, because its client was then told that it may still take effect.
   */
  onWithdrawn(id: RequestId): void {
    const recall = this.recalls.get(id);
    if (recall !== undefined) recall.awaited ??= { reserves: [], since: this.deps.now() };
    else if (this.tracked.get(id)?.inFlight === false) this.tracked.delete(id);
  }

  onApplied({ requestId }: Command, result: CommandResult): void {
    if (!result.ok && result.reason === 'lent') this.waitFor(requestId, result.reserves ?? []);
    else this.forget(requestId);
  }

  /** Rechecks all tracked commands, because the installed snapshot may have skipped their results. */
  onSnapshotInstalled(): void {
    const tickets = this.deps.tickets();
    for (const [id, { command, inFlight }] of this.tracked) {
      if (tickets.findKnownResult(command) !== null) this.forget(id);
      else if (inFlight && tickets.reserves.state() !== null && this.deps.forwarder.isSending(id)) this.waitFor(id, []);
    }
  }

  tick(): void {
    const { tickets, replica } = this.deps;
    for (const [id, recall] of this.recalls) {
      // Stop retrying if the command has meanwhile been cancelled, or sold from this kiosk's own reserve.
      if (tickets().findKnownResult(recall.command) !== null || this.ledger.findByRequest(id) !== undefined) this.forget(id);
      else if (replica.canPropose) this.retryIfDue(recall);
      // Restart the timeout while there is no leader, because reserves can't be returned without one.
      else recall.startedAt = this.deps.now();
    }
  }

  /**
   * Reports whether the kiosk that holds a reserve can be asked to return it. A peer must be reachable directly or through one other kiosk.
   * For this kiosk's own reserve, the result is true unless its ledger records were lost.
   */
  isHolderReachable({ id, kiosk, incarnation }: Reserve): boolean {
    const { config, replica, now, tickets } = this.deps;
    if (!tickets().isMember(incarnation)) return false;
    if (kiosk === config.self.node) return incarnation === config.self.incarnation && !this.ledger.mayBeMissingSales(id);
    const peers = replica.view(now()).peers.filter(({ isReachable }) => isReachable);
    const directPeer = peers.find((peer) => peer.node === kiosk);
    return directPeer === undefined ? peers.some(({ reaches }) => reaches?.includes(kiosk)) : directPeer.incarnation === incarnation;
  }

  private waitFor(id: RequestId, reserves: readonly string[]): void {
    const command = this.tracked.get(id)?.command;
    if (command === undefined) return;
    const now = this.deps.now();
    // The command will be retried and may take effect, so mark it as in flight. It is not necessarily marked already, because the `lent`
    // result could come from another kiosk's attempt with the same request id.
    this.onInFlight(id);
    this.requests.onInFlight(id);
    this.recalls.set(id, { command, startedAt: now, ...this.recalls.get(id), awaited: { reserves, since: now } });
  }

  private retryIfDue(recall: Recall): void {
    const { tickets, now, enqueueInput } = this.deps;
    const { awaited, command, startedAt } = recall;
    if (awaited === null) return;
    const unreturnedReserves = tickets().reserves.open.filter(({ id }) => awaited.reserves.includes(id));
    const waitedMs = now() - startedAt;
    if (waitedMs >= SETTLE_TIMEOUT_MS) for (const { id } of unreturnedReserves) this.stuckReserves.add(id);
    const unreachable = unreturnedReserves.filter((reserve) => this.stuckReserves.has(reserve.id) || !this.isHolderReachable(reserve));
    const someWereReturned = unreturnedReserves.length === 0 || unreturnedReserves.length < awaited.reserves.length;
    const allOthersUnreachable = unreachable.length === unreturnedReserves.length;
    const isDue = (someWereReturned && allOthersUnreachable) || now() - awaited.since >= RECALL_WAIT_MS;
    if (!isDue) return;
    const skippedReserves = waitedMs >= RECALL_WAIT_MS ? unreachable : [];
    // Increment the timestamp, or the leader would drop the retry as a duplicate of the last attempt.
    recall.command = { ...command, at: command.at + 1, without: skippedReserves.map(({ id }) => id) };
    recall.awaited = null;
    enqueueInput({ type: 'withdraw', requestId: command.requestId });
    enqueueInput({ type: 'propose', command: recall.command });
  }

  private forget(id: RequestId): void {
    this.tracked.delete(id);
    this.recalls.delete(id);
  }
}

function mayTriggerRecall(command: Command): command is RecallingCommand {
  if (command.op === 'change') return command.change.kind === 'remove';
  return command.op === 'buy' || command.op === 'hold' || (command.op === 'event' && 'capacity' in command.action);
}
