import { isMutating, type MutatingRequest, type Request } from '../../../shared/api/requests';
import { isFinal, type ProgressListener, type Response } from '../../../shared/api/responses';
import type { Actor } from '../../../shared/api/service';
import type { Command } from '../../../shared/commands';
import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import { type KnownRequest, NO_MAJORITY_MS } from '../../core/engine';
import { createClientRefusal } from '../../io/client/connection';
import { type Attempt, refusedHere } from '../outbox/attempt';
import type { CardRole } from '../outbox/cardSales';
import type { Submission } from '../outbox/outbox';
import { type ClerkSession, setsPinOf } from '../signIn/session';
import { MetricsCollector } from '../status/metricsCollector';
import { FOLLOW_UP_VIEW_MS } from '../status/viewFeed';
import { refuseGarbledName } from './garbledNames';
import { type CommandHandler, type HandlerDeps, type HandlerTraits, isTyped, type LocalHandler, type SendOptions } from './handler';
import { addCause } from './noMajority';
import { RepeatedContent } from './repeatedContent';
import { findEarlier } from './repeats';
import { resolveTyped } from './resolveTyped';
import { toAttempt } from './submitter';
import { HANDLERS } from './table';

type Built = Command | Response;

/** If an action takes longer than this, the clerk may no longer be standing at the kiosk. */
const CLERK_WAITS_MS = 15_000;

const COMMAND_HANDLERS: Partial<Record<Command['op'] | MutatingRequest['op'], CommandHandler>> = HANDLERS;

const DEFAULTS: Required<Pick<CommandHandler, 'check' | 'send' | 'explain'>> = {
  check: () => null,
  send: async (command, { submitter }, { timeoutMs }) => toAttempt(command, await submitter.send(command, timeoutMs)),
  explain: (refusal) => refusal,
};

/** Takes every request through the same steps: authorize, check, build, save, send, explain. `HANDLERS` has each one's own part. */
export class Requests {
  readonly metrics = new MetricsCollector(Date.now());
  private readonly repeatedContent: RepeatedContent;

  constructor(
    private readonly deps: HandlerDeps,
    private readonly session: ClerkSession,
  ) {
    this.repeatedContent = new RepeatedContent(deps);
    // An action without a sign-in is from before the restart.
    deps.outbox.on('finish', (action) => {
      if (action.signIn !== undefined || deps.cards.hasQuestion(action)) return;
      COMMAND_HANDLERS[action.command!.op]?.onOutcome?.(action.command!, action.response!, deps, false);
    });
  }

  /** See `KioskService.handle`. */
  async handle(input: Request, actor: Actor, onProgress?: ProgressListener): Promise<Response> {
    const { deps } = this;
    const request = isTyped(actor) ? resolveTyped(input, deps) : input;
    const clerk = actor.kind === 'clerk' ? this.session.clerk?.id : undefined;
    // Only a clerk's command is saved. The operator's gets one attempt, and repeating it is the operator's job.
    const isSaved = clerk !== undefined && isMutating(request);
    const prepared = await (isSaved ? this.runInOutbox(request, actor, clerk) : this.prepare(request, actor, 'none'));
    const plain = 'ok' in prepared ? prepared : (await prepared.send(onProgress)).response;
    const response = plain.ok || plain.reason !== 'no_majority' ? plain : addCause(plain, deps.feed.sharedView, deps.links.unplugged);
    const { amend }: HandlerTraits = HANDLERS[request.op];
    return amend?.(response, request, deps, actor) ?? response;
  }

  /** Authorizes a request, and builds and checks its command. A request that needs none, or is refused here, gets its response instead. */
  private async prepare(input: Request, actor: Actor, role: CardRole): Promise<Submission | Response> {
    const { deps } = this;
    const authorized = actor.kind === 'clerk' ? await this.session.authorize(input, actor.approval, role === 'answer') : { request: input };
    if ('ok' in authorized) return authorized;
    const { request, approver } = authorized;
    const caller = actor.kind === 'operator' ? actor.caller : undefined;
    if (caller !== undefined && HANDLERS[request.op].isLong) {
      await caller.waitForTurn();
      if (caller.hasLeft()) return createClientRefusal(request, 'unreachable', 'the client has left');
    }
    const startedAt = performance.now();
    const measure = (response: Response) => {
      this.metrics.record(response, performance.now() - startedAt);
      return response;
    };
    if (!isMutating(request)) {
      const handler: LocalHandler = HANDLERS[request.op];
      return measure(await handler.answer(request, deps, approver, caller));
    }

    const handler: Pick<CommandHandler, 'build'> & typeof DEFAULTS = { ...DEFAULTS, ...HANDLERS[request.op] };
    const build = () => {
      const base = deps.submitter.buildBaseFields(request, approver);
      const known = deps.engine.lookUp(base.requestId);
      const refusal = known.state === 'decided' ? null : (refuseGarbledName(request, base) ?? handler.check(request, base, deps));
      return refusal ?? handler.build(request, base, deps, findEarlier(request.op, known));
    };
    const wasDecided = request.id !== undefined && deps.engine.lookUp(request.id).state === 'decided';
    const isFromTerminal = caller !== undefined || (actor.kind === 'clerk' && actor.isConsole === true);
    const built = await (isFromTerminal && request.id !== undefined ? this.buildTyped(request.id, wasDecided, build) : build());
    if ('ok' in built) return measure(built);
    const command = deps.cards.mark(built, role);
    const explain = (response: Response) => (response.ok ? response : handler.explain(response, command, deps));
    const tooLittle = deps.cards.enter(command, role);
    // The customer is at the counter, so the answer is saved even if this kiosk can't send it now.
    if (role === 'answer') return tooLittle ?? { command, send: () => this.resume(command, {}), explain };
    const refusal = await deps.submitter.check(command);
    if (refusal !== null) return measure(explain(refusal));

    const send = async (onProgress?: ProgressListener) => {
      const options = { timeoutMs: request.timeoutMs, onProgress, isRepeat: 'isRepeat' in request };
      const attempt = await handler.send(command, deps, options);
      // An attempt that this kiosk did not know of may have come first, with other defaults. Now it knows them.
      const again = !wasDecided && !attempt.response.ok && attempt.response.reason === 'id_reused' ? await build() : null;
      const last = again === null || 'ok' in again ? attempt : await handler.send(again, deps, options);
      // The window makes up a new id for each action, so only a typed request can meet another one on its way.
      const mayBeRepeat = wasDecided || (request.id !== undefined && isTyped(actor));
      const { kind, response } = mayBeRepeat ? await this.repeatedContent.check(request, command, last) : last;
      return { kind, response: measure(explain(response)) };
    };
    return { command, send, explain };
  }

  /** A typed request may repeat one that was made at another kiosk. So this kiosk catches up before it refuses one by its own state. */
  private async buildTyped(id: string, wasDecided: boolean, build: () => Built | Promise<Built>): Promise<Built> {
    const { engine, driver } = this.deps;
    const built = await build();
    if (!('ok' in built) || built.ok || !isFinal(built)) return built;
    const isConfirmed = !wasDecided && engine.isOnline && (await driver.confirm(NO_MAJORITY_MS));
    const { state, pending } = engine.lookUp(id);
    if (!wasDecided && state === 'decided') return this.buildTyped(id, true, build);
    return isConfirmed && pending === null ? built : { ...built, mayBeRepeat: true };
  }

  /** Lets the outbox save a clerk's command and send it until the response is final. */
  private async runInOutbox(request: MutatingRequest, actor: Actor, clerk: string): Promise<Response> {
    const { engine, submitter, outbox, cards, feed } = this.deps;
    const { op, id = submitter.newRequestId() } = request;
    const { offline, decision } = engine.lookUp(id);
    const isRepeat = (offline ?? findMadeSale(decision) ?? decision?.stored ?? null) !== null;
    // The console has no terminal, and a repeated request has had its question.
    const role = cards.findRole(request, isRepeat || (actor.kind === 'clerk' && actor.isConsole) ? 'none' : 'may-ask');
    // Only the first call with this id reports the outcome to the handler. The outbox skips the callback for an id that it already has.
    let deadline = 0;
    const response = await outbox.run(id, request, { clerk, signIn: this.session.signInCount }, () => {
      if (!isRepeat) deadline = performance.now() + CLERK_WAITS_MS;
      return this.prepare({ ...request, id }, actor, role);
    });
    const { onOutcome, delaysView }: Partial<CommandHandler> = HANDLERS[op];
    if (role !== 'answer' && cards.find(id) === undefined && deadline > 0)
      onOutcome?.(request, response, this.deps, performance.now() < deadline && this.session.clerk?.id === clerk);
    // The clerk is signed out, and so can't acknowledge this outcome. The sign-in screen shows it.
    if (response.ok && setsPinOf(request, clerk) && this.session.view().endedByNewPin === clerk)
      outbox.forget(outbox.list().filter((action) => action.id === id));
    if (clerk === OPERATOR) this.session.onResponse(response);
    feed.scheduleUrgentUpdate(response.ok && delaysView ? FOLLOW_UP_VIEW_MS : 0);
    return response;
  }

  /** Makes another attempt with a command that the outbox has saved. */
  async resume(command: Command, options: SendOptions): Promise<Attempt> {
    const { resume, send, explain } = { ...DEFAULTS, ...COMMAND_HANDLERS[command.op] };
    const refusal = resume ? null : await this.deps.submitter.check(command);
    const { kind, response } = refusal ? refusedHere(refusal) : await (resume ?? send)(command, this.deps, options);
    return { kind, response: response.ok ? response : explain(response, command, this.deps) };
  }

  /** Returns the command with this request id, unless its outcome is known, or it only repeats a completed sale. */
  findPendingCommand(id: string): Command | null {
    const { engine, outbox } = this.deps;
    const { pending, offline, decision } = engine.lookUp(id);
    const command = outbox.findPendingCommand(id) ?? pending?.journaled ?? null;
    if (command === null || offline !== null) return null;
    const sale = findMadeSale(decision);
    return sale !== null && sale.slot <= command.issued ? null : command;
  }
}

/** Returns the sale that a request has made, even if it is undone by now. A request that was cancelled first has made none. */
function findMadeSale(decision: KnownRequest['decision']) {
  return decision?.sale && decision.sale.status !== 'never' ? decision.sale : null;
}
