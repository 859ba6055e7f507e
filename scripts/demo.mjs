import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { placeAtFreePorts } from './ports.mjs';
import { hasDisplay } from './setup/libraries.mjs';
import { parseOptions } from './setup/options.mjs';
import { fromCaller, ROOT } from './setup/paths.mjs';
import { isRunning, killProcess } from './setup/processes.mjs';
import { exitWithError, log, SetupError } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { makeDemoSite } from './start/demo.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';
import { electronCommand } from './start/electron.mjs';
import { hasSandbox } from './start/sandbox.mjs';

const HELP = `npm run demo [-- --pictures DIR] [--fast]

A demo of two minutes that plays by itself: three kiosks sell from one pool, the leader is killed, the others continue, one
sells on alone, all return, and a fourth kiosk is added. Each step is explained, and pictures of the windows are saved.

  --pictures DIR   save the pictures there; default: test-results/demo, which is emptied first
  --fast           no pauses for reading
`;

const KIOSKS = [1, 2, 3];
const FOURTH = 4;
/** Tickets in each kiosk's reserve. */
const KEEP = 10;
/** Time to read a sentence and look at three windows. */
const READ_MS = 9_000;
/** Pause between two clicks. */
const TOUCH_MS = 900;
/** The time limit of each action. */
const TIMEOUT_MS = 45_000;
/** The time limit of the whole demo. */
const DEMO_MAX_MS = 240_000;

/** The windows of the demo, and the actions of a clerk. */
class Stage {
  /** @type {Map<number, { child: import('node:child_process').ChildProcess, page: import('@playwright/test').Page }>} */
  windows = new Map();
  step = 0;
  picturesTaken = 0;

  /**
   * @param {object} options
   * @param {import('@playwright/test').Electron} options.playwright
   * @param {string} options.folder the folder for the kiosks' data
   * @param {string} options.site the site file
   * @param {string} options.pictures the folder for the pictures
   * @param {boolean} options.fast whether to leave out the pauses
   * @param {import('./start/display.mjs').Display | null} options.display
   */
  constructor(options) {
    this.options = options;
  }

  /** @param {number} id */
  async open(id, column = id) {
    const { command, args } = electronCommand();
    const app = await this.options.playwright.launch({
      executablePath: command,
      chromiumSandbox: hasSandbox(command),
      args: [
        '--lang=en-US',
        `--window-column=${column}/${KIOSKS.length}`,
        ...args,
        String(id),
        '--site',
        this.options.site,
        '--data',
        path.join(this.options.folder, `kiosk-${id}`),
      ],
      // Without this machine's printers, tickets are PDF files. On Linux, Chromium ignores --lang.
      env: { ...windowEnvironment(this.options.display), TMPDIR: this.options.folder, CUPS_SERVER: '/nowhere', LANGUAGE: 'en' },
    });
    const child = app.process();
    const page = await app.firstWindow();
    page.setDefaultTimeout(TIMEOUT_MS);
    this.windows.set(id, { child, page });
    await page.locator('[data-testid=majority-bar][data-connection=selling]').waitFor();
    return page;
  }

  /** @param {number} id */
  window(id) {
    const window = this.windows.get(id);
    if (window === undefined) throw new Error(`kiosk ${id} is not open`);
    return window;
  }

  /** @param {number} id */
  page(id) {
    return this.window(id).page;
  }

  /** @param {number} ms */
  async pause(ms) {
    if (!this.options.fast) await new Promise((resolve) => setTimeout(resolve, ms));
  }

  /** Prints what is happening, waits, and takes pictures of these windows. @param {string} caption @param {number[]} ids */
  async show(caption, ...ids) {
    this.step += 1;
    log(`\n${this.step}. ${caption}`);
    for (const id of ids) {
      this.picturesTaken += 1;
      const name = `${String(this.picturesTaken).padStart(2, '0')}-step-${this.step}-kiosk-${id}.png`;
      await this.page(id).screenshot({ path: path.join(this.options.pictures, name) });
    }
    await this.pause(READ_MS);
  }

  /** Sells tickets of the selected event. Returns the ticket numbers on the screen. @param {number} id @param {number} n */
  async sell(id, n) {
    const page = this.page(id);
    await page.getByRole('button', { name: String(n), exact: true }).click();
    await this.pause(TOUCH_MS);
    await page.locator('.sell-button').click();
    await page.getByRole('dialog', { name: 'Print tickets' }).waitFor();
    return page.locator('.result-tickets').textContent();
  }

  /** Prints to a PDF in the kiosk's folder with Enter, and closes the dialog. @param {number} id */
  async print(id) {
    const page = this.page(id);
    const dialog = page.getByRole('dialog', { name: 'Print tickets' });
    await dialog.locator('button:focus', { hasText: /^Print/ }).waitFor();
    await page.keyboard.press('Enter');
    await dialog.locator('[data-testid=print-job][data-stage=printed]').waitFor();
    await this.pause(TOUCH_MS);
    await dialog.locator('button:focus', { hasText: 'Done' }).waitFor();
    await page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'hidden' });
  }

  /** @param {number} id @param {string} screen */
  async go(id, screen) {
    await this.page(id).getByRole('navigation').getByRole('button', { name: screen, exact: true }).click();
  }

  /** Gives each kiosk a reserve of the selected event. Ends on the screen that lists them. @param {number} id */
  async setUpReserves(id) {
    const page = this.page(id);
    const event = await page.locator('.event[aria-pressed=true] .event-name').textContent();
    await this.go(id, 'Events');
    await page.getByRole('button', { name: `Edit ${event}`, exact: true }).click();
    await page.getByLabel('at each kiosk for when the network is down').fill(String(KEEP));
    await this.pause(TOUCH_MS);
    await page.getByRole('button', { name: 'Save' }).click();
    await this.go(id, 'Kiosks');
    for (const kiosk of KIOSKS) await page.getByText(`Kiosk ${kiosk} holds ${KEEP} tickets`).scrollIntoViewIfNeeded();
  }

  /** @param {number} seenFrom */
  async leader(seenFrom) {
    const bar = this.page(seenFrom)
      .getByTestId('majority-bar')
      .filter({ hasText: /kiosk \d+ leads/ });
    await bar.waitFor();
    return Number(/kiosk (\d+) leads/.exec(String(await bar.textContent()))?.[1]);
  }

  /** Like a power cut. @param {number} id */
  async kill(id) {
    const { child } = this.window(id);
    this.windows.delete(id);
    const ended = once(child, 'exit');
    killProcess(child);
    await ended;
  }

  /** Stops all kiosks, and kills those that don't end in time. */
  async end() {
    const left = [...this.windows.values()];
    this.windows.clear();
    await Promise.all(
      left.map(async ({ child }) => {
        if (!isRunning(child)) return;
        const ended = once(child, 'exit');
        if (process.platform === 'win32') killProcess(child);
        else child.kill('SIGTERM');
        const killer = setTimeout(() => killProcess(child), TIMEOUT_MS / 3);
        await ended;
        clearTimeout(killer);
      }),
    );
  }
}

/** @param {Stage} stage */
async function play(stage) {
  await Promise.all(KIOSKS.map((id) => stage.open(id)));
  await stage.show('Three kiosks of one site. They sell from one pool, without a server.', ...KIOSKS);

  const first = await stage.sell(1, 2);
  await stage.show(`Kiosk 1 sells: ${first}. The screen only says so after a majority of the kiosks has saved the sale.`, 1);
  await stage.print(1);
  await stage.show('The tickets are printed, and the other kiosks show fewer tickets left.', 2, 3);

  const both = await Promise.all([stage.sell(2, 3), stage.sell(3, 1)]);
  await Promise.all([stage.print(2), stage.print(3)]);
  await stage.show(`Two clerks sell at the same moment: ${both.join(' and ')}. No number is sold twice.`, 2, 3);

  await stage.setUpReserves(1);
  await stage.show(`A manager lets each kiosk keep ${KEEP} tickets in reserve, for when the network is down.`, 1);
  await stage.go(1, 'Sell');

  const leader = await stage.leader(1);
  const [next, third] = /** @type {[number, number]} */ (KIOSKS.filter((id) => id !== leader));
  await stage.kill(leader);
  const killed = performance.now();
  const without = await stage.sell(next, 2);
  const seconds = ((performance.now() - killed - (stage.options.fast ? 0 : TOUCH_MS)) / 1_000).toFixed(1);
  await stage.print(next);
  await stage.show(
    `Kiosk ${leader} was the leader and was killed, like in a power cut. Kiosk ${next} sold ${without} ${seconds} s later.`,
    next,
    third,
  );

  await stage.kill(third);
  await stage.page(next).getByText(`Cut off: ${KEEP} tickets left here`).waitFor();
  const alone = await stage.sell(next, 3);
  await stage.print(next);
  await stage
    .page(next)
    .getByText(`Cut off: ${KEEP - 3} tickets left here`)
    .waitFor();
  await stage.show(`Kiosk ${third} was killed, too. Kiosk ${next} is alone, and still sells and prints from its reserve: ${alone}.`, next);

  await Promise.all([stage.open(leader), stage.open(third), stage.page(next).getByText('1 sale reported').waitFor()]);
  await stage.show(
    `Kiosks ${leader} and ${third} are back and have caught up. Kiosk ${next} has reported the sale that it made alone.`,
    next,
    leader,
  );

  await stage.open(FOURTH, 1);
  await stage.go(next, 'Kiosks');
  await stage
    .page(next)
    .getByRole('button', { name: `Add kiosk ${FOURTH}` })
    .click();
  await stage.page(next).locator(`[data-testid=kiosk-${FOURTH}][data-standing=member]`).waitFor();
  await stage.show('A fourth kiosk was started and added. Meanwhile the others could sell.', next);
  const fourth = await stage.sell(FOURTH, 4);
  await stage.print(FOURTH);
  await stage.show(`It sells from the same pool: ${fourth}.`, FOURTH);

  await stage.go(third, 'Log');
  await stage.page(third).locator('.log-list').waitFor();
  await stage.show('Every kiosk has the same log of all sales.', third);
}

async function main() {
  const { values } = parseOptions('npm run demo', HELP, { options: { pictures: { type: 'string' }, fast: { type: 'boolean' } } });
  const pictures = values.pictures === undefined ? path.join(ROOT, 'test-results', 'demo') : fromCaller(values.pictures);
  const virtual = !hasDisplay();
  await setup({ window: true, virtualDisplay: virtual });
  const { _electron } = await import('@playwright/test');
  if (values.pictures === undefined) rmSync(pictures, { recursive: true, force: true });
  else if (existsSync(pictures) && readdirSync(pictures).length > 0)
    throw new SetupError(`${pictures} is not empty: choose another folder for the pictures`);
  mkdirSync(pictures, { recursive: true });
  const folder = mkdtempSync(path.join(os.tmpdir(), 'qk-demo-'));
  const display = virtual ? await startDisplay() : null;
  const { site } = makeDemoSite(path.join(folder, 'site'), FOURTH);
  await placeAtFreePorts(site);
  const stage = new Stage({ playwright: _electron, folder, site, pictures, fast: values.fast === true, display });
  if (virtual) log('There is no display, so the windows are on a virtual one. See the pictures.');
  /** @type {Promise<void> | null} */
  let ending = null;
  const end = () => {
    ending ??= stage
      .end()
      .then(() => display?.stop())
      .then(() => rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 }));
    return ending;
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void end().then(() => process.exit(1)));
  const limit = setTimeout(() => {
    log(`The demo took longer than ${DEMO_MAX_MS / 60_000} minutes, so it was stopped.`);
    void end().then(() => process.exit(1));
  }, DEMO_MAX_MS);
  const began = performance.now();
  try {
    await play(stage);
  } catch (error) {
    // The windows were closed because the demo is being ended.
    if (ending !== null) return ending;
    throw error;
  } finally {
    clearTimeout(limit);
    await end();
  }
  log(`
The demo is over after ${Math.round((performance.now() - began) / 1_000)} s. All kiosks have stopped, and their site is deleted.
${stage.picturesTaken} pictures of the windows are in ${pictures}`);
}

main().catch(exitWithError);
