import type { Worker } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { WindowMode } from '../../shared/api/ipc';
import { matchLanguage } from '../../shared/i18n/languages';
import { type KioskArguments, readKioskArguments } from '../cli/kioskArguments';
import { attachLogFile, FATAL_STATUS, flushLog, limitShutdown, log } from '../kiosk/failStop';
import type { Spooler } from '../printing';
import type { Installation } from '../site/installation';
import { isInstalled } from '../site/remedies';
import { LogFile } from '../status/logFile';
import { switchValue } from './commandLine';
import { app, openPath, powerMonitor } from './electron';
import { keepDisplayAwake } from './kioskMode';
import { setupMenu } from './menu';
import { setupPicture } from './picture';
import { HiddenPage } from './print/hiddenPage';
import { createPdfPrinter, printWindowToPdf } from './print/pdf';
import { SystemSpooler } from './print/systemSpooler';
import { clearStartFailure, showStartFailure } from './startFailure';
import { watchKioskThread } from './threadWatchdog';
import { exitWithError, type KioskWindow, openWindow } from './window';
import type { KioskThread, MainThread } from './worker';

/**
 * The main thread's side of a kiosk. The kiosk itself runs in a worker thread (`worker.ts`), where no window or dialog can delay its
 * heartbeats and votes, but which can't use Electron. The threads call each other through birpc. Calls arrive in order and have no time
 * limit. Arguments and results are copied; an error keeps its message but not its class.
 */

/** Which kiosk to run. */
export interface KioskSetup {
  readonly args: KioskArguments;
  /** Null if the command line names the kiosk. */
  readonly installation: Installation | null;
}

/** Returns the kiosk on the command line, or the installed one. If there is none, it returns null and ends the process. */
export async function findKiosk(argv: readonly string[]): Promise<KioskSetup | null> {
  const read = readKioskArguments(argv);
  if (read.ok) return { args: read.value, installation: null };
  if (read.unnamed === null || !isInstalled()) {
    exitWithError(read.message);
    return null;
  }
  const { findInstalledKiosk } = await import('./setup/machineSetup');
  return findInstalledKiosk(argv, read.unnamed);
}

/** Opens the window of a kiosk that `peekWindowSpec` could not find. If that fails, it returns null and ends the process. */
export async function openWindowFor({ args, installation }: KioskSetup): Promise<KioskWindow | null> {
  const { loadWindowSpec } = await import('./setup/machineSetup');
  const spec = await loadWindowSpec(args, installation);
  if (spec.ok) return openWindow(spec.value);
  exitWithError(spec.message);
  return null;
}

/**
 * Starts the kiosk in the worker thread and connects it with its window. If an installed kiosk can't start, it shows why and keeps trying,
 * because nobody may be there to start it again. So does any kiosk whose disk fails. Other errors end the process.
 */
export async function startKioskInWorker(
  worker: Worker,
  { args, installation: installed }: KioskSetup,
  opened: KioskWindow,
): Promise<void> {
  const { window, ipc } = opened;
  const mode = windowMode(installed);
  let { rejoin } = args;
  // After a failed attempt, the page keeps showing the error until a later one has succeeded.
  const isShown = () => opened.failure === null;
  const stop = () => {
    opened.mayClose = true;
    limitShutdown();
    void kiosk.stop();
  };
  const functions: MainThread = {
    ...createDesktop(opened),
    log,
    onFolder(folder) {
      // Another attempt must not quarantine the data again.
      rejoin = false;
      attachLogFile(new LogFile(folder));
    },
    onStartRoutes(routes) {
      if (isShown()) ipc.serve(kiosk.call, routes);
    },
    onUpdate(route, update) {
      if (isShown()) ipc.send(route, update);
      void updatePicture?.();
    },
    onMenuTexts(texts) {
      // A window that is locked to the counter has no menu.
      if (mode !== 'counter') setupMenu(texts, stop);
    },
    onStopping: limitShutdown,
    onStopped(status) {
      opened.mayClose = true;
      limitShutdown(status);
      flushLog();
      // After a broken invariant, end at once. `app.exit` would let Chromium clean up first.
      if (status === FATAL_STATUS) process.exit(status);
      app.exit(status);
    },
  };
  const kiosk = createBirpc<KioskThread, MainThread>(functions, {
    post: (message) => worker.postMessage(message),
    on: (listener) => worker.on('message', listener),
    timeout: -1,
  });
  const picture = switchValue('picture');
  const updatePicture = picture === '' ? null : setupPicture(window, kiosk.isSelling, picture, log);

  const systemLanguage = matchLanguage(app.getLocale());
  const start = () => kiosk.start({ args: { ...args, rejoin }, installed, mode, systemLanguage });
  let started = await start();
  while (!started.ok) {
    if (installed === null && started.said.code !== 'file_failed') return exitWithError(started.message);
    await showStartFailure(opened, started.said);
    started = await start();
  }

  // The kiosk outlives a start script that was killed.
  if (mode === 'demo') process.stdout.on('error', (error) => log(`npm start does not listen any more: ${error.message}`));
  opened.stop = stop;
  app.on('before-quit', (event) => {
    event.preventDefault();
    stop();
  });
  if (installed !== null) keepDisplayAwake();
  watchSleep(() => void kiosk.slept());
  watchKioskThread(worker, kiosk.ping);
  ipc.serve(kiosk.call);
  clearStartFailure(opened);
  process.stdout.write(`ready ${JSON.stringify(started.value)}\n`);
}

function windowMode(installed: Installation | null): WindowMode {
  if (installed?.kioskMode === true) return 'counter';
  return process.argv.includes('--demo') ? 'demo' : 'plain';
}

/** Calls `slept` when this machine goes to sleep and when it wakes up, because the other kiosks may have sold meanwhile. */
export function watchSleep(slept: () => void): void {
  powerMonitor.on('suspend', slept);
  powerMonitor.on('resume', slept);
}

/** Returns the functions with which the kiosk's thread prints and opens files. */
function createDesktop({ window }: KioskWindow) {
  const printPage = new HiddenPage(true);
  const spooler: Spooler = new SystemSpooler(new HiddenPage(), new HiddenPage());
  return {
    openPath,
    printToPdf: createPdfPrinter(printPage),
    printWindowToPdf: () => printWindowToPdf(window),
    warmPrintPage: () => printPage.warm(),
    printers: spooler.printers.bind(spooler),
    submit: spooler.submit.bind(spooler),
    find: spooler.find.bind(spooler),
    cancel: spooler.cancel.bind(spooler),
  };
}
