import type { Worker } from 'node:worker_threads';
import { writeLines } from '../../lib/terminal';
import { armShutdownWatchdog, flushLog } from '../kiosk/failStop';
import { app } from './electron';

let kioskThread: Worker | undefined;
let isExiting = false;

export function registerKioskThread(worker: Worker): void {
  kioskThread = worker;
}

/**
 * Ends the kiosk's thread and then the process. Use this function instead of `app.exit` or `process.exit`. During startup, both of those
 * call C's `exit` at once, which crashes the process if the kiosk's thread is still running.
 */
export function exitApp(status: number): void {
  flushLog();
  if (kioskThread === undefined) app.exit(status);
  else if (!isExiting) {
    isExiting = true;
    armShutdownWatchdog(status);
    // Remove the watchdog's listener, which would treat the thread's exit as a crash.
    kioskThread.removeAllListeners('exit');
    void kioskThread.terminate().then(() => app.exit(status));
  }
}

/** Writes a message to stderr and exits with status 1. No dialog is shown, because an open dialog blocks even signal handling. */
export function exitWithError(message: string): void {
  writeLines(process.stderr, message);
  exitApp(1);
}
