import { randomBytes } from 'node:crypto';
import type { MutatingRequest } from '../../../shared/api/requests';
import { type Refusal, type Response, refusalFactory } from '../../../shared/api/responses';
import { type Command, type CommandBase, findLoggedDefinition } from '../../../shared/commands';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../shared/commands/fields.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import { OPERATOR, usesDrawer } from '../../../shared/domain/clerks/clerks';
import { localized, type MessageFields, messageFields, type RefusalPhrase, toMessageFields } from '../../../shared/i18n/messages';
import { checkAtDoor, NO_MAJORITY_MS, type Outcome } from '../../core/engine';
import { type Attempt, final, refusedHere, tryAgain } from '../outbox/attempt';
import type { StatusDeps } from '../status/status';

const ID_BYTES = 6;
/** The polling interval for a request that arrives during startup and waits for the kiosk to read its log. */
const STARTUP_POLL_MS = 100;

type SubmitterDeps = Pick<StatusDeps, 'self' | 'engine' | 'driver' | 'feed'>;
type Applied = Extract<Outcome, { kind: 'applied' }>;

/** Work that must be in the log before this kiosk makes a sale, or imports one. */
export interface SaleBarrier {
  readonly isOpen: boolean;
  /** Tries to do the work. It resolves in time, whether or not that has opened the barrier. */
  wait(timeoutMs: number): Promise<void>;
}

/** Submits the commands of this kiosk's clients to the engine, one attempt at a time, and turns their outcomes into responses. */
export class Submitter {
  private requestCount = 0;

  constructor(
    private readonly deps: SubmitterDeps,
    private readonly barrier?: SaleBarrier,
  ) {}

  /** Returns an id that can't be guessed from earlier ones. */
  newRequestId(): string {
    this.requestCount += 1;
    return `k${this.deps.self.id}-${randomBytes(ID_BYTES).toString('hex')}:${this.requestCount}`;
  }

  /** Returns the fields common to all commands. `approver` is the manager who authorized the request, if any. */
  buildBaseFields(request: Pick<MutatingRequest, 'id' | 'clerk'>, approver?: string): CommandBase {
    const requestId = request.id ?? this.newRequestId();
    const { pending } = this.deps.engine.lookUp(requestId);
    return {
      requestId,
      kiosk: this.deps.self.id,
      clerk: request.clerk ?? OPERATOR,
      // A retry must carry the slot of an attempt that may still take effect.
      issued: pending?.isInFlight ? pending.command.issued : this.deps.engine.shop.applied,
      at: this.deps.engine.siteTime,
      ...(approver === undefined ? {} : { approver }),
    };
  }

  /** Returns a command's `shift` field: this kiosk's open shift, or nothing if there is none or the clerk does not use its drawer. */
  buildShiftField(clerk: string): { shift?: number } {
    const openShift = this.deps.engine.shop.shifts.findOpen(this.deps.self.id);
    return openShift !== null && usesDrawer(clerk, openShift) ? { shift: openShift.shift } : {};
  }

  /** Returns a refusal if a command must not be sent now. It comes before the outbox's write, which a broken disk would hold up. */
  async check(command: Command): Promise<Refusal | null> {
    const { op, requestId } = command;
    // A theft is reported even by a kiosk that must not sell, and a kiosk may ask to be added before it has a log.
    const refusal = op === 'stolen' || op === 'change' ? null : await this.checkReady(op, requestId);
    const atDoor = refusal === null ? checkAtDoor(command, this.deps.engine.shop) : null;
    return atDoor === null ? refusal : refusalFactory(op, requestId)(atDoor.reason, toMessageFields(atDoor.why));
  }

  /** Returns a refusal if the kiosk can't submit commands. It first waits briefly in case the kiosk is still reading its log at startup. */
  async checkReady(op: Command['op'], requestId: string): Promise<Refusal | null> {
    const { deps } = this;
    const refuse = refusalFactory(op, requestId);
    const problem = deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const deadline = performance.now() + NO_MAJORITY_MS;
    while (deps.engine.shop.applied === 0 && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, STARTUP_POLL_MS));
    if (deps.engine.shop.applied > 0) return null;
    return refuse('no_majority', explainNotSent(op === 'cancel' ? 'known_cancelled' : findLoggedDefinition(op).refusalPhrase, deps));
  }

  /** Checks and sends a command that is one of several steps of a request. */
  async submit(command: Command, timeoutMs?: number): Promise<Response> {
    return (await this.check(command)) ?? toAttempt(command, await this.send(command, timeoutMs)).response;
  }

  /** Hands a command to the engine. Resolves with its result, or with an attempt that says why there is none. */
  async send(command: Command, timeoutMs = DEFAULT_REQUEST_TIMEOUT_MS, isRepeat = false): Promise<Applied | Attempt<Refusal>> {
    const isSale = command.op === 'buy' || command.op === 'import';
    const isBarred = isSale && this.barrier?.isOpen === false && !(await this.passBarrier(this.barrier, command, timeoutMs));
    const outcome: Outcome = isBarred ? { kind: 'no_majority' } : await this.deps.driver.request(command, timeoutMs, isRepeat);
    return outcome.kind === 'applied' ? outcome : this.explain(outcome, command, findLoggedDefinition(command.op).refusalPhrase);
  }

  /** A repeated request passes, because it must still learn what became of it. */
  private async passBarrier(barrier: SaleBarrier, command: Command, timeoutMs: number): Promise<boolean> {
    const { engine } = this.deps;
    await barrier.wait(timeoutMs);
    return barrier.isOpen || engine.lookUp(command.requestId).pending?.isInFlight || engine.findResult(command) !== null;
  }

  /** Says why a request has ended without a result. `phrase` selects the verb in the message, as in "nothing was sold". */
  explain(outcome: Exclude<Outcome, Applied>, request: { op: string; requestId: string }, phrase: RefusalPhrase): Attempt<Refusal> {
    const { problem, otherLog } = this.deps.engine;
    const refuse = refusalFactory(request.op, request.requestId);
    switch (outcome.kind) {
      case 'timeout':
        return tryAgain(request);
      case 'no_majority':
        return refusedHere(refuse('no_majority', explainNotSent(phrase, this.deps)));
      case 'refused':
        return refusedHere(refuse(outcome.reason, toMessageFields(outcome.why)));
      case 'faulty':
        return refusedHere(refuse('faulty', toMessageFields(problem ?? otherLog ?? localized('stopped'))));
    }
  }
}

/** Returns the message for a request that was never sent, with the same reason that the kiosk's screen shows. */
export function explainNotSent(refusalPhrase: RefusalPhrase, { self, feed }: SubmitterDeps): MessageFields {
  const { reserve, notSellingCause } = feed.sharedView;
  if (reserve?.alone && notSellingCause?.kind !== 'stalled') return messageFields('only_selling', refusalPhrase);
  return messageFields('unable', refusalPhrase, notSellingCause, self.id);
}

/** Takes the log's result, if there is one, as the final response. */
export function toAttempt({ op, requestId }: Command, outcome: Applied | Attempt): Attempt {
  return outcome.kind === 'applied' ? final(resultToResponse(op, requestId, outcome.result)) : outcome;
}

/** Turns the log's result into a response. The handlers of membership changes and theft reports build their own. */
export function resultToResponse(op: Command['op'], requestId: string, result: CommandResult): Response {
  if (
    result.ok &&
    (result.op === 'change' || result.op === 'stolen' || result.op === 'enrol' || result.op === 'lend' || result.op === 'settle')
  )
    return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
  // No client sends it. A hand-in reads its result from the log.
  if (result.ok && result.op === 'merge') return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
  if (result.ok && result.op === 'buy') {
    // List the fields explicitly, because copying them with a rest pattern measurably slows down a sale.
    const { sale, items, packages, total, payment, shift, remaining, slot, voided, unreported } = result;
    const event = items[0]!.event;
    const tickets = items.length === 1 ? items[0]!.tickets : items.flatMap((item) => item.tickets);
    const response = { ok: true, op: 'buy', sale, items, total, payment, shift, remaining, slot, requestId, event, tickets } as const;
    if (unreported) return { ...response, unreported };
    if (result.pickUp !== undefined)
      return { ...response, pickUp: result.pickUp, ...(packages && { packages }), ...(voided && { voided }) };
    if (packages !== undefined) return { ...response, packages, ...(voided && { voided }) };
    return voided === undefined ? response : { ...response, voided };
  }
  const { duplicate: _, ...fields } = result;
  if (!fields.ok) return { ...fields, op, requestId };
  return 'items' in fields ? { ...fields, requestId, tickets: fields.items.flatMap((item) => item.tickets) } : { ...fields, requestId };
}
