import { type LocalizedMessage, toEnglish } from '../../shared/i18n/messages';
import { keepLog, log } from '../kiosk/failStop';
import { LogFile } from '../status/logFile';
import { app } from './electron';
import type { KioskWindow } from './firstWindow';

/** Time until a kiosk that could not start is tried again. */
const TRY_AGAIN_MS = 5_000;

/** Shows and logs why the kiosk could not start. Resolves when it is time to try again. */
export async function showStartFailure(first: KioskWindow, why: LocalizedMessage): Promise<void> {
  const { window, ipc, folder } = first;
  const message = toEnglish(why);
  if (message !== first.failure) {
    keepLog(new LogFile(folder));
    log(`the kiosk can't start; trying again every ${TRY_AGAIN_MS / 1_000} s: ${message}`);
  }
  ipc.serve(async () => ({ ok: false, error: why }));
  if (first.failure === null) {
    // The page may already show a kiosk.
    window.webContents.reload();
    window.once('closed', () => {
      if (first.failure !== null) app.exit(0);
    });
  }
  first.failure = message;
  first.mayClose = true;
  await new Promise((resolve) => setTimeout(resolve, TRY_AGAIN_MS));
}

/** The kiosk has started after all. */
export function clearStartFailure(first: KioskWindow): void {
  if (first.failure === null) return;
  first.failure = null;
  first.mayClose = false;
  first.window.webContents.reload();
}
