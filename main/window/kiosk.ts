import type { Worker } from 'node:worker_threads';
import type { WindowMode } from '../../shared/api/ipc';
import { type KioskArguments, readKioskArguments } from '../kiosk/arguments';
import { endLog, FATAL_STATUS, keepLog, limitShutdown, log } from '../kiosk/failStop';
import type { Spooler } from '../printing';
import type { Installation } from '../site/installation';
import { isInstalled } from '../site/remedies';
import { LogFile } from '../status/logFile';
import { switchValue } from './commandLine';
import { app, openPath } from './electron';
import { clearStartFailure, showStartFailure } from './startFailure';
import { type KioskWindow, openWindow, exitWithError } from './firstWindow';
import { connectThreads, type KioskThread, type MainThread } from './ipc/threads';
import { keepDisplayAwake } from './kioskMode';
import { setupMenu } from './menu';
import { setupPicture } from './picture';
import { HiddenPage } from './print/hiddenPage';
import { createPdfPrinter, printWindowToPdf } from './print/pdf';
import { SystemSpooler } from './print/systemSpooler';
import { watchSleep } from './sleep';
import { watchKioskThread } from './threadWatchdog';

function windowMode(installed: Installation | null): WindowMode {
  if (installed?.kioskMode === true) return 'counter';
  return process.argv.includes('--demo') ? 'demo' : 'plain';
}

/** Starts the kiosk on the command line, or the installed one, in the worker thread. @param opened its window, if it is already open */
export async function runKiosk(worker: Worker, argv: readonly string[], opened: KioskWindow | null): Promise<void> {
  const read = readKioskArguments(argv);
  if (!read.ok && (read.unnamed === null || !isInstalled())) return exitWithError(read.message);
  const found = read.ok
    ? { args: read.value, installation: null }
    : await (await import('./setup/machineSetup')).findInstalledKiosk(argv, read.unnamed!);
  if (found === null) return;
  let first = opened;
  if (first === null) {
    const known = await (await import('./setup/machineSetup')).loadWindowSpec(found.args, found.installation);
    if (!known.ok) return exitWithError(known.message);
    first = await openWindow(known.value);
  }
  if (first !== null) await startInWorker(worker, found.args, found.installation, first);
}

/**
 * Starts a kiosk. An installed one shows why it can't and tries again until it starts, because nobody may be there. So does any kiosk
 * whose disk fails.
 */
async function startInWorker(worker: Worker, args: KioskArguments, installed: Installation | null, first: KioskWindow): Promise<void> {
  const { window, ipc } = first;
  const mode = windowMode(installed);
  let { rejoin } = args;
  /** The page shows no view of an attempt that follows a failed one. */
  const isShown = () => first.failure === null;
  const stop = () => {
    first.mayClose = true;
    limitShutdown();
    void kiosk.stop();
  };
  const kiosk = connectThreads<KioskThread, MainThread>(worker, {
    ...createDesktop(first),
    log,
    onFolder(folder) {
      // The data are set aside only once.
      rejoin = false;
      keepLog(new LogFile(folder));
    },
    onStartRoutes(routes) {
      if (isShown()) ipc.serve(kiosk.call, routes);
    },
    onUpdate(route, update) {
      if (isShown()) ipc.send(route, update);
      void updatePicture?.();
    },
    onLanguage(language) {
      // A window that is locked to the counter has no menu.
      if (mode !== 'counter') setupMenu(language, stop);
    },
    onStopping: limitShutdown,
    onStopped(status) {
      first.mayClose = true;
      limitShutdown(status);
      endLog();
      // After a broken invariant, end at once. `app.exit` would let Chromium clean up first.
      if (status === FATAL_STATUS) process.exit(status);
      app.exit(status);
    },
  });
  const picture = switchValue('picture');
  const updatePicture = picture === '' ? null : setupPicture(window, kiosk.isSelling, picture, log);

  const systemLanguage = app.getLocale().startsWith('de') ? 'de' : 'en';
  const start = () => kiosk.start({ args: { ...args, rejoin }, installed, mode, systemLanguage });
  let started = await start();
  while (!started.ok) {
    if (installed === null && started.said.code !== 'file_failed') return exitWithError(started.message);
    await showStartFailure(first, started.said);
    started = await start();
  }

  // The kiosk outlives a start script that was killed.
  if (mode === 'demo') process.stdout.on('error', (error) => log(`npm start does not listen any more: ${error.message}`));
  first.stop = stop;
  app.on('before-quit', (event) => {
    event.preventDefault();
    stop();
  });
  if (installed !== null) keepDisplayAwake();
  watchSleep(() => void kiosk.slept());
  watchKioskThread(worker, kiosk.ping);
  ipc.serve(kiosk.call);
  clearStartFailure(first);
  process.stdout.write(`ready ${JSON.stringify(started.value)}\n`);
}

/** Returns the functions with which the kiosk's thread prints and opens files. */
function createDesktop({ window }: KioskWindow) {
  const printPage = new HiddenPage();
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
