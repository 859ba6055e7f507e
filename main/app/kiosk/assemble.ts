/**
 * Creates the parts of a kiosk and connects them. Nothing here opens a link or reads a file. A part that needs a later one gets a callback,
 * which it must not call from its constructor.
 */
import path from 'node:path';
import { listKiosksIn } from '../../../shared/domain/site/keys';
import { Engine } from '../../core/engine';
import { DemoSwitch } from '../../io/driver/demoSwitch';
import { Driver, type DriverListener } from '../../io/driver/driver';
import { Links } from '../../io/driver/links';
import { SlowMotion } from '../../io/driver/slowMotion';
import { History } from '../../io/history/history';
import { isInstalled } from '../../io/site/remedies';
import { type LoadedSiteFiles, SiteFiles } from '../../io/site/siteFiles';
import type { Store } from '../../io/storage';
import { OldLedgers } from '../../maintenance/handIn/ledgers/oldLedgers';
import { AutomaticBackups } from '../../maintenance/operator/automaticBackups';
import { createJobRunner } from '../../maintenance/operator/jobRunner';
import { Reports } from '../../reports/reports';
import { UnprintedSales } from '../../reports/sales/unprintedSales';
import { Actions } from '../../service/outbox/actions';
import { CardSales } from '../../service/outbox/cardSales';
import { Outbox } from '../../service/outbox/outbox';
import { Questions } from '../../service/outbox/questions';
import { readCode } from '../../service/requests/gate/codes';
import { SetAsideSales } from '../../service/requests/handIn/setAsideSales';
import { Requests } from '../../service/requests/requests';
import { Reprinter } from '../../service/requests/sales/reprint';
import { AutomaticFinish } from '../../service/requests/site/automaticFinish';
import { createInviter } from '../../service/requests/site/invite';
import { Submitter } from '../../service/requests/submitter';
import { PinGuard } from '../../service/signIn/pinGuard';
import { PinReset } from '../../service/signIn/pinReset';
import { ClerkSession } from '../../service/signIn/session';
import { Incidents } from '../../service/status/incidents';
import { getVenueSettings, Status } from '../../service/status/status';
import { FOLLOW_UP_VIEW_MS, ViewFeed } from '../../service/status/viewFeed';
import { createEngineConfig } from './engineConfig';
import type { KioskOptions } from './options';
import type { SavedFiles } from './savedFiles';
import { createService } from './service';
import { Updater } from './updater';

/** What a kiosk has read from its disk. */
export interface KioskData {
  readonly siteFiles: LoadedSiteFiles;
  readonly dataFolder: string;
  readonly store: Store;
  readonly saved: SavedFiles;
}

/** What the parts call when the engine has news, and when a client asks the kiosk to stop. */
export interface KioskListener extends DriverListener {
  stop(): void;
}

export type Parts = ReturnType<typeof assemble>;
type Base = ReturnType<typeof assembleBase>;

export function assemble(options: KioskOptions, data: KioskData, listener: KioskListener) {
  const feed: ViewFeed = new ViewFeed(() => status.view());
  const base = assembleBase(options, data, listener, feed, () => status.announce());
  const counter = assembleCounter(base, options, data, listener);
  const { self, engine } = base;
  const updater = new Updater({ self: self.id, engine, requests: counter.service, onChange: () => feed.scheduleUrgentUpdate() });
  const oldLedgers = new OldLedgers(base, counter.submitter);
  const status: Status = new Status(base, { ...counter, updater, oldLedgers });
  const automaticFinish = new AutomaticFinish({ ...base, submitter: counter.submitter });
  const unprintedSales = new UnprintedSales(engine);
  const { store, dataFolder } = data;
  return { ...base, ...counter, store, dataFolder, updater, automaticFinish, oldLedgers, status, unprintedSales };
}

/**
 * Creates the engine with its disk and links, and what watches over them.
 * @param announce sends this kiosk's status report to the others
 */
function assembleBase(options: KioskOptions, data: KioskData, listener: DriverListener, feed: ViewFeed, announce: () => void) {
  const { sitePath, log } = options;
  const { siteFiles, dataFolder, store, saved } = data;
  const { self } = siteFiles;
  const siteFolder = path.dirname(sitePath);
  const persisted = store.takeState();
  const { slot = 0, hash = '' } = persisted.snapshot ?? {};
  const now = () => performance.now();

  const files: SiteFiles = new SiteFiles(sitePath, siteFiles, {
    onKeyringChange: () => links.tick(),
    onSiteChange: (site) => links.addresses.learnFromSite(site),
    log,
  });
  const history: History = new History(store.archive, { slot, hash }, (error) => driver.fail(error));
  const machine = new Engine(createEngineConfig(files, self, store, dataFolder), { ...persisted, fences: saved.fences });
  const demoFolder = siteFiles.site.demo && !isInstalled() ? siteFolder : null;
  const [slowMotion, split] = [new SlowMotion(demoFolder), new DemoSwitch(demoFolder, 'split')];
  const driver = new Driver(machine, store, history, listener, slowMotion);
  const { engine } = driver;
  const backups = new AutomaticBackups({
    siteFile: sitePath,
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
  const incidents: Incidents = new Incidents({
    self: self.id,
    file: saved.incidentFile,
    now,
    siteTime: () => engine.siteTime,
    listReports: () => links.reports.listIncidents(listKiosksIn(files.keyring.keys, 'known')),
    isKnown: (kiosk) => files.keyring.stateOf(kiosk) === 'known',
  });
  const pins = new PinGuard({
    file: saved.backOffFile,
    now,
    onWrongPin: (clerk) => {
      log(`a wrong PIN was entered for clerk ${clerk}`);
      return incidents.onWrongPin(clerk).then(announce);
    },
  });
  const links: Links = new Links({
    self,
    siteFolder,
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
    onListsChange: announce,
    onIncident: (incident) => incidents.onMeshIncident(incident),
  });
  return { self, files, history, engine, slowMotion, split, driver, backups, incidents, pins, links, feed, log };
}

/** Creates what answers a clerk or a client. */
function assembleCounter(base: Base, options: KioskOptions, { dataFolder, saved }: KioskData, { stop }: KioskListener) {
  const { files, engine, log } = base;
  const window = options.window ?? null;
  const reports = createReports(base);
  const setAsideSales = new SetAsideSales({ ...base, getSubmitter: () => submitter });
  const submitter: Submitter = new Submitter(base, setAsideSales);
  const questions = new Questions(path.join(dataFolder, 'questions.json'));
  const resume: Requests['resume'] = (...args) => requests.resume(...args);
  const outbox = new Outbox({ file: path.join(dataFolder, 'actions.json'), notes: questions, resume, log });
  const cards: CardSales = new CardSales(outbox, questions, {
    findSale: (id) => engine.findSale(id),
    getFormat: () => service.format,
    getSignIn: () => session.signInCount,
    getLog: () => engine.shop,
    buildBaseFields: () => submitter.buildBaseFields({ clerk: session.clerk?.id }),
  });
  const actions = new Actions(outbox, cards);
  const pinReset = new PinReset({ ...base, submitter });
  const inviter = createInviter(base);
  const reprinter = new Reprinter({ ...base, window });
  const session: ClerkSession = new ClerkSession({
    ...base,
    isDemo: files.site.demo ?? false,
    pinReset,
    recentClerksFile: saved.recentClerksFile,
    findPendingCommand: (id) => requests.findPendingCommand(id),
  });
  const shutDrawerSales = new Set<string>();
  const handlerDeps = { ...base, reports, submitter, outbox, cards, inviter, reprinter, shutDrawerSales, window, stop };
  const requests: Requests = new Requests(handlerDeps, session);
  const service = createService(requests, actions, handlerDeps);
  return { reports, setAsideSales, submitter, outbox, cards, actions, pinReset, inviter, shutDrawerSales, session, requests, service };
}

function createReports({ files, history, engine, links }: Base): Reports {
  return new Reports({
    shop: () => engine.shop,
    now: () => engine.siteTime,
    listUnreportedSales: () => engine.ledger.unreportedSales().flatMap(({ sale }) => engine.findSale(sale) ?? []),
    history,
    kioskName: (id) => links.addresses.get(id)?.name ?? `Kiosk ${id}`,
    readCode: (text) => readCode(text, files.keyring, engine.shop),
    site: files.site.site,
    venueSettings: () => getVenueSettings({ engine, files }),
  });
}
