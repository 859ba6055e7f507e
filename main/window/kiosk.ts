import path from 'node:path';
import { OPERATOR } from '../../shared/clerks';
import { DEFAULT_SETTINGS } from '../../shared/constants';
import type { WindowMode } from '../../shared/ipc';
import { chosenPrinter, type PrintLanguage } from '../../shared/printing';
import { type RunningKiosk, startKiosk } from '../kiosk';
import { type KioskArguments, readKioskArguments } from '../kiosk/arguments';
import { endLog, FATAL_STATUS, keepLog, limitShutdown, log } from '../kiosk/failStop';
import { findUnattended, type Installation, installUnattended, kioskOf, readInstallation, writeInstallation } from '../kiosk/installation';
import { LogFile } from '../kiosk/logFile';
import { Records, type SavedQueue } from '../printing/records';
import { dataFolder, homeFolder } from '../site/folders';
import { type Loaded, loadSite } from '../site/load';
import { isInstalled } from '../site/remedies';
import { switchValue } from './commandLine';
import { app } from './electron';
import { endFailure, tellFailure } from './failure';
import { type KnownKiosk, titleOf } from './firstKiosk';
import { type FirstWindow, openWindow, refuse } from './firstWindow';
import { HiddenPage } from './hiddenPage';
import { keepDisplayAwake } from './kioskMode';
import { setupMenu } from './menu';
import { OpenSales } from './openSales';
import { createPdfPrinter } from './pdf';
import { setupPicture } from './picture';
import { pageParts, setupPrinting } from './printing';
import { createRouter } from './router';
import { runningRoutes, startRoutes } from './routes';
import { SettingsFile } from './settings';
import { watchSleep } from './sleep';
import { setStartAtLogin } from './startAtLogin';
import { isSupervised } from './supervisor';

type Made = Pick<RunningKiosk, 'service' | 'session' | 'dataFolder'>;

/** A kiosk that the window shows, although it may still be starting. */
interface Shown extends Saved {
  readonly routes: ReturnType<typeof startRoutes>;
  readonly end: () => void;
}

function systemLanguage(): PrintLanguage {
  return app.getLocale().startsWith('de') ? 'de' : 'en';
}

function modeOf(installed: Installation | null): WindowMode {
  if (installed?.kioskMode === true) return 'counter';
  return process.argv.includes('--demo') ? 'demo' : 'plain';
}

/** Starts the kiosk on the command line, or the installed one. @param opened its window, if it is already open */
export async function runKiosk(words: readonly string[], opened: FirstWindow | null): Promise<void> {
  const args = readKioskArguments(words);
  if (args.ok) return startNamed(args.value, null, opened);
  if (args.unnamed === null || !isInstalled()) return refuse(args.sentence);
  let installation = await setUpMachine(words, args.unnamed.dataPath);
  if (installation === null) return;
  if (words.some((word) => /^--metrics\b/.test(word))) {
    installation = { ...installation, metrics: args.unnamed.metrics };
    await writeInstallation(installation);
  }
  await setStartAtLogin(installation.startAtLogin).catch((error: Error) =>
    log(`the start at login could not be changed: ${error.message}`),
  );
  await startNamed({ ...args.unnamed, ...kioskOf(installation), metrics: installation.metrics }, installation, opened);
}

/** Finds the installation, or makes it from a file or with the assistant. Null if there is none; then the process ends. */
async function setUpMachine(words: readonly string[], dataPath: string | null): Promise<Installation | null> {
  const found = await findInstallation(words);
  if (found.ok) return found.value ?? askForInstallation(dataPath);
  // Whoever typed the command reads stderr.
  if (words.some(isProvisioning)) refuse(found.sentence);
  else await waitForSetUp(words, found);
  return null;
}

async function askForInstallation(dataPath: string | null): Promise<Installation | null> {
  const { runAssistant } = await import('./firstStart');
  const chosen = await runAssistant(log);
  if (chosen === null) {
    app.exit(0);
    return null;
  }
  const { installation, printer } = chosen;
  const data = dataPath ?? dataFolder(installation.site, installation.kiosk);
  await new Records(printFolder(data), log)
    .saveChoice({ printer, paper: 'ticket' })
    .catch((error: Error) => log(`the printer could not be saved: ${error.message}`));
  return installation;
}

function printFolder(data: string): string {
  return path.join(data, 'printing');
}

function isProvisioning(word: string): boolean {
  return word.startsWith('--provision');
}

/** Shows what is wrong with the files of the installation, and starts over later. */
async function waitForSetUp(words: readonly string[], wrong: Loaded<Installation | null>): Promise<void> {
  const folder = path.join(homeFolder(), 'assistant');
  const first = await openWindow({ folder, title: 'Quorum Kiosk', locked: false });
  if (first === null) return;
  for (let found = wrong; !found.ok; found = await findInstallation(words)) await tellFailure(first, found.said);
  endLog();
  // systemd starts it again.
  if (isSupervised()) return app.exit(1);
  app.relaunch();
  app.exit(0);
}

/** The installation, made now or earlier from a file; null if somebody has to be asked. */
async function findInstallation(words: readonly string[]): Promise<Loaded<Installation | null>> {
  const before = await readInstallation();
  if (!before.ok) return before;
  // The operator's standing file only sets up a new machine. The command line always counts.
  if (before.value !== null && !words.some(isProvisioning)) return before;
  const ordered = await findUnattended(words);
  if (!ordered.ok) return ordered;
  if (ordered.value === null) return { ok: true, value: null };
  return installUnattended(ordered.value);
}

/**
 * Starts a kiosk. An installed one shows why it can't and tries again until it starts, because nobody may be there. So does any kiosk
 * whose disk fails.
 */
async function startNamed(args: KioskArguments, installed: Installation | null, opened: FirstWindow | null): Promise<void> {
  const known = opened === null ? await knownWithCare(args, installed) : null;
  if (known?.ok === false) return refuse(known.sentence);
  const first = opened ?? (known === null ? null : await openWindow(known.value));
  if (first === null) return;
  let { rejoin } = args;
  let saved!: Saved;
  const onFolder = async (own: string) => {
    // The data are set aside only once.
    rejoin = false;
    keepLog(new LogFile(own));
    saved = await loadSaved(own, installed);
  };
  for (;;) {
    let shown = null as Shown | null;
    const onMade = (kiosk: Made) => {
      if (first.failure === null) shown = show(kiosk, installed, first, saved);
    };
    const started = await startKiosk({ ...args, rejoin, log, onFolder, onMade, onStopping: limitShutdown });
    if (started.ok) return open(started.kiosk, installed, first, shown ?? show(started.kiosk, installed, first, saved));
    if (installed === null && started.said.code !== 'file_failed') return refuse(started.sentence);
    shown?.end();
    await tellFailure(first, started.said);
  }
}

/** For a site file that `findKnown` could not read. An installed kiosk has a window even if its site file is invalid. */
async function knownWithCare(
  { kiosk: id, sitePath, dataPath }: KioskArguments,
  installed: Installation | null,
): Promise<Loaded<KnownKiosk>> {
  const loaded = await loadSite(sitePath);
  if (!loaded.ok && installed === null) return loaded;
  const site = loaded.ok ? loaded.value.site : installed!.site;
  const name = loaded.ok ? loaded.value.kiosks.find((other) => other.id === id)?.name : undefined;
  const locked = installed?.kioskMode === true;
  return { ok: true, value: { folder: dataPath ?? dataFolder(site, id), title: titleOf(id, name ?? '', site), locked } };
}

/** What the window keeps in the data folder. */
interface Saved {
  readonly settings: SettingsFile;
  readonly savedQueue: SavedQueue;
}

async function loadSaved(data: string, installed: Installation | null): Promise<Saved> {
  // As chosen when this machine was set up, until somebody changes it here.
  const { language, printsAtOnce } = installed ?? DEFAULT_SETTINGS;
  const [settings, savedQueue] = await Promise.all([
    SettingsFile.open(data, log, { ...DEFAULT_SETTINGS, language, printsAtOnce }),
    new Records(printFolder(data), log).load(),
  ]);
  return { settings, savedQueue };
}

/** Shows the kiosk while it links with the others. */
function show(kiosk: Made, installed: Installation | null, { ipc }: FirstWindow, saved: Saved): Shown {
  const routes = startRoutes(kiosk, saved.settings, modeOf(installed));
  ipc.serve(
    createRouter(routes, () => kiosk.session.view(), log),
    Object.keys(routes),
  );
  return { ...saved, routes, end: kiosk.service.subscribe(() => void ipc.publish('view')) };
}

function open(kiosk: RunningKiosk, installed: Installation | null, first: FirstWindow, { settings, savedQueue, routes }: Shown): void {
  const { window, ipc } = first;
  const mode = modeOf(installed);
  // The kiosk outlives a start script that was killed.
  if (mode === 'demo') process.stdout.on('error', (error) => log(`npm start does not listen any more: ${error.message}`));
  const stop = () => {
    first.mayClose = true;
    void kiosk.stop();
  };
  first.stop = stop;
  void kiosk.stopped.then((status) => {
    first.mayClose = true;
    endLog();
    // After a broken invariant, end at once. `app.exit` would let Chromium clean up first.
    if (status === FATAL_STATUS) process.exit(status);
    app.exit(status);
  });
  app.on('before-quit', (event) => {
    event.preventDefault();
    stop();
  });
  const language = () => settings.get().language ?? systemLanguage();
  // A window that is locked to the counter has no menu.
  if (mode !== 'counter') {
    setupMenu(language(), stop);
    settings.subscribe(() => setupMenu(language(), stop));
  }
  if (installed !== null) keepDisplayAwake();
  const hidden = new HiddenPage();
  const printing = {
    kiosk,
    ticketFolder: path.join(kiosk.dataFolder, 'tickets'),
    savedQueue,
    pdf: createPdfPrinter(hidden),
    language,
    log,
  };
  const prints = setupPrinting(printing);
  kiosk.leaveAfter((limitMs) => prints.finish(limitMs));
  kiosk.printWith((sale, tickets) => {
    const clerk = kiosk.service.view().desk.clerk?.id ?? OPERATOR;
    return prints.add({ sale, clerk, tickets, ...prints.view().choice });
  });
  prints.subscribe((queue) => kiosk.tellPrinter(chosenPrinter(queue)));
  watchSleep(() => kiosk.slept());
  const running = runningRoutes({
    window,
    kiosk,
    exportFolder: path.join(kiosk.dataFolder, 'exports'),
    queue: prints,
    openSales: new OpenSales(kiosk, prints, () => void ipc.publish('openSales')),
    printPage: hidden,
    pages: () => pageParts(printing),
    mode,
  });
  prints.subscribe(() => void ipc.publish('printQueue'));
  kiosk.actions.on('change', () => void ipc.publish('actions')).restore();
  ipc.onCall = () => kiosk.touched();
  ipc.serve(createRouter({ ...routes, ...running }, () => kiosk.session.view(), log));
  kiosk.session.open();
  endFailure(first);
  const picture = switchValue('picture');
  if (picture !== '') setupPicture(window, kiosk.service, picture, log);
  process.stdout.write(`ready ${JSON.stringify(kiosk.ready)}\n`);
}
