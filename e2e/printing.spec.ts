import type { Page } from '@playwright/test';
import type { PrivateCups } from '../main/printing/testing/cups';
import { type Cluster, expect, test } from './harness/cluster';
import { call, execute } from './helpers/api';
import { eventTile, go, openAlone, printDialog, result, sell } from './helpers/clerk';
import { readPages } from './helpers/paper';

/** Printing with a difficult printer: the clerk's answers, the order of the rows, double taps. */

test.use({ site: ['--event', 'match=100:1200'] });

const printButton = (page: Page) => printDialog(page).getByRole('button', { name: 'Print', exact: true });

/** Opens a window, and waits until it has selected the system's own printer, as it does by default. */
async function openWithPrinter(one: Cluster): Promise<Page> {
  const { page } = await openAlone(one);
  await go(page, 'Printing');
  const front = page.getByTestId('printer').filter({ hasText: 'The front printer' });
  await expect(front.getByRole('button', { name: 'Selected' })).toBeVisible();
  await go(page, 'Sell');
  return page;
}

/** The printed tickets, with their copy numbers. */
async function paper(cups: PrivateCups): Promise<readonly string[]> {
  return (await readPages(await cups.pages())).map(({ number, copy }) => `${number}${copy === 0 ? '' : ` COPY ${copy}`}`).sort();
}

/** Waits until this many pages need an answer. */
async function asking(page: Page, n: number): Promise<void> {
  const failed = async () => (await call(page, 'printQueue')).jobs.filter(({ state }) => state === 'failed').length;
  await expect.poll(failed).toBe(n);
}

/** What the log knows of a sale's tickets. */
async function known(page: Page, sale: string) {
  return (await call(page, 'sale', sale))?.items.map(({ printed, confirmed }) => ({ printed, confirmed }));
}

async function saleSold(page: Page): Promise<string> {
  await expect(result(page)).toHaveAttribute('data-state', 'sold');
  const { sale } = (await call(page, 'search', { limit: 1 })).sales[0]!;
  expect(sale).toMatch(/^\d+\.\d+$/);
  return sale;
}

test('a page that was printed although the printer reported an error: "Already printed" ends the job, and nothing is printed again', async ({
  one,
  cups,
}) => {
  const page = await openWithPrinter(one);
  const jammed = async (n: number) => {
    await cups.mode('cancel');
    await sell(page, n);
    const sale = await saleSold(page);
    await printButton(page).click();
    await expect(printDialog(page).getByRole('alert')).toContainText('Check whether the page came out');
    await asking(page, n);
    return sale;
  };
  // Answer all pages at once in the dialog.
  const first = await jammed(2);
  await printDialog(page).getByRole('button', { name: 'Already printed' }).click();
  await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  await printDialog(page).getByRole('button', { name: 'Done' }).click();
  await expect.poll(() => known(page, first)).toEqual([{ printed: [1, 1], confirmed: [true, true] }]);

  // Or on the Printing screen, after the dialog was closed.
  const second = await jammed(1);
  await printDialog(page).getByRole('button', { name: 'Later' }).click();
  await go(page, 'Printing');
  const row = page.getByTestId('print-row').filter({ hasText: `Sale ${second}` });
  await expect(row).toHaveAttribute('data-state', 'failed');
  await row.getByRole('button', { name: 'Already printed' }).click();
  await expect(page.getByText('Needs attention')).toBeHidden();
  await expect.poll(() => known(page, second)).toEqual([{ printed: [1], confirmed: [true] }]);

  // They are not printed, and no question is asked again, when the printer works again or the kiosk restarts.
  await cups.mode('ok');
  await one.close(1);
  const { page: again } = await openAlone(one);
  await sell(again, 1);
  await printButton(again).click();
  await expect(printDialog(again).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  await printDialog(again).getByRole('button', { name: 'Done' }).click();
  await expect(again.getByTestId('open-sales')).toBeHidden();
  await go(again, 'Printing');
  await expect(again.getByText('Needs attention')).toBeHidden();
  expect(await paper(cups)).toEqual(['4']);
});

test('the Printing screen lists questions first, then printers, jobs in progress, and finished jobs', async ({ one, cups }) => {
  const page = await openWithPrinter(one);
  const order = async (n: number, stage: string) => {
    await sell(page, n);
    await printButton(page).click();
    await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', stage);
    await page.keyboard.press('Escape');
    await expect(printDialog(page)).toBeHidden();
  };
  await order(1, 'printed');
  await order(2, 'printed');
  await cups.mode('cancel');
  await order(3, 'trouble');
  await asking(page, 3);
  await cups.mode('paper');
  await order(4, 'under_way');
  await go(page, 'Printing');
  await expect(page.getByTestId('printer').filter({ hasText: 'The front printer' })).toHaveAttribute('data-state', 'out_of_paper');
  const rows = page.locator('[data-testid=print-row], [data-testid=printer]');
  const seen = () =>
    rows.evaluateAll((all) =>
      all.map((row) =>
        row.getAttribute('data-testid') === 'printer' ? 'printer' : (/Tickets? ([\d–-]+)/.exec(row.textContent ?? '')?.[1] ?? ''),
      ),
    );
  // Each page of an order has its own row, in the order of the tickets. Finished ones are listed newest first.
  await expect.poll(seen).toEqual(['4', '5', '6', 'printer', 'printer', '7', '8', '9', '10', '3', '2', '1']);
  await cups.mode('ok');
  await expect(page.getByText('In progress')).toBeHidden();
  expect(await paper(cups)).toEqual(['1', '10', '2', '3', '7', '8', '9']);
});

test('a double tap sells once, prints once, and makes one copy', async ({ one, cups }) => {
  const page = await openWithPrinter(one);
  /** Taps twice before the page can show the result of the first tap. */
  const bounce = async (button: ReturnType<typeof printButton>) => {
    await expect(button).toBeEnabled();
    await button.evaluate((element) => {
      for (const _ of [1, 2]) (element as HTMLButtonElement).click();
    });
  };
  await page.getByRole('button', { name: '2', exact: true }).click();
  await bounce(page.locator('.sell-button'));
  const sale = await saleSold(page);
  await expect(eventTile(page, 'match')).toContainText('98 of 100 left');
  await bounce(printButton(page));
  await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  // The second tap is ignored without an error.
  await expect(printDialog(page).getByRole('alert')).toBeHidden();
  expect(await known(page, sale)).toMatchObject([{ printed: [1, 1] }]);
  await bounce(printDialog(page).getByRole('button', { name: 'Print copies' }));
  await expect.poll(() => paper(cups)).toEqual(['1', '1 COPY 1', '2', '2 COPY 1']);
  await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  await printDialog(page).getByRole('button', { name: 'Done' }).click();
  // Also in the list of jobs.
  await cups.mode('cancel');
  await sell(page, 1);
  await printButton(page).click();
  await expect(printDialog(page).getByRole('alert')).toContainText('Check whether the page came out');
  await printDialog(page).getByRole('button', { name: 'Later' }).click();
  await go(page, 'Printing');
  await cups.mode('ok');
  await bounce(page.getByTestId('print-row').first().getByRole('button', { name: 'Print a copy' }));
  await expect(page.getByText('Needs attention')).toBeHidden();
  await expect(page.getByText('In progress')).toBeHidden();
  expect(await paper(cups)).toEqual(['1', '1 COPY 1', '2', '2 COPY 1', '3 COPY 1']);
});

test('a ticket that was refunded meanwhile is not printed, and the others are', async ({ one, cups }) => {
  const page = await openWithPrinter(one);
  await sell(page, 3);
  const sale = await saleSold(page);
  await expect(printButton(page)).toBeEnabled();
  // As at another kiosk.
  await execute(page, { op: 'void', sale, tickets: [{ number: 1 }] });
  await printButton(page).click();
  await expect(printDialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  await expect(printDialog(page)).toContainText('2 tickets · 1 refunded');
  expect(await paper(cups)).toEqual(['2', '3']);
});
