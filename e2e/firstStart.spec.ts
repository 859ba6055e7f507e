import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chown, cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test as base, type ElectronApplication, type Page, type TestInfo } from '@playwright/test';
import { computeZoomFactor } from '../main/app/window/layout';
import { buildUnitFile, SYSTEMD_UNIT } from '../main/app/window/setup/supervisor';
import { batch, bootstrap, buy, event } from '../main/core/tickets/fixtures';
import { TEST_CODE } from '../main/io/printing/singlePages';
import { cupsSkipReason, TestCupsServer } from '../main/io/printing/testing/cups';
import { type Installation, readInstallation, writeInstallation } from '../main/io/site/installation';
import { Store } from '../main/io/storage';
import { BACKUP_EXTENSION } from '../main/maintenance/operator/backupFile';
import { ballot } from '../main/paxos/fixtures';
import { findFreePorts } from '../scripts/ports.mjs';
import { startDisplay } from '../scripts/start/display.mjs';
import { DATA_FORMAT } from '../shared/constants';
import { localized } from '../shared/i18n/messages';
import { resolveTestPage } from './harness/chromium';
import { Cluster, expect, killApp, NIGHTLY, onlyInElectron, START_TIMEOUT_MS } from './harness/cluster';
import { buildAppCommand, launchApp } from './harness/launch';
import { describeProcess, execOutput, ROOT, runProgram } from './harness/process';
import { UserSystemd, whyNoUserSystemd } from './harness/userManager';
import { whyNoWindowManager, withWindowManager } from './harness/windowManager';
import { call, executeOk } from './helpers/api';
import { clerkChip, goToScreen, HUMAN_PACE, resultPanel, sell, sellAndDismiss, setUpManager, signIn, typeAsScanner } from './helpers/clerk';
import { createSite, joinSite, restoreSite } from './helpers/firstScreen';
import { enterManagerPin, openFlowFromNotice } from './helpers/flows';
import { auditScreen } from './helpers/looks';
import { readFlowingText, readPrintedTickets, scanFirstCode } from './helpers/paper';
import { keyboard, tap, tapButtons, typeByTouch } from './helpers/touch';
import { execFileAsync } from './packages/release';

const MANAGER = { name: 'Mia', pin: '4711' };
const SMALL_SITE = { name: 'Hall', manager: MANAGER, event: { name: 'Gala', capacity: 50, price: '9' } };

interface Instance {
  readonly app: ElectronApplication;
  readonly page: Page;
}

/** A machine that was not set up yet, with its own home folder. */
class Machine {
  private child: ChildProcess | null = null;
  readonly home: string;

  /** @param cluster a site with one kiosk. The machine can join this site, or be installed as its kiosk. */
  constructor(readonly cluster: Cluster) {
    this.home = path.join(cluster.folder, 'home');
  }

  /** Installs kiosk 1 of the cluster's site on this machine, in kiosk mode. The site has no clerks. */
  async install(changes: Partial<Installation> = {}): Promise<void> {
    await cp(this.cluster.siteFolder, path.join(this.quorumHome, 'e2e'), { recursive: true });
    const choices = { kioskMode: true, startAtLogin: false, language: null, printsAtOnce: false };
    await writeInstallation({ version: DATA_FORMAT, site: 'e2e', kiosk: 1, ...choices, metrics: null, ...changes }, this.quorumHome);
  }

  get quorumHome(): string {
    return path.join(this.home, 'quorum');
  }

  get environment(): Readonly<Record<string, string>> {
    return {
      TMPDIR: this.cluster.folder,
      HOME: this.home,
      QUORUM_HOME: this.quorumHome,
      XDG_CONFIG_HOME: path.join(this.home, 'config'),
      // Don't let the user's systemd take over the kiosk.
      XDG_RUNTIME_DIR: '',
    };
  }

  async start(environment: Readonly<Record<string, string>> = {}): Promise<Instance> {
    const app = await launchApp(['--installed'], { env: { ...this.environment, ...environment } });
    // Keep the process object now, because Playwright can't return it after the process has exited.
    this.child = app.process();
    const page = await resolveTestPage(await app.firstWindow());
    // If the page runs in a separate Chromium, give it the same size as the setup assistant's window.
    if (page.viewportSize() !== null) await page.setViewportSize({ width: 1024, height: 720 });
    return { app, page };
  }

  /** Runs the program and waits for it to exit. */
  async run(environment: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<void> {
    const [program = '', ...allArgs] = buildAppCommand(['--installed', ...args]);
    await execFileAsync(program, allArgs, { env: { ...process.env, ...this.environment, ...environment } });
  }

  async kill(): Promise<void> {
    if (this.child !== null) await killApp(this.child);
  }

  async finish(info: TestInfo): Promise<void> {
    if (info.status !== info.expectedStatus && this.child !== null) process.stderr.write(`the machine, ${describeProcess(this.child)}\n`);
    await this.kill();
    await this.cluster.finish(info);
  }
}

const test = base.extend<{ machine: Machine }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of a fixture's needs from this pattern.
  machine: async ({}, use, info) => {
    const machine = new Machine(await Cluster.make(['--event', 'match=100:1200'], 1, 1));
    await mkdir(machine.home);
    await use(machine);
    await machine.finish(info);
  },
});

async function expectSelling(page: Page): Promise<void> {
  await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling', { timeout: START_TIMEOUT_MS });
}

/** Waits until the kiosk's page has replaced the setup assistant and is ready to sell, and returns that page. */
async function waitForKiosk(app: ElectronApplication): Promise<Page> {
  const findWindow = () => app.windows().find((window) => window.url().endsWith('/index.html'));
  await expect.poll(findWindow, { timeout: START_TIMEOUT_MS }).toBeDefined();
  const page = await resolveTestPage(findWindow()!);
  await expectSelling(page);
  return page;
}

async function sellAsManager(page: Page, count: number): Promise<void> {
  await signIn(page, MANAGER.name, MANAGER.pin);
  await expect(clerkChip(page, MANAGER.name)).toBeVisible();
  await executeOk(page, { op: 'shift', action: { kind: 'open', float: 0 } });
  await goToScreen(page, 'Sell');
  await sell(page, count);
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'sold');
}

/** Fills in the dialog for a forgotten PIN. */
async function resetPin(page: Page, code: string, pin: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await tapButtons(page, 'Forgot the PIN?');
  await typeByTouch(dialog.getByLabel('Reset code'), code);
  await tapButtons(dialog, 'Continue');
  for (const label of ['PIN, 4 to 12 digits', 'Repeat the PIN']) {
    await tap(dialog.getByLabel(label));
    await tapButtons(dialog, ...pin);
  }
  await auditScreen(page, 'forgotten PIN');
  await tapButtons(dialog, 'Save');
}

test('a site is created by touch and sells, and its backup is restored by touch with the sheet', async ({ machine }) => {
  const { app, page } = await machine.start();
  await expect(page.getByRole('heading', { name: 'Set up this kiosk' })).toBeVisible({ timeout: START_TIMEOUT_MS });
  // The main process must reject calls from any other page, even one with the same preload script.
  const foreignResponse = await app.evaluate(
    async ({ BrowserWindow }, preload) => {
      const foreignWindow = new BrowserWindow({ show: false, webPreferences: { preload, sandbox: true } });
      await foreignWindow.loadURL('app://kiosk/assistant.html');
      const answer: unknown = await foreignWindow.webContents.executeJavaScript("window.kiosk.call('setupState')");
      foreignWindow.destroy();
      return answer;
    },
    path.join(ROOT, 'out/preload/index.cjs'),
  );
  expect(foreignResponse).toEqual({ ok: false, error: localized('foreign_page') });
  await tap(page.getByText('Deutsch'));
  await expect(page.getByRole('button', { name: /^Standort anlegen/ })).toBeVisible();
  await tap(page.getByText('English'));
  await auditScreen(page, 'choices');
  const sheet = await createSite(page, {
    ...SMALL_SITE,
    async onStep(heading) {
      if (heading === 'Your site') {
        await tapButtons(page, /^Time zone/);
        await typeByTouch(page.getByLabel('Search'), 'zur');
        await typeAsScanner(page, ';4111111111111111=28061010000?\r');
        await expect(page.getByLabel('Search')).toHaveValue('zur');
        await tapButtons(page, 'Zurich, Europe', /^Currency/, 'Australian Dollar (AUD)');
        await expect(page.getByRole('button', { name: /^Region/ })).toContainText('Switzerland');
        await expect(page.getByText(/can cost at most/)).toContainText(/100.000/);
      }
      if (heading === 'The first event') {
        await tapButtons(page, 'Tomorrow');
        await expect(page.getByLabel('Starts')).toHaveValue(/^\d\d\.\d\d\.\d{4}, 19:00$/);
        await page.getByLabel('Starts').clear();
        await page.getByLabel('Starts').pressSequentially('261220991930', HUMAN_PACE);
        await page.getByLabel('Starts').blur();
        await expect(page.getByLabel('Starts')).toHaveValue('26.12.2099, 19:30');
        await page.getByLabel('Starts').clear();
      }
      if (heading === 'Emergency sheet') await tapButtons(page, 'Save as PDF');
      if (heading === 'Emergency sheet') await expect(page.getByRole('status')).toContainText('The sheet was saved');
      await auditScreen(page, heading);
    },
  });
  const [pdf] = (await readdir(machine.home, { recursive: true })).filter((name) => name.endsWith('emergency-sheet-hall.pdf'));
  const sheetText = await readFlowingText(path.join(machine.home, pdf!));
  for (const text of ['Hall', sheet.fingerprint, sheet.backupCode, sheet.resetCode!, 'choose Restore']) expect(sheetText).toContain(text);
  const kioskPage = await waitForKiosk(app);
  expect((await call(kioskPage, 'view')).site).toMatchObject({ id: 'hall', currency: 'AUD', timeZone: 'Europe/Zurich', region: 'CH' });
  await test.step('a forgotten PIN is set with the sheet, and a manager makes the next code', async () => {
    await tapButtons(kioskPage, 'Forgot the PIN?');
    await kioskPage.getByRole('dialog').getByLabel('Reset code').fill(sheet.backupCode);
    await kioskPage.keyboard.press('Enter');
    await expect(kioskPage.getByRole('alert')).toContainText("not the site's reset code");
    await tapButtons(kioskPage.getByRole('dialog'), 'Close');
    await resetPin(kioskPage, sheet.resetCode!, '8316');
    await tapButtons(kioskPage.getByRole('dialog').filter({ hasText: 'The reset code is used up' }), 'Close');
    await signIn(kioskPage, MANAGER.name, '8316');
    await goToScreen(kioskPage, 'Kiosks');
    await tapButtons(kioskPage, 'Ready for tonight?');
    await expect(kioskPage.locator('[data-check=managers]')).toContainText('Only Mia can manage clerks, and there is no reset code');
    await tapButtons(kioskPage, 'Back to the kiosks');
    await tapButtons(kioskPage.locator('.page-actions'), 'Backups');
    await tapButtons(kioskPage, 'Emergency sheet');
    await enterManagerPin(kioskPage, '8316');
    // The dialog grows when the sheet arrives, which moves its buttons.
    await expect(kioskPage.getByTestId('sheet-backupCode')).toHaveText(sheet.backupCode);
    await tapButtons(kioskPage, 'New reset code', 'Continue');
    const code = (await kioskPage.getByTestId('sheet-resetCode').textContent())!;
    await auditScreen(kioskPage, 'new reset code');
    expect(await call(kioskPage, 'resetPin', { code, clerk: 'mia', pin: MANAGER.pin })).toBe('everywhere');
    // Forget the open dialog, which would return with Mia.
    await kioskPage.reload();
  });
  const stick = path.join(machine.home, 'stick');
  await mkdir(stick);
  await writeFile(path.join(machine.home, 'code'), sheet.backupCode);
  const paths = ['--site', path.join(machine.quorumHome, 'hall/site.json'), '--data', path.join(machine.quorumHome, 'hall/kiosk-1')];
  const backUp = (name: string) =>
    runProgram('backup', '1', path.join(stick, name + BACKUP_EXTENSION), '--code-file', path.join(machine.home, 'code'), ...paths);
  await backUp('hall');
  await sellAsManager(kioskPage, 2);
  expect(await readFile(path.join(machine.home, 'config/autostart/quorum-kiosk.desktop'), 'utf8')).toMatch(
    /^Exec=.* '(.+)'"\nTryExec=\1$/m,
  );
  const installation = { site: 'hall', kiosk: 1, kioskMode: false, startAtLogin: true, language: 'en', printsAtOnce: true };
  expect(await readInstallation(machine.quorumHome)).toMatchObject({ value: installation });
  await test.step('a manager changes how the machine starts', async () => {
    await goToScreen(kioskPage, 'Kiosks');
    await tapButtons(kioskPage, 'Edit: This machine', ...MANAGER.pin, 'Continue');
    for (const name of [/^Full screen/, 'Start at login']) await tap(kioskPage.getByRole('checkbox', { name }));
    await auditScreen(kioskPage, 'this machine');
    await tapButtons(kioskPage, 'Save');
    await expect(kioskPage.getByText('Does not start at login')).toBeVisible();
    expect(await readInstallation(machine.quorumHome)).toMatchObject({ value: { ...installation, kioskMode: true, startAtLogin: false } });
    await expect(readFile(path.join(machine.home, 'config/autostart/quorum-kiosk.desktop'))).rejects.toThrow('ENOENT');
  });

  await backUp('evening');
  await machine.kill();

  const replacement = await machine.start({ QUORUM_HOME: path.join(machine.home, 'replacement') });
  await replacement.app.evaluate(({ dialog }, folder) => {
    dialog.showOpenDialog = async () => ({ canceled: false, filePaths: [folder] });
  }, stick);
  const newSheet = await restoreSite(replacement.page, {
    backup: /stick · hall/,
    browse: true,
    sheet,
    unseen: { Gala: 5 },
    async onOpened() {
      const warning = replacement.page.getByText('This is not the newest: evening.backup ends later. Sales there: 1.');
      await expect(warning).toBeVisible();
      await auditScreen(replacement.page, 'restore, a later backup');
      await tapButtons(replacement.page, 'Use the newest');
      await expect(warning).toBeHidden();
    },
    async onStep(heading) {
      if (heading === 'Is this your backup?') await expect(replacement.page.getByText(/^Site Hall, /)).toBeVisible();
      await auditScreen(replacement.page, `restore, ${heading}`);
    },
  });
  expect(newSheet.fingerprint).not.toBe(sheet.fingerprint);
  const restoredPage = await waitForKiosk(replacement.app);
  await sellAsManager(restoredPage, 1);
  // Of the 50 tickets, two were sold, five are frozen, and one more has just been sold.
  expect((await call(restoredPage, 'view')).events).toMatchObject([{ remaining: 42 }]);
});

test('a restore from a disk that lost its power names what may have happened, and keeps that list', NIGHTLY, async ({ machine }) => {
  const disk = path.join(machine.home, 'disk', 'kiosk-1');
  const founding = bootstrap({ ...event('match', 100), name: 'Match' });
  const sales = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ ...buy(id, '2 match'), secret: 7 }));
  const refund = { op: 'void', sale: '5.1', requestId: 'f', kiosk: 1, clerk: 'ann', issued: 1, at: 0 } as const;
  const values = [founding, ...[...sales, refund].map((command) => ({ ...batch(command), at: Date.now() }))];
  const store = await Store.open({ folder: disk, marksFolder: path.join(machine.home, 'marks'), kiosk: 1, uid: founding.uid });
  // Only the journal has the sales, and it does not know whether the sale in slot 6 and the refund in slot 7 were chosen.
  await store.append(
    values.map((value, index) => ({ t: 'accept', slot: index + 1, ballot: ballot(1), value, commitIndex: Math.min(index, 5) })),
  );
  await store.close();
  const { app, page } = await machine.start();
  await app.evaluate(({ dialog }, folder) => {
    dialog.showOpenDialog = async () => ({ canceled: false, filePaths: [folder] });
  }, disk);
  await restoreSite(page, {
    backup: /kiosk-1/,
    browse: true,
    sheet: {},
    unseen: { Match: 0 },
    async onOpened() {
      await expect(page.getByText(/Sales: 4\./)).toBeVisible();
      await expect(page.getByRole('listitem').filter({ hasText: 'Match' })).toHaveText([
        /^Refunded: Match 7.8.*\$24/,
        /^Sold: Match 9.10.*\$24/,
      ]);
      await auditScreen(page, 'restore, may have happened');
    },
  });
  expect((await call(await waitForKiosk(app), 'view')).events).toMatchObject([{ sold: 8, heldBack: 2 }]);
  expect(await readdir(path.join(machine.quorumHome, 'disk/kiosk-2/exports'))).toEqual([expect.stringMatching(/^restore-/)]);
});

test('a machine joins a site by touch', async ({ machine }) => {
  machine.cluster.launchHeadless(1);
  const { app, page } = await machine.start();
  await expect(page.getByRole('button', { name: /^Join/ })).toBeVisible({ timeout: START_TIMEOUT_MS });
  await expect.poll(() => machine.cluster.ask(1, { op: 'show' }).catch(() => null)).toMatchObject({ confirmed: true });
  const { code, addresses } = JSON.parse(await runProgram('client', ...machine.cluster.kioskArgs(1), '--json', 'invite'));
  // A site on loopback has no mDNS, so the machine asks for the address.
  await joinSite(page, {
    code,
    name: 'Gate',
    address: addresses[0],
    async onStep(heading) {
      await auditScreen(page, heading);
      const field = page.getByLabel('Code for joining');
      if (heading !== 'The code of your site') return;
      // A typing mistake is explained without an error code.
      await field.fill('0000');
      await field.press('Enter');
      await expect(page.getByRole('alert')).toContainText('This is not a code');
      await expect(page.getByTestId('fault-code')).toHaveCount(0);
      await field.fill(code);
      // A character in the middle can be corrected.
      await tap(field);
      await field.evaluate((input: HTMLInputElement) => input.setSelectionRange(2, 2));
      await tapButtons(keyboard(page), 'Delete', code[1]);
      await expect(field).toHaveValue(code);
      await tapButtons(keyboard(page), /^Hide/);
    },
  });
  expect((await call(await waitForKiosk(app), 'view')).kiosk).toMatchObject({ id: 2, name: 'Gate' });
});

test('the test page and the sheet are printed completely, and the kiosk then uses that printer', NIGHTLY, async ({ machine }, info) => {
  test.skip(cupsSkipReason() !== null, `a test page needs a printer: ${cupsSkipReason()}`);
  const cups = await TestCupsServer.start(['front', 'back']);
  process.env.CUPS_SERVER = cups.socket;
  try {
    const { app, page } = await machine.start();
    const testPrinters = async () => {
      await expect(page.getByRole('button', { name: 'The front printer' })).toHaveAttribute('aria-pressed', 'true');
      // If the chosen printer has been removed in the meantime, the setup assistant shows an error.
      await tapButtons(page, 'The back printer');
      await cups.removePrinter('back');
      // Wait until it has left the list, because that moves the buttons below it.
      await expect(page.getByRole('button', { name: 'The back printer' })).toBeHidden();
      await tapButtons(page, 'Print a test page');
      await expect(page.getByRole('alert')).toContainText('The printer back refused the page');
      await tapButtons(page, 'The front printer', 'Print a test page');
      await expect(page.getByRole('status')).toHaveText('The test page was sent to the printer.');
      await auditScreen(page, 'printers');
    };
    const sheet = await createSite(page, {
      ...SMALL_SITE,
      async onStep(heading) {
        if (heading === 'Printer and counter') await testPrinters();
        if (heading !== 'Emergency sheet') return;
        await expect(page.locator('[type=submit]')).toHaveText('Print the sheet');
        await tapButtons(page, 'Print the sheet');
        await expect.poll(() => cups.printedPages()).toHaveLength(2);
      },
    });
    const [file, sheetFile] = await cups.printedPages();
    expect(await readFlowingText(sheetFile!)).toContain(sheet.backupCode);
    const pageText = await readFlowingText(file!);
    for (const word of ['TEST', 'If the frame is whole']) expect(pageText).toContain(word);
    expect(await scanFirstCode(file!, info.outputPath('scan'))).toBe(TEST_CODE);
    const [, width] = /^Page size:\s+([\d.]+) x/m.exec(await execOutput('pdfinfo', file!))!;
    // 72 mm in points, give or take the printing system's rounding.
    expect(Math.abs(Number(width) - 204.1)).toBeLessThan(1);
    // The ticket goes to the selected printer, without a dialog.
    await sellAsManager(await waitForKiosk(app), 1);
    await expect.poll(() => cups.printedPages()).toHaveLength(3);
    expect(await readPrintedTickets((await cups.printedPages()).slice(2))).toMatchObject([{ number: 1, kiosk: 1, copy: 0 }]);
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
    await machine.install();
    const { app, page } = await machine.start();
    await expectSelling(page);
    // A dialog that can't open crashes its screen, and the log says why.
    await page.evaluate(() => {
      HTMLDialogElement.prototype.showModal = () => {
        throw new TypeError('no dialogs');
      };
    });
    await page.getByRole('button', { name: 'Exit', exact: true }).first().click();
    await expect(page.getByRole('alert')).toContainText('This screen has crashed');
    await expect
      .poll(() => readFile(path.join(machine.quorumHome, 'e2e/kiosk-1/logs/kiosk.log'), 'utf8'))
      .toMatch(/a screen has crashed \(page_crashed\): TypeError: no dialogs\n +at /);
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

const KIOSK_MODE_TITLE = 'a kiosk in kiosk mode is locked to the counter until a manager closes it';
test(KIOSK_MODE_TITLE, onlyInElectron('it presses keys that the window must refuse'), async ({ machine }) => {
  await machine.install();
  const { app, page } = await machine.start();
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
  // A scanner's keys reach the page. It may type by Alt and the number pad, and end with a control character.
  const keys = await page.evaluateHandle(() => {
    const codes: string[] = [];
    window.addEventListener('keydown', ({ code }) => codes.push(code), true);
    return codes;
  });
  await app.evaluate(({ BrowserWindow }) => {
    const { webContents } = BrowserWindow.getAllWindows().find((other) => other.isVisible())!;
    webContents.sendInputEvent({ type: 'keyDown', keyCode: 'num4', modifiers: ['alt'] });
    for (const keyCode of 'PMJI') webContents.sendInputEvent({ type: 'keyDown', keyCode, modifiers: ['control'] });
  });
  await expect.poll(() => keys.jsonValue()).toEqual(['Numpad4', 'KeyM', 'KeyJ', 'KeyI']);
  // The site has no clerks yet, so closing needs no PIN.
  const exitButton = page.getByRole('button', { name: 'Exit', exact: true }).first();
  const dialog = page.getByRole('dialog', { name: 'Exit this kiosk?' });
  const readFocusedClass = () => page.evaluate(() => document.activeElement?.className);
  await exitButton.click();
  await expect(dialog.getByText('no PIN is needed')).toBeVisible();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await setUpManager(page, 'Mia', '7294');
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
  await page.keyboard.type('7294');
  const exit = once(app.process(), 'exit');
  // Don't release the key, because the page may have closed by then.
  await page.keyboard.down('Enter');
  expect(await exit).toEqual([0, null]);
});

test(
  'in kiosk mode the window comes back when a window manager minimises it or ends its full screen',
  onlyInElectron('it needs the real window'),
  async ({ machine }) => {
    const skipReason = whyNoWindowManager();
    test.skip(skipReason !== null, skipReason ?? '');
    await machine.install();
    await withWindowManager(async (desktop) => {
      const { app, page } = await machine.start({ DISPLAY: desktop.display, XDG_SESSION_TYPE: 'x11' });
      await expectSelling(page);
      const id = await (await app.browserWindow(page)).evaluate((window) => window.getNativeWindowHandle().readUInt32LE());
      const expectFullScreen = (name: string) =>
        expect.poll(() => desktop.describe(id), { message: name }).toEqual({ isMinimised: false, isFullScreen: true, size: desktop.size });
      await expectFullScreen('at the start');
      for (const actions of [
        ['minimise'],
        ['leaveFullScreen'],
        ['leaveFullScreen', 'minimise'],
        ['minimise'],
        ['leaveFullScreen'],
      ] as const) {
        for (const action of actions) await desktop[action](id);
        await expectFullScreen(actions.join(', '));
      }
      await machine.kill();
    });
  },
);

test('the only kiosk of a site offers to restore the data that it has set aside', {
  ...onlyInElectron('it ends the program'),
  tag: ['@electron', NIGHTLY.tag],
}, async ({ machine }) => {
  await machine.install();
  const first = await machine.start({ QUORUM_KIOSK_SUPERVISED: '1' });
  await expectSelling(first.page);
  await sellAndDismiss(first.page, 2);
  await rm(path.join(machine.quorumHome, 'e2e/kiosk-1/journal-000001.db'));
  await call(first.page, 'execute', { op: 'buy', items: [{ n: 1 }], id: 'lost' }).catch(() => 'the page may reload first');
  const ended = once(first.app.process(), 'exit');
  await expect(first.page.getByText('This kiosk lost its data').first()).toBeVisible({ timeout: START_TIMEOUT_MS });
  await openFlowFromNotice(first.page, 'Restore', null);
  await expect(first.page.getByText('A restore is final')).toBeVisible();
  await tapButtons(first.page, 'Stop this kiosk');
  await ended;
  const { app, page } = await machine.start();
  await restoreSite(page, { backup: /Earlier data on this machine/, sheet: {} });
  expect((await call(await waitForKiosk(app), 'view')).events).toMatchObject([{ sold: 2 }]);
});

test(
  'a kiosk that can’t start says why, can be stopped, starts once it can, and can start over',
  onlyInElectron('it ends the program'),
  async ({ machine }) => {
    await machine.install();
    const siteFolder = path.join(machine.quorumHome, 'e2e');
    const readLog = (folder: string) => readFile(path.join(machine.quorumHome, folder, 'logs/kiosk.log'), 'utf8').catch(() => '');
    const expectFailure = async ({ app, page }: Instance, text: string) => {
      await expect(page.getByRole('status')).toContainText(text, { timeout: START_TIMEOUT_MS });
      // The first failure reloads the page, and the old page may show the message until then.
      await expect.poll(() => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.isLoading())).toBe(false);
      await expect(page.getByRole('status')).toContainText(text);
    };

    const keyFile = path.join(siteFolder, 'keys/kiosk-1/keys.json');
    await rename(keyFile, `${keyFile}.away`);
    const { app, page } = await machine.start();
    await expectFailure({ app, page }, 'keys.json');
    await expect(page.getByRole('button', { name: 'Start over' })).toBeVisible();
    await auditScreen(page, 'failure');
    await expect.poll(() => readLog('e2e/kiosk-1')).toContain(`the kiosk can't start; trying again`);
    await rename(`${keyFile}.away`, keyFile);
    await expectSelling(page);
    await sellAndDismiss(page, 2);
    await machine.kill();

    // Only root can give a folder away.
    if (process.getuid?.() === 0) {
      const data = path.join(siteFolder, 'kiosk-1');
      await chown(data, 65_534, 0);
      const logged = await readLog('e2e/kiosk-1');
      const refusedRun = await machine.start();
      await expectFailure(refusedRun, `${data} belongs to another user`);
      expect(await readLog('e2e/kiosk-1')).toBe(logged);
      await chown(data, 0, 0);
      await expectSelling(refusedRun.page);
      await machine.kill();
    }

    const installedFile = path.join(machine.quorumHome, 'installed.json');
    const startWithDamaged = async (file: string, logged: string, folder: string) => {
      await writeFile(file, '{');
      // Under systemd, the program exits with a failure status in order to be restarted.
      const instance = await machine.start({ QUORUM_KIOSK_SUPERVISED: '1' });
      await expectFailure(instance, `${file} is missing or damaged`);
      await expect.poll(() => readLog(folder)).toContain(logged);
      return { ...instance, ended: once(instance.app.process(), 'exit') };
    };
    const terminatedRun = await startWithDamaged(keyFile, 'are damaged', 'e2e/kiosk-1');
    terminatedRun.app.process().kill('SIGTERM');
    expect(await terminatedRun.ended).toEqual([0, null]);
    const damagedRun = await startWithDamaged(keyFile, 'are damaged', 'e2e/kiosk-1');
    await tapButtons(damagedRun.page, 'Start over');
    await tapButtons(damagedRun.page.getByRole('dialog'), 'Start over');
    expect(await damagedRun.ended).toEqual([1, null]);
    const restoringRun = await machine.start();
    await restoreSite(restoringRun.page, { backup: /Earlier data on this machine/, sheet: {} });
    expect((await call(await waitForKiosk(restoringRun.app), 'view')).events).toMatchObject([{ sold: 2 }]);
    await machine.kill();

    const closedRun = await startWithDamaged(path.join(siteFolder, 'site.json'), 'the site file', 'e2e/kiosk-2');
    // The click may be reported as failed, because the page closes before it can reply.
    const closeButton = closedRun.page.getByRole('button', { name: 'Close' });
    await closeButton.click().catch(() => undefined);
    expect(await closedRun.ended).toEqual([0, null]);
    const unconfiguredRun = await startWithDamaged(installedFile, 'damaged: let this kiosk start over', 'assistant');
    await expect(unconfiguredRun.page.getByRole('button', { name: 'Start over' })).toBeVisible();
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
      await systemd.run(
        'wrong.service',
        buildUnitFile(['/bin/sh', '-c', 'sleep 0.5; exit 70'], '/', {
          DISPLAY: process.env.DISPLAY,
          XAUTHORITY: process.env.XAUTHORITY ?? '',
        }),
      );
      const [port] = await findFreePorts(1);
      await machine.install();
      const args = ['--metrics', String(port)];
      const dataFolder = path.join(machine.quorumHome, 'e2e/kiosk-1');
      await machine.run({ XDG_RUNTIME_DIR: systemd.folder }, ...args);
      // The unit must not contain arguments that are meant for one start only, or systemd would repeat them at each restart.
      expect(await systemd.readProperty(SYSTEMD_UNIT, 'ExecStart')).not.toMatch(/metrics/);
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

test('under its unit, a kiosk returns after any quit that nobody has asked for, until its display is gone', {
  ...onlyInElectron('it ends the program'),
  tag: ['@electron', NIGHTLY.tag],
}, async ({ machine }) => {
  const reason = whyNoUserSystemd();
  test.skip(reason !== null, reason ?? '');
  const systemd = await UserSystemd.start(path.join(machine.home, 'run'));
  // Other tests take the lowest free number. If one took this display's, the kiosk would return on it.
  const display = await startDisplay({ number: 1_000 + (process.pid % 9_000) });
  const read = (name: string) => systemd.readProperty(SYSTEMD_UNIT, name);
  const readLog = () => readFile(path.join(machine.quorumHome, 'e2e/kiosk-1/logs/kiosk.log'), 'utf8').catch(() => '');
  const waitForStart = async (count: number) => {
    await expect.poll(async () => (await readLog()).match(/ runs: /g)?.length, { timeout: START_TIMEOUT_MS }).toBe(count);
    return Number(await read('MainPID'));
  };
  try {
    await machine.install();
    // Current Electron ends like this when it loses its display or D-Bus.
    const hook = path.join(machine.home, 'hook.cjs');
    await writeFile(hook, "process.on('SIGUSR2', () => require('electron').app.exit(0));");
    const command = buildAppCommand(['--installed']);
    command.splice(1, 0, '-r', hook);
    const unit = buildUnitFile(command, '/', { ...machine.environment, XDG_RUNTIME_DIR: systemd.folder, DISPLAY: display.name });
    await systemd.run(SYSTEMD_UNIT, unit);
    // On SIGHUP, Electron calls `app.quit`.
    for (const [index, signal] of ['SIGUSR2', 'SIGHUP'].entries()) {
      process.kill(await waitForStart(index + 1), signal);
      await expect.poll(() => read('SubState'), { intervals: [100] }).toBe('auto-restart');
      expect(await read('ExecMainStatus')).toBe('1');
      expect((await readLog()).match(/quits without Exit/g)).toHaveLength(index + 1);
    }
    await waitForStart(3);
    await display.stop();
    await expect.poll(() => read('SubState'), { intervals: [100] }).toBe('auto-restart');
    await expect.poll(() => read('ActiveState'), { timeout: START_TIMEOUT_MS }).toBe('inactive');
  } finally {
    await systemd.stop();
    await display.stop();
  }
});

test('an impossible set-up ends with one message', onlyInElectron('it opens no window'), async ({ machine }) => {
  const codeFile = path.join(machine.home, 'code');
  await writeFile(codeFile, 'nonsense');
  const run = machine.run({}, '--join', '127.0.0.1', '--code-file', codeFile);
  await expect(run).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('this is not a code for joining a site') });
});
