import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { log } from '../scripts/setup/report.mjs';
import { Cluster, expect, killApp, SEASON } from './harness/cluster';
import { go, press, print, printDialog } from './helpers/clerk';

const KIOSKS = [1, 2, 3];
const FOURTH = 4;
/** Tickets in each kiosk's reserve. */
const KEEP = 10;
/** Time to read a sentence and look at three windows. */
const READ_MS = 9_000;
/** Pause between two clicks. */
const TOUCH_MS = 900;

/** The story that `npm run demo` plays, on a site of its own. */
export class Demo extends Cluster {
  picturesTaken = 0;
  private step = 0;

  /**
   * @param pictures the folder for the pictures
   * @param isFast whether to leave out the pauses
   */
  constructor(
    private readonly pictures: string,
    private readonly isFast: boolean,
  ) {
    super();
  }

  async play(): Promise<void> {
    await this.createFiles({ name: 'demo', kiosks: FOURTH, args: SEASON });
    // With this flag, the windows start with a signed-in clerk and an open shift.
    await this.editSite((site) => ({ ...site, demo: true }));
    await Promise.all(KIOSKS.map((id) => this.openInColumn(id)));
    await this.show('Three kiosks of one site. They sell from one pool, without a server.', ...KIOSKS);

    const first = await this.sell(1, 2);
    await this.show(`Kiosk 1 sells: ${first}. The screen only says so after a majority of the kiosks has saved the sale.`, 1);
    await this.print(1);
    await this.show('The tickets are printed, and the other kiosks show fewer tickets left.', 2, 3);

    const both = await Promise.all([this.sell(2, 3), this.sell(3, 1)]);
    await Promise.all([this.print(2), this.print(3)]);
    await this.show(`Two clerks sell at the same moment: ${both.join(' and ')}. No number is sold twice.`, 2, 3);

    await this.setUpReserves();
    await this.show(`A manager lets each kiosk keep ${KEEP} tickets in reserve, for when the network is down.`, 1);
    await go(this.page(1), 'Sell');

    const leader = await this.leader(1);
    const [next = 0, third = 0] = KIOSKS.filter((id) => id !== leader);
    const page = this.page(next);
    await killApp(this.kiosk(leader).child);
    const killed = performance.now();
    const without = await this.sell(next, 2);
    const seconds = ((performance.now() - killed - (this.isFast ? 0 : TOUCH_MS)) / 1_000).toFixed(1);
    await this.print(next);
    const failover = `Kiosk ${leader} was the leader and was killed, like in a power cut. Kiosk ${next} sold ${without} ${seconds} s later.`;
    await this.show(failover, next, third);

    await killApp(this.kiosk(third).child);
    await expect(page.getByText(`Cut off: ${KEEP} tickets left here`)).toBeVisible();
    const alone = await this.sell(next, 3);
    await this.print(next);
    await expect(page.getByText(`Cut off: ${KEEP - 3} tickets left here`)).toBeVisible();
    await this.show(`Kiosk ${third} was killed, too. Kiosk ${next} is alone, and still sells and prints from its reserve: ${alone}.`, next);

    await Promise.all([this.openInColumn(leader), this.openInColumn(third), page.getByText('1 sale reported').waitFor({ timeout: 0 })]);
    const reunion = `Kiosks ${leader} and ${third} are back and have caught up. Kiosk ${next} has reported the sale that it made alone.`;
    await this.show(reunion, next, leader);

    await this.openInColumn(FOURTH, 1);
    await go(page, 'Kiosks');
    await press(page, `Add kiosk ${FOURTH}`);
    await expect(page.getByTestId(`kiosk-${FOURTH}`)).toHaveAttribute('data-standing', 'member');
    await this.show('A fourth kiosk was started and added. Meanwhile the others could sell.', next);
    const fourth = await this.sell(FOURTH, 4);
    await this.print(FOURTH);
    await this.show(`It sells from the same pool: ${fourth}.`, FOURTH);

    await go(this.page(third), 'Log');
    await expect(this.page(third).locator('.log-list')).toBeVisible();
    await this.show('Every kiosk has the same log of all sales.', third);
  }

  private async openInColumn(id: number, column = id): Promise<void> {
    await this.open(id, [`--window-column=${column}/${KIOSKS.length}`]);
    await this.selling(id);
  }

  private pause(ms: number): Promise<void> {
    return sleep(this.isFast ? 0 : ms);
  }

  /** Prints what is happening, takes pictures of these windows, and waits. */
  private async show(caption: string, ...ids: number[]): Promise<void> {
    this.step += 1;
    log(`\n${this.step}. ${caption}`);
    for (const id of ids) {
      this.picturesTaken += 1;
      const name = `${String(this.picturesTaken).padStart(2, '0')}-step-${this.step}-kiosk-${id}.png`;
      await this.page(id).screenshot({ path: path.join(this.pictures, name) });
    }
    await this.pause(READ_MS);
  }

  /** Sells tickets of the selected event. Returns the ticket numbers on the screen. */
  private async sell(id: number, n: number): Promise<string | null> {
    const page = this.page(id);
    await press(page, String(n));
    await this.pause(TOUCH_MS);
    await page.locator('.sell-button').click();
    await expect(printDialog(page)).toBeVisible();
    return page.locator('.result-tickets').textContent();
  }

  private print(id: number): Promise<void> {
    return print(this.page(id), () => this.pause(TOUCH_MS));
  }

  /** Gives each kiosk a reserve of the selected event. Ends on the screen that lists them. */
  private async setUpReserves(): Promise<void> {
    const page = this.page(1);
    const event = await page.locator('.event[aria-pressed=true] .event-name').textContent();
    await go(page, 'Events');
    await press(page, `Edit ${event}`);
    await page.getByLabel('at each kiosk for when the network is down').fill(String(KEEP));
    await this.pause(TOUCH_MS);
    await press(page, 'Save');
    await go(page, 'Kiosks');
    for (const kiosk of KIOSKS) await page.getByText(`Kiosk ${kiosk} holds ${KEEP} tickets`).scrollIntoViewIfNeeded();
  }
}
