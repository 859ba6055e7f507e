import { killSelfAfter } from '../../lib/childProcess';
import { escapeLines, writeLogLine } from '../../lib/terminal';
import type { LogFile } from '../../service/status/logFile';
import { KILL_AFTER_STOP_MS } from './timing';

export const FATAL_STATUS = 70;
/** The kiosk has found its data damaged or gone, and has closed. Its program must start it again at once, without exiting. */
export const HEALING = 'healing';
/** How a kiosk has ended: `HEALING`, or the exit status, which is 0 after a stop and `FATAL_STATUS` if the process must exit at once. */
export type Ending = number | typeof HEALING;

/** Lines logged before the log file was open. */
const earlyLines: string[] = [];
let file: LogFile | null = null;

/** Matches a PEM private key, so that it can be removed from log lines. An error message may contain one. */
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g;

export function redactSecrets(line: string): string {
  return line.replace(PRIVATE_KEY, '[a private key was here]');
}

/** Writes the log to this file from now on, in addition to standard error. Call it once the data folder is locked. */
export function attachLogFile(logFile: LogFile): void {
  const lines = file === null ? earlyLines.splice(0) : file.takePendingLines();
  file = logFile;
  for (const line of lines) file.write(line);
}

export function log(line: string): void {
  const text = `${new Date().toISOString()} ${escapeLines(redactSecrets(line))}`;
  writeLogLine(text);
  if (file === null) earlyLines.push(text);
  else file.write(text);
}

/** Flushes the log file. Call it before the process ends. */
export function flushLog(): void {
  file?.flushSync();
}

let isShuttingDown = false;

/**
 * Ensures that this process exits within `KILL_AFTER_STOP_MS` of the first call, even if shutdown hangs. Killing the process loses no data,
 * because the kiosk acknowledges only what is already on disk.
 * @param status the intended exit status. If it is 0, the watchdog uses SIGALRM instead of SIGKILL, so that systemd does not restart the
 * kiosk.
 */
export function armShutdownWatchdog(status = 0): void {
  if (!isShuttingDown) killSelfAfter(KILL_AFTER_STOP_MS, status === 0 ? 'ALRM' : 'KILL');
  isShuttingDown = true;
}

/**
 * Installs handlers that end the process on the first uncaught error, because a kiosk in an unknown state must not vote. Without them,
 * Electron would continue after an unhandled rejection.
 */
export function installFailStop(exit: (status: number) => void = process.exit): void {
  const die = (error: unknown) => {
    armShutdownWatchdog(FATAL_STATUS);
    log(`uncaught: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    flushLog();
    exit(FATAL_STATUS);
  };
  for (const stream of [process.stdout, process.stderr]) {
    // Ignore write errors. Desktop sessions redirect these streams to a file, and if that disk is full the kiosk must stay up to report it.
    stream.on('error', () => undefined);
    // Node writes to a terminal synchronously, so Ctrl-S would freeze the kiosk. Switch to non-blocking writes. This requires a private
    // API, which has no effect on Windows.
    if (stream.isTTY) (stream as { _handle?: { setBlocking(on: boolean): void } })._handle?.setBlocking(false);
  }
  process.on('uncaughtException', die);
  process.on('unhandledRejection', die);
}
