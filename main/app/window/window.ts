import path from 'node:path';
import type { BrowserWindowConstructorOptions } from 'electron';
import { appHomeFolder, assistantFolder } from '../../io/site/folders';
import { isInstalled } from '../../io/site/remedies';
import { isFolderOfOtherUser } from '../../io/storage/owner';
import { startAfterExit } from '../../lib/childProcess';
import { log } from '../kiosk/failStop';
import { readSwitch } from './commandLine';
import { isDebianPackage } from './debianPackage';
import { app, BrowserWindow, getDisplay, getWorkArea, Menu } from './electron';
import { exitApp, exitWithError } from './exit';
import { IpcServer } from './ipc/server';
import { enterKioskMode } from './kioskMode';
import { computeTileZoomFactor, computeZoomFactor, listTextSizes } from './layout';
import { PAGE_URL } from './pages';
import { keepPageLoaded } from './pageWatchdog';
import { lockProfile } from './profile';
import { resolveBuildPath, setupSession } from './protocol';
import { PAGE_PREFERENCES } from './security';
import { handOverToSystemd, isSupervised, listRestartArguments } from './setup/supervisor';
import { keepTiled } from './tiles';
import type { WindowSpec } from './windowSpec';

const DEFAULT_SIZE = { width: 1280, height: 800 };
const MIN_WINDOW_SIZE = { minWidth: 400, minHeight: 480 };
const MIN_TILE_SIZE = { minWidth: 360, minHeight: 280 };
/** A window is shown after this time even if its page has not loaded. */
const SHOW_TIMEOUT_MS = 5_000;

/** The text size of a window, in per cent. */
interface Zoom {
  setTextSize(textSize: number): void;
  /** Returns the sizes that make a difference in the window as it is now. */
  listTextSizes(): readonly number[];
}

interface AppWindow {
  readonly window: BrowserWindow;
  readonly zoom: Zoom;
}

/** A kiosk's window. It opens before the kiosk runs, and stays open if the kiosk can't start. */
export interface KioskWindow extends AppWindow {
  /** The folder for the window's files: the kiosk's data folder, unless another user owns that. */
  readonly folder: string;
  /** Passes the page's calls to the kiosk, and holds them back until the kiosk can respond. */
  readonly ipc: IpcServer;
  /** Whether the window may close normally, because the kiosk has failed to start or is shutting down. */
  mayClose: boolean;
  /** Ends the kiosk when Electron wants to quit. */
  stop: () => void;
  /** Why the last attempt to start the kiosk failed, or null. */
  failure: string | null;
}

/** Ends this process and starts the program again. */
export function relaunch(): void {
  // Under systemd, `exitApp` ends with a failure status, and systemd restarts the program.
  if (!isSupervised()) {
    // Electron relaunches through the running executable, which an update has deleted.
    if (isDebianPackage()) startAfterExit([process.execPath, ...listRestartArguments()]);
    else app.relaunch({ execPath: process.env.APPIMAGE ?? process.execPath, args: listRestartArguments() });
  }
  exitApp(0);
}

/**
 * Opens a kiosk's window. If the kiosk is already open in another process or has been handed over to systemd, this function ends the
 * process and resolves with null.
 */
export async function openWindow({ folder: dataFolder, title, kioskMode }: WindowSpec): Promise<KioskWindow | null> {
  // Chromium would leave files in another user's folder that its owner can't change. An installed kiosk has no terminal to say so, and
  // borrows the assistant's folder for its window.
  const isForeign = isFolderOfOtherUser(dataFolder);
  const folder = isForeign ? assistantFolder() : dataFolder;
  if (isForeign && (!isInstalled() || [appHomeFolder(), folder].some(isFolderOfOtherUser))) {
    const { checkOwnFolders } = await import('../../io/site/load');
    exitWithError(checkOwnFolders(dataFolder)!.message);
    return null;
  }
  // Each kiosk has its own profile and lock.
  if (!lockProfile(path.join(folder, 'window'))) {
    exitWithError(`${title} is already open with the data folder ${folder}`);
    return null;
  }
  if (kioskMode && !isSupervised()) {
    app.releaseSingleInstanceLock();
    const handOverError = await handOverToSystemd();
    if (handOverError === null) {
      exitApp(0);
      return null;
    }
    log(`this kiosk will not restart after a crash: ${handOverError}`);
    app.requestSingleInstanceLock();
  }
  // Disable Electron's default menu, so that a window in kiosk mode has no menu at all.
  Menu.setApplicationMenu(null);
  await app.whenReady();
  setupSession();
  const { window, zoom } = createKioskWindow({ folder, title, kioskMode }, () => kioskWindow.mayClose);
  const kioskWindow: KioskWindow = {
    window,
    zoom,
    folder,
    ipc: new IpcServer(window),
    mayClose: false,
    stop: () => exitApp(0),
    failure: null,
  };
  app.on('before-quit', (event) => {
    event.preventDefault();
    kioskWindow.stop();
  });
  // If the user launches the same kiosk a second time, bring this window to the front.
  app.on('second-instance', () => {
    if (window.isDestroyed()) return;
    if (window.isMinimized()) window.restore();
    window.focus();
  });
  if (kioskMode) enterKioskMode(window, () => kioskWindow.mayClose);
  return kioskWindow;
}

/**
 * Creates the window and loads the page. If `mayClose` returns true, the window closes normally. Otherwise a window in kiosk mode refuses
 * to close, and closing any other window kills the process at once, which lets the demo simulate a power cut.
 */
function createKioskWindow({ folder, title, kioskMode }: WindowSpec, mayClose: () => boolean): AppWindow {
  const tile = readNumberSwitch('window-tile');
  const { width, height } = fitToScreen(DEFAULT_SIZE);
  const options = {
    width: readNumberSwitch('window-width') ?? width,
    height: readNumberSwitch('window-height') ?? height,
    ...(tile === undefined ? MIN_WINDOW_SIZE : MIN_TILE_SIZE),
    title,
  };
  const { window, zoom } = createAppWindow(options, tile === undefined ? computeZoomFactor : computeTileZoomFactor);
  if (tile !== undefined) keepTiled(window, tile, getWorkArea(), path.dirname(folder));
  window.on('page-title-updated', (event) => event.preventDefault());
  window.on('close', (event) => {
    if (mayClose()) return;
    if (kioskMode) event.preventDefault();
    else process.kill(process.pid, 'SIGKILL');
  });
  keepPageLoaded(window, PAGE_URL, log);
  return { window, zoom };
}

/** Limits a window's size to the screen. A Wayland compositor would let a larger window overflow. */
export function fitToScreen({ width, height }: Record<'width' | 'height', number>): Record<'width' | 'height', number> {
  const screen = getWorkArea();
  return { width: Math.min(width, screen.width), height: Math.min(height, screen.height) };
}

/** Creates a window for one of the app's pages. The window stays hidden until the page is ready, and zooms the page to fit. */
export function createAppWindow(options: BrowserWindowConstructorOptions, computeZoom = computeZoomFactor): AppWindow {
  const window = new BrowserWindow({
    ...options,
    show: false,
    autoHideMenuBar: true,
    backgroundColor: '#10231b',
    webPreferences: { ...PAGE_PREFERENCES, preload: resolveBuildPath('preload', 'index.cjs') },
  });
  let textSize = 100;
  const computeZoomAt = (size: number) => computeZoom(window.getContentBounds(), size, getDisplay(window.getContentBounds()));
  const updateZoom = () => {
    // A minimised window has no size on Windows.
    if (!window.isDestroyed() && !window.isMinimized()) window.webContents.setZoomFactor(computeZoomAt(textSize));
  };
  let isShown = false;
  const show = () => {
    if (isShown || window.isDestroyed()) return;
    isShown = true;
    window.show();
    // Zoom only a window that is shown, or it may never be painted (Electron issue 51972).
    updateZoom();
    // Defer the update, because on Linux the content still has its old size while `resize` is being handled.
    window.on('resize', () => setImmediate(updateZoom));
  };
  // On Wayland, `ready-to-show` may not fire until the window is shown (Electron issue 48859), so it must not be the only trigger.
  window.once('ready-to-show', show);
  // The zoom factor belongs to the page's origin, so one that was set before the page had loaded is lost.
  window.webContents.on('did-finish-load', () => (isShown ? updateZoom() : show()));
  setTimeout(show, SHOW_TIMEOUT_MS).unref();
  const setTextSize = (size: number) => {
    textSize = size;
    if (isShown) updateZoom();
  };
  return { window, zoom: { setTextSize, listTextSizes: () => listTextSizes(computeZoomAt) } };
}

function readNumberSwitch(name: string): number | undefined {
  const value = readSwitch(name);
  return /^-?\d+$/.test(value) ? Number(value) : undefined;
}
