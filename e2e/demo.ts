import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { isRunning } from '../scripts/setup/processes.mjs';
import { log } from '../scripts/setup/report.mjs';
import { Cluster, expect, type KioskWindow, killApp, SEASON_ARGS } from './harness/cluster';
import { describeProcess } from './harness/process';
import { goToScreen, press, print, printDialog, putInCart } from './helpers/clerk';
import { openMoreSettings } from './helpers/manage';

const KIOSKS = [1, 2, 3];
const NEW_KIOSK = 4;
/** Below a kiosk's fair share of the first game, which has only 100 tickets. A larger reserve would not be lent in full. */
const RESERVE_SIZE = 5;
/** The pause after each step: long enough to read a sentence and look at three windows. */
const READING_PAUSE_MS = 9_000;
const CLICK_PAUSE_MS = 900;

export class Demo extends Cluster {
  picturesTaken = 0;
  /** Why one of the first three windows has not opened. */
  startFailure: string | null = null;
  private step = 0;

  /** Pictures are saved in `pictureFolder`. With `isFast`, the pauses are skipped. `onStep` is called after each step. */
  constructor(
    private readonly pictureFolder: string,
    private readonly isFast: boolean,
    private readonly onStep: () => void,
  ) {
    super();
  }

  async play(): Promise<void> {
    await this.createFiles({ name: 'demo', kiosks: NEW_KIOSK, args: SEASON_ARGS });
    // With this flag, the windows start with a signed-in clerk and an open shift.
    await this.editSite((site) => ({ ...site, demo: true }));
    await Promise.all(KIOSKS.map((id) => this.openTiled(id).catch((error: Error) => this.failToOpen(id, error))));
    await this.show('Three kiosks of one site. They sell from one pool, without a server.', ...KIOSKS);

    const firstTickets = await this.sell(1, 2);
    await this.show(`Kiosk 1 sells: ${firstTickets}. The screen only says so after a majority of the kiosks has saved the sale.`, 1);
    await this.print(1);
    await this.waitForConvergence(KIOSKS);
    await this.show('The tickets are printed, and the other kiosks show fewer tickets left.', 2, 3);

    const concurrentTickets = await Promise.all([this.sell(2, 3), this.sell(3, 1)]);
    await Promise.all([this.print(2), this.print(3)]);
    const numbers = [firstTickets, ...concurrentTickets].flatMap((text) => text?.match(/\d+/g) ?? []);
    expect(numbers).toEqual([...new Set(numbers)]);
    await this.show(`Two clerks sell at the same moment: ${concurrentTickets.join(' and ')}. No number is sold twice.`, 2, 3);

    await this.setUpReserves();
    await this.show(`A manager lets each kiosk keep ${RESERVE_SIZE} tickets in reserve, for when the network is down.`, 1);
    await goToScreen(this.page(1), 'Sell');

    const leader = await this.readLeader(1);
    const [survivor = 0, third = 0] = KIOSKS.filter((id) => id !== leader);
    const page = this.page(survivor);
    await killApp(this.kiosk(leader).child);
    const killedAt = performance.now();
    const failoverTickets = await this.sell(survivor, 2);
    const seconds = ((performance.now() - killedAt - (this.isFast ? 0 : CLICK_PAUSE_MS)) / 1_000).toFixed(1);
    await this.print(survivor);
    const failoverCaption = `Kiosk ${leader} was the leader and was killed, like in a power cut. Kiosk ${survivor} sold ${failoverTickets} ${seconds} s later.`;
    await this.show(failoverCaption, survivor, third);

    await killApp(this.kiosk(third).child);
    await expect(page.getByText(`Cut off: ${RESERVE_SIZE} tickets left here`)).toBeVisible();
    const offlineTickets = await this.sell(survivor, 3);
    await this.print(survivor);
    await expect(page.getByText(`Cut off: ${RESERVE_SIZE - 3} tickets left here`)).toBeVisible();
    await this.show(
      `Kiosk ${third} was killed, too. Kiosk ${survivor} is alone, and still sells and prints from its reserve: ${offlineTickets}.`,
      survivor,
    );

    await Promise.all([this.openTiled(leader), this.openTiled(third), page.getByText('1 sale reported').waitFor()]);
    await this.waitForConvergence(KIOSKS);
    const returnCaption = `Kiosks ${leader} and ${third} are back and have caught up. Kiosk ${survivor} has reported the sale that it made alone.`;
    await this.show(returnCaption, survivor, leader);

    await this.openTiled(NEW_KIOSK);
    await goToScreen(page, 'Kiosks');
    await press(page, `Add kiosk ${NEW_KIOSK}`);
    await expect(page.getByTestId(`kiosk-${NEW_KIOSK}`)).toHaveAttribute('data-membership', 'member');
    await this.show('A fourth kiosk was started and added. Meanwhile the others could sell.', survivor);
    const newKioskTickets = await this.sell(NEW_KIOSK, 4);
    await this.print(NEW_KIOSK);
    await this.show(`It sells from the same pool: ${newKioskTickets}.`, NEW_KIOSK);

    await goToScreen(this.page(third), 'Log');
    await expect(this.page(third).locator('.log-list')).toBeVisible();
    await this.waitForConvergence([...KIOSKS, NEW_KIOSK]);
    await this.show('Every kiosk has the same log of all sales.', third);
  }

  private async openTiled(id: number): Promise<void> {
    const { page } = await this.open(id, [`--window-tile=${id}`]);
    // The script limits each step as a whole.
    page.setDefaultTimeout(0);
    await page.locator('[data-testid=majority-bar][data-connection=selling]').waitFor();
    await page.getByRole('button', { name: /^Demo clerk/ }).waitFor();
  }

  /** Notes why a window has not opened, and throws the error again. */
  private async failToOpen(id: number, error: Error): Promise<never> {
    const window: KioskWindow | undefined = this.kiosk(id);
    const [pageError] = (await window?.page.pageErrors().catch(() => undefined)) ?? [];
    const ending = window === undefined || isRunning(window.child) ? null : describeProcess(window.child);
    this.startFailure ??= `kiosk ${id} could not be opened: ${pageError ?? ending ?? /uncaught: .*/.exec(stripVTControlCharacters(error.message)) ?? 'it showed no screen'}`;
    throw error;
  }

  private pause(ms: number): Promise<void> {
    return sleep(this.isFast ? 0 : ms);
  }

  /** Prints the caption, takes a picture of the window of each kiosk in `ids`, and pauses. */
  private async show(caption: string, ...ids: number[]): Promise<void> {
    this.step += 1;
    this.onStep();
    log(`\n${this.step}. ${caption}`);
    for (const id of ids) {
      this.picturesTaken += 1;
      const name = `${String(this.picturesTaken).padStart(2, '0')}-step-${this.step}-kiosk-${id}.png`;
      // A new button looks disabled for a moment.
      await this.page(id).locator('[aria-disabled=true]').first().waitFor({ state: 'detached' });
      // Playwright's screenshot ignores the zoom of a small window, and would have a blank margin.
      const picture = await this.kiosk(id).app.evaluate(async ({ BrowserWindow }) =>
        (
          await BrowserWindow.getAllWindows()
            .find((window) => window.isVisible())!
            .capturePage()
        )
          .toPNG()
          .toString('base64'),
      );
      await writeFile(path.join(this.pictureFolder, name), picture, 'base64');
    }
    await this.pause(READING_PAUSE_MS);
  }

  /** Sells tickets of the selected event. Returns the ticket numbers on the screen. */
  private async sell(id: number, n: number): Promise<string | null> {
    const page = this.page(id);
    await putInCart(page, n);
    await this.pause(CLICK_PAUSE_MS);
    await page.locator('.sell-button').click();
    await expect(printDialog(page)).toBeVisible();
    return page.locator('.result-tickets').textContent();
  }

  private print(id: number): Promise<void> {
    return print(this.page(id), () => this.pause(CLICK_PAUSE_MS));
  }

  /** Gives each kiosk a reserve of tickets for the selected event. Ends on the Kiosks screen, which lists the reserves. */
  private async setUpReserves(): Promise<void> {
    const page = this.page(1);
    const event = await page.locator('.event[aria-pressed=true] .event-name').textContent();
    await goToScreen(page, 'Events');
    await press(page, `Edit ${event}`);
    await openMoreSettings(page);
    await page.getByLabel('at each kiosk for when the network is down').fill(String(RESERVE_SIZE));
    await this.pause(CLICK_PAUSE_MS);
    await press(page, 'Save');
    await goToScreen(page, 'Kiosks');
    await page
      .getByText(`${event}: No.`)
      .nth(KIOSKS.length - 1)
      .scrollIntoViewIfNeeded();
  }
}
