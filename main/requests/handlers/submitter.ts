import { randomBytes } from 'node:crypto';
import type { Answer, Refusal } from '../../../shared/api/responses';
import { loggedDefinitionOf } from '../../../shared/commands';
import type { ChangeCommand } from '../../../shared/commands/change';
import { BUY_TIMEOUT_MS } from '../../../shared/commands/fields';
import { OPERATOR } from '../../../shared/domain/clerks';
import { type NotDone, say, wordsOf } from '../../../shared/i18n/messages';
import type { Command } from '../../../shared/log/values';
import type { Outcome } from '../../kiosk/pendingRequests';
import { NO_MAJORITY_MS, REVIEW_MS } from '../../kiosk/timing';
import type { KioskParts } from './deps';
import { refusing, resultAnswer, unable, unanswered } from './responses';

const PROCESS_ID_BYTES = 6;

/** Puts the commands of this kiosk's clients into the log, and returns the log's answers. */
export class Submitter {
  private readonly processId = randomBytes(PROCESS_ID_BYTES).toString('hex');
  private counter = 0;

  constructor(private readonly parts: KioskParts) {}

  newId(): string {
    this.counter += 1;
    return `k${this.parts.kiosk}-${this.processId}:${this.counter}`;
  }

  /** The members that all commands have. @param approver the manager whose PIN allowed it */
  base(request: { readonly id?: string | undefined; readonly clerk?: string | undefined }, approver: string | undefined) {
    const requestId = request.id ?? this.newId();
    return {
      requestId,
      kiosk: this.parts.kiosk,
      clerk: request.clerk ?? OPERATOR,
      issued: this.parts.openRequests.issued(requestId) ?? this.parts.tickets().applied,
      at: this.parts.siteTime(),
      ...(approver === undefined ? {} : { approver }),
    };
  }

  /** The clerk's open drawer at this kiosk. */
  drawer(clerk: string): { shift?: number } {
    const open = this.parts.tickets().shifts.openOf(this.parts.kiosk, clerk);
    return open === null ? {} : { shift: open.shift };
  }

  async submit(command: Exclude<Command, ChangeCommand>, timeoutMs?: number): Promise<Answer> {
    const { op, requestId } = command;
    const outcome = (await this.unready(op, requestId)) ?? (await this.outcome(command, timeoutMs));
    return 'ok' in outcome ? outcome : resultAnswer(op, requestId, outcome.result);
  }

  /** Why nothing can be submitted; null if it can. Waits a moment if the kiosk has just started: it may be reading its log. */
  async unready(op: Command['op'], requestId: string, notDone: NotDone = loggedDefinitionOf(op).notDone): Promise<Refusal | null> {
    const { parts } = this;
    const refuse = refusing(op, requestId);
    const problem = parts.problem();
    if (problem !== null) return refuse('faulty', wordsOf(problem));
    const deadline = performance.now() + NO_MAJORITY_MS;
    while (parts.tickets().applied === 0 && performance.now() < deadline) await new Promise((resolve) => setTimeout(resolve, REVIEW_MS));
    return parts.tickets().applied > 0 && !parts.isEarly() ? null : refuse('no_majority', unable(notDone, parts));
  }

  /** What became of a command, or why that is not known. */
  async outcome(command: Command, timeoutMs = BUY_TIMEOUT_MS): Promise<Extract<Outcome, { kind: 'applied' }> | Refusal> {
    const { op, requestId } = command;
    // Not final: another kiosk may know this request, if this one is behind.
    if (this.parts.tickets().isTooNew(command) && this.parts.tickets().answer(command) === null)
      return refusing(op, requestId)('no_majority', say('not_yet'));
    const unsaved = await this.parts.actions.save(command);
    if (unsaved !== null) return unsaved;
    const outcome = await this.parts.openRequests.start(command, timeoutMs);
    if (outcome.kind === 'applied') return outcome;
    return refusing(op, requestId)(...unanswered(outcome, requestId, loggedDefinitionOf(op).notDone, this.parts));
  }
}
