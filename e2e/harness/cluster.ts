import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { test as base, expect as baseExpect, type ElectronApplication, type Page, type TestInfo } from '@playwright/test';
import { cupsSkipReason, TestCupsServer } from '../../main/io/printing/testing/cups';
import { isRunning, killProcess, wasKilled } from '../../scripts/setup/processes.mjs';
import { writeSeasonFile } from '../../scripts/start/season.mjs';
import { resolveTestPage } from './chromium';
import { runInKioskThread } from './kioskThread';
import { buildAppCommand, launchApp } from './launch';
import { describeProcess, TestProcess } from './process';
import { removeFolder, Site } from './site';
import { WAIT_TIMEOUT_MS } from './timeout';

/** The time limit for a window to start. It is long because three may start at once on a busy machine with a cold disk cache. */
export const START_TIMEOUT_MS = 60_000;

/** An `expect` with the same timeout as in playwright.config.ts. It is set here too, because the demo runs without that file. */
export const expect = baseExpect.configure({ timeout: WAIT_TIMEOUT_MS });

export interface KioskWindow {
  readonly id: number;
  readonly app: ElectronApplication;
  readonly page: Page;
  readonly child: ChildProcess;
}

/** A site whose kiosks can also run with their windows, under the control of Playwright. */
export class Cluster extends Site {
  private readonly windows = new Map<number, KioskWindow>();

  /** `args` are the arguments for `site create` that define the events. */
  static make(args: readonly string[], kiosks = 5, members = 3): Promise<Cluster> {
    return new Cluster().createFiles({ name: 'e2e', args, kiosks, members });
  }

  kiosk(id: number): KioskWindow {
    return this.windows.get(id)!;
  }

  page(id: number): Page {
    return this.kiosk(id).page;
  }

  /** Opens a kiosk's window, and resolves when its page is visible. `layout` has the switches for its size or position. */
  async open(id: number, layout = ['--window-width=1280', '--window-height=800']): Promise<KioskWindow> {
    // A killed Chromium leaves temporary files. They are deleted with the test's folder.
    const app = await launchApp(this.kioskArgs(id), { switches: layout, env: { TMPDIR: this.folder } });
    const child = app.process();
    const electronPage = await app.firstWindow({ timeout: START_TIMEOUT_MS });
    // Register the window before waiting for its page, so that `remove` kills it even if the wait fails.
    this.windows.set(id, { id, app, page: electronPage, child });
    const page = await resolveTestPage(electronPage);
    const kiosk = { id, app, page, child };
    this.windows.set(id, kiosk);
    await expect(page.getByTestId('majority-bar')).toBeVisible({ timeout: START_TIMEOUT_MS });
    return kiosk;
  }

  /** Starts kiosks without windows, which is much faster. Use it for kiosks that only have to vote. */
  launchHeadless(...ids: number[]): void {
    for (const id of ids) this.launch(id);
  }

  /** Starts kiosks 1 to 3, and opens a window for each kiosk in `windows`. Waits until the windows can sell, and returns the first one. */
  async openSite(...windows: number[]): Promise<KioskWindow> {
    this.launchHeadless(...[1, 2, 3].filter((id) => !windows.includes(id)));
    await Promise.all(windows.map((id) => this.open(id)));
    await this.waitUntilSelling(...windows);
    return this.kiosk(windows[0]!);
  }

  /** Starts the app for a kiosk whose window is open already. Resolves when the new process has ended. */
  async startSecondInstance(id: number): Promise<{ readonly status: number | string; readonly stderr: string }> {
    const secondProcess = new TestProcess(buildAppCommand(this.kioskArgs(id)), { env: { ...process.env, TMPDIR: this.folder } });
    return { status: await secondProcess.ended, stderr: secondProcess.stderr };
  }

  /** Closes a kiosk's window, which kills its process. Resolves with the signal that ended it. */
  async close(id: number): Promise<string | null> {
    const { app } = this.kiosk(id);
    this.windows.delete(id);
    const child = app.process();
    const exit = once(child, 'exit') as Promise<[number | null, string | null]>;
    // This call may fail, because the process dies before it can reply.
    await app
      .evaluate(({ BrowserWindow }) =>
        BrowserWindow.getAllWindows()
          .find((window) => window.isVisible())
          ?.close(),
      )
      .catch(() => undefined);
    const [status, signal] = await exit;
    return wasKilled(status, signal) ? 'SIGKILL' : signal;
  }

  async restart(id: number): Promise<KioskWindow> {
    await this.close(id);
    return this.open(id);
  }

  /** Deletes the data of a closed kiosk, retrying while its Chromium is still writing. */
  async deleteData(id: number): Promise<void> {
    await removeFolder(this.dataFolder(id));
  }

  /** Pauses or continues a kiosk's process. On Windows it skips the rest of the test. */
  override signal(id: number, signal: NodeJS.Signals): void {
    base.skip(process.platform === 'win32', 'Windows has no signal that pauses a process');
    if (this.windows.has(id)) this.kiosk(id).child.kill(signal);
    else super.signal(id, signal);
  }

  /**
   * Arranges for the kiosks in `others` to be paused when kiosk `id` has saved its next action and is about to send it. If they were paused
   * earlier, kiosk `id` might notice that it has no majority and refuse the action.
   */
  async stallAtNextAction(id: number, others: readonly number[]): Promise<void> {
    base.skip(process.platform === 'win32', 'Windows has no signal that pauses a process');
    await runInKioskThread(
      this.kiosk(id).app,
      (pids) => {
        const { promises } = process.getBuiltinModule('node:fs');
        const { rename, readFile } = promises;
        promises.rename = async (from, to) => {
          await rename(from, to);
          if (!String(to).endsWith('actions.json') || (await readFile(to, 'utf8')) === '[]') return;
          promises.rename = rename;
          // The action is sent only once its folder is synced, which may take longer than an election timeout.
          const { open } = promises;
          promises.open = async (file, ...rest) => {
            const handle = await open(file, ...rest);
            if (file !== process.getBuiltinModule('node:path').dirname(String(to))) return handle;
            promises.open = open;
            const close = handle.close.bind(handle);
            handle.close = async () => {
              await close();
              for (const pid of pids) process.kill(pid, 'SIGSTOP');
              // The kiosk's thread runs on until the main thread has been scheduled and has taken the signal.
              for (const pid of process.platform === 'linux' ? pids : [])
                while (!(await readFile(`/proc/${pid}/stat`, 'utf8')).includes(') T '));
            };
            return handle;
          };
        };
      },
      others.map((other) => this.windows.get(other)?.child.pid ?? this.process(other).pid),
    );
  }

  async readLeader(observer: number): Promise<number> {
    const bar = this.page(observer).getByTestId('majority-bar');
    await expect(bar).toHaveAttribute('data-leader');
    return Number(await bar.getAttribute('data-leader'));
  }

  /** Hands the leadership to a kiosk, and waits until the window of kiosk 1 shows that. */
  async makeLeader(id: number): Promise<void> {
    await expect(async () => {
      if ((await this.readLeader(1)) !== id) await this.ask(1, { op: 'change', change: 'leader', kiosk: id });
      expect(await this.readLeader(1)).toBe(id);
    }).toPass();
    await this.waitUntilSelling(1);
  }

  /** Waits until the windows of these kiosks say that they can sell. */
  async waitUntilSelling(...ids: number[]): Promise<void> {
    for (const id of ids) await expect(this.page(id).getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');
  }

  override describeProcesses(): string {
    const windows = [...this.windows.values()].map(({ id, child }) => `kiosk ${id} with a window, ${describeProcess(child)}`);
    return [...windows, super.describeProcesses()].join('\n');
  }

  /** Removes the site at the end of a test. If that has failed, it first records how the processes have ended, and what the windows show. */
  async finish(info: TestInfo): Promise<void> {
    if (info.status !== info.expectedStatus) {
      process.stderr.write(`${info.title}\n${this.describeProcesses()}\n`);
      for (const { id, page } of this.windows.values())
        await page.screenshot({ path: info.outputPath(`kiosk-${id}.png`), timeout: 5_000 }).catch(() => undefined);
    }
    await this.remove();
  }

  override async remove(): Promise<void> {
    await Promise.all([...this.windows.values()].map(({ child }) => killApp(child)));
    await super.remove();
  }
}

/** Kills an app that Playwright has started, unless it has ended already. */
export async function killApp(child: ChildProcess): Promise<void> {
  if (!isRunning(child)) return;
  const exit = once(child, 'exit');
  killProcess(child);
  await exit;
}

/** Arguments for `site create` that define a whole season of events, for screenshots and for screens that scroll. */
export const SEASON_ARGS = ['--from', writeSeasonFile()];

export const test = base.extend<{ cluster: Cluster; soloSite: Cluster; cups: TestCupsServer; site: readonly string[] }>({
  /** Options of `site create`. */
  site: [['--event', 'match=100:1200', '--event', 'final=10:0'], { option: true }],
  cluster: async ({ site }, use, info) => {
    const cluster = await Cluster.make(site);
    await use(cluster);
    await cluster.finish(info);
  },
  /** A site of a single kiosk, for tests of screens. */
  soloSite: async ({ site }, use, info) => {
    const cluster = await Cluster.make(site, 1, 1);
    await use(cluster);
    await cluster.finish(info);
  },
  /** A printing system with the printer `front`, for the windows that the test opens. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads which fixtures are wanted from this pattern.
  cups: async ({}, use) => {
    base.skip(cupsSkipReason() !== null, `needs a printer: ${cupsSkipReason()}`);
    const cups = await TestCupsServer.start(['front']);
    process.env.CUPS_SERVER = cups.socket;
    await use(cups);
    delete process.env.CUPS_SERVER;
    await cups.stop();
  },
});

/** Runs a script in the visible page, which Playwright no longer controls after a crash. Returns null if the page does not respond. */
export function runInPage(app: ElectronApplication, script: string): Promise<unknown> {
  return app
    .evaluate(({ BrowserWindow }, code) => {
      const window = BrowserWindow.getAllWindows().find((candidate) => candidate.isVisible());
      const timeout = new Promise((resolve) => setTimeout(resolve, 200, null));
      return Promise.race([window?.webContents.mainFrame.executeJavaScript(code), timeout]);
    }, script)
    .catch(() => null);
}

/** The details of a test that `npm test -- all` leaves to the nightly run, because it is slow and others cover most of it. */
export const NIGHTLY = { tag: '@nightly' };

/** Returns the tag for a test that needs Electron's own window or process, and so can't run in a separate Chromium. */
export function onlyInElectron(reason: string) {
  return { tag: '@electron', annotation: { type: 'only in Electron', description: reason } };
}
