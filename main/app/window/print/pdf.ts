import type { BrowserWindow, WebContents } from 'electron';
import { MM_PER_INCH, type ReportPages } from '../../../../shared/domain/sales/paper';
import { appError } from '../../../../shared/i18n/messages';
import type { DocumentRenderer } from '../../../io/printing';
import { withTimeout } from '../../../lib/timeout';
import { escapeXml } from '../../../lib/xml';
import { log } from '../../kiosk/failStop';
import { attachDevTools } from './devTools';
import type { HiddenPage } from './hiddenPage';
import { buildDocumentHtml, buildPagesHtml } from './pageHtml';

const BASE_TIMEOUT_MS = 5_000;
const TIMEOUT_PER_PAGE_MS = 200;
const WINDOW_PDF_TIMEOUT_MS = 15_000;
/** The left one leaves room for a hole punch, and the top one for a heading of two lines. */
const REPORT_MARGINS_INCHES = { top: 0.8, bottom: 0.7, left: 0.8, right: 0.5 };
const SHEET_NAMES = { a4: 'A4', letter: 'Letter' } as const;

/** Returns a function that renders pages as a PDF in a hidden page. It rejects with an AppError if two attempts fail or time out. */
export function createPdfRenderer(page: Pick<HiddenPage, 'runWithRetry'>): DocumentRenderer {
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
 * Makes a PDF of a window's page, with a heading and a number on each sheet. The page's print style decides what is printed.
 * @throws AppError if that fails or times out
 */
export async function printWindowToPdf(window: BrowserWindow, { sheet, heading, pageOf }: ReportPages): Promise<Uint8Array> {
  // Make the background white for the print, because the window's own colour would fill the PDF's margins.
  const colour = window.getBackgroundColor();
  window.setBackgroundColor('#ffffff');
  const pageNumber = `<span class="pageNumber"></span> ${pageOf} <span class="totalPages"></span>`;
  const pdf = window.webContents.printToPDF({
    pageSize: SHEET_NAMES[sheet],
    margins: REPORT_MARGINS_INCHES,
    displayHeaderFooter: true,
    headerTemplate: toMarginHtml(escapeXml(heading), 'left'),
    footerTemplate: toMarginHtml(pageNumber, 'right'),
  });
  return withTimeout(pdf, WINDOW_PDF_TIMEOUT_MS, 'the page')
    .catch(throwPdfFailed)
    .finally(() => window.setBackgroundColor(colour));
}

/** The margins can't use the page's styles or fonts. Their size of type is that of `renderer/ui/paper.css`. */
function toMarginHtml(html: string, side: 'left' | 'right'): string {
  const { left, right } = REPORT_MARGINS_INCHES;
  return `<div style="flex:1;margin:0.15in ${right}in 0.15in ${left}in;font:9pt Arial,sans-serif;text-align:${side}">${html}</div>`;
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
