import path from 'node:path';
import { renderSVG } from 'uqr';
import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { appError } from '../../../shared/i18n/messages';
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
const TEST_PAGE_SIZE = { widthMm: 80, heightMm: 127 };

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
  const { spooler, document } = createSystemPrinting(createPdfPrinter(), new SystemSpooler(new HiddenPage(), new HiddenPage()));
  return {
    testPrint: route('anyone', z.string().min(1).max(200), async (printer) => {
      const page = await document([testPage(1, '')], TEST_PAGE_SIZE);
      const result = await spooler.submit({
        name: `quorum-kiosk-test-${process.pid}-${Date.now()}`,
        printer,
        paper: 'ticket',
        document: page,
      });
      if (result.kind !== 'taken') throw appError('page_not_taken', printer, result.kind === 'refused' ? result.detail : '');
    }),
  };
}

/**
 * Returns an SVG test page that is the size of a ticket but can't be mistaken for one. Its border shows whether the printer cuts off the
 * margins, and its QR code can be used to test a scanner.
 */
function testPage(kiosk: KioskId, site: string): string {
  const escapedSite = site.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
  const qrSvg = renderSVG(`quorum-kiosk test ${site} kiosk ${kiosk}`).replace('<svg ', '<svg x="20" y="52" width="40" height="40" ');
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 80 127" font-family="sans-serif" text-anchor="middle"><rect x="3" y="3" width="74" height="121" fill="none" stroke="#000" stroke-width="0.6"/><text x="40" y="20" font-size="8" font-weight="bold">TEST</text><text x="40" y="32" font-size="5">${escapedSite}</text><text x="40" y="42" font-size="5">kiosk ${kiosk}</text>${qrSvg}<text x="40" y="108" font-size="4">The frame is whole: nothing is cut off.</text></svg>`;
}
