import { EventEmitter } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { ZodError } from 'zod';
import { DELAY_THRESHOLD_MS } from '../../../shared/api/actions';
import type { MutatingRequest } from '../../../shared/api/requests';
import { type ProgressListener, type ProgressResponse, type Refusal, type Response, refusalFactory } from '../../../shared/api/responses';
import { type Command, commandSchema } from '../../../shared/commands';
import type { RequestId } from '../../../shared/domain/ids';
import { appError, describeError, type LocalizedMessage, localized, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { commandFingerprint } from '../../core/tickets';
import { hasUnknownParts } from '../../io/storage/errors';
import { writeDurably } from '../../io/storage/files';
import { SET_ASIDE_FOLDER } from '../../io/storage/setAside';
import { SerialQueue } from '../../lib/serialQueue';
import { type Attempt, final, tryAgain } from './attempt';

export const RETRY_MS = 500;

/** A request that has been checked and turned into a command, but not sent yet. */
export interface Submission {
  readonly command: Command;
  /** Makes the first attempt. */
  send(onProgress?: ProgressListener): Promise<Attempt>;
  /** Adds the details that every refusal of this command gets. */
  explain(refusal: Refusal): Response;
}

/** Checks a request. Resolves with its response if there is no command to send. */
type Prepare = () => Promise<Submission | Response>;

export interface OutboxDeps {
  readonly file: string;
  /** What is known about the commands, beyond what they say themselves. It has a file of its own, which is read and written first. */
  readonly notes: {
    restore(readCommands: () => readonly Command[]): readonly Command[];
    /** `commands` are about to be written. `all` also has those that this write removes. */
    save(commands: readonly Command[], all: readonly Command[]): Promise<void>;
    /** Returns the id of the request or the sale that a request answers, if any. */
    findTarget(request: MutatingRequest | Command): string | undefined;
    /** Reports whether a command waits for the network, instead of being refused without one. */
    mustBeSent(command: Command): boolean;
  };
  /** Sends a saved command again, unchanged. `isRestored` means that an earlier process saved it. */
  readonly resume: (command: Command, options: { isRestored: boolean; onProgress: ProgressListener }) => Promise<Attempt>;
  readonly log: (line: string) => void;
}

export interface Action {
  readonly id: RequestId;
  readonly clerk: string;
  /** How many sign-ins this process had seen at the time of the request. A restored action has none. */
  readonly signIn?: number;
  readonly op: string;
  /** See `findTarget`. */
  readonly target: string | undefined;
  /** The command to submit. It is null until the request has been validated and turned into a command. */
  command: Command | null;
  /** Whether the command must be kept on disk, because it has taken effect or still may. */
  mustPersist: boolean;
  /** Whether the command has been written to disk. */
  isSaved: boolean;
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
 * Its callers decide when an action is forgotten.
 */
export class Outbox extends EventEmitter<{ change: []; finish: [Action] }> {
  /** A warning for the clerk. It is set if the actions that were saved before the last restart could not be restored. */
  warning: LocalizedMessage | null = null;
  /** Increases with each `change` event. */
  version = 0;
  private readonly byId = new Map<RequestId, Action>();
  private readonly writes = new SerialQueue();
  /** The queued write, if any. Changes made before it starts are coalesced into it. */
  private nextWrite: Promise<string | null> | null = null;

  constructor(private readonly deps: OutboxDeps) {
    super();
  }

  /** Resumes the actions saved by an earlier process. Call it once, before `run`. */
  restore(): void {
    for (const command of this.read()) Object.assign(this.post(command), { isSaved: true, isListed: true });
  }

  /** Sends a command until the log has it, without checking it or waiting for the disk. The next write saves it. */
  post(command: Command): Action {
    return Object.assign(this.add(command.requestId, command, { clerk: command.clerk }, null), { command, mustPersist: true });
  }

  /** Ends the warning about lost actions, also for later starts. It never rejects. */
  async endLostWarning(): Promise<void> {
    if (this.warning?.code !== 'actions_lost') return;
    this.warning = null;
    await this.write();
  }

  /** Runs a request and resolves with its final response, however long that takes. A repeated id gets the first request's response. */
  async run(
    id: RequestId,
    request: MutatingRequest | Command,
    author: Pick<Action, 'clerk' | 'signIn'>,
    prepare: Prepare,
  ): Promise<Response> {
    const action = this.byId.get(id) ?? this.add(id, request, author, prepare);
    if (action.clerk === author.clerk && action.op === request.op) return action.outcome;
    return refusalFactory(request.op, id)('id_reused', messageFields('id_reused', id));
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

  /** Registers an action and starts it. `prepare` is null for one that is posted. */
  private add(
    id: RequestId,
    request: MutatingRequest | Command,
    author: Pick<Action, 'clerk' | 'signIn'>,
    prepare: Prepare | null,
  ): Action {
    const outcome = Promise.resolve().then(async () => {
      const onProgress = (progress: ProgressResponse) => this.update(action, { progress, isListed: true });
      const first = prepare === null ? null : await this.tryOnce(action, () => this.start(action, prepare, onProgress));
      action.response = await this.retryUntilFinal(action, first, onProgress);
      if (this.byId.get(id) === action) this.emit('finish', action);
      if (this.byId.get(id) === action && action.isListed) this.notify();
      return action.response;
    });
    const flags = { mustPersist: false, isSaved: false, isListed: false, isLeaving: false };
    const target = this.deps.notes.findTarget(request);
    const action: Action = { ...author, ...flags, id, op: request.op, target, command: null, progress: null, response: null, outcome };
    this.byId.set(id, action);
    return action;
  }

  /** Makes the first attempt at an action. Its command is sent only once it is durable. */
  private async start(action: Action, prepare: Prepare, onProgress: ProgressListener): Promise<Attempt> {
    const submission = await prepare();
    if ('ok' in submission) return final(submission);
    const { command, send, explain } = submission;
    const refuse = refusalFactory(action.op, action.id);
    if (this.duplicatesPendingAction(command)) return final(explain(refuse('no_majority', messageFields('still_checking'))));
    Object.assign(action, { command, mustPersist: true });
    setTimeout(() => this.byId.get(action.id) === action && this.update(action, { isListed: true }), DELAY_THRESHOLD_MS).unref();
    const errorCode = await this.write();
    if (errorCode !== null) action.mustPersist = false;
    else action.isSaved = true;
    if (action.target !== undefined) this.notify();
    return errorCode === null ? send(onProgress) : final(explain(refuse('faulty', messageFields('action_unsaved', errorCode))));
  }

  /** Retries until an attempt is final or the action is forgotten. `first` is null for one that is posted. */
  private async retryUntilFinal(action: Action, first: Attempt | null, onProgress: ProgressListener): Promise<Response> {
    if (first !== null && !action.mustPersist) return first.response;
    const command = action.command!;
    if (first?.kind === 'not-sent' && !this.deps.notes.mustBeSent(command)) {
      // Remove the command from disk before reporting the refusal, or a restart could still send it.
      action.mustPersist = false;
      if ((await this.write()) === null) return first.response;
      action.mustPersist = true;
    }
    for (let attempt = first, isCancelled = false; ;) {
      const cancellation = this.findCancellation(action.id);
      // A successful cancellation undoes the sale, even if the last attempt succeeded. Discard that attempt and make another.
      if (!isCancelled && cancellation !== undefined && (await cancellation.outcome).ok) [attempt, isCancelled] = [null, true];
      if (attempt !== null && (attempt.kind === 'final' || this.byId.get(action.id) !== action)) return attempt.response;
      const pause = new Promise((resolve) => setTimeout(resolve, RETRY_MS).unref());
      attempt = await this.tryOnce(action, () => this.deps.resume(command, { isRestored: first === null, onProgress }));
      const { kind, response } = attempt;
      // The log forgets old results, so an `expired` refusal of a restored command does not prove that the command had no effect.
      if (first === null && !response.ok && response.reason === 'expired') return { ...response, ...messageFields('outcome_forgotten') };
      if (kind !== 'final') await pause;
    }
  }

  /** Makes one attempt, and never throws. A saved command is tried again after an error, because it may have been sent. */
  private tryOnce(action: Action, attempt: () => Promise<Attempt>): Promise<Attempt> {
    const { op, id } = action;
    return attempt().catch((error: unknown) => {
      this.deps.log(`${op} ${id} failed: ${String(error)}`);
      const why = toMessageFields(describeError(error));
      return action.mustPersist ? tryAgain({ op, requestId: id }, why) : final(refusalFactory(op, id)('faulty', why));
    });
  }

  /**
   * Reports whether the clerk already has an identical action pending, as happens after filling in a dialog twice. Sales are exempt,
   * because identical sales are common.
   */
  private duplicatesPendingAction(command: Command): boolean {
    if (command.op === 'buy') return false;
    // Treat all shift commands as identical, because a clerk who repeats a cash pay-out may type a different reason.
    const fingerprint = (candidate: Command) => (candidate.op === 'shift' ? candidate.op : commandFingerprint(candidate).toLowerCase());
    const openCommands = [...this.byId.keys()].flatMap((id) => this.findPendingCommand(id) ?? []);
    return openCommands.some((other) => other.clerk === command.clerk && fingerprint(other) === fingerprint(command));
  }

  private notify(): void {
    this.version += 1;
    this.emit('change');
  }

  private read(): readonly Command[] {
    const { file, notes, log } = this.deps;
    try {
      return notes.restore(() => commandSchema.array().parse(JSON.parse(readFileSync(file, 'utf8'))));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT' && !hasSetAsideActions(file)) return [];
      this.warning = error instanceof ZodError && hasUnknownParts(error) ? localized('data_newer', file) : localized('actions_lost');
      log(`${file} can't be read: ${(error as Error).message}`);
      return [];
    }
  }

  /** Rewrites the outbox file once all earlier writes have finished. Resolves with the system's error code, or with null on success. */
  private write(): Promise<string | null> {
    const { file, notes, log } = this.deps;
    this.nextWrite ??= this.writes.run(async () => {
      this.nextWrite = null;
      const all = this.list().flatMap(({ command }) => command ?? []);
      const commands = this.list().flatMap(({ command, mustPersist, isLeaving }) => (mustPersist && !isLeaving ? command! : []));
      try {
        await notes.save(commands, all);
        await writeDurably(file, JSON.stringify(commands));
        return null;
      } catch (error) {
        const { message, code, name } = error as NodeJS.ErrnoException;
        log(`${file} can't be written: ${message}`);
        return code ?? name;
      }
    });
    return this.nextWrite;
  }
}

/**
 * Reports whether the outbox held any actions when the data folder was last set aside. Such actions are not resent, because the folder
 * may have been an old copy. The clerk must still be warned that they may have taken effect.
 */
function hasSetAsideActions(file: string): boolean {
  const setAsideFolder = path.join(path.dirname(file), SET_ASIDE_FOLDER);
  try {
    const newestNumber = Math.max(...readdirSync(setAsideFolder).map(Number).filter(Number.isInteger));
    return readFileSync(path.join(setAsideFolder, String(newestNumber), path.basename(file)), 'utf8') !== '[]';
  } catch {
    return false;
  }
}
