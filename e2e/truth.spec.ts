import { readdir, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { ALPHA } from '../main/paxos';
import type { BuyResponse } from '../shared/commands/buy';
import { type Cluster, expect, result, sell, sellAndDismiss, test } from './harness/cluster';
import { execute } from './helpers/api';
import { go, resize } from './helpers/clerk';
import { Keys } from './helpers/keys';

/** What the window shows while an outcome is unknown, and afterwards; and what it offers after data or members were lost. */

test.use({ site: ['--event', 'match=100:1200'] });

const SITE = [1, 2, 3];

function strip(page: Page) {
  return page.getByTestId('open-sales');
}

async function look(page: Page) {
  await page.getByRole('button', { name: 'View', exact: true }).click();
  return page.getByRole('dialog', { name: 'Messages' });
}

async function type(page: Page, line: string, answer: string | RegExp) {
  await page.getByRole('textbox', { name: 'Command' }).fill(line);
  await page.keyboard.press('Enter');
  await expect(page.locator('.console-entry').last()).toContainText(answer);
}

async function left(page: Page, text: string) {
  await expect(page.locator('.event', { hasText: 'match' })).toContainText(text);
}

async function printedFiles(cluster: Cluster, id: number): Promise<readonly string[]> {
  return readdir(path.join(cluster.data(id), 'tickets')).catch(() => []);
}

/** Earlier sales, some voided and some printed. The log knows their state. */
async function tradeBefore(page: Page): Promise<void> {
  const voided = (await execute(page, { op: 'buy', items: [{ n: 2 }] })) as BuyResponse;
  expect(await execute(page, { op: 'void', sale: voided.sale })).toMatchObject({ ok: true });
  const { sale, event, tickets: numbers } = (await execute(page, { op: 'buy', items: [{ n: 1 }] })) as BuyResponse;
  const tickets = numbers.map((number) => ({ event, number }));
  for (const op of ['print', 'confirm'] as const) expect(await execute(page, { op, sale, tickets })).toMatchObject({ ok: true });
}

/** A kiosk sells four tickets while the others are paused, so the outcome is unknown. */
async function sellIntoTheDark(
  cluster: Cluster,
  seller: 'follower' | 'leader' = 'follower',
  before: (page: Page) => Promise<void> = async () => undefined,
): Promise<{ readonly clerk: number; readonly others: readonly number[] }> {
  await cluster.openSite(...SITE);
  const leader = await cluster.leader(1);
  const clerk = seller === 'leader' ? leader : SITE.find((id) => id !== leader)!;
  const others = SITE.filter((id) => id !== clerk);
  const page = cluster.page(clerk);
  await before(page);
  await page.getByRole('button', { name: '4', exact: true }).click();
  await cluster.stallAtNextAction(clerk, others);
  await page.locator('.sell-button').click();
  await expect(result(page)).toHaveAttribute('data-state', 'checking');
  return { clerk, others };
}

for (const seller of ['follower', 'leader'] as const) {
  test(`S19: a sale in progress survives a crash of its kiosk, a ${seller}: checking after the restart, then sold, and printed once`, async ({
    cluster,
  }) => {
    const { clerk, others } = await sellIntoTheDark(cluster, seller, tradeBefore);
    await cluster.close(clerk);
    const { page } = await cluster.open(clerk);
    await expect(strip(page)).toContainText('1 action is being checked');
    const dialog = await look(page);
    // Only that one. The kiosk's own log has the outcome of the earlier ones.
    const row = dialog.getByTestId('delayed-action');
    await expect(row).toHaveAttribute('data-state', 'checking');
    await expect(row).toContainText('4 × match, Adult');
    await expect(dialog.getByTestId('unprinted-sale')).toHaveCount(0);
    await expect(row).toContainText('not known yet');
    // Only the log can end it.
    await expect(row).toHaveAttribute('data-state', 'checking');
    for (const id of others) cluster.signal(id, 'SIGCONT');
    await cluster.selling(clerk);
    // The others may have received the sale before the power cut. If not, it is sent again. In both cases it is sold once.
    await expect(row).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
    await expect(row).toContainText('tickets 2-5');
    await row.getByRole('button', { name: 'Print' }).click();
    const print = page.getByRole('dialog', { name: 'Print tickets' });
    await print.getByRole('button', { name: 'Print', exact: true }).click();
    await expect(print.getByTestId('print-job')).toContainText('Saved as');
    await print.getByRole('button', { name: 'Done' }).click();
    await row.getByRole('button', { name: 'OK' }).click();
    await expect(dialog).toContainText('All done');
    await dialog.getByRole('button', { name: 'Close' }).click();
    await expect(strip(page)).toBeHidden();
    await left(page, '95 of 100 left');
    expect(await printedFiles(cluster, clerk)).toHaveLength(1);
  });
}

test('S22: a sale cancelled without a majority stays cancelled, is not printed, and its tickets are sold elsewhere', async ({
  cluster,
}) => {
  const { clerk, others } = await sellIntoTheDark(cluster);
  const page = cluster.page(clerk);
  await result(page).getByRole('button', { name: 'Cancel this sale' }).click();
  await expect(result(page)).toHaveAttribute('data-state', 'cancelling');
  await expect(result(page)).toContainText('may still count');
  // The cancel survives a reload and a power cut.
  await page.reload();
  await expect(result(page)).toHaveAttribute('data-state', 'cancelling');
  await cluster.close(clerk);
  const again = (await cluster.open(clerk)).page;
  const dialog = await look(again);
  const row = dialog.getByTestId('delayed-action');
  await expect(row).toHaveAttribute('data-state', 'cancelling');
  for (const id of others) cluster.signal(id, 'SIGCONT');
  await expect(row).toHaveAttribute('data-state', 'refused', { timeout: 30_000 });
  await expect(row).toContainText(/nothing was sold/i);
  await row.getByRole('button', { name: 'OK' }).click();
  await expect(dialog).toContainText('All done');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await left(again, '100 of 100 left');
  expect(await sellAndDismiss(cluster.page(others[0]!), 4)).toBe('Tickets 1-4');
  expect(await printedFiles(cluster, clerk)).toEqual([]);
});

test('S22: a sale from before a restart can be cancelled in the list', async ({ cluster }) => {
  const { clerk, others } = await sellIntoTheDark(cluster);
  await cluster.close(clerk);
  const { page } = await cluster.open(clerk);
  const row = (await look(page)).getByTestId('delayed-action');
  await row.getByRole('button', { name: 'Cancel sale' }).click();
  await expect(row).toHaveAttribute('data-state', 'cancelling');
  await expect(row.getByRole('button', { name: 'Cancel sale' })).toBeHidden();
  for (const id of others) cluster.signal(id, 'SIGCONT');
  await expect(row).toHaveAttribute('data-state', 'refused', { timeout: 30_000 });
  await page.keyboard.press('Escape');
  await expect(strip(page)).toContainText('1 delayed action has finished');
  await left(page, '100 of 100 left');
});

test('S22: the leader cancels its own sale while it is cut off', async ({ cluster }) => {
  const { clerk: leader, others } = await sellIntoTheDark(cluster, 'leader');
  const page = cluster.page(leader);
  await result(page).getByRole('button', { name: 'Cancel this sale' }).click();
  await expect(result(page)).toHaveAttribute('data-state', 'cancelling');
  for (const id of others) cluster.signal(id, 'SIGCONT');
  await expect(result(page)).toHaveAttribute('data-state', 'cancelled', { timeout: 30_000 });
  await expect(result(page)).toContainText('Not sold');
  await expect(page.getByRole('dialog')).toBeHidden();
  await left(page, '100 of 100 left');
  expect(await sellAndDismiss(page, 2)).toBe('Tickets 1-2');
  expect(await printedFiles(cluster, leader)).toEqual([]);
});

test('S23: unprinted tickets are offered again after a power cut, and are then printed as copies', async ({ cluster }) => {
  await cluster.openSite(...SITE);
  await sellAndDismiss(cluster.page(1), 2);
  await sell(cluster.page(2), 1);
  await cluster.close(1);
  const { page } = await cluster.open(1);
  await expect(strip(page)).toContainText('1 sale is not printed');
  const dialog = await look(page);
  const row = dialog.getByTestId('unprinted-sale');
  await expect(row).toContainText('tickets 1-2');
  await cluster.selling(1);
  await row.getByRole('button', { name: /Print sale/ }).click();
  const print = page.getByRole('dialog', { name: 'Print tickets' });
  await print.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(print.getByTestId('print-job')).toContainText('Saved as');
  await print.getByRole('button', { name: 'Done' }).click();
  await expect(dialog).toContainText('All done');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(strip(page)).toBeHidden();
  // At another kiosk, from the log. It says beforehand that these are copies.
  const other = cluster.page(3);
  await go(other, 'Log');
  const buy = other.locator('.log-row', { hasText: 'Buy 2 × match, Adult' });
  await buy.getByRole('button', { name: /Print sale/ }).click();
  const copies = other.getByRole('dialog', { name: 'Print tickets' });
  await expect(copies).toContainText('They will be marked COPY 1');
  await copies.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(copies.getByTestId('print-job')).toContainText('Saved as');
  await copies.getByRole('button', { name: 'Done' }).click();
  const rows = other.locator('.log-row');
  for (const copies of ['originals', 'copies'])
    await expect(rows.filter({ hasText: new RegExp(`Print 2 tickets of sale \\d+\\.1 → ${copies}`) })).toHaveCount(1);
  // Confirmed once. The copies change nothing.
  await expect(rows.filter({ hasText: /2 tickets of sale \d+\.1 printed/ })).toHaveCount(1);
});

test('S23: a failed print is offered again, also after a power cut, and is no copy if no paper came out', async ({ cluster }) => {
  await cluster.openSite(1);
  const first = cluster.page(1);
  await sell(first, 2);
  // A file is in the place of the ticket folder.
  const folder = path.join(cluster.data(1), 'tickets');
  await writeFile(folder, '');
  const print = (page: Page) => page.getByRole('dialog', { name: 'Print tickets' });
  await print(first).getByRole('button', { name: 'Print', exact: true }).click();
  await expect(print(first).getByRole('alert')).toContainText('could not be saved');
  await expect(print(first)).not.toContainText('COPY');
  await print(first).getByRole('button', { name: 'Later' }).click();
  await expect(strip(first)).toContainText('1 sale is not printed');
  await cluster.close(1);
  await rm(folder);
  const { page } = await cluster.open(1);
  const dialog = await look(page);
  const row = dialog.getByTestId('unprinted-sale');
  await cluster.selling(1);
  await row.getByRole('button', { name: /Print sale/ }).click();
  await expect(print(page)).not.toContainText('COPY');
  await print(page).getByRole('button', { name: 'Print', exact: true }).click();
  await expect(print(page).getByTestId('print-job')).toContainText('Saved as');
  await print(page).getByRole('button', { name: 'Done' }).click();
  await expect(dialog).toContainText('All done');
  expect(await printedFiles(cluster, 1)).toHaveLength(1);
});

test('S23: tickets that a dead kiosk began to print are offered at another one', async ({ cluster }) => {
  await cluster.openSite(1, 2);
  const first = cluster.page(1);
  await writeFile(path.join(cluster.data(1), 'tickets'), '');
  await sell(first, 2);
  const print = (page: Page) => page.getByRole('dialog', { name: 'Print tickets' });
  await print(first).getByRole('button', { name: 'Print', exact: true }).click();
  await expect(print(first).getByRole('alert')).toContainText('could not be saved');
  // No paper came out, so the next print is no copy.
  await expect(first.locator('.dialog-warning')).toBeHidden();
  await cluster.close(1);
  const other = cluster.page(2);
  await expect(strip(other)).toContainText('1 sale from an offline kiosk is not printed', { timeout: 30_000 });
  await cluster.selling(2);
  const dialog = await look(other);
  await dialog.getByRole('button', { name: /Print sale/ }).click();
  await expect(print(other).getByRole('button', { name: 'Print', exact: true })).toBeEnabled();
  await expect(print(other)).not.toContainText('COPY');
  await print(other).getByRole('button', { name: 'Print', exact: true }).click();
  await expect(print(other).getByTestId('print-job')).toContainText('Saved as');
  await print(other).getByRole('button', { name: 'Done' }).click();
  // Confirmed in the log, so no kiosk asks about it any more.
  await expect(dialog).toContainText('All done');
  const { page } = await cluster.open(1);
  await cluster.selling(1);
  await expect(strip(page)).toBeHidden({ timeout: 30_000 });
});

test('S14: a kiosk that lost its data says so, does not vote, and is readmitted from the messages', async ({ cluster }) => {
  await cluster.openSite(1, 3);
  await sellAndDismiss(cluster.page(1), 3);
  await cluster.close(3);
  await cluster.loseData(3);
  const { page } = await cluster.open(3);
  await expect(page.getByTestId('lost-3')).toContainText('it has no vote');
  await expect(cluster.page(1).getByText('Kiosk 3 lost its data')).toBeVisible();
  await go(cluster.page(1), 'Kiosks');
  await expect(cluster.page(1).getByTestId('kiosk-3')).toHaveAttribute('data-standing', 'lost');
  await cluster.selling(3);
  const keys = new Keys(page);
  await keys.use('View');
  await keys.use('Readmit kiosk 3');
  await expect(page.getByTestId('change-result')).toHaveAttribute('data-state', 'done');
  await expect(page.getByTestId('change-result')).toContainText('Kiosk 3 can vote again. Members now: 1 2 3');
  await expect(page.getByText('This kiosk lost its data')).toBeHidden();
  await expect(cluster.page(1).getByTestId('kiosk-3')).toHaveAttribute('data-standing', 'member');
  // Its vote counts again: two of three can sell without kiosk 1.
  await cluster.close(1);
  await go(page, 'Sell');
  expect(await sellAndDismiss(page, 1)).toBe('Ticket 4');
});

test('S31, S32: the leader is changed, and a kiosk is removed after a confirmation and says so', async ({ cluster }) => {
  await cluster.openSite(...SITE);
  const leader = await cluster.leader(1);
  const [at = 0, next = 0] = SITE.filter((id) => id !== leader);
  const page = cluster.page(at);
  await go(page, 'Kiosks');
  await new Keys(page).use(`Make kiosk ${next} the leader`);
  await expect(page.getByTestId('change-result')).toContainText(`Kiosk ${next} is now the leader`);
  await expect(page.getByTestId(`kiosk-${next}`).locator('.chip-leader')).toHaveText('Leader');
  await page.getByRole('button', { name: `Remove kiosk ${leader}` }).click();
  const question = page.getByRole('dialog', { name: `Remove kiosk ${leader} from the site?` });
  await question.getByRole('button', { name: 'Cancel' }).click();
  await expect(question).toBeHidden();
  await expect(page.getByTestId(`kiosk-${leader}`)).toHaveAttribute('data-standing', 'member');
  await page.getByRole('button', { name: `Remove kiosk ${leader}` }).click();
  await question.getByRole('button', { name: 'Remove' }).click();
  await expect(page.getByTestId('change-result')).toContainText(`Kiosk ${leader} is no longer a member`);
  const history = page.getByRole('region', { name: 'Membership changes' }).getByRole('listitem');
  await expect(history.first()).toContainText(`Remove kiosk ${leader}Members ${at < next ? `${at} ${next}` : `${next} ${at}`}`);
  await expect(history.last()).toContainText('The site was opened');
  const removed = cluster.page(leader);
  await expect(removed.getByRole('alert')).toContainText('This kiosk was removed from the site');
  await expect(removed.getByRole('alert')).toContainText(/at slot \d+/);
  await expect(removed.getByTestId('majority-bar')).toContainText('no longer part of the site');
  await expect(removed.locator('.sell-button')).toBeDisabled();
  await go(page, 'Sell');
  expect(await sellAndDismiss(page, 1)).toBe('Ticket 1');
});

test('S33: adding a dead kiosk can be withdrawn, also after a reload', async ({ cluster }) => {
  await cluster.openSite(...SITE);
  const leader = await cluster.leader(1);
  const page = cluster.page(SITE.find((id) => id !== leader)!);
  await go(page, 'Kiosks');
  const line = page.getByTestId('change-result');
  await page.getByRole('button', { name: 'Add kiosk 4' }).click();
  await expect(line).toContainText('Contacting');
  await line.getByRole('button', { name: 'Withdraw' }).click();
  await expect(line).toHaveAttribute('data-state', 'taken_back');
  await page.getByRole('button', { name: 'Add kiosk 5' }).click();
  await expect(line).toContainText('Adding kiosk 5');
  await page.reload();
  await go(page, 'Kiosks');
  const other = page.getByTestId('other-change');
  await other.getByRole('button', { name: 'Withdraw' }).click();
  await expect(other).toBeHidden();
  await go(page, 'Log');
  await expect(page.locator('.log-row').first()).toContainText(/Cancel w\d-.* → never sold|Add kiosk 5 → refused: withdrawn/);
});

test('S12: a failing disk stops the kiosk with a message, and the others continue to sell', async ({ cluster }) => {
  await cluster.openSite(...SITE);
  const journal = path.join(cluster.data(2), 'journal-000001.db');
  await rename(journal, `${journal}.away`);
  await sellAndDismiss(cluster.page(1), 1);
  const page = cluster.page(2);
  await expect(page.getByRole('alert')).toContainText('This kiosk has stopped');
  // With a code to tell on the phone.
  await expect(page.getByRole('alert')).toContainText(/Kiosk 2 · code \w+$/);
  await expect(page.getByTestId('majority-bar')).toContainText('restart this kiosk');
  await expect(page.locator('.sell-button')).toBeDisabled();
  expect(await sellAndDismiss(cluster.page(3), 1)).toBe('Ticket 2');
});

test('the log describes every kind of entry, and shows its age without a majority', async ({ cluster }) => {
  await cluster.openSite(1);
  const page = cluster.page(1);
  await go(page, 'Console');
  await type(page, 'buy 3 --id first', 'sold tickets 1-3');
  await type(page, 'cancel first', 'back in the pool');
  await type(page, 'cancel never-asked', 'nothing was sold, and nothing will be');
  await type(page, 'buy 2 --id second', 'sold tickets 1-2');
  await go(page, 'Log');
  const row = (text: string) => page.locator('.log-row', { hasText: text });
  await expect(row('Cancel first')).toContainText(/sale \d+\.1 undone, tickets 1-3 back in the pool/);
  await expect(row('Cancel first').getByRole('button')).toHaveCount(0);
  await expect(row('Cancel never-asked')).toContainText('never sold');
  const sale = /sale (\d+\.\d+)/.exec((await row('second').textContent()) ?? '')![1]!;
  await go(page, 'Console');
  await type(page, `void ${sale} --reason wrong day`, 'for tickets 1-2');
  await go(page, 'Log');
  await expect(row(`Refund sale ${sale}`)).toContainText('(wrong day) → tickets 1-2 refunded');
  await go(page, 'Console');
  await type(page, 'change address 3 127.0.0.1:1', 'kiosk 3: done');
  const inForce = /in force from slot (\d+)/.exec((await page.locator('.console-entry').last().textContent()) ?? '')![1];
  await go(page, 'Log');
  await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(Number(inForce) - ALPHA));
  await page.keyboard.press('Enter');
  await expect(row('Kiosk 3 moves to 127.0.0.1:1')).toContainText(/members 1 2 3, in force from slot \d+/);
  const state = page.locator('.log-state');
  await expect(state).toContainText('Confirmed');
  await cluster.endAll([2, 3]);
  await expect(state).toContainText(/Not confirmed, \d+ s old/);
  await expect(page.getByTestId('why')).toContainText(/\d+ s old and not confirmed/);
  await go(page, 'Console');
  await type(page, 'recover e2e nothing-since', 'generation 2 of the site has begun');
  await go(page, 'Log');
  await expect(row('Recovery: generation 2')).toContainText('begins with kiosk 1 alone');
  await expect(state).toContainText('Confirmed');
  await go(page, 'Kiosks');
  await expect(page.locator('.chip', { hasText: 'Generation 2 of the site' })).toBeVisible();
});

const SIZES = [
  [1280, 800],
  [1024, 768],
  [1024, 600],
  [640, 800],
] as const;

test('unfinished sales and warnings at three sizes, light and dark: nothing is hidden, and axe finds nothing', async ({
  cluster,
}, info) => {
  // It takes over fifty screenshots.
  test.slow();
  const { clerk, others } = await sellIntoTheDark(cluster);
  await cluster.close(clerk);
  const { app, page } = await cluster.open(clerk);
  await expect(strip(page)).toBeVisible();
  const picture = async (name: string, check: (height: number) => Promise<void> = async () => {}) => {
    for (const [width, height] of SIZES) {
      await resize(app, page, width, height);
      for (const theme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
        await page.screenshot({ path: info.outputPath(`${name}-${width}x${height}-${theme}.png`) });
        if (width !== SIZES[0][0]) continue;
        const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
        expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
      }
      await check(height);
      expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth)).toBe(true);
      // All at once: the window has about fifty buttons, and each call takes time on a busy machine.
      const low = await page
        .locator('button:visible')
        .evaluateAll((all) => all.filter((one) => Math.round(one.getBoundingClientRect().height) < 56).map((one) => one.textContent));
      expect(low).toEqual([]);
    }
  };
  await picture('cut-off');
  const dialog = await look(page);
  await picture('checking');
  await dialog.getByRole('button', { name: 'Cancel sale' }).click();
  await expect(dialog.getByTestId('delayed-action')).toHaveAttribute('data-state', 'cancelling');
  await picture('giving-up');
  for (const id of others) cluster.signal(id, 'SIGCONT');
  await expect(dialog.getByTestId('delayed-action')).toHaveAttribute('data-state', 'refused', { timeout: 30_000 });
  await page.keyboard.press('Escape');
  await cluster.selling(clerk);
  await sellAndDismiss(page, 2);
  await look(page);
  await picture('not-sold');
  await page.keyboard.press('Escape');
  await picture('sell', async (height) => {
    const box = (await page.locator('.sell-button').boundingBox())!;
    expect(box.y + box.height).toBeLessThanOrEqual(height);
  });
  const lost = others[0]!;
  await cluster.close(lost);
  await cluster.loseData(lost);
  await cluster.open(lost);
  await go(page, 'Kiosks');
  await expect(page.getByTestId(`kiosk-${lost}`)).toHaveAttribute('data-standing', 'lost');
  await picture('lost');
  await go(page, 'Log');
  await picture('log');
});
