import { rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { ALPHA } from '../main/paxos';
import type { ShowResponse } from '../shared/api/responses';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import type { ChangeResponse } from '../shared/commands/site/change.format';
import { moreAtNight } from '../shared/testing/depth';
import { type Cluster, expect, onlyInElectron, test } from './harness/cluster';
import { call, execute } from './helpers/api';
import {
  button,
  closeMessagesWhenDone,
  eventTile,
  goToScreen,
  openMessages,
  press,
  print,
  printDialog,
  resize,
  resultPanel,
  runInConsole,
  sell,
  sellAndDismiss,
} from './helpers/clerk';
import { openFlow, retireKiosk } from './helpers/flows';
import { expectAccessible, expectCleanLayout } from './helpers/looks';
import { listPdfs } from './helpers/paper';

/** Checks what the window shows while an outcome is unknown and afterwards, and what it offers after data or members are lost. */

test.use({ site: ['--event', 'match=100:1200'] });

const OTHER_KIOSKS = [2, 3];

/** The most urgent of the header's messages about unfinished items. */
function statusStrip(page: Page) {
  return page.getByTestId('open-sales').first();
}

function printedFiles(cluster: Cluster): Promise<readonly string[]> {
  return listPdfs(path.join(cluster.dataFolder(1), 'tickets'));
}

async function makeEarlierSales(page: Page): Promise<void> {
  const voidedSale = (await execute(page, { op: 'buy', items: [{ n: 2 }] })) as BuyResponse;
  expect(await execute(page, { op: 'void', sale: voidedSale.sale })).toMatchObject({ ok: true });
  const { sale, event, tickets: numbers } = (await execute(page, { op: 'buy', items: [{ n: 1 }] })) as BuyResponse;
  const tickets = numbers.map((number) => ({ event, number }));
  for (const op of ['print', 'confirm'] as const) expect(await execute(page, { op, sale, tickets })).toMatchObject({ ok: true });
}

/** Kiosk 1 sells four tickets while the others are paused, so the outcome is unknown. Returns its page. */
async function sellDuringStall(cluster: Cluster, role: 'follower' | 'leader', beforeStall?: (page: Page) => Promise<void>): Promise<Page> {
  const { page } = await cluster.openSite(1);
  await cluster.makeLeader(role === 'leader' ? 1 : 2);
  await beforeStall?.(page);
  await cluster.stallAtNextAction(1, OTHER_KIOSKS);
  await sell(page, 4);
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
  return page;
}

function resume(cluster: Cluster): void {
  for (const id of OTHER_KIOSKS) cluster.signal(id, 'SIGCONT');
}

/** Sells two tickets at kiosk 1, and makes printing them fail by putting a file where the ticket folder should be. */
async function sellAndFailToPrint(cluster: Cluster): Promise<void> {
  const page = cluster.page(1);
  await writeFile(path.join(cluster.dataFolder(1), 'tickets'), '');
  await sell(page, 2);
  await press(printDialog(page), 'Print');
  await expect(printDialog(page).getByRole('alert')).toContainText('could not be saved');
  // No paper came out, so the next print is not marked as a copy.
  await expect(printDialog(page)).not.toContainText('COPY');
  await expect(page.locator('.dialog-warning')).toBeHidden();
}

/** Prints the only unprinted sale from the list of messages, and checks that its tickets are originals. */
async function printOriginals(page: Page): Promise<void> {
  const messages = await openMessages(page);
  await expect(messages).toContainText('No. 1-2');
  await press(messages, /Print sale/);
  await expect(button(printDialog(page), 'Print')).toBeEnabled();
  await expect(printDialog(page)).not.toContainText('COPY');
  await print(page);
  await closeMessagesWhenDone(messages);
  await expect(statusStrip(page)).toBeHidden();
}

for (const role of moreAtNight(['leader'], ['follower'])) {
  test(`a sale in progress survives a crash of its kiosk, a ${role}: checking after the restart, then sold, and printed once`, async ({
    cluster,
  }) => {
    await sellDuringStall(cluster, role, makeEarlierSales);
    const { page } = await cluster.restart(1);
    await expect(statusStrip(page)).toContainText('1 action is being checked');
    const dialog = await openMessages(page);
    // Only the stalled sale is listed, because the kiosk's own log has the outcomes of the earlier actions.
    const row = dialog.getByTestId('delayed-action');
    await expect(row).toHaveAttribute('data-state', 'checking');
    await expect(row).toContainText('4 × match, Adult');
    await expect(dialog.getByTestId('unprinted-sale')).toHaveCount(0);
    await expect(row).toContainText('not known yet');
    // The row stays in this state until the log decides.
    await expect(row).toHaveAttribute('data-state', 'checking');
    resume(cluster);
    await cluster.waitUntilSelling(1);
    // The other kiosks may have received the sale before the power cut. If not, the sale is sent again. Either way, it takes effect once.
    await expect(row).toHaveAttribute('data-state', 'done');
    await expect(row).toContainText('tickets 2-5');
    await row.getByRole('button', { name: 'Print' }).click();
    await print(page);
    await row.getByRole('button', { name: 'OK' }).click();
    await closeMessagesWhenDone(dialog);
    await expect(statusStrip(page)).toBeHidden();
    await expect(eventTile(page, 'match')).toContainText('95 of 100 left');
    expect(await printedFiles(cluster)).toHaveLength(1);
  });
}

test('a sale cancelled without a majority stays cancelled, is not printed, and its tickets are sold elsewhere', async ({ cluster }) => {
  const page = await sellDuringStall(cluster, 'follower');
  await press(resultPanel(page), 'Cancel this sale', 'Cancel the sale');
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelling');
  await expect(resultPanel(page)).toContainText('may still count');
  await page.reload();
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelling');
  const { page: reopenedPage } = await cluster.restart(1);
  const dialog = await openMessages(reopenedPage);
  const row = dialog.getByTestId('delayed-action');
  await expect(row).toHaveAttribute('data-state', 'cancelling');
  resume(cluster);
  await expect(row).toHaveAttribute('data-state', 'refused');
  await expect(row).toContainText(/nothing was sold/i);
  await row.getByRole('button', { name: 'OK' }).click();
  await closeMessagesWhenDone(dialog);
  await expect(eventTile(reopenedPage, 'match')).toContainText('100 of 100 left');
  expect(await cluster.askUntilOk(2, { op: 'buy', id: 'elsewhere', items: [{ n: 4 }] })).toMatchObject({ tickets: [1, 2, 3, 4] });
  expect(await printedFiles(cluster)).toEqual([]);
});

test('the leader cancels its own sale while it is cut off', async ({ cluster }) => {
  const page = await sellDuringStall(cluster, 'leader');
  await press(resultPanel(page), 'Cancel this sale', 'Cancel the sale');
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelling');
  resume(cluster);
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelled');
  await expect(resultPanel(page)).toContainText('Not sold');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(eventTile(page, 'match')).toContainText('100 of 100 left');
  expect(await sellAndDismiss(page, 2)).toBe('Tickets 1-2');
  expect(await printedFiles(cluster)).toEqual([]);
});

test('unprinted tickets are offered again after a power cut, and the log of another kiosk prints copies', async ({ cluster }) => {
  await cluster.openSite(1, 2);
  const otherPage = cluster.page(2);
  await sellAndDismiss(cluster.page(1), 2);
  await sellAndDismiss(otherPage, 1);
  const { page } = await cluster.restart(1);
  await expect(statusStrip(page)).toContainText('1 sale is not printed');
  await cluster.waitUntilSelling(1);
  await goToScreen(otherPage, 'Log');
  const rows = otherPage.locator('.log-row');
  await expect(otherPage.locator('.log-state')).toContainText('match 97 of 100 left');
  await expect(rows.first()).toContainText('Buy 1 × match, Adult → sale');
  await expect(rows.last()).toContainText('Site opened by kiosks 1 2 3');
  await printOriginals(page);
  await expect(rows.first()).toContainText('sent to print');
  await press(rows.filter({ hasText: 'Buy 2 × match, Adult' }), /Print sale/);
  await expect(printDialog(otherPage).getByRole('img')).toHaveCount(2);
  await expect(printDialog(otherPage)).toContainText('They will be marked COPY 1');
  await print(otherPage);
  for (const copies of ['originals', 'copies'])
    await expect(rows.filter({ hasText: new RegExp(`Print 2 tickets of sale \\d+-1 → ${copies}`) })).toHaveCount(1);
  // The log confirms the print only once: printing copies adds no second confirmation.
  await expect(rows.filter({ hasText: /2 tickets of sale \d+-1 sent to print|originals sent to print/ })).toHaveCount(1);
});

test('a failed print is offered again, also after a power cut, and is no copy if no paper came out', async ({ cluster }) => {
  const firstPage = (await cluster.openSite(1)).page;
  await sellAndFailToPrint(cluster);
  await press(firstPage, 'Later');
  await expect(statusStrip(firstPage)).toContainText('1 sale is not printed');
  await cluster.close(1);
  await rm(path.join(cluster.dataFolder(1), 'tickets'));
  const { page } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  const messages = await openMessages(page);
  await expect(messages).toContainText('Tickets 1-2 · Not printed');
  await press(messages, 'Print again');
  await closeMessagesWhenDone(messages);
  await expect
    .poll(async () => (await call(page, 'printQueue')).jobs)
    .toMatchObject([{ state: 'done', tickets: [{ copy: 0 }, { copy: 0 }] }]);
  await expect(statusStrip(page)).toBeHidden();
  expect(await printedFiles(cluster)).toHaveLength(1);
});

test('tickets that a dead kiosk began to print are offered at another one', async ({ cluster }) => {
  await cluster.openSite(1, 2);
  await sellAndFailToPrint(cluster);
  // Kiosk 1 shows the failure before it tells the log that no paper came out. If it died in between, kiosk 2 would print copies.
  const readCommands = async () => (await cluster.askUntilOk<ShowResponse>(2, { op: 'show' })).log.flatMap(({ commands }) => commands);
  await expect.poll(readCommands).toContainEqual(expect.objectContaining({ op: 'confirm', missing: true }));
  await cluster.close(1);
  await expect(statusStrip(cluster.page(2))).toContainText('1 sale from an unreachable kiosk is not printed');
  await cluster.waitUntilSelling(2);
  await printOriginals(cluster.page(2));
  // The print is confirmed in the log, so no kiosk asks about it any more.
  const { page } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  await expect(statusStrip(page)).toBeHidden();
});

test('a kiosk that lost its data gets its vote back by itself', async ({ cluster }) => {
  await cluster.openSite(1, 3);
  await sellAndDismiss(cluster.page(1), 3);
  await cluster.close(3);
  await cluster.deleteData(3);
  const { page } = await cluster.open(3);
  await goToScreen(cluster.page(1), 'Kiosks');
  await expect(cluster.page(1).getByRole('region', { name: 'History' })).toContainText('Give kiosk 3 a vote');
  await expect(cluster.page(1).getByTestId('kiosk-3')).toHaveAttribute('data-membership', 'member');
  // Kiosk 3 votes again, so kiosks 2 and 3 can sell without kiosk 1.
  await cluster.close(1);
  await goToScreen(page, 'Sell');
  expect(await sellAndDismiss(page, 1)).toBe('Ticket 4');
});

test('the leader is changed, and a kiosk is retired after a confirmation and says so', async ({ cluster }) => {
  const [leader, nextLeader] = [2, 3];
  const { page } = await cluster.openSite(1, leader);
  await cluster.makeLeader(leader);
  await goToScreen(page, 'Kiosks');
  await openFlow(page, nextLeader, 'Make leader', null);
  await expect(page.getByTestId('change-result')).toContainText(`Kiosk ${nextLeader} is now the leader`);
  await expect(page.getByTestId(`kiosk-${nextLeader}`).locator('.chip')).toHaveText('Leader');
  const confirmDialog = await openFlow(page, leader, 'Retire', null);
  await confirmDialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(confirmDialog).toBeHidden();
  await expect(page.getByTestId(`kiosk-${leader}`)).toHaveAttribute('data-membership', 'member');
  await retireKiosk(page, leader, null);
  const history = page.getByRole('region', { name: 'History' }).getByRole('listitem');
  await expect(history.first()).toContainText(`Retire kiosk ${leader}Voters: Kiosk 1, Kiosk ${nextLeader}`);
  await expect(history.last()).toContainText('The site was opened');
  const removedPage = cluster.page(leader);
  await expect(removedPage.getByRole('alert')).toContainText('This kiosk was removed from the site');
  await expect(removedPage.getByRole('alert')).toContainText('let it start over');
  await expect(removedPage.getByTestId('majority-bar')).toContainText('no longer part of the site');
  await expect(removedPage.locator('.sell-button')).toBeDisabled();
  await goToScreen(page, 'Sell');
  expect(await sellAndDismiss(page, 1)).toBe('Ticket 1');
});

test('a vote for a dead kiosk can be withdrawn, also after a reload', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await cluster.makeLeader(2);
  await goToScreen(page, 'Kiosks');
  const changeResult = page.getByTestId('change-result');
  await page.getByRole('button', { name: 'Give vote to kiosk 4' }).click();
  await expect(changeResult).toContainText('Contacting');
  await changeResult.getByRole('button', { name: 'Withdraw' }).click();
  await expect(changeResult).toHaveAttribute('data-state', 'withdrawn');
  await page.getByRole('button', { name: 'Give vote to kiosk 5' }).click();
  await expect(changeResult).toContainText('Giving kiosk 5 a vote');
  await page.reload();
  await goToScreen(page, 'Kiosks');
  const otherChange = page.getByTestId('other-change');
  await otherChange.getByRole('button', { name: 'Withdraw' }).click();
  await expect(otherChange).toBeHidden();
  await goToScreen(page, 'Log');
  await expect(page.locator('.log-row').first()).toContainText(/Cancel w\d-.* → never sold|Give kiosk 5 a vote → refused: withdrawn/);
});

test(
  'a kiosk that loses its journal while it runs heals in its open window, and managers are told',
  onlyInElectron('the window reloads its page'),
  async ({ cluster }) => {
    const { page } = await cluster.openSite(2, 1);
    await rm(path.join(cluster.dataFolder(2), 'journal-000001.db'));
    await sellAndDismiss(cluster.page(1), 1);
    await expect.poll(() => execute(cluster.page(1), { op: 'status' })).toMatchObject({ incidents: [{ kind: 'lost-data', kiosk: 2 }] });
    await cluster.waitUntilSelling(2);
    expect(await sellAndDismiss(page, 1)).toBe('Ticket 2');
  },
);

test('a failing disk stops the kiosk with a message, and the others continue to sell', async ({ cluster }) => {
  const { page } = await cluster.openSite(2, 1);
  const journal = path.join(cluster.dataFolder(2), 'journal-000001.db');
  // A link to itself makes every write fail. A file that is merely gone would heal.
  await rm(journal);
  await symlink(journal, journal);
  await sellAndDismiss(cluster.page(1), 1);
  await expect(page.getByRole('alert')).toContainText('This kiosk has stopped');
  await expect(page.getByRole('alert')).toContainText(/Kiosk 2 · code \w+$/);
  await expect(page.getByTestId('majority-bar')).toContainText('see the message');
  await expect(page.locator('.sell-button')).toBeDisabled();
  expect(await sellAndDismiss(cluster.page(1), 1)).toBe('Ticket 2');
});

test('the log describes every kind of entry, and shows its age without a majority', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await goToScreen(page, 'Console');
  expect(await runInConsole(page, 'buy 3 --id first')).toContain('sold tickets 1-3');
  expect(await runInConsole(page, 'cancel first')).toContain('back in the pool');
  expect(await runInConsole(page, 'cancel never-asked')).toContain('nothing was sold, and nothing will be');
  expect(await runInConsole(page, 'buy 2 --id second')).toContain('sold tickets 1-2');
  await goToScreen(page, 'Log');
  const row = (text: string) => page.locator('.log-row', { hasText: text });
  await expect(row('Cancel first')).toContainText(/sale \d+-1 undone, tickets 1-3 back in the pool/);
  await expect(row('Cancel first').getByRole('button')).toHaveCount(2);
  await expect(row('Buy 3')).toContainText('Cancelled');
  await press(row('Cancel first'), /^Details/);
  await expect(page.getByRole('dialog')).toContainText(/Sale \d+-1 · \$36\.00.*3 × match, Adult.*Cancelled/);
  await press(page, 'Close');
  await expect(row('Cancel never-asked')).toContainText('never sold');
  const sale = /sale (\d+-\d+)/.exec((await row('second').textContent()) ?? '')![1]!;
  await goToScreen(page, 'Console');
  expect(await runInConsole(page, `void ${sale} --reason wrong day`)).toContain('for tickets 1-2');
  await goToScreen(page, 'Log');
  await expect(row(`Refund sale ${sale}`)).toContainText('(wrong day) → $24.00 in cash refunded: tickets 1-2 (match)');
  const { inForce } = (await execute(page, { op: 'change', change: 'address', kiosk: 3, host: '127.0.0.1', port: 1 })) as ChangeResponse;
  await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(Number(inForce) - ALPHA));
  await page.keyboard.press('Enter');
  await expect(row('Kiosk 3 moves to 127.0.0.1:1')).toContainText(/members 1 2 3, in force from slot \d+/);
  const state = page.locator('.log-state');
  await expect(state).toContainText('Confirmed');
  await cluster.killKiosks([2, 3]);
  await expect(state).toContainText(/Not confirmed, \d+ s old/);
  await expect(page.getByTestId('why')).toContainText(/\d+ s old and not confirmed/);
  await goToScreen(page, 'Console');
  expect(await runInConsole(page, 'recover e2e nothing-since')).toContain('generation 2 of the site has begun');
  await goToScreen(page, 'Log');
  await expect(row('Recovery: ')).toContainText('goes on with kiosk 1 alone');
  await expect(state).toContainText('Confirmed');
  await goToScreen(page, 'Kiosks');
  await expect(page.locator('.chip', { hasText: 'Recovered once' })).toBeVisible();
});

test('a sale from before a crash is not made again from the reserve, even if the journal knows nothing of it', async ({ cluster }) => {
  await cluster.openSite(1);
  expect(await cluster.runClient(1, ['event', 'change', 'match', '--keep', '5'])).toMatchObject({ status: 0 });
  await expect.poll(async () => (await cluster.status(1)).reserve?.left).toEqual([{ event: 'match', n: 5 }]);
  // This saves the commit index, so that the kiosk still knows its reserve after the crash.
  await cluster.askUntilOk(1, { op: 'stolen', kiosks: [5], id: 'spare' });
  await cluster.close(1);
  const first = await cluster.askUntilOk<BuyResponse>(2, { op: 'buy', items: [{ n: 1 }], id: 'first' });
  const items = [{ event: 'match', category: 'adult', n: 1 }];
  const saved = { op: 'buy', requestId: 'first', kiosk: 1, clerk: 'operator', issued: first.slot - 1, at: Date.now(), items, secret: 7 };
  await writeFile(path.join(cluster.dataFolder(1), 'actions.json'), JSON.stringify([saved]));
  await cluster.killKiosks(OTHER_KIOSKS);

  const { page } = await cluster.open(1);
  await expect(statusStrip(page)).toBeVisible();
  const offline = await cluster.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1 }], id: 'second' });
  expect(offline).toMatchObject({ unreported: true, remaining: 4 });
  cluster.launchHeadless(...OTHER_KIOSKS);
  await expect(statusStrip(page)).toContainText('See the answer');
  await expect.poll(async () => (await cluster.status(1)).reserve?.unreported).toEqual([]);
  await expect.poll(async () => (await cluster.status(1)).warnings).toEqual([]);
  expect(await cluster.ask(1, { op: 'show' })).toMatchObject({ state: { events: [{ sold: 2 }] } });
});

const SIZES = [
  [640, 800],
  [1024, 600],
  [1024, 768],
  [1280, 800],
] as const;

test('a sale is cancelled in the list after a restart; at each step nothing is hidden, and axe finds nothing', async ({
  cluster,
}, info) => {
  await sellDuringStall(cluster, 'follower');
  const { app, page } = await cluster.restart(1);
  await expect(statusStrip(page)).toBeVisible();
  const checkLayout = async (name: string, check?: (height: number) => Promise<void>) => {
    for (const [width, height] of SIZES) {
      await resize(app, page, width, height);
      await expectCleanLayout(page, `${name}, ${width}x${height}`);
      await check?.(height);
    }
    // The theme setting is "system" here, so emulating the colour scheme switches it.
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.screenshot({ path: info.outputPath(`${name}-${colorScheme}.png`) });
      await expectAccessible(page, `${name}, ${colorScheme}`);
    }
  };
  await checkLayout('cut-off');
  const dialog = await openMessages(page);
  await checkLayout('checking');
  await press(dialog, 'Cancel this sale', 'Cancel the sale');
  await expect(dialog.getByTestId('delayed-action')).toHaveAttribute('data-state', 'cancelling');
  await expect(button(dialog, 'Cancel this sale')).toBeHidden();
  await checkLayout('cancelling');
  resume(cluster);
  await expect(dialog.getByTestId('delayed-action')).toHaveAttribute('data-state', 'refused');
  await page.keyboard.press('Escape');
  await expect(statusStrip(page)).toContainText('See the answer');
  await expect(eventTile(page, 'match')).toContainText('100 of 100 left');
  await cluster.waitUntilSelling(1);
  await sellAndDismiss(page, 2);
  await openMessages(page);
  await checkLayout('not-sold');
  await page.keyboard.press('Escape');
  await checkLayout('sell', async (height) => {
    const box = (await page.locator('.counter').boundingBox())!;
    expect(box.y + box.height).toBeLessThanOrEqual(height);
  });
  await cluster.kill(2);
  await goToScreen(page, 'Kiosks');
  await expect(page.getByTestId('kiosk-2')).toContainText('Not connected');
  await checkLayout('kiosks');
  await goToScreen(page, 'Log');
  await checkLayout('log');
});
