import type { BrowserWindow, WebContents } from 'electron';
import type { Sheet } from '../../../shared/domain/paper';
import { appError } from '../../../shared/i18n/messages';
import { log } from '../../kiosk/failStop';
import type { DocumentRenderer } from '../../printing';
import { withTimeout } from '../../timeout';
import { attachDevTools, HiddenPage } from './hiddenPage';
import { buildDocumentHtml, buildPagesHtml } from './pageHtml';

const MM_PER_INCH = 25.4;
const BASE_TIMEOUT_MS = 5_000;
const TIMEOUT_PER_PAGE_MS = 200;
/** The second attempt to print gets this many times the timeout of the first, in case the machine is merely slow. */
const RETRY_FACTOR = 4;
const WINDOW_PDF_TIMEOUT_MS = 15_000;
const SHEET_NAMES = { a4: 'A4', letter: 'Letter' } as const;

/**
 * Returns a function that prints to PDF in a hidden page, one job at a time. If the page crashes or hangs, the function retries once in a
 * new page, and throws an AppError if that fails too. A retry can't print a ticket twice, because only the returned PDF goes to a printer.
 * @param page the page to print in. Pass one in order to call its `warmUp` method when a print is likely.
 */
export function createPdfRenderer(page: HiddenPage = new HiddenPage()): DocumentRenderer {
  return (pages, size) => {
    const render = async (contents: WebContents) => {
      await setDocument(contents, buildDocumentHtml(buildPagesHtml(pages, size)));
      return contents.printToPDF({
        pageSize: { width: size.widthMm / MM_PER_INCH, height: size.heightMm / MM_PER_INCH },
        margins: { top: 0, bottom: 0, left: 0, right: 0 },
        printBackground: true,
      });
    };
    const timeoutMs = BASE_TIMEOUT_MS + TIMEOUT_PER_PAGE_MS * pages.length;
    return page
      .use(render, timeoutMs)
      .catch(() => page.use(render, RETRY_FACTOR * timeoutMs))
      .catch(throwPdfFailed);
  };
}

/**
 * Makes a PDF of what a window shows. The page's print style decides what is printed.
 * @throws AppError if that fails or times out
 */
export async function printWindowToPdf(window: BrowserWindow, sheet: Sheet): Promise<Uint8Array> {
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
