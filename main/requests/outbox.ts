/** Submits this kiosk's commands. `Outbox` saves and retries a clerk's commands until they finish. `Submitter` makes a single attempt. */

import { randomBytes } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { ZodError } from 'zod';
import { type ActionsView, DELAY_THRESHOLD_MS } from '../../shared/api/actions';
import { toCommandView } from '../../shared/api/log';
import { isFinal, type ProgressListener, type ProgressResponse, type Refusal, type Response } from '../../shared/api/responses';
import { type Command, commandSchema, findLoggedDefinition } from '../../shared/commands';
import type { ChangeCommand } from '../../shared/commands/change';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../shared/commands/fields';
import type { CommandResult } from '../../shared/commands/results';
import { OPERATOR, usesDrawer } from '../../shared/domain/clerks';
import type { RequestId } from '../../shared/domain/ids';
import { describeError, type LocalizedMessage, localized, messageFields, toMessageFields } from '../../shared/i18n/messages';
import { checkAtDoor, NO_MAJORITY_MS, type Outcome } from '../engine';
import { hasUnknownParts } from '../storage/errors';
import { writeDurably } from '../storage/files';
import { QUARANTINE_FOLDER } from '../storage/quarantine';
import { commandFingerprint } from '../tickets';
import { type CommandBase, explainNotSent, explainOutcome, type HandlerDeps, refusalFactory } from './handlers/handler';

export const RETRY_MS = 500;
const ID_BYTES = 6;
/** The polling interval for a request that arrives during startup and waits for the kiosk to read its log. */
const STARTUP_POLL_MS = 100;

/** A request that has been checked and turned into a command, but not sent yet. */
export interface Submission {
  readonly command: Command;
  /** Makes the first attempt. */
  send(onProgress?: ProgressListener): Promise<Response>;
  /** Adds the details that every refusal of this command gets. */
  explain(refusal: Refusal): Refusal;
}

/** Checks a request. Resolves with its response if there is no command to send. */
type Prepare = () => Promise<Submission | Response>;

/** Submits a saved command again. `restored` means that an earlier process saved it. */
export type Resubmit = (command: Command, restored: boolean, onProgress: ProgressListener) => Promise<Response>;

interface Action {
  readonly clerk: string;
  readonly op: string;
  /** The command to submit. It is null until the request has been validated and turned into a command. */
  command: Command | null;
  /** Whether the command must be kept on disk, because it has taken effect or still may. */
  mustPersist: boolean;
  /** True until the command has been written to disk for the first time. */
  isUnsaved?: boolean;
  /** Whether the action is listed in the view, because it is slow, has reported progress or was restored from disk. */
  isListed: boolean;
  progress: ProgressResponse | null;
  response: Response | null;
  readonly outcome: Promise<Response>;
}

/**
 * The outbox for every change that a clerk makes in the window. A command is saved before it is sent, is retried with the same request
 * id until its outcome is final, and is kept until the clerk has seen that outcome. So each action takes effect at most once and the
 * clerk learns how it ended, whether the network stalls, the page reloads or the kiosk restarts.
 */
export class Outbox extends EventEmitter<{ change: [] }> {
  /** A warning for the clerk. It is set if the actions that were saved before the last restart could not be restored. */
  warning: LocalizedMessage | null = null;
  private readonly byId = new Map<RequestId, Action>();
  private version = 0;
  private lastWrite: Promise<unknown> = Promise.resolve();
  /** The queued write, if any. Changes made before it starts are coalesced into it. */
  private nextWrite: Promise<string | null> | null = null;

  constructor(
    private readonly file: string,
    private readonly resubmit: Resubmit,
    private readonly log: (line: string) => void,
  ) {
    super();
  }

  /** Resumes the actions saved by an earlier process. Call it once, before `run`. */
  restore(): void {
    for (const command of this.read())
      Object.assign(this.add(command.requestId, command, null), { command, mustPersist: true, isListed: true });
  }

  /** Runs a request and resolves with its final response, however long that takes. A repeated id gets the first request's response. */
  async run(id: RequestId, request: Pick<Action, 'clerk' | 'op'>, prepare: Prepare): Promise<Response> {
    const action = this.byId.get(id) ?? this.add(id, request, prepare);
    if (action.clerk === request.clerk && action.op === request.op) return action.outcome;
    return refusalFactory(request.op, id)('id_reused', messageFields('id_reused', id));
  }

  /** Returns the command of an action whose outcome is still unknown, or null. */
  findPendingCommand(id: RequestId): Command | null {
    const action = this.byId.get(id);
    return action?.response === null ? action.command : null;
  }

  /** Forgets an action once a clerk has seen its outcome. `isVisible` reports which actions that clerk may see. */
  acknowledge(id: RequestId, isVisible: (clerk: string, op: string) => boolean): void {
    const action = this.byId.get(id);
    if (action !== undefined && action.response !== null && isVisible(action.clerk, action.op)) this.forget(id, action);
  }

  view(isVisible: (clerk: string, op: string) => boolean): ActionsView {
    const actions = [...this.byId].flatMap(([id, { command, clerk, isListed, response, progress }]) => {
      // A cancellation is not listed itself. It shows as `cancelling` on the action that it cancels.
      if (command === null || command.op === 'cancel' || !isListed || !isVisible(clerk, command.op)) return [];
      const cancellation = this.findCancellation(id);
      return [{ command: toCommandView(command), response, progress, cancelling: cancellation !== undefined && !cancellation.isUnsaved }];
    });
    return { version: this.version, actions };
  }

  /** Registers an action and starts it. `prepare` is null for an action restored from disk. */
  private add(id: RequestId, { clerk, op }: Pick<Action, 'clerk' | 'op'>, prepare: Prepare | null): Action {
    const outcome = Promise.resolve().then(async () => {
      const onProgress = (progress: ProgressResponse) => this.update(action, { progress, isListed: true });
      const firstResponse = prepare === null ? null : await this.tryOnce(id, action, () => this.start(action, prepare, onProgress));
      const response = await this.retryUntilFinal(action, firstResponse, onProgress);
      if (action.command === null || op === 'cancel') this.forget(id, action);
      else this.update(action, { response });
      return response;
    });
    const action: Action = { clerk, op, command: null, mustPersist: false, isListed: false, progress: null, response: null, outcome };
    this.byId.set(id, action);
    return action;
  }

  /** Makes the first attempt at an action. Its command is sent only once it is durable. */
  private async start(action: Action, prepare: Prepare, onProgress: ProgressListener): Promise<Response> {
    const submission = await prepare();
    if ('ok' in submission) return submission;
    const { command, send, explain } = submission;
    const refuse = refusalFactory(action.op, command.requestId);
    if (this.duplicatesPendingAction(command)) return explain(refuse('no_majority', messageFields('still_checking')));
    Object.assign(action, { command, mustPersist: true, isUnsaved: true });
    setTimeout(() => this.byId.get(command.requestId) === action && this.update(action, { isListed: true }), DELAY_THRESHOLD_MS).unref();
    const errorCode = await this.write();
    if (errorCode !== null) action.mustPersist = false;
    else action.isUnsaved = false;
    if (command.op === 'cancel') this.notify();
    return errorCode === null ? send(onProgress) : explain(refuse('faulty', messageFields('action_unsaved', errorCode)));
  }

  /** Retries until the response is final, and returns it. `firstResponse` is null for an action restored from disk. */
  private async retryUntilFinal(action: Action, firstResponse: Response | null, onProgress: ProgressListener): Promise<Response> {
    if (firstResponse !== null && !action.mustPersist) return firstResponse;
    if (firstResponse?.ok === false && firstResponse.reason !== 'timeout' && !isFinal(firstResponse)) {
      // The command never left this kiosk. Remove it from disk before reporting the refusal, or a restart could still send it.
      action.mustPersist = false;
      if ((await this.write()) === null) return firstResponse;
      action.mustPersist = true;
    }
    const command = action.command!;
    for (let response = firstResponse; ; ) {
      const cancellation = this.findCancellation(command.requestId);
      // A successful cancellation undoes the sale, even if the last attempt succeeded. Discard that attempt's response and resubmit.
      if (cancellation !== undefined && (await cancellation.outcome).ok) response = null;
      if (response !== null && isFinal(response)) return response;
      const pause = new Promise((resolve) => setTimeout(resolve, RETRY_MS).unref());
      response = await this.tryOnce(command.requestId, action, () => this.resubmit(command, firstResponse === null, onProgress));
      // The log forgets old results, so an `expired` refusal of a restored command does not prove that the command had no effect.
      if (firstResponse === null && !response.ok && response.reason === 'expired')
        return { ...response, ...messageFields('outcome_forgotten') };
      if (!isFinal(response)) await pause;
    }
  }

  /**
   * Makes one attempt, and never throws. Once the command is saved, an error counts as a timeout, because the command may have been sent.
   */
  private async tryOnce(id: RequestId, action: Action, attempt: () => Promise<Response>): Promise<Response> {
    try {
      return await attempt();
    } catch (error) {
      this.log(`${action.op} ${id} failed: ${String(error)}`);
      return refusalFactory(action.op, id)(action.mustPersist ? 'timeout' : 'faulty', toMessageFields(describeError(error)));
    }
  }

  /**
   * Reports whether the clerk already has an identical action pending, as happens after filling in a dialog twice. Sales are exempt,
   * because identical sales are common.
   */
  private duplicatesPendingAction(command: Command): boolean {
    // Treat all shift commands as identical, because a clerk who repeats a cash pay-out may type a different reason.
    const fingerprint = (candidate: Command) => (candidate.op === 'shift' ? candidate.op : commandFingerprint(candidate).toLowerCase());
    const openCommands = [...this.byId.keys()].flatMap((id) => this.findPendingCommand(id) ?? []);
    return (
      command.op !== 'buy' && openCommands.some((other) => other.clerk === command.clerk && fingerprint(other) === fingerprint(command))
    );
  }

  private findCancellation(id: RequestId): Action | undefined {
    return [...this.byId.values()].find(({ command }) => command?.op === 'cancel' && command.target === id);
  }

  private update(action: Action, change: Partial<Action>): void {
    Object.assign(action, change);
    if (action.isListed) this.notify();
  }

  private forget(id: RequestId, action: Action): void {
    this.byId.delete(id);
    if (action.mustPersist) void this.write();
    if (action.isListed || action.op === 'cancel') this.notify();
  }

  private notify(): void {
    this.version += 1;
    this.emit('change');
  }

  private read(): readonly Command[] {
    try {
      return commandSchema.array().parse(JSON.parse(readFileSync(this.file, 'utf8')));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT' && !hasQuarantinedActions(this.file)) return [];
      this.warning = error instanceof ZodError && hasUnknownParts(error) ? localized('data_newer', this.file) : localized('actions_lost');
      this.log(`${this.file} can't be read: ${(error as Error).message}`);
      return [];
    }
  }

  /** Rewrites the outbox file once all earlier writes have finished. Resolves with the system's error code, or with null on success. */
  private write(): Promise<string | null> {
    const durableCommands = () => [...this.byId.values()].filter(({ mustPersist }) => mustPersist).map(({ command }) => command);
    this.nextWrite ??= this.lastWrite
      .then(() => {
        this.nextWrite = null;
        return writeDurably(this.file, JSON.stringify(durableCommands()));
      })
      .then(
        () => null,
        (error: NodeJS.ErrnoException) => {
          this.log(`${this.file} can't be written: ${error.message}`);
          return error.code ?? error.name;
        },
      );
    this.lastWrite = this.nextWrite;
    return this.nextWrite;
  }
}

/** Submits the commands of this kiosk's clients to the engine, and turns their outcomes into responses. */
export class Submitter {
  private requestCount = 0;

  constructor(private readonly deps: HandlerDeps) {}

  /** Returns an id that can't be guessed from earlier ones. */
  newRequestId(): string {
    this.requestCount += 1;
    return `k${this.deps.self.id}-${randomBytes(ID_BYTES).toString('hex')}:${this.requestCount}`;
  }

  /** Returns the fields common to all commands. `approver` is the manager who authorized the request, if any. */
  buildBaseFields(
    request: { readonly id?: string | undefined; readonly clerk?: string | undefined },
    approver: string | undefined,
  ): CommandBase {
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

  /** Returns a command's `shift` field: this kiosk's open shift, or nothing if there is none or the clerk does not use its drawer. */
  buildShiftField(clerk: string): { shift?: number } {
    const openShift = this.deps.engine.tickets.shifts.findOpen(this.deps.self.id);
    return openShift !== null && usesDrawer(clerk, openShift) ? { shift: openShift.shift } : {};
  }

  /** Returns a refusal if a command must not be sent now. It comes before the outbox's write, which a broken disk would hold up. */
  async check(command: Command): Promise<Refusal | null> {
    const { op, requestId } = command;
    // A theft is reported even by a kiosk that must not sell, and a kiosk may ask to be added before it has a log.
    const refusal = op === 'stolen' || op === 'change' ? null : await this.checkReady(op, requestId);
    const atDoor = refusal === null ? checkAtDoor(command, this.deps.engine.tickets) : null;
    return atDoor === null ? refusal : refusalFactory(op, requestId)(atDoor.reason, toMessageFields(atDoor.why));
  }

  /** Returns a refusal if the kiosk can't submit commands. It first waits briefly in case the kiosk is still reading its log at startup. */
  async checkReady(op: Command['op'], requestId: string): Promise<Refusal | null> {
    const { deps } = this;
    const refuse = refusalFactory(op, requestId);
    const problem = deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const deadline = performance.now() + NO_MAJORITY_MS;
    while (deps.engine.tickets.applied === 0 && performance.now() < deadline)
      await new Promise((resolve) => setTimeout(resolve, STARTUP_POLL_MS));
    if (deps.engine.tickets.applied > 0) return null;
    return refuse('no_majority', explainNotSent(op === 'cancel' ? 'known_cancelled' : findLoggedDefinition(op).refusalPhrase, deps));
  }

  /** Checks and sends a command that is one of several steps of a request. */
  async submit(command: Exclude<Command, ChangeCommand>, timeoutMs?: number): Promise<Response> {
    return (await this.check(command)) ?? this.send(command, timeoutMs);
  }

  async send(command: Exclude<Command, ChangeCommand>, timeoutMs?: number): Promise<Response> {
    const outcome = await this.sendForOutcome(command, timeoutMs);
    return 'ok' in outcome ? outcome : resultToResponse(command.op, command.requestId, outcome.result);
  }

  /** Resolves with a command's result, or with a refusal that says why there is none. */
  async sendForOutcome(command: Command, timeoutMs = DEFAULT_REQUEST_TIMEOUT_MS): Promise<Extract<Outcome, { kind: 'applied' }> | Refusal> {
    const { op, requestId } = command;
    const outcome = await this.deps.driver.request(command, timeoutMs);
    if (outcome.kind === 'applied') return outcome;
    return refusalFactory(op, requestId)(...explainOutcome(outcome, requestId, findLoggedDefinition(op).refusalPhrase, this.deps));
  }
}

/**
 * Turns the log's result into a response. It does not handle membership changes or theft reports, whose handlers build their own responses.
 */
export function resultToResponse(op: Exclude<Command['op'], 'change'>, requestId: string, result: CommandResult): Response {
  if (
    result.ok &&
    (result.op === 'change' || result.op === 'stolen' || result.op === 'enrol' || result.op === 'lend' || result.op === 'settle')
  )
    return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
  if (result.ok && result.op === 'buy') {
    // List the fields explicitly, because copying them with a rest pattern measurably slows down a sale.
    const { sale, items, packages, total, payment, shift, remaining, slot, voided, unreported } = result;
    const event = items[0]!.event;
    const tickets = items.length === 1 ? items[0]!.tickets : items.flatMap((item) => item.tickets);
    const response = { ok: true, op: 'buy', sale, items, total, payment, shift, remaining, slot, requestId, event, tickets } as const;
    if (unreported) return { ...response, unreported };
    if (packages !== undefined) return { ...response, packages, ...(voided && { voided }) };
    return voided === undefined ? response : { ...response, voided };
  }
  const { duplicate: _, ...fields } = result;
  if (!fields.ok) return { ...fields, op, requestId };
  return 'items' in fields ? { ...fields, requestId, tickets: fields.items.flatMap((item) => item.tickets) } : { ...fields, requestId };
}

/**
 * Reports whether the outbox held any actions when the data folder was last quarantined. Such actions are not resent, because the folder
 * may have been an old copy. The clerk must still be warned that they may have taken effect.
 */
function hasQuarantinedActions(file: string): boolean {
  const quarantineFolder = path.join(path.dirname(file), QUARANTINE_FOLDER);
  try {
    const newestNumber = Math.max(...readdirSync(quarantineFolder).map(Number).filter(Number.isInteger));
    return readFileSync(path.join(quarantineFolder, String(newestNumber), path.basename(file)), 'utf8') !== '[]';
  } catch {
    return false;
  }
}
