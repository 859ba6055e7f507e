import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { ElectronApplication } from '@playwright/test';
import { CALL_CHANNEL } from '../shared/api/ipc';
import { expect, NIGHTLY, onlyInElectron, runInPage, test } from './harness/cluster';
import { execute, executeOk } from './helpers/api';
import {
  eventTile,
  goToScreen,
  openKioskWithShift,
  openSoloKiosk,
  press,
  printDialog,
  putInCart,
  resize,
  resultPanel,
  runInConsole,
  sell,
  sellAndDismiss,
} from './helpers/clerk';
import { enterManagerPin, finishFlow, flowDialog, retireKiosk, tapInFlow } from './helpers/flows';
import { KeyboardUser } from './helpers/keys';
import { auditScreen } from './helpers/looks';
import { pressInRow } from './helpers/manage';
import { readText, scanCodes, verifyCode, whyNoPdfTools } from './helpers/paper';

test('golden path: four clicks from an event to printed tickets, visible at every kiosk', async ({ cluster }) => {
  await cluster.openSite(1, 2, 3);
  const page = cluster.page(1);
  await sell(page, 2, 'match');
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'sold');
  await expect(resultPanel(page)).toContainText('Tickets 1-2');
  await expect(resultPanel(page)).toContainText('$24.00');
  const dialog = printDialog(page);
  await expect(dialog.getByRole('img')).toHaveCount(2);
  await expect(dialog.getByRole('button', { name: 'Print' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
  const files = await readdir(path.join(cluster.dataFolder(1), 'tickets'));
  expect(files).toEqual([expect.stringMatching(/^match-sale-\d+\.\d+-qk-1-[0-9a-f]{16}\.pdf$/)]);
  const pdf = await readFile(path.join(cluster.dataFolder(1), 'tickets', files[0]!), 'latin1');
  expect(pdf.startsWith('%PDF-')).toBe(true);
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(2);
  // The page is as wide as a printer's 72 mm, which are 204 points.
  expect(pdf).toMatch(/\/MediaBox \[0 0 20[34][\d.]* /);
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  // The last sale stays visible, and pressing Enter a second time does not sell again.
  await page.keyboard.press('Enter');
  await expect(resultPanel(page)).toContainText('Tickets 1-2');
  for (const id of [2, 3]) await expect(eventTile(cluster.page(id), 'match')).toContainText('98 of 100 left');
});

/** Keeps the page's requests from reaching its kiosk until `release` is called on the returned handle. */
function holdRequests(app: ElectronApplication) {
  return app.evaluateHandle(({ ipcMain }, channel) => {
    type Handler = (event: unknown, route: string, argument: unknown) => unknown;
    const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
    const handle = handlers.get(channel)!;
    const gate = { release: () => {} };
    const released = new Promise<void>((resolve) => {
      gate.release = resolve;
    });
    handlers.set(channel, async (event, route, argument) => {
      if (route === 'execute') await released;
      return handle(event, route, argument);
    });
    return gate;
  }, CALL_CHANNEL);
}

// CONTRIBUTING.md shows this test.
test('buy, close the window, restart, show', onlyInElectron('it closes the window'), async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await cluster.makeLeader(1);
  expect(await sellAndDismiss(page, 3)).toBe('Tickets 1-3');
  expect(await cluster.close(1)).toBe('SIGKILL');
  await cluster.askUntilOk(2, { op: 'buy', items: [{ n: 2 }] });
  const { page: restarted } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  await goToScreen(restarted, 'Console');
  expect(await runInConsole(restarted, 'show')).toMatch(/95 of 100 left.*tickets 1-3.*tickets 4-5/s);
});

test('a window shows which kiosks have agreed, also when the leader crashes; the last ticket is sold once', async ({ cluster }) => {
  const { page } = await cluster.openSite(1, 2);
  await cluster.makeLeader(3);
  const dots = (agreement: string) => page.locator(`header .agreement [data-agreement=${agreement}]`);
  await expect(dots('has')).toHaveCount(3);
  await cluster.kill(3);
  expect(await sellAndDismiss(page, 2)).toBe('Tickets 1-2');
  await expect(dots('has')).toHaveCount(2);
  await expect(dots('away')).toHaveCount(1);
  const agreementBadge = resultPanel(page).locator('.agreement');
  await expect(agreementBadge).toHaveAccessibleName('Kiosks that agree: 2 of 3');
  await cluster.start(3);
  await expect(dots('has')).toHaveCount(3);

  await test.step('a kiosk that hangs is shown as away, but still counts as having agreed to the earlier sale', async () => {
    cluster.signal(3, 'SIGSTOP');
    await expect(dots('away')).toHaveAttribute('data-kiosk', '3');
    await expect(agreementBadge).toHaveAccessibleName('Kiosks that agree: 3 of 3');
    cluster.signal(3, 'SIGCONT');
    await expect(dots('has')).toHaveCount(3);
    await cluster.waitUntilSelling(1, 2);
  });

  await test.step('two kiosks ask for the last ticket: one sells it, and the other says sold out', async () => {
    const firstPage = cluster.page(1);
    const secondPage = cluster.page(2);
    const pages = [firstPage, secondPage];
    await cluster.askUntilOk(3, { op: 'buy', items: [{ event: 'final', n: 9 }] });
    for (const page of pages) {
      await eventTile(page, 'final').click();
      await expect(eventTile(page, 'final')).toContainText('Only 1 left');
      await putInCart(page, 1);
      await expect(page.locator('.sell-button')).toBeEnabled();
    }
    // Hold both requests back until both buttons are pressed, so that neither screen can know of the other's sale.
    const gates = await Promise.all([1, 2].map((id) => holdRequests(cluster.kiosk(id).app)));
    for (const page of pages) await page.locator('.sell-button').click();
    await Promise.all(gates.map((gate) => gate.evaluate(({ release }) => release())));
    const readCounters = () => Promise.all(pages.map((page) => page.locator('.counter').innerText()));
    await expect
      .poll(async () => (await readCounters()).map((text) => /^Sold|Not sold/.exec(text)?.[0]).sort())
      .toEqual(['Not sold', 'Sold']);
    const loser = (await readCounters())[0]!.includes('Not sold') ? firstPage : secondPage;
    await expect(loser.locator('.counter')).toContainText('Sold out: final');
    await expect(eventTile(loser, 'final')).toContainText('Sold out');
    await expect(eventTile(loser, 'final')).toBeDisabled();
  });
});

test('two more kiosks sell without a vote, and get one from the window', NIGHTLY, async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await sellAndDismiss(page, 4);
  await goToScreen(page, 'Kiosks');
  const card = (id: number) => page.getByTestId(`kiosk-${id}`);
  await expect(card(1)).toBeVisible();
  await Promise.all([cluster.open(4), cluster.start(5)]);
  for (const id of [1, 4]) await expect(card(id)).toContainText('PDF to a folder');
  // A kiosk sells without a vote, and nothing warns of that.
  await cluster.waitUntilSelling(4);
  expect(await sellAndDismiss(cluster.page(4), 1)).toBe('Ticket 5');
  await expect(cluster.page(4).locator('.notices li:not([data-testid=set-up], [data-testid=open-sales])')).toHaveCount(0);
  const keys = new KeyboardUser(page);
  for (const id of [4, 5]) {
    await keys.activate(`Give vote to kiosk ${id}`);
    await expect(card(id)).toHaveAttribute('data-membership', 'member');
    await expect(page.getByTestId('change-result')).toHaveAttribute('data-state', 'done');
  }
  await expect(page.getByTestId('majority-bar')).toContainText('5 of 5 kiosks');
  const changes = page.getByRole('region', { name: 'History' }).getByRole('listitem');
  await expect(changes.first()).toContainText('Give kiosk 5 a voteVoters: Kiosk 1, Kiosk 2, Kiosk 3, Kiosk 4, Kiosk 5');
  // The new kiosks know the earlier sales. A majority is now three of five kiosks.
  expect(await cluster.askUntilOk(5, { op: 'buy', id: 'new', items: [{ n: 1 }] })).toMatchObject({ tickets: [6] });
  await cluster.killKiosks([2, 3]);
  expect(await sellAndDismiss(cluster.page(4), 1)).toBe('Ticket 7');
  await retireKiosk(page, 2, null, { isOff: true });
  await expect(card(2)).toContainText('Retired');
  await keys.activate('More for kiosk 3');
  await keys.activate(/^Take vote/);
  await expect(page.getByTestId('change-result')).toContainText('Kiosk 3 sells on without a vote. Voters now: 1 4 5');
  await expect(card(3).locator('.text-warn')).toHaveCount(0);
});

test('the next event is sold first, and a past one only after a manager has reopened it', NIGHTLY, async ({ soloSite }) => {
  const inHours = (hours: number) => `${new Date(Date.now() + hours * 3_600_000).toISOString().slice(0, 19)}Z`;
  await soloSite.editSite((site) => {
    const makeEvent = (id: string, name: string, hours: number) => ({ ...site.events[0]!, id, name, starts: inHours(hours) });
    return {
      ...site,
      events: [makeEvent('last', 'Last match', -7 * 24), makeEvent('next', 'Next match', 50), makeEvent('tonight', 'Tonight', -0.5)],
    };
  });
  const { page } = await openSoloKiosk(soloSite);
  const names = page.locator('.event .event-name');
  await expect(names).toHaveText(['Tonight', 'Next match']);
  await expect(page.locator('.event').first()).toHaveAttribute('aria-pressed', 'true');
  await sellAndDismiss(page, 2);
  await expect(resultPanel(page)).toContainText('Tonight');

  // A game that is sold out stays selected, and a new hold is for it too.
  await executeOk(page, { op: 'event', action: { kind: 'change', event: 'tonight', capacity: 2 } });
  const selected = page.locator('.event[aria-pressed="true"]');
  await expect(selected).toContainText(/Tonight.*Sold out/);
  await goToScreen(page, 'Will-call');
  await press(page, 'New hold');
  await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue('tonight');
  await press(page, 'Cancel');
  await goToScreen(page, 'Events');
  await expect(page.getByTestId('event-last')).toBeHidden();
  await page.getByText('Past events (1)').click();
  await press(page, 'Edit Last match', 'Cancel');
  await pressInRow(page, 'Last match', 'Open Last match');
  await expect(page.getByTestId('toast')).toContainText('on sale');
  await goToScreen(page, 'Sell');
  await expect(names).toHaveText(['Tonight', 'Next match', 'Last match']);
  // When tonight's event is over, the next one takes its place.
  await executeOk(page, { op: 'event', action: { kind: 'change', event: 'tonight', starts: inHours(-48) } });
  await page.reload();
  await expect(names.first()).toHaveText('Next match');
  await sell(page, 1);
  await expect(resultPanel(page)).toContainText('Next match');
  expect(await execute(page, { op: 'buy', items: [{ n: 1 }] })).toMatchObject({ event: 'next' });

  await press(page, 'Later');
  await executeOk(page, { op: 'event', action: { kind: 'cancel', event: 'next' } });
  await goToScreen(page, 'Will-call');
  await executeOk(page, { op: 'event', action: { kind: 'close', event: 'last' } });
  await goToScreen(page, 'Sell');
  await expect(page.getByText('No event is on sale')).toBeVisible();
  await press(page, 'Show the events');
  await page.getByText('Cancelled events (1)').click();
  await expect(page.getByTestId('event-next')).toBeVisible();
});

const CHECKING_TITLE = 'a sale without an answer is "checking", also after a reload and a crash of the page, until the answer arrives';
test(CHECKING_TITLE, onlyInElectron('it crashes the page, which the main process then loads again'), async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await cluster.makeLeader(1);
  const others = [2, 3];
  await putInCart(page, 4);
  // Pause the other kiosks just before the leader sends them the sale, so that its outcome is unknown.
  await cluster.stallAtNextAction(1, others);
  await page.locator('.sell-button').click();
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
  await expect(resultPanel(page)).toContainText('Checking');
  await expect(page.locator('.sell-button')).toBeDisabled();
  await page.reload();
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
  // The page crashes with the next customer's order in the cart.
  await putInCart(page, 3);
  await expect(page.locator('.checkout-amount')).toHaveText('$36.00');
  await app.evaluate(
    ({ BrowserWindow }) =>
      new Promise<void>((resolve) => {
        const { webContents } = BrowserWindow.getAllWindows().find((window) => window.isVisible())!;
        webContents.once('did-finish-load', () => resolve());
        webContents.forcefullyCrashRenderer();
      }),
  );
  const readElement = (selector: string, property = 'textContent') => runInPage(app, `document.querySelector('${selector}')?.${property}`);
  await expect.poll(() => readElement('[data-testid="result"]', 'dataset.state')).toBe('checking');
  await expect.poll(() => readElement('.checkout-amount')).toBe('$36.00');
  for (const id of others) cluster.signal(id, 'SIGCONT');
  await expect.poll(() => readElement('dialog[open]')).toMatch(/Sale \d+-\d+ · 4 tickets/);
  await expect.poll(() => readElement('.event')).toContain('96 of 100 left');
  await expect.poll(() => readElement('[data-testid="cart"]')).toContain('3 × Adult');
});

const LINE = 'No refunds after kick-off. Brought to you by Müller & <Sons>, who wish the Gauchos a fine evening at Harder Stadium.';

test("printed tickets are readable, have the site's own line, and their code is signed by the site", async ({ soloSite }) => {
  const skipReason = whyNoPdfTools();
  test.skip(skipReason !== null, skipReason ?? '');
  const { app, page } = await openKioskWithShift(soloSite);
  await resize(app, page, 1024, 600);
  await goToScreen(page, 'Kiosks');
  await press(page, 'Edit: Name, time zone, region');
  await enterManagerPin(page, '4711');
  await flowDialog(page).getByLabel('Line on every ticket').fill(LINE);
  await auditScreen(page, 'ticket line');
  await tapInFlow(page, 'Save');
  await finishFlow(page, 'Saved for all kiosks');

  await goToScreen(page, 'Sell');
  await putInCart(page, 98);
  // This is the viewport of the demo's half window. An ordinary window of that size would be zoomed.
  await page.setViewportSize({ width: 560, height: 428 });
  expect(await page.locator('.choice-count').evaluate((count) => count.scrollWidth - count.clientWidth), 'the count is cut').toBe(0);
  await resize(app, page, 1024, 600);
  await sell(page, 3, 'match');
  const dialog = printDialog(page);
  const folder = path.join(soloSite.dataFolder(1), 'tickets');
  await dialog.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
  const [ticketFile = ''] = await readdir(folder);
  const ticketText = await readText(path.join(folder, ticketFile));
  for (const part of ['ADMIT ONE', 'Adult', '$12.00', 'Kiosk 1', LINE]) expect(ticketText.replace(/\s+/g, ' ')).toContain(part);
  // The dialog still shows what was printed, not the next copy.
  const readPreview = async () => decodeURIComponent((await dialog.getByAltText('Ticket 1', { exact: true }).getAttribute('src')) ?? '');
  await expect(page.getByText('Saved as PDF').filter({ visible: true })).toHaveCount(1);
  expect(await readPreview()).not.toContain('COPY');
  const saleFields = { ok: true, event: 'match', sale: expect.stringMatching(/^\d+\.1$/), secret: expect.any(Number), signer: 1 };
  const expected = [1, 2, 3].map((number) => ({ ...saleFields, number }));
  const codes = await scanCodes(path.join(folder, ticketFile));
  expect(await Promise.all([...codes].map((code) => verifyCode(code, soloSite.siteFile)))).toEqual(expect.arrayContaining(expected));
  // A sheet has the same codes, and says that these are copies.
  await dialog.getByRole('button', { name: 'Choose another' }).click();
  await dialog.getByLabel('Paper').selectOption('sheet');
  await dialog.getByRole('button', { name: 'Print copies' }).click();
  await expect.poll(async () => (await readdir(folder)).filter((name) => name.endsWith('.pdf')).length).toBe(2);
  const sheet = (await readdir(folder)).find((name) => name.endsWith('.pdf') && name !== ticketFile)!;
  expect(await readText(path.join(folder, sheet))).toContain('COPY 1');
  expect(await readPreview()).toContain('COPY 1');
  await dialog.getByLabel('Paper').selectOption('roll80');
  const receipts: string[] = [];
  for (const button of ['Receipt only', 'Receipt, copy 1']) {
    await dialog.getByRole('button', { name: button, exact: true }).click();
    const knownFiles = new Set(receipts);
    const listNewFiles = async () => (await readdir(folder)).filter((name) => /^receipt-.*\.pdf$/.test(name) && !knownFiles.has(name));
    await expect.poll(listNewFiles).toHaveLength(1);
    receipts.push(...(await listNewFiles()));
  }
  const receiptTexts = await Promise.all(receipts.map((name) => readText(path.join(folder, name))));
  expect(receiptTexts.map((text) => /COPY \d+/.exec(text)?.[0] ?? 'original')).toEqual(['original', 'COPY 1']);
  for (const text of receiptTexts) expect(text).toContain('$36.00');
  expect([...(await scanCodes(path.join(folder, sheet)))].sort()).toEqual([...codes].sort());
});

test('a price stays visible from event to event', onlyInElectron('its Chromium can lose a text'), async ({ soloSite }) => {
  // From each event to the next, both the amount and the number of prices change.
  const prices = [1_600, 1_400, 1_200, 1_400];
  const events = prices.map((price, index) => ({
    id: `game-${index}`,
    name: `Game ${index}`,
    capacity: 60,
    categories: ['Adult', 'Child', 'Senior', 'Student'].slice(0, 4 - index).map((name) => ({ id: name.toLowerCase(), name, price })),
  }));
  await soloSite.editSite((site) => ({ ...site, events }));
  const { page } = await openSoloKiosk(soloSite);
  for (const index of [1, 0, 3, 2, 0, 2, 1, 3]) {
    await eventTile(page, `Game ${index}`).click();
    await expect(page.locator('.choice-price').first()).toHaveText(`$${prices[index]! / 100}.00`);
    for (const amount of await page.locator('.choice-price .fitted').all()) expect(await amount.isVisible()).toBe(true);
  }
  const hasContainerInFieldset = () =>
    [...document.querySelectorAll('fieldset *')].some((part) => getComputedStyle(part).containerType !== 'normal');
  await expect(page.locator('.payment-notes')).toBeVisible();
  expect(await page.evaluate(hasContainerInFieldset)).toBe(false);
});
