import { EventEmitter } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { ZodError, z } from 'zod';
import {
  ACTION_STATES,
  type ActionState,
  type ActionsView,
  type ActionView,
  acceptsAnswer,
  DELAY_THRESHOLD_MS,
} from '../../shared/api/actions';
import { toCommandView } from '../../shared/api/log';
import type { MutatingRequest } from '../../shared/api/requests';
import { isFinal, type ProgressListener, type ProgressResponse, type Refusal, type Response } from '../../shared/api/responses';
import type { SaleRef } from '../../shared/api/service';
import { type Command, commandSchema } from '../../shared/commands';
import type { BuyResponse } from '../../shared/commands/buy';
import type { CancelRequest } from '../../shared/commands/cancel';
import type { PaymentRequest } from '../../shared/commands/payment';
import type { RequestId } from '../../shared/domain/ids';
import { usesCard } from '../../shared/domain/takings';
import { appError, describeError, type LocalizedMessage, localized, messageFields, toMessageFields } from '../../shared/i18n/messages';
import { hasUnknownParts } from '../storage/errors';
import { writeDurably } from '../storage/files';
import { QUARANTINE_FOLDER } from '../storage/quarantine';
import { commandFingerprint } from '../tickets';
import { refusalFactory } from './handlers/handler';

export const RETRY_MS = 500;
/**
 * Beside the outbox: the ids of those of its card sales that are paid afterwards. The command does not show that, and the outbox may have
 * been written by 0.4.0, which took the card first. Ids that the outbox no longer has mean nothing.
 */
const QUESTIONS_FILE = 'questions.json';
export const questionsSchema = z.array(z.string());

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

/** What the outbox knows of a request before it has a command. */
interface Intent {
  readonly clerk: string;
  readonly op: string;
  /** For a `cancel`, the id of the request; for a `payment`, the id of the sale. See `findTarget`. */
  readonly target?: string | undefined;
  /** Set if a card sale must not ask for the card, because it comes from the console or from 0.4.0, or has been answered before. */
  readonly isPaid?: boolean;
}

interface Action extends Intent {
  readonly id: RequestId;
  /** The command to submit. It is null until the request has been validated and turned into a command. */
  command: Command | null;
  /** Whether the command must be kept on disk, because it has taken effect or still may. */
  mustPersist: boolean;
  /** True until the command has been written to disk for the first time. */
  isUnsaved?: boolean;
  /** Whether the action is listed in the view, because it is slow, has reported progress or was restored from disk. */
  isListed: boolean;
  /** True while the approval of a card sale is being saved. */
  isApproved?: boolean;
  progress: ProgressResponse | null;
  response: Response | null;
  readonly outcome: Promise<Response>;
}

/**
 * The outbox for every change that a clerk makes in the window. A command is saved before it is sent, is retried with the same request
 * id until its outcome is final, and is kept until the clerk has seen that outcome. So each action takes effect at most once and the
 * clerk learns how it ended, whether the network stalls, the page reloads or the kiosk restarts.
 *
 * A card sale stays here until it is paid or cancelled, and the log knows nothing of the question; see `ACTION_STATES`.
 */
export class Outbox extends EventEmitter<{ change: [] }> {
  /** A warning for the clerk. It is set if the actions that were saved before the last restart could not be restored. */
  warning: LocalizedMessage | null = null;
  private readonly byId = new Map<RequestId, Action>();
  /** What `QUESTIONS_FILE` holds, or null if that is unknown. */
  private savedQuestions: readonly RequestId[] | null = [];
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
    for (const command of this.read()) {
      const { requestId, clerk, op } = command;
      const action = this.add(
        requestId,
        { clerk, op, target: findTarget(command), isPaid: !this.savedQuestions!.includes(requestId) },
        null,
      );
      Object.assign(action, { command, mustPersist: true, isListed: true });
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

  /** Reports whether a request is *Cancel the sale* or *Cash instead*, for a card sale that accepts that answer. Ask before `run`. */
  isCardAnswer(request: CancelRequest | PaymentRequest): boolean {
    const sale = this.findCardSale(findTarget(request));
    if (sale === undefined || sale.isApproved || !acceptsAnswer(this.findState(sale), request.op)) return false;
    return request.op === 'cancel' || (request.payment.kind === 'cash' && !this.isBeingAnswered(sale));
  }

  /** Reports whether a sale is a card sale of this kiosk that has not been paid. */
  isUnpaid({ sale, requestId }: Pick<SaleRef, 'sale' | 'requestId'>): boolean {
    const action = this.findCardSale(requestId) ?? this.findCardSale(sale);
    return action !== undefined && ACTION_STATES[this.findState(action)].isUnpaid;
  }

  /** Reports whether a request is a card sale that waits for its payment. It is false for one that is made in the console. */
  isCardSale(id: RequestId): boolean {
    return this.findCardSale(id) !== undefined;
  }

  /** Whether any action waits for the log's or the clerk's answer. */
  get hasOpenAction(): boolean {
    return [...this.byId.values()].some((action) => this.isOpen(action));
  }

  get hasOpenCardSale(): boolean {
    return [...this.byId.values()].some((action) => isCardSale(action) && this.isOpen(action));
  }

  /** Returns the command of an action whose outcome is still unknown, or null. */
  findPendingCommand(id: RequestId): Command | null {
    const action = this.byId.get(id);
    return action?.response === null ? action.command : null;
  }

  /**
   * Forgets an action once a clerk has seen its outcome. For a card sale that is being asked about, this is *Approved*: it resolves with the
   * sale once no restart can ask again. Otherwise it resolves with null. `isVisible` reports which actions that clerk may see.
   * @throws AppError if the card sale has got another answer first, or the approval can't be saved
   */
  async acknowledge(id: RequestId, isVisible: (clerk: string, op: string) => boolean): Promise<BuyResponse | null> {
    const action = this.byId.get(id);
    // A refused cancellation is forgotten together with its sale.
    if (action === undefined || action.response === null || action.op === 'cancel' || !isVisible(action.clerk, action.op)) return null;
    if (!this.isOpen(action)) {
      this.forget(action);
      return null;
    }
    if (!isCardSale(action)) return null;
    if (action.isApproved || !acceptsAnswer(this.findState(action), 'approved') || this.isBeingAnswered(action))
      throw appError('card_answered');
    Object.assign(action, { isApproved: true, mustPersist: false });
    const errorCode = await this.write();
    if (errorCode !== null) {
      Object.assign(action, { isApproved: false, mustPersist: true });
      throw appError('action_unsaved', errorCode);
    }
    this.forget(action);
    return action.response as BuyResponse;
  }

  view(isVisible: (clerk: string, op: string) => boolean): ActionsView {
    const actions = [...this.byId.values()].flatMap((action): ActionView[] => {
      const { command, clerk, isListed, response, progress } = action;
      // A cancellation is not listed itself. It shows in the state of the action that it cancels.
      if (command === null || command.op === 'cancel' || !isListed || !isVisible(clerk, command.op)) return [];
      const cancellation = this.findCancellation(action.id)?.response;
      return [
        {
          command: toCommandView(command),
          state: this.findState(action),
          response,
          progress,
          ...(command.op === 'buy' && {
            quote: { kind: command.payment?.kind ?? 'cash', total: command.expects ?? null, hasHold: command.hold !== undefined },
          }),
          ...(cancellation?.ok === false && { cancelRefusal: cancellation }),
        },
      ];
    });
    return { version: this.version, actions };
  }

  private findState(action: Action): ActionState {
    const { response } = action;
    const answers = this.listAnswers(action).filter(({ command, isUnsaved }) => command !== null && !isUnsaved);
    const cancellation = answers.find(({ op }) => op === 'cancel');
    if (response === null) return cancellation === undefined ? 'checking' : 'cancelling';
    if (!response.ok) return 'refused';
    if (!isCardSale(action) || response.op !== 'buy') return 'done';
    if (cancellation !== undefined) return cancellation.response?.ok === false ? 'not_cancelled' : 'cancelling';
    if (answers.some((answer) => answer.response === null)) return 'changing';
    // A restored sale has its payment as it is now, and somebody may have changed that.
    return usesCard(response.payment) ? 'asking' : 'done';
  }

  private isOpen(action: Action): boolean {
    return action.command !== null && ACTION_STATES[this.findState(action)].isOpen;
  }

  /** Returns the card sale with this request id or sale id. */
  private findCardSale(id: string | undefined): Action | undefined {
    return [...this.byId.values()].find((action) => isCardSale(action) && isTarget(action, id));
  }

  /** Returns the cancellations and changes of payment that concern an action, including those that are still being checked here. */
  private listAnswers(action: Action): readonly Action[] {
    return [...this.byId.values()].filter(({ target }) => isTarget(action, target));
  }

  private isBeingAnswered(action: Action): boolean {
    return this.listAnswers(action).some(({ response }) => response === null);
  }

  /** Registers an action and starts it. `prepare` is null for an action restored from disk. */
  private add(id: RequestId, intent: Intent, prepare: Prepare | null): Action {
    const outcome = Promise.resolve().then(async () => {
      const onProgress = (progress: ProgressResponse) => this.update(action, { progress, isListed: true });
      const firstResponse = prepare === null ? null : await this.tryOnce(id, action, () => this.start(action, prepare, onProgress));
      action.response = await this.retryUntilFinal(action, firstResponse, onProgress);
      this.finish(action);
      return action.response;
    });
    const action: Action = { ...intent, id, command: null, mustPersist: false, isListed: false, progress: null, response: null, outcome };
    this.byId.set(id, action);
    return action;
  }

  /**
   * Keeps or forgets an action that has its final response. The answer to a card sale is never forgotten before the sale: after a restart
   * without a network, this kiosk's log may lack the answer, and the question would return.
   */
  private finish(action: Action): void {
    const sale = isCardSale(action) ? action : this.findCardSale(action.target);
    if (action.command === null || (action.op === 'cancel' && (sale === undefined || !action.mustPersist))) this.forget(action);
    else if (action.isListed) this.notify();
    if (sale === undefined || sale.response === null) return;
    const answer = this.findCancellation(sale.id) ?? this.listAnswers(sale).find(({ response }) => isChangedToCash(response));
    if (answer?.response?.ok) this.forget(sale);
    else if (sale.response.ok) this.update(sale, { isListed: true });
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
    if (action.target !== undefined) this.notify();
    return errorCode === null ? send(onProgress) : explain(refuse('faulty', messageFields('action_unsaved', errorCode)));
  }

  /** Retries until the response is final, and returns it. `firstResponse` is null for an action restored from disk. */
  private async retryUntilFinal(action: Action, firstResponse: Response | null, onProgress: ProgressListener): Promise<Response> {
    if (firstResponse !== null && !action.mustPersist) return firstResponse;
    if (firstResponse?.ok === false && firstResponse.reason !== 'timeout' && !isFinal(firstResponse) && action.op !== 'cancel') {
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

  /** Forgets an action, together with its cancellation if that has ended. */
  private forget(action: Action): void {
    const cancellations = this.listAnswers(action).filter(({ op, response }) => op === 'cancel' && response !== null);
    for (const { id } of [action, ...cancellations]) this.byId.delete(id);
    if (action.mustPersist) void this.write();
    if (action.isListed || action.op === 'cancel') this.notify();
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
    const actions = [...this.byId.values()];
    const durableActions = actions.filter(({ mustPersist }) => mustPersist);
    const commands = durableActions.map(({ command }) => command);
    const saved = this.savedQuestions;
    if (saved === null || durableActions.some((action) => isCardSale(action) !== saved.includes(action.id))) {
      const questions = actions.filter(isCardSale).map(({ id }) => id);
      this.savedQuestions = null;
      await writeDurably(this.questionsFile, JSON.stringify(questions));
      this.savedQuestions = questions;
    }
    await writeDurably(this.file, JSON.stringify(commands));
  }
}

/** Returns what a request or command answers: the id of the request that it cancels, or of the sale whose payment it changes. */
export function findTarget(request: MutatingRequest | Command): string | undefined {
  return request.op === 'cancel' ? request.target : request.op === 'payment' ? request.sale : undefined;
}

function isTarget({ id, response }: Action, target: string | undefined): boolean {
  return target === id || (response?.ok === true && response.op === 'buy' && target === response.sale);
}

function isChangedToCash(response: Response | null): boolean {
  return response?.ok === true && response.op === 'payment' && !usesCard(response.payment);
}

function isCardSale({ command, isPaid }: Action): boolean {
  return command?.op === 'buy' && usesCard(command.payment) && !isPaid;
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
