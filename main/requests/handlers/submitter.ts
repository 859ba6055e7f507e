import { randomBytes } from 'node:crypto';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import { findLoggedDefinition } from '../../../shared/commands';
import type { ChangeCommand } from '../../../shared/commands/change';
import { BUY_TIMEOUT_MS } from '../../../shared/commands/fields';
import type { CommandResult } from '../../../shared/commands/results';
import { OPERATOR } from '../../../shared/domain/clerks';
import type { KioskSpec } from '../../../shared/domain/site';
import { localized, type MessageFields, messageFields, type NotDone, toMessageFields } from '../../../shared/i18n/messages';
import { type Engine, NO_MAJORITY_MS, type Outcome } from '../../engine';
import type { History } from '../../history/history';
import type { Driver } from '../../kiosk/driver';
import type { Links } from '../../mesh/links';
import type { AutomaticBackups } from '../../operator/automaticBackups';
import type { SiteFiles } from '../../site/siteFiles';
import type { ViewFeed } from '../../status/viewFeed';

const PROCESS_ID_BYTES = 6;
/** How often a request checks whether a starting kiosk has read its log. */
const POLL_MS = 100;

export interface HandlerDeps {
  readonly self: KioskSpec;
  readonly files: SiteFiles;
  readonly history: History;
  readonly engine: Engine;
  readonly driver: Driver;
  readonly links: Links;
  readonly feed: ViewFeed;
  readonly kiosk: { readonly backups: AutomaticBackups; stop(): Promise<void> };
  readonly log: (line: string) => void;
}

/** Where a clerk's command is saved before it is sent. `Actions` implements this. */
export interface Outbox {
  /** Resolves with a refusal if the command must not be sent. */
  save(command: Command): Promise<Refusal | null>;
}

/** Submits the commands of this kiosk's clients to the engine, and turns their outcomes into responses. */
export class Submitter {
  private readonly processId = randomBytes(PROCESS_ID_BYTES).toString('hex');
  private requestCount = 0;

  constructor(
    private readonly deps: HandlerDeps,
    private readonly outbox: Outbox,
  ) {}

  newRequestId(): string {
    this.requestCount += 1;
    return `k${this.deps.self.id}-${this.processId}:${this.requestCount}`;
  }

  /** Returns the fields common to all commands. `approver` is the manager who authorized the request, if any. */
  baseFields(request: { readonly id?: string | undefined; readonly clerk?: string | undefined }, approver: string | undefined) {
    const requestId = request.id ?? this.newRequestId();
    return {
      requestId,
      kiosk: this.deps.self.id,
      clerk: request.clerk ?? OPERATOR,
      issued: this.deps.engine.requests.findIssuedSlot(requestId) ?? this.deps.engine.tickets.applied,
      at: this.deps.engine.siteTime,
      ...(approver === undefined ? {} : { approver }),
    };
  }

  /** Returns a command's `shift` field: the clerk's open shift at this kiosk, or nothing if there is none. */
  shiftField(clerk: string): { shift?: number } {
    const openShift = this.deps.engine.tickets.shifts.findOpen(this.deps.self.id, clerk);
    return openShift === null ? {} : { shift: openShift.shift };
  }

  async submit(command: Exclude<Command, ChangeCommand>, timeoutMs?: number): Promise<Response> {
    const { op, requestId } = command;
    const outcome = (await this.checkReady(op, requestId)) ?? (await this.submitForOutcome(command, timeoutMs));
    return 'ok' in outcome ? outcome : resultToResponse(op, requestId, outcome.result);
  }

  /** Returns a refusal if the kiosk can't submit commands. It first waits briefly in case the kiosk is still reading its log at startup. */
  async checkReady(op: Command['op'], requestId: string, notDone: NotDone = findLoggedDefinition(op).notDone): Promise<Refusal | null> {
    const { deps } = this;
    const refuse = refusalFactory(op, requestId);
    const problem = deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const deadline = performance.now() + NO_MAJORITY_MS;
    while (deps.engine.tickets.applied === 0 && performance.now() < deadline) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    return deps.engine.tickets.applied > 0 ? null : refuse('no_majority', explainNotSent(notDone, deps));
  }

  /** Saves and submits a command. Resolves with its result, or with a refusal that says why there is none. */
  async submitForOutcome(command: Command, timeoutMs = BUY_TIMEOUT_MS): Promise<Extract<Outcome, { kind: 'applied' }> | Refusal> {
    const { op, requestId } = command;
    // Refuse with `no_majority`, which is not final, because this kiosk may be lagging behind a log that already has the request.
    if (this.deps.engine.tickets.isTooNew(command) && this.deps.engine.tickets.knownResult(command) === null)
      return refusalFactory(op, requestId)('no_majority', messageFields('not_yet'));
    const saveRefusal = await this.outbox.save(command);
    if (saveRefusal !== null) return saveRefusal;
    const outcome = await this.deps.driver.request(command, timeoutMs);
    if (outcome.kind === 'applied') return outcome;
    return refusalFactory(op, requestId)(...explainOutcome(outcome, requestId, findLoggedDefinition(op).notDone, this.deps));
  }
}

export function refusalFactory(op: string, requestId: string) {
  return (reason: Refusal['reason'], explanation: MessageFields): Refusal => ({ ok: false, op, requestId, reason, ...explanation });
}

/** Turns the log's result into a response. Membership changes and thefts have responses of their own. */
export function resultToResponse(op: Exclude<Command['op'], 'change'>, requestId: string, result: CommandResult): Response {
  if (
    result.ok &&
    (result.op === 'change' || result.op === 'stolen' || result.op === 'enrol' || result.op === 'lend' || result.op === 'settle')
  )
    return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
  if (result.ok && result.op === 'buy') {
    // List the fields, because copying them with a rest pattern measurably slows down a sale.
    const { sale, items, total, payment, shift, remaining, slot, voided, unreported } = result;
    const event = items[0]!.event;
    const tickets = items.length === 1 ? items[0]!.tickets : items.flatMap((item) => item.tickets);
    const response = { ok: true, op: 'buy', sale, items, total, payment, shift, remaining, slot, requestId, event, tickets } as const;
    if (unreported) return { ...response, unreported };
    return voided === undefined ? response : { ...response, voided };
  }
  const { duplicate: _, ...fields } = result;
  if (!fields.ok) return { ...fields, op, requestId };
  return 'items' in fields ? { ...fields, requestId, tickets: fields.items.flatMap((item) => item.tickets) } : { ...fields, requestId };
}

/** Explains why a request ended without a result. `notDone` names the action in the message. */
export function explainOutcome(
  outcome: Exclude<Outcome, { kind: 'applied' }>,
  requestId: string,
  notDone: NotDone,
  deps: HandlerDeps,
): [Refusal['reason'], MessageFields] {
  switch (outcome.kind) {
    case 'no_majority':
      return ['no_majority', explainNotSent(notDone, deps)];
    case 'timeout':
      return ['timeout', messageFields('unknown_yet', requestId)];
    case 'faulty':
      return ['faulty', toMessageFields(deps.engine.problem ?? localized('stopped'))];
  }
}

/** Returns the message for a request that was never sent, with the same reason that the kiosk's screen shows. */
export function explainNotSent(notDone: NotDone, { self, feed }: HandlerDeps): MessageFields {
  const { reserve, why } = feed.view;
  if (reserve?.alone) return messageFields('only_selling', notDone);
  return messageFields('unable', notDone, why, self.id);
}
