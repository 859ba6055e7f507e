import path from 'node:path';
import type { BrowserWindow } from 'electron';
import { endLog, log } from '../kiosk/failStop';
import { app, Menu } from './electron';
import type { WindowSpec } from './windowSpec';
import { IpcServer } from './ipc/server';
import { lockToCounter } from './kioskMode';
import { claimProfile } from './profile';
import { setupSession } from './protocol';
import { handOverToSystemd, isSupervised } from './setup/supervisor';
import { createWindow } from './window';

/** The kiosk's window, opened before the kiosk runs. */
export interface KioskWindow {
  readonly window: BrowserWindow;
  /** The kiosk's data folder. */
  readonly folder: string;
  /** Holds the page's requests until the kiosk can answer them. */
  readonly ipc: IpcServer;
  /** Whether closing the window is allowed: no kiosk is running, or it is shutting down. */
  mayClose: boolean;
  /** Called on a signal to end. */
  stop: () => void;
  /** Why the kiosk could not start; null if it could. */
  failure: string | null;
}

/** Ends with a message on stderr. A dialog would wait for somebody at the screen and ignore signals meanwhile. */
export function exitWithError(message: string): void {
  process.stderr.write(`${message}\n`);
  endLog();
  app.exit(1);
}

/** Opens a kiosk's window. Null if it is already open or systemd takes over; then this process ends. */
export async function openWindow({ folder, title, locked }: WindowSpec): Promise<KioskWindow | null> {
  // Each kiosk has its own profile and lock.
  if (!claimProfile(path.join(folder, 'window'))) {
    exitWithError(`${title} is already open with the data folder ${folder}`);
    return null;
  }
  if (locked && !isSupervised()) {
    app.releaseSingleInstanceLock();
    const why = await handOverToSystemd();
    if (why === null) {
      app.exit(0);
      return null;
    }
    log(`this kiosk will not restart after a crash: ${why}`);
    app.requestSingleInstanceLock();
  }
  // Prevents Electron's default menu. A window that is locked to the counter gets no menu at all.
  Menu.setApplicationMenu(null);
  await app.whenReady();
  setupSession();
  const window = createWindow(title, () => first.mayClose, locked, log);
  const first: KioskWindow = { window, folder, ipc: new IpcServer(window), mayClose: false, stop: () => app.exit(0), failure: null };
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => first.stop());
  // Starting the kiosk again shows this window.
  app.on('second-instance', () => {
    if (window.isDestroyed()) return;
    if (window.isMinimized()) window.restore();
    window.focus();
  });
  if (locked) lockToCounter(window, () => first.mayClose);
  return first;
}
