import path from 'node:path';
import { z } from 'zod';
import { drawTestPage, printPage } from '../../printing';
import { createRouter, route } from '../../requests/routes';
import { homeFolder } from '../../site/folders';
import type { Installation } from '../../site/installation';
import { app, BrowserWindow } from '../electron';
import { IpcServer } from '../ipc/server';
import { ASSISTANT_URL } from '../pages';
import { keepPageLoaded } from '../pageWatchdog';
import { HiddenPage } from '../print/hiddenPage';
import { createPdfPrinter } from '../print/pdf';
import { createSystemPrinting } from '../print/printing';
import { SystemSpooler } from '../print/systemSpooler';
import { claimProfile } from '../profile';
import { buildOutputPath, setupSession } from '../protocol';
import { PAGE_PREFERENCES } from '../security';

const WINDOW_SIZE = { width: 1024, height: 720 };

export interface AssistantResult {
  readonly installation: Installation;
  readonly printer: string | null;
}

export type AssistantRoutes = ReturnType<typeof assistantRoutes>;

/** Runs the setup assistant in its own window. Resolves with null if the user closes it before finishing. */
export async function runAssistant(log: (line: string) => void): Promise<AssistantResult | null> {
  if (!claimProfile(path.join(homeFolder(), 'assistant'))) return null;
  await app.whenReady();
  setupSession();
  // Don't quit between closing this window and opening the kiosk's.
  app.on('window-all-closed', () => undefined);
  const window = new BrowserWindow({
    ...WINDOW_SIZE,
    title: 'Quorum Kiosk',
    show: false,
    autoHideMenuBar: true,
    backgroundColor: '#10231b',
    webPreferences: { ...PAGE_PREFERENCES, preload: buildOutputPath('preload', 'index.cjs') },
  });
  window.setMenu(null);
  window.once('ready-to-show', () => window.show());
  return new Promise((resolve) => {
    new IpcServer(window).serve(createRouter(assistantRoutes(), () => ({ state: 'signed_out', clerk: null }), log));
    // If the assistant has finished, the promise is already resolved and this has no effect.
    window.on('closed', () => resolve(null));
    keepPageLoaded(window, ASSISTANT_URL, log);
  });
}

/** The routes of the assistant's window. Anyone may call them, because this machine has no clerks yet. */
function assistantRoutes() {
  const system = createSystemPrinting(createPdfPrinter(), new SystemSpooler(new HiddenPage(), new HiddenPage()));
  return {
    testPrint: route('anyone', z.string().min(1).max(200), async (printer) => {
      await printPage(drawTestPage('en'), { printer, paper: 'ticket' }, system);
    }),
  };
}
