import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test as base, chromium, type Page } from '@playwright/test';
import { computeTileBounds } from '../main/app/window/layout';
import { startDisplay, windowEnvironment } from '../scripts/start/display.mjs';
import { writeSeasonFile } from '../scripts/start/season.mjs';
import { DEMO_LIST } from '../shared/constants';
import { expect, NIGHTLY, onlyInElectron, START_TIMEOUT_MS } from './harness/cluster';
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
    const files = await Site.create({ name: 'demo', args: ['--from', writeSeasonFile(path.join(ROOT, 'out', 'game.json'), 1)] });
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
  for (const [, kiosk, name] of text.matchAll(/at kiosk\s(\d)|in the print dialog|press (.+?)(?=[.,]|$| (?:and|to|for|below|again)\b)/gi)) {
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

function findGuide(page: Page) {
  return page.getByRole('region', { name: 'Guide' });
}

/** Waits until the guide in `page` speaks of `topic`, and does what it says. */
async function followGuide(topic: string, ...[page, ...rest]: [Page, readonly Page[], Parameters<typeof follow>[3]?]): Promise<void> {
  const guide = findGuide(page).filter({ hasText: topic });
  await follow(await guide.locator('p > strong').innerText({ timeout: 2 * START_TIMEOUT_MS }), page, ...rest);
}

/** Checks that the strips of the log in these windows end with an entry. */
async function expectLogsEnd(pages: readonly Page[], entry: string): Promise<void> {
  for (const page of pages) {
    await expect(page.locator('.log-strip li').first()).toHaveText(new RegExp(`^\\d+ ${entry}$`));
    await expect(page.locator('.log-strip li').first()).toBeInViewport({ ratio: 0.99 });
  }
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

/** Waits until a window refuses sales. For a moment after losing its majority, a kiosk still has a leader, and Buy sends it a sale. */
async function waitUntilRefusing(page: Page): Promise<void> {
  await expect.poll(async () => (await call(page, 'view')).notSellingCause?.kind ?? 'selling').toMatch(/^(no_majority|linkError)$/);
  await expect(page.getByTestId('majority-bar')).not.toHaveAttribute('data-connection', 'selling');
}

/** Waits for the welcome. The start script prints it after its own hand-over of the lead, which might undo that of a test. */
function waitForSetUp(terminal: { text: string }): Promise<void> {
  // These are its last words. The note on a slow start, which comes before it, also mentions Ctrl-C.
  return expect.poll(() => terminal.text).toContain('Ctrl-C stops them all');
}

const seasonTest = test.extend({ startArgs: ['--season'] });

seasonTest(
  'with the season, a visitor buys, prints, shows, crashes and unplugs the leader, and adds a kiosk, as the terminal says',
  NIGHTLY_IN_ELECTRON,
  async ({ windowOf, terminal }) => {
    // Five starts of Electron take minutes on a busy machine.
    test.slow();
    const pages = await Promise.all([windowOf(1), windowOf(2), windowOf(3)]);
    const [buyPage, logPage, kiosksPage] = pages;
    await waitForSetUp(terminal);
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
    await expect
      .poll(async () => (await call(logPage, 'view')).events.some(({ sold }) => sold > 0), { timeout: START_TIMEOUT_MS })
      .toBe(true);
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
    await expect(findGuide(logPage)).toHaveAttribute('data-step', 'show');
    await buttonThat('kills the kiosk', logPage).click();
    await checkThemes(logPage, 'crash');
    await letLead(logPage, 2);
    await confirmCrash(logPage);
    await expect(activity).toContainText('Lost contact with kiosk 2');
    await expect(findGuide(kiosksPage)).toBeVisible();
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
    await expect(findGuide(restartedPage)).toBeHidden();

    await letLead(buyPage, 1);
    await buttonThat('cuts this kiosk off', buyPage).click();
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
    await follow(findRow('cuts this kiosk off').text, buyPage, windows);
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

test(
  'five windows share the screen, and a crashed kiosk is started from any of them',
  NIGHTLY_IN_ELECTRON,
  async ({ windowOf, terminal }) => {
    test.slow();
    const windows = await Promise.all([1, 2, 3].map(windowOf));
    const [buyPage, , kiosksPage] = windows as [Page, Page, Page];
    await waitForSetUp(terminal);
    await goToScreen(kiosksPage, 'Kiosks');
    for (const kiosk of [4, 5]) {
      await demoButton(kiosksPage, 'Add kiosk').dblclick();
      await expect(kiosksPage.getByTestId('change-result')).toContainText(`Kiosk ${kiosk} has a vote`, { timeout: START_TIMEOUT_MS });
      windows.push(await windowOf(kiosk));
    }
    await expectTiled(windows, 1366, 768, 0.81);
    await demoButton(kiosksPage, 'Show').click();
    await expect(kiosksPage.locator('.log-fold').first()).toHaveText(/^Slots \d+ to \d+ were skipped on purpose/);
    for (let sale = 0; sale < 4; sale += 1) await execute(kiosksPage, { op: 'buy', items: [{ n: 1 }] });
    await expect(kiosksPage.locator('.log-rows > li').nth(9)).toBeInViewport({ ratio: 0.99 });
    await checkThemes(kiosksPage, 'the log in a half window');
    const fifthPage = windows[4]!;
    await sell(fifthPage, 1);
    await expect(resultPanel(fifthPage)).toContainText('Ticket 5');
    // A dialog with entries stays open.
    await printDialog(fifthPage).locator('.preview').click();
    await demoButton(fifthPage, 'Show').click({ force: true });
    await fifthPage.getByRole('button', { name: 'Later' }).click();

    await demoButton(buyPage, 'Unplug').click();
    await expect(buyPage.getByTestId('majority-bar')).toContainText('1 of 5');
    await waitUntilRefusing(buyPage);
    await demoButton(buyPage, 'Buy').click();
    await expect(buyPage.getByTestId('toast')).toHaveText(/^No majority/);
    await expectUncovered(buyPage, 'a refusal in a half window');
    // Only a kiosk that has crashed can be started, whichever side of the pulled cable a window is on.
    for (const page of [buyPage, kiosksPage]) await goToScreen(page, 'Kiosks');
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
  },
);

async function expectLargeDiagram(page: Page): Promise<void> {
  expect(await page.locator('.diagram').evaluate((diagram) => diagram.clientHeight / innerHeight)).toBeGreaterThan(0.35);
  await expect(page.getByTestId('protocol-sentence')).toBeInViewport({ ratio: 0.99 });
}

/** Confirms the open Crash dialog. The click may throw, because the page dies before it can acknowledge it. */
function confirmCrash(page: Page): Promise<void> {
  return page
    .getByRole('button', { name: 'Crash', exact: true })
    .click()
    .catch(() => undefined);
}

test('the guide leads through the story by taps alone, and starts it afresh', ELECTRON_ONLY, async ({ windowOf, terminal }, info) => {
  // Ten starts of Electron take minutes on a busy machine.
  test.slow();
  let windows = await Promise.all([1, 2, 3].map(windowOf));
  const [buyPage, page, leaderPage] = windows as [Page, Page, Page];
  const [guide, sentence] = [findGuide(page), page.getByTestId('protocol-sentence')];
  const expectStep = (step: string) => expect(guide).toHaveAttribute('data-step', step, { timeout: START_TIMEOUT_MS });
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
  const expectFirstMinute = async (pages: readonly Page[]) => {
    for (const other of pages) await expect(other.locator('.event')).toHaveText([/100 of 100 left/]);
    await expectLogsEnd(pages, 'kiosks 1-3');
    await expect(findGuide(pages[1]!)).toHaveAttribute('data-step', 'buy');
    for (const other of [pages[0]!, pages[2]!]) await expect(findGuide(other)).toBeHidden();
  };
  const animation = new Animation();
  await waitForSetUp(terminal);
  const listed = [...terminal.text.matchAll(/^ {2}(\w+(?: \w+)?) {2,}(?!npm| )/gm)].map(([, name]) => name!);
  await expect(buyPage.locator('.demo-bar strong')).toHaveText(listed);
  expect(terminal.text).toContain('the guide in the window of kiosk 2');
  await expectTiled(windows, 1366, 768, 0.81);
  await expectFirstMinute(windows);
  await checkThemes(page, 'the guide');
  await animation.addFrame('Three kiosks sell one pool of 100 tickets, without a server.', 3, windows);

  await followGuide('no server', page, windows);
  await expectLogsEnd(windows, 'ticket 1');
  await expect(leaderPage.locator('.event')).toContainText('99 of 100 left');
  await animation.addFrame('Kiosk 1 sells a ticket. It is in every log at once.', 3.5, windows);
  await followGuide('the whole log', page, windows);
  await expect(printDialog(buyPage)).toBeHidden();
  await expect(leaderPage.locator('.log-rows')).toContainText('Buy 1 × UCSB v UCLA');
  await expect(page.locator('.diagram-row[data-type=chosen]').last()).toContainText('buy 1');
  await expect(page.locator('.diagram-row:is([data-type=commit], [data-type=accept]:has-text("shift"))')).toHaveCount(0);
  await compareWith([leaderPage], ': buy 1');
  await animation.addFrame('With a stable leader, one round of Accept is enough.', 3.5, [page, buyPage, leaderPage]);

  // On a busy machine, the checks above may have caused an election.
  await letLead(leaderPage, 3);
  await followGuide('follow the next sale', page, windows);
  await checkThemes(page, 'slow motion');
  await followGuide('Kiosk 3 leads', page, windows);
  await expect(page.locator('[data-type=disconnected]').last()).toContainText('kiosk 3');
  await expect(guide).toContainText('It finds the open sale');
  await animation.addCloseUp('In slow motion: the leader proposes a sale, and crashes.', 4, page, buyPage);
  await expect(resultPanel(buyPage)).toContainText('Slow motion is on');
  await expect(page.locator('[data-type=promise]').last()).toContainText(/slot \d+: buy 1, accepted in \d+\.2\.3/);
  await animation.addCloseUp('The others hold an election. A promise reports the open sale …', 4, page, buyPage);
  await expectStep('majority');
  await expect(sentence).toContainText(/The sale in slot \d+ is saved/);
  await expectLargeDiagram(page);
  await expect(resultPanel(buyPage)).toContainText('Ticket 2');
  await expect(button(page, 'Slow motion')).toHaveAttribute('aria-pressed', 'false');
  await animation.addCloseUp('… and the new leader finishes it. No sale is lost.', 4, page, buyPage);
  await compareWith([buyPage], `prepare ballot ${(await call(page, 'view')).ballot}`);

  await followGuide('as long as they are a majority', page, windows);
  await waitUntilRefusing(page);
  await followGuide('The majority is gone', page, windows);
  await expect(page.getByTestId('toast')).toHaveText(/^No majority/);
  await expectCleanLayout(page, 'a refused sale');
  await followGuide('remember everything', page, windows);
  const [firstPage, thirdPage] = await Promise.all([windowOf(1), windowOf(3)]);
  windows = [firstPage, page, thirdPage];
  await expectStep('grow');
  await expectLogsEnd(windows, 'ticket 2');
  await animation.addFrame('A crashed kiosk restarts, and catches up.', 2.5, [thirdPage, firstPage, page]);

  for (const [kiosk, topic] of [
    [4, 'A new kiosk'],
    [5, 'Four kiosks'],
  ] as const) {
    await followGuide(topic, page, windows);
    await expect(thirdPage.getByTestId('change-result')).toContainText(`Kiosk ${kiosk} has a vote`, { timeout: 2 * START_TIMEOUT_MS });
    windows.push(await windowOf(kiosk));
  }
  await expectStep('split');
  await expectLogsEnd(windows, 'kiosks 1-5');
  await expect(page.locator('.diagram-row:is([data-type^=barrier], [data-type^=log-])')).toHaveCount(0);
  await expect(page.locator('.diagram-fold').first()).toBeAttached();
  await goToScreen(thirdPage, 'Sell');
  await expectTiled(windows, 1366, 768, 0.81);
  const [left, right] = [
    [firstPage, windows[3]!],
    [thirdPage, page, windows[4]!],
  ];
  await animation.addFrame('Kiosks 4 and 5 join, by an entry in the log.', 3, [...left.toReversed(), ...right]);

  await followGuide('a majority is three', page, windows);
  await expect(firstPage.getByTestId('majority-bar')).toContainText('2 of 5');
  await waitUntilRefusing(firstPage);
  // The guide names kiosk 4 if it sees that one go first.
  await expect(guide).toContainText(/no majority.*At kiosk\s1, press Buy/s);
  await followGuide('are no majority', page, windows);
  await expect(firstPage.getByTestId('toast')).toHaveText(/^No majority/);
  await expectUncovered(firstPage, 'a refusal in a half window');
  await expect(thirdPage.getByTestId('majority-bar')).toContainText(/3 of 5.*[235] leads/);
  await followGuide('The other three', page, windows);
  await expectLogsEnd(right, 'ticket 3');
  await expectLogsEnd(left, 'kiosks 1-5');
  await checkThemes(firstPage, 'a half window that is cut off');
  await animation.addFrame('The network splits. Two refuse to sell, and three sell on.', 4, [...right, ...left]);
  await followGuide('on the left lack it', page, windows);
  await expectLogsEnd(windows, 'ticket 3');
  await expect(firstPage.getByTestId('toast')).toBeHidden();
  await animation.addFrame('The network is mended. All five have one log again.', 4, [...left, ...right]);
  await animation.save(info.outputPath('demo.gif'), page);

  await followGuide('for good', page, windows);
  await expectLogsEnd(windows.slice(0, 4), 'kiosks 1-4');
  await expect(guide).toContainText('That was Multi-Paxos');
  await expectCleanLayout(page, 'the end of the guide');
  await press(page, 'Hide the guide');
  await expect(guide).toBeHidden();
  await expect(page.getByTestId('toast')).toContainText('press Watch and then Guide');
  await press(page, 'Guide', 'Start afresh');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: 'Start afresh' })
    .click()
    .catch(() => undefined);
  await expect.poll(() => terminal.text, { timeout: 2 * START_TIMEOUT_MS }).toMatch(/begins afresh.*Ctrl-C stops them all/s);
  windows = await Promise.all([1, 2, 3].map(windowOf));
  await expectFirstMinute(windows);

  // A sell-out is no dead end.
  await execute(windows[0]!, { op: 'buy', items: [{ n: 100 }] });
  await expect(findGuide(windows[1]!)).toContainText('Every ticket is sold');
  await expect(button(windows[1]!, 'Start afresh')).toBeEnabled();
});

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
