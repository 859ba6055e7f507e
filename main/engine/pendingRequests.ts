import type { KioskId, Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { ChangeCommand } from '../../shared/commands/change';
import type { CommandResult } from '../../shared/commands/results';
import type { RequestId } from '../../shared/domain/ids';
import type { AppliedEntry } from '../log/appliedEntry';
import type { Millis } from '../paxos';
import { isSameAttempt } from './batcher';
import type { EngineDeps, Outcome, RequestEvent } from './effects';

/** While the log is stalled, a request that has not been sent is refused after this long. The docs promise a response within 1 s. */
export const NO_MAJORITY_MS = 900;
/** While the log is stalled, any other request ends after this long, so that the clerk knows within 1.5 s where it stands. */
const STALLED_REQUEST_MS = 1_300;

interface PendingRequest {
  readonly handle: number;
  readonly command: Command;
  /** True if no earlier request with this id is waiting or in flight at this kiosk. */
  readonly isFirstAttempt: boolean;
  readonly startedAt: Millis;
  readonly deadlineAt: Millis;
  /**
   * Set once the request's membership change is chosen. The request then waits until the change is in force. For a transfer of leadership,
   * it waits until the kiosk in `leader` has taken over.
   */
  chosenChange: { readonly slot: Slot; readonly leader: KioskId | null } | null;
}

/** Looks up the results of commands in the log and the ledger. `Engine` implements this interface. */
export interface ResultLookup {
  /** Returns the applied log's result for the command. Returns null if the log has none, or if the ledger has a result instead. */
  findResult(command: Command): CommandResult | null;
  /** Reports whether the ledger has served the request. If so, any result in the log belongs to an abandoned attempt and is ignored. */
  wasServedOffline(id: RequestId): boolean;
}

/**
 * Tracks the requests that this kiosk's clients are waiting for. Each request ends in one of three ways:
 * - with its result;
 * - with `no_majority` or `faulty`, if its command never left this kiosk;
 * - with `timeout`, if the outcome is unknown.
 */
export class PendingRequests {
  /** The waiting requests, by request id. Each id has a list, because several clients may wait for the same id. */
  private readonly byId = new Map<RequestId, readonly PendingRequest[]>();
  /** The requests whose membership change is chosen but not yet in force. */
  private readonly chosenChanges = new Set<PendingRequest>();
  /**
   * The commands that have been sent to another kiosk or written to the journal or ledger, but have no result yet. They may take effect at
   * any time, so they must not be reported as refused. A command stays here even after its client has stopped waiting.
   */
  private readonly inFlight = new Map<RequestId, Command>();
  /** When the log was last seen to be stalled. */
  private stalledAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly deps: Pick<EngineDeps, 'now' | 'submit' | 'emit'>,
    private readonly results: ResultLookup,
  ) {}

  /** Adds the commands that were in flight when the previous run ended. */
  restore(commands: readonly Command[]): void {
    for (const command of commands) this.inFlight.set(command.requestId, command);
  }

  /** Returns the `issued` slot of an in-flight command, or null if it is not in flight. A retry must carry the same value. */
  findIssuedSlot(id: RequestId): Slot | null {
    return this.inFlight.get(id)?.issued ?? null;
  }

  /** Returns the slot in which a membership change was chosen; null if it is not chosen yet. */
  findChosenSlot(command: ChangeCommand): Slot | null {
    for (const { chosenChange } of this.byId.get(command.requestId) ?? []) if (chosenChange !== null) return chosenChange.slot;
    return null;
  }

  /** Reports whether a `cancel` command for this request is in flight from this kiosk. */
  isBeingCancelled(id: RequestId): boolean {
    for (const command of this.inFlight.values()) if (command.op === 'cancel' && command.target === id) return true;
    return false;
  }

  /** Whether a client is waiting for a chosen membership change to take effect. */
  get awaitsMembershipChange(): boolean {
    return this.chosenChanges.size > 0;
  }

  /** Responds at once if the log already has the result, and otherwise proposes the command. */
  start({ handle, command, timeoutMs }: RequestEvent): void {
    const { requestId } = command;
    const result = this.results.findResult(command);
    if (result !== null && !(command.op === 'change' && result.ok)) {
      this.deps.emit({ type: 'response', handle, outcome: { kind: 'applied', result, slot: null, own: false } });
      return;
    }
    const startedAt = this.deps.now();
    const others = this.byId.get(requestId) ?? [];
    const isFirstAttempt = others.length === 0 && !this.inFlight.has(requestId);
    this.byId.set(requestId, [
      ...others,
      { handle, command, isFirstAttempt, startedAt, deadlineAt: startedAt + timeoutMs, chosenChange: null },
    ]);
    // A cancel is written to the journal at once, even without a leader.
    if (command.op === 'cancel') this.inFlight.set(requestId, command);
    this.deps.submit({ type: 'propose', command });
  }

  /** Records that a command has left this kiosk, or has entered its journal or ledger. */
  onInFlight(id: RequestId): void {
    for (const { command } of this.byId.get(id) ?? []) this.inFlight.set(id, command);
  }

  /** Responds to a request that was served offline. It is called once the ledger records behind the result are durable. */
  onLedgerResult(command: Command, result: CommandResult): void {
    this.inFlight.delete(command.requestId);
    for (const request of this.byId.get(command.requestId) ?? []) {
      if (request.command === command)
        this.respond(request, { kind: 'applied', result, slot: null, own: !result.ok || 'unreported' in result, fromLedger: true });
      else {
        // Another client used the same request id, perhaps for a different command, so that client's command needs its own result.
        this.inFlight.set(command.requestId, request.command);
        this.deps.submit({ type: 'propose', command: request.command });
      }
    }
  }

  onEntry({ slot, value, results }: AppliedEntry): void {
    if (value.kind === 'batch') this.onBatch(value.commands, results, slot);
    if (value.kind === 'configuration') this.onApplied(value.command, slot, true);
  }

  onBatch(commands: readonly Command[], results: readonly CommandResult[], slot: Slot): void {
    // If the batch has only buys, its results are final, because no command in it can have cancelled another.
    const areResultsFinal = commands.every(({ op }) => op === 'buy');
    for (const [index, command] of commands.entries()) {
      const result = results[index];
      // A refusal with the reason `lent` is not final: the tickets are in reserves, and `Recalls` will propose the command again.
      if (result?.ok !== false || result.reason !== 'lent') this.onApplied(command, slot, false, areResultsFinal ? result : undefined);
    }
  }

  /**
   * Completes the requests that were waiting for a command that has just been applied.
   * @param isConfiguration whether the command's log entry sets a new configuration
   * @param finalResult the command's result; omitted if a later command in the same batch may have changed it
   */
  onApplied(command: Command, slot: Slot, isConfiguration: boolean, finalResult?: CommandResult): void {
    this.complete(command.requestId, command, slot, isConfiguration, finalResult);
    // A cancel also decides the outcome of its target.
    if (command.op === 'cancel' && !wasNotExecuted(this.results.findResult(command))) this.complete(command.target, command, slot, false);
  }

  /** Responds to the requests whose results are in a newly installed snapshot. */
  onSnapshotInstalled(): void {
    const commands = [...this.inFlight.values(), ...[...this.all()].map(({ command }) => command)];
    for (const command of commands) if (this.results.findResult(command) !== null) this.complete(command.requestId, null, null, false);
  }

  /**
   * Responds to the requests whose membership change has taken effect.
   * @param inForce whether all chosen configurations have taken effect
   * @param leader the current leader
   */
  onMembershipStatus(inForce: boolean, leader: KioskId | null): void {
    for (const request of this.chosenChanges) {
      const { slot, leader: targetLeader } = request.chosenChange!;
      const isDone = targetLeader === null ? inForce : targetLeader === leader;
      if (isDone) this.respond(request, { kind: 'applied', result: { ok: true, op: 'change', slot }, slot, own: true });
    }
  }

  /** Ends the requests that have waited too long. `hasProblem` means that this kiosk must not sell; `Engine.afterStep` supplies the others. */
  tick({ hasProblem, isStalled, isElecting }: Readonly<Record<'hasProblem' | 'isStalled' | 'isElecting', boolean>>): void {
    const now = this.deps.now();
    if (isStalled) this.stalledAt = now;
    const isBlocked = hasProblem || isStalled;
    for (const request of this.all()) {
      const { command, startedAt, deadlineAt } = request;
      const isLate = now >= deadlineAt;
      // A request that has sat through a stall is late already, even if the log moves again. No customer waits for a membership change.
      const hasStalled = this.stalledAt >= startedAt && command.op !== 'change';
      if (!isLate && !isBlocked && !hasStalled) continue;
      const waitedMs = now - startedAt;
      // Do not refuse a request to add a kiosk: the leader may be holding it until the new kiosk has caught up.
      if (this.mayRefuse(command) && (isBlocked || !isAddMember(command))) {
        if (isLate || waitedMs >= (!isBlocked || (isElecting && !hasProblem) ? STALLED_REQUEST_MS : NO_MAJORITY_MS))
          this.giveUp(request, { kind: 'no_majority' });
        continue;
      }
      // A request that the ledger has served waits only for this kiosk's own disk.
      const endsEarly = hasStalled && !this.results.wasServedOffline(command.requestId);
      if (isLate || (endsEarly && waitedMs >= STALLED_REQUEST_MS)) this.giveUp(request, { kind: 'timeout' });
    }
  }

  /** Ends all requests, because the kiosk has halted. */
  fail(): void {
    for (const request of this.all()) this.respond(request, { kind: this.mayRefuse(request.command) ? 'faulty' : 'timeout' });
  }

  /**
   * Responds to all clients that wait for this request id.
   * @param appliedCommand the command that was applied at `slot`; null if a snapshot skipped it
   */
  private complete(
    id: RequestId,
    appliedCommand: Command | null,
    slot: Slot | null,
    isConfiguration: boolean,
    finalResult?: CommandResult,
  ): void {
    this.inFlight.delete(id);
    for (const request of this.byId.get(id) ?? []) {
      const { command } = request;
      const isOwn = appliedCommand !== null && request.isFirstAttempt && isSameAttempt(command, appliedCommand);
      // Two requests may use the same id for different commands, so each request gets the log's result for its own command.
      const hasFinalResult =
        isOwn && finalResult !== undefined && finalResult.duplicate === undefined && !this.results.wasServedOffline(id);
      const result = hasFinalResult ? finalResult : this.results.findResult(command);
      if (result === null) {
        if (this.results.wasServedOffline(id)) this.inFlight.set(id, command);
        continue;
      }
      const leader = command.op === 'change' && command.change.kind === 'leader' ? command.change.kiosk : null;
      // A retried membership change may be in the log twice. Its first entry determines when it comes into force.
      const isRepeat = result.ok && result.op === 'change' && (slot === null || result.slot < slot);
      if (result.ok && result.op === 'change' && (isConfiguration || isRepeat || leader !== null)) {
        request.chosenChange ??= { slot: result.slot, leader };
        this.chosenChanges.add(request);
      } else this.respond(request, { kind: 'applied', result, slot, own: isOwn });
    }
  }

  /**
   * Reports whether it is safe to tell the client that its command had no effect. It is not safe if the command is in flight or already has
   * a result. For example, a membership change has a result once it is chosen, although it takes effect later.
   */
  private mayRefuse(command: Command): boolean {
    return !this.inFlight.has(command.requestId) && this.results.findResult(command) === null;
  }

  /**
   * Ends a request without a result. A `cancel` or an attempt to add a kiosk continues in the background. Any other command is no longer
   * sent to the leader, but may still take effect if it is in flight.
   */
  private giveUp(request: PendingRequest, outcome: Outcome): void {
    const { command } = request;
    const continues = command.op === 'cancel' || (isAddMember(command) && outcome.kind === 'timeout');
    const othersWait = (this.byId.get(command.requestId)?.length ?? 0) > 1;
    if (!continues && !othersWait) this.deps.submit({ type: 'withdraw', requestId: command.requestId });
    this.respond(request, outcome);
  }

  private *all(): Generator<PendingRequest> {
    for (const requests of this.byId.values()) yield* requests;
  }

  private respond(request: PendingRequest, outcome: Outcome): void {
    const { requestId } = request.command;
    const others = this.byId.get(requestId)?.filter((other) => other !== request) ?? [];
    if (others.length === 0) this.byId.delete(requestId);
    else this.byId.set(requestId, others);
    this.chosenChanges.delete(request);
    this.deps.emit({ type: 'response', handle: request.handle, outcome });
  }
}

function isAddMember(command: Command): command is ChangeCommand {
  return command.op === 'change' && command.change.kind === 'add';
}

/** Reports whether the log refused a command without executing it, because its id was reused or it had expired. */
function wasNotExecuted(result: CommandResult | null): boolean {
  return result !== null && !result.ok && (result.reason === 'id_reused' || result.reason === 'expired');
}
