import type { ChosenPrinter } from '../../shared/api/printing';
import type { KioskService, KioskView } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import type { HeldBack } from '../../shared/commands/recover';
import type { ReserveView } from '../../shared/domain/reserves';
import { type KioskSpec, type Locality, pickLocality } from '../../shared/domain/site';
import { appError, describeError, type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import { TimeoutError, withTimeout } from '../../shared/timeout';
import { APP_VERSION } from '../../shared/version';
import { type Endpoint, startEndpoint } from '../client/endpoint';
import type { EngineView } from '../engine';
import { Engine, type Event, type Stop } from '../engine';
import { HistoryExchange } from '../history/exchange';
import { History } from '../history/history';
import { Links } from '../mesh/links';
import type { Reports } from '../reports/reports';
import type { Actions } from '../requests/actions';
import { writeCode } from '../requests/codes';
import type { PrintPort } from '../requests/handlers/reprint';
import { Requests } from '../requests/requests';
import type { ClerkSession } from '../requests/session';
import { UnprintedSales } from '../requests/unprintedSales';
import { dataFolder, highWaterMarkFolder } from '../site/folders';
import { type Result, refused } from '../site/load';
import { type Files, readSiteFiles, SiteFiles } from '../site/siteFiles';
import { clockWarning } from '../status/clockWarning';
import { localityWarning } from '../status/locality';
import { Meter } from '../status/meter';
import { type Metrics, startMetrics } from '../status/metrics';
import type { MetricsAddress } from '../status/metricsAddress';
import { lostReserveWarning, reserveAlarms, reserveViews } from '../status/reserveViews';
import { buildView } from '../status/view';
import { ViewFeed } from '../status/viewFeed';
import { type FencesByKind, readFences, type Store, writeFences } from '../storage';
import { findStalledWrite } from '../storage/files';
import { Driver, type DriverDeps } from './driver';
import { engineConfig } from './engineConfig';
import { FATAL_STATUS } from './failStop';
import { Fences } from './fences';
import { openStore } from './openStore';
import { SplitBrainGuard } from './splitBrainGuard';
import {
  EXIT_MS,
  HAND_OVER_MS,
  HOUSEKEEPING_MS,
  QUIET_HOUSEKEEPING_MS,
  STARTING_MS,
  STOP_MS,
  STOP_PRINTING_MS,
  UPKEEP_MS,
  WRITE_STALLED_MS,
} from './timing';

export interface KioskOptions {
  readonly kiosk: KioskId;
  /** Path of site.json. The kiosk's certificates are beside it. */
  readonly sitePath: string;
  /** Data folder; null for the default one. */
  readonly dataPath: string | null;
  /** The operator's wish: set the data aside and join as a new kiosk. */
  readonly rejoin: boolean;
  readonly log: (line: string) => void;
  /** Where metrics are served; null for nowhere. */
  readonly metrics: MetricsAddress | null;
  /** The data folder is locked, so files may be opened in it. The start waits for the result. */
  readonly onFolder: (folder: string) => unknown;
  /** The kiosk exists and can be displayed. It has no links yet and may still fail to start. */
  readonly onMade?: (kiosk: Pick<RunningKiosk, 'service' | 'session' | 'dataFolder'>) => void;
  /** The kiosk has been told to stop. */
  readonly onStopping?: () => void;
}

export interface RunningKiosk {
  readonly service: KioskService;
  readonly actions: Actions;
  /** The clerk at the window. */
  readonly session: ClerkSession;
  /** What that clerk can look up. */
  readonly reports: Reports;
  readonly unprinted: UnprintedSales;
  readonly ready: { readonly kiosk: KioskId; readonly pid: number; readonly port: number };
  readonly dataFolder: string;
  readonly site: Locality & { readonly uid: string };
  /** The text of a ticket's QR code. @throws Error in words if this kiosk has no key */
  encodeTicket(ticket: { readonly event: string; readonly number: number; readonly sale: string }): string;
  /** Resolves with the exit status when the kiosk has stopped, or must end at once (70). */
  readonly stopped: Promise<number>;
  /** Connects the print queue of the window. */
  printWith(port: PrintPort): void;
  /** Sets the window's printer and its state, and tells the other kiosks. */
  tellPrinter(printer: ChosenPrinter): void;
  /** Somebody uses the window: the kiosk wakes from its quiet mode, so that the next request is fast. */
  touched(): void;
  /** The machine is about to sleep, or has slept. Others may lead by now. */
  slept(): void;
  /** Work to finish before the kiosk stops: pages that are being printed need the log. The kiosk waits at most `limitMs` for it. */
  leaveAfter(work: (limitMs: number) => Promise<void>): void;
  /** Hands over leadership and stops. Resolves within `STOP_MS`, even if the printer, the network or the disk hangs. */
  stop(): Promise<void>;
}

export type Started = { readonly ok: true; readonly kiosk: RunningKiosk } | Extract<Result<never>, { ok: false }>;

/** Starts one kiosk. If that fails, the result has one sentence for the operator. */
export async function startKiosk(options: KioskOptions): Promise<Started> {
  const { kiosk: id, sitePath, rejoin, log } = options;
  const files = await readSiteFiles(sitePath, id);
  if (!files.ok) return files;
  const { site, ticketKey } = files.value;
  if (!ticketKey.ok) log(`no tickets can be printed here: ${ticketKey.message}`);
  const folder = options.dataPath ?? dataFolder(site.site, id);
  let store: Store | null = null;
  try {
    store = await openStore({ folder, marksFolder: highWaterMarkFolder(), kiosk: id, uid: site.uid, rejoin }, log);
    await options.onFolder(folder);
    for (const note of store.notes) log(note);
    const kiosk = new Kiosk(options, files.value, folder, store, await readFences(folder));
    options.onMade?.(kiosk);
    await kiosk.open();
    log(
      `kiosk ${id} of site ${site.site} runs: version ${APP_VERSION}, incarnation ${store.incarnation}, port ${kiosk.ready.port}, process ${process.pid}`,
    );
    return { ok: true, kiosk };
  } catch (error) {
    await store?.close();
    return refused(describeError(error));
  }
}

/** Builds one kiosk from its parts, connects them, and starts and stops them in order. */
class Kiosk implements RunningKiosk {
  readonly stopped: Promise<number>;
  readonly unprinted: UnprintedSales;
  private resolveStopped: (status: number) => void = () => {};
  private readonly self: KioskSpec;
  private readonly files: SiteFiles;
  private readonly feed = new ViewFeed(() => this.view());
  private readonly meter = new Meter(Date.now());
  private readonly history: History;
  private readonly engine: Engine;
  private readonly driver: Driver;
  private readonly fences: Fences;
  private readonly splitBrainGuard: SplitBrainGuard;
  private readonly links: Links;
  private readonly historyExchange: HistoryExchange;
  private readonly requests: Requests;
  private endpoint: Endpoint | null = null;
  private metrics: Metrics | null = null;
  private ticker: NodeJS.Timeout | null = null;
  private upkeeper: NodeJS.Timeout | null = null;
  /** Why the kiosk has failed. It stays up to say so. */
  private failure: LocalizedMessage | null = null;
  /** The warnings that are in the log file. */
  private warned: readonly string[] = [];
  private unfinished: (limitMs: number) => Promise<void> = () => Promise.resolve();
  private leaving: Promise<void> | null = null;
  /** It has been able to sell since its start, so it is no longer "starting". */
  private begun = false;
  /** How this kiosk could sell after the last event. The screen shows a change at once. */
  private mode: 'online' | 'offline' | 'waiting' = 'waiting';
  private startingUntil = Number.POSITIVE_INFINITY;

  constructor(
    private readonly options: KioskOptions,
    files: Files,
    readonly dataFolder: string,
    private readonly store: Store,
    fences: FencesByKind,
  ) {
    const { log } = options;
    const { self } = files;
    const now = () => performance.now();
    const input = (event: Event) => this.driver.input(event);
    const onChange = () => this.feed.changed();
    const onFault = (error: Error) => this.fault(error);
    this.stopped = new Promise((resolve) => {
      this.resolveStopped = resolve;
    });
    this.self = self;
    this.files = new SiteFiles(options.sitePath, files, {
      onRenewed: (bundle) => this.links.renew(bundle),
      onRevoked: () => this.links.relink(),
      onSite: (site) => this.links.learnSite(site),
      log,
    });
    const persisted = store.takeState();
    const { slot = 0, hash = '' } = persisted.snapshot ?? {};
    this.history = new History(store.archive, { slot, hash }, onFault);
    const isFenced = () => this.fences.isFenced;
    const maySellOffline = () => this.problem === null && !isFenced() && !this.files.credentials.early;
    this.engine = new Engine(engineConfig(this.files, self, store, maySellOffline, isFenced), persisted);
    this.driver = new Driver(this.engine, {
      now,
      append: (records) => store.append(records),
      checkpoint: (records) => store.checkpoint(records),
      record: (records) => store.record(records),
      saveSnapshot: async (taken) => {
        await this.history.flush();
        await store.saveSnapshot(taken);
      },
      execute: (effect) => this.execute(effect),
      onPace: () => this.startTicks(),
      onSettled: () => this.settled(),
      onFault,
      onFatal: (error) => this.fatal(error),
    });
    const { engine, history } = this;
    this.unprinted = new UnprintedSales(engine);
    this.fences = new Fences(fences, {
      progress: () => this.replica,
      isMember: () => engine.tickets.isMember(store.incarnation),
      write: (changed) => writeFences(dataFolder, changed),
      onSaved: () => {
        this.splitBrainGuard.tick();
        onChange();
      },
      onFault,
    });
    this.splitBrainGuard = new SplitBrainGuard(
      {
        kiosk: self.id,
        dataFolder,
        engine,
        history,
        fences: this.fences,
        isRunning: () => this.failure === null && this.leaving === null,
        holdBack: (on) => input({ type: 'suspend', on }),
        log,
      },
      persisted.records,
    );
    this.links = new Links({
      self,
      incarnation: store.incarnation,
      files: this.files,
      engine,
      splitBrainGuard: this.splitBrainGuard,
      fences: this.fences,
      input,
      takes: (from, message) => this.historyExchange.onMessage(from, message),
      onChange,
      log,
    });
    this.historyExchange = new HistoryExchange(history, {
      now,
      send: (to, message) => this.links.send(to, message),
      source: () => this.replica.peers.find(({ firstSlot, applied }) => firstSlot === 1 && applied > 0)?.kiosk ?? null,
      responseMs: (kiosk) => engine.responseMs(kiosk),
      onFirstSlot: (firstSlot) => input({ type: 'history', firstSlot }),
      onFault,
      log,
    });
    this.requests = new Requests({
      dataFolder,
      log,
      kiosk: self.id,
      incarnation: store.incarnation,
      files: this.files,
      locality: () => this.locality,
      engine,
      driver: this.driver,
      history,
      links: this.links,
      feed: this.feed,
      meter: this.meter,
      problem: () => this.problem,
      reserves: () => this.reserves,
      recover: (heldBack) => this.recover(heldBack),
      stop: () => void this.stop(),
    });
  }

  get service(): KioskService {
    return this.requests;
  }

  get actions(): Actions {
    return this.requests.actions;
  }

  get session(): ClerkSession {
    return this.requests.session;
  }

  get reports(): Reports {
    return this.requests.reports;
  }

  get ready() {
    return { kiosk: this.self.id, pid: process.pid, port: this.links.port };
  }

  get site() {
    return { uid: this.files.site.uid, ...this.locality };
  }

  encodeTicket(ticket: Parameters<RunningKiosk['encodeTicket']>[0]): string {
    return writeCode(ticket, this.files.ticketKey, this.engine);
  }

  printWith(port: PrintPort): void {
    this.requests.printWith(port);
  }

  tellPrinter(printer: ChosenPrinter): void {
    this.links.printers.tell(printer);
  }

  touched(): void {
    if (this.driver.quiet) this.driver.input({ type: 'activity' });
  }

  slept(): void {
    this.splitBrainGuard.interrupted();
    this.driver.input({ type: 'slept' });
  }

  leaveAfter(work: (limitMs: number) => Promise<void>): void {
    this.unfinished = work;
  }

  async open(): Promise<void> {
    await this.splitBrainGuard.open();
    void this.upkeep();
    this.startingUntil = performance.now() + STARTING_MS;
    try {
      await this.links.open();
      this.endpoint = await startEndpoint(this.dataFolder, this.service);
    } catch (error) {
      this.driver.end();
      await this.links.close();
      throw error;
    }
    const { metrics, log } = this.options;
    const page = () => this.meter.text(this.feed.view, process.memoryUsage.rss());
    if (metrics !== null) this.metrics = await startMetrics(metrics, page, log);
    this.startTicks();
    this.upkeeper = setInterval(() => void this.upkeep(), UPKEEP_MS);
  }

  stop(): Promise<void> {
    this.leaving ??= this.stopInTime();
    return this.leaving;
  }

  private async stopInTime(): Promise<void> {
    this.options.onStopping?.();
    const giveUp = (error: unknown) => {
      if (!(error instanceof TimeoutError)) throw error;
      this.options.log(`${error.message}; the kiosk stops anyway`);
    };
    const printed = withTimeout(this.unfinished(STOP_PRINTING_MS), STOP_PRINTING_MS, 'printing').catch(giveUp);
    const left = printed.then(() => this.leave());
    await withTimeout(left, STOP_MS, 'closing the links and the data folder').catch(giveUp);
    this.resolveStopped(0);
  }

  private async leave(): Promise<void> {
    this.driver.input({ type: 'leave' });
    const deadline = performance.now() + HAND_OVER_MS;
    while (this.failure === null && this.replica.role === 'leader' && this.replica.members.length > 1 && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, EXIT_MS));
    }
    if (this.ticker !== null) clearInterval(this.ticker);
    if (this.upkeeper !== null) clearInterval(this.upkeeper);
    this.requests.fail();
    this.driver.end();
    await this.endpoint?.close();
    await this.metrics?.close();
    await this.links.close();
    await this.history.flush();
    await this.fences.flush();
    await this.store.close();
  }

  private execute(effect: Parameters<DriverDeps['execute']>[0]): void {
    switch (effect.type) {
      case 'send':
        this.links.send(effect.to, effect.message);
        return;
      case 'applied':
        this.history.add(effect.entry);
        this.links.onApplied(effect.entry.value);
        break;
      case 'installed': {
        const { slot, hash } = effect.snapshot;
        this.history.restart({ slot, hash });
        this.links.learnMembers();
        this.options.log(`this kiosk was far behind and continues from the state of slot ${slot}; older history follows`);
        break;
      }
      case 'stop':
        this.onStop(effect.why);
        return;
    }
    this.requests.onEffect(effect);
  }

  /** Called when all effects of an event have been carried out. */
  private settled(): void {
    if (this.engine.selling) {
      this.begun = true;
      this.splitBrainGuard.opened();
      this.fences.lift();
    }
    // Sell again as soon as a slow write has ended, not at the next review.
    if (this.splitBrainGuard.obstacle?.code === 'disk_silent') this.splitBrainGuard.tick();
    this.requests.settled();
    const mode = this.engine.escrow.alone ? 'offline' : this.engine.selling ? 'online' : 'waiting';
    if (mode === this.mode) this.feed.changed();
    else this.feed.changedUrgently();
    this.mode = mode;
  }

  private startTicks(): void {
    if (this.ticker !== null) clearInterval(this.ticker);
    if (this.leaving === null) this.ticker = setInterval(() => this.tick(), this.driver.quiet ? QUIET_HOUSEKEEPING_MS : HOUSEKEEPING_MS);
  }

  private tick(): void {
    this.logWarnings();
    this.splitBrainGuard.tick();
    this.requests.tick();
    if (this.failure === null) this.historyExchange.tick();
    this.feed.changed();
  }

  private async upkeep(): Promise<void> {
    if (this.failure !== null) return;
    await this.files.tick();
    this.links.tick();
  }

  /** From now on this kiosk alone decides. All links are renewed under the new generation. */
  private recover(heldBack: HeldBack | undefined): void {
    this.splitBrainGuard.interrupted();
    this.driver.input({ type: 'recover', at: this.splitBrainGuard.recoveryAt, ...(heldBack === undefined ? {} : { heldBack }) });
    this.options.log(`RECOVERY: generation ${this.replica.generation} of the site begins at kiosk ${this.self.id}`);
    this.links.relink();
  }

  private onStop(stop: Stop): void {
    switch (stop.kind) {
      case 'forgot':
        void this.forgot(stop.why);
        return;
      case 'contradicted':
        // End even if the disk fails.
        void this.store.retire(stop.why).finally(() => this.fatal(new Error(stop.why)));
        return;
      case 'too_old':
        this.fault(appError('too_old', stop.version));
        return;
    }
  }

  /** The disk has lost votes of this kiosk. It must not vote again, even after a restart. */
  private async forgot(why: LocalizedMessage): Promise<void> {
    // The engine has stopped already. Mark the data first: the message tells the operator to restart the kiosk.
    await this.store.retire(toEnglish(why)).catch((error: Error) => this.fault(error));
    this.fault(appError('start_again', why, this.self.id));
  }

  /** The kiosk has failed. It stays up to say so, and sends nothing to other kiosks until it is restarted. */
  private fault(error: Error): void {
    if (this.failure !== null) return;
    this.driver.end();
    this.failure = describeError(error);
    this.options.log(`kiosk ${this.self.id} has stopped voting: ${error.message}`);
    this.requests.fail();
    void this.links.close();
    this.feed.changedUrgently();
  }

  private fatal(error: Error): void {
    this.options.log(`kiosk ${this.self.id} stops after an internal error: ${error.stack ?? error.message}`);
    this.resolveStopped(FATAL_STATUS);
  }

  private get replica(): EngineView {
    return this.engine.view(performance.now());
  }

  /** Why this kiosk sells nothing, apart from the network; null if it may sell. */
  private get problem(): LocalizedMessage | null {
    return this.failure ?? this.splitBrainGuard.obstacle;
  }

  /** As the log says, or the site file until this kiosk has the log. */
  private get locality(): Locality {
    return this.engine.tickets.locality ?? pickLocality(this.files.site);
  }

  private get reserves(): readonly ReserveView[] {
    return reserveViews(this.engine.tickets, [{ kiosk: this.self.id, incarnation: this.store.incarnation }, ...this.replica.peers]);
  }

  private get warnings(): readonly LocalizedMessage[] {
    const clock = clockWarning(this.replica.clockOffMs);
    const locality = localityWarning(this.files.site, this.engine.tickets.locality);
    const file = findStalledWrite(WRITE_STALLED_MS);
    const stalled = file === null ? null : localized('write_stalled', file);
    const lost = lostReserveWarning(this.engine.escrow.lostReserve);
    return [...reserveAlarms(this.engine.tickets, this.reserves), lost, stalled, this.actions.warning, clock, locality].filter(
      (warning) => warning !== null,
    );
  }

  private logWarnings(): void {
    const warnings = this.warnings.map(toEnglish);
    for (const warning of warnings) if (!this.warned.includes(warning)) this.options.log(`warning: ${warning}`);
    this.warned = warnings;
  }

  private view(): Omit<KioskView, 'version'> {
    const { files, links, self } = this;
    return buildView({
      replica: this.replica,
      // Only until the first sale is possible: after that, a lost connection is shown as one.
      starting: !this.begun && performance.now() < this.startingUntil,
      site: files.site,
      locality: this.locality,
      self,
      events: this.engine.tickets.events(),
      addresses: links.addresses,
      printers: links.printers,
      awayMs: (kiosk) => links.awayMs(kiosk),
      reportedRemovedFrom: this.fences.removedFrom,
      linkError: links.linkError,
      certificate: files.credentials.view,
      early: files.credentials.early,
      problem: this.problem,
      session: this.session.view(),
      warnings: this.warnings,
      reserves: this.reserves,
      reserve: this.engine.escrow.view(),
    });
  }
}
