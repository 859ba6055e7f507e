import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test as base, chromium, type Page } from '@playwright/test';
import { startDisplay, windowEnvironment } from '../scripts/start/display.mjs';
import { expect, onlyInElectron, SEASON_ARGS, START_TIMEOUT_MS } from './harness/cluster';
import { ROOT } from './harness/process';
import { Site } from './harness/site';
import { execute } from './helpers/api';
import { resultPanel, sell } from './helpers/clerk';
import { checkThemes, expectCleanLayout } from './helpers/looks';

/** Runs the real `npm start`, as a first-time visitor would. */

const ELECTRON_ONLY = onlyInElectron('it is about the windows of npm start');

/** A script that is preloaded into the start script. It gives each window a debugging port, through which the test controls it. */
const PRELOAD_SCRIPT = `const processes = require('node:child_process');
const { spawn } = processes;
processes.spawn = (command, args, options) =>
  spawn(command, args.includes('--demo') ? ['--remote-debugging-port=0', ...args] : args, options);
require('node:module').syncBuiltinESMExports();`;

const test = base.extend<{ desktop: string; windowOf: (kiosk: number) => Promise<Page> }>({
  desktop: ['1366x768', { option: true }],
  windowOf: async ({ desktop }, use) => {
    const files = await Site.create({ name: 'demo', args: SEASON_ARGS });
    const home = files.folder;
    const site = path.join(home, 'demo');
    await rename(files.siteFolder, site);
    const hook = path.join(home, 'control.cjs');
    await writeFile(hook, PRELOAD_SCRIPT);
    const display = await startDisplay({ size: desktop });
    const env = { ...windowEnvironment(display), QUORUM_HOME: home, TMPDIR: home, LANGUAGE: 'en' };
    const startProcess = spawn(process.execPath, ['--require', hook, path.join(ROOT, 'scripts/start.mjs')], { env, stdio: 'ignore' });
    const ended = once(startProcess, 'exit');
    await use(async (kiosk) => {
      let page!: Page;
      await expect(async () => {
        const [port] = (await readFile(path.join(site, `kiosk-${kiosk}/window/DevToolsActivePort`), 'utf8')).split('\n');
        const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`);
        page = browser.contexts()[0]!.pages()[0]!;
        await expect(demoButton(page, 'Buy')).toBeVisible();
        await expect(page.getByRole('button', { name: /^Demo clerk/ })).toBeVisible();
      }).toPass({ timeout: START_TIMEOUT_MS });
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

/** Checks that the windows are side by side on the desktop, and that each shows all its tabs and demo buttons. */
async function expectSideBySide(pages: readonly Page[], width: number, zoom: number): Promise<void> {
  for (const [index, page] of pages.entries()) {
    await expect
      .poll(() => page.evaluate(() => [screenX, outerWidth, devicePixelRatio]))
      .toEqual([index * width, width, expect.closeTo(zoom)]);
    for (const button of await page.locator('.tab, .demo-bar button').all()) await expect(button).toBeInViewport({ ratio: 0.99 });
    await expectCleanLayout(page, `window ${index + 1}`);
  }
}

async function savePicture(pages: readonly Page[], file: string): Promise<void> {
  const shots: string[] = [];
  // Playwright's own screenshots ignore the zoom.
  for (const page of pages) shots.push((await (await page.context().newCDPSession(page)).send('Page.captureScreenshot')).data);
  const picture = await pages[0]!.evaluate(async (encodedImages) => {
    const images = encodedImages.map((shot) => Object.assign(new Image(), { src: `data:image/png;base64,${shot}` }));
    await Promise.all(images.map((image) => image.decode()));
    const gap = 8;
    const { width, height } = images[0]!;
    const canvas = Object.assign(document.createElement('canvas'), { width: images.length * (width + gap) - gap, height });
    for (const [index, image] of images.entries()) canvas.getContext('2d')!.drawImage(image, index * (width + gap), 0);
    return canvas.toDataURL().split(',')[1]!;
  }, shots);
  await writeFile(file, picture, 'base64');
}

test(
  'a visitor buys, prints, shows, crashes and unplugs the leader, and adds a kiosk, without a terminal',
  ELECTRON_ONLY,
  async ({ windowOf }, info) => {
    const pages = await Promise.all([windowOf(1), windowOf(2), windowOf(3)]);
    const [buyPage, logPage, kiosksPage] = pages;
    await expectSideBySide(pages, 455, 0.81);

    await sell(buyPage, 2);
    await expect(logPage.locator('.log-row').first()).toContainText('Buy 2 × UCSB v UCLA, Adult');
    await expect(logPage.locator('.log-state')).toContainText('1,198 of 1,200 left');
    const dialog = buyPage.getByRole('dialog');
    const printButton = dialog.getByRole('button', { name: 'Print', exact: true });
    const printBox = await printButton.boundingBox();
    await printButton.click();
    await expect(dialog.getByRole('button', { name: 'Open' })).toBeVisible();
    expect(await dialog.getByRole('button', { name: 'Done' }).boundingBox()).toEqual(printBox);
    // Once printing has finished, a tap outside the dialog both closes it and presses the button that was tapped.
    const nextEvent = buyPage.locator('.event').nth(1);
    await expect(nextEvent.getByText('Has an offline reserve')).toBeInViewport({ ratio: 0.99 });
    await nextEvent.click({ force: true });
    await expect(dialog).toBeHidden();
    await expect(nextEvent).toHaveAttribute('aria-pressed', 'true');
    await buyPage.locator('.event').first().click();
    await expect(resultPanel(buyPage).getByRole('img')).toHaveAccessibleName('Kiosks that agree: 3 of 3');
    await savePicture(pages, info.outputPath('start.png'));
    await checkThemes(kiosksPage, 'the demo');

    const activity = kiosksPage.getByRole('region', { name: 'Latest activity' });
    await execute(logPage, { op: 'change', change: 'leader', kiosk: 2 });
    await expect(activity).toContainText('Kiosk 2 leads');
    await demoButton(logPage, 'Crash').click();
    await checkThemes(logPage, 'crash');
    // The click may throw, because the page dies before it can acknowledge it.
    await logPage
      .getByRole('button', { name: 'Crash', exact: true })
      .click()
      .catch(() => undefined);
    await expect(activity).toContainText(/Kiosk [13] leads.*Lost contact with kiosk 2/);
    await sell(buyPage, 1);
    await expect(resultPanel(buyPage)).toContainText('Ticket 3');
    const laterButton = dialog.getByRole('button', { name: 'Later' });
    await laterButton.click();
    await demoButton(kiosksPage, 'Restart').click();
    const restartedPage = await windowOf(2);
    await expect(restartedPage.locator('.log-state')).toContainText('1,197 of 1,200 left');

    await execute(restartedPage, { op: 'change', change: 'leader', kiosk: 1 });
    await demoButton(buyPage, 'Unplug').click();
    await expect(restartedPage.getByTestId('majority-bar')).toContainText(/2 of 3.*[23] leads/);
    await expect(buyPage.locator('.event').first()).toContainText('Cut off, no reserve');
    await nextEvent.click();
    await sell(buyPage, 1);
    await expect(resultPanel(buyPage)).toContainText('not yet reported');
    await laterButton.click();
    await savePicture([buyPage, restartedPage, kiosksPage], info.outputPath('unplugged.png'));
    await demoButton(buyPage, 'Crash').click();
    await expect(dialog).toContainText('it will be plugged in again');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    // The window of an unplugged kiosk can also restart crashed kiosks, and the toast that appears must not cover the demo's buttons.
    await demoButton(buyPage, 'Restart').click();
    const toastBox = (await buyPage.getByTestId('toast').boundingBox())!;
    expect(toastBox.y + toastBox.height).toBeLessThan((await demoButton(buyPage, 'Restart').boundingBox())!.y);
    await demoButton(buyPage, 'Plug in').click();
    await expect(restartedPage.locator('.log-row').filter({ hasText: /sale [\d.]+ reported/ })).toBeVisible();

    const addButton = kiosksPage.getByRole('button', { name: 'Add kiosk 4' });
    await expect(addButton).toBeInViewport({ ratio: 0.99 });
    await addButton.click();
    await expect(activity).toContainText('Kiosk 4 joined', { timeout: START_TIMEOUT_MS });
    const fourthPage = await windowOf(4);
    await sell(fourthPage, 1);
    await expect(resultPanel(fourthPage)).toContainText('Ticket 4');
    await demoButton(kiosksPage, 'Show').click();
    await expect(kiosksPage.locator('.log-fold').first()).toHaveText(/^\d+ no-ops fill slots \d+ to \d+$/);
  },
);

test.describe(() => {
  test.use({ desktop: '3840x2160' });
  test('on a 4K screen the three windows fill it, in larger print', ELECTRON_ONLY, async ({ windowOf }) => {
    const pages = await Promise.all([1, 2, 3].map(windowOf));
    await pages[0]!.reload();
    await expect(demoButton(pages[0]!, 'Buy')).toBeVisible();
    await expectSideBySide(pages, 1280, 1.6);
  });
});
