import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { takesVote } from '../../../../shared/commands/site/change.format';
import type { RequestId } from '../../../../shared/domain/ids';
import type { Reserve } from '../../../../shared/domain/reserves/reserves';
import type { Ledger, RecallingCommand } from '../../tickets';
import type { EngineDeps } from '../effects';
import type { Recall } from '../proposals/pendingRequest';
import type { PendingRequests } from '../proposals/pendingRequests';

/** How long a command waits for an unreachable kiosk to return its reserve, before it is retried without that reserve. */
const RECALL_WAIT_MS = 1_000;
/** The longest wait for a kiosk that is reachable but does not return its reserve, for example because its disk hangs. */
const SETTLE_TIMEOUT_MS = 10_000;

/**
 * Retries commands that the log has refused with the reason `lent`, until they have a final result. That reason means that the command
 * needs tickets from the kiosks' offline reserves, and that those kiosks have been asked to return them.
 */
export class Recalls {
  /** Reserves that were not returned within SETTLE_TIMEOUT_MS. They count as unreachable, so that later buys do not wait for them again. */
  private readonly stuckReserves = new Set<string>();

  constructor(
    private readonly deps: EngineDeps,
    private readonly ledger: Ledger,
    private readonly requests: PendingRequests,
  ) {}

  /** If a recall is under way for a withdrawn command, the command waits to be retried, because it is in flight. */
  onWithdrawn(id: RequestId): void {
    const recall = this.requests.get(id)?.recall;
    if (recall) recall.awaited ??= { reserves: [], since: this.deps.now() };
  }

  onApplied({ requestId }: Command, result: CommandResult): void {
    if (!result.ok && result.reason === 'lent') this.waitFor(requestId, result.reserves ?? []);
  }

  /** Retries the commands that are in flight, because the installed snapshot may have skipped their refusals. */
  onSnapshotInstalled(): void {
    const { shop, forwarder } = this.deps;
    if (shop().reserves.state() === null) return;
    for (const { command, isInFlight } of this.requests.all())
      if (isInFlight && forwarder.isSending(command.requestId)) this.waitFor(command.requestId, []);
  }

  tick(): void {
    const { shop, replica } = this.deps;
    for (const request of this.requests.all()) {
      const { recall, command } = request;
      if (recall === null) continue;
      // Stop retrying if the command has meanwhile expired, or been sold from this kiosk's own reserve.
      if (shop().findKnownResult(recall.command) !== null || this.ledger.findByRequest(command.requestId) !== undefined)
        request.recall = null;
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
    const { config, replica, statuses, shop } = this.deps;
    if (!shop().isMember(incarnation)) return false;
    if (kiosk === config.self.node) return incarnation === config.self.incarnation && !this.ledger.mayBeMissingSales(id);
    if (replica.peers.reaches(kiosk)) return replica.peers.findLinkedNeighbour({ node: kiosk, incarnation }) !== undefined;
    return replica.peers.reachableNeighbours().some(({ peer }) => statuses.get(peer.node)?.reaches.includes(kiosk));
  }

  private waitFor(id: RequestId, reserves: readonly string[]): void {
    const request = this.requests.get(id);
    if (request === undefined || request.phase === 'held' || !mayTriggerRecall(request.command)) return;
    const now = this.deps.now();
    // The command will be retried and may take effect, so mark it as in flight. It is not necessarily marked already, because the `lent`
    // result could come from another kiosk's attempt with the same request id.
    request.move('let-go');
    request.recall = { command: request.command, startedAt: now, ...request.recall, awaited: { reserves, since: now } };
  }

  private retryIfDue(recall: Recall): void {
    const { shop, now, enqueueInput } = this.deps;
    const { awaited, command, startedAt } = recall;
    if (awaited === null) return;
    const unreturnedReserves = shop().reserves.open.filter(({ id }) => awaited.reserves.includes(id));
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
}

function mayTriggerRecall(command: Command): command is RecallingCommand {
  if (command.op === 'change') return takesVote(command.change);
  return command.op === 'buy' || command.op === 'hold' || command.op === 'list' || (command.op === 'event' && 'capacity' in command.action);
}
