import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { BrowserWindow, Rectangle } from 'electron';
import { writeDurably } from '../../io/storage/files';
import { log } from '../kiosk/failStop';
import { COLUMN_COUNT, computeTileBounds, LOWER_COLUMNS } from './layout';

/** How far, in pixels, a window manager may misplace a window. A larger difference means that the user has moved it. */
const PLACEMENT_TOLERANCE_PX = 48;
/** How often an upper window looks for the one below it. Nothing tells it that a process was killed. */
const POLL_MS = 250;

type TiledWindow = Pick<BrowserWindow, 'getBounds' | 'setBounds' | 'isDestroyed'>;

/**
 * Places a demo window in its tile of the screen, and halves its height while another window is open below it. A window that the user has
 * moved, resized or maximised is left alone.
 *
 * Each window runs in its own process, and the demo can cut the network links between them. A lower window therefore announces itself by
 * writing a pid file to the shared `folder`.
 */
export function keepTiled(window: TiledWindow, tile: number, screen: Rectangle, folder: string): void {
  const pidFile = (other: number) => path.join(folder, `window-${other}.pid`);
  const computeBounds = (isHalf: boolean) => computeTileBounds(screen, tile, isHalf);
  window.setBounds(computeBounds(false));
  if (tile > COLUMN_COUNT) {
    writeDurably(pidFile(tile), String(process.pid)).catch((error: Error) => log(`could not make room for the window: ${error.message}`));
    return;
  }
  const isLowerOpen = () => isProcessRunning(pidFile(COLUMN_COUNT + 1 + LOWER_COLUMNS.indexOf(tile - 1)));
  let isHalf = isLowerOpen();
  if (isHalf) window.setBounds(computeBounds(true));
  const timer = setInterval(() => {
    if (window.isDestroyed()) return clearInterval(timer);
    if (isLowerOpen() === isHalf) return;
    if (hasSimilarBounds(window.getBounds(), computeBounds(isHalf))) window.setBounds(computeBounds(!isHalf));
    isHalf = !isHalf;
  }, POLL_MS).unref();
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
