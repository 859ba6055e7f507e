import { type LocalizedMessage, toEnglish } from '../../shared/i18n/messages';
import { attachLogFile, log } from '../kiosk/failStop';
import { LogFile } from '../status/logFile';
import { app } from './electron';
import type { KioskWindow } from './window';

/** The time between two attempts to start a kiosk. */
const RETRY_MS = 5_000;

/** Shows and logs why the kiosk could not start. Resolves when it is time to try again. */
export async function showStartFailure(opened: KioskWindow, why: LocalizedMessage): Promise<void> {
  const { window, ipc, folder } = opened;
  const message = toEnglish(why);
  if (message !== opened.failure) {
    attachLogFile(new LogFile(folder));
    log(`the kiosk can't start; trying again every ${RETRY_MS / 1_000} s: ${message}`);
  }
  ipc.serve(async () => ({ ok: false, error: why }));
  if (opened.failure === null) {
    // The page may already show a kiosk.
    window.webContents.reload();
    window.once('closed', () => {
      if (opened.failure !== null) app.exit(0);
    });
  }
  opened.failure = message;
  opened.mayClose = true;
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
}

/** Replaces the error message, if there is one, with the kiosk's page. Call it when the kiosk has started. */
export function clearStartFailure(opened: KioskWindow): void {
  if (opened.failure === null) return;
  opened.failure = null;
  opened.mayClose = false;
  opened.window.webContents.reload();
}
