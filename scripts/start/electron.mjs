import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { electronFolder, ROOT } from '../setup/paths.mjs';
import { log } from '../setup/report.mjs';
import { sandboxArguments } from './sandbox.mjs';

/**
 * @typedef {{ failure?: string, hasAnswered?: true, isClosed?: true }} Report a line of reporter.cjs
 * @typedef {{ kiosk: number, pid: number }} Ready
 */

/** The arguments that `watchStart` needs. They go before the app's folder. */
export const REPORTER_ARGS = ['-r', path.join(import.meta.dirname, 'reporter.cjs')];
/** Goes before a user's arguments. Without it, Electron on Windows exits silently if another argument follows one like `gate1:7402`. */
export const END_OF_SWITCHES = '--';
/** A start takes a few seconds. After this many, the script says that it is still waiting. */
const SLOW_START_S = 30;
/** Only a kiosk that hangs takes this long. */
const START_TIMEOUT_S = 120;

export function electronExecutable() {
  return path.join(electronFolder(), 'dist', readFileSync(path.join(electronFolder(), 'path.txt'), 'utf8').trim());
}

/** Returns the executable and the arguments that start the app in this checkout or package. */
export function electronCommand(app = ROOT) {
  const command = electronExecutable();
  return { command, args: [...sandboxArguments(command), app] };
}

/**
 * Follows the start of a kiosk that has `REPORTER_ARGS`, and passes the other lines of its stdout to `onLine`.
 * - `opened` resolves once the kiosk takes commands and its page shows a screen.
 * - `failed` resolves at the first fault, also a later one, with words that go after the kiosk's name, such as "was killed by SIGSEGV". It
 *   resolves with null if the user has closed or stopped the kiosk.
 * @param {import('node:child_process').ChildProcess & { stdout: import('node:stream').Readable }} child
 * @param {{ name: string, onLine: (line: string) => void, mayWait?: boolean }} options `mayWait` lifts the time limit
 * @returns {{ opened: Promise<Ready>, failed: Promise<string | null> }}
 */
export function watchStart(child, { name, onLine, mayWait = false }) {
  /** @type {Ready | undefined} */
  let ready;
  let hasAnswered = false;
  const start = new EventEmitter();
  const opened = once(start, 'opened').then(([value]) => value);
  const failed = once(start, 'failed').then(([value]) => value);
  const lines = createInterface({ input: child.stdout }).on('line', (line) => {
    const [, kind, json = ''] = /^(ready|report) (\{.*\})$/.exec(line) ?? [];
    if (kind === undefined) return onLine(line);
    if (kind === 'ready') ready = JSON.parse(json);
    /** @type {Report} */
    const report = kind === 'report' ? JSON.parse(json) : {};
    hasAnswered ||= report.hasAnswered === true;
    if (report.failure !== undefined || report.isClosed) start.emit('failed', report.failure ?? null);
    else if (ready !== undefined && hasAnswered) start.emit('opened', ready);
  });
  const lastLine = once(lines, 'close');
  child.once('exit', async (code, signal) => {
    // A child of the kiosk that hangs keeps the pipe open.
    await Promise.race([lastLine, sleep(1_000)]);
    start.emit('failed', code === 0 && hasAnswered ? null : signal ? `was killed by ${signal}` : `ended with status ${code}`);
  });
  // The seconds are counted, so that time in which the machine sleeps or stalls is not held against the kiosk.
  let seconds = 0;
  const timer = setInterval(() => {
    if (!mayWait) seconds += 1;
    if (seconds === SLOW_START_S) log(`${name} is still starting. It has ${START_TIMEOUT_S - seconds} more seconds; Ctrl-C gives up.`);
    if (seconds === START_TIMEOUT_S) start.emit('failed', `${ready ? 'showed no screen' : 'did not start'} within ${seconds} s`);
  }, 1_000);
  void Promise.race([opened, failed]).then(() => clearInterval(timer));
  return { opened, failed };
}

/**
 * Forwards a kiosk's stderr, leaving out Chromium's harmless messages. If the kiosk dies without a message of its own, Chromium's
 * messages are shown after all, because they may give the reason, such as an unreachable display.
 * @param {import('node:events').EventEmitter & { stderr: import('node:stream').Readable, killed: boolean }} child
 */
export function forwardErrors(child, print = log) {
  /** @type {string[]} */
  const noise = [];
  let hasOwnOutput = false;
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (line.trim() === '') return;
    if (isNoise(line)) noise.push(line);
    else {
      hasOwnOutput = true;
      print(line);
    }
  });
  child.once('close', (code) => {
    if (code === 0 || child.killed || hasOwnOutput) return;
    for (const line of noise) if (!/\bd?bus\b/i.test(line)) print(line);
  });
}

/** Reports whether a line is one of Chromium's harmless messages on machines without D-Bus or a GPU. @param {string} line */
export function isNoise(line) {
  return /^\[\d+:\d{4}\/\d{6}\.\d+:(VERBOSE\d*|INFO|WARNING|ERROR):|^libva |Gtk-WARNING/.test(line);
}
