import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { renderSVG } from 'uqr';
import { z } from 'zod';
import { type AssistantState, type DecryptedFileInfo, installChoicesSchema, PROVISIONING_MAX_LENGTH } from '../../../shared/api/assistant';
import type { KioskId } from '../../../shared/ballot';
import type { SiteFile } from '../../../shared/domain/site';
import { AppError, appError } from '../../../shared/i18n/messages';
import { createRouter, route } from '../../requests/routes';
import { homeFolder } from '../../site/folders';
import { type Installation, install, loadPackagedSite, openProvisioningForApp } from '../../site/installation';
import { PROVISIONING_EXTENSION, type Provisioning } from '../../site/provisioning';
import { withTimeout } from '../../timeout';
import { app, BrowserWindow, dialog } from '../electron';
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
import { findProvisioningFiles, MEDIA_TIMEOUT_MS, parseFoundFile } from './media';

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
  const site = await loadPackagedSite();
  return new Promise((resolve) => {
    new IpcServer(window).serve(createRouter(assistantRoutes(window, site, resolve), () => ({ state: 'signed_out', clerk: null }), log));
    // If the assistant has finished, the promise is already resolved and this has no effect.
    window.on('closed', () => resolve(null));
    keepPageLoaded(window, ASSISTANT_URL, log);
  });
}

/**
 * The routes of the assistant's window. Anyone may call them, because this machine has no clerks yet. The only protection is the code that
 * unlocks the provisioning file.
 */
function assistantRoutes(window: BrowserWindow, site: SiteFile | null, onFinish: (result: AssistantResult) => void) {
  const fileTextSchema = z.string().max(PROVISIONING_MAX_LENGTH);
  const { spooler, document } = createSystemPrinting(createPdfPrinter(), new SystemSpooler(new HiddenPage(), new HiddenPage()));
  let openedFile: Provisioning | null = null;
  return {
    state: route(
      'anyone',
      z.void(),
      async (): Promise<AssistantState> => ({
        site: site === null ? null : { id: site.site, place: site.place, kiosks: site.kiosks.map(({ id, name }) => ({ id, name })) },
        found: await findProvisioningFiles(),
        printers: (await spooler.printers()) ?? [],
      }),
    ),
    read: route('anyone', fileTextSchema, parseFoundFile),
    choose: route('anyone', z.void(), async () => {
      const filters = [{ name: 'Quorum Kiosk', extensions: [PROVISIONING_EXTENSION.slice(1)] }];
      const { filePaths } = await dialog.showOpenDialog(window, { properties: ['openFile'], filters });
      const [file] = filePaths;
      if (file === undefined) return null;
      const text = await withTimeout(readFile(file, 'utf8'), MEDIA_TIMEOUT_MS, `reading ${file}`);
      return parseFoundFile(text.slice(0, PROVISIONING_MAX_LENGTH + 1));
    }),
    open: route(
      'anyone',
      z.strictObject({ text: fileTextSchema, code: z.string().max(200) }),
      async ({ text, code }): Promise<DecryptedFileInfo> => {
        openedFile = null;
        const provisioning = await openProvisioningForApp(text, code, site);
        if (!provisioning.ok) throw new AppError(provisioning.said);
        const { site: openedSite, kiosk } = provisioning.value;
        openedFile = provisioning.value;
        return {
          site: openedSite.site,
          place: openedSite.place,
          kiosk,
          name: openedSite.kiosks.find(({ id }) => id === kiosk)?.name ?? '',
        };
      },
    ),
    testPrint: route('anyone', z.string().min(1).max(200), async (printer) => {
      if (openedFile === null) throw appError('file_first');
      const page = await document([testPage(openedFile.kiosk, openedFile.site.site)], TEST_PAGE_SIZE);
      const result = await spooler.submit({
        name: `quorum-kiosk-test-${process.pid}-${Date.now()}`,
        printer,
        paper: 'ticket',
        document: page,
      });
      if (result.kind !== 'taken') throw appError('page_not_taken', printer, result.kind === 'refused' ? result.detail : '');
    }),
    finish: route('anyone', installChoicesSchema, async ({ printer, ...choices }) => {
      if (openedFile === null) throw appError('file_first');
      const result = await install(openedFile, choices);
      if (!result.ok) throw new AppError(result.said);
      onFinish({ installation: result.value, printer });
      // Close the window only after the response has been sent to the page.
      setImmediate(() => window.destroy());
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
