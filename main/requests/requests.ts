import path from 'node:path';
import { isChanging, type Request } from '../../shared/api/requests';
import type { Answer, ProgressAnswer } from '../../shared/api/responses';
import type { Actor, KioskService, KioskView, LogPageView, SaleView } from '../../shared/api/service';
import type { KioskId, Slot } from '../../shared/ballot';
import { OPERATOR } from '../../shared/domain/clerks';
import type { ReserveView } from '../../shared/domain/reserves';
import type { Locality } from '../../shared/domain/site';
import type { Said } from '../../shared/i18n/messages';
import type { Command, HeldBack } from '../../shared/log/values';
import type { Effect, Engine } from '../engine';
import type { History } from '../history/history';
import type { Driver } from '../kiosk/driver';
import { OpenRequests } from '../kiosk/pendingRequests';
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

export interface RequestsParts {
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
  readonly problem: () => Said | null;
  /** Begins a new generation of the site with this kiosk alone. */
  readonly recover: (heldBack: HeldBack | undefined) => void;
  readonly reserves: () => readonly ReserveView[];
  readonly stop: () => void;
}

/** Takes all requests, checks whether they are allowed, and answers them when the engine has the result. */
export class Requests implements KioskService {
  private readonly commands: Commands;
  private readonly openRequests: OpenRequests;
  private readonly reads: Reads;
  readonly actions: Actions;
  readonly session: ClerkSession;
  readonly reports: Reports;

  constructor(private readonly parts: RequestsParts) {
    const { kiosk, files, engine, driver, history, links, feed } = parts;
    const { site, uid, demo = false } = files.site;
    const now = () => performance.now();
    const tickets = () => engine.tickets;
    const timeZone = () => parts.locality().timeZone;
    const selling = () => this.selling;
    const code = (text: string) => readCode(text, files.ticketKey);
    this.openRequests = new OpenRequests({
      now,
      propose: (command) => driver.propose(command),
      withdraw: (requestId) => driver.input({ type: 'withdraw', requestId }),
      known: (command) => engine.answer(command),
      soldAlone: (id) => engine.escrow.ledger.ofRequest(id) !== undefined,
      alone: () => engine.escrow.alone,
      selling: () => this.selling || (parts.problem() === null && engine.electing),
    });
    this.openRequests.remember(engine.view(now()).pending);
    this.reads = new Reads({
      now,
      read: (id) => driver.input({ type: 'read', id }),
      withdraw: (id) => driver.input({ type: 'withdraw-read', id }),
      selling,
    });
    this.actions = new Actions(path.join(parts.dataFolder, 'actions.json'), (...saved) => this.commands.resubmit(...saved), parts.log);
    this.commands = new Commands({
      ...parts,
      actions: this.actions,
      site,
      timeZone,
      siteTime: () => engine.siteTime,
      tickets,
      openRequests: this.openRequests,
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
      locality: parts.locality,
    });
  }

  async handle(request: Request, actor: Actor, onProgress?: (progress: ProgressAnswer) => void): Promise<Answer> {
    const clerk = actor.kind === 'clerk' ? this.session.clerk?.id : undefined;
    if (clerk === undefined || !isChanging(request)) return this.attempt(request, actor, onProgress);
    const { op, id = this.commands.submitter.newId() } = request;
    const response = await this.actions.run(id, { op, clerk }, (report) =>
      this.attempt({ ...request, id }, actor, (progress) => {
        report(progress);
        onProgress?.(progress);
      }),
    );
    if (clerk === OPERATOR) this.session.onAnswer(response);
    this.parts.feed.changedUrgently();
    return response;
  }

  private async attempt(request: Request, actor: Actor, onProgress?: (progress: ProgressAnswer) => void): Promise<Answer> {
    const allowed = actor.kind === 'operator' ? { request } : await this.session.check(request, actor.approval);
    if ('ok' in allowed) return allowed;
    const began = performance.now();
    const answer = await this.commands.carryOut(allowed.request, allowed.approver, onProgress);
    this.parts.meter.answered(answer, performance.now() - began);
    return answer;
  }

  /** Returns a command of this kiosk whose outcome is unknown, or null. Repeating the id of an earlier sale does not open it again. */
  private openCommand(id: string): Command | null {
    const { engine } = this.parts;
    const command = this.actions.openCommand(id) ?? engine.pending(id);
    if (command === null || engine.escrow.ledger.ofRequest(id) !== undefined) return null;
    const sale = engine.tickets.saleOf(id);
    return sale !== null && sale.slot <= command.issued ? null : command;
  }

  get currency(): string {
    return this.parts.locality().currency;
  }

  view(): KioskView {
    return this.parts.feed.view;
  }

  subscribe(listener: (view: KioskView) => void): () => void {
    return this.parts.feed.subscribe(listener);
  }

  async log(from: Slot, limit: number): Promise<LogPageView> {
    const { history } = this.parts;
    return { entries: await history.range(from, from + limit - 1), firstSlot: history.firstSlot, applied: history.last };
  }

  sale(id: string): SaleView | null {
    return this.parts.engine.sale(id);
  }

  printWith(printer: PrintPort): void {
    this.commands.reprinter.printer = printer;
  }

  /** An effect of the engine that a client may wait for. */
  onEffect(effect: Extract<Effect, { type: 'applied' | 'installed' | 'confirmed' | 'departed' | 'answered' }>): void {
    switch (effect.type) {
      case 'applied':
        this.openRequests.onEntry(effect.entry);
        return;
      case 'installed':
        this.openRequests.onInstalled();
        return;
      case 'confirmed':
        this.reads.onConfirmed(effect.id);
        return;
      case 'answered':
        this.openRequests.onAnswered(effect.command, effect.result);
        return;
      case 'departed':
        this.openRequests.onDeparted(effect.id);
        return;
    }
  }

  /** Called when all effects of an event have been carried out. */
  settled(): void {
    if (this.openRequests.awaitsChange) {
      const { inForce, leader } = this.parts.engine.view(performance.now());
      this.openRequests.onChanged(inForce, leader);
    }
    if (this.session.unsure && this.selling) this.session.learn();
  }

  /** Answers requests that have waited too long. Called regularly. */
  review(): void {
    this.openRequests.review();
    this.reads.review();
  }

  /** The kiosk has failed or is shutting down: answers everybody who waits. */
  fail(): void {
    this.openRequests.fail();
    this.reads.fail();
  }

  private get selling(): boolean {
    return this.parts.problem() === null && this.parts.engine.selling;
  }
}
