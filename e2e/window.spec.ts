import { existsSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onlyInElectron, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { buildAppCommand } from './harness/launch';
import { TestProcess } from './harness/process';
import { call } from './helpers/api';
import {
  goToScreen,
  HUMAN_PACE,
  openSoloKiosk,
  press,
  print,
  resultPanel,
  runInConsole,
  scanBarcode,
  sell,
  sellAndDismiss,
} from './helpers/clerk';

test.use({ site: ['--event', 'match=100:1200'] });

test('the keyboard is enough to sell and print, but a scanner sells nothing; the console answers like the client', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  for (const code of ['QK31A4', '0012345678905', '4A5']) {
    await scanBarcode(page, code);
    await expect(page.getByTestId('cart')).toBeHidden();
    await expect(resultPanel(page)).toHaveAttribute('data-state', 'idle');
  }
  // Reload the page first. Otherwise the next keys would follow the scan so closely that they would count as part of it.
  await page.reload();
  await soloSite.waitUntilSelling(1);
  await page.keyboard.type('12', HUMAN_PACE);
  await expect(page.locator('.cart-what')).toHaveText(['12 × Adult']);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Sell 12 tickets for $144.00?' }).getByRole('button', { name: 'Cancel' })).toBeFocused();
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key, HUMAN_PACE);
  await expect(resultPanel(page)).toContainText('Tickets 1-12');
  await print(page);
  // The console's code must not be loaded until that screen is opened. Each loaded module has an element in the page's <head>.
  const script = (name: string) => page.locator(`head [src*="/${name}-"], head [href*="/${name}-"]`).first();
  await expect(script('index')).toBeAttached();
  await expect(script('ConsoleScreen')).not.toBeAttached();
  await goToScreen(page, 'Console');
  await expect(script('ConsoleScreen')).toBeAttached();
  expect(await runInConsole(page, 'buy 2')).toContain('sold tickets 13-14 for match, $24.00 (sale ');
  expect(await runInConsole(page, 'buy two')).toContain('the number of tickets is a whole number from 1 to 100, not "two"');
  expect(await runInConsole(page, 'status')).toContain('kiosk 1 is leader');
  // The console must print the same text as `npm run client`, so run each line in both. Commands that change the state carry a request id,
  // so that the second run returns the result of the first.
  for (const line of [
    'help',
    'status',
    'buy 2 --id twice',
    'buy 999 --id many',
    'buy 1 opera --id none',
    'void 99.1 --id gone',
    'verify QK3NONSENSE',
    'show match --last 2',
    'show',
    'nonsense',
  ]) {
    const output = await runInConsole(page, line);
    expect(output.trimEnd(), line).toBe((await soloSite.runClient(1, line.split(' '), { json: false })).stdout.trimEnd());
  }
  // A log that is longer than the console does not scroll the state away.
  for (let sale = 0; sale < 40; sale += 1) await soloSite.askUntilOk(1, { op: 'buy', items: [{ n: 1 }] });
  await runInConsole(page, 'show');
  const shown = page.locator('.console-entry').last();
  await expect(shown.locator('.console-row').last()).toBeInViewport();
  await expect(shown.locator('.console-row').first()).not.toBeInViewport();
  await expect(shown.locator('.console-summary')).toBeInViewport({ ratio: 0.9 });
  await runInConsole(page, 'nonsense');
  // The Up key recalls earlier lines without losing the current one, and the Tab key completes a word.
  const field = page.getByRole('textbox', { name: 'Command' });
  await field.fill('buy 1 ma');
  await page.keyboard.press('ArrowUp');
  await expect(field).toHaveValue('nonsense');
  await page.keyboard.press('ArrowUp');
  await expect(field).toHaveValue('show');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(field).toHaveValue('buy 1 ma');
  await page.keyboard.press('Tab');
  await expect(field).toHaveValue('buy 1 match');
  await page.keyboard.press('Tab');
  await expect(field).toHaveValue('buy 1 match/adult ');
  await field.fill('st');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('status').filter({ hasText: 'stop' })).toBeVisible();
  await expect(page.locator('.console-entry').last()).toBeInViewport();

  await test.step('exit kills the process', async () => {
    const child = app.process();
    const exitSignal = new Promise<string | null>((resolve) => child.once('exit', (_code, signal) => resolve(signal)));
    await field.fill('exit');
    await page.keyboard.press('Enter').catch(() => undefined);
    expect(await exitSignal).toBe('SIGKILL');
  });
});

const RESUME_TITLE = 'a leader that slept checks whether it still leads; a data folder has one window; an uncaught error ends the process';
test(RESUME_TITLE, onlyInElectron('it is about the main process and its window'), async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await cluster.makeLeader(1);
  const readBallot = async () => (await call(page, 'view')).ballot;
  const ballotBefore = await readBallot();
  await app.evaluate(({ powerMonitor }) => powerMonitor.emit('resume'));
  await expect.poll(readBallot).not.toBe(ballotBefore);
  await cluster.waitUntilSelling(1);

  const windowFocused = app.evaluate(
    ({ BrowserWindow }) =>
      new Promise<void>((resolve) => {
        const window = BrowserWindow.getAllWindows().find((other) => other.isVisible())!;
        window.focus = () => resolve();
      }),
  );
  const secondStart = await cluster.startSecondInstance(1);
  expect(secondStart).toEqual({ status: 1, stderr: expect.stringContaining('is already open with the data folder') });
  await windowFocused;
  await sellAndDismiss(page, 1);

  // An uncaught error must end the process, although Electron by default keeps running.
  const exitCode = new Promise<number | null>((resolve) => app.process().once('exit', resolve));
  await app.evaluate(() => void Promise.reject(new Error('nobody caught this'))).catch(() => undefined);
  expect(await exitCode).toBe(70);
});

const THREADS_TITLE = 'a kiosk outlasts a hanging disk and a blocked main thread, but an uncaught error in its own thread ends the process';
test(THREADS_TITLE, onlyInElectron('it is about the threads and signals of Electron'), async ({ soloSite }, info) => {
  const { app, page } = await openSoloKiosk(soloSite);

  await test.step('an action that waits for the disk says so, and ends when the disk answers', async () => {
    await runInKioskThread(app, () => {
      const { promises } = process.getBuiltinModule('node:fs');
      const { rename } = promises;
      const repairSignal = process.getBuiltinModule('node:events').once(process, 'disk-repaired');
      promises.rename = (from, to) => repairSignal.then(() => rename(from, to));
    });
    await sell(page, 1);
    await expect(page.getByTestId('write_stalled')).toContainText('The disk does not answer');
    await runInKioskThread(app, () => (process as NodeJS.EventEmitter).emit('disk-repaired'));
    await expect(resultPanel(page)).toContainText('Ticket 1');
    await expect(page.getByTestId('write_stalled')).toBeHidden();
  });

  await test.step('a tool that a signal ends does not report success', async () => {
    const command = buildAppCommand(['--tool', 'client', ...soloSite.kioskArgs(1)]);
    for (const signal of ['SIGTERM', 'SIGINT'] as const) {
      const tool = new TestProcess(command, { input: null, env: { ...process.env, QUORUM_HOME: soloSite.folder } });
      tool.type('status');
      expect(await tool.waitForLine(/kiosk 1 is /), tool.stderr).not.toBeNull();
      // Windows has no signals, and kills the process.
      expect([130, signal]).toContain(await tool.end(signal));
    }
  });

  await test.step('the kiosk sells while the main thread is blocked', async () => {
    const flagFile = info.outputPath('blocked');
    const blockingCall = app.evaluate((_electron, file) => {
      const fs = process.getBuiltinModule('node:fs');
      fs.writeFileSync(file, '');
      while (fs.existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }, flagFile);
    await expect.poll(() => existsSync(flagFile)).toBe(true);
    expect(await soloSite.ask(1, { op: 'buy', items: [{ n: 1 }] })).toMatchObject({ ok: true });
    rmSync(flagFile);
    await blockingCall;
  });

  const exitCode = new Promise<number | null>((resolve) => app.process().once('exit', resolve));
  await runInKioskThread(app, () => setImmediate(() => void Promise.reject(new Error('nobody caught this')))).catch(() => undefined);
  expect(await exitCode).toBe(70);
});

test(
  'an installed app has no slow motion, even with the demo’s site file and switch; a text size outlasts a restart',
  onlyInElectron('it zooms the window'),
  async ({ soloSite }) => {
    await soloSite.editSite((site) => ({ ...site, demo: true }));
    await writeFile(path.join(soloSite.siteFolder, 'slow-motion'), '');
    const { page } = await soloSite.open(1, ['--installed']);
    await expect(page.getByRole('button', { name: /^Demo clerk/ })).toBeVisible();
    await call(page, 'setSlowMotion', 'on');
    expect(await call(page, 'view')).toMatchObject({ isSlowMotion: false });
    await press(page, /^Demo clerk/, /^Language and appearance/);
    const sizes = page.getByRole('group', { name: 'Text size' }).locator('label');
    await expect(sizes.first()).toHaveText('100%');
    await sizes.nth(1).click();
    await page.waitForFunction(() => Math.abs(devicePixelRatio - 1.1) < 0.001);
    const restarted = await soloSite.restart(1);
    expect(await call(restarted.page, 'view')).toMatchObject({ isSlowMotion: true });
    await restarted.page.waitForFunction(() => Math.abs(devicePixelRatio - 1.1) < 0.001);
  },
);
