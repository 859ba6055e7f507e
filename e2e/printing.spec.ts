import type { Page } from '@playwright/test';
import { missingTools, PrivateCups } from '../main/printing/testing/cups';
import { test as base, Cluster, expect, result, sell } from './harness/cluster';
import { call, execute } from './helpers/api';
import { go, openAlone } from './helpers/clerk';
import { readPages } from './helpers/paper';

/** Printing with a difficult printer: the clerk's answers, the order of the rows, double taps. */

const SLOW_MS = 30_000;

const test = base.extend<{ one: Cluster; cups: PrivateCups }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads which fixtures are wanted from this pattern
  cups: async ({}, use) => {
    const cups = await PrivateCups.start(['front']);
    process.env.CUPS_SERVER = cups.socket;
    await use(cups);
    delete process.env.CUPS_SERVER;
    await cups.stop();
  },
  // The window connects to the printing system when it starts.
  one: async ({ cups: _ }, use) => {
    const cluster = await Cluster.make(['--event', 'match=100:1200'], 1, 1);
    await use(cluster);
    await cluster.remove();
  },
});
test.skip(missingTools() !== null, `pages need a printer: ${missingTools()}`);

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Print tickets' });
const printButton = (page: Page) => dialog(page).getByRole('button', { name: 'Print', exact: true });

/** The system's own printer is selected by default. */
async function useFront(page: Page): Promise<void> {
  await go(page, 'Printing');
  const front = page.getByTestId('printer').filter({ hasText: 'The front printer' });
  await expect(front.getByRole('button', { name: 'Selected' })).toBeVisible({ timeout: SLOW_MS });
  await go(page, 'Sell');
}

/** The printed tickets, with their copy numbers. */
async function paper(cups: PrivateCups): Promise<readonly string[]> {
  return (await readPages(await cups.pages())).map(({ number, copy }) => `${number}${copy === 0 ? '' : ` COPY ${copy}`}`).sort();
}

/** Waits until this many pages need an answer. */
async function asking(page: Page, n: number): Promise<void> {
  const failed = async () => (await call(page, 'printQueue')).jobs.filter(({ state }) => state === 'failed').length;
  await expect.poll(failed, { timeout: SLOW_MS }).toBe(n);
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
  const { page } = await openAlone(one);
  await useFront(page);
  const jammed = async (n: number) => {
    await cups.mode('cancel');
    await sell(page, n);
    const sale = await saleSold(page);
    await printButton(page).click();
    await expect(dialog(page).getByRole('alert')).toContainText('Check whether the page came out', { timeout: SLOW_MS });
    await asking(page, n);
    return sale;
  };
  // Answer all pages at once in the dialog.
  const first = await jammed(2);
  await dialog(page).getByRole('button', { name: 'Already printed' }).click();
  await expect(dialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed');
  await dialog(page).getByRole('button', { name: 'Done' }).click();
  await expect.poll(() => known(page, first)).toEqual([{ printed: [1, 1], confirmed: [true, true] }]);

  // Or on the Printing screen, after the dialog was closed.
  const second = await jammed(1);
  await dialog(page).getByRole('button', { name: 'Later' }).click();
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
  await expect(dialog(again).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed', { timeout: SLOW_MS });
  await dialog(again).getByRole('button', { name: 'Done' }).click();
  await expect(again.getByTestId('open-sales')).toBeHidden();
  await go(again, 'Printing');
  await expect(again.getByText('Needs attention')).toBeHidden();
  expect(await paper(cups)).toEqual(['4']);
});

test('the Printing screen lists questions first, then printers, jobs in progress, and finished jobs', async ({ one, cups }) => {
  const { page } = await openAlone(one);
  await useFront(page);
  const order = async (n: number, stage: string) => {
    await sell(page, n);
    await printButton(page).click();
    await expect(dialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', stage, { timeout: SLOW_MS });
    await page.keyboard.press('Escape');
    await expect(dialog(page)).toBeHidden();
  };
  await order(1, 'printed');
  await order(2, 'printed');
  await cups.mode('cancel');
  await order(3, 'trouble');
  await asking(page, 3);
  await cups.mode('paper');
  await order(4, 'under_way');
  await go(page, 'Printing');
  await expect(page.getByTestId('printer').filter({ hasText: 'The front printer' })).toHaveAttribute('data-state', 'out_of_paper', {
    timeout: SLOW_MS,
  });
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
  await expect(page.getByText('In progress')).toBeHidden({ timeout: SLOW_MS });
  expect(await paper(cups)).toEqual(['1', '10', '2', '3', '7', '8', '9']);
});

test('a double tap sells once, prints once, and makes one copy', async ({ one, cups }) => {
  const { page } = await openAlone(one);
  await useFront(page);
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
  await expect(page.locator('.event', { hasText: 'match' })).toContainText('98 of 100 left');
  await bounce(printButton(page));
  await expect(dialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed', { timeout: SLOW_MS });
  // The second tap is ignored without an error.
  await expect(dialog(page).getByRole('alert')).toBeHidden();
  expect(await known(page, sale)).toMatchObject([{ printed: [1, 1] }]);
  await bounce(dialog(page).getByRole('button', { name: 'Print copies' }));
  await expect.poll(() => paper(cups), { timeout: SLOW_MS }).toEqual(['1', '1 COPY 1', '2', '2 COPY 1']);
  await expect(dialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed', { timeout: SLOW_MS });
  await dialog(page).getByRole('button', { name: 'Done' }).click();
  // Also in the list of jobs.
  await cups.mode('cancel');
  await sell(page, 1);
  await printButton(page).click();
  await expect(dialog(page).getByRole('alert')).toContainText('Check whether the page came out', { timeout: SLOW_MS });
  await dialog(page).getByRole('button', { name: 'Later' }).click();
  await go(page, 'Printing');
  await cups.mode('ok');
  await bounce(page.getByTestId('print-row').first().getByRole('button', { name: 'Print a copy' }));
  await expect(page.getByText('Needs attention')).toBeHidden({ timeout: SLOW_MS });
  await expect(page.getByText('In progress')).toBeHidden({ timeout: SLOW_MS });
  expect(await paper(cups)).toEqual(['1', '1 COPY 1', '2', '2 COPY 1', '3 COPY 1']);
});

test('a ticket that was refunded meanwhile is not printed, and the others are', async ({ one, cups }) => {
  const { page } = await openAlone(one);
  await useFront(page);
  await sell(page, 3);
  const sale = await saleSold(page);
  await expect(printButton(page)).toBeEnabled();
  // As at another kiosk.
  await execute(page, { op: 'void', sale, tickets: [{ number: 1 }] });
  await printButton(page).click();
  await expect(dialog(page).getByTestId('print-job')).toHaveAttribute('data-stage', 'printed', { timeout: SLOW_MS });
  await expect(dialog(page)).toContainText('2 tickets · 1 refunded');
  expect(await paper(cups)).toEqual(['2', '3']);
});
