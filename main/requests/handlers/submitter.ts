import { randomBytes } from 'node:crypto';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import { findLoggedDefinition } from '../../../shared/commands';
import type { ChangeCommand } from '../../../shared/commands/change';
import { BUY_TIMEOUT_MS } from '../../../shared/commands/fields';
import { OPERATOR } from '../../../shared/domain/clerks';
import { messageFields, type NotDone, toMessageFields } from '../../../shared/i18n/messages';
import type { Outcome } from '../../kiosk/pendingRequests';
import { HOUSEKEEPING_MS, NO_MAJORITY_MS } from '../../kiosk/timing';
import type { HandlerDeps } from './deps';
import { refusing, resultResponse, unable, unanswered } from './responses';

const PROCESS_ID_BYTES = 6;

/** Puts the commands of this kiosk's clients into the log, and returns the log's answers. */
export class Submitter {
  private readonly processId = randomBytes(PROCESS_ID_BYTES).toString('hex');
  private counter = 0;

  constructor(private readonly deps: HandlerDeps) {}

  newId(): string {
    this.counter += 1;
    return `k${this.deps.kiosk}-${this.processId}:${this.counter}`;
  }

  /** The members that all commands have. @param approver the manager whose PIN allowed it */
  base(request: { readonly id?: string | undefined; readonly clerk?: string | undefined }, approver: string | undefined) {
    const requestId = request.id ?? this.newId();
    return {
      requestId,
      kiosk: this.deps.kiosk,
      clerk: request.clerk ?? OPERATOR,
      issued: this.deps.pendingRequests.issued(requestId) ?? this.deps.tickets().applied,
      at: this.deps.siteTime(),
      ...(approver === undefined ? {} : { approver }),
    };
  }

  /** The clerk's open drawer at this kiosk. */
  drawer(clerk: string): { shift?: number } {
    const open = this.deps.tickets().shifts.findOpen(this.deps.kiosk, clerk);
    return open === null ? {} : { shift: open.shift };
  }

  async submit(command: Exclude<Command, ChangeCommand>, timeoutMs?: number): Promise<Response> {
    const { op, requestId } = command;
    const outcome = (await this.unready(op, requestId)) ?? (await this.outcome(command, timeoutMs));
    return 'ok' in outcome ? outcome : resultResponse(op, requestId, outcome.result);
  }

  /** Why nothing can be submitted; null if it can. Waits a moment if the kiosk has just started: it may be reading its log. */
  async unready(op: Command['op'], requestId: string, notDone: NotDone = findLoggedDefinition(op).notDone): Promise<Refusal | null> {
    const { deps } = this;
    const refuse = refusing(op, requestId);
    const problem = deps.problem();
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const deadline = performance.now() + NO_MAJORITY_MS;
    while (deps.tickets().applied === 0 && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, HOUSEKEEPING_MS));
    return deps.tickets().applied > 0 && !deps.isEarly() ? null : refuse('no_majority', unable(notDone, deps));
  }

  /** What became of a command, or why that is not known. */
  async outcome(command: Command, timeoutMs = BUY_TIMEOUT_MS): Promise<Extract<Outcome, { kind: 'applied' }> | Refusal> {
    const { op, requestId } = command;
    // Not final: another kiosk may know this request, if this one is behind.
    if (this.deps.tickets().isTooNew(command) && this.deps.tickets().answer(command) === null)
      return refusing(op, requestId)('no_majority', messageFields('not_yet'));
    const unsaved = await this.deps.actions.save(command);
    if (unsaved !== null) return unsaved;
    const outcome = await this.deps.pendingRequests.start(command, timeoutMs);
    if (outcome.kind === 'applied') return outcome;
    return refusing(op, requestId)(...unanswered(outcome, requestId, findLoggedDefinition(op).notDone, this.deps));
  }
}
