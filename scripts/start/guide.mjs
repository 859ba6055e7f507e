// What `npm start` does for the demo's guide, whose state is a set of empty files. main/app/routes/guide.ts reads them.

import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { demoFolder } from './demo.mjs';

/** The windows that the guide prefers. Kiosk 1 is the seller of its story. */
const PREFERRED_WINDOWS = [2, 3, 1, 4, 5];
/** For each upper window, the one that halves it, as in main/app/window/layout.ts. */
const WINDOW_BELOW = new Map([
  [1, 4],
  [2, 6],
  [3, 5],
]);

/** @param {string} prefix */
function listFiles(prefix) {
  return readdirSync(demoFolder()).flatMap((name) => (name.startsWith(prefix) ? path.join(demoFolder(), name) : []));
}

/** Shows the guide, and takes back its ticks. Its story begins with three kiosks, so a site that has grown goes on where it was. */
export function resetGuide() {
  const hasGrown = existsSync(path.join(demoFolder(), 'guide-run-grow'));
  for (const file of [...listFiles('guide-at-'), ...listFiles('guide-hidden'), ...(hasGrown ? [] : listFiles('guide-run-'))])
    rmSync(file, { force: true });
}

/**
 * Gives the guide to one of the open windows. It stays where it is, unless that window has closed, or has been halved while another is tall.
 * @param {readonly number[]} open
 * @returns the window that has it, if any is open
 */
export function placeGuide(open) {
  const oldFiles = listFiles('guide-at-');
  const toFile = (/** @type {number} */ id) => path.join(demoFolder(), `guide-at-${id}`);
  const windows = PREFERRED_WINDOWS.filter((id) => open.includes(id));
  const tall = windows.filter((id) => WINDOW_BELOW.has(id) && !open.includes(Number(WINDOW_BELOW.get(id))));
  const candidates = tall.length > 0 ? tall : windows;
  const chosen = candidates.find((id) => oldFiles.includes(toFile(id))) ?? candidates[0];
  if (chosen === undefined || oldFiles.includes(toFile(chosen))) return chosen;
  for (const file of oldFiles) rmSync(file, { force: true });
  writeFileSync(toFile(chosen), '');
  return chosen;
}
