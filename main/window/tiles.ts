import { readFileSync, watch } from 'node:fs';
import path from 'node:path';
import type { BrowserWindow, Rectangle } from 'electron';
import { log } from '../kiosk/failStop';
import { writeDurably } from '../storage/files';
import { COLUMN_COUNT, computeTileBounds, LOWER_COLUMNS } from './layout';

/** How far, in pixels, a window manager may misplace a window. A larger difference means that the user has moved it. */
const PLACEMENT_TOLERANCE_PX = 48;

type TiledWindow = Pick<BrowserWindow, 'getBounds' | 'setBounds' | 'isDestroyed'>;

/**
 * Places a demo window in its tile of the screen, and halves its height when another window opens below it. The upper window stays at half
 * height if the lower one closes, so that a crashed kiosk can return to its place. A window that the user has moved, resized or maximised
 * is left alone.
 *
 * Each window runs in its own process, and the demo can cut the network links between them. A lower window therefore announces itself by
 * writing a pid file to the shared `folder`.
 */
export function keepTiled(window: TiledWindow, tile: number, screen: Rectangle, folder: string): void {
  const pidFile = (other: number) => path.join(folder, `window-${other}.pid`);
  const fullBounds = computeTileBounds(screen, tile, false);
  const halve = () => window.setBounds(computeTileBounds(screen, tile, true));
  window.setBounds(fullBounds);
  if (tile > COLUMN_COUNT) {
    writeDurably(pidFile(tile), String(process.pid)).catch((error: Error) => log(`could not make room for the window: ${error.message}`));
    return;
  }
  const isLowerOpen = () => isProcessRunning(pidFile(COLUMN_COUNT + 1 + LOWER_COLUMNS.indexOf(tile - 1)));
  const watcher = watch(folder, { persistent: false }, () => {
    if (!window.isDestroyed() && isLowerOpen() && hasSimilarBounds(window.getBounds(), fullBounds)) halve();
  });
  watcher.on('error', () => watcher.close());
  if (isLowerOpen()) halve();
}

function hasSimilarBounds(a: Rectangle, b: Rectangle): boolean {
  return (['x', 'y', 'width', 'height'] as const).every((key) => Math.abs(a[key] - b[key]) <= PLACEMENT_TOLERANCE_PX);
}

function isProcessRunning(pidFile: string): boolean {
  try {
    // Signal 0 only checks that the process exists.
    return process.kill(Number(readFileSync(pidFile, 'utf8')), 0);
  } catch {
    return false;
  }
}
