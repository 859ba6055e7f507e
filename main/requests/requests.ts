import path from 'node:path';
import { HELP_TEXT } from '../../shared/api/commandLine';
import { isChanging, type Request } from '../../shared/api/requests';
import type { ProgressResponse, Response } from '../../shared/api/responses';
import type { Actor, KioskService, KioskView, LogPageView, SaleView } from '../../shared/api/service';
import type { Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import { OPERATOR } from '../../shared/domain/clerks';
import { Meter } from '../status/meter';
import { currentLocality } from '../status/status';
import { Actions } from './actions';
import { admit, submitAdmit, verify } from './handlers/admit';
import { buy, resubmitBuy } from './handlers/buy';
import { cancel, changeClerk, changeShift, hold, print, voidSale } from './handlers/commands';
import { Membership } from './handlers/membership';
import { recover } from './handlers/recover';
import { refunds } from './handlers/refunds';
import { Reprinter } from './handlers/reprint';
import { importLedger, writeOff } from './handlers/reserves';
import { show } from './handlers/show';
import { status } from './handlers/status';
import { type HandlerDeps, Submitter } from './handlers/submitter';
import { ClerkSession } from './session';

/** The time that the response to `exit` gets to reach the client. */
const EXIT_MS = 20;

type OnProgress = (progress: ProgressResponse) => void;

/** Takes the requests of the page and of the command-line client, checks whether they are allowed, and runs their handlers. */
export class Requests implements KioskService {
  readonly actions: Actions;
  readonly session: ClerkSession;
  readonly reprinter: Reprinter;
  readonly meter = new Meter(Date.now());
  private readonly submitter: Submitter;
  private readonly membership: Membership;

  constructor(private readonly deps: HandlerDeps) {
    const { self, files, engine, driver, feed, log } = deps;
    this.actions = new Actions(path.join(engine.config.dataFolder, 'actions.json'), (...saved) => this.resubmit(...saved), log);
    this.session = new ClerkSession({ kiosk: self.id, demo: files.site.demo ?? false, engine, driver, feed, requests: this });
    this.submitter = new Submitter(deps, this.actions);
    this.membership = new Membership(deps, this.actions);
    this.reprinter = new Reprinter(deps);
  }

  async handle(request: Request, actor: Actor, onProgress?: OnProgress): Promise<Response> {
    const clerk = actor.kind === 'clerk' ? this.session.clerk?.id : undefined;
    if (clerk === undefined || !isChanging(request)) return this.attempt(request, actor, onProgress);
    const { op, id = this.submitter.newId() } = request;
    const response = await this.actions.run(id, { op, clerk }, (report) =>
      this.attempt({ ...request, id }, actor, (progress) => {
        report(progress);
        onProgress?.(progress);
      }),
    );
    if (clerk === OPERATOR) this.session.onResponse(response);
    this.deps.feed.changedUrgently();
    return response;
  }

  private async attempt(request: Request, actor: Actor, onProgress?: OnProgress): Promise<Response> {
    const allowed = actor.kind === 'operator' ? { request } : await this.session.check(request, actor.approval);
    if ('ok' in allowed) return allowed;
    const began = performance.now();
    const response = await this.execute(allowed.request, allowed.approver, onProgress);
    this.meter.record(response, performance.now() - began);
    return response;
  }

  /** Returns a command of this kiosk whose outcome is unknown, or null. Repeating the id of an earlier sale does not open it again. */
  openCommand(id: string): Command | null {
    const { engine } = this.deps;
    const command = this.actions.openCommand(id) ?? engine.pending(id);
    if (command === null || engine.wasSoldOffline(id)) return null;
    const sale = engine.tickets.findSaleByRequest(id);
    return sale !== null && sale.slot <= command.issued ? null : command;
  }

  get currency(): string {
    return currentLocality(this.deps).currency;
  }

  view(): KioskView {
    return this.deps.feed.view;
  }

  subscribe(listener: (view: KioskView) => void): () => void {
    return this.deps.feed.subscribe(listener);
  }

  async log(from: Slot, limit: number): Promise<LogPageView> {
    const { history } = this.deps;
    return { entries: await history.range(from, from + limit - 1), firstSlot: history.firstSlot, applied: history.last };
  }

  sale(id: string): SaleView | null {
    return this.deps.engine.sale(id);
  }

  /** Runs the handler of a request that is allowed. @param approver the manager whose PIN allowed it */
  private async execute(request: Request, approver?: string, onProgress: OnProgress = () => {}): Promise<Response> {
    const { deps, submitter } = this;
    switch (request.op) {
      case 'buy':
        return buy(request, approver, submitter, deps);
      case 'cancel':
        return cancel(request, approver, submitter);
      case 'print':
        return print(request, approver, submitter, deps);
      case 'reprint':
        return this.reprinter.reprint(request, request.id ?? submitter.newId());
      case 'void':
        return voidSale(request, approver, submitter, deps);
      case 'hold':
        return hold(request, approver, submitter, deps);
      case 'admit':
        return admit(request, approver, submitter, deps);
      case 'verify':
        return verify(request, deps);
      case 'clerk':
        return changeClerk(request, approver, submitter);
      case 'shift':
        return changeShift(request, approver, submitter);
      case 'import':
        return importLedger(request, approver, submitter, deps);
      case 'write-off':
        return writeOff(request, approver, submitter, deps);
      case 'recover':
        return recover(request, deps);
      case 'show':
        return show(request, deps);
      case 'refunds':
        return refunds(request, deps.engine.tickets);
      case 'status':
        return status(deps);
      case 'help':
        return { ok: true, op: 'help', text: HELP_TEXT };
      case 'add_kiosk':
      case 'change':
        return this.membership.change(request, submitter.base(request, approver), onProgress);
      case 'stop':
        void deps.kiosk.stop();
        return { ok: true, op: 'stop' };
      case 'exit':
        setTimeout(() => process.kill(process.pid, 'SIGKILL'), EXIT_MS);
        return { ok: true, op: 'exit' };
      default: {
        // All others enter the log as they are.
        const { id: _, timeoutMs, ...asked } = request;
        return submitter.submit({ ...asked, ...submitter.base(request, approver) }, timeoutMs);
      }
    }
  }

  /** Submits the command of an earlier attempt again, unchanged. */
  private resubmit(command: Command, restored: boolean, onProgress: OnProgress): Promise<Response> {
    const { deps, submitter } = this;
    switch (command.op) {
      case 'buy':
        return resubmitBuy(command, restored, submitter, deps);
      case 'admit':
        return submitAdmit(command, submitter, deps);
      case 'change':
        return this.membership.resubmit(command, onProgress);
      default:
        return submitter.submit(command);
    }
  }
}
