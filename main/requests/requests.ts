import path from 'node:path';
import { isChanging, type Request } from '../../shared/api/requests';
import type { ProgressResponse, Response } from '../../shared/api/responses';
import type { Actor, KioskService, KioskView, LogPageView, SaleView } from '../../shared/api/service';
import type { KioskId, Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { HeldBack } from '../../shared/commands/recover';
import { OPERATOR } from '../../shared/domain/clerks';
import type { ReserveView } from '../../shared/domain/reserves';
import type { Locality } from '../../shared/domain/site';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import type { Effect, Engine } from '../engine';
import type { History } from '../history/history';
import type { Driver } from '../kiosk/driver';
import { PendingRequests } from '../kiosk/pendingRequests';
import { Reads } from '../kiosk/reads';
import type { Links } from '../mesh/links';
import { Hours } from '../reports/hours';
import { Reports } from '../reports/reports';
import { SalesTotals } from '../reports/salesTotals';
import type { SiteFiles } from '../site/siteFiles';
import type { Meter } from '../status/meter';
import type { ViewFeed } from '../status/viewFeed';
import { Actions } from './actions';
import { hasOtherKey, readCode } from './codes';
import { Commands } from './handlers';
import type { PrintPort } from './handlers/reprint';
import { ClerkSession } from './session';

export interface RequestsDeps {
  readonly kiosk: KioskId;
  readonly incarnation: string;
  readonly dataFolder: string;
  readonly log: (line: string) => void;
  readonly files: SiteFiles;
  readonly locality: () => Locality;
  readonly engine: Engine;
  readonly driver: Driver;
  readonly history: History;
  readonly links: Links;
  readonly feed: ViewFeed;
  readonly meter: Meter;
  /** Why this kiosk sells nothing, apart from the network; null if it may sell. */
  readonly problem: () => LocalizedMessage | null;
  /** Begins a new generation of the site with this kiosk alone. */
  readonly recover: (heldBack: HeldBack | undefined) => void;
  readonly reserves: () => readonly ReserveView[];
  readonly stop: () => void;
}

/** Takes all requests, checks whether they are allowed, and answers them when the engine has the result. */
export class Requests implements KioskService {
  private readonly commands: Commands;
  private readonly pendingRequests: PendingRequests;
  private readonly reads: Reads;
  readonly actions: Actions;
  readonly session: ClerkSession;
  readonly reports: Reports;

  constructor(private readonly deps: RequestsDeps) {
    const { kiosk, files, engine, driver, history, links, feed } = deps;
    const { site, uid, demo = false } = files.site;
    const now = () => performance.now();
    const tickets = () => engine.tickets;
    const timeZone = () => deps.locality().timeZone;
    const selling = () => this.selling;
    const code = (text: string) => readCode(text, files.ticketKey);
    this.pendingRequests = new PendingRequests({
      now,
      propose: (command) => driver.propose(command),
      withdraw: (requestId) => driver.input({ type: 'withdraw', requestId }),
      known: (command) => engine.answer(command),
      soldOffline: (id) => engine.escrow.ledger.ofRequest(id) !== undefined,
      alone: () => engine.escrow.alone,
      selling: () => this.selling || (deps.problem() === null && engine.electing),
    });
    this.pendingRequests.remember(engine.view(now()).pending);
    this.reads = new Reads({
      now,
      read: (id) => driver.input({ type: 'read', id }),
      withdraw: (id) => driver.input({ type: 'withdraw-read', id }),
      selling,
    });
    this.actions = new Actions(path.join(deps.dataFolder, 'actions.json'), (...saved) => this.commands.resubmit(...saved), deps.log);
    this.commands = new Commands({
      ...deps,
      actions: this.actions,
      site,
      timeZone,
      siteTime: () => engine.siteTime,
      tickets,
      pendingRequests: this.pendingRequests,
      reads: this.reads,
      addresses: links.addresses,
      replica: () => engine.view(now()),
      pending: (id) => engine.pending(id),
      readCode: code,
      mayBeForged: (text) => Boolean(files.site.revoked?.length) && hasOtherKey(text, files.ticketKey),
      escrow: engine.escrow,
      sale: (id) => engine.sale(id),
      uid,
      isRevoked: (serial) => files.isRevoked(serial),
      isEarly: () => files.credentials.early,
      view: () => feed.view,
      refreshSite: () => files.refreshSite(),
      learnAddress: (command) => links.learnAddress(command),
    });
    this.session = new ClerkSession({
      kiosk,
      demo,
      tickets,
      command: (request) => this.handle(request, { kind: 'operator' }),
      openCommand: (id) => this.openCommand(id),
      confirm: () => this.reads.confirm(),
      onChange: () => feed.changedUrgently(),
      now,
    });
    const kioskName = (id: KioskId) => links.addresses.get(id)?.name ?? `Kiosk ${id}`;
    const salesTotals = new SalesTotals({ tickets, hours: new Hours(timeZone), kioskName });
    const unreported = () => engine.escrow.ledger.unreported().flatMap(({ sale }) => engine.sale(sale) ?? []);
    this.reports = new Reports({
      tickets,
      unreported,
      history,
      salesTotals,
      readCode: code,
      site,
      locality: deps.locality,
    });
  }

  async handle(request: Request, actor: Actor, onProgress?: (progress: ProgressResponse) => void): Promise<Response> {
    const clerk = actor.kind === 'clerk' ? this.session.clerk?.id : undefined;
    if (clerk === undefined || !isChanging(request)) return this.attempt(request, actor, onProgress);
    const { op, id = this.commands.submitter.newId() } = request;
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

  private async attempt(request: Request, actor: Actor, onProgress?: (progress: ProgressResponse) => void): Promise<Response> {
    const allowed = actor.kind === 'operator' ? { request } : await this.session.check(request, actor.approval);
    if ('ok' in allowed) return allowed;
    const began = performance.now();
    const response = await this.commands.execute(allowed.request, allowed.approver, onProgress);
    this.deps.meter.answered(response, performance.now() - began);
    return response;
  }

  /** Returns a command of this kiosk whose outcome is unknown, or null. Repeating the id of an earlier sale does not open it again. */
  private openCommand(id: string): Command | null {
    const { engine } = this.deps;
    const command = this.actions.openCommand(id) ?? engine.pending(id);
    if (command === null || engine.escrow.ledger.ofRequest(id) !== undefined) return null;
    const sale = engine.tickets.findSaleByRequest(id);
    return sale !== null && sale.slot <= command.issued ? null : command;
  }

  get currency(): string {
    return this.deps.locality().currency;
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

  printWith(printer: PrintPort): void {
    this.commands.reprinter.printer = printer;
  }

  /** An effect of the engine that a client may wait for. */
  onEffect(effect: Extract<Effect, { type: 'applied' | 'installed' | 'confirmed' | 'departed' | 'answered' }>): void {
    switch (effect.type) {
      case 'applied':
        this.pendingRequests.onEntry(effect.entry);
        return;
      case 'installed':
        this.pendingRequests.onInstalled();
        return;
      case 'confirmed':
        this.reads.onConfirmed(effect.id);
        return;
      case 'answered':
        this.pendingRequests.onAnswered(effect.command, effect.result);
        return;
      case 'departed':
        this.pendingRequests.onInFlight(effect.id);
        return;
    }
  }

  /** Called when all effects of an event have been carried out. */
  settled(): void {
    if (this.pendingRequests.awaitsChange) {
      const { inForce, leader } = this.deps.engine.view(performance.now());
      this.pendingRequests.onChanged(inForce, leader);
    }
    if (this.session.unsure && this.selling) this.session.learn();
  }

  /** Answers requests that have waited too long. Called regularly. */
  tick(): void {
    this.pendingRequests.tick();
    this.reads.tick();
  }

  /** The kiosk has failed or is shutting down: answers everybody who waits. */
  fail(): void {
    this.pendingRequests.fail();
    this.reads.fail();
  }

  private get selling(): boolean {
    return this.deps.problem() === null && this.deps.engine.selling;
  }
}
