import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '../setup/paths.mjs';
import { log } from '../setup/report.mjs';
import { sandboxArguments } from './sandbox.mjs';

/** Returns the executable and the arguments that start the app in this checkout. */
export function electronCommand(app = ROOT) {
  const folder = path.join(ROOT, 'node_modules', 'electron');
  const command = path.join(folder, 'dist', readFileSync(path.join(folder, 'path.txt'), 'utf8').trim());
  return { command, args: [...sandboxArguments(command), app] };
}

/**
 * Forwards a kiosk's stderr, leaving out Chromium's harmless messages. If the kiosk dies without a message of its own, Chromium's
 * messages are shown after all, because they may give the reason, such as an unreachable display.
 * @param {import('node:events').EventEmitter & { stderr: import('node:stream').Readable }} child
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
    if (code !== 0 && !hasOwnOutput) for (const line of noise) print(line);
  });
}

/** Reports whether a line is one of Chromium's harmless messages on machines without D-Bus or a GPU. @param {string} line */
export function isNoise(line) {
  return /^\[\d+:\d{4}\/\d{6}\.\d+:(VERBOSE\d*|INFO|WARNING|ERROR):|^libva |Gtk-WARNING/.test(line);
}
