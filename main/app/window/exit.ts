import type { Worker } from 'node:worker_threads';
import { writeLines } from '../../lib/terminal';
import { armShutdownWatchdog, flushLog, log } from '../kiosk/failStop';
import { app } from './electron';
import { isSupervised } from './setup/supervisor';

/** The exit status of a tool that a signal has ended. A shell gives the same after Ctrl+C. */
const INTERRUPTED_STATUS = 130;
/** The client's status for an unknown outcome. Status 1 would tell a script that nothing was sold. */
const UNKNOWN_STATUS = 4;

let kioskThread: Worker | undefined;
let isExiting = false;
let isStopRequested = false;
let isRestartLogged = false;

/** If this thread ends by itself, even while it loads, an uncaught error ends the process. */
export function registerKioskThread(worker: Worker): void {
  kioskThread = worker.once('exit', (status) => {
    throw new Error(`the kiosk's thread exited with status ${status}`);
  });
}

/** Notes that somebody has asked the kiosk to stop. Under systemd, nothing else lets the process end with status 0. */
export function noteStopRequest(): void {
  isStopRequested = true;
}

/** Quits because somebody has asked for it. If Electron is already ending by itself, it emits no `before-quit`, and this does nothing. */
export function quitOnRequest(): void {
  app.prependOnceListener('before-quit', noteStopRequest);
  app.quit();
}

/**
 * Sets the deadline for the end of the process, and returns the exit status to use. Under systemd, a 0 that nobody has asked for becomes 1,
 * so that the kiosk is started again.
 */
export function beginExit(status = 0): number {
  const needsRestart = status === 0 && isSupervised() && !isStopRequested;
  const finalStatus = needsRestart ? 1 : status;
  armShutdownWatchdog(finalStatus);
  if (needsRestart && !isRestartLogged) {
    isRestartLogged = true;
    log('the program quits without Exit, stop, SIGTERM or SIGINT; it ends with status 1, so that systemd starts it again');
  }
  return finalStatus;
}

/** Sends every way in which Electron can quit through `beginExit`. */
export function watchQuitting(): void {
  // Before it is ready, Electron would replace these handlers with its own. Until then, nothing but a signal makes it emit `before-quit`.
  app.on('before-quit', noteStopRequest);
  void app.whenReady().then(() => {
    app.off('before-quit', noteStopRequest);
    for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, quitOnRequest);
  });
  app.on('before-quit', () => beginExit());
  // If it loses its display or D-Bus, Electron acts as on `app.exit(0)` and emits only this event (Electron pull requests 52603 and 53022).
  app.on('quit', (_event, status) => {
    const finalStatus = beginExit(status);
    if (finalStatus === status) return;
    flushLog();
    app.exit(finalStatus);
  });
}

/**
 * Ends the kiosk's thread and then the process. Use this function instead of `app.exit` or `process.exit`. During startup, both of those
 * call C's `exit` at once, which crashes the process if the kiosk's thread is still running.
 */
export function exitApp(status: number): void {
  const finalStatus = kioskThread === undefined ? status : beginExit(status);
  flushLog();
  if (kioskThread === undefined) app.exit(status);
  else if (!isExiting) {
    isExiting = true;
    // Remove the listener that would treat the thread's exit as a crash.
    kioskThread.removeAllListeners('exit');
    void kioskThread.terminate().then(() => app.exit(finalStatus));
  }
}

/** Runs a command-line tool, and ends with its status. Electron would report success whenever it quits by itself. */
export async function exitAfterTool(run: () => Promise<number>): Promise<void> {
  let isDone = false;
  app.on('before-quit', () => exitApp(INTERRUPTED_STATUS));
  // This is the only event when Electron loses D-Bus.
  app.on('quit', (_event, status) => {
    if (!isDone && status === 0) exitWithError('the program was ended before it was done, so its outcome is unknown', UNKNOWN_STATUS);
  });
  const status = await run();
  isDone = true;
  exitApp(status);
}

/** Writes a message to stderr and exits. No dialog is shown, because an open dialog blocks even signal handling. */
export function exitWithError(message: string, status = 1): void {
  writeLines(process.stderr, message);
  exitApp(status);
}
