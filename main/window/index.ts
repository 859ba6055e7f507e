import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { failStop, limitShutdown } from '../kiosk/failStop';
import { homeFolder } from '../site/folders';
import { isInstalled } from '../site/remedies';
import { built } from './built';
import { app } from './electron';
import { peekWindowSpec, toolWords } from './windowSpec';
import { openWindow, exitWithError } from './firstWindow';
import { registerScheme } from './protocol';
import { disableChromiumNetwork } from './security';

/**
 * The first moments of the window. This module loads little, so that the window opens at once. Its page loads in another process while
 * a worker thread loads the kiosk's code and reads its log.
 */

failStop();

/** Chromium's switches that turn off all or part of the page's sandbox. ELECTRON_DISABLE_SANDBOX sets the first one. */
const UNSAFE_SWITCHES = ['no-sandbox', 'no-zygote-sandbox', 'disable-seccomp-filter-sandbox', 'single-process'];

/** The arguments after the app's own path. Only an unpacked app has its path on the command line. */
function ownArguments(): readonly string[] {
  if (!process.defaultApp) return process.argv.slice(1);
  const at = process.argv.findIndex((argument, index) => index > 0 && path.resolve(argument) === app.getAppPath());
  return process.argv.slice(at + 1);
}

async function start(): Promise<void> {
  const unsafe = UNSAFE_SWITCHES.find((name) => app.commandLine.hasSwitch(name));
  if (app.isPackaged && unsafe !== undefined)
    return exitWithError(`an installed kiosk does not run without Chromium's sandbox: start it as a normal user, without --${unsafe}`);
  const argv = ownArguments();
  const worker = new Worker(built('main', 'worker.js'), { workerData: { isInstalled: isInstalled() } });
  const known = peekWindowSpec(argv, isInstalled());
  const opened = known === null ? null : await openWindow(known);
  if (known !== null && opened === null) return;
  const { runKiosk } = await import('./kiosk');
  await runKiosk(worker, argv, opened);
}

/** Runs one of the operator's programs in this process, without a window. */
async function runProgram(argv: readonly string[]): Promise<void> {
  app.setPath('userData', path.join(homeFolder(), 'tools'));
  const { runTool } = await import('./tools');
  app.exit(await runTool(argv));
}

const tool = toolWords(ownArguments());
if (tool === null) {
  // The processor draws forms and lists as fast as a graphics card, whose driver takes time and can fail.
  app.disableHardwareAcceleration();
  registerScheme();
  disableChromiumNetwork();
  app.on('before-quit', () => limitShutdown());
  app.on('quit', (_event, status) => limitShutdown(status));
  void start();
} else {
  void runProgram(tool);
}
