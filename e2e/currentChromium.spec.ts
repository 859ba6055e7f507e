import { writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { BrowserWindow, PrintToPDFOptions, WebContents } from 'electron';
import { createBitmapRenderer } from '../main/app/window/print/bitmap';
import type { HiddenPage } from '../main/app/window/print/hiddenPage';
import { createPdfRenderer, printWindowToPdf } from '../main/app/window/print/pdf';
import { type DocumentRenderer, type PageDeps, renderJob } from '../main/io/printing';
import { makeJob, makeSale } from '../main/io/printing/testing/job';
import { drawPiece, readCodes } from '../main/io/printing/testing/receiptPrinter';
import type { PrintJob } from '../shared/api/printing';
import { MM_PER_INCH, type PageSize, type SheetFormat, toBitmapSize } from '../shared/domain/sales/paper';
import { expect, test } from './harness/cluster';
import { execOutput } from './harness/process';
import { execute } from './helpers/api';
import { goToScreen, openSoloKiosk, press } from './helpers/clerk';
import { readPrintedTickets, readText, scanCodes, whyNoPdfTools } from './helpers/paper';

/** Runs the code that renders PDFs and bitmaps in a current Chromium. The other tests run it in Electron, which may be the old one. */

test.use({ site: ['--event', 'match=100:1200'] });
test.skip(whyNoPdfTools() !== null, whyNoPdfTools() ?? '');

const toCode = (number: number) => `QK3${number}`.padEnd(135, 'A7');
const DEPS: PageDeps = {
  site: { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US' },
  encodeTicket: ({ number }) => toCode(number),
  clerks: [],
  language: 'en',
};
const POINTS_PER_MM = 72 / MM_PER_INCH;

/** Stands in for Electron's `WebContents`. Its `printToPDF` is Chromium's, with other names for the options. */
async function toContents(page: Page): Promise<WebContents> {
  const session = await page.context().newCDPSession(page);
  const printToPDF = async ({ pageSize, margins, ...options }: PrintToPDFOptions) => {
    const { width, height } = typeof pageSize === 'object' ? pageSize : { width: 8.5, height: 11 };
    const { top = 0, bottom = 0, left = 0, right = 0 } = margins!;
    const sides = { marginTop: top, marginBottom: bottom, marginLeft: left, marginRight: right };
    const { data } = await session.send('Page.printToPDF', { ...options, ...sides, paperWidth: width, paperHeight: height });
    return Buffer.from(data, 'base64');
  };
  return { debugger: { isAttached: () => true, sendCommand: session.send.bind(session) }, printToPDF } as unknown as WebContents;
}

async function save(name: string, bytes: Uint8Array): Promise<string> {
  const file = test.info().outputPath(name);
  await writeFile(file, bytes);
  return file;
}

async function expectPages(pdf: string, count: number, { widthMm, heightMm }: PageSize): Promise<void> {
  const [, pages, width, height] = /^Pages:\s+(\d+).*^Page size:\s+([\d.]+) x ([\d.]+)/ms
    .exec(await execOutput('pdfinfo', pdf))!
    .map(Number);
  expect(pages, pdf).toBe(count);
  expect(Math.max(Math.abs(width! / POINTS_PER_MM - widthMm), Math.abs(height! / POINTS_PER_MM - heightMm)), pdf).toBeLessThan(0.5);
}

test('tickets and receipts are whole on each paper, as PDF and as bitmap, and their codes can be scanned', async ({ browser }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const contents = await toContents(await context.newPage());
  const page: Pick<HiddenPage, 'runWithRetry'> = { runWithRetry: (work) => work(contents) };
  const print = (render: DocumentRenderer, numbers: number[], job: Partial<PrintJob>, sheet?: SheetFormat) => {
    const tickets = numbers.map((number) => ({ event: 'match', number, copy: 0 }));
    return renderJob({ ...makeJob(1), tickets, ...job }, makeSale([1, 2, 3, 4, 5]), DEPS, render, sheet);
  };
  for (const [paper, sheet, numbers] of [
    ['roll80', undefined, [1, 2]],
    ['roll58', undefined, [1, 2]],
    ['sheet', 'a4', [1, 2, 3, 4, 5]],
    ['sheet', 'letter', [1, 2, 3, 4, 5]],
  ] as const) {
    const name = sheet ?? paper;
    const tickets = await print(createPdfRenderer(page), [...numbers], { paper }, sheet);
    const pdf = await save(`tickets-${name}.pdf`, tickets.document);
    await expectPages(pdf, 2, tickets.size);
    expect((await scanCodes(pdf)).toSorted(), name).toEqual(numbers.map(toCode));
    const receipt = await print(createPdfRenderer(page), [], { paper, kind: 'receipt', copy: 0 }, sheet);
    const receiptPdf = await save(`receipt-${name}.pdf`, receipt.document);
    await expectPages(receiptPdf, 1, receipt.size);
    expect(await readText(receiptPdf)).toMatch(/RECEIPT.*Total/s);
    if (paper === 'sheet') continue;
    expect(await readPrintedTickets([pdf])).toMatchObject([{ number: 1 }, { number: 2 }]);
    // As in a kiosk, the bitmap is drawn in the page that has made the PDFs.
    const { document, size } = await print(createBitmapRenderer(page), [1], { paper });
    const { width, height } = toBitmapSize(size);
    expect(document).toHaveLength((width * height) / 8);
    const rows = Array.from({ length: height }, (_, row) => Buffer.from(document.subarray((row * width) / 8, ((row + 1) * width) / 8)));
    await save(`bitmap-${name}.png`, drawPiece({ rows }));
    expect(readCodes({ rows })).toEqual([toCode(1)]);
  }
  await context.close();
});

test("a report's PDF has its figures, its heading and its page numbers, and nothing of the window", async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await execute(page, { op: 'buy', items: [{ n: 2 }] });
  await goToScreen(page, 'Reports');
  await expect(page.getByTestId('report').locator('canvas')).toBeVisible();
  // The page stays laid out for paper until its call is answered, which this one never is.
  await page.evaluate(() => {
    const { call } = window.kiosk;
    const hold = () => new Promise(() => document.body.setAttribute('data-exporting', ''));
    Object.assign(window.kiosk, {
      call: (...args: Parameters<typeof call>) => (args[0] === 'exportPdf' ? hold() : call(...args)),
    });
  });
  await press(page, 'PDF');
  await expect(page.locator('body')).toHaveAttribute('data-exporting');
  const browserWindow = {
    webContents: await toContents(page),
    getBackgroundColor() {},
    setBackgroundColor() {},
  } as unknown as BrowserWindow;
  const text = await readText(
    await save('report.pdf', await printWindowToPdf(browserWindow, { sheet: 'letter', heading: 'Arena', pageOf: 'of' })),
  );
  expect(text).toMatch(/^\s*Arena\s+Sales report.+\$24\.00.+1 of \d/s);
  expect(text).not.toMatch(/Printing|CSV/);
});
