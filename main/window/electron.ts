import { createRequire } from 'node:module';
import type * as Electron from 'electron';

// An `import` would load all of Electron's modules, which takes 20 ms of the start. This way each is loaded when first used.
const electron = createRequire(import.meta.url)('electron') as typeof Electron;

export const { app, BrowserWindow, dialog, ipcMain, Menu, nativeTheme, powerMonitor, powerSaveBlocker, protocol, session } = electron;
/** The screen without the system's bars. Only needed if a window has a given place. */
export const workArea = () => electron.screen.getPrimaryDisplay().workArea;
/** Opens a file in the desktop's program for it. Resolves with the error; '' for none. */
export const openPath = (file: string) => electron.shell.openPath(file);
export type BrowserWindow = Electron.BrowserWindow;
