import type { KioskId, Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { RequestId } from '../../../../shared/domain/ids';
import type { Millis } from '../../../paxos';
import type { AppliedEntry } from '../../formats/appliedEntry';
import type { JournalRecord } from '../../formats/journal';
import { findCancelTarget } from '../../tickets';
import type { EngineDeps, Outcome, RequestEvent } from '../effects';
import { isAutomatic } from './automatic';
import { isSameAttempt } from './batcher';
import { type Client, type Move, PendingRequest } from './pendingRequest';
import { getTraits } from './traits';

/** While the log is stalled, a request that has not been sent is refused after this long. The docs promise a response within 1 s. */
export const NO_MAJORITY_MS = 900;
/** While the log is stalled, any other request ends after this long, so that the clerk knows within 1.5 s where it stands. */
const STALLED_REQUEST_MS = 1_300;

/** What may keep this kiosk's requests from getting a result. `Engine.afterStep` supplies it. */
interface Obstacles {
  /** Whether this kiosk must not sell. */
  readonly hasProblem: boolean;
  readonly isStalled: boolean;
  readonly isElecting: boolean;
}

/** Looks up the results of commands in the log and the ledger. */
export interface ResultLookup {
  /** Returns the applied log's result for the command. Returns null if the log has none, or if the ledger has a result instead. */
  findResult(command: Command): CommandResult | null;
  /** Reports whether the ledger has served the request. If so, any result in the log belongs to an abandoned attempt and is ignored. */
  wasServedOffline(id: RequestId): boolean;
}

/**
 * Owns this kiosk's requests, from the window and the command line alike: it has one record for each, keeps the record in the journal, and
 * answers the clients. `Forwarder`, `OfflineHandler` and `Recalls` are the steps that move a request on. A client is answered:
 * - with the result;
 * - with `no_majority` or `faulty`, if its command never left this kiosk;
 * - with `timeout`, if the outcome is unknown.
 */
export class PendingRequests {
  private readonly byId = new Map<RequestId, PendingRequest>();
  /** The clients whose membership change is chosen but not yet in force. */
  private readonly chosenChanges = new Set<Client>();
  /** When the log was last seen to be stalled. */
  private stalledAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly deps: Pick<EngineDeps, 'now' | 'shop' | 'submit' | 'enqueueInput' | 'emit'>,
    private readonly results: ResultLookup,
  ) {}

  get(id: RequestId): PendingRequest | undefined {
    return this.byId.get(id);
  }

  /** Returns the requests, oldest first. */
  all(): Iterable<PendingRequest> {
    return this.byId.values();
  }

  /** Returns the commands that the journal keeps. They may take effect, also if they are no longer sent. */
  listJournaled(): readonly Command[] {
    return [...this.all()].flatMap(({ journaled }) => journaled ?? []);
  }

  /** Returns the clients' commands that are in the journal or wait for reserves, unless they were served offline. */
  listUndecided(): readonly Command[] {
    const commands = [...this.all()].flatMap(({ recall, journaled }) => recall?.command ?? journaled ?? []);
    return commands.filter((command) => !isAutomatic(command) && !this.results.wasServedOffline(command.requestId));
  }

  /** Reports whether a `cancel` command for this request is in flight from this kiosk. */
  isBeingCancelled(id: RequestId): boolean {
    for (const { command, isInFlight, kept } of this.all())
      if (isInFlight && (findCancelTarget(command) === id || (kept !== null && findCancelTarget(kept.command) === id))) return true;
    return false;
  }

  /** Whether a client is waiting for a chosen membership change to take effect. */
  get awaitsMembershipChange(): boolean {
    return this.chosenChanges.size > 0;
  }

  /** Adds a command that was in flight when the previous run ended. */
  restore(command: Command): void {
    const request = this.open(command);
    request.kept = { command, place: 'journal' };
    request.isRepeat = true;
    request.move('let-go');
  }

  /** Responds at once if the log already has the result, and otherwise proposes the command. */
  start({ handle, command, timeoutMs, isRepeat }: RequestEvent): void {
    const result = this.results.findResult(command);
    if (result !== null && !(command.op === 'change' && result.ok)) {
      this.deps.emit({ type: 'response', handle, outcome: { kind: 'applied', result, slot: null, own: false } });
      return;
    }
    const startedAt = this.deps.now();
    const request = this.open(command);
    const isFirstAttempt = request.clients.length === 0 && !request.isInFlight;
    const client = { handle, command, isFirstAttempt, startedAt, deadlineAt: startedAt + timeoutMs, chosenChange: null };
    request.clients = [...request.clients, client];
    if (isRepeat) request.isRepeat = true;
    if (!request.isProposed) request.command = command;
    if (getTraits(command).journal === 'at-once') request.move('let-go');
    this.deps.submit({ type: 'propose', command });
  }

  /** Records that a command is on its way to the log. */
  onProposed(command: Command): void {
    const request = this.open(command);
    request.command = command;
    request.move('propose');
  }

  /** Records that a command is no longer on its way to the log. The request is forgotten unless it is in flight or a client waits. */
  onWithdrawn(id: RequestId): void {
    this.move(id, 'withdraw');
  }

  /** Records that a command has left this kiosk, or has entered its journal or ledger. */
  onInFlight(id: RequestId): void {
    const request = this.byId.get(id);
    if (request !== undefined && (request.isProposed || request.clients.length > 0)) request.move('let-go');
  }

  /** Records that one of this kiosk's own commands has entered its log while it leads. */
  onLogged(command: Command): void {
    const request = this.open(command);
    if (request.journaled === null) request.kept = { command, place: 'log' };
  }

  /**
   * Journals a command as pending, so that its client can be told after a restart that it may have taken effect. A crash may lose a
   * deferred record, but if the command was chosen, its result can still be found in the log by its id.
   */
  journal(command: Command, isDeferred: boolean): void {
    const request = this.open(command);
    if (request.journaled !== null) return;
    request.kept = { command, place: 'writing' };
    this.deps.enqueueInput({ type: 'write', record: { t: 'pending', command }, isDeferred });
  }

  onAppended(records: readonly JournalRecord[]): void {
    for (const record of records) {
      const kept = record.t === 'pending' ? this.byId.get(record.command.requestId)?.kept : null;
      if (kept?.place === 'writing') kept.place = 'journal';
    }
  }

  /** Drops a request from the journal, because it is committed or settled. It stays in flight until its result is applied. */
  onCommitted(id: RequestId): void {
    this.change(id, (request) => {
      request.kept = null;
    });
  }

  /** Writes the journaled commands again, because the older journal records are about to be deleted. */
  onCheckpoint(): void {
    for (const command of this.listJournaled()) {
      if (this.isSettled(command)) this.onCommitted(command.requestId);
      else this.deps.enqueueInput({ type: 'write', record: { t: 'pending', command }, isDeferred: false });
    }
    // A request that was given up, and never chosen, expires in the end.
    for (const [id, { command, clients, kept }] of this.byId)
      if (clients.length === 0 && kept === null && this.deps.shop().findKnownResult(command) !== null) this.byId.delete(id);
  }

  /** Reports whether a command needs no journal record, because it has a result or the kiosk will issue it again by itself. */
  isSettled(command: Command): boolean {
    return isAutomatic(command) || this.deps.shop().findKnownResult(command) !== null;
  }

  /** Responds to a request that was served offline. It is called once the ledger records behind the result are durable. */
  onLedgerResult(command: Command, result: CommandResult): void {
    const id = command.requestId;
    this.move(id, 'serve');
    for (const client of this.byId.get(id)?.clients ?? []) {
      if (client.command === command)
        this.respond(client, { kind: 'applied', result, slot: null, own: !result.ok || 'unreported' in result, fromLedger: true });
      else {
        // Another client used the same request id, perhaps for a different command, so that client's command needs its own result.
        this.onInFlight(id);
        this.deps.submit({ type: 'propose', command: client.command });
      }
    }
  }

  onEntry({ slot, value, results }: AppliedEntry): void {
    if (value.kind === 'batch') this.onBatch(value.commands, results, slot);
    if (value.kind === 'configuration') this.onApplied(value.command, slot, true);
  }

  onBatch(commands: readonly Command[], results: readonly CommandResult[], slot: Slot): void {
    const areResultsFinal = !commands.some((command) => getTraits(command).mayChangeOtherResults);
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
    const commands = [...this.all(), ...this.listClients()].map(({ command }) => command);
    for (const command of commands) if (this.results.findResult(command) !== null) this.complete(command.requestId, null, null, false);
  }

  /**
   * Responds to the requests whose membership change has taken effect.
   * @param inForce whether all chosen configurations have taken effect
   * @param leader the current leader
   */
  onMembershipStatus(inForce: boolean, leader: KioskId | null): void {
    for (const client of this.chosenChanges) {
      const { slot, leader: targetLeader } = client.chosenChange!;
      const isDone = targetLeader === null ? inForce : targetLeader === leader;
      if (isDone) this.respond(client, { kind: 'applied', result: { ok: true, op: 'change', slot }, slot, own: true });
    }
  }

  /** Ends the requests that have waited too long. */
  tick(obstacles: Obstacles): void {
    const now = this.deps.now();
    if (obstacles.isStalled) this.stalledAt = now;
    for (const client of this.listClients()) {
      const isOver = now >= client.deadlineAt || now - client.startedAt >= this.findTimeLimit(client, obstacles);
      if (isOver) this.giveUp(client, { kind: this.endsInRefusal(client.command, obstacles) ? 'no_majority' : 'timeout' });
    }
  }

  /** Returns how long after its start a request ends at the latest. It is infinite if only the client's own deadline applies. */
  private findTimeLimit({ command, startedAt }: Client, obstacles: Obstacles): Millis {
    const { hasProblem, isStalled, isElecting } = obstacles;
    // A request that has sat through a stall is late already, even if the log moves again.
    const hasStalled = this.stalledAt >= startedAt && !getTraits(command).mayWaitAtLeader;
    if (!isBlocked(obstacles) && !hasStalled) return Number.POSITIVE_INFINITY;
    const mayGetThrough = !hasProblem && (!isStalled || isElecting);
    if (this.endsInRefusal(command, obstacles)) return mayGetThrough ? STALLED_REQUEST_MS : NO_MAJORITY_MS;
    // A request that the ledger has served waits only for this kiosk's own disk.
    return hasStalled && !this.results.wasServedOffline(command.requestId) ? STALLED_REQUEST_MS : Number.POSITIVE_INFINITY;
  }

  /** Reports whether a request that ends now is refused. Otherwise its outcome is unknown. */
  private endsInRefusal(command: Command, obstacles: Obstacles): boolean {
    return this.mayRefuse(command) && (isBlocked(obstacles) || !getTraits(command).waitsForNewcomer);
  }

  /** Ends all requests, because the kiosk has halted. */
  fail(): void {
    for (const client of this.listClients()) this.respond(client, { kind: this.mayRefuse(client.command) ? 'faulty' : 'timeout' });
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
    this.move(id, 'decide');
    for (const client of this.byId.get(id)?.clients ?? []) {
      const { command } = client;
      const isOwn = appliedCommand !== null && client.isFirstAttempt && isSameAttempt(command, appliedCommand);
      // Two requests may use the same id for different commands, so each request gets the log's result for its own command.
      const hasFinalResult =
        isOwn && finalResult !== undefined && finalResult.duplicate === undefined && !this.results.wasServedOffline(id);
      const result = hasFinalResult ? finalResult : this.results.findResult(command);
      if (result === null) {
        if (this.results.wasServedOffline(id)) this.onInFlight(id);
        continue;
      }
      const leader = command.op === 'change' && command.change.kind === 'leader' ? command.change.kiosk : null;
      // A retried membership change may be in the log twice. Its first entry determines when it comes into force.
      const isRepeat = result.ok && result.op === 'change' && (slot === null || result.slot < slot);
      if (result.ok && result.op === 'change' && (isConfiguration || isRepeat || leader !== null)) {
        client.chosenChange ??= { slot: result.slot, leader };
        this.chosenChanges.add(client);
      } else this.respond(client, { kind: 'applied', result, slot, own: isOwn });
    }
  }

  /**
   * Reports whether it is safe to tell the client that its command had no effect. It is not safe if the command is in flight or already has
   * a result. For example, a membership change has a result once it is chosen, although it takes effect later.
   */
  mayRefuse(command: Command): boolean {
    return !this.byId.get(command.requestId)?.isInFlight && this.results.findResult(command) === null;
  }

  /**
   * Ends a request without a result. A `cancel` or an attempt to add a kiosk continues in the background. Any other command is no longer
   * sent to the leader, but may still take effect if it is in flight.
   */
  private giveUp(client: Client, outcome: Outcome): void {
    const { command } = client;
    const { journal, resumesAfterRestart } = getTraits(command);
    const continues = journal === 'at-once' || (resumesAfterRestart && outcome.kind === 'timeout');
    const othersWait = this.byId.get(command.requestId)!.clients.length > 1;
    if (!continues && !othersWait) this.deps.submit({ type: 'withdraw', requestId: command.requestId });
    this.respond(client, outcome);
  }

  private listClients(): readonly Client[] {
    return [...this.all()].flatMap(({ clients }) => clients);
  }

  private respond(client: Client, outcome: Outcome): void {
    this.change(client.command.requestId, (request) => {
      request.clients = request.clients.filter((other) => other !== client);
    });
    this.chosenChanges.delete(client);
    this.deps.emit({ type: 'response', handle: client.handle, outcome });
  }

  /** Returns the record for a command's id, which is created if necessary. */
  private open(command: Command): PendingRequest {
    let request = this.byId.get(command.requestId);
    if (request === undefined) {
      request = new PendingRequest(command);
      this.byId.set(command.requestId, request);
    }
    return request;
  }

  private move(id: RequestId, move: Move): void {
    this.change(id, (request) => request.move(move));
  }

  /** Changes a record, if there is one, and deletes it if it is over. */
  private change(id: RequestId, change: (request: PendingRequest) => void): void {
    const request = this.byId.get(id);
    if (request === undefined) return;
    change(request);
    if (request.isOver) this.byId.delete(id);
  }
}

function isBlocked({ hasProblem, isStalled }: Obstacles): boolean {
  return hasProblem || isStalled;
}

/** Reports whether the log refused a command without executing it, because its id was reused or it had expired. */
function wasNotExecuted(result: CommandResult | null): boolean {
  return result !== null && !result.ok && (result.reason === 'id_reused' || result.reason === 'expired');
}
