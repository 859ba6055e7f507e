import type { CommandResult } from '../../shared/api/responses';
import type { KioskId, Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { ChangeCommand } from '../../shared/commands/change';
import type { RequestId } from '../../shared/commands/fields';
import type { AppliedEntry } from '../log/appliedEntry';
import { NO_MAJORITY_MS } from './timing';

/** The outcome of a request for its client. */
export type Outcome =
  | {
      readonly kind: 'applied';
      readonly result: CommandResult;
      readonly slot: Slot | null;
      /** It is the result of this very request. Otherwise it is what the state says now of an earlier one with this id. */
      readonly own: boolean;
    }
  | { readonly kind: 'no_majority' | 'timeout' | 'faulty' };

interface OpenRequest {
  readonly command: Command;
  /** No earlier request with this id is known here. */
  readonly first: boolean;
  readonly resolve: (outcome: Outcome) => void;
  readonly startedAt: number;
  readonly deadlineAt: number;
  /** A chosen change that is not yet in force. */
  awaits: Awaited | null;
}

/** A change that was chosen at a slot. It waits until its members decide, or until its leader leads. */
interface Awaited {
  readonly slot: Slot;
  readonly leader: KioskId | null;
}

export interface PendingRequestsDeps {
  readonly now: () => number;
  readonly propose: (command: Command) => void;
  readonly withdraw: (id: RequestId) => void;
  /** The applied log's answer to the command, or null. */
  readonly known: (command: Command) => CommandResult | null;
  /** A leader is reached, or will soon be elected. */
  readonly selling: () => boolean;
  /** The kiosk sells from its reserve. */
  readonly alone: () => boolean;
  /** This request was sold from the reserve. Its try through the log was given up, so that result does not count. */
  readonly soldOffline: (id: RequestId) => boolean;
}

/**
 * The open requests of this kiosk's clients. A buy ends with the log's answer, with `no_majority` or `faulty` if it never left
 * this kiosk, or with `timeout` if the outcome is unknown.
 */
export class PendingRequests {
  /** By request id. */
  private readonly byId = new Map<RequestId, readonly OpenRequest[]>();
  /** Requests that wait for a chosen change to be in force. */
  private readonly awaiting = new Set<OpenRequest>();
  /** Commands that have left this kiosk without an answer: their outcome is unknown. */
  private readonly inFlight = new Map<RequestId, Command>();

  constructor(private readonly deps: PendingRequestsDeps) {}

  /** Adds requests from earlier runs whose outcome is unknown. */
  remember(pending: readonly Command[]): void {
    for (const command of pending) this.inFlight.set(command.requestId, command);
  }

  /** The applied slot when an unanswered request was first made here, which retries keep; null for a new one. */
  issued(id: RequestId): Slot | null {
    return this.inFlight.get(id)?.issued ?? null;
  }

  start(command: Command, timeoutMs: number): Promise<Outcome> {
    const known = this.deps.known(command);
    if (known !== null && !(command.op === 'change' && known.ok))
      return Promise.resolve({ kind: 'applied', result: known, slot: null, own: false });
    const startedAt = this.deps.now();
    const first = !this.inFlight.has(command.requestId) && !this.byId.has(command.requestId);
    return new Promise((resolve) => {
      this.add({ command, first, resolve, startedAt, deadlineAt: startedAt + timeoutMs, awaits: null });
      // A cancel is in the journal from the start, so it counts as under way.
      if (command.op === 'cancel') this.inFlight.set(command.requestId, command);
      this.deps.propose(command);
    });
  }

  onInFlight(id: RequestId): void {
    for (const { command } of this.byId.get(id) ?? []) this.inFlight.set(id, command);
  }

  /** The ledger has answered a command. */
  onAnswered(command: Command, result: CommandResult): void {
    this.inFlight.delete(command.requestId);
    for (const request of this.byId.get(command.requestId) ?? []) {
      if (request.command === command)
        this.end(request, { kind: 'applied', result, slot: null, own: !result.ok || 'unreported' in result });
      else {
        // Another client used the same id, maybe for something else. The ledger answers it, too.
        this.inFlight.set(command.requestId, request.command);
        this.deps.propose(request.command);
      }
    }
  }

  onEntry({ slot, value, results }: AppliedEntry): void {
    if (value.kind === 'batch') this.onBatch(value.commands, results, slot);
    if (value.kind === 'configuration') this.onApplied(value.command, slot, true);
  }

  /** The commands of a slot were applied with these results. */
  onBatch(commands: readonly Command[], results: readonly CommandResult[], slot: Slot): void {
    // In a batch of buys none can have cancelled another.
    const areCurrent = commands.every(({ op }) => op === 'buy');
    for (const [index, command] of commands.entries()) {
      const result = results[index];
      // After `lent` the engine tries again.
      if (result?.ok !== false || result.reason !== 'lent') this.onApplied(command, slot, false, areCurrent ? result : undefined);
    }
  }

  /**
   * A command was applied.
   * @param configuration it is a configuration entry
   * @param current its result, if nothing has changed it since
   */
  onApplied(command: Command, slot: Slot, configuration: boolean, current?: CommandResult): void {
    this.settle(command.requestId, command, slot, configuration, current);
    // Also answers those who wait for the cancelled request, unless the cancel was refused for its id or age.
    if (command.op === 'cancel' && !isRefusedUnread(this.deps.known(command))) this.settle(command.target, command, slot, false);
  }

  /** A snapshot replaced the state. Answers the requests that it has answers for. */
  onInstalled(): void {
    const commands = [...this.inFlight.values(), ...[...this.all()].map(({ command }) => command)];
    for (const command of commands) if (this.deps.known(command) !== null) this.settle(command.requestId, null, null, false);
  }

  /**
   * Answers everybody who waits for this request.
   * @param applied the command that was applied at `slot`; null if unknown
   * @param configuration it is a configuration entry
   * @param current the result of `applied`, if nothing has changed it since
   */
  private settle(id: RequestId, applied: Command | null, slot: Slot | null, configuration: boolean, current?: CommandResult): void {
    this.inFlight.delete(id);
    for (const request of this.byId.get(id) ?? []) {
      const { command } = request;
      const isOwn = applied !== null && request.first && isSameTry(command, applied);
      // Another request may use the same id for something else: each is told what the log says of its own contents.
      const isCurrent = isOwn && current !== undefined && current.duplicate === undefined && !this.deps.soldOffline(id);
      const result = isCurrent ? current : this.deps.known(command);
      if (result === null) {
        if (this.deps.soldOffline(id)) this.inFlight.set(id, command);
        continue;
      }
      const leader = command.op === 'change' && command.change.kind === 'leader' ? command.change.kiosk : null;
      // A repeated change is in the log twice. The first one decides when it is in force.
      const repeated = result.ok && result.op === 'change' && (slot === null || result.slot < slot);
      if (result.ok && result.op === 'change' && (configuration || repeated || leader !== null)) {
        request.awaits ??= { slot: result.slot, leader };
        this.awaiting.add(request);
      } else this.end(request, { kind: 'applied', result, slot, own: isOwn });
    }
  }

  /** A chosen change is not yet in force. */
  get awaitsChange(): boolean {
    return this.awaiting.size > 0;
  }

  /** Answers changes that are now in force. `inForce`: all chosen configurations are; `leader`: the current one. */
  onChanged(inForce: boolean, leader: KioskId | null): void {
    for (const request of this.awaiting) {
      const { awaits } = request;
      if (awaits === null) continue;
      const { slot } = awaits;
      const done = awaits.leader === null ? inForce : awaits.leader === leader;
      if (done) this.end(request, { kind: 'applied', result: { ok: true, op: 'change', slot }, slot, own: true });
    }
  }

  /** Ends requests that have waited too long. Called regularly. */
  tick(): void {
    const now = this.deps.now();
    const selling = this.deps.selling();
    for (const request of this.all()) {
      const { command, startedAt, deadlineAt } = request;
      const late = now >= deadlineAt;
      const cutOff = !selling && now - startedAt >= NO_MAJORITY_MS;
      // An addition that waits at the leader for the new kiosk is under way, too.
      const underWay = this.isUnderWay(command) || (selling && isAddition(command));
      if (underWay) {
        // A kiosk that sells alone has a queue to serve: its printer and its clerk must not wait for the log.
        if (late || (cutOff && command.op !== 'buy' && command.op !== 'change' && this.deps.alone()))
          this.giveUp(request, { kind: 'timeout' });
      } else if (late || cutOff) this.giveUp(request, { kind: 'no_majority' });
    }
  }

  /** The kiosk has failed or is shutting down: ends all requests. */
  fail(): void {
    for (const request of this.all()) this.end(request, { kind: this.isUnderWay(request.command) ? 'timeout' : 'faulty' });
  }

  /** The command may still take effect, or has: it has left this kiosk, or is a chosen change that is not yet in force. */
  private isUnderWay(command: Command): boolean {
    return this.inFlight.has(command.requestId) || this.deps.known(command) !== null;
  }

  /** The slot at which a change was chosen; null if it was not yet. */
  chosenAt(command: ChangeCommand): Slot | null {
    for (const { awaits } of this.byId.get(command.requestId) ?? []) if (awaits !== null) return awaits.slot;
    return null;
  }

  /** A cancel of this request has started here, and the log has not answered it. */
  isBeingCancelled(id: RequestId): boolean {
    for (const command of this.inFlight.values()) if (command.op === 'cancel' && command.target === id) return true;
    return false;
  }

  /**
   * Ends a request without an answer. Additions and cancels continue by themselves. A buy is no longer forwarded, but may still be
   * sold if it has left this kiosk.
   */
  private giveUp(request: OpenRequest, outcome: Outcome): void {
    const { command } = request;
    const goesOn = isAddition(command) && outcome.kind === 'timeout';
    const others = (this.byId.get(command.requestId)?.length ?? 0) > 1;
    if (!goesOn && !others && command.op !== 'cancel') this.deps.withdraw(command.requestId);
    this.end(request, outcome);
  }

  private *all(): Generator<OpenRequest> {
    for (const same of this.byId.values()) yield* same;
  }

  private add(request: OpenRequest): void {
    const { requestId } = request.command;
    this.byId.set(requestId, [...(this.byId.get(requestId) ?? []), request]);
  }

  private end(request: OpenRequest, outcome: Outcome): void {
    const { requestId } = request.command;
    const others = this.byId.get(requestId)?.filter((other) => other !== request) ?? [];
    if (others.length === 0) this.byId.delete(requestId);
    else this.byId.set(requestId, others);
    this.awaiting.delete(request);
    request.resolve(outcome);
  }
}

function isAddition(command: Command): command is ChangeCommand {
  return command.op === 'change' && command.change.kind === 'add';
}

/** The log refused the command for its id or age only. That says nothing about its target. */
function isRefusedUnread(result: CommandResult | null): boolean {
  return result !== null && !result.ok && (result.reason === 'id_reused' || result.reason === 'expired');
}

/** Whether the applied command is this request, and not one with the same id from an earlier run or another kiosk. */
function isSameTry(given: Command, applied: Command): boolean {
  return given.kiosk === applied.kiosk && given.at === applied.at && given.issued === applied.issued;
}
