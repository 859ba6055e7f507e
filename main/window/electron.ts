import { createRequire } from 'node:module';
import type * as Electron from 'electron';
import { TimeoutError, withTimeout } from '../timeout';

// An `import` would load all of Electron's modules, which takes 20 ms of the start. This way each is loaded when first used.
const electron = createRequire(import.meta.url)('electron') as typeof Electron;

export const { app, BrowserWindow, dialog, ipcMain, Menu, nativeTheme, powerMonitor, powerSaveBlocker, protocol, session } = electron;
/** Returns the screen's area without the system's bars. This loads the `screen` module, which most starts don't need. */
export const workArea = () => electron.screen.getPrimaryDisplay().workArea;
export type BrowserWindow = Electron.BrowserWindow;

const OPEN_TIMEOUT_MS = 5_000;

/**
 * Opens a file in the desktop's program for it. Resolves with the error; '' for none. A timeout is no error: failures are reported at once,
 * but some desktops report success only when the viewer is closed.
 */
export function openPath(file: string): Promise<string> {
  return withTimeout(electron.shell.openPath(file), OPEN_TIMEOUT_MS, 'the viewer').catch((error: Error) =>
    error instanceof TimeoutError ? '' : error.message,
  );
}
