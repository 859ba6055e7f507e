import type { Failure } from '../../io/site/load';
import { LogFile } from '../../service/status/logFile';
import { attachLogFile, log } from '../kiosk/failStop';
import { quitOnRequest } from './exit';
import { type KioskWindow, relaunch } from './window';

const RETRY_MS = 5_000;

/** Shows and logs why the kiosk could not start. Resolves when it is time to try again. */
export async function showStartFailure(kioskWindow: KioskWindow, { message, said: reason }: Failure, isInstalled: boolean): Promise<void> {
  const { window, ipc, folder } = kioskWindow;
  if (message !== kioskWindow.failure) {
    attachLogFile(new LogFile(folder));
    log(`the kiosk can't start; trying again every ${RETRY_MS / 1_000} s: ${message}`);
  }
  if (isInstalled) ipc.serve((await import('./setup/failureRoutes')).createFailureRouter(reason, relaunch));
  else ipc.serve(async () => ({ ok: false, error: reason }));
  if (kioskWindow.failure === null) {
    // The page may already be showing the kiosk's screen, so reload it to show the error.
    window.webContents.reload();
    // *Close* is this screen's *Exit*: there is no other way out of full screen.
    window.once('closed', () => {
      if (kioskWindow.failure !== null) quitOnRequest();
    });
  }
  kioskWindow.failure = message;
  kioskWindow.mayClose = true;
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
}

/** Replaces the error message, if there is one, with the kiosk's page. Call it when the kiosk has started. */
export function clearStartFailure(kioskWindow: KioskWindow): void {
  if (kioskWindow.failure === null) return;
  kioskWindow.failure = null;
  kioskWindow.mayClose = false;
  kioskWindow.window.webContents.reload();
}
