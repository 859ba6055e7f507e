import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import type { TicketCode } from '../../../shared/domain/codes';
import type { FencesByKind } from '../../../shared/domain/fences';
import type { SeenMark } from '../../../shared/domain/incidents';
import { listKiosksIn } from '../../../shared/domain/keys';
import type { KioskSpec } from '../../../shared/domain/site';
import { AppError, appError, describeError, localized, toEnglish } from '../../../shared/i18n/messages';
import { Engine, type StopReason } from '../../core/engine';
import { type Endpoint, startEndpoint } from '../../io/client/endpoint';
import { Driver, type DriverListener, type KioskEffect } from '../../io/driver/driver';
import { Links } from '../../io/driver/links';
import { SlowMotion } from '../../io/driver/slowMotion';
import { History } from '../../io/history/history';
import { hashResetCode } from '../../io/site/backupCode';
import { buildEmergencySheet } from '../../io/site/emergencySheet';
import { dataFolder, highWaterMarkFolder } from '../../io/site/folders';
import { keysFolder } from '../../io/site/keyFiles';
import { checkOwnFolders, type Failure, toFailure } from '../../io/site/load';
import { noteDataFolder } from '../../io/site/localKiosks';
import { isInstalled } from '../../io/site/remedies';
import { checkFirstStart, type LoadedSiteFiles, readSiteFiles, SiteFiles } from '../../io/site/siteFiles';
import { isMissingFile, readFences, StorageError, type Store } from '../../io/storage';
import { findNextSetAsideFolder } from '../../io/storage/setAside';
import { openStateFile } from '../../io/storage/stateFile';
import { TimeoutError, withTimeout } from '../../lib/timeout';
import { APP_VERSION } from '../../lib/version';
import { OldLedgers } from '../../office/handIn/oldLedgers';
import { AutomaticBackups } from '../../office/operator/automaticBackups';
import { createJobRunner } from '../../office/operator/jobRunner';
import type { Inviter } from '../../office/pairing/inviter';
import { Reports } from '../../office/reports/reports';
import { UnprintedSales } from '../../office/reports/unprintedSales';
import { Actions } from '../../service/outbox/actions';
import { CardSales } from '../../service/outbox/cardSales';
import { Outbox } from '../../service/outbox/outbox';
import { Questions } from '../../service/outbox/questions';
import { readCode, signCode } from '../../service/requests/gate/codes';
import { createInviter, listAddresses } from '../../service/requests/kiosks/invite';
import { SetAsideSales } from '../../service/requests/kiosks/setAsideSales';
import { Requests } from '../../service/requests/requests';
import { Reprinter } from '../../service/requests/sales/reprint';
import { Submitter } from '../../service/requests/submitter';
import { type BackOffFile, openBackOffFile, PinGuard } from '../../service/signIn/pinGuard';
import { PinReset } from '../../service/signIn/pinReset';
import { openRecentClerksFile, type RecentClerksFile } from '../../service/signIn/recentClerks';
import { ClerkSession } from '../../service/signIn/session';
import { type IncidentFile, Incidents, openIncidentFile } from '../../service/status/incidents';
import { type MetricsServer, startMetrics } from '../../service/status/metrics';
import type { MetricsAddress } from '../../service/status/metricsAddress';
import { getVenueSettings, Status } from '../../service/status/status';
import { FOLLOW_UP_VIEW_MS, ViewFeed } from '../../service/status/viewFeed';
import { createEngineConfig } from './engineConfig';
import { type Ending, FATAL_STATUS, HEALING } from './failStop';
import { openStore } from './openStore';
import { createService } from './service';
import {
  FINISH_BACKUP_TIMEOUT_MS,
  FINISH_WORK_TIMEOUT_MS,
  HAND_OVER_TIMEOUT_MS,
  HOUSEKEEPING_INTERVAL_MS,
  LAST_WRITE_TIMEOUT_MS,
  PERIODIC_TASKS_INTERVAL_MS,
  RESERVE_RETURN_TIMEOUT_MS,
  STOP_POLL_MS,
  STOP_TIMEOUT_MS,
} from './timing';
import { Updater } from './updater';

/** A process heals its kiosk at most this often, so that it does not go on for ever on a disk that damages everything. */
const HEAL_COUNT_MAX = 3;

/** What the command line or the installation says about the kiosk to run. */
export interface KioskArguments {
  readonly kiosk: KioskId;
  /** Path of site.json. The kiosk's keys are beside it. */
  readonly sitePath: string;
  /** The data folder, or null for the default. */
  readonly dataPath: string | null;
  /** The address at which to serve metrics, or null to disable them. */
  readonly metrics: MetricsAddress | null;
}

export interface KioskOptions extends KioskArguments {
  /** How often this process has already started the kiosk again, because it had stopped with `HEALING`. */
  readonly healCount: number;
  readonly log: (line: string) => void;
  /** Called once the data folder is locked and it is safe to open files in it. If the callback returns a promise, startup waits for it. */
  readonly onFolderLocked: (folder: string) => unknown;
  /** Called as soon as the window can show the kiosk. At that point the kiosk has no links yet, and may still fail to start. */
  readonly onCreated?: (kiosk: Pick<RunningKiosk, 'service' | 'session' | 'updater' | 'dataFolder'>) => void;
  readonly onStopping?: () => void;
}

export type RunningKiosk = Kiosk;

/** Starts one kiosk. On failure, the result contains a one-sentence explanation for the operator. */
export async function startKiosk(options: KioskOptions): Promise<{ readonly ok: true; readonly kiosk: RunningKiosk } | Failure> {
  const { kiosk: id, sitePath, log } = options;
  const files = checkOwnFolders(keysFolder(path.dirname(sitePath), id)) ?? (await readSiteFiles(sitePath, id));
  if (!files.ok) return files;
  const { site } = files.value;
  const folder = options.dataPath ?? dataFolder(site.site, id);
  let store: Store | null = null;
  try {
    const garbled = await checkFirstStart(sitePath, files.value, folder);
    if (garbled !== null) return garbled;
    const joinsLater = !site.members.includes(id);
    store = await openStore({ folder, marksFolder: highWaterMarkFolder(), kiosk: id, uid: site.uid, joinsLater }, log);
    await options.onFolderLocked(folder);
    for (const note of store.notes) log(note);
    const [fences, backOffFile, incidentFile, recentClerksFile] = await Promise.all([
      readFences(folder),
      openBackOffFile(folder, log),
      openIncidentFile(folder, log),
      openRecentClerksFile(folder, log),
      noteDataFolder(path.dirname(sitePath), id, folder).catch(({ message }: Error) =>
        log(`the data folder could not be noted: ${message}`),
      ),
    ]);
    const kiosk = new Kiosk(options, files.value, folder, store, { fences, backOffFile, incidentFile, recentClerksFile });
    options.onCreated?.(kiosk);
    await kiosk.open();
    log(
      `kiosk ${id} of site ${site.site} runs: version ${APP_VERSION}, incarnation ${store.incarnation}, port ${kiosk.readyInfo.port}, process ${process.pid}`,
    );
    return { ok: true, kiosk };
  } catch (error) {
    await store?.close().catch(({ message }: Error) => log(message));
    return toFailure(describeError(error));
  }
}

/** A running kiosk. It creates the components, passes the engine's effects to them, and starts and stops them in order. */
class Kiosk implements DriverListener {
  readonly service: ReturnType<typeof createService>;
  readonly requests: Requests;
  readonly cards: CardSales;
  readonly pinReset: PinReset;
  readonly inviter: Inviter;
  readonly reprinter: Reprinter;
  readonly updater: Updater;
  readonly oldLedgers: OldLedgers;
  readonly outbox: Outbox;
  readonly actions: Actions;
  readonly session: ClerkSession;
  readonly reports: Reports;
  readonly unprintedSales: UnprintedSales;
  readonly links: Links;
  readonly slowMotion: SlowMotion;
  readonly backups: AutomaticBackups;
  readonly status: Status;
  private readonly pins: PinGuard;
  private readonly incidents: Incidents;
  private readonly setAsideSales: SetAsideSales;
  private readonly self: KioskSpec;
  private readonly files: SiteFiles;
  private readonly history: History;
  private readonly engine: Engine;
  private readonly driver: Driver;
  private readonly feed = new ViewFeed(() => this.status.view());
  private endpoint: Endpoint | null = null;
  private metrics: MetricsServer | null = null;
  private housekeepingTimer: NodeJS.Timeout | undefined;
  private periodicTasksTimer: NodeJS.Timeout | undefined;
  private hasFailed = false;
  private fatalError: Error | null = null;
  private beforeStopTask: (limitMs: number) => Promise<void> = () => Promise.resolve();
  private stopPromise: Promise<void> | null = null;
  private isStopRequested = false;
  private incarnationNoted: Promise<void> | null = null;
  private resolveOpened = () => {};
  private readonly opened = new Promise<void>((resolve) => {
    this.resolveOpened = resolve;
  });
  private resolveStopped: (ending: Ending) => void = () => {};
  readonly stopped = new Promise<Ending>((resolve) => {
    this.resolveStopped = resolve;
  });

  constructor(
    private readonly options: KioskOptions,
    siteFiles: LoadedSiteFiles,
    readonly dataFolder: string,
    private readonly store: Store,
    {
      fences,
      backOffFile,
      incidentFile,
      recentClerksFile,
    }: { fences: FencesByKind; backOffFile: BackOffFile; incidentFile: IncidentFile; recentClerksFile: RecentClerksFile },
  ) {
    const { log } = options;
    const { self } = siteFiles;
    const persisted = store.takeState();
    const { slot = 0, hash = '' } = persisted.snapshot ?? {};

    this.self = self;
    this.files = new SiteFiles(options.sitePath, siteFiles, {
      onKeyringChange: () => this.links.tick(),
      onSiteChange: (site) => this.links.addresses.learnFromSite(site),
      log,
    });
    this.history = new History(store.archive, { slot, hash }, (error) => this.driver.fail(error));
    this.engine = new Engine(createEngineConfig(this.files, self, store, dataFolder), { ...persisted, fences });
    this.slowMotion = new SlowMotion(siteFiles.site.demo && !isInstalled() ? path.dirname(options.sitePath) : null);
    this.driver = new Driver(this.engine, store, this.history, this, this.slowMotion);
    const { files, history, engine, driver, slowMotion, feed } = this;
    this.backups = new AutomaticBackups({
      siteFile: options.sitePath,
      kiosk: self.id,
      dataFolder,
      countMilestones: () => (engine.shop.applied === 0 ? null : engine.shop.shifts.closedCount + engine.shop.epochs.length),
      countThefts: () => listKiosksIn(files.keyring.keys, 'stolen').length,
      isOnline: () => engine.isOnline,
      flush: () => history.flush(),
      runJob: createJobRunner(),
      onChange: () => feed.scheduleUpdate(),
      log,
    });
    const now = () => performance.now();
    const incidents = new Incidents({
      self: self.id,
      file: incidentFile,
      now,
      siteTime: () => engine.siteTime,
      listReports: () => this.links.reports.listIncidents(listKiosksIn(files.keyring.keys, 'known')),
      isKnown: (kiosk) => files.keyring.stateOf(kiosk) === 'known',
    });
    this.incidents = incidents;
    this.pins = new PinGuard({
      file: backOffFile,
      now,
      onWrongPin: (clerk) => {
        log(`a wrong PIN was entered for clerk ${clerk}`);
        return incidents.onWrongPin(clerk).then(() => this.status.announce());
      },
    });
    this.links = new Links({
      self,
      siteFolder: path.dirname(options.sitePath),
      files,
      history,
      engine,
      driver,
      slowMotion,
      log,
      // Publish at once, so that a printer fault shows promptly. This is cheap, because reports rarely change.
      onChange: () => {
        incidents.tick();
        feed.scheduleUrgentUpdate(FOLLOW_UP_VIEW_MS);
      },
      onListsChange: () => this.status.announce(),
      onIncident: (incident) => incidents.onMeshIncident(incident),
    });
    this.reports = createReports(files, history, engine, this.links);
    const { links, backups, reports, pins } = this;
    const parts = { self, files, history, engine, driver, links, backups, feed, log };

    this.setAsideSales = new SetAsideSales({ ...parts, incidents, getSubmitter: () => submitter });
    const submitter: Submitter = new Submitter(parts, this.setAsideSales);
    const questions = new Questions(path.join(dataFolder, 'questions.json'));
    const resume: Requests['resume'] = (...args) => this.requests.resume(...args);
    this.outbox = new Outbox({ file: path.join(dataFolder, 'actions.json'), notes: questions, resume, log });
    this.cards = new CardSales(this.outbox, questions, {
      findSale: (id) => engine.findSale(id),
      getFormat: () => this.service.format,
      getSignIn: () => this.session.signInCount,
    });
    this.actions = new Actions(this.outbox, this.cards);
    this.pinReset = new PinReset({ ...parts, submitter });
    this.inviter = createInviter(parts);
    this.reprinter = new Reprinter(parts);
    const { outbox, cards, pinReset, inviter, reprinter } = this;
    const isDemo = files.site.demo ?? false;
    this.session = new ClerkSession({
      ...parts,
      kiosk: self.id,
      isDemo,
      pins,
      pinReset,
      recentClerksFile,
      getRequests: () => this.requests,
    });
    const handlerDeps = { ...parts, incidents, reports, submitter, outbox, cards, inviter, reprinter, stop: () => void this.stop() };
    this.requests = new Requests(handlerDeps, this.session);
    this.service = createService(this.requests, this.actions, handlerDeps);

    this.updater = new Updater({ self: self.id, engine, requests: this.service, onChange: () => feed.scheduleUrgentUpdate() });
    this.oldLedgers = new OldLedgers(parts, submitter);
    this.status = new Status({ ...parts, incidents }, this);
    this.unprintedSales = new UnprintedSales(engine);
  }

  /** The details that the kiosk prints in its `ready` line once it has started. */
  get readyInfo() {
    return { kiosk: this.options.kiosk, pid: process.pid, port: this.links.port };
  }

  /** Builds the emergency sheet. @throws AppError if a `resetCode` is given that is not the site's, because it must not be printed */
  buildEmergencySheet(resetCode: string | null) {
    if (resetCode !== null && hashResetCode(resetCode) !== this.engine.shop.resetCodeHash) throw appError('reset_code_wrong');
    const { site, keyring, keys } = this.files;
    return buildEmergencySheet({ site: { ...site, ...this.site }, keyring, keys }, this.options.kiosk, resetCode);
  }

  get site() {
    return { uid: this.files.site.uid, ...getVenueSettings({ engine: this.engine, files: this.files }) };
  }

  /** The addresses at which this kiosk listens, as host:port. */
  get addresses(): readonly string[] {
    return listAddresses({ self: this.self, files: this.files, links: this.links });
  }

  /** Marks incidents as seen by a manager, here and at the other kiosks. */
  async markIncidentsSeen(marks: readonly SeenMark[], clerk: string): Promise<void> {
    this.options.log(`clerk ${clerk} marked the incidents as seen`);
    await this.incidents.markSeen(marks);
    this.status.announce();
    this.feed.scheduleUrgentUpdate();
  }

  /** Returns the text of a ticket's QR code. */
  encodeTicket(ticket: Omit<TicketCode, 'secret'>): string {
    return signCode(ticket, this.options.kiosk, this.files, this.engine);
  }

  /** Call this when somebody uses the window. The kiosk leaves its idle mode, so that the next request is fast. */
  onActivity(): void {
    if (this.driver.isIdle) this.driver.dispatch({ type: 'activity' });
  }

  /** Call this before and after the machine sleeps, because another kiosk may take over meanwhile. */
  onSleepOrWake(): void {
    this.driver.dispatch({ type: 'slept' });
  }

  setUnplugged(isUnplugged: boolean): Promise<void> {
    this.feed.scheduleUrgentUpdate();
    return this.links.setUnplugged(isUnplugged ? 'all' : []);
  }

  /** Reports whether this kiosk can print a sale without the network. */
  canPrintOffline(sale: string): boolean {
    return this.engine.escrow.offlineHandler.canPrint(sale);
  }

  /** Reports whether a sale belongs to another kiosk, or to an earlier incarnation of this one. This kiosk then prints only copies. */
  hasOtherOwner(id: string): boolean {
    const { shop, config } = this.engine;
    const sale = shop.sales.find(id);
    const owner = sale === null ? null : shop.findOwner(sale);
    return owner !== null && owner !== config.self.incarnation;
  }

  /** Sets a task, such as printing, that `stop` waits for before it shuts the kiosk down. The task receives its time limit in ms. */
  beforeStop(work: (limitMs: number) => Promise<void>): void {
    this.beforeStopTask = work;
  }

  /** Opens the links to other kiosks, the socket for local clients, and the metrics server. @throws if the kiosk can't listen, or can't apply its log */
  async open(): Promise<void> {
    const { driver } = this;
    // The first tick starts the engine, which must be running before the links open.
    driver.dispatch({ type: 'tick' });
    // An entry that can't be applied fails every start. An installed kiosk's window then says why, until it has another package.
    if (this.fatalError instanceof AppError) throw this.fatalError;
    void this.runPeriodicTasks();
    this.status.onOpen();
    try {
      this.slowMotion.open(() => {
        driver.dispatch({ type: 'activity' });
        this.feed.scheduleUrgentUpdate();
      });
      await this.links.open();
      this.endpoint = await startEndpoint(this.dataFolder, this.service);
    } catch (error) {
      driver.halt();
      await this.links.close();
      throw error;
    }
    const { metrics, log } = this.options;
    const renderMetrics = () => this.requests.metrics.render(this.feed.view, process.memoryUsage.rss());
    if (metrics !== null) this.metrics = await startMetrics(metrics, renderMetrics, log);
    void this.oldLedgers.load();
    this.tick();
    this.housekeepingTimer = setInterval(() => this.tick(), HOUSEKEEPING_INTERVAL_MS);
    this.periodicTasksTimer = setInterval(() => void this.runPeriodicTasks(), PERIODIC_TASKS_INTERVAL_MS);
    this.resolveOpened();
  }

  /** Hands over leadership and stops. Resolves within `STOP_TIMEOUT_MS`, even if the printer, the network or the disk hangs. */
  stop(): Promise<void> {
    this.isStopRequested = true;
    this.options.onStopping?.();
    return this.shutDown();
  }

  onEffect(effect: KioskEffect): void {
    switch (effect.type) {
      case 'applied':
        this.history.add(effect.entry);
        this.links.onApplied(effect.entry.value);
        return;
      case 'installed': {
        const { slot, hash } = effect.snapshot;
        this.history.setSnapshotBase({ slot, hash });
        this.links.learnMemberAddresses();
        this.options.log(`this kiosk was far behind and continues from the state of slot ${slot}; older history follows`);
        this.links.historyExchange.tick();
        return;
      }
      case 'save-keyring':
        void this.files.saveKeyring();
        this.links.learnEnrolledAddresses();
        return;
      case 'refused-message':
        this.links.onRefusedMessage(effect.kiosk);
        return;
      case 'logs-differ':
        this.incidents.onMeshIncident({ kind: 'refused-message', reason: 'not-allowed', kiosk: effect.kiosk, logsDiffer: true });
        return;
      case 'lost-votes':
        void this.incidents.onLostVotes();
        return;
      case 'log':
        this.options.log(effect.line);
        return;
      case 'stop':
        void this.onEngineStopped(effect.why);
        return;
    }
  }

  onStep(): void {
    if (this.session.areClerksUnknown && this.engine.isOnline) this.session.checkForClerks();
    if (this.engine.shop.applied > 0) this.incarnationNoted ??= this.noteIncarnation();
    this.status.onStep();
    this.links.onStep();
  }

  onFault(error: Error): void {
    this.hasFailed = true;
    this.options.log(`kiosk ${this.options.kiosk} has stopped voting: ${error.message}`);
    this.status.onFault(error);
    this.links.onFault();
    this.feed.scheduleUrgentUpdate();
    if (error instanceof StorageError && (error.fault === 'damaged' || isMissingFile(error))) void this.heal(error);
  }

  onFatal(error: Error): void {
    const cause = error.cause instanceof Error ? `\ncaused by ${error.cause.stack}` : '';
    this.options.log(`kiosk ${this.options.kiosk} stops after an internal error: ${error.stack ?? error.message}${cause}`);
    this.fatalError = error;
    this.resolveStopped(FATAL_STATUS);
  }

  private async onEngineStopped(stop: StopReason): Promise<void> {
    const { driver } = this;
    switch (stop.kind) {
      case 'amnesia':
      case 'divergence':
        // The incident is saved first, so that no crash can set sales aside without a word.
        await findNextSetAsideFolder(path.resolve(this.dataFolder)).then(
          (folder) => this.incidents.onLostData({ folder, ...(stop.kind === 'divergence' && { logsDiffer: true }) }),
          ({ message }: Error) => this.options.log(message),
        );
        return driver.fail(new StorageError('damaged', stop.why));
      case 'deceived':
        return driver.fail(appError('deceived'));
      case 'too_old':
        return driver.fail(appError('too_old', stop.version));
    }
  }

  private tick(): void {
    this.status.tick();
    if (this.hasFailed) return;
    this.links.historyExchange.tick();
    this.links.listKeys.tick();
    this.setAsideSales.tick();
    void this.oldLedgers.tick();
  }

  /**
   * Saves the PINs' back-off, the incidents and the keyring, sends this kiosk's status report if it has changed, starts a backup if one is
   * due, reloads any changed site files, and closes links that are no longer allowed.
   */
  private async runPeriodicTasks(): Promise<void> {
    this.pins.tick();
    this.incidents.tick();
    void this.files.flushKeyring();
    this.status.announce();
    if (this.hasFailed) return;
    this.backups.tick();
    await this.files.tick();
    this.links.tick();
  }

  /**
   * The one way back for a kiosk that finds its data damaged or gone while it runs. It closes with `HEALING`, so that its program starts
   * it again, and `Store.open` then does what it does for damage that it finds itself.
   */
  private async heal(error: StorageError): Promise<void> {
    const { driver, store, options } = this;
    try {
      // Whether a missing file matters is for `Store.open` to say. These data may be the only copy.
      if (error.fault === 'damaged') await store.condemn(error.message);
    } catch (writeError) {
      options.log((writeError as Error).message);
      return driver.halt(describeError(writeError));
    }
    const mayHeal = options.healCount < HEAL_COUNT_MAX;
    const news = localized(mayHeal ? 'healing' : 'keeps_losing_data');
    options.log(toEnglish(news));
    driver.halt(news);
    this.feed.scheduleUrgentUpdate();
    if (!mayHeal) return;
    await this.opened;
    await this.shutDown();
  }

  /** Raises an incident if another incarnation has had the log before. The note is beside the keys, so it outlasts a deleted folder. */
  private async noteIncarnation(): Promise<void> {
    const { incarnation } = this.store;
    const { sitePath, kiosk, log } = this.options;
    const note = await openStateFile(path.join(keysFolder(path.dirname(sitePath), kiosk), 'incarnation.json'), z.string(), log);
    if (note.saved === incarnation) return;
    if (note.saved !== null) await this.incidents.onLostData().then(() => this.status.announce());
    await note.save(incarnation);
  }

  private shutDown(): Promise<void> {
    this.stopPromise ??= this.stopWithTimeout();
    return this.stopPromise;
  }

  private async stopWithTimeout(): Promise<void> {
    const logTimeout = (error: unknown) => {
      if (!(error instanceof TimeoutError)) throw error;
      this.options.log(`${error.message}; the kiosk stops anyway`);
    };
    // Damaged data are not backed up.
    const backup = this.isStopRequested ? this.backups.finish() : Promise.resolve();
    const backedUp = withTimeout(backup, FINISH_BACKUP_TIMEOUT_MS, 'the backup').catch(logTimeout);
    const printed = withTimeout(this.beforeStopTask(FINISH_WORK_TIMEOUT_MS), FINISH_WORK_TIMEOUT_MS, 'printing').catch(logTimeout);
    const closed = printed.then(() => this.close(backedUp)).then(() => true);
    const isClosed = await withTimeout(closed, STOP_TIMEOUT_MS, 'closing the links and the data folder').catch(logTimeout);
    // This process can't open a folder again that it has not closed.
    this.resolveStopped(this.isStopRequested ? 0 : isClosed ? HEALING : FATAL_STATUS);
  }

  /** Gives the offline reserve back to the site, hands over the leadership, and then closes everything. */
  private async close(backedUp: Promise<void>): Promise<void> {
    const { driver, engine } = this;
    const waitWhile = async (isBusy: () => boolean, limitMs: number) => {
      const deadline = performance.now() + limitMs;
      while (!this.hasFailed && isBusy() && performance.now() < deadline) await sleep(STOP_POLL_MS);
    };
    driver.dispatch({ type: 'stopping' });
    await waitWhile(() => engine.canPropose && !engine.escrow.borrower.hasReturnedReserves, RESERVE_RETURN_TIMEOUT_MS);
    driver.dispatch({ type: 'leave' });
    await waitWhile(() => driver.view().role === 'leader' && driver.view().members.length > 1, HAND_OVER_TIMEOUT_MS);
    if (!this.hasFailed) await driver.saveCommitIndex(LAST_WRITE_TIMEOUT_MS);
    clearInterval(this.housekeepingTimer);
    clearInterval(this.periodicTasksTimer);
    driver.halt();
    await this.endpoint?.close();
    await this.metrics?.close();
    await this.links.close();
    await this.history.flush();
    await this.incarnationNoted;
    await Promise.all([
      driver.flushFences(),
      this.files.flushKeyring(),
      this.links.listKeys.flush(),
      this.pins.flush(),
      this.incidents.flush(),
    ]);
    await backedUp;
    await this.backups.abort();
    await this.store.close().catch(({ message }: Error) => this.options.log(message));
  }
}

function createReports(files: SiteFiles, history: History, engine: Engine, links: Links): Reports {
  return new Reports({
    shop: () => engine.shop,
    now: () => engine.siteTime,
    listUnreportedSales: () => engine.escrow.ledger.unreportedSales().flatMap(({ sale }) => engine.findSale(sale) ?? []),
    history,
    kioskName: (id) => links.addresses.get(id)?.name ?? `Kiosk ${id}`,
    readCode: (text) => readCode(text, files.keyring, engine.shop),
    site: files.site.site,
    venueSettings: () => getVenueSettings({ engine, files }),
  });
}
