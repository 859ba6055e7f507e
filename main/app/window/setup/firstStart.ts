import { ReceiptSpooler } from '../../../io/printing';
import { assistantFolder } from '../../../io/site/folders';
import { createRouter } from '../../routes/router';
import { app, dialog } from '../electron';
import { IpcServer } from '../ipc/server';
import { ASSISTANT_URL } from '../pages';
import { keepPageLoaded } from '../pageWatchdog';
import { createBitmapRenderer, encodeBand } from '../print/bitmap';
import { HiddenPage } from '../print/hiddenPage';
import { createPdfRenderer } from '../print/pdf';
import { createSystemDriver } from '../print/printing';
import { SystemSpooler } from '../print/systemSpooler';
import { lockProfile } from '../profile';
import { setupSession } from '../protocol';
import { createAppWindow, fitToScreen } from '../window';
import { type AssistantDeps, createAssistantRoutes } from './assistantRoutes';

const WINDOW_SIZE = { width: 1024, height: 720 };

/** Shows the setup assistant in its own window. Resolves with false if the user closes the window before finishing. */
export async function runAssistant(log: (line: string) => void, startOver?: AssistantDeps['startOver']): Promise<boolean> {
  if (!lockProfile(assistantFolder())) return false;
  await app.whenReady();
  setupSession();
  // Don't quit between closing this window and opening the kiosk's.
  app.on('window-all-closed', () => undefined);
  const { window } = createAppWindow({ ...fitToScreen(WINDOW_SIZE), title: 'Quorum Kiosk' });
  window.setMenu(null);
  const printPage = new HiddenPage();
  const renderPdf = createPdfRenderer(printPage);
  // `save` does nothing, because there is no data folder yet. The printers are saved later, when the site is installed.
  const spooler = new ReceiptSpooler({ printers: [], jobs: [], save: async () => {}, encodeBand });
  return new Promise((resolve) => {
    const routes = createAssistantRoutes({
      drivers: {
        system: createSystemDriver(renderPdf, new SystemSpooler(new HiddenPage(), new HiddenPage())),
        receipt: { spooler, render: createBitmapRenderer(printPage) },
        renderPdf,
      },
      documentsFolder: () => app.getPath('documents'),
      chooseFolder: async () => (await dialog.showOpenDialog(window, { properties: ['openDirectory'] })).filePaths[0],
      startOver,
      onFinish() {
        // Disconnect from the receipt printers. Each accepts only one connection at a time, and the kiosk is about to open its own.
        spooler.stop();
        resolve(true);
        // Close the window only after the response has been sent to the page.
        setImmediate(() => window.destroy());
      },
      log,
    });
    new IpcServer(window).serve(createRouter(routes, () => ({ state: 'signed_out', clerk: null }), log));
    // If the assistant has finished, the promise is already resolved and this has no effect.
    window.on('closed', () => resolve(false));
    keepPageLoaded(window, ASSISTANT_URL, log);
  });
}
