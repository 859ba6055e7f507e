import { EventEmitter } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { ZodError, z } from 'zod';
import { DELAY_THRESHOLD_MS } from '../../shared/api/actions';
import type { MutatingRequest } from '../../shared/api/requests';
import {
  isFinal,
  type ProgressListener,
  type ProgressResponse,
  type Refusal,
  type Response,
  refusalFactory,
} from '../../shared/api/responses';
import { type Command, commandSchema } from '../../shared/commands';
import type { RequestId } from '../../shared/domain/ids';
import { appError, describeError, type LocalizedMessage, localized, messageFields, toMessageFields } from '../../shared/i18n/messages';
import { hasUnknownParts } from '../storage/errors';
import { writeDurably } from '../storage/files';
import { QUARANTINE_FOLDER } from '../storage/quarantine';
import { commandFingerprint } from '../tickets';

export const RETRY_MS = 500;
/**
 * Beside the outbox: the ids of its card sales that are paid afterwards, and of their answers. A command does not show that, and the outbox
 * may have been written by 0.4.0, which took the card first. Ids that the outbox no longer has mean nothing.
 */
const QUESTIONS_FILE = 'questions.json';
export const questionsSchema = z.array(z.string());

/** A request that has been checked and turned into a command, but not sent yet. */
export interface Submission {
  readonly command: Command;
  /** Set for a card sale that is paid afterwards, and for its change to cash; see `QUESTIONS_FILE`. */
  readonly isCardStep?: boolean;
  /** Makes the first attempt. */
  send(onProgress?: ProgressListener): Promise<Response>;
  /** Adds the details that every refusal of this command gets. */
  explain(refusal: Refusal): Refusal;
}

/** Checks a request. Resolves with its response if there is no command to send. */
type Prepare = () => Promise<Submission | Response>;

/** Submits a saved command again. `restored` means that an earlier process saved it. */
export type Resubmit = (command: Command, restored: boolean, onProgress: ProgressListener) => Promise<Response>;

/** What the outbox knows of a request before it has a command. */
interface Intent {
  readonly clerk: string;
  readonly op: string;
  /** For a `cancel`, the id of the request; for a change to cash, the id of the sale. See `findTarget`. */
  readonly target?: string | undefined;
  /** How many sign-ins this process had seen at the time of the request. A restored action has none. */
  readonly signIn?: number;
}

export interface Action extends Intent {
  readonly id: RequestId;
  /** The command to submit. It is null until the request has been validated and turned into a command. */
  command: Command | null;
  /** Whether the command must be kept on disk, because it has taken effect or still may. */
  mustPersist: boolean;
  /** Whether the command has been written to disk. */
  isSaved: boolean;
  isCardStep: boolean;
  /** Whether the action is listed in the view, because it is slow, has reported progress or was restored from disk. */
  isListed: boolean;
  /** True while `forgetDurably` waits for the disk. */
  isLeaving: boolean;
  progress: ProgressResponse | null;
  response: Response | null;
  readonly outcome: Promise<Response>;
}

/**
 * The outbox for every change that a clerk makes in the window. A command is saved before it is sent, is retried with the same request
 * id until its outcome is final, and is kept until the clerk has seen that outcome. So each action takes effect at most once and the
 * clerk learns how it ended, whether the network stalls, the page reloads or the kiosk restarts.
 * `Actions` decides when an action is forgotten.
 */
export class Outbox extends EventEmitter<{ change: []; finish: [Action] }> {
  /** A warning for the clerk. It is set if the actions that were saved before the last restart could not be restored. */
  warning: LocalizedMessage | null = null;
  /** Increases with each `change` event. */
  version = 0;
  private readonly byId = new Map<RequestId, Action>();
  /** What `QUESTIONS_FILE` holds, or null if that is unknown. */
  private savedQuestions: readonly RequestId[] | null = [];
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
    for (const command of this.read()) {
      const { requestId, clerk, op } = command;
      const action = this.add(requestId, { clerk, op, target: findTarget(command) }, null);
      const isCardStep = this.savedQuestions!.includes(requestId);
      Object.assign(action, { command, mustPersist: true, isSaved: true, isListed: true, isCardStep });
    }
  }

  /** Ends the warning about lost actions, also for later starts. It never rejects. */
  async endLostWarning(): Promise<void> {
    if (this.warning?.code !== 'actions_lost') return;
    this.warning = null;
    await this.write();
  }

  /** Runs a request and resolves with its final response, however long that takes. A repeated id gets the first request's response. */
  async run(id: RequestId, intent: Intent, prepare: Prepare): Promise<Response> {
    const action = this.byId.get(id) ?? this.add(id, intent, prepare);
    if (action.clerk === intent.clerk && action.op === intent.op) return action.outcome;
    return refusalFactory(intent.op, id)('id_reused', messageFields('id_reused', id));
  }

  /** Returns the actions, oldest first. */
  list(): readonly Action[] {
    return [...this.byId.values()];
  }

  /** Returns the command of an action whose outcome is still unknown, or null. */
  findPendingCommand(id: RequestId): Command | null {
    const action = this.byId.get(id);
    return action?.response === null ? action.command : null;
  }

  findCancellation(id: RequestId): Action | undefined {
    return this.list().find(({ command }) => command?.op === 'cancel' && command.target === id);
  }

  update(action: Action, change: Partial<Action>): void {
    Object.assign(action, change);
    if (action.isListed) this.notify();
  }

  /** Forgets actions at once. A crash before the next write brings all of them back. */
  forget(actions: readonly Action[]): void {
    for (const { id } of actions) this.byId.delete(id);
    if (actions.some(({ mustPersist }) => mustPersist)) void this.write();
    if (actions.some(({ isListed, target }) => isListed || target !== undefined)) this.notify();
  }

  /** Forgets actions once no restart can bring them back. @throws AppError if the disk fails; the actions then stay */
  async forgetDurably(actions: readonly Action[]): Promise<void> {
    for (const action of actions) action.isLeaving = true;
    const errorCode = await this.write();
    for (const action of actions) Object.assign(action, errorCode === null ? { mustPersist: false } : { isLeaving: false });
    if (errorCode !== null) throw appError('action_unsaved', errorCode);
    this.forget(actions);
  }

  /** Registers an action and starts it. `prepare` is null for an action restored from disk. */
  private add(id: RequestId, intent: Intent, prepare: Prepare | null): Action {
    const outcome = Promise.resolve().then(async () => {
      const onProgress = (progress: ProgressResponse) => this.update(action, { progress, isListed: true });
      const firstResponse = prepare === null ? null : await this.tryOnce(id, action, () => this.start(action, prepare, onProgress));
      action.response = await this.retryUntilFinal(action, firstResponse, onProgress);
      if (this.byId.get(id) === action) this.emit('finish', action);
      if (this.byId.get(id) === action && action.isListed) this.notify();
      return action.response;
    });
    const flags = { mustPersist: false, isSaved: false, isCardStep: false, isListed: false, isLeaving: false };
    const action: Action = { ...intent, ...flags, id, command: null, progress: null, response: null, outcome };
    this.byId.set(id, action);
    return action;
  }

  /** Makes the first attempt at an action. Its command is sent only once it is durable. */
  private async start(action: Action, prepare: Prepare, onProgress: ProgressListener): Promise<Response> {
    const submission = await prepare();
    if ('ok' in submission) return submission;
    const { command, isCardStep = false, send, explain } = submission;
    const refuse = refusalFactory(action.op, command.requestId);
    if (this.duplicatesPendingAction(command)) return explain(refuse('no_majority', messageFields('still_checking')));
    Object.assign(action, { command, isCardStep, mustPersist: true });
    setTimeout(() => this.byId.get(command.requestId) === action && this.update(action, { isListed: true }), DELAY_THRESHOLD_MS).unref();
    const errorCode = await this.write();
    if (errorCode !== null) action.mustPersist = false;
    else action.isSaved = true;
    if (action.target !== undefined) this.notify();
    return errorCode === null ? send(onProgress) : explain(refuse('faulty', messageFields('action_unsaved', errorCode)));
  }

  /** Retries until the response is final or the action is forgotten. `firstResponse` is null for an action restored from disk. */
  private async retryUntilFinal(action: Action, firstResponse: Response | null, onProgress: ProgressListener): Promise<Response> {
    if (firstResponse !== null && !action.mustPersist) return firstResponse;
    // The customer has left, or is paying in cash, so these wait for the network.
    const mustBeSent = action.op === 'cancel' || (action.op === 'payment' && action.isCardStep);
    if (firstResponse?.ok === false && firstResponse.reason !== 'timeout' && !isFinal(firstResponse) && !mustBeSent) {
      // The command never left this kiosk. Remove it from disk before reporting the refusal, or a restart could still send it.
      action.mustPersist = false;
      if ((await this.write()) === null) return firstResponse;
      action.mustPersist = true;
    }
    const command = action.command!;
    for (let response = firstResponse, isCancelled = false; ; ) {
      const cancellation = this.findCancellation(command.requestId);
      // A successful cancellation undoes the sale, even if the last attempt succeeded. Discard that attempt's response and resubmit.
      if (!isCancelled && cancellation !== undefined && (await cancellation.outcome).ok) [response, isCancelled] = [null, true];
      if (response !== null && (isFinal(response) || this.byId.get(action.id) !== action)) return response;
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

  private notify(): void {
    this.version += 1;
    this.emit('change');
  }

  private get questionsFile(): string {
    return path.join(path.dirname(this.file), QUESTIONS_FILE);
  }

  private read(): readonly Command[] {
    try {
      if (statSync(this.questionsFile, { throwIfNoEntry: false }) !== undefined) {
        this.savedQuestions = null;
        this.savedQuestions = questionsSchema.parse(JSON.parse(readFileSync(this.questionsFile, 'utf8')));
      }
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
    this.nextWrite ??= this.lastWrite
      .then(() => {
        this.nextWrite = null;
        return this.writeFiles();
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

  /** Saves the questions first, so that no crash leaves an unpaid sale without its question. @throws the system's error */
  private async writeFiles(): Promise<void> {
    const actions = this.list();
    const durableActions = actions.filter(({ mustPersist, isLeaving }) => mustPersist && !isLeaving);
    const commands = durableActions.map(({ command }) => command);
    const saved = this.savedQuestions;
    if (saved === null || durableActions.some(({ id, isCardStep }) => isCardStep !== saved.includes(id))) {
      const questions = actions.filter(({ isCardStep }) => isCardStep).map(({ id }) => id);
      this.savedQuestions = null;
      await writeDurably(this.questionsFile, JSON.stringify(questions));
      this.savedQuestions = questions;
    }
    await writeDurably(this.file, JSON.stringify(commands));
  }
}

/** Returns what a request or command answers: the id of the request that it cancels, or of the sale that it changes to cash. */
export function findTarget(request: MutatingRequest | Command): string | undefined {
  return request.op === 'cancel' ? request.target : request.op === 'payment' && request.payment.kind === 'cash' ? request.sale : undefined;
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
