import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { type AssistantState, installChoicesSchema, type OpenedFile, PROVISIONING_MAX_LENGTH } from '../../../shared/api/assistant';
import type { SiteFile } from '../../../shared/domain/site';
import { AppError, appError } from '../../../shared/i18n/messages';
import { withTimeout } from '../../../shared/timeout';
import { createRouter, route } from '../../requests/router';
import { homeFolder } from '../../site/folders';
import { type Installation, install, openOwn, packedSite } from '../../site/installation';
import { PROVISIONING_EXTENSION, type Provisioning } from '../../site/provisioning';
import { built } from '../built';
import { app, BrowserWindow, dialog } from '../electron';
import { IpcServer } from '../ipc/server';
import { ASSISTANT_URL } from '../pages';
import { keepPageLoaded } from '../pageWatchdog';
import { HiddenPage } from '../print/hiddenPage';
import { createPdfPrinter } from '../print/pdf';
import { systemPrinting } from '../print/printing';
import { SystemSpooler } from '../print/systemSpooler';
import { testPage } from '../print/testPage';
import { claimProfile } from '../profile';
import { setupSession } from '../protocol';
import { PAGE_PREFERENCES } from '../security';
import { findProvisioningFiles, parseFoundFile, MEDIA_MS } from './media';

const WINDOW_SIZE = { width: 1024, height: 720 };
const TEST_PAGE = { widthMm: 80, heightMm: 127 };

/** The assistant's result: the installation, and the chosen printer. */
export interface FirstStart {
  readonly installation: Installation;
  readonly printer: string | null;
}

export type AssistantRoutes = ReturnType<typeof assistantRoutes>;

/** Asks in its own window how to set up this machine. Null if the window was closed and nothing was set up. */
export async function runAssistant(log: (line: string) => void): Promise<FirstStart | null> {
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
    webPreferences: { ...PAGE_PREFERENCES, preload: built('preload', 'index.cjs') },
  });
  window.setMenu(null);
  window.once('ready-to-show', () => window.show());
  const site = await packedSite();
  return new Promise((resolve) => {
    new IpcServer(window).serve(createRouter(assistantRoutes(window, site, resolve), () => ({ state: 'signed_out', clerk: null }), log));
    // Has no effect if the assistant has finished.
    window.on('closed', () => resolve(null));
    keepPageLoaded(window, ASSISTANT_URL, log);
  });
}

/** The route table of the assistant's window. This machine has no clerks yet, so the code of the file is the only protection. */
function assistantRoutes(window: BrowserWindow, site: SiteFile | null, done: (result: FirstStart) => void) {
  const fileText = z.string().max(PROVISIONING_MAX_LENGTH);
  const { spooler, document } = systemPrinting(createPdfPrinter(), new SystemSpooler(new HiddenPage(), new HiddenPage()));
  let opened: Provisioning | null = null;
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
    read: route('anyone', fileText, parseFoundFile),
    choose: route('anyone', z.void(), async () => {
      const filters = [{ name: 'Quorum Kiosk', extensions: [PROVISIONING_EXTENSION.slice(1)] }];
      const { filePaths } = await dialog.showOpenDialog(window, { properties: ['openFile'], filters });
      const [file] = filePaths;
      if (file === undefined) return null;
      const text = await withTimeout(readFile(file, 'utf8'), MEDIA_MS, `reading ${file}`);
      return parseFoundFile(text.slice(0, PROVISIONING_MAX_LENGTH + 1));
    }),
    open: route('anyone', z.strictObject({ text: fileText, code: z.string().max(200) }), async ({ text, code }): Promise<OpenedFile> => {
      opened = null;
      const provisioning = await openOwn(text, code, site);
      if (!provisioning.ok) throw new AppError(provisioning.said);
      const { site: own, kiosk } = provisioning.value;
      opened = provisioning.value;
      return { site: own.site, place: own.place, kiosk, name: own.kiosks.find(({ id }) => id === kiosk)?.name ?? '' };
    }),
    testPrint: route('anyone', z.string().min(1).max(200), async (printer) => {
      if (opened === null) throw appError('file_first');
      const page = await document([testPage(opened.kiosk, opened.site.site)], TEST_PAGE);
      const submitted = await spooler.submit({
        name: `quorum-kiosk-test-${process.pid}-${Date.now()}`,
        printer,
        paper: 'ticket',
        document: page,
      });
      if (submitted.kind !== 'taken') throw appError('page_not_taken', printer, submitted.kind === 'refused' ? submitted.detail : '');
    }),
    finish: route('anyone', installChoicesSchema, async ({ printer, ...choices }) => {
      if (opened === null) throw appError('file_first');
      const installed = await install(opened, choices);
      if (!installed.ok) throw new AppError(installed.said);
      done({ installation: installed.value, printer });
      // Send the answer first.
      setImmediate(() => window.destroy());
    }),
  };
}
