import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test as base, chromium, type Page } from '@playwright/test';
import { computeTileBounds } from '../main/app/window/layout';
import { startDisplay, windowEnvironment } from '../scripts/start/display.mjs';
import { DEMO_LIST } from '../shared/constants';
import { expect, NIGHTLY, onlyInElectron, SEASON_ARGS, START_TIMEOUT_MS } from './harness/cluster';
import { ROOT } from './harness/process';
import { Site } from './harness/site';
import { Animation } from './helpers/animation';
import { call, execute } from './helpers/api';
import { button, goToScreen, press, printDialog, putInCart, resultPanel, sell } from './helpers/clerk';
import { expectUncovered } from './helpers/covered';
import { expectSameMessages } from './helpers/diagram';
import { checkThemes, expectCleanLayout } from './helpers/looks';

/** Runs the real `npm start`, as a first-time visitor would. */

const ELECTRON_ONLY = onlyInElectron('it is about the windows of npm start');
const NIGHTLY_IN_ELECTRON = { ...ELECTRON_ONLY, tag: [ELECTRON_ONLY.tag, NIGHTLY.tag] };

/** How long a check waits before `letLead` looks at the leader again. */
const RETRY_MS = 5_000;

/** A script that is preloaded into the start script. It gives each window a debugging port, through which the test controls it. */
const PRELOAD_SCRIPT = `const processes = require('node:child_process');
const { spawn } = processes;
processes.spawn = (command, args, options) =>
  spawn(command, args.includes('--demo') ? ['--remote-debugging-port=0', ...args] : args, options);
require('node:module').syncBuiltinESMExports();`;

const test = base.extend<{ desktop: string; startArgs: string[]; terminal: { text: string }; windowOf: (kiosk: number) => Promise<Page> }>({
  desktop: ['1366x768', { option: true }],
  startArgs: [[], { option: true }],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's needs from this pattern
  terminal: ({}, use) => use({ text: '' }),
  windowOf: async ({ desktop, startArgs, terminal }, use) => {
    const files = await Site.create({ name: 'demo', args: SEASON_ARGS });
    const home = files.folder;
    const site = path.join(home, 'demo');
    await rename(files.siteFolder, site);
    const hook = path.join(home, 'control.cjs');
    await writeFile(hook, PRELOAD_SCRIPT);
    const display = await startDisplay({ size: desktop });
    const env = { ...windowEnvironment(display), QUORUM_HOME: home, TMPDIR: home, LANGUAGE: 'en' };
    const startProcess = spawn(process.execPath, ['--require', hook, path.join(ROOT, 'scripts/main.mjs'), 'start', ...startArgs], {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    startProcess.stderr.on('data', (chunk) => {
      terminal.text += chunk;
    });
    const ended = once(startProcess, 'exit');
    await use(async (kiosk) => {
      let page!: Page;
      // After a restart the file has the old port at first. A window also has a hidden page for printing.
      await expect(async () => {
        const [port] = (await readFile(path.join(site, `kiosk-${kiosk}/window/DevToolsActivePort`), 'utf8')).split('\n');
        const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`);
        const findPage = () =>
          browser
            .contexts()[0]!
            .pages()
            .find((other) => /^(app|http):/.test(other.url()));
        await expect.poll(findPage).toBeDefined();
        page = findPage()!;
      }).toPass({ timeout: 2 * START_TIMEOUT_MS });
      await expect(demoButton(page, 'Buy')).toBeVisible();
      await expect(page.getByRole('button', { name: /^Demo clerk/ })).toBeVisible();
      return page;
    });
    startProcess.kill('SIGTERM');
    await ended;
    await display.stop();
    await files.remove();
  },
});
test.skip(process.platform !== 'linux', 'it needs a virtual display');

function demoButton(page: Page, name: string) {
  return page.getByRole('complementary').getByRole('button', { name: new RegExp(`^${name}`) });
}

/** Clicks a demo button while a sale's print dialog is open. The dialog's backdrop gets the click, so Playwright has to be forced. */
async function clickBesidePrintDialog(page: Page, name: string): Promise<void> {
  const { y, height } = (await printDialog(page).boundingBox())!;
  expect(y + height).toBeLessThan((await demoButton(page, name).boundingBox())!.y);
  await demoButton(page, name).click({ force: true });
  await expect(printDialog(page)).toBeHidden();
}

/**
 * Does what a text says: each "press Name", in the window that the last "at kiosk N" or "in the print dialog" has named, or else `here`.
 * @param windows by kiosk, from 1
 * @param onPressed is called after each button
 */
async function follow(text: string, here: Page, windows: readonly Page[], onPressed?: (name: string) => Promise<void>): Promise<void> {
  expect(text).toMatch(/press /i);
  let page = here;
  for (const [, kiosk, name] of text.matchAll(/at kiosk (\d)|in the print dialog|press (.+?)(?=[.,]|$| (?:and|to|again) )/gi)) {
    if (name === undefined) {
      page = kiosk
        ? windows[Number(kiosk) - 1]!
        : await Promise.any(
            windows.map((other) =>
              printDialog(other)
                .waitFor()
                .then(() => other),
            ),
          );
      continue;
    }
    const [own, inBar] = [button(page, name), demoButton(page, name)];
    await expect(own.or(inBar).last(), `"${text}" names a button`).toBeEnabled();
    await expectUncovered(page, `before ${name}`);
    if (await own.isVisible()) await (name === 'Crash' ? confirmCrash(page) : own.click());
    else await inBar.click({ force: await printDialog(page).isVisible() });
    await onPressed?.(name);
  }
}

/** Waits until the guide in `page` speaks of `topic`, and does what it says. */
async function followGuide(topic: string, ...[page, ...rest]: [Page, readonly Page[], Parameters<typeof follow>[3]?]): Promise<void> {
  const guide = page.getByRole('region', { name: 'Guide' }).filter({ hasText: topic });
  await follow(await guide.locator('p').innerText(), page, ...rest);
}

/**
 * Checks that each window has its tile of the desktop, and shows all its tabs, demo buttons and keys at the given zoom factor.
 * @param pages the windows of kiosks 1 to 3, or 1 to 5
 */
async function expectTiled(pages: readonly Page[], width: number, height: number, zoom: number): Promise<void> {
  for (const [index, page] of pages.entries()) {
    const isHalf = pages.length === 5 && index !== 1;
    const bounds = computeTileBounds({ x: 0, y: 0, width, height }, index + 1, isHalf);
    await expect
      .poll(() => page.evaluate(() => ({ x: screenX, y: screenY, width: outerWidth, height: outerHeight, zoom: devicePixelRatio })))
      .toEqual({ ...bounds, zoom: expect.closeTo(zoom, 1) });
    for (const control of await page
      .locator('.tab, .demo-bar button, .key, .categories button, .sell-button:visible, .result button')
      .all())
      await expect(control).toBeInViewport({ ratio: 0.99 });
    // A half window is meant for a mouse, so the rules for touch targets don't apply to it.
    await (isHalf ? expectUncovered : expectCleanLayout)(page, `window ${index + 1}`);
  }
}

/** Hands the lead to a kiosk until `page` knows that it leads and `check` passes. On a busy machine, an election may come at any time. */
function letLead(page: Page, kiosk: number, check?: () => Promise<void>): Promise<void> {
  return expect(async () => {
    if ((await call(page, 'view')).leader !== kiosk) await execute(page, { op: 'change', change: 'leader', kiosk });
    expect((await call(page, 'view')).leader).toBe(kiosk);
    await check?.();
  }).toPass({ timeout: START_TIMEOUT_MS });
}

/** Waits for the demo's guest list. The start script adds it after its own hand-over of the lead, which might undo that of a test. */
function waitForSetUp(page: Page): Promise<void> {
  return expect.poll(async () => (await call(page, 'view')).lists).not.toEqual([]);
}

test(
  'a visitor buys, prints, shows, crashes and unplugs the leader, and adds a kiosk, as the terminal says',
  ELECTRON_ONLY,
  async ({ windowOf, terminal }) => {
    // Five starts of Electron take minutes on a busy machine.
    test.slow();
    const pages = await Promise.all([windowOf(1), windowOf(2), windowOf(3)]);
    const [buyPage, logPage, kiosksPage] = pages;
    // These are the last words of the welcome. The note on a slow start, which comes before it, also mentions Ctrl-C.
    await expect.poll(() => terminal.text).toContain('Ctrl-C stops them all');
    const rows = [...terminal.text.matchAll(/^ {2}(\w+(?: \w+)?) {2,}(?!npm| )(.*)$/gm)].map(([, name, text]) => ({
      name: name!,
      text: text!,
    }));
    await expect(buyPage.locator('.demo-bar strong')).toHaveText(rows.map(({ name }) => name));
    await expect(pages[Number(/guide in the window of kiosk (\d)/.exec(terminal.text)![1]) - 1]!.locator('.guide')).toBeVisible();
    const findRow = (promise: string) => rows.find(({ text }) => text.includes(promise))!;
    /** Returns the button of which the terminal promises this. */
    const buttonThat = (promise: string, page: Page) => demoButton(page, findRow(promise).name);
    await buttonThat('shows the state and the committed log', logPage).click();
    await goToScreen(kiosksPage, 'Kiosks');
    await expectTiled(pages, 1366, 768, 0.81);
    const activity = kiosksPage.getByRole('region', { name: 'Latest activity' });
    await waitForSetUp(logPage);
    await letLead(logPage, 2, async () => {
      await expect(activity).toContainText('Kiosk 2 leads', { timeout: RETRY_MS });
      // The log opens on the story. It names the new leader at once, and folds the reserves and shifts.
      await expect(logPage.locator('.log-leader').first()).toHaveText(/^Kiosk 2 leads, in ballot \d+\.1\.2$/, { timeout: RETRY_MS });
    });
    await expect(logPage.locator('.log-rows')).toContainText('housekeeping');
    await expect(logPage.locator('.log-rows')).not.toContainText(/Take a reserve|Shift opened|Clerk demo|Guest list/);

    await putInCart(buyPage, 2);
    await buttonThat('sells the cart', buyPage).click();
    await expect(logPage.locator('.log-row', { hasNotText: 'housekeeping' }).first()).toContainText('Buy 2 × UCSB v UCLA, Adult');
    await expect(logPage.locator('.log-state')).toContainText('98 of 100 left');
    const dialog = buyPage.getByRole('dialog');
    const printButton = dialog.getByRole('button', { name: 'Print', exact: true });
    const printBox = await printButton.boundingBox();
    await follow(findRow('sells the cart').text, buyPage, pages);
    await expect(dialog.getByRole('button', { name: 'Open' })).toBeVisible();
    expect(await dialog.getByRole('button', { name: 'Done' }).boundingBox()).toEqual(printBox);
    // Once printing has finished, a tap outside the dialog both closes it and presses the button that was tapped.
    await buyPage.locator('.tab', { hasText: 'Sales' }).click({ force: true });
    await expect(dialog).toBeHidden();
    await expect(buyPage.getByTestId('sales')).toBeVisible();
    await goToScreen(buyPage, 'Sell');
    const nextEvent = buyPage.locator('.event').nth(1);
    await expect(nextEvent.getByText('Has an offline reserve')).toBeInViewport({ ratio: 0.99 });
    await expect(resultPanel(buyPage).getByRole('img')).toHaveAccessibleName('Kiosks that agree: 3 of 3');
    await checkThemes(kiosksPage, 'the demo');

    await buttonThat('shows the messages', logPage).click();
    await expect(logPage.getByRole('region', { name: 'Guide' }).locator('[data-done=true]')).toHaveCount(1);
    await buttonThat('kills the kiosk', logPage).click();
    await checkThemes(logPage, 'crash');
    await letLead(logPage, 2);
    await confirmCrash(logPage);
    await expect(activity).toContainText('Lost contact with kiosk 2');
    await expect(activity).toContainText(/Kiosk [13] leads/);
    await expect(buyPage.getByTestId('majority-bar')).toContainText(/2 of 3.*[13] leads/);
    await buttonThat('or else one ticket', buyPage).dblclick();
    await expect(resultPanel(buyPage)).toContainText('Ticket 3');
    await clickBesidePrintDialog(buyPage, 'Watch');
    await goToScreen(buyPage, 'Sell');
    await buttonThat('brings the crashed kiosks back', kiosksPage).click();
    const restartedPage = await windowOf(2);
    await demoButton(restartedPage, 'Show').click();
    await expect(restartedPage.locator('.log-state')).toContainText('97 of 100 left');
    const windows = [buyPage, restartedPage, kiosksPage];

    await letLead(buyPage, 1);
    await buttonThat('makes a partition', buyPage).click();
    await expect(restartedPage.getByTestId('majority-bar')).toContainText(/2 of 3.*[23] leads/);
    await expect(buyPage.locator('.event').first()).toContainText('Cut off, no reserve');
    await demoButton(buyPage, 'Buy').click();
    await expect(buyPage.getByTestId('toast')).toHaveText(/^No majority/);
    await expect(resultPanel(buyPage)).not.toContainText('Sold');
    await expectUncovered(buyPage, 'a refusal');
    await nextEvent.click();
    await demoButton(buyPage, 'Buy').click();
    await expect(resultPanel(buyPage)).toContainText('not yet reported');
    await clickBesidePrintDialog(buyPage, 'Crash');
    await expect(dialog).toContainText('it will be plugged in again');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await follow(findRow('makes a partition').text, buyPage, windows);
    await expect(restartedPage.locator('.log-row').filter({ hasText: /sale [\d-]+ reported/ })).toBeVisible();
    await goToScreen(restartedPage, 'Gate');
    await expect(restartedPage.getByTestId('verdict')).toContainText(`type ${DEMO_LIST.code} and press Enter`);
    await expectCleanLayout(restartedPage, 'the gate of the demo');
    // The first game may be tomorrow.
    await restartedPage.getByLabel('Entry for').selectOption({ index: 1 });
    await restartedPage.locator('.gate-code input').fill(DEMO_LIST.code);
    await restartedPage.keyboard.press('Enter');
    await expect(restartedPage.getByTestId('verdict')).toHaveAttribute('data-tone', 'good');

    await buttonThat('starts the next kiosk', kiosksPage).dblclick();
    await expect(kiosksPage.getByTestId('change-result')).toContainText('Kiosk 4 has a vote', { timeout: 2 * START_TIMEOUT_MS });
  },
);

test('five windows share the screen, and a crashed kiosk is started from any of them', NIGHTLY_IN_ELECTRON, async ({ windowOf }) => {
  test.slow();
  const windows = await Promise.all([1, 2, 3].map(windowOf));
  const [buyPage, , kiosksPage] = windows as [Page, Page, Page];
  await waitForSetUp(buyPage);
  await goToScreen(kiosksPage, 'Kiosks');
  for (const kiosk of [4, 5]) {
    await demoButton(kiosksPage, 'Add kiosk').dblclick();
    await expect(kiosksPage.getByTestId('change-result')).toContainText(`Kiosk ${kiosk} has a vote`, { timeout: START_TIMEOUT_MS });
    windows.push(await windowOf(kiosk));
  }
  await expectTiled(windows, 1366, 768, 0.81);
  await demoButton(kiosksPage, 'Show').click();
  await expect(kiosksPage.locator('.log-fold').first()).toHaveText(/^Slots \d+ to \d+ were skipped on purpose/);
  await expect(kiosksPage.locator('.log-rows > li').nth(9)).toBeInViewport({ ratio: 0.99 });
  await checkThemes(kiosksPage, 'the log in a half window');
  await demoButton(kiosksPage, 'Add kiosk').click();
  await expect(kiosksPage.getByTestId('toast')).toContainText('All kiosks');
  const fifthPage = windows[4]!;
  await sell(fifthPage, 1);
  await expect(resultPanel(fifthPage)).toContainText('Ticket 1');
  // A dialog with entries stays open.
  await printDialog(fifthPage).locator('.preview').click();
  await demoButton(fifthPage, 'Show').click({ force: true });
  await fifthPage.getByRole('button', { name: 'Later' }).click();

  await demoButton(buyPage, 'Unplug').click();
  await expect(buyPage.locator('.event').first()).toContainText('Cut off, no reserve');
  await demoButton(buyPage, 'Buy').click();
  await expect(buyPage.getByTestId('toast')).toHaveText(/^No majority/);
  await expectUncovered(buyPage, 'a refusal in a half window');
  // Only a kiosk that has crashed can be started, whichever side of the pulled cable a window is on.
  await demoButton(buyPage, 'Add kiosk').click();
  await fifthPage.evaluate(() => void window.kiosk.call('execute', { op: 'exit' }));
  for (const page of [buyPage, kiosksPage]) {
    await expect(page.getByRole('button', { name: 'Start kiosk 5' })).toBeVisible();
    await expect(page.getByRole('button', { name: /^Start kiosk/ })).toHaveCount(1);
  }
  // The toast must not cover the demo's buttons.
  await demoButton(buyPage, 'Restart').click();
  await expect(buyPage.getByTestId('toast')).toHaveText('Starting kiosk 5.');
  const toastBox = (await buyPage.getByTestId('toast').boundingBox())!;
  expect(toastBox.y + toastBox.height).toBeLessThan((await demoButton(buyPage, 'Restart').boundingBox())!.y);
  await expect(demoButton(buyPage, 'Restart')).toBeDisabled();
});

async function expectLargeDiagram(page: Page): Promise<void> {
  expect(await page.locator('.diagram').evaluate((diagram) => diagram.clientHeight / innerHeight)).toBeGreaterThan(0.5);
  await expect(page.getByTestId('protocol-sentence')).toBeInViewport({ ratio: 0.99 });
}

/** Confirms the open Crash dialog. The click may throw, because the page dies before it can acknowledge it. */
function confirmCrash(page: Page): Promise<void> {
  return page
    .getByRole('button', { name: 'Crash', exact: true })
    .click()
    .catch(() => undefined);
}

test(
  'the guide leads through the story, and the diagram has what the other kiosks received',
  NIGHTLY_IN_ELECTRON,
  async ({ windowOf }, info) => {
    const pages = await Promise.all([windowOf(1), windowOf(2), windowOf(3)]);
    const [buyPage, page, leaderPage] = pages;
    const guide = page.getByRole('region', { name: 'Guide' });
    const sentence = page.getByTestId('protocol-sentence');
    const expectTicks = (count: number) => expect(guide.locator('[data-done=true]')).toHaveCount(count);
    /** Waits until the paused diagram has, from the message with the given text on, just what these windows' kiosks have recorded. */
    const compareWith = (others: readonly Page[], since: string) =>
      expect(async () => {
        await press(page, 'Pause', 'Housekeeping');
        try {
          for (const other of others) await expectSameMessages(page, 2, await call(other, 'trace', { after: 0 }), since);
        } finally {
          await press(page, 'Housekeeping', 'Resume');
        }
      }).toPass({ timeout: START_TIMEOUT_MS });
    const animation = new Animation();
    await expectTiled(pages, 1366, 768, 0.81);
    await waitForSetUp(page);
    await letLead(leaderPage, 3);
    await expectTicks(0);
    for (const watcher of [page, leaderPage]) {
      await expectLargeDiagram(watcher);
      await expect(watcher.locator('.diagram-row[data-type=accept], .protocol-slot').filter({ hasText: /lend|clerk|shift/ })).toHaveCount(
        0,
      );
    }
    expect(await leaderPage.locator('.identity-name').evaluate((box) => box.scrollWidth <= box.clientWidth)).toBe(true);
    await checkThemes(page, 'the guide');
    await animation.addFrame('Three kiosks sell from one pool of tickets, without a server.', 2.5, pages);

    // On a busy machine, the checks above may have caused an election.
    await letLead(leaderPage, 3);
    await followGuide('It sells a ticket', page, pages);
    await expectTicks(1);
    await expect(sentence).toContainText(/is chosen.*one round of Accept is enough/);
    await expect(leaderPage.getByTestId('protocol-sentence')).toContainText(/[23] of 3 accepted it/);
    await expect(leaderPage.locator('.diagram-row[data-type=accept]').last().locator('[data-to]')).toHaveCount(2);
    await compareWith([leaderPage], ': buy 1');
    await animation.addFrame('Kiosk 1 sells a ticket. A stable leader needs one Accept.', 3.5, [leaderPage, buyPage, page]);

    await followGuide('the same sale', page, pages);
    await expect(printDialog(buyPage)).toBeHidden();
    await expect(leaderPage.locator('.log-rows')).toContainText('Buy 1 × UCSB v UCLA');
    await animation.addFrame('Every kiosk has the sale in its log.', 2.5, [leaderPage, buyPage, page]);

    await followGuide('follow each message', page, pages);
    await checkThemes(page, 'slow motion');
    await followGuide('At kiosk 3, the leader', page, pages);
    await expect(page.locator('[data-type=disconnected]').last()).toContainText('kiosk 3');
    await expect(guide).toContainText('If the leader is gone, watch the election');
    await animation.addCloseUp('In slow motion: the leader proposes a sale, and crashes.', 5, page, buyPage);
    await expect(resultPanel(buyPage)).toContainText('Slow motion is on');
    await expect(page.locator('[data-type=promise]').last()).toContainText(/slot \d+: buy 1, accepted in \d+\.2\.3/);
    await animation.addCloseUp('The others hold an election. A promise reports the open sale …', 5, page, buyPage);
    await expectTicks(3);
    await expect(sentence).toContainText(/The sale in slot \d+ is saved/);
    await expectLargeDiagram(page);
    await expect(resultPanel(buyPage)).toContainText('Ticket 2');
    await animation.addCloseUp('… and the new leader finishes it. No sale is lost.', 5, page, buyPage);
    await compareWith([buyPage], `prepare ballot ${(await call(page, 'view')).ballot}`);

    await expectTicks(3);
    await followGuide('nothing can be chosen', page, pages);
    await expect(guide).toContainText(/Cal Poly.* still sells, because/);
    await expectTicks(3);
    // The header has room for one message, and counts the unprinted sales of kiosk 1.
    await expect(page.locator('.notices-count')).toHaveText('+1');
    await expect(page.locator('.notices li:not(.visually-hidden)')).toHaveText([/^No majority/]);
    await followGuide('a sale refused', page, pages, async (name) => {
      if (name !== 'Buy') return;
      await expect(page.getByTestId('toast')).toHaveText(/^No majority/);
      await expectCleanLayout(page, 'a refused sale');
    });
    await expectTicks(4);
    await expect(page.locator('.diagram-lane[data-unlinked=true]')).toHaveText(['Kiosk 1', 'Kiosk 3']);
    await expect(sentence).toHaveText(
      /^This kiosk reaches 1 of 3 kiosks\. Without a majority, nothing can be chosen\.It sells only its reserve/,
    );
    await animation.addFrame('One kiosk of three is no majority, and chooses nothing.', 3, [page]);

    await followGuide('The kiosks come back', page, pages);
    const [firstPage, thirdPage] = await Promise.all([windowOf(1), windowOf(3)]);
    await expectTicks(5);
    await expect(guide).toContainText(/All have caught up, to slot \d+/);
    await demoButton(thirdPage, 'Show').click();
    await expect(thirdPage.locator('.log-state')).toContainText('98 of 100 left');
    // A window that has restarted finds the ticks and the switch as they are.
    await demoButton(firstPage, 'Watch').click();
    await expect(firstPage.locator('.guide [data-done=true]')).toHaveCount(5);
    await expect(button(firstPage, 'Slow motion')).toHaveAttribute('aria-pressed', 'true');
    await goToScreen(firstPage, 'Sell');
    await expect(page.getByTestId('toast')).toBeHidden();
    const windows = [page, firstPage, thirdPage];
    await animation.addFrame('The others restart, and catch up.', 2.5, windows);

    for (const kiosk of [4, 5]) {
      await expectTicks(5);
      await followGuide(`Kiosk ${kiosk} starts`, page, [firstPage, page, thirdPage]);
      await expect(button(page, 'Slow motion')).toHaveAttribute('aria-pressed', 'false');
      // The good news is a line on the Kiosks screen and a toast on the others. Both go away without a tap.
      if (kiosk === 5) await demoButton(thirdPage, 'Watch').click();
      const news = thirdPage.getByTestId(kiosk === 5 ? 'toast' : 'change-result');
      await expect(news).toContainText(`Kiosk ${kiosk} has a vote`, { timeout: START_TIMEOUT_MS });
      windows.push(await windowOf(kiosk));
      await expect(news).toBeHidden();
    }
    await expectTicks(6);
    // Nothing is left over for a dialog at the next start.
    await expect.poll(async () => (await call(thirdPage, 'actions')).actions).toEqual([]);
    await expect(guide).toContainText('That was Multi-Paxos');
    await expect(sentence).toContainText('makes kiosks 1, 2, 3, 4, 5 the members');
    await expect(thirdPage.locator('.diagram-lane')).toHaveCount(5);
    await checkThemes(thirdPage, 'the guide in a half window');
    for (const watcher of [page, thirdPage])
      for (const part of await watcher
        .locator('.diagram-lane, .protocol-sentence, .protocol-slot:last-child, .diagram-row:last-child')
        .all())
        await expect(part).toBeInViewport({ ratio: 0.99 });
    await demoButton(thirdPage, 'Show').click();
    await animation.addFrame('Kiosks 4 and 5 join, by an entry in the log.', 3, windows);
    await press(page, 'Hide the guide');
    await expect(guide).toBeHidden();
    await execute(page, { op: 'change', change: 'leader', kiosk: 2 });
    await expect(page.getByTestId('protocol-state')).toContainText('Leader');
    await sell(windows[4]!, 4);
    await press(windows[4]!, 'Later');
    await expect(sentence).toContainText(/[345] of 5 accepted it/);
    await compareWith(windows.slice(1), ': buy 4');
    await animation.addFrame('Kiosk 5 sells. A majority is now three of five.', 4, windows);
    await animation.save(info.outputPath('demo.gif'), page);
    await press(page, 'Guide');
    await expectTicks(6);
    await followGuide('a partition', page, []);
    await expect(page.getByTestId('offline')).toHaveText(/^No majority/);
  },
);

test.describe('a large screen', NIGHTLY, () => {
  test.use({ desktop: '3840x2160' });
  test('on a 4K screen the three windows fill it, in larger print', ELECTRON_ONLY, async ({ windowOf }) => {
    const pages = await Promise.all([1, 2, 3].map(windowOf));
    await pages[0]!.reload();
    await expect(demoButton(pages[0]!, 'Buy')).toBeVisible();
    await expectTiled(pages, 3840, 2160, 1.6);
  });
});

test.describe('npm run dev', NIGHTLY, () => {
  test.use({ startArgs: ['--dev'] });

  test('replaces an edited style in place, and reloads the page for an edited script', ELECTRON_ONLY, async ({ windowOf }) => {
    const page = await windowOf(1);
    // Other tests need the real sources unchanged. Vite serves and watches this folder too, and Git ignores it.
    const parent = path.join(ROOT, 'playwright-report');
    await mkdir(parent, { recursive: true });
    const folder = await mkdtemp(path.join(parent, 'edited-'));
    const [style, script] = [path.join(folder, 'style.css'), path.join(folder, 'script.ts')];
    const readColour = () => page.evaluate(() => getComputedStyle(document.body).getPropertyValue('--edited'));
    try {
      await writeFile(style, 'body { --edited: red }');
      await writeFile(script, "import './style.css'; document.body.dataset.edited = 'no';");
      await page.evaluate(`import(${JSON.stringify(`/@fs${script}`)})`);
      expect(await readColour()).toBe('red');

      await writeFile(style, 'body { --edited: green }');
      await expect.poll(readColour).toBe('green');
      await expect(page.locator('body')).toHaveAttribute('data-edited', 'no');

      await Promise.all([page.waitForEvent('load'), writeFile(script, '')]);
      await expect(demoButton(page, 'Buy')).toBeVisible();
      await expect(page.locator('body')).not.toHaveAttribute('data-edited');
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
