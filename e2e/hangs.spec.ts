import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { moreAtNight } from '../shared/testing/depth';
import { test as base, expect, type KioskWindow, onlyInElectron, runInPage, START_TIMEOUT_MS } from './harness/cluster';
import { ELECTRON_PATH, launchApp } from './harness/launch';
import { Namespace } from './harness/namespace';
import { openSoloKiosk, putInCart, sell } from './helpers/clerk';
import { listPdfs, readPrintedTickets } from './helpers/paper';

/** Tests how the kiosk recovers when a page, a process or a disk hangs or fails. */

const RECOVERY_TIMEOUT_MS = 10_000;
const ELECTRON_ONLY = onlyInElectron("it is about Electron's own processes");
type App = KioskWindow['app'];

const test = base.extend<{ pause: (pid: number) => void }>({
  /** Stops a process until the end of the test. */
  pause: async ({ soloSite: _ }, use) => {
    const pausedPids: number[] = [];
    await use((pid) => {
      pausedPids.push(pid);
      process.kill(pid, 'SIGSTOP');
    });
    await Promise.allSettled(pausedPids.map(async (pid) => process.kill(pid, 'SIGCONT')));
  },
});
test.skip(process.platform !== 'linux', 'these tests need the signals and the /proc of Linux');

async function pagePid(app: App, visible: boolean): Promise<number> {
  const pid = await app.evaluate(
    ({ BrowserWindow }, isVisible) =>
      BrowserWindow.getAllWindows()
        .find((window) => window.isVisible() === isVisible)!
        .webContents.getOSProcessId(),
    visible,
  );
  expect(pid).toBeGreaterThan(0);
  return pid;
}

async function descendants(pid: number): Promise<number[]> {
  const threads = await readdir(`/proc/${pid}/task`).catch(() => []);
  const childLists = await Promise.all(threads.map((thread) => readFile(`/proc/${pid}/task/${thread}/children`, 'utf8').catch(() => '')));
  const children = (childLists.join(' ').match(/\d+/g) ?? []).map(Number);
  return [...children, ...(await Promise.all(children.map(descendants))).flat()];
}

test(
  'each ticket prints once although the print page is killed or hangs, and no hang keeps the kiosk from ending',
  ELECTRON_ONLY,
  async ({ soloSite, pause }) => {
    const { app, page, child } = await openSoloKiosk(soloSite);
    const folder = path.join(soloSite.dataFolder(1), 'tickets');
    const print = async (total: number) => {
      await sell(page, 1);
      await page.getByRole('dialog').getByRole('button', { name: 'Print', exact: true }).click();
      await expect.poll(() => listPdfs(folder)).toHaveLength(total);
      await page.keyboard.press('Escape');
    };
    await print(1);
    process.kill(await pagePid(app, false), 'SIGKILL');
    await print(2);
    pause(await pagePid(app, false));
    await print(3);
    const pages = await readPrintedTickets(await listPdfs(folder));
    expect(pages.map(({ number, copy }) => `${number} copy ${copy}`).sort()).toEqual(['1 copy 0', '2 copy 0', '3 copy 0']);

    await test.step('the kiosk ends within 10 s although a print and all its child processes hang', async () => {
      await sell(page, 1);
      await expect(async () => pause(await pagePid(app, false))).toPass();
      await page.getByRole('dialog').getByRole('button', { name: 'Print', exact: true }).click();
      await expect(page.getByRole('dialog')).toContainText('Creating the PDF');
      for (const pid of await descendants(child.pid!)) pause(pid);
      child.kill('SIGTERM');
      const [status, signal] = await once(child, 'exit', { signal: AbortSignal.timeout(RECOVERY_TIMEOUT_MS) });
      // systemd treats both status 0 and SIGALRM as a clean exit, and does not restart the kiosk.
      expect([0, 'SIGALRM']).toContain(status ?? signal);
    });
  },
);

test(
  'a page draws again if its GPU process is stopped, and is back with its cart if it is stopped or loops',
  ELECTRON_ONLY,
  async ({ soloSite, pause }) => {
    const { app, page } = await openSoloKiosk(soloSite);
    const gpuPid = () => app.evaluate((electron) => electron.app.getAppMetrics().find(({ type }) => type === 'GPU')?.pid);
    const stoppedPid = (await gpuPid())!;
    const loadedAt = await page.evaluate('performance.timeOrigin');
    pause(stoppedPid);
    await expect.poll(gpuPid).not.toBe(stoppedPid);
    await page.evaluate('new Promise(requestAnimationFrame)');
    await putInCart(page, 3);
    expect(await page.evaluate('performance.timeOrigin'), 'the page is not reloaded').toBe(loadedAt);

    const readAmount = () => runInPage(app, "document.querySelector('.checkout-amount')?.textContent");
    await expect.poll(readAmount).toBe('$36.00');
    for (const hang of [pause, () => runInPage(app, 'for (;;);')]) {
      const pid = await pagePid(app, true);
      await hang(pid);
      // The watchdog's time is set by its timers. How long the new page then takes to load depends on the machine.
      await expect.poll(() => existsSync(`/proc/${pid}`), { timeout: RECOVERY_TIMEOUT_MS, intervals: [100] }).toBe(false);
      await expect.poll(readAmount).toBe('$36.00');
      expect(await pagePid(app, true)).not.toBe(pid);
    }
    const readNotice = "(root => (root.replaceChildren(), getComputedStyle(root, '::before').content))(document.getElementById('root'))";
    expect(await runInPage(app, readNotice), 'what the page said before its script ran').toContain('Reloading the screen');
  },
);

for (const [reason, options] of moreAtNight([['the disk is full', 'nr_inodes=1']], [['the disk has become read-only', 'ro']])) {
  test(`a kiosk that can't start shows that ${reason}, and sells once that is repaired`, ELECTRON_ONLY, async ({ soloSite }) => {
    const mounts = await Namespace.open();
    if (typeof mounts === 'string') return test.skip(true, mounts);
    const disk = path.join(soloSite.folder, 'disk');
    let app: App | undefined;
    try {
      await mkdir(disk);
      await mounts.run('mount -t tmpfs -o $2 none $1', disk, options);
      const executablePath = path.join(soloSite.folder, 'electron');
      const command = [...mounts.commandPrefix, ELECTRON_PATH].map((word) => `'${word}'`);
      await writeFile(executablePath, `#!/bin/sh\nexec ${command.join(' ')} "$@" > /dev/full\n`, { mode: 0o700 });
      app = await launchApp(soloSite.kioskArgs(1, path.join(disk, 'data')), { env: { TMPDIR: disk }, executablePath });
      const page = await app.firstWindow();
      await expect(page.getByText(reason)).toBeVisible({ timeout: START_TIMEOUT_MS });
      await mounts.run('mount -o remount,rw,nr_inodes=10000 $1', disk);
      await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');
    } finally {
      app?.process().kill('SIGKILL');
      await mounts.close();
    }
  });
}
