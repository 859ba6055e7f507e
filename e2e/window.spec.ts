import { existsSync, rmSync } from 'node:fs';
import { type Cluster, expect, onlyInElectron, result, sellAndDismiss, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { runProgram } from './harness/process';
import { call } from './helpers/api';
import { type } from './helpers/boxOffice';
import { go, openAlone } from './helpers/clerk';

const ONE_EVENT = ['--event', 'match=100:1200'];
test.use({ site: ONE_EVENT });

test('the log shows the state first, then every committed entry, and prints a past sale', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  for (const n of [1, 2]) await sellAndDismiss(page, n);
  await go(page, 'Log');
  await expect(page.locator('.log-state')).toContainText('match 97 of 100 left');
  const rows = page.locator('.log-row');
  await expect(rows.first()).toContainText('Buy 2 × match, Adult → sale');
  await expect(rows.last()).toContainText('Site opened by kiosks 1 2 3');
  await rows
    .first()
    .getByRole('button', { name: /Print sale/ })
    .click();
  const dialog = page.getByRole('dialog', { name: 'Print tickets' });
  await expect(dialog.getByRole('img')).toHaveCount(2);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('scanning a ticket or another barcode on the Sell screen sells nothing', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  for (const code of ['QK21A4', '0012345678905', '4A5']) {
    await page.keyboard.type(code);
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('quantity')).toHaveAttribute('data-none', 'true');
    await expect(result(page)).toHaveAttribute('data-state', 'idle');
  }
});

test('the keyboard is enough to sell and print; the console answers like the client', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await page.keyboard.press('1');
  await page.keyboard.press('2');
  await expect(page.getByTestId('quantity')).toHaveText('12');
  await page.keyboard.press('Enter');
  await expect(result(page)).toContainText('Tickets 1-12');
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Print' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('print-job')).toContainText('Saved as');
  await page.keyboard.press('Enter');
  await go(page, 'Console');
  const output = page.getByRole('log');
  await type(page, 'buy 2');
  await expect(output).toContainText('sold tickets 13-14 match/adult -> sale');
  await type(page, 'buy two');
  await expect(output).toContainText('the number of tickets is a whole number from 1 to 100, not "two"');
  await type(page, 'status');
  await expect(output).toContainText(/kiosk 1 is (leader|follower)/);
  // The same text as from `npm run client`. A request with an id gets the same answer twice.
  for (const line of [
    'help',
    'status',
    'buy 2 --id twice',
    'buy 999 --id many',
    'buy 1 opera --id none',
    'void 99.1 --id gone',
    'verify QK2NONSENSE',
    'show match --last 2',
    'show',
    'nonsense',
  ]) {
    const said = await type(page, line);
    expect(said.trimEnd(), line).toBe(await clientSays(cluster, 1, line));
  }
  // Up brings back earlier lines without losing the current one. Tab completes a word.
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
  // Suggestions do not cover the last answer.
  await expect(page.getByRole('status').filter({ hasText: 'stop' })).toBeVisible();
  await expect(page.locator('.console-entry').last()).toBeInViewport();
});

test('the page loads the code of another screen when it is opened', async ({ cluster }) => {
  await cluster.open(1);
  const page = cluster.page(1);
  // The page's head lists modules that it loads later.
  const named = (script: string) => page.locator(`head [src*="/${script}-"], head [href*="/${script}-"]`).first();
  await expect(page.locator('.frame')).toBeVisible();
  await expect(named('index')).toBeAttached();
  await expect(named('commandLine')).not.toBeAttached();
  await go(page, 'Console');
  await expect(named('commandLine')).toBeAttached();
});

/** The output of the command-line client for a line. */
async function clientSays(cluster: Cluster, kiosk: number, line: string): Promise<string> {
  const { stdout } = await cluster.client(kiosk, line.split(' '), { json: false });
  return stdout.trimEnd();
}

const SLEPT = 'a leader that slept checks whether it still leads; a data folder has one window; an uncaught error ends the process';
test(SLEPT, onlyInElectron('it is about the main process and its window'), async ({ cluster }) => {
  await cluster.openSite(1, 2, 3);
  const leader = await cluster.leader(1);
  const { app, page } = cluster.kiosk(leader);
  const ballot = async () => (await call(page, 'view')).ballot;
  const before = await ballot();
  await app.evaluate(({ powerMonitor }) => powerMonitor.emit('resume'));
  await expect.poll(ballot).not.toBe(before);
  await cluster.selling(1, 2, 3);

  // Starting the kiosk again shows the existing window.
  const shown = app.evaluate(
    ({ BrowserWindow }) =>
      new Promise<void>((resolve) => {
        const window = BrowserWindow.getAllWindows().find((other) => other.isVisible())!;
        window.focus = () => resolve();
      }),
  );
  const second = await cluster.startAgain(leader);
  expect(second).toEqual({ status: 1, stderr: expect.stringContaining('is already open with the data folder') });
  await shown;
  await sellAndDismiss(page, 1);

  // By default Electron would continue.
  const ended = new Promise<number | null>((resolve) => app.process().once('exit', resolve));
  await app.evaluate(() => void Promise.reject(new Error('nobody caught this'))).catch(() => undefined);
  expect(await ended).toBe(70);
});

const THREADS = 'a kiosk sells while the main thread is blocked, and an uncaught error in its own thread ends the process';
test(THREADS, onlyInElectron('it is about the threads of the main process'), async ({ one }, info) => {
  const { app } = await openAlone(one);
  const flag = info.outputPath('blocked');
  const blocked = app.evaluate((_electron, file) => {
    const fs = process.getBuiltinModule('node:fs');
    fs.writeFileSync(file, '');
    while (fs.existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  }, flag);
  await expect.poll(() => existsSync(flag)).toBe(true);
  expect(await one.ask(1, { op: 'buy', items: [{ n: 1 }] })).toMatchObject({ ok: true });
  rmSync(flag);
  await blocked;

  const ended = new Promise<number | null>((resolve) => app.process().once('exit', resolve));
  await runInKioskThread(app, () => setImmediate(() => void Promise.reject(new Error('nobody caught this')))).catch(() => undefined);
  expect(await ended).toBe(70);
});

test('exit in the console kills the process; a reloaded page connects to its kiosk again', async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await sellAndDismiss(page, 1);
  await page.reload();
  await expect(page.locator('.event', { hasText: 'match' })).toContainText('99 of 100 left');
  const child = app.process();
  const ended = new Promise<string | null>((resolve) => child.once('exit', (_code, signal) => resolve(signal)));
  await go(page, 'Console');
  await page.getByRole('textbox', { name: 'Command' }).fill('exit');
  await page.keyboard.press('Enter').catch(() => undefined);
  expect(await ended).toBe('SIGKILL');
});

test('the screen warns of a certificate that expires soon, until there is a new one', async ({ cluster }) => {
  const renew = (...more: readonly string[]) => runProgram('site', 'renew', cluster.siteFolder, '--kiosk', '1', ...more);
  await renew('--days', '30');
  await cluster.openSite(1, 2);
  const notice = (kiosk: number) => cluster.page(kiosk).getByTestId('certificate');
  await expect(notice(1)).toContainText(/expires on .*20\d\d/);
  await expect(notice(1)).toContainText('Tell the operator');
  await expect(notice(2)).toBeHidden();
  await renew();
  await expect(notice(1)).toBeHidden();
  await sellAndDismiss(cluster.page(1), 1);
});
