import { randomBytes, randomInt } from 'node:crypto';
import path from 'node:path';
import { DELAY_THRESHOLD_MS } from '../../shared/api/actions';
import { respondToHelp } from '../../shared/api/commandLine';
import { isMutating, type MutatingRequest, type Request } from '../../shared/api/requests';
import { type ProgressListener, type Refusal, type Response, refusalFactory } from '../../shared/api/responses';
import type { Actor, GateTicket, KioskService, KioskView, LogPageView, SaleView } from '../../shared/api/service';
import type { Slot } from '../../shared/ballot';
import type { Command, CommandBase } from '../../shared/commands';
import type { GateQuery } from '../../shared/commands/admit';
import type { BuyCommand, BuyRequest } from '../../shared/commands/buy';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../shared/commands/fields';
import type { HoldRequest } from '../../shared/commands/hold';
import type { PrintRequest } from '../../shared/commands/print';
import type { ReplaceCommand, ReplaceRequest } from '../../shared/commands/replace';
import type { ShiftRequest } from '../../shared/commands/shift';
import { DEFAULT_SHIFT_LIMIT, type ShiftsRequest } from '../../shared/commands/shifts';
import type { TraceResponse } from '../../shared/commands/trace';
import type { VoidRequest } from '../../shared/commands/void';
import { OPERATOR } from '../../shared/domain/clerks';
import { findNextTimeOfDay } from '../../shared/domain/day';
import { type ReserveSale, toBuyItems } from '../../shared/domain/reserves';
import { usesCard } from '../../shared/domain/takings';
import type { SiteFormat } from '../../shared/i18n/formatters';
import { describeError, type LocalizedMessage, localized, messageFields, toMessageFields } from '../../shared/i18n/messages';
import { OldLedgers } from '../handIn';
import { Updater } from '../kiosk/updater';
import type { AutomaticBackups } from '../operator/automaticBackups';
import { Actions } from '../outbox/actions';
import { findTarget, Outbox, type Submission } from '../outbox/outbox';
import type { Inviter } from '../pairing/inviter';
import type { Reports } from '../reports/reports';
import type { PinGuard } from '../signIn/pinGuard';
import { PinReset } from '../signIn/pinReset';
import { hashPin } from '../signIn/pins';
import { ClerkSession } from '../signIn/session';
import { hashResetCode } from '../site/backupCode';
import { measureCode } from '../site/ticketCode';
import { MetricsCollector } from '../status/metricsCollector';
import { getVenueSettings, listGuestLists } from '../status/status';
import { FOLLOW_UP_VIEW_MS } from '../status/viewFeed';
import { restoreTerminal } from '../terminal';
import { resolvePayment } from '../tickets';
import { DRAWER_DEADLINE_MS, needsCashDrawer } from './cashDrawer';
import { addRefusalDetails, buildAdmit, handleVerify, listGateTickets } from './gate/admit';
import { addCodeDigests } from './gate/codes';
import { addListsAsOf, addMissingGates, checkGateReady, excuseWhileLoading, handleClock } from './gate/doubts';
import { buildListCommand, previewImport } from './gate/lists';
import type { HandlerDeps } from './handler';
import { handleCable } from './kiosks/cable';
import { handleImport } from './kiosks/import';
import { createInviter, handleInvite } from './kiosks/invite';
import { MembershipHandler } from './kiosks/membership';
import { handleRecover } from './kiosks/recover';
import { buildWriteOff } from './kiosks/reserves';
import { lockOutStolen, sendStolen } from './kiosks/roster';
import { buildUpdate } from './kiosks/update';
import { addCause } from './noMajority';
import { handleAttendance } from './reads/attendance';
import { handleRefunds } from './reads/refunds';
import { handleShow } from './reads/show';
import { handleStatus } from './reads/status';
import { handleTrace } from './reads/trace';
import { Reprinter } from './sales/reprint';
import { resultToResponse, Submitter } from './submitter';

/** How long `exit` waits before it kills the process, so that its response can reach the client. */
const EXIT_DELAY_MS = 20;

/** The exclusive upper bound of a sale's secret, a random 32-bit number that goes into the code of each of its tickets. */
const SECRET_LIMIT = 2 ** 32;
/** The size of the random seed from which the new secrets of replaced tickets are derived. */
const SEED_BYTES = 16;

interface RequestsDeps extends HandlerDeps {
  readonly backups: Pick<AutomaticBackups, 'state' | 'chooseTarget' | 'backUp'>;
  readonly reports: Pick<Reports, 'shifts' | 'shiftReport' | 'attendance'>;
  readonly pins: Pick<PinGuard, 'check'>;
  /** Begins an orderly shutdown of the kiosk. */
  readonly stop: () => void;
}

/**
 * Takes the requests of the page and of the command-line client, checks whether they are allowed, and turns them into commands. Read-only
 * requests and multi-step requests have their own files in `handlers/`.
 */
export class Requests implements KioskService {
  readonly outbox: Outbox;
  readonly actions: Actions;
  readonly session: ClerkSession;
  readonly pinReset: PinReset;
  readonly reprinter: Reprinter;
  readonly inviter: Inviter;
  readonly oldLedgers: OldLedgers;
  readonly updater: Updater;
  readonly metrics = new MetricsCollector(Date.now());
  /** Opens the cash drawer, whenever the clerk takes in or pays out cash. It does nothing if the kiosk runs without a window. */
  openDrawer = () => {};
  /** Tells the demo's guide that a sale was refused for lack of a majority. */
  onNoMajority = () => {};
  private readonly submitter: Submitter;
  private readonly membership: MembershipHandler;

  constructor(private readonly deps: RequestsDeps) {
    const { self, files, engine, driver, feed, log } = deps;
    this.outbox = new Outbox(path.join(engine.config.dataFolder, 'actions.json'), (...args) => this.resubmit(...args), log);
    this.actions = new Actions(this.outbox, {
      findSale: (id) => this.sale(id),
      getCurrency: () => this.format.currency,
      getSignIn: () => this.session.signInCount,
    });
    this.submitter = new Submitter(deps);
    this.pinReset = new PinReset({ ...deps, submitter: this.submitter });
    this.session = new ClerkSession({
      kiosk: self.id,
      isDemo: files.site.demo ?? false,
      engine,
      driver,
      feed,
      pins: deps.pins,
      pinReset: this.pinReset,
      requests: this,
    });
    this.membership = new MembershipHandler(deps);
    this.oldLedgers = new OldLedgers(deps, this.submitter);
    this.reprinter = new Reprinter(deps);
    this.inviter = createInviter(deps);
    this.updater = new Updater({ self: self.id, engine, requests: this, onChange: () => feed.scheduleUrgentUpdate() });
  }

  async handle(request: Request, actor: Actor, onProgress?: ProgressListener): Promise<Response> {
    const response = await this.respond(request, actor, onProgress);
    // The window finds the missing gates in its view, so its scans need not wait for another one to be built.
    if (response.ok) return actor.kind === 'operator' ? addMissingGates(response, this.deps) : response;
    if (response.reason !== 'no_majority') return addListsAsOf(response, this.deps);
    if (request.op === 'buy') this.onNoMajority();
    return addCause(response, this.deps.feed.sharedView, this.deps.links.unplugged);
  }

  private async respond(request: Request, actor: Actor, onProgress?: ProgressListener): Promise<Response> {
    const clerk = actor.kind === 'clerk' ? this.session.clerk?.id : undefined;
    if (clerk === undefined || !isMutating(request)) {
      const submission = await this.prepare(request, actor, onProgress);
      return 'ok' in submission ? submission : submission.send();
    }
    const { op, id = this.submitter.newRequestId() } = request;
    const isRepeat = this.hasResult(id);
    const isCardAnswer = this.actions.isCardAnswer(request);
    // The console has no terminal, and a repeated request has had its question.
    const mayAsk = !isRepeat && !(actor.kind === 'clerk' && actor.isConsole === true);
    const intent = { op, clerk, target: findTarget(request), signIn: this.session.signInCount };
    // Only the first call with this id may open the drawer. The outbox skips the callback for an id that it already has.
    let drawerDeadline = 0;
    const response = await this.outbox.run(id, intent, async () => {
      if (!isRepeat) drawerDeadline = performance.now() + DRAWER_DEADLINE_MS;
      const submission = await this.prepare({ ...request, id }, actor, onProgress, isCardAnswer);
      if ('ok' in submission) return submission;
      const { command } = submission;
      return { ...submission, isCardStep: command.op === 'buy' ? mayAsk && usesCard(command.payment) : isCardAnswer && op === 'payment' };
    });
    // The drawer of a card sale opens when its question ends.
    const isPaid = !isCardAnswer && !this.actions.isCardSale(id);
    if (isPaid && performance.now() < drawerDeadline && this.session.clerk?.id === clerk) {
      const isOwnSale = (sale: string) => this.sale(sale)?.kiosk === this.deps.self.id;
      if (needsCashDrawer(request, response, this.format.currency, isOwnSale)) this.openDrawer();
    }
    if (clerk === OPERATOR) this.session.onResponse(response);
    // Delay the view update after a sale. The page renders the sale from the response, and building a new view now would slow that down.
    this.deps.feed.scheduleUrgentUpdate(response.ok && op === 'buy' ? FOLLOW_UP_VIEW_MS : 0);
    return response;
  }

  /** Records that a clerk has seen an outcome, or has taken the payment of a card sale; see `Actions.acknowledge`. */
  async acknowledge(...args: Parameters<Actions['acknowledge']>): Promise<void> {
    const taken = await this.actions.acknowledge(...args);
    if (taken !== null && taken.cash > 0) this.openDrawer();
  }

  /** Returns why this kiosk must not do something with a sale yet, or null. */
  findObstacle(id: string, use: 'tickets' | 'receipt' | 'money'): LocalizedMessage | null {
    const sale = this.sale(id);
    if (sale !== null && use !== 'money' && this.actions.isUnpaid(sale)) return localized('card_unpaid', id);
    return sale !== null && use !== 'tickets' && this.actions.isChanging(sale.sale) ? localized('change_waits', id) : null;
  }

  private hasResult(id: string): boolean {
    const { engine } = this.deps;
    return engine.wasServedOffline(id) || (engine.tickets.findSaleByRequest(id) ?? engine.tickets.findStoredResult(id)) !== null;
  }

  /**
   * Checks a request and turns it into a command. A request that needs none, or is refused here, gets its response instead.
   * @param isCardAnswer see `Actions.isCardAnswer`
   */
  private async prepare(input: Request, actor: Actor, onProgress?: ProgressListener, isCardAnswer = false): Promise<Submission | Response> {
    const authorization =
      actor.kind === 'operator' ? { request: input } : await this.session.authorize(input, actor.approval, isCardAnswer);
    if ('ok' in authorization) return authorization;
    const { request, approver } = authorization;
    const startedAt = performance.now();
    const measure = (response: Response) => {
      this.metrics.record(response, performance.now() - startedAt);
      return response;
    };
    const wait = request.op === 'admit' || request.op === 'verify' ? await checkGateReady(request, this.deps) : null;
    if (wait !== null) return measure(wait);
    if (!isMutating(request)) return measure(await this.execute(request, approver));
    const command = await this.buildCommand(request, this.submitter.buildBaseFields(request, approver));
    if ('ok' in command) return measure(command);
    const explain = (refusal: Refusal) => this.explain(command, refusal);
    // The customer is at the counter, so the answer is saved even if this kiosk can't send it now.
    if (isCardAnswer) return this.checkTender(command) ?? { command, send: () => this.resubmit(command, false, () => {}), explain };
    const refusal = await this.submitter.check(command);
    if (refusal !== null) return measure(explain(refusal));
    const send = (onOutboxProgress?: ProgressListener) =>
      this.send(command, request, (progress) => {
        onOutboxProgress?.(progress);
        onProgress?.(progress);
      }).then(measure);
    return { command, send, explain };
  }

  /** Refuses a change to cash that does not cover the sale. The log would say so only after the cash is taken. */
  private checkTender(command: Command): Refusal | null {
    if (command.op !== 'payment') return null;
    const paid = resolvePayment('payment', command.payment, this.sale(command.sale)!.total, this.format);
    return 'ok' in paid ? { ...paid, op: 'payment', requestId: command.requestId } : null;
  }

  /**
   * Returns the command with this request id if its outcome is still unknown. Returns null if the outcome is known, or if the command is
   * only a retry of a completed sale.
   */
  findPendingCommand(id: string): Command | null {
    const { engine } = this.deps;
    const command = this.outbox.findPendingCommand(id) ?? engine.requests.findJournaled(id);
    if (command === null || engine.wasServedOffline(id)) return null;
    const sale = engine.tickets.findSaleByRequest(id);
    return sale !== null && sale.slot <= command.issued ? null : command;
  }

  get format(): SiteFormat {
    const { currency, timeZone, region } = getVenueSettings(this.deps);
    return { currency, timeZone, region };
  }

  get slowdown(): number {
    return this.deps.links.slowdown;
  }

  nameEvent(id: string): string {
    return this.deps.engine.tickets.inventory.get(id)?.spec.name ?? id;
  }

  /** Returns a freshly built view of this kiosk. */
  view(): KioskView {
    return this.deps.feed.view;
  }

  /** Calls the listener whenever the view has changed. Returns a function that unsubscribes. */
  subscribe(listener: (view: KioskView) => void): () => void {
    return this.deps.feed.subscribe(listener);
  }

  /** Returns up to `limit` applied entries, starting at slot `from`. */
  async log(from: Slot, limit: number): Promise<LogPageView> {
    const { history } = this.deps;
    this.onLogRead();
    return { entries: await history.range(from, from + limit - 1), firstSlot: history.firstSlot, applied: history.lastSlot };
  }

  /** A manager or the operator reads the log. If it is up to date, it shows what has become of any lost actions. */
  private onLogRead(): void {
    if (this.deps.engine.isOnline) void this.outbox.endLostWarning();
  }

  /** Returns the protocol events after the one numbered `after`; see `handleTrace`. */
  trace(after?: number, limit?: number): TraceResponse {
    return handleTrace(this.deps, after, limit);
  }

  /** Looks up a sale in the log or in this kiosk's ledger. Returns null if it is in neither. */
  sale(id: string): SaleView | null {
    return this.deps.engine.findSale(id);
  }

  /** Looks up tickets by their printed numbers, and reports for each whether this gate would admit it. */
  gateTickets(query: GateQuery): Promise<readonly GateTicket[]> {
    return listGateTickets(query, this.deps);
  }

  /** Returns the length of the code that begins with `head`, or null if the gate can't tell from the head which code it is. */
  codeLength(head: string): number | null {
    const code = this.deps.engine.escrow.ledger.findCode(head);
    return code && measureCode(code);
  }

  /** Executes a request that does not change the log. `approver` is the manager who authorized it, if any. */
  private async execute(request: Exclude<Request, MutatingRequest>, approver?: string): Promise<Response> {
    const { deps } = this;
    switch (request.op) {
      case 'verify':
        return handleVerify(request, deps);
      case 'clock':
        return handleClock(request, deps);
      case 'list-preview':
        return previewImport(request, deps);
      case 'lists':
        return { ok: true, op: 'lists', lists: listGuestLists(deps) };
      case 'invite':
        return handleInvite(request, approver, this.inviter, this.submitter, deps);
      case 'recover':
        return handleRecover(request, deps);
      case 'show':
        // Without `from`, a program only asks for the state.
        if (request.from !== undefined) this.onLogRead();
        return handleShow(request, deps);
      case 'refunds':
        return handleRefunds(request, deps.engine.tickets);
      case 'shifts':
        return this.listShifts(request);
      case 'attendance':
        return handleAttendance(request, deps.engine.tickets, deps.reports.attendance, getVenueSettings(deps).timeZone);
      case 'status':
        return handleStatus(request, deps);
      case 'trace':
        return this.trace(request.after);
      case 'backups':
        try {
          if (request.target !== undefined) await deps.backups.chooseTarget(request.target);
          return { ok: true, op: 'backups', ...deps.backups.state };
        } catch (error) {
          return { ok: false, op: 'backups', reason: 'bad_request', ...toMessageFields(describeError(error)) };
        }
      case 'unplug':
      case 'plug':
        return handleCable(request, deps);
      case 'help':
        return respondToHelp(request.command);
      case 'stop':
        deps.stop();
        return { ok: true, op: 'stop' };
      case 'exit':
        setTimeout(() => {
          restoreTerminal();
          process.kill(process.pid, 'SIGKILL');
        }, EXIT_DELAY_MS);
        return { ok: true, op: 'exit' };
    }
  }

  /** Turns a request into its command. `base` has the fields that all commands share. `reprint` and `import` have no single command. */
  private async buildCommand(request: MutatingRequest, base: CommandBase): Promise<Command | Response> {
    const { deps, submitter } = this;
    const use = findUse(request);
    const obstacle = use && this.findObstacle(...use);
    if (obstacle) return refusalFactory(request.op, base.requestId)('not_allowed', toMessageFields(obstacle));
    switch (request.op) {
      case 'buy':
        return this.buy(request, base);
      case 'cancel':
        if (request.target !== base.requestId) return { op: 'cancel', ...base, target: request.target };
        return refusalFactory('cancel', base.requestId)('bad_request', messageFields('cancels_itself'));
      case 'print':
        return this.print(request, base);
      case 'void':
        return this.voidSale(request, base);
      case 'replace':
        return this.replace(request, base);
      case 'hold':
        return this.hold(request, base);
      case 'clerk':
        return this.changeClerk(request, base);
      case 'reset-code':
        return { op: 'reset-code', ...base, hash: hashResetCode(request.code) };
      case 'shift':
        return this.changeShift(request, base);
      case 'reprint':
        return this.reprinter.reprint(request, base.requestId);
      case 'admit':
        return buildAdmit(request, base, deps).then((built) => ('ok' in built ? excuseWhileLoading(built, deps) : built));
      case 'list':
        return buildListCommand(request, base, submitter, deps);
      case 'import':
        return handleImport(request, base, submitter, deps);
      case 'update':
        return buildUpdate(request, base, deps);
      case 'write-off':
        return buildWriteOff(request, base, deps);
      case 'stolen':
        return lockOutStolen({ op: 'stolen', ...base, kiosks: request.kiosks }, deps);
      case 'add_kiosk':
      case 'retire':
      case 'change':
        return this.membership.buildCommand(request, base);
      default: {
        // All other requests become commands unchanged.
        const { id: _, timeoutMs: __, ...fields } = request;
        return { ...fields, ...base };
      }
    }
  }

  /** Makes one attempt to get a command into the log, and turns its outcome into a response. `request` is null for a retry. */
  private async send(command: Command, request: MutatingRequest | null, onProgress: ProgressListener): Promise<Response> {
    const { deps, submitter } = this;
    const timeoutMs = request?.timeoutMs;
    if (command.op === 'change')
      return this.membership.send(
        request?.op === 'add_kiosk' || request?.op === 'retire' ? request.op : 'change',
        command,
        onProgress,
        timeoutMs,
      );
    let response: Response;
    if (command.op === 'buy') response = await this.sendBuy(command, timeoutMs);
    else if (command.op === 'stolen') response = await sendStolen(command, submitter, deps, timeoutMs);
    else response = await submitter.send(command, timeoutMs);
    if (!response.ok) return this.explain(command, response);
    // Otherwise the list's codes would admit again after a power cut, until a majority is back.
    if (response.op === 'list' && response.change === 'erase') {
      const error = await deps.links.listKeys.deleteErased().catch((cause: NodeJS.ErrnoException) => cause.code ?? cause.message);
      if (error !== undefined) return refusalFactory('list', command.requestId)('timeout', messageFields('list_key_not_deleted', error));
    }
    // The card is asked for only once this kiosk would still know of the sale after a power cut, without a network.
    if (this.actions.isCardSale(command.requestId) && !(await deps.driver.saveCommitIndex(DELAY_THRESHOLD_MS)))
      return refusalFactory(command.op, command.requestId)('timeout', messageFields('unknown_yet', command.requestId));
    return response.op === 'replace' ? this.reprinter.printReplacements(response) : response;
  }

  /** Adds to a refusal what this kiosk knows about the command. */
  private explain(command: Command, refusal: Refusal): Refusal {
    const { reason } = refusal;
    if (command.op === 'admit') return addRefusalDetails(excuseWhileLoading(refusal, this.deps), command, this.deps);
    // A cancellation is journaled at once, and takes effect when it is committed.
    if (command.op === 'cancel' && reason === 'timeout') return { ...refusal, ...messageFields('cancelling', command.target) };
    // The log's message says to open a new shift, which helps only with what could go into that one.
    const isCorrection = command.op === 'payment' || (command.op === 'shift' && ['float', 'close'].includes(command.action.kind));
    if (isCorrection && refusal.said?.code === 'shift_closed')
      return { ...refusal, ...toMessageFields({ ...refusal.said, code: 'shift_final' }) };
    // Say why the offline reserve couldn't make the sale. Keep the reason, because the outbox would treat the reserve's reason as final.
    if (command.op === 'buy' && reason === 'no_majority')
      return { ...refusal, ...this.deps.engine.escrow.offlineHandler.findRefusal(command), reason };
    const next = command.op === 'buy' && reason === 'sold_out' && refusal.remaining === 0 && this.suggestNextEvent(command);
    if (next) return { ...refusal, next };
    return refusal;
  }

  /** Returns the same order for the soonest other event that can fill it, if there is one and the order is a plain one. */
  private suggestNextEvent({ items, packages, payment, guest, hold, at }: BuyCommand): Refusal['next'] {
    if (items.length > 1 || packages !== undefined || guest !== undefined || hold !== undefined || payment?.kind === 'split')
      return undefined;
    const { inventory } = this.deps.engine.tickets;
    const { event, category, n } = items[0]!;
    const isFirstPrice = inventory.get(event)?.categories[0]?.id === category;
    const next = inventory
      .listByDate(at)
      .find((pool) => pool.spec.id !== event && pool.isOnSale && pool.remaining >= n && (isFirstPrice || pool.indexOf(category) !== -1));
    const options = `${isFirstPrice ? '' : `/${category}`}${payment?.kind === 'card' ? ' --pay card' : ''}`;
    return next && { name: next.spec.name, command: `buy ${n} ${next.spec.id}${options}` };
  }

  /** Sends a saved command again, unchanged. `restored` means that an earlier process saved it. */
  private async resubmit(command: Command, restored: boolean, onProgress: ProgressListener): Promise<Response> {
    if (command.op === 'change') return this.membership.resubmit(command, onProgress);
    const { engine, driver } = this.deps;
    const { op, requestId } = command;
    // The card may have been charged before the restart, so the question must return without a network.
    if (op === 'buy' && restored && usesCard(command.payment)) {
      const result = engine.escrow.ledger.findKnownResult(command) ?? engine.tickets.findKnownResult(command);
      if (result?.ok) return driver.saveCommitIndex(DELAY_THRESHOLD_MS).then(() => resultToResponse(op, requestId, result));
    }
    const refusal = await this.submitter.check(command);
    if (refusal !== null) return refusal;
    // A sale may have been committed before the restart. Catch up first, or it could be made a second time from the offline reserve.
    if (op === 'buy' && restored && !engine.wasServedOffline(requestId) && !(await driver.confirm()))
      return refusalFactory(op, requestId)('timeout', messageFields('unknown_yet', requestId));
    const response = await this.send(command, null, onProgress);
    // The cancellation of a sale from the reserve waits for that sale's report. Before, it would hit the abandoned first attempt.
    const offlineSale = op === 'cancel' ? engine.escrow.ledger.findByRequest(command.target) : undefined;
    const isTarget = (sale: ReserveSale) => (engine.tickets.sales.findReported(sale) ?? sale).requestId === sale.requestId;
    const mustWait = !response.ok && response.said?.code === 'sold_alone' && isTarget(offlineSale!);
    return mustWait ? refusalFactory(op, requestId)('timeout', messageFields('unknown_yet', requestId)) : response;
  }

  private async buy(request: BuyRequest, base: CommandBase): Promise<BuyCommand | Refusal> {
    const { engine } = this.deps;
    const { requestId } = base;
    const refusal = await this.submitter.checkReady('buy', requestId);
    if (refusal !== null) return refusal;
    // If this is a retry of a pending request or of a completed sale, look up the items of the earlier attempt.
    const pending = engine.requests.findJournaled(requestId);
    const pendingBuy = pending?.op === 'buy' ? pending : null;
    const offlineSale = engine.escrow.ledger.findByRequest(requestId);
    const previousItems = offlineSale === undefined ? (pendingBuy?.items ?? engine.tickets.findItems(requestId)) : toBuyItems(offlineSale);
    // When selling from a hold, an item that names no event defaults to the hold's event.
    const event = request.hold === undefined ? undefined : engine.tickets.inventory.findHold(request.hold)?.pool.spec.id;
    const items = event === undefined ? request.items : request.items.map((item) => ({ event, ...item }));
    const resolution = engine.tickets.resolveItems(items, base.at, previousItems);
    if (!resolution.ok) return refusalFactory('buy', requestId)('bad_request', resolution.refusal);
    // A retry reuses the pending attempt's payment unless the client specifies a new one.
    const payment = request.payment ?? pendingBuy?.payment;
    const expects = request.expects ?? pendingBuy?.expects;
    const expectsTickets = request.expectsTickets ?? pendingBuy?.expectsTickets;
    const hold = request.hold ?? pendingBuy?.hold;
    const guest = request.guest ?? pendingBuy?.guest;
    return {
      op: 'buy',
      ...base,
      items: [...resolution.items],
      ...(request.packages === undefined ? {} : { packages: request.packages }),
      ...(payment === undefined ? {} : { payment }),
      ...(expects === undefined ? {} : { expects }),
      ...(expectsTickets === undefined ? {} : { expectsTickets }),
      ...(hold === undefined ? {} : { hold }),
      ...(guest === undefined ? {} : { guest }),
      secret: randomInt(1, SECRET_LIMIT),
      ...this.submitter.buildShiftField(base.clerk),
    };
  }

  private async sendBuy(command: BuyCommand, timeoutMs = DEFAULT_REQUEST_TIMEOUT_MS): Promise<Response> {
    const { engine, driver } = this.deps;
    const { requestId } = command;
    const startedAt = performance.now();
    const outcome = await this.submitter.sendForOutcome(command, timeoutMs);
    if ('ok' in outcome) return outcome;
    if (outcome.own || !outcome.result.ok) return resultToResponse('buy', requestId, outcome.result);
    // The sale was made by an earlier attempt. It may have been cancelled or voided since, in a part of the log that this kiosk does not
    // have yet, so first confirm with a majority that this kiosk is up to date.
    const remainingMs = Math.max(0, timeoutMs - (performance.now() - startedAt));
    if (!(await driver.confirm(remainingMs)))
      return refusalFactory('buy', requestId)('timeout', messageFields('sold_and_unsure', requestId));
    const result = engine.escrow.ledger.findKnownResult(command) ?? engine.tickets.findKnownResult(command) ?? outcome.result;
    return resultToResponse('buy', requestId, result);
  }

  /** Claims tickets for printing. Nothing is printed without a claim, so no ticket is printed twice by accident. */
  private print({ id: _, timeoutMs: __, ...fields }: PrintRequest, base: CommandBase): Command | Refusal {
    const { tickets, requests, escrow } = this.deps.engine;
    const command = { ...fields, ...base };
    const sale = tickets.sale(command.sale);
    // If the same request was also served offline from the reserve, the log will cancel this sale when the offline sale is reported.
    const isReplaced = escrow.ledger.unreportedSales().some(({ requestId }) => requestId === sale?.requestId);
    const isBeingCancelled = sale !== null && (isReplaced || requests.isBeingCancelled(sale.requestId));
    // Refuse to print a sale that is about to be cancelled, unless this is a retry of a claim that is already in the log.
    if (isBeingCancelled && tickets.findKnownResult(command) === null)
      return refusalFactory('print', command.requestId)('cancelled', messageFields('being_cancelled', command.sale));
    return addCodeDigests(command, this.deps.files, this.deps.engine);
  }

  /** Voids a sale or some of its tickets. The refund is booked to this kiosk's open shift. */
  private voidSale(request: VoidRequest, base: CommandBase): Command | Refusal {
    const { id: _, timeoutMs: __, tickets: ___, ...fields } = request;
    const tickets = this.resolveTickets(request, base);
    if ('ok' in tickets) return tickets;
    return { ...fields, ...base, ...this.submitter.buildShiftField(base.clerk), ...tickets };
  }

  private replace(request: ReplaceRequest, base: CommandBase): Command | Refusal {
    const tickets = this.resolveTickets(request, base);
    if ('ok' in tickets) return tickets;
    const seed = randomBytes(SEED_BYTES).toString('hex');
    return { op: 'replace', sale: request.sale, ...base, ...tickets, seed };
  }

  /** Returns a command's `tickets` field, or a refusal. If only a ticket's number is given, the event is looked up in the sale. */
  private resolveTickets(
    { op, sale, tickets }: VoidRequest | ReplaceRequest,
    base: CommandBase,
  ): Pick<ReplaceCommand, 'tickets'> | Refusal {
    if (tickets === undefined) return {};
    const refuse = refusalFactory(op, base.requestId);
    const items = this.deps.engine.findSale(sale)?.items ?? [];
    const resolvedTickets: { event: string; number: number }[] = [];
    for (const { event, number } of tickets) {
      const events = event === undefined ? items.filter((item) => item.tickets.includes(number)).map((item) => item.event) : [event];
      if (events.length === 0) return refuse('unknown_sale', messageFields('not_all_of_sale', sale));
      if (events.length > 1) return refuse('bad_request', messageFields('which_ticket', number, sale));
      resolvedTickets.push({ event: events[0]!, number });
    }
    return { tickets: resolvedTickets };
  }

  /** Makes or releases a hold. For a new hold, it fills in the default event, and expands an `until` such as 18:30 to a full date. */
  private hold({ action }: HoldRequest, base: CommandBase): Command | Refusal {
    const { deps } = this;
    if (action.kind === 'release') return { op: 'hold', ...base, action };
    const { n, event = this.findHoldEvent(base.requestId), until } = action;
    const resolution = deps.engine.tickets.resolveItems([{ n, event }], base.at);
    if (!resolution.ok) return refusalFactory('hold', base.requestId)('bad_request', resolution.refusal);
    const time = until.includes('T') ? until : findNextTimeOfDay(until, base.at, getVenueSettings(deps).timeZone);
    return { op: 'hold', ...base, action: { ...action, event: resolution.items[0]!.event, until: time } };
  }

  /** Returns the event that an earlier attempt of this hold request used, so that a retry uses the same one. */
  private findHoldEvent(id: string): string | undefined {
    const { engine } = this.deps;
    const pending = engine.requests.findJournaled(id);
    if (pending?.op === 'hold' && pending.action.kind === 'make') return pending.action.event;
    const result = engine.tickets.findStoredResult(id)?.result;
    return result?.ok && result.op === 'hold' ? result.event : undefined;
  }

  /** Adds or changes a clerk. The PIN is hashed first, so that it never enters the log. */
  private async changeClerk({ action }: ClerkRequest, base: CommandBase): Promise<Command> {
    if (action.kind === 'add') return { op: 'clerk', ...base, action: { ...action, pin: await hashPin(action.pin) } };
    const { pin, ...rest } = action;
    const pinField = pin === undefined ? {} : { pin: await hashPin(pin) };
    return { op: 'clerk', ...base, action: { ...rest, ...pinField } };
  }

  private async listShifts({ shift }: ShiftsRequest): Promise<Response> {
    const { engine, reports } = this.deps;
    if (shift !== undefined && engine.tickets.shifts.view(shift) === null)
      return { ok: false, op: 'shifts', reason: 'no_shift', ...messageFields('unknown_shift', shift) };
    const views = shift === undefined ? reports.shifts(null, DEFAULT_SHIFT_LIMIT) : reports.shifts(shift + 1, 1);
    return { ok: true, op: 'shifts', shifts: await Promise.all(views.map((view) => reports.shiftReport(view))) };
  }

  /** Opens, closes or updates a shift. If the request names no shift, it applies to this kiosk's open shift. */
  private changeShift({ action }: ShiftRequest, base: CommandBase): Command | Refusal {
    if (action.kind === 'open') return { op: 'shift', ...base, action };
    const refuse = refusalFactory('shift', base.requestId);
    const ownShift = this.deps.engine.tickets.shifts.findOpen(this.deps.self.id)?.shift;
    const shift = action.shift ?? ownShift;
    if (shift === undefined) return refuse('no_shift', messageFields('no_open_shift'));
    if (action.kind === 'close' && shift === ownShift && this.actions.hasOpenCardSale)
      return refuse('not_allowed', messageFields('card_open'));
    return { op: 'shift', ...base, action: { ...action, shift } };
  }
}

/** Returns the sale that a request works on, and what for; see `findObstacle`. */
function findUse(request: MutatingRequest): Parameters<Requests['findObstacle']> | null {
  switch (request.op) {
    case 'print':
    case 'reprint':
    case 'replace':
      return [request.sale, 'receipt' in request && request.receipt ? 'receipt' : 'tickets'];
    case 'void':
    case 'payment':
      return [request.sale, 'money'];
    default:
      return null;
  }
}
