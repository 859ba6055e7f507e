import path from 'node:path';
import { parentPort } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import { DEFAULT_SETTINGS } from '../../../shared/api/defaults';
import type { IpcReply, RouteUpdate, WindowMode } from '../../../shared/api/ipc';
import { toPrinterSummary } from '../../../shared/api/printing';
import { isReceiptPrinter } from '../../../shared/api/receiptPrinter';
import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import { CATALOGUES } from '../../../shared/i18n';
import type { Catalogue } from '../../../shared/i18n/catalogue';
import type { Language } from '../../../shared/i18n/languages';
import { appError } from '../../../shared/i18n/messages';
import { type DocumentRenderer, type Drivers, type PrintQueue, ReceiptSpooler, type Spooler } from '../../io/printing';
import { getPrintFolder, PrintQueueStore, type SavedQueue } from '../../io/printing/store';
import type { Installation } from '../../io/site/installation';
import type { Result } from '../../io/site/load';
import { createWorkbookWriter } from '../../reports/exports/workbook/thread';
import type { WindowParts } from '../../service/requests/windowParts';
import { VIEW_INTERVAL_MS } from '../../service/status/viewFeed';
import { type KioskArguments, type RunningKiosk, startKiosk } from '../kiosk';
import { armShutdownWatchdog, type Ending } from '../kiosk/failStop';
import { createStartupRoutes } from '../routes/areas/startup';
import type { Desktop, KioskLifecycle } from '../routes/deps';
import { Guide } from '../routes/guide';
import { OpenSales } from '../routes/openSales';
import { createRouter, type Router } from '../routes/router';
import { createRunningRoutes } from '../routes/routes';
import { SettingsFile } from '../routes/settings';
import { Publisher } from './ipc/publisher';
import { createPageDeps, createSystemDriver, setupPrinting } from './print/printing';
import { isSupervised } from './setup/supervisor';
import { watchMainThread } from './threadWatchdog';
import { watchPackage } from './updates';

/** The entry point of the kiosk's worker thread, which runs the replica, networking, storage, the print queue and the page's routes. */

interface StartOptions {
  readonly args: KioskArguments;
  /** This machine's installation, or null if the kiosk was specified on the command line. */
  readonly installation: Installation | null;
  readonly mode: WindowMode;
  readonly systemLanguage: Language;
  readonly healCount: number;
}

/** The functions that the main thread can call in the kiosk's thread. */
export interface KioskThread {
  /** Starts the kiosk. After a failure it may be called again. */
  start(options: StartOptions): Promise<Result<RunningKiosk['readyInfo']>>;
  call(route: unknown, argument: unknown): Promise<IpcReply>;
  /** A heartbeat in both directions: the call proves that the main thread is alive, and the response proves that the kiosk's thread is. */
  ping(): void;
  /** Tells the kiosk that the machine is going to sleep or has woken up. */
  onSuspendOrResume(): void;
  /** @param status the exit status that the process is going to end with */
  stop(status: number): void;
}

/** The functions that the kiosk's thread can call in the main thread (`kiosk.ts`). The `Spooler` methods are used only on Windows. */
export interface MainThread extends Desktop, Omit<KioskLifecycle, 'isInstalled'>, Omit<Spooler, 'tracksJobs'> {
  log(line: string): void;
  /** Called once this process has locked the data folder, so that a log file may be opened in it. */
  onFolderLocked(folder: string): void;
  /** Called while the kiosk is still starting, with the routes that can already be served. */
  onStartupRoutes(routes: readonly string[]): void;
  onUpdate(route: string, update: RouteUpdate): void;
  onTexts(menu: Catalogue['menu'], reloadNotice: string): void;
  /** Zooms the window to a text size, in per cent. */
  setTextSize(textSize: number): void;
  /** Stops the kiosk, and starts the program again. */
  restart(): Promise<void>;
  onStopping(): void;
  onStopped(ending: Ending): void;
  renderPdf: DocumentRenderer;
  renderBitmap: DocumentRenderer;
  /** Prepares `renderBitmap` and `encodeBand`, so that the first ticket is as fast as later ones. */
  warmUpBitmapRenderer(): void;
  encodeBand(dots: Uint8Array, width: number): Promise<Uint8Array>;
}

// Rethrow unhandled rejections. An uncaught error ends this thread at once, and the main thread then ends the process.
process.on('unhandledRejection', (error) => {
  throw error;
});

/** The maximum delay before the progress of a print job is published to the page. */
const QUEUE_PUBLISH_DELAY_MS = 500;
/** Changes of the trace are collected for this long before the page is told of them. */
const TRACE_PUBLISH_DELAY_MS = 100;

let runningKiosk: RunningKiosk | undefined;
/** Dispatches calls from the page. The main thread holds back all calls until the router is set. */
let router: Router;

const kioskThread: KioskThread = {
  start,
  call(route, argument) {
    runningKiosk?.onActivity();
    // The page may have lost this route's last result, for example in a reload, so send the next update in full rather than as a patch.
    publisher.reset(route);
    // This call may return a short-lived state that the next periodic check for changes never sees. The page would then be stuck showing
    // that state, so publish the view again after a short delay.
    if (route === 'view') setTimeout(() => void publisher.publish(route), VIEW_INTERVAL_MS);
    if (route === 'trace') publishNextTraceChange();
    return router(route, argument);
  },
  // Kill a kiosk with a hung main thread only if systemd will restart it. Otherwise it is better left running, because it still votes.
  ping: isSupervised() ? watchMainThread() : () => undefined,
  onSuspendOrResume: () => runningKiosk?.onSleepOrWake(),
  stop(status) {
    armShutdownWatchdog(status);
    void runningKiosk?.stop();
  },
};
const main = createBirpc<MainThread, KioskThread>(kioskThread, {
  post: (message) => parentPort!.postMessage(message),
  on: (listener) => parentPort!.on('message', listener),
  timeout: -1,
});
const publisher = new Publisher((...call) => router(...call), main.onUpdate.asEvent);
const log = (line: string) => void main.log(line);

async function start(options: StartOptions): ReturnType<KioskThread['start']> {
  let savedData!: SavedData;
  let routes!: StartupRoutes;
  let unsubscribe = () => {};
  // The printers and the guide need a running kiosk, so a request that comes before them waits.
  const { promise: windowParts, resolve: provideWindowParts } = Promise.withResolvers<WindowParts>();
  const startResult = await startKiosk({
    ...options.args,
    healCount: options.healCount,
    log,
    window: {
      print: async (order) => (await windowParts).print(order),
      openDrawer: async () => (await windowParts).openDrawer(),
      onSaleWithoutMajority: async () => (await windowParts).onSaleWithoutMajority(),
    },
    async onFolderLocked(folder) {
      void main.onFolderLocked(folder);
      savedData = await loadSavedData(folder, options.installation);
      const applyTextSize = () => void main.setTextSize(savedData.settings.get().textSize);
      applyTextSize();
      savedData.settings.subscribe(applyTextSize);
    },
    // Serve the startup routes now, so that the window can show the kiosk while the kiosk is still connecting to its peers.
    onCreated(kiosk) {
      routes = createStartupRoutes(kiosk, savedData.settings, options.mode);
      router = createRouter(routes, () => kiosk.session.view(), log);
      unsubscribe = kiosk.service.subscribe(() => void publisher.publish('view'));
      void main.onStartupRoutes(Object.keys(routes));
    },
    onStopping() {
      // Both threads set a deadline for the shutdown, because either of them may hang.
      armShutdownWatchdog();
      void main.onStopping();
    },
  });
  if (!startResult.ok) {
    unsubscribe();
    return startResult;
  }
  runningKiosk = startResult.kiosk;
  provideWindowParts(setupServices(runningKiosk, options, savedData, routes));
  return { ok: true, value: runningKiosk.readyInfo };
}

type StartupRoutes = ReturnType<typeof createStartupRoutes>;

interface SavedData {
  readonly settings: SettingsFile;
  readonly savedQueue: SavedQueue;
}

async function loadSavedData(folder: string, installation: Installation | null): Promise<SavedData> {
  // The choices made during setup are the defaults.
  const { language, printsAtOnce } = installation ?? DEFAULT_SETTINGS;
  const [settings, savedQueue] = await Promise.all([
    SettingsFile.open(folder, log, { ...DEFAULT_SETTINGS, language, printsAtOnce }),
    new PrintQueueStore(getPrintFolder(folder), log).load(),
  ]);
  return { settings, savedQueue };
}

function setupServices(
  kiosk: RunningKiosk,
  { args, installation, mode, systemLanguage }: StartOptions,
  { settings, savedQueue }: SavedData,
  routes: StartupRoutes,
): WindowParts {
  void kiosk.stopped.then(main.onStopped);
  const language = () => settings.get().language ?? systemLanguage;
  const sendTexts = () => void main.onTexts(CATALOGUES[language()].menu, CATALOGUES[language()].state.reloading);
  sendTexts();
  settings.subscribe(sendTexts);

  const renderPdf: DocumentRenderer = (pages, size) => main.renderPdf(pages, size).catch(throwPdfFailed);
  const { printers, submit, find, cancel } = main;
  const receiptSpooler = new ReceiptSpooler({
    printers: savedQueue.receiptPrinters,
    jobs: savedQueue.jobs,
    save: (settings) => savedQueue.store.saveReceiptPrinters(settings),
    encodeBand: main.encodeBand,
  });
  const drivers: Drivers = {
    system: createSystemDriver(renderPdf, { tracksJobs: false, printers, submit, find, cancel }),
    receipt: { spooler: receiptSpooler, render: (pages, size) => main.renderBitmap(pages, size).catch(throwBitmapFailed) },
    renderPdf,
  };
  const printingDeps = { kiosk, ticketFolder: path.join(kiosk.dataFolder, 'tickets'), savedQueue, drivers, language, log };
  const queue = setupPrinting(printingDeps);
  kiosk.beforeStop((limitMs) => queue.drainAndStop(limitMs).finally(() => receiptSpooler.stop()));
  const openDrawer = () => receiptSpooler.openDrawer(queue.choice.printer);
  queue.subscribe((view) => kiosk.status.setPrinter(toPrinterSummary(view)));
  publishQueue(queue);
  const unsubscribe = queue.subscribe(({ choice }) => {
    if (!isReceiptPrinter(choice.printer)) return;
    unsubscribe();
    void main.warmUpBitmapRenderer();
  });

  const guide = mode === 'demo' ? startGuide(kiosk, path.dirname(args.sitePath)) : null;
  const otherRoutes = createRunningRoutes({
    kiosk,
    exportFolder: path.join(kiosk.dataFolder, 'exports'),
    writeWorkbook: createWorkbookWriter(path.join(__dirname, 'workbook.js')),
    queue,
    openSales: new OpenSales(kiosk, queue, () => void publisher.publish('openSales')),
    guide,
    desktop: {
      openPath: main.openPath,
      listTextSizes: main.listTextSizes,
      preloadPrintPage: main.preloadPrintPage,
      printWindowToPdf: (pages) => main.printWindowToPdf(pages).catch(throwPdfFailed),
    },
    lifecycle: { isInstalled: installation !== null, getStartup: main.getStartup, setStartup: main.setStartup, startOver: main.startOver },
    getPrintDeps: () => createPageDeps(printingDeps),
    drivers,
    openDrawer,
    log,
    mode,
  });
  router = createRouter({ ...routes, ...otherRoutes }, () => kiosk.session.view(), log);
  kiosk.outbox.on('change', () => void publisher.publish('actions')).restore();
  kiosk.service.subscribe(() => kiosk.cards.onLogChange());
  kiosk.onWindowOpen();
  void watchPackage(kiosk, queue, () => main.restart(), log);
  return {
    print: (order) => queue.add({ ...order, clerk: kiosk.service.view().session.clerk?.id ?? OPERATOR, ...queue.choice }),
    openDrawer,
    onSaleWithoutMajority: () => void guide?.onSaleAttempt(kiosk.service.view()),
  };
}

function startGuide({ service, links, split, slowMotion }: RunningKiosk, folder: string): Guide {
  const onChange = () => void publisher.publish('guide');
  const listEvents = (after: number) => links.trace.listEvents(after);
  const guide = new Guide({ folder, self: service.view().kiosk.id, split, slowMotion, listEvents, onChange, log });
  service.subscribe((view) => void guide.onView(view));
  return guide;
}

/** Publishes the print queue to the page: at once when a job starts or ends or a printer changes, and otherwise after a delay. */
function publishQueue(queue: PrintQueue): void {
  let lastSummary = '';
  let timer: NodeJS.Timeout | undefined;
  const publish = () => {
    clearTimeout(timer);
    timer = undefined;
    void publisher.publish('printQueue');
  };
  queue.subscribe((view) => {
    const summary = JSON.stringify([view.inProgressCount, view.printers, view.choice]);
    if (view.inProgressCount === 0 || summary !== lastSummary) publish();
    else timer ??= setTimeout(publish, QUEUE_PUBLISH_DELAY_MS);
    lastSummary = summary;
  });
}

/** Tells the page of the trace's next change, and of no later one until it has read again. A closed Protocol screen thus costs nothing. */
function publishNextTraceChange(): void {
  runningKiosk?.links.trace.off('change', scheduleTraceVersion).once('change', scheduleTraceVersion);
}

function scheduleTraceVersion(): void {
  setTimeout(() => void publisher.publish('traceVersion'), TRACE_PUBLISH_DELAY_MS);
}

/** Reports a failed PDF to the clerk. The main thread has already logged the cause. */
function throwPdfFailed(): never {
  throw appError('pdf_failed');
}

function throwBitmapFailed(error: Error): never {
  log(`a page could not be drawn: ${error.message}`);
  throw appError('print_page_crashed');
}
