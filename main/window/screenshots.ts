import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { BrowserWindow } from 'electron';
import { writeDurably } from '../storage/files';
import { withTimeout } from '../timeout';

/** The first screenshot is taken as soon as the kiosk is ready to sell, or after this time at the latest. */
const FIRST_CAPTURE_DEADLINE_MS = 10_000;
const CAPTURE_INTERVAL_MS = 2_000;
const DRAW_DELAY_MS = 400;
const CAPTURE_TIMEOUT_MS = 10_000;

/** Keeps an up-to-date PNG of the window in `file`, for machines without a screen. Returns a function to call whenever the page changes. */
export function setupScreenshots(window: BrowserWindow, isSelling: () => Promise<boolean>, file: string, log: (line: string) => void) {
  let isScheduled = false;
  let isFirst = true;
  const capture = async () => {
    isScheduled = false;
    if (window.isDestroyed()) return;
    try {
      const image = await withTimeout(window.webContents.capturePage(), CAPTURE_TIMEOUT_MS, 'capturing the page');
      await mkdir(path.dirname(file), { recursive: true });
      await writeDurably(file, image.toPNG(), 0o644);
    } catch (error) {
      log(`could not write a picture to ${file}: ${(error as Error).message}`);
    }
  };
  const schedule = (delayMs: number) => {
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => void capture(), delayMs);
  };
  const fallbackTimer = setTimeout(() => schedule(0), FIRST_CAPTURE_DEADLINE_MS);
  const onChange = async () => {
    if (isFirst && !(await isSelling())) return;
    schedule(isFirst ? DRAW_DELAY_MS : CAPTURE_INTERVAL_MS);
    if (isFirst) clearTimeout(fallbackTimer);
    isFirst = false;
  };
  window.webContents.once('did-finish-load', onChange);
  return onChange;
}
