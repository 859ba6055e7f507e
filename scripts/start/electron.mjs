import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '../setup/paths.mjs';
import { log } from '../setup/report.mjs';
import { sandboxArguments } from './sandbox.mjs';

export function electronCommand() {
  const folder = path.join(ROOT, 'node_modules', 'electron');
  const command = path.join(folder, 'dist', readFileSync(path.join(folder, 'path.txt'), 'utf8').trim());
  return { command, args: [...sandboxArguments(command), ROOT] };
}

/**
 * The file with the current picture of a kiosk's window, if there is no real display.
 * @param {string} siteFile
 * @param {number | string} kiosk
 */
export function pictureFile(siteFile, kiosk) {
  return path.join(path.dirname(siteFile), 'pictures', `kiosk-${kiosk}.png`);
}

/**
 * Passes on a kiosk's stderr without Chromium's harmless messages. If the kiosk dies without a message of its own, those are shown
 * too: they may say why, for example that the display doesn't answer.
 * @param {import('node:events').EventEmitter & { stderr: import('node:stream').Readable }} child
 */
export function forwardErrors(child, prefix = '') {
  /** @type {string[]} */
  const noise = [];
  let hasOwnOutput = false;
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (line.trim() === '') return;
    if (isNoise(line)) noise.push(line);
    else {
      hasOwnOutput = true;
      log(`${prefix}${line}`);
    }
  });
  child.once('close', (code) => {
    if (code !== 0 && !hasOwnOutput) for (const line of noise) log(`${prefix}${line}`);
  });
}

/** Harmless messages of Chromium on machines without a desktop bus or a graphics card. @param {string} line */
export function isNoise(line) {
  return /^\[\d+:\d{4}\/\d{6}\.\d+:(VERBOSE\d*|INFO|WARNING|ERROR):|^libva |Gtk-WARNING/.test(line);
}
