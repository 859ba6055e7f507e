import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { access, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test as base, type ElectronApplication, type Page } from '@playwright/test';
import { cupsSkipReason, TestCupsServer } from '../main/printing/testing/cups';
import { computeZoomFactor } from '../main/window/layout';
import { buildUnitFile, SYSTEMD_UNIT } from '../main/window/setup/supervisor';
import { findFreePorts } from '../scripts/ports.mjs';
import { sandboxArguments } from '../scripts/start/sandbox.mjs';
import { localized } from '../shared/i18n/messages';
import { resolveTestPage } from './harness/chromium';
import { Cluster, expect, killApp, onlyInElectron, START_TIMEOUT_MS, unpackedProgram } from './harness/cluster';
import { launch } from './harness/launch';
import { execOutput, ROOT, runProgram } from './harness/process';
import { UserSystemd, whyNoUserSystemd } from './harness/userManager';
import { call } from './helpers/api';
import { createManager, sell } from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { readPrintedTickets, scanFirstCode } from './helpers/paper';
import { execFileAsync } from './packages/release';

/** A machine that was not set up yet, with its own home folder and a provisioning file. */
class Machine {
  private child: ChildProcess | null = null;

  private constructor(
    private readonly cluster: Cluster,
    readonly home: string,
    readonly file: string,
    readonly code: string,
  ) {}

  static async make(): Promise<Machine> {
    const cluster = await Cluster.make(['--event', 'match=100:1200'], 2, 1);
    const target = path.join(cluster.folder, 'stick');
    const stdout = await runProgram('site', 'provision', cluster.siteFolder, '--kiosk', '1', '--to', target);
    const home = path.join(cluster.folder, 'home');
    await mkdir(home);
    const machine = new Machine(cluster, home, path.join(target, 'e2e-kiosk-1.provision'), / code (\S+)/.exec(stdout)![1]!);
    await writeFile(machine.codeFile, `${machine.code}\n`);
    return machine;
  }

  get codeFile(): string {
    return path.join(this.home, 'code');
  }

  get quorumHome(): string {
    return path.join(this.home, 'quorum');
  }

  private get environment(): Readonly<Record<string, string>> {
    return {
      ELECTRON_RENDERER_URL: '',
      TMPDIR: this.cluster.folder,
      QUORUM_HOME: this.quorumHome,
      XDG_CONFIG_HOME: path.join(this.home, 'config'),
      // Don't let the user's systemd take over the kiosk.
      XDG_RUNTIME_DIR: '',
    };
  }

  async start(...args: readonly string[]): Promise<{ app: ElectronApplication; page: Page }> {
    const program = unpackedProgram();
    const app = await launch({
      executablePath: program.executablePath,
      chromiumSandbox: program.sandbox,
      args: ['--lang=en-US', ...program.args, '--installed', ...args],
      env: { ...process.env, ...this.environment } as Record<string, string>,
    });
    // Playwright can't return the process once it has exited, so keep it now.
    this.child = app.process();
    return { app, page: await resolveTestPage(app, await app.firstWindow()) };
  }

  /** Runs the program and waits for it to exit. */
  async run(environment: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<void> {
    const { executablePath, args: baseArgs, sandbox } = unpackedProgram();
    const allArgs = [...(sandbox ? [] : ['--no-sandbox']), ...baseArgs, '--installed', ...args];
    await execFileAsync(executablePath, allArgs, { env: { ...process.env, ...this.environment, ...environment } });
  }

  async kill(): Promise<void> {
    if (this.child !== null) await killApp(this.child);
  }

  async remove(): Promise<void> {
    await this.kill();
    await this.cluster.remove();
  }
}

const test = base.extend<{ machine: Machine }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of a fixture's needs from this pattern.
  machine: async ({}, use) => {
    const machine = await Machine.make();
    await use(machine);
    await machine.remove();
  },
});

async function expectSelling(page: Page): Promise<void> {
  await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling', { timeout: START_TIMEOUT_MS });
}

async function dropFile(page: Page, text: string): Promise<void> {
  const data = await page.evaluateHandle((contents) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([contents], 'kiosk.provision'));
    return transfer;
  }, text);
  await page.getByTestId('drop').dispatchEvent('drop', { dataTransfer: data });
}

test('the assistant sets up a machine by file, code and options; the next start asks nothing', async ({ machine }) => {
  const { app, page } = await machine.start();
  await expect(page.getByRole('heading', { name: 'Which kiosk is this?' })).toBeVisible({ timeout: START_TIMEOUT_MS });
  // The main process must reject another page, even one with the same preload script.
  const foreignResponse = await app.evaluate(
    async ({ BrowserWindow }, preload) => {
      const foreignWindow = new BrowserWindow({ show: false, webPreferences: { preload, sandbox: true } });
      await foreignWindow.loadURL('app://kiosk/assistant.html');
      const answer: unknown = await foreignWindow.webContents.executeJavaScript("window.kiosk.call('state')");
      foreignWindow.destroy();
      return answer;
    },
    path.join(ROOT, 'out/preload/index.cjs'),
  );
  expect(foreignResponse).toEqual({ ok: false, error: localized('foreign_page') });
  await auditScreen(page, 'file');
  await dropFile(page, 'a letter to my aunt');
  await expect(page.getByRole('alert')).toContainText('This is not a provisioning file');
  await dropFile(page, await readFile(machine.file, 'utf8'));
  await expect(page.getByRole('heading', { name: 'Code for kiosk 1, Kiosk 1' })).toBeVisible();
  await page.getByRole('textbox', { name: 'Code' }).fill('AAAAA-AAAAA-AAAAA-AAAA');
  // Type the last letter on the on-screen keyboard, because a new machine may have no physical one.
  await page.getByRole('textbox', { name: 'Code' }).click();
  await page.getByRole('button', { name: 'a', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'Code' })).toHaveValue(/^(A{5}-?){4}$/i);
  await page.getByRole('button', { name: 'Enter', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('The code does not open the file');
  await auditScreen(page, 'code');
  await page.getByRole('textbox', { name: 'Code' }).fill(machine.code.toLowerCase());
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: /This is kiosk 1, Kiosk 1/ })).toBeVisible();
  await page.getByText('Deutsch').click();
  await expect(page.getByRole('heading', { name: /Das ist Kiosk 1/ })).toBeVisible();
  await page.getByText('English').click();
  await page.getByRole('checkbox', { name: /Full screen/ }).uncheck();
  await auditScreen(page, 'options');
  const kioskWindow = app.waitForEvent('window', {
    predicate: async (other) => other.url().endsWith('/index.html'),
    timeout: START_TIMEOUT_MS,
  });
  await page.getByRole('button', { name: 'Start selling' }).click();
  const kioskPage = await resolveTestPage(app, await kioskWindow);
  await expectSelling(kioskPage);
  expect(await readFile(path.join(machine.home, 'config/autostart/quorum-kiosk.desktop'), 'utf8')).toContain('Exec="');
  expect(JSON.parse(await readFile(path.join(machine.quorumHome, 'installed.json'), 'utf8'))).toEqual({
    version: 1,
    site: 'e2e',
    kiosk: 1,
    kioskMode: false,
    startAtLogin: true,
    language: 'en',
    printsAtOnce: true,
    metrics: null,
  });
  const certificates = path.join(machine.quorumHome, 'e2e/certificates');
  await access(path.join(certificates, 'kiosk-1/kiosk.key'));
  await expect(access(path.join(certificates, 'kiosk-2'))).rejects.toThrow();
  await machine.kill();
  const secondStart = await machine.start();
  await expectSelling(secondStart.page);
});

test('the test page is printed completely, and the kiosk then uses that printer', async ({ machine }, info) => {
  test.skip(cupsSkipReason() !== null, `a test page needs a printer: ${cupsSkipReason()}`);
  const cups = await TestCupsServer.start(['front', 'back']);
  process.env.CUPS_SERVER = cups.socket;
  try {
    const { app, page } = await machine.start();
    await expect(page.getByRole('heading', { name: 'Which kiosk is this?' })).toBeVisible({ timeout: START_TIMEOUT_MS });
    await dropFile(page, await readFile(machine.file, 'utf8'));
    await page.getByRole('textbox', { name: 'Code' }).fill(machine.code);
    await page.keyboard.press('Enter');
    const picker = page.getByRole('combobox');
    const printButton = page.getByRole('button', { name: 'Print a test page' });
    await expect(picker).toHaveValue('front');
    // If the chosen printer has been removed in the meantime, the assistant shows an error.
    await picker.selectOption('The back printer');
    await cups.removePrinter('back');
    await printButton.click();
    await expect(page.getByRole('alert')).toContainText('The printer back refused the page');
    await picker.selectOption('The front printer');
    await printButton.click();
    await expect(page.getByRole('status')).toHaveText('The test page was sent to the printer.');
    await expect.poll(() => cups.printedPages()).toHaveLength(1);
    const [file] = await cups.printedPages();
    const pageText = await execOutput('pdftotext', '-raw', file!, '-');
    for (const word of ['TEST', 'e2e', 'kiosk 1', 'nothing is cut off']) expect(pageText).toContain(word);
    expect(await scanFirstCode(file!, info.outputPath('scan'))).toBe('quorum-kiosk test e2e kiosk 1');
    const [, width, height] = /^Page size:\s+([\d.]+) x ([\d.]+) pts/m.exec(await execOutput('pdfinfo', file!))!;
    // 80 x 127 mm in points, give or take the printing system's rounding.
    expect([Math.abs(Number(width) - 226.8) < 1, Math.abs(Number(height) - 360) < 1]).toEqual([true, true]);
    await page.getByRole('checkbox', { name: /Full screen/ }).uncheck();
    const kioskWindow = app.waitForEvent('window', {
      predicate: async (other) => other.url().endsWith('/index.html'),
      timeout: START_TIMEOUT_MS,
    });
    await page.getByRole('button', { name: 'Start selling' }).click();
    const kioskPage = await resolveTestPage(app, await kioskWindow);
    await expectSelling(kioskPage);
    // The ticket goes to the selected printer, without a dialog.
    await sell(kioskPage, 1);
    await expect.poll(() => cups.printedPages()).toHaveLength(2);
    expect(await readPrintedTickets((await cups.printedPages()).slice(1))).toMatchObject([{ number: 1, kiosk: 1, copy: 0 }]);
  } finally {
    delete process.env.CUPS_SERVER;
    await machine.kill();
    await cups.stop();
  }
});

test(
  'after a crash of the page the window is still locked to the counter, and sells',
  onlyInElectron('it crashes the page'),
  async ({ machine }) => {
    const { app, page } = await machine.start('--provision', machine.file, '--code-file', machine.codeFile, '--kiosk-mode');
    await expectSelling(page);
    const firstLoadedAt = await page.evaluate(() => window.performance.timeOrigin);
    const crashed = page.waitForEvent('crash');
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.forcefullyCrashRenderer());
    await crashed;
    // Playwright loses the page after a crash, so reach it through its Electron window.
    const readWindowState = () =>
      app.evaluate(async ({ BrowserWindow, Menu }) => {
        const window = BrowserWindow.getAllWindows()[0]!;
        if (window.webContents.isCrashed() || window.webContents.isLoading()) return null;
        const script = `({ connection: document.querySelector('[data-testid=majority-bar]')?.dataset.connection, began: performance.timeOrigin })`;
        const { connection, began } = (await window.webContents.executeJavaScript(script)) as { connection?: string; began: number };
        return { connection, began, kiosk: window.isKiosk(), menu: Menu.getApplicationMenu() };
      });
    await expect.poll(readWindowState, { timeout: START_TIMEOUT_MS }).toMatchObject({ connection: 'selling', kiosk: true, menu: null });
    const { began } = (await readWindowState())!;
    expect(began).toBeGreaterThan(firstLoadedAt);
    await app.evaluate(({ BrowserWindow }) => {
      const window = BrowserWindow.getAllWindows()[0]!;
      for (const keyCode of ['F5', 'F11'])
        for (const type of ['keyDown', 'keyUp'] as const) window.webContents.sendInputEvent({ type, keyCode, modifiers: [] });
      for (const type of ['keyDown', 'keyUp'] as const) window.webContents.sendInputEvent({ type, keyCode: 'R', modifiers: ['control'] });
      window.close();
    });
    expect(await readWindowState()).toMatchObject({ connection: 'selling', began, kiosk: true });
  },
);

const KIOSK_MODE_TITLE = 'a machine set up by a file asks nothing, and is locked to the counter until a manager closes it';
test(KIOSK_MODE_TITLE, onlyInElectron('it presses keys that the window must refuse'), async ({ machine }) => {
  const { app, page } = await machine.start('--provision', machine.file, '--code-file', machine.codeFile, '--kiosk-mode');
  await expectSelling(page);
  const readWindowState = async () => {
    const { zoom, size, ...rest } = await app.evaluate(({ BrowserWindow, Menu, powerSaveBlocker }) => {
      const window = BrowserWindow.getAllWindows().find((other) => other.isVisible())!;
      return {
        kiosk: window.isKiosk(),
        menu: Menu.getApplicationMenu(),
        awake: powerSaveBlocker.isStarted(0) || powerSaveBlocker.isStarted(1),
        zoom: window.webContents.getZoomFactor(),
        size: window.getContentBounds(),
      };
    });
    return { ...rest, extraZoom: zoom / computeZoomFactor(size) };
  };
  const lockedState = { kiosk: true, menu: null, awake: true, extraZoom: expect.closeTo(1) };
  await expect(async () => expect(await readWindowState()).toEqual(lockedState)).toPass({ timeout: START_TIMEOUT_MS });
  // Send real key events to the window. Playwright's own keys go directly to the page.
  await app.evaluate(({ BrowserWindow }) => {
    const window = BrowserWindow.getAllWindows().find((other) => other.isVisible())!;
    const press = (keyCode: string, ...modifiers: ('control' | 'alt' | 'shift')[]) => {
      for (const type of ['keyDown', 'keyUp'] as const) window.webContents.sendInputEvent({ type, keyCode, modifiers });
    };
    press('F11');
    press('F5');
    press('F4', 'alt');
    press('W', 'control');
    press('Q', 'control');
    press('R', 'control');
    press('Plus', 'control');
    press('I', 'control', 'shift');
    window.close();
    window.minimize();
  });
  await call(page, 'view');
  expect(await readWindowState()).toEqual(lockedState);
  // The site has no clerks yet, so closing needs no PIN.
  const exitButton = page.getByRole('button', { name: 'Exit', exact: true }).first();
  const dialog = page.getByRole('dialog', { name: 'Exit this kiosk?' });
  const readFocusedClass = () => page.evaluate(() => document.activeElement?.className);
  await exitButton.click();
  await expect(dialog.getByText('no PIN is needed')).toBeVisible();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await createManager(page, 'Mia', '1111');
  await exitButton.click();
  await expect.poll(readFocusedClass).toBe('pin-input');
  await page.keyboard.type('9999');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expect.poll(readFocusedClass).toBe('pin-input');
  await auditScreen(page, 'leave');
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  expect(Math.round((await exitButton.boundingBox())!.height)).toBeGreaterThanOrEqual(56);
  await call(page, 'lock');
  await expect(page.getByRole('heading', { name: 'Locked' })).toBeVisible();
  expect(Math.round((await exitButton.boundingBox())!.height)).toBeGreaterThanOrEqual(56);
  await auditScreen(page, 'locked');
  await exitButton.focus();
  await page.keyboard.press('Enter');
  await expect.poll(readFocusedClass).toBe('pin-input');
  await page.keyboard.type('1111');
  const exit = once(app.process(), 'exit');
  await page.keyboard.press('Enter');
  expect(await exit).toEqual([0, null]);
});

test(
  'a kiosk that can’t start says why, can be stopped, and starts once it can',
  onlyInElectron('it ends the program'),
  async ({ machine }) => {
    const runTool = (...args: readonly string[]) => machine.run({}, '--ozone-platform=headless', '--tool', ...args);
    await runTool('provision', machine.file, '--code-file', machine.codeFile, '--kiosk-mode');
    const siteFolder = path.join(machine.quorumHome, 'e2e');
    const readLog = (folder: string) => readFile(path.join(machine.quorumHome, folder, 'logs/kiosk.log'), 'utf8');

    const keyFile = path.join(siteFolder, 'certificates/kiosk-1/kiosk.key');
    await rename(keyFile, `${keyFile}.away`);
    const { page } = await machine.start();
    await expect(page.getByRole('status')).toContainText('kiosk.key', { timeout: START_TIMEOUT_MS });
    await auditScreen(page, 'failure');
    expect(await readLog('e2e/kiosk-1')).toContain(`the kiosk can't start; trying again`);
    await rename(`${keyFile}.away`, keyFile);
    await expectSelling(page);
    await machine.kill();

    const installedFile = path.join(machine.quorumHome, 'installed.json');
    const startWithDamaged = async (file: string, message: string, folder: string) => {
      await writeFile(file, '{');
      const instance = await machine.start();
      await expect(instance.page.getByRole('status')).toContainText(message, { timeout: START_TIMEOUT_MS, ignoreCase: true });
      expect(await readLog(folder)).toContain(message);
      return { ...instance, ended: once(instance.app.process(), 'exit') };
    };
    const terminatedRun = await startWithDamaged(
      path.join(siteFolder, 'site.json'),
      'quorum-kiosk-tool provision FILE --code-file FILE',
      'e2e/kiosk-1',
    );
    terminatedRun.app.process().kill('SIGTERM');
    expect(await terminatedRun.ended).toEqual([0, null]);
    const closedRun = await startWithDamaged(path.join(siteFolder, 'site.json'), 'the site file', 'e2e/kiosk-1');
    // The click may be reported as failed, because the page closes before it can reply.
    const closeButton = closedRun.page.getByRole('button', { name: 'Close' });
    await closeButton.click().catch(() => undefined);
    expect(await closedRun.ended).toEqual([0, null]);
    // Provision the machine again, as the error message advises.
    await runTool('provision', machine.file, '--code-file', machine.codeFile);
    await expectSelling((await machine.start()).page);
    await machine.kill();
    const unconfiguredRun = await startWithDamaged(installedFile, 'is damaged: remove it', 'assistant');
    unconfiguredRun.app.process().kill('SIGTERM');
    expect(await unconfiguredRun.ended).toEqual([0, null]);
  },
);

test(
  'in kiosk mode a kiosk restarts after a crash with the same options, but not after it was stopped',
  onlyInElectron('it ends the program'),
  async ({ machine }) => {
    const reason = whyNoUserSystemd();
    test.skip(reason !== null, reason ?? '');
    const systemd = await UserSystemd.start(path.join(machine.home, 'run'));
    try {
      // This unit stands in for a kiosk that always fails at startup.
      await systemd.run('wrong.service', buildUnitFile(['/bin/sh', '-c', 'sleep 0.5; exit 70'], '/', {}));
      const [port] = await findFreePorts(1);
      const args = ['--provision', machine.file, '--code-file', machine.codeFile, '--kiosk-mode', '--rejoin', '--metrics', String(port)];
      const dataFolder = path.join(machine.quorumHome, 'e2e/kiosk-1');
      await machine.run({ XDG_RUNTIME_DIR: systemd.folder }, ...args);
      // One-time arguments are not repeated at each restart.
      expect(await systemd.readProperty(SYSTEMD_UNIT, 'ExecStart')).not.toMatch(/rejoin|provision/);
      const readStartPids = async () =>
        [...(await readFile(path.join(dataFolder, 'logs/kiosk.log'), 'utf8').catch(() => '')).matchAll(/ runs: .* process (\d+)/g)].map(
          ([, pid]) => Number(pid),
        );
      await expect.poll(readStartPids, { timeout: START_TIMEOUT_MS }).toHaveLength(1);
      process.kill((await readStartPids())[0]!, 'SIGKILL');
      await expect.poll(readStartPids, { timeout: START_TIMEOUT_MS }).toHaveLength(2);
      await expect.poll(async () => (await fetch(`http://127.0.0.1:${port}/metrics`)).status).toBe(200);
      await runProgram('client', '1', '--data', dataFolder, 'stop');
      await expect.poll(() => systemd.readProperty(SYSTEMD_UNIT, 'SubState'), { timeout: START_TIMEOUT_MS }).toBe('dead');
      expect(await systemd.readProperty(SYSTEMD_UNIT, 'Result')).toBe('success');
      const readMetrics = async () => JSON.parse(await readFile(path.join(machine.quorumHome, 'installed.json'), 'utf8')).metrics;
      expect(await readMetrics()).toEqual({ host: '127.0.0.1', port });
      await machine.run({ XDG_RUNTIME_DIR: systemd.folder }, '--metrics', 'off');
      expect(await readMetrics()).toBeNull();
      // systemd waits before it restarts the failing unit.
      const readUnitState = async () =>
        `${await systemd.readProperty('wrong.service', 'SubState')} ${await systemd.readProperty('wrong.service', 'NRestarts')}`;
      await expect.poll(readUnitState, { timeout: START_TIMEOUT_MS }).toMatch(/^start-pre [1-9]/);
    } finally {
      await systemd.stop();
    }
  },
);

test('an impossible set-up ends with one message', onlyInElectron('it opens no window'), async ({ machine }) => {
  await writeFile(machine.codeFile, 'AAAAA-AAAAA-AAAAA-AAAAA');
  const { executablePath, args } = unpackedProgram();
  const setupArgs = ['--installed', '--provision', machine.file, '--code-file', machine.codeFile];
  const run = execOutput(executablePath, ...sandboxArguments(executablePath), ...args, ...setupArgs);
  await expect(run).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('the code does not open the file for kiosk 1') });
});
