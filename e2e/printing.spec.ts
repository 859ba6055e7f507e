import type { Locator, Page } from '@playwright/test';
import type { TestCupsServer } from '../main/io/printing/testing/cups';
import { PROFILES, ReceiptPrinter } from '../main/io/printing/testing/receiptPrinter';
import type { PageRequest } from '../shared/api/requests';
import { formatId } from '../shared/i18n/ticketText';
import { type Cluster, expect, NIGHTLY, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { call, execute } from './helpers/api';
import {
  button,
  enterPin,
  eventTile,
  goToScreen,
  openMessages,
  openSoloKiosk,
  press,
  printDialog,
  putInCart,
  resultPanel,
  selectSale,
  sell,
  setUpManager,
  signIn,
} from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { readPrintedTickets } from './helpers/paper';
import { readTickets } from './helpers/receiptPrinter';

/** Tests printing on an unreliable printer: the clerk's answers to failed jobs, the order of the listed jobs, and double taps. */

test.use({ site: ['--event', 'match=100:1200'] });

const printButton = (page: Page) => printDialog(page).getByRole('button', { name: 'Print', exact: true });

/** Opens a window, and waits until it has selected the system's own printer, as it does by default. */
async function openWithPrinter(soloSite: Cluster): Promise<Page> {
  const { page } = await openSoloKiosk(soloSite);
  await goToScreen(page, 'Printing');
  const frontPrinter = page.getByTestId('printer').filter({ hasText: 'The front printer' });
  await expect(frontPrinter.getByRole('button', { name: 'Selected' })).toBeVisible();
  await goToScreen(page, 'Sell');
  return page;
}

async function readPrinted(cups: TestCupsServer): Promise<readonly string[]> {
  return (await readPrintedTickets(await cups.printedPages()))
    .map(({ number, copy }) => `${number}${copy === 0 ? '' : ` COPY ${copy}`}`)
    .sort();
}

/** Waits until `n` print jobs have failed and await the clerk's decision. */
async function waitForFailedJobs(page: Page, n: number): Promise<void> {
  const countFailed = async () => (await call(page, 'printQueue')).jobs.filter(({ state }) => state === 'failed').length;
  await expect.poll(countFailed).toBe(n);
}

/** Returns the print counts and confirmations that the log has for a sale's tickets. */
async function readPrintState(page: Page, sale: string) {
  return (await call(page, 'sale', sale))?.items.map(({ printed, confirmed }) => ({ printed, confirmed }));
}

async function waitForSale(page: Page): Promise<string> {
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'sold');
  const { sale } = (await call(page, 'search', { limit: 1 })).sales[0]!;
  expect(sale).toMatch(/^\d+\.\d+$/);
  return sale;
}

test('a page that was printed although the printer reported an error: "Already printed" ends the job, and nothing is printed again', async ({
  soloSite,
  cups,
}) => {
  const page = await openWithPrinter(soloSite);
  const sellAndJam = async (n: number) => {
    await cups.setMode('cancel');
    await sell(page, n);
    const sale = await waitForSale(page);
    await printButton(page).click();
    await expect(printDialog(page).getByTestId('print-job')).toContainText('Check whether the page came out');
    await waitForFailedJobs(page, n);
    return sale;
  };
  // In the print dialog, the clerk decides about all failed pages with one tap.
  const firstSale = await sellAndJam(2);
  await printDialog(page).getByRole('button', { name: 'Already printed' }).click();
  await expect(printDialog(page)).toBeHidden();
  await expect.poll(() => readPrintState(page, firstSale)).toEqual([{ printed: [1, 1], confirmed: [true, true] }]);

  // The clerk can also decide about a failed page later. Every place asks the same, and has no other way to print it.
  const secondSale = await sellAndJam(1);
  const expectQuestion = async (place: Locator) => {
    await expect(place).toContainText('Ticket 3 · Printed or not?');
    await expect(place.getByRole('button', { name: /^(Print|Already|Refund)/ })).toHaveText(['Refund', 'Print a copy', 'Already printed']);
  };
  await expectQuestion(printDialog(page));
  await press(printDialog(page), 'Later');
  await expect(page.getByTestId('open-sales')).toContainText('Printed or not?');
  await expectQuestion(await openMessages(page));
  await press(page, 'Close');
  const details = await selectSale(page);
  await expectQuestion(details.getByTestId('print-row'));
  await press(details, 'Print');
  await expectQuestion(printDialog(page));
  await printDialog(page).getByRole('button', { name: 'Later' }).click();
  await goToScreen(page, 'Printing');
  const row = page.getByTestId('print-row').filter({ hasText: `Sale ${formatId(secondSale)}` });
  await expect(row).toHaveAttribute('data-state', 'failed');
  await expectQuestion(row);
  await row.getByRole('button', { name: 'Already printed' }).click();
  await expect(page.getByText('Needs attention')).toBeHidden();
  await expect.poll(() => readPrintState(page, secondSale)).toEqual([{ printed: [1], confirmed: [true] }]);

  // A sale whose page has failed can be refunded from its row.
  await goToScreen(page, 'Sell');
  const thirdSale = await sellAndJam(1);
  await press(printDialog(page), 'Later');
  await goToScreen(page, 'Printing');
  const failedJob = page.getByTestId('print-row').filter({ hasText: `Sale ${formatId(thirdSale)}` });
  await press(failedJob, 'Refund');
  await expect(page.getByRole('textbox', { name: 'Other reason' })).toHaveValue('not printed');
  await press(page, 'Refund the sale');
  await expect(failedJob).toHaveCount(0);
  await expect(page.getByTestId('open-sales')).toBeHidden();
  expect(await readPrinted(cups)).toEqual([]);
});

test(
  'the Printing screen lists questions first, then printers, jobs in progress, and finished jobs',
  NIGHTLY,
  async ({ soloSite, cups }) => {
    const page = await openWithPrinter(soloSite);
    const sellAndPrint = async (n: number, stage?: string) => {
      await sell(page, n);
      await printButton(page).click();
      if (stage !== undefined) {
        await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', stage);
        await page.keyboard.press('Escape');
      }
      await expect(printDialog(page)).toBeHidden();
    };
    await sellAndPrint(1);
    await sellAndPrint(2);
    await cups.setMode('filter');
    await sellAndPrint(3, 'needs_clerk');
    await waitForFailedJobs(page, 3);
    await expect(page.getByText('Printer fault: The front printer')).toBeVisible();
    await cups.setMode('paper');
    await sellAndPrint(4, 'in_progress');
    await goToScreen(page, 'Printing');
    await expect(page.getByTestId('printer').filter({ hasText: 'The front printer' })).toHaveAttribute('data-state', 'out_of_paper');
    const rows = page.locator('[data-testid=print-row], [data-testid=printer]');
    const readRows = () =>
      rows.evaluateAll((elements) =>
        elements.map((row) =>
          row.getAttribute('data-testid') === 'printer' ? 'printer' : (/Tickets? ([\d–-]+)/.exec(row.textContent ?? '')?.[1] ?? ''),
        ),
      );
    // The pages of an order share a row, so the clerk is asked once. Finished orders are listed newest first.
    await expect.poll(readRows).toEqual(['4-6', 'printer', 'printer', '7-10', '2-3', '1']);
    await cups.setMode('ok');
    // Only the pages with an unknown outcome remain.
    await expect(page.locator('[data-testid=print-row]:not([data-state=done])')).toHaveCount(1);
    expect(await readPrinted(cups)).toEqual(['1', '10', '2', '3', '7', '8', '9']);
  },
);

test('the print dialog prints once for a double tap, leaves out a refunded ticket, and remembers another printer', async ({
  soloSite,
  cups,
}) => {
  const page = await openWithPrinter(soloSite);
  /** Taps twice before the page can show the result of the first tap. */
  const doubleTap = async (target: Locator) => {
    await expect(target).toBeEnabled();
    await target.evaluate((element: HTMLButtonElement) => {
      for (const _ of [1, 2]) element.click();
    });
  };

  await test.step('a double tap sells once, prints once, and makes one copy; a ticket that was refunded meanwhile is not printed', async () => {
    await putInCart(page, 3);
    await doubleTap(page.locator('.sell-button'));
    const sale = await waitForSale(page);
    await expect(eventTile(page, 'match')).toContainText('97 of 100 left');
    await expect(printButton(page)).toBeEnabled();
    // Refund a ticket while the dialog is open, as another kiosk might.
    await execute(page, { op: 'void', sale, tickets: [{ number: 1 }] });
    await doubleTap(printButton(page));
    await expect(printDialog(page)).toBeHidden();
    expect(await readPrinted(cups)).toEqual(['2', '3']);
    await press(await selectSale(page), 'Print');
    await expect(printDialog(page)).toContainText('2 tickets · 1 refunded');
    await doubleTap(printButton(page));
    await expect.poll(() => readPrinted(cups)).toEqual(['2', '2 COPY 1', '3', '3 COPY 1']);
    await press(printDialog(page), 'Done');
    await goToScreen(page, 'Sell');
  });

  await test.step('the dialog asks for nothing, and remembers another printer and paper', async () => {
    const dialog = printDialog(page);
    const printAndClose = async () => {
      await printButton(page).click();
      await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
      await press(page, 'Done');
    };
    await sell(page, 1);
    await expect(dialog).toContainText('The front printer 80 mm roll');
    await expect(dialog.getByRole('combobox')).toHaveCount(0);
    await press(page, 'Choose another');
    await dialog.getByLabel('Printer').selectOption('PDF to a folder');
    await dialog.getByLabel('Paper').selectOption('roll58');
    await auditScreen(page, 'choosing');
    await printAndClose();
    await sell(page, 2);
    await expect(dialog).toContainText('PDF to a folder 58 mm roll');
    await expect(printButton(page)).toBeFocused();
    await auditScreen(page, 'remembered');
    await printButton(page).click();
    await expect(button(dialog, 'Print copies')).toBeEnabled();
    // The tap shows before any response, because the copy may be finished before its job is seen.
    const isDisabledAtOnce = await button(dialog, 'Print copies').evaluate(async (element: HTMLButtonElement) => {
      element.click();
      await Promise.resolve();
      return element.disabled;
    });
    expect(isDisabledAtOnce).toBe(true);
    await expect(button(dialog, 'Print copies')).toBeEnabled();
    expect(await readPrinted(cups)).toEqual(['2', '2 COPY 1', '3', '3 COPY 1']);
  });
});

test('a receipt printer is added in the window, and its drawer opens once for each movement of cash', async ({ soloSite }) => {
  const [star, printer] = [await ReceiptPrinter.start(PROFILES['Star TSP143']), await ReceiptPrinter.start(PROFILES['Epson TM-T88V'])];
  let { page } = await openSoloKiosk(soloSite);
  await goToScreen(page, 'Printing');
  await press(page, 'Add a receipt printer');
  // The first try is a printer that ignores ESC/POS.
  await page.getByLabel('IP address').fill(`127.0.0.1:${star.port}`);
  await press(page, 'Save and test', 'No');
  await expect(page.getByRole('dialog')).toContainText(/will not be used.*Star TSP100/);
  expect(await call(page, 'printQueue')).toMatchObject({ choice: { printer: null }, printers: [{ state: 'untested' }, {}] });
  await star.close();
  await page.getByRole('dialog').getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel('IP address').fill(`127.0.0.1:${printer.port}`);
  // The second has no paper, and is tested from its row.
  printer.setFault('paper', true);
  await press(page, 'Save and test');
  await expect(page.getByRole('dialog')).toContainText('is not ready; check its paper');
  await press(page.getByRole('dialog'), 'Close');
  printer.setFault('paper', false);
  await press(page, 'Test page', 'Done');
  await expect(page.getByTestId('printer').first()).toContainText(/Ready.*Selected.*Tells the kiosk/);
  printer.setPaperLow(true);
  await expect(page.getByText('Paper is low: Receipt printer')).toBeVisible();
  /** Returns how often the drawer opens during `action`. It opens before the next page, so a test page marks the end. */
  const countPulsesDuring = async (action: () => Promise<unknown>) => {
    const before = printer.pulses;
    await action();
    await call(page, 'testReceiptPrinter', { name: (await call(page, 'printQueue')).choice.printer!, language: 'en' });
    return printer.pulses - before;
  };
  const countPulses = (request: PageRequest) =>
    countPulsesDuring(async () => {
      expect(await call(page, 'execute', request)).toMatchObject({ ok: true });
      await call(page, 'acknowledge', (request as { id: string }).id);
    });
  const cashSale: PageRequest = { op: 'buy', id: 'cash', items: [{ n: 1 }], payment: { kind: 'cash', given: 2_000 } };
  expect(await countPulses(cashSale)).toBe(1);
  expect(await countPulses(cashSale)).toBe(0);
  expect(await countPulses({ op: 'buy', id: 'card', items: [{ n: 1 }], payment: { kind: 'card' } })).toBe(0);
  const [byCard, inCash] = (await call(page, 'search', { limit: 2 })).sales;
  await call(page, 'print', { sale: inCash!.sale, ...(await call(page, 'printQueue')).choice });
  const site = await soloSite.readSite();
  await expect.poll(() => readTickets(printer.pieces.slice(-1), site)).toMatchObject([{ number: 1, isCopy: false }]);
  expect(await countPulses({ op: 'void', id: 'card-back', sale: byCard!.sale })).toBe(0);
  expect(await countPulses({ op: 'void', id: 'cash-back', sale: inCash!.sale })).toBe(1);
  // The part in cash is taken only once the card is approved.
  const splitSale: PageRequest = { op: 'buy', id: 'split', items: [{ n: 1 }], payment: { kind: 'split', cash: 500 } };
  expect(await countPulsesDuring(async () => void (await call(page, 'execute', splitSale)))).toBe(0);
  expect(await countPulses(splitSale)).toBe(1);
  expect(await countPulses({ op: 'shift', id: 'open', action: { kind: 'open', float: 0 } })).toBe(1);
  expect(await countPulses({ op: 'shift', id: 'open', action: { kind: 'open', float: 0 } })).toBe(0);
  // A report waits for paper as a ticket does, and then comes out in one piece.
  const piecesBefore = printer.pieces.length;
  printer.setFault('paper', true);
  await goToScreen(page, 'Shift');
  await page.getByRole('button', { name: 'Shift 1 ·' }).click();
  await page.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(page.getByTestId('print-row')).toContainText(/X report.*Out of paper/);
  printer.setFault('paper', false);
  await expect(page.getByTestId('print-row')).toHaveAttribute('data-progress', 'printed');
  expect(printer.pieces).toHaveLength(piecesBefore + 1);
  // A count opens the drawer when it begins, and not again when its form returns after a lock.
  await setUpManager(page, 'Maria', '4711');
  await goToScreen(page, 'Shift');
  const waitForCount = () => expect(page.getByRole('dialog')).toContainText('Counted');
  expect(await countPulsesDuring(() => press(page, 'Count and close').then(waitForCount))).toBe(1);
  await call(page, 'lock');
  expect(await countPulsesDuring(() => enterPin(page, 'Maria', '4711').then(waitForCount))).toBe(0);
  await press(page.getByRole('dialog'), 'Cancel');
  expect(await countPulsesDuring(() => press(page, 'No sale'))).toBe(1);
  // For a sale behind a lock or across a restart, it opens at a tap, and only once.
  const expectOffer = async (within: Locator) => {
    const offer = button(within, 'Open drawer');
    await expect(offer).toBeVisible();
    const { sales } = await call(page, 'search', { limit: 9 });
    expect(await countPulsesDuring(() => offer.click().then(() => expect(offer).toBeHidden()))).toBe(1);
    expect(await countPulsesDuring(() => Promise.all(sales.map(({ sale }) => call(page, 'openDrawerForSale', sale))))).toBe(0);
  };
  const sellBehindLock = async () => {
    const { app } = soloSite.kiosk(1);
    // The disk holds the sale up until the screen is locked.
    await runInKioskThread(app, () => {
      const fs = process.getBuiltinModule('node:fs/promises');
      const [{ open }, locked] = [fs, new Promise((resolve) => (process as NodeJS.EventEmitter).once('locked', resolve))];
      fs.open = (...args) => locked.then(() => open(...args));
    });
    await page.locator('.sell-button').click();
    await call(page, 'lock');
    await runInKioskThread(app, () => (process as NodeJS.EventEmitter).emit('locked'));
    await expect.poll(async () => (await call(page, 'view')).events[0]!.sold).toBe(2);
    await enterPin(page, 'Maria', '4711');
    await press(page, 'Later');
  };
  await goToScreen(page, 'Sell');
  await putInCart(page, 1);
  expect(await countPulsesDuring(sellBehindLock)).toBe(0);
  await expectOffer(resultPanel(page));
  await call(page, 'execute', { ...cashSale, id: 'unseen' });
  await soloSite.close(1);
  ({ page } = await soloSite.open(1));
  await signIn(page, 'Maria', '4711');
  await expectOffer(page.getByTestId('delayed-action'));
  await press(page.getByRole('dialog'), 'Close');
  await goToScreen(page, 'Printing');
  await press(page, /^Receipt printer/, 'Edit Receipt printer', 'Remove', 'Remove');
  await expect(page.getByTestId('printer').filter({ hasText: 'Receipt printer' })).toBeHidden();
  await printer.close();
});
