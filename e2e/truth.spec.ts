import { rename, rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { ALPHA } from '../main/paxos';
import type { ShowResponse } from '../shared/api/responses';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import type { ChangeResponse } from '../shared/commands/site/change.format';
import { moreAtNight } from '../shared/testing/depth';
import { type Cluster, expect, type KioskWindow, NIGHTLY, onlyInElectron, test } from './harness/cluster';
import { execute } from './helpers/api';
import {
  button,
  closeMessagesWhenDone,
  eventTile,
  goToScreen,
  openMessages,
  press,
  print,
  printDialog,
  putInCart,
  resize,
  resultPanel,
  runInConsole,
  sell,
  sellAndDismiss,
} from './helpers/clerk';
import { openFlow } from './helpers/flows';
import { checkThemes, expectCleanLayout } from './helpers/looks';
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

/** Prints the only unprinted sale from the list of messages. It was made at kiosk 1, which alone prints its originals. */
async function printSaleOfOtherKiosk(page: Page): Promise<void> {
  const messages = await openMessages(page);
  await expect(messages).toContainText('No. 1-2');
  await press(messages, /Print sale/);
  await expect(button(printDialog(page), 'Print')).toBeEnabled();
  await expect(printDialog(page)).toContainText('Only kiosk 1 prints the originals');
  await print(page);
  await closeMessagesWhenDone(messages);
  await expect(statusStrip(page)).toBeHidden();
}

const SIZES = [
  [640, 800],
  [1024, 600],
  [1024, 768],
  [1280, 800],
] as const;

/** Checks the layout at each size, and then applies axe's rules. */
async function checkLayout({ app, page }: KioskWindow, name: string): Promise<void> {
  for (const [width, height] of SIZES) {
    await resize(app, page, width, height);
    await expectCleanLayout(page, `${name}, ${width}x${height}`);
  }
  await checkThemes(page, name);
}

for (const role of moreAtNight(['leader'], ['follower'])) {
  test(`a sale in progress survives a crash of its kiosk, a ${role}: checking after the restart, then sold, and printed once`, async ({
    cluster,
  }) => {
    await sellDuringStall(cluster, role, makeEarlierSales);
    const { page } = await cluster.restart(1);
    await expect(statusStrip(page)).toContainText('1 action is being checked');
    await checkLayout(cluster.kiosk(1), 'cut-off');
    const dialog = await openMessages(page);
    // Only the stalled sale is listed, because the kiosk's own log has the outcomes of the earlier actions.
    const row = dialog.getByTestId('delayed-action');
    await expect(row).toHaveAttribute('data-state', 'checking');
    await expect(row).toContainText('4 × match, Adult');
    await expect(dialog.getByTestId('unprinted-sale')).toHaveCount(0);
    await expect(row).toContainText('not known yet');
    await checkLayout(cluster.kiosk(1), 'checking');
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
  await expect(button(dialog, 'Cancel this sale')).toBeHidden();
  await checkLayout(cluster.kiosk(1), 'cancelling');
  resume(cluster);
  await expect(row).toHaveAttribute('data-state', 'refused');
  await expect(row).toContainText(/nothing was sold/i);
  await expect(statusStrip(reopenedPage)).toContainText('See the answer');
  await checkLayout(cluster.kiosk(1), 'not-sold');
  await row.getByRole('button', { name: 'OK' }).click();
  await closeMessagesWhenDone(dialog);
  await expect(eventTile(reopenedPage, 'match')).toContainText('100 of 100 left');
  expect(await cluster.askUntilOk(2, { op: 'buy', id: 'elsewhere', items: [{ n: 4 }] })).toMatchObject({ tickets: [1, 2, 3, 4] });
  expect(await printedFiles(cluster)).toEqual([]);
});

test('the leader cancels its own sale while it is cut off', NIGHTLY, async ({ cluster }) => {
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

test('tickets that a dead kiosk began to print are offered at another one, which prints copies, also from its log', async ({ cluster }) => {
  await cluster.openSite(1, 2);
  await sellAndFailToPrint(cluster);
  await press(cluster.page(1), 'Later');
  await expect(statusStrip(cluster.page(1))).toContainText('1 sale is not printed');
  // Kiosk 1 shows the failure before it tells the log that no paper came out.
  const readCommands = async () => (await cluster.askUntilOk<ShowResponse>(2, { op: 'show' })).log.flatMap(({ commands }) => commands);
  await expect.poll(readCommands).toContainEqual(expect.objectContaining({ op: 'confirm', missing: true }));
  await cluster.close(1);
  await expect(statusStrip(cluster.page(2))).toContainText('1 sale from an unreachable kiosk is not printed');
  await cluster.waitUntilSelling(2);
  const page = cluster.page(2);
  await printSaleOfOtherKiosk(page);

  await goToScreen(page, 'Log');
  const rows = page.locator('.log-row');
  await expect(page.locator('.log-state')).toContainText('match 98 of 100 left');
  await expect(rows.last()).toContainText('Site opened by kiosks 1 2 3');
  await press(rows.filter({ hasText: 'Buy 2 × match, Adult' }), /Print sale/);
  await expect(printDialog(page).getByRole('img')).toHaveCount(2);
  await expect(printDialog(page)).toContainText('They will be marked COPY 2');
  await print(page);
  await expect(rows.filter({ hasText: /Print 2 tickets of sale \d+-1 → copies/ })).toHaveCount(2);
  // The log confirms the print only once: printing copies adds no second confirmation.
  await expect(rows.filter({ hasText: /2 tickets of sale \d+-1 sent to print|originals sent to print/ })).toHaveCount(1);
});

test(
  'a kiosk that loses its journal heals in its open window; a failing disk stops it with a message, and the others sell on',
  onlyInElectron('the window reloads its page'),
  async ({ cluster }) => {
    const { page } = await cluster.openSite(2);
    const buy = () => cluster.askUntilOk(1, { op: 'buy', items: [{ event: 'match', n: 1 }] });
    const journal = path.join(cluster.dataFolder(2), 'journal-000001.db');
    await rm(journal);
    await buy();
    await expect.poll(() => cluster.status(1)).toMatchObject({ incidents: [{ kind: 'lost-data', kiosk: 2 }] });
    await cluster.waitUntilSelling(2);
    expect(await sellAndDismiss(page, 1)).toBe('Ticket 2');

    // A link to itself makes every write fail. It replaces the journal in one step, because a file that is merely gone would heal.
    await symlink(journal, `${journal}.link`);
    await rename(`${journal}.link`, journal);
    await buy();
    await expect(page.getByRole('alert')).toContainText('This kiosk has stopped');
    await expect(page.getByRole('alert')).toContainText(/Kiosk 2 · code \w+$/);
    await expect(page.getByTestId('majority-bar')).toContainText('see the message');
    await expect(page.locator('.sell-button')).toBeDisabled();
    expect(await buy()).toMatchObject({ tickets: [4] });
  },
);

test('Kiosks and Log follow sales, changes of the site, a lost majority and a recovery', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  const row = (text: string) => page.locator('.log-row', { hasText: text });
  const state = page.locator('.log-state');

  await test.step('the log describes sales, cancellations and refunds', async () => {
    await goToScreen(page, 'Console');
    expect(await runInConsole(page, 'buy 3 --id first')).toContain('sold tickets 1-3');
    expect(await runInConsole(page, 'cancel first')).toContain('back in the pool');
    expect(await runInConsole(page, 'cancel never-asked')).toContain('nothing was sold, and nothing will be');
    expect(await runInConsole(page, 'buy 2 --id second')).toContain('sold tickets 1-2');
    await goToScreen(page, 'Log');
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
  });

  await test.step('a vote for a dead kiosk can be withdrawn, also after a reload', async () => {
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

  await test.step('the leader is changed, and a kiosk is not retired without a confirmation', async () => {
    await goToScreen(page, 'Kiosks');
    // On a busy machine a hand-over may time out. The screen then says to try again.
    await expect(async () => {
      await cluster.makeLeader(2);
      await openFlow(page, 3, 'Make leader', null);
      const changeResult = page.getByTestId('change-result');
      await expect(changeResult).toContainText(/Kiosk 3 (is now|has not become) the leader/);
      expect(await changeResult.textContent()).toContain('Kiosk 3 is now the leader');
    }).toPass();
    await expect(page.getByTestId('kiosk-3').locator('.chip')).toHaveText('Leader');
    const dialog = await openFlow(page, 2, 'Retire', null);
    await press(dialog, 'Cancel');
    await expect(dialog).toBeHidden();
    await expect(page.getByTestId('kiosk-2')).toHaveAttribute('data-membership', 'member');
  });

  await test.step('the log describes a change, and shows its age without a majority', async () => {
    await goToScreen(page, 'Log');
    const { inForce } = (await execute(page, { op: 'change', change: 'address', kiosk: 3, host: '127.0.0.1', port: 1 })) as ChangeResponse;
    await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(Number(inForce) - ALPHA));
    await page.keyboard.press('Enter');
    await expect(row('Kiosk 3 moves to 127.0.0.1:1')).toContainText(/members 1 2 3, in force from slot \d+/);
    await expect(state).toContainText('Confirmed');
    await cluster.killKiosks([2, 3]);
    await expect(state).toContainText(/Not confirmed, \d+ s old/);
    await expect(page.getByTestId('why')).toContainText(/\d+ s old and not confirmed/);
  });

  await test.step('one kiosk of three refuses to sell, and says why', async () => {
    await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'cut_off');
    await expect(page.getByTestId('majority-bar')).toContainText('Cut off');
    await goToScreen(page, 'Sell');
    await putInCart(page, 2);
    await expect(page.locator('.sell-button')).toBeDisabled();
    await expect(page.getByTestId('why')).toContainText('Check the network cable, and switch the other kiosks on (1 of 3 connected)');
    await goToScreen(page, 'Kiosks');
    await expect(page.getByTestId('kiosk-2')).toContainText(/Not connected, (seen just now|last seen \d+ s ago)/);
    await expect(page.getByTestId('kiosk-1')).toContainText('In sync');
    await expect(page.getByTestId('mesh').getByRole('img')).toHaveAccessibleName(/^Connections\.?$/);
    await expect(page.getByRole('button', { name: 'Give vote to kiosk 4' })).toBeDisabled();
    await expectCleanLayout(page, 'kiosks that are not connected');
    const dialog = await openFlow(page, 1, 'Retire', null);
    await expect(dialog.getByRole('button', { name: 'Retire' })).toBeDisabled();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await goToScreen(page, 'Console');
    expect(await runInConsole(page, 'buy 1')).toContain('nothing was sold');
    expect(await runInConsole(page, 'show')).toContain('not confirmed');
  });

  await test.step('it recovers alone', async () => {
    expect(await runInConsole(page, 'recover e2e nothing-since')).toContain('generation 2 of the site has begun');
    await goToScreen(page, 'Log');
    await expect(row('Recovery: ')).toContainText('goes on with kiosk 1 alone');
    await expect(state).toContainText('Confirmed');
    await goToScreen(page, 'Kiosks');
    await expect(page.locator('.chip', { hasText: 'Recovered once' })).toBeVisible();
  });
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
