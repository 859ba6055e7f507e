import { createRequire } from 'node:module';
import type * as Electron from 'electron';
import { runDetached } from '../../lib/childProcess';
import { TimeoutError, withTimeout } from '../../lib/timeout';

// Use `require`, which loads each of Electron's modules on first use. An `import` would load them all and add 20 ms to startup.
const electron = createRequire(import.meta.url)('electron') as typeof Electron;

export const { app, BrowserWindow, dialog, ipcMain, Menu, nativeTheme, powerMonitor, powerSaveBlocker, protocol, session } = electron;
/** Returns the area of the primary screen that is not covered by taskbars or panels. Call it only after the app is ready. */
export const getWorkArea = () => electron.screen.getPrimaryDisplay().workArea;
/** Returns the screen that shows most of a rectangle. Call it only after the app is ready. */
export const getDisplay = (bounds: Electron.Rectangle) => electron.screen.getDisplayMatching(bounds);
export type BrowserWindow = Electron.BrowserWindow;

const OPEN_TIMEOUT_MS = 5_000;

/**
 * Opens a file in its default application. Resolves with an error message, or '' on success. A timeout counts as success: failures are
 * reported at once, but some desktops do not report success until the viewer is closed.
 */
export function openPath(file: string): Promise<string> {
  // On Linux, Electron runs xdg-open too, but ignores its exit status, which alone says that there is no viewer.
  const opening =
    process.platform === 'linux'
      ? runDetached(['xdg-open', file]).then((hasOpened) => (hasOpened ? '' : 'xdg-open has failed'))
      : electron.shell.openPath(file);
  return withTimeout(opening, OPEN_TIMEOUT_MS, 'the viewer').catch((error: Error) => (error instanceof TimeoutError ? '' : error.message));
}
