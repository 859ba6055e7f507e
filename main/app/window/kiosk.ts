import type { Worker } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { WindowMode } from '../../../shared/api/ipc';
import type { ReportPages } from '../../../shared/domain/sales/paper';
import { matchLanguage } from '../../../shared/i18n/languages';
import { appError } from '../../../shared/i18n/messages';
import type { Spooler } from '../../io/printing';
import type { Installation } from '../../io/site/installation';
import { isInstalled } from '../../io/site/remedies';
import { announceReady } from '../../lib/terminal';
import { LogFile } from '../../service/status/logFile';
import { findJoinedKiosk, parseKioskArguments, withUsage } from '../cli/kioskArguments';
import type { KioskArguments } from '../kiosk';
import { attachLogFile, HEALING, log } from '../kiosk/failStop';
import { findReplacement } from './debianPackage';
import { app, openPath, powerMonitor } from './electron';
import { beginExit, exitApp, exitWithError, noteStopRequest, quitOnRequest } from './exit';
import { keepDisplayAwake } from './kioskMode';
import { setupMenu } from './menu';
import { setReloadNotice } from './pageWatchdog';
import { createBitmapRenderer, encodeBand, warmUpBitmapRenderer } from './print/bitmap';
import { HiddenPage } from './print/hiddenPage';
import { createPdfRenderer, printWindowToPdf } from './print/pdf';
import { SystemSpooler } from './print/systemSpooler';
import { startsAtLogin } from './setup/startAtLogin';
import { clearStartFailure, showStartFailure } from './startFailure';
import { watchKioskThread } from './threadWatchdog';
import { type KioskWindow, openWindow, relaunch } from './window';
import type { KioskThread, MainThread } from './worker';

/**
 * The main thread's side of a kiosk. The kiosk itself runs in a worker thread (`worker.ts`), so that no window or dialog can delay its
 * heartbeats and votes. The worker can't use Electron, so the two threads call each other through birpc. Calls arrive in order and have no
 * time limit. Arguments and results are copied; an error keeps its message but not its class.
 */

export interface KioskLaunchOptions {
  readonly args: KioskArguments;
  /** This machine's installation, or null if the command line names the kiosk. */
  readonly installation: Installation | null;
}

/**
 * Returns the kiosk named on the command line. If none is named, an installed app uses its own kiosk, running the setup if necessary, and a
 * checkout uses the kiosk that it has joined as. On failure, the function ends the process and returns null.
 */
export async function resolveKiosk(argv: readonly string[]): Promise<KioskLaunchOptions | null> {
  const parsed = parseKioskArguments(argv);
  const fail = (message: string) => {
    exitWithError(message);
    return null;
  };
  if (!parsed.ok) return fail(parsed.message);
  const args = parsed.value;
  if ('kiosk' in args) return { args, installation: null };
  // A kiosk that is named on the command line is not the installed one.
  const isNamed = (args.join?.startOver?.kiosk ?? args.join?.startOver?.sitePath ?? null) !== null;
  if (isInstalled() && !isNamed) return (await import('./setup/machineSetup')).resolveInstalledKiosk(argv, args);
  const joined = await findJoinedKiosk(args);
  if (joined === null) return fail(withUsage("give the kiosk's number"));
  return joined.ok ? { args: joined.value, installation: null } : fail(joined.message);
}

/**
 * Opens a kiosk's window. This is the slow path, used when `peekWindowSpec` returned null. On failure it ends the process and returns null.
 */
export async function loadSpecAndOpenWindow({ args, installation }: KioskLaunchOptions): Promise<KioskWindow | null> {
  const { loadWindowSpec } = await import('./setup/machineSetup');
  const spec = await loadWindowSpec(args, installation);
  if (spec.ok) return openWindow(spec.value);
  exitWithError(spec.message);
  return null;
}

/**
 * Starts the kiosk in the worker thread and connects it to its window.
 *
 * If an installed kiosk fails to start, the window shows the error and the start is retried, because the machine may be unattended. A disk
 * error is retried in the same way for any kiosk. Any other failure ends the process.
 *
 * A kiosk that heals is started again in a new thread from `startWorker`, so that nothing of its old state is left. Its window stays open.
 */
export async function startKioskInWorker(
  firstWorker: Worker,
  startWorker: () => Worker,
  { args, installation }: KioskLaunchOptions,
  kioskWindow: KioskWindow,
): Promise<void> {
  const { window, ipc } = kioskWindow;
  const mode = chooseWindowMode(installation);
  let worker = firstWorker;
  let onMessage: (message: unknown) => void;
  let unwatch = () => {};
  let healCount = 0;
  let startup = installation && { kioskMode: installation.kioskMode, startAtLogin: installation.startAtLogin };
  let isStopping = false;
  let restartsAfterStop = false;
  // After a failed start, the page keeps showing the error until a later start has succeeded.
  const isShowingKiosk = () => kioskWindow.failure === null;
  const stop = () => {
    isStopping = true;
    kioskWindow.mayClose = true;
    void kiosk.stop(beginExit());
  };
  const functions: MainThread = {
    ...createDesktopFunctions(kioskWindow),
    log,
    getStartup: async () => startup && { ...startup, startAtLogin: await startsAtLogin() },
    async setStartup(next) {
      if (installation === null) throw appError('not_installed');
      const { saveStartup } = await import('./setup/machineSetup');
      await saveStartup({ ...installation, ...next });
      startup = next;
    },
    async startOver(language) {
      if (installation === null) throw appError('not_installed');
      const { requestStartOver } = await import('../../io/site/installation');
      await requestStartOver(language);
      await functions.restart();
    },
    async restart() {
      // In the demo, stop without relaunching, because `npm start` can only stop the kiosks that it has started itself.
      restartsAfterStop = mode !== 'demo';
      stop();
    },
    onFolderLocked(folder) {
      attachLogFile(new LogFile(folder));
    },
    onStartupRoutes(routes) {
      if (isShowingKiosk()) ipc.serve(kiosk.call, routes);
    },
    onUpdate(route, update) {
      if (isShowingKiosk()) ipc.send(route, update);
    },
    onTexts(menu, reloadNotice) {
      setReloadNotice(reloadNotice);
      // In `counter` mode, the window has no menu.
      if (mode !== 'counter') setupMenu(menu, quitOnRequest);
    },
    onStopping() {
      // Unless this thread has begun it, the stop comes from *Exit* or the command `stop`.
      if (!isStopping) noteStopRequest();
      beginExit();
    },
    onStopped(ending) {
      if (ending === HEALING && !isStopping) return void heal();
      kioskWindow.mayClose = true;
      if (restartsAfterStop) relaunch();
      else exitApp(ending === HEALING ? 0 : ending);
    },
  };
  const kiosk = createBirpc<KioskThread, MainThread>(functions, {
    post: (message) => worker.postMessage(message),
    on(listener) {
      onMessage = listener;
      worker.on('message', listener);
    },
    timeout: -1,
  });

  const systemLanguage = matchLanguage(app.getLocale());
  /** Starts the kiosk, and gives it the window. Returns null if the process is ending instead. */
  const run = async () => {
    const start = () => kiosk.start({ args, installation, mode, systemLanguage, healCount });
    let startResult = await start();
    while (!startResult.ok) {
      if (installation === null && startResult.said.code !== 'file_failed') {
        exitWithError(startResult.message);
        return null;
      }
      await showStartFailure(kioskWindow, startResult, installation !== null);
      // A kiosk that does not run needs no turn, and the other package may be the remedy.
      if ((await findReplacement()) !== null) {
        relaunch();
        return null;
      }
      startResult = await start();
    }
    kioskWindow.stop = stop;
    unwatch = watchKioskThread(kiosk.ping);
    ipc.serve(kiosk.call);
    clearStartFailure(kioskWindow);
    return startResult.value;
  };
  const heal = async () => {
    const oldWorker = worker;
    unwatch();
    healCount += 1;
    kioskWindow.stop = () => exitApp(0);
    // The page's calls wait until the new thread serves their routes.
    ipc.serve(kiosk.call, []);
    worker = startWorker().on('message', onMessage);
    await oldWorker.off('message', onMessage).removeAllListeners('exit').terminate();
    window.webContents.reload();
    await run();
  };
  const readyInfo = await run();
  if (readyInfo === null) return;

  // In the demo, stdout is a pipe to `npm start`. If that script is killed, the broken pipe must not crash the kiosk.
  if (mode === 'demo') process.stdout.on('error', (error) => log(`npm start does not listen any more: ${error.message}`));
  if (installation !== null) keepDisplayAwake();
  watchSuspendAndResume(() => void kiosk.onSuspendOrResume());
  announceReady(readyInfo);
}

function chooseWindowMode(installation: Installation | null): WindowMode {
  if (installation?.kioskMode === true) return 'counter';
  return process.argv.includes('--demo') ? 'demo' : 'plain';
}

/** Calls `onSleep` on both suspend and resume, because the other kiosks may sell tickets while this machine is asleep. */
export function watchSuspendAndResume(onSleep: () => void): void {
  powerMonitor.on('suspend', onSleep);
  powerMonitor.on('resume', onSleep);
}

/** Returns the functions that the kiosk's thread calls to print, to open files and to zoom the window. */
function createDesktopFunctions({ window, zoom }: KioskWindow) {
  const printPage = new HiddenPage(true);
  const spooler: Spooler = new SystemSpooler(new HiddenPage(), new HiddenPage());
  return {
    openPath,
    setTextSize: zoom.setTextSize,
    listTextSizes: async () => zoom.listTextSizes(),
    renderPdf: createPdfRenderer(printPage),
    renderBitmap: createBitmapRenderer(printPage),
    warmUpBitmapRenderer: () => warmUpBitmapRenderer(printPage),
    encodeBand,
    printWindowToPdf: (pages: ReportPages) => printWindowToPdf(window, pages),
    preloadPrintPage: () => printPage.warmUp(),
    printers: spooler.printers.bind(spooler),
    submit: spooler.submit.bind(spooler),
    find: spooler.find.bind(spooler),
    cancel: spooler.cancel.bind(spooler),
  };
}
