import path from 'node:path';
import { SHARE_ENV, Worker } from 'node:worker_threads';
import { appHomeFolder } from '../../io/site/folders';
import { isInstalled } from '../../io/site/remedies';
import { installFailStop, log } from '../kiosk/failStop';
import { findToolArguments } from './commandLine';
import { app } from './electron';
import { exitAfterTool, exitApp, exitWithError, registerKioskThread, watchQuitting } from './exit';
import { registerScheme, resolveBuildPath } from './protocol';
import { disableChromiumNetwork } from './security';
import { describeIgnoredFlags } from './setup/supervisor';
import { openWindow } from './window';
import { peekWindowSpec } from './windowSpec';

/**
 * The entry point of the Electron app. It imports as little as possible, so that the window opens at once. The page then loads in another
 * process while a worker thread loads the kiosk's code and reads its log.
 */

installFailStop(exitApp);

/** The Chromium switches that turn off all or part of the page's sandbox. Setting ELECTRON_DISABLE_SANDBOX implies `no-sandbox`. */
const UNSAFE_SWITCHES = ['no-sandbox', 'no-zygote-sandbox', 'disable-seccomp-filter-sandbox', 'single-process'];

/** Returns the app's own arguments. If the app is unpackaged, this skips everything up to and including the app's path. */
function readAppArguments(): readonly string[] {
  if (!process.defaultApp) return process.argv.slice(1);
  const appPathIndex = process.argv.findIndex((argument, index) => index > 0 && path.resolve(argument) === app.getAppPath());
  return process.argv.slice(appPathIndex + 1);
}

/** Runs a kiosk with its window. If a startup step returns null, that step is already ending the process, so this function just returns. */
async function runKiosk(argv: readonly string[]): Promise<void> {
  setupApp();
  const unsafeSwitch = UNSAFE_SWITCHES.find((name) => app.commandLine.hasSwitch(name));
  if (app.isPackaged && unsafeSwitch !== undefined)
    return exitWithError(
      `an installed kiosk does not run without Chromium's sandbox: start it as a normal user, without --${unsafeSwitch}`,
    );

  for (const line of describeIgnoredFlags(argv)) log(line);
  const worker = startWorker();

  // Usually the window can open now, before any more code is loaded.
  const spec = peekWindowSpec(argv, isInstalled());
  const earlyWindow = spec === null ? undefined : await openWindow(spec);
  if (earlyWindow === null) return;

  const { resolveKiosk, loadSpecAndOpenWindow, startKioskInWorker } = await import('./kiosk');
  const kiosk = await resolveKiosk(argv);
  if (kiosk === null) return;
  const window = earlyWindow ?? (await loadSpecAndOpenWindow(kiosk));
  if (window === null) return;
  await startKioskInWorker(worker, startWorker, kiosk, window);
}

function startWorker(): Worker {
  // Share the environment variables with the worker, so that it sees the change if `openWindow` sets TMPDIR later.
  const worker = new Worker(resolveBuildPath('main', 'worker.js'), { env: SHARE_ENV, workerData: { isInstalled: isInstalled() } });
  registerKioskThread(worker);
  return worker;
}

/** Applies the settings that Electron accepts only before it is ready, and sets a deadline for quitting. */
function setupApp(): void {
  // Software rendering is fast enough for forms and lists, and GPU drivers are slow to start and can fail.
  app.disableHardwareAcceleration();
  registerScheme();
  disableChromiumNetwork();
  watchQuitting();
}

async function runCommandLineTool(argv: readonly string[]): Promise<void> {
  app.setPath('userData', path.join(appHomeFolder(), 'tools'));
  // On macOS, every automatic backup would show an icon.
  app.dock?.hide();
  await exitAfterTool(async () => (await import('../cli/tool')).runTool(argv));
}

const toolArgs = findToolArguments(readAppArguments());
if (toolArgs === null) void runKiosk(readAppArguments());
else void runCommandLineTool(toolArgs);
