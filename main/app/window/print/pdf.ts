import type { BrowserWindow, WebContents } from 'electron';
import type { SheetFormat } from '../../../../shared/domain/paper';
import { appError } from '../../../../shared/i18n/messages';
import type { DocumentRenderer } from '../../../io/printing';
import { withTimeout } from '../../../lib/timeout';
import { log } from '../../kiosk/failStop';
import { attachDevTools, type HiddenPage } from './hiddenPage';
import { buildDocumentHtml, buildPagesHtml } from './pageHtml';

const MM_PER_INCH = 25.4;
const BASE_TIMEOUT_MS = 5_000;
const TIMEOUT_PER_PAGE_MS = 200;
const WINDOW_PDF_TIMEOUT_MS = 15_000;
const SHEET_NAMES = { a4: 'A4', letter: 'Letter' } as const;

/** Returns a function that renders pages as a PDF in a hidden page. It rejects with an AppError if two attempts fail or time out. */
export function createPdfRenderer(page: HiddenPage): DocumentRenderer {
  return (pages, size) => {
    const render = async (contents: WebContents) => {
      await setDocument(contents, buildDocumentHtml(buildPagesHtml(pages, size)));
      return contents.printToPDF({
        pageSize: { width: size.widthMm / MM_PER_INCH, height: size.heightMm / MM_PER_INCH },
        margins: { top: 0, bottom: 0, left: 0, right: 0 },
        printBackground: true,
      });
    };
    return page.runWithRetry(render, BASE_TIMEOUT_MS + TIMEOUT_PER_PAGE_MS * pages.length).catch(throwPdfFailed);
  };
}

/**
 * Makes a PDF of what a window shows. The page's print style decides what is printed.
 * @throws AppError if that fails or times out
 */
export async function printWindowToPdf(window: BrowserWindow, sheet: SheetFormat): Promise<Uint8Array> {
  // Make the background white for the print, because the window's own colour would fill the PDF's margins.
  const colour = window.getBackgroundColor();
  window.setBackgroundColor('#ffffff');
  return withTimeout(
    window.webContents.printToPDF({ pageSize: SHEET_NAMES[sheet], printBackground: true }),
    WINDOW_PDF_TIMEOUT_MS,
    'the page',
  )
    .catch(throwPdfFailed)
    .finally(() => window.setBackgroundColor(colour));
}

function throwPdfFailed(error: Error): never {
  log(`a PDF could not be made: ${error.message}`);
  throw appError('pdf_failed');
}

/**
 * Replaces the page's document through the DevTools protocol. Loading a URL would start a new process each time, which takes twice as long
 * as the print itself, and a script can't do the job because the page has JavaScript disabled.
 */
async function setDocument(contents: WebContents, html: string): Promise<void> {
  const devTools = await attachDevTools(contents);
  const { frameTree } = (await devTools.sendCommand('Page.getFrameTree')) as {
    readonly frameTree: { readonly frame: { readonly id: string } };
  };
  await devTools.sendCommand('Page.setDocumentContent', { frameId: frameTree.frame.id, html });
}
