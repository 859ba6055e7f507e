import { type Page, test } from '@playwright/test';
import type { TestCupsServer } from '../../main/io/printing/testing/cups';
import { APP_VERSION } from '../../main/lib/version';
import { expect } from '../harness/cluster';
import { call } from '../helpers/api';
import { goToScreen, putInCart, resultPanel } from '../helpers/clerk';
import { createSite, joinSite } from '../helpers/firstScreen';
import { addKiosk, finishFlow, flowDialog, openFlowFromNotice, tapInFlow } from '../helpers/flows';
import { tap } from '../helpers/touch';
import { MANAGER, openCounter } from './story';
import type { Venue } from './venue';

const KIOSKS = [1, 2, 3];
/** The version that scripts/nextPackage.mjs gives its package. */
const NEXT_VERSION = '99.0.0';

/** Puts a page's clock forward, so that the test need not wait half a minute until the clerk counts as idle. */
async function leaveAlone(page: Page): Promise<void> {
  await expect(page.getByTestId('update')).toContainText('restarts by itself');
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 30_000;
  });
}

/** Replaces the package under three kiosks. Kiosk 2 needs the sandbox's SUID helper, and kiosk 3 runs under systemd. */
export async function playUpdate(venue: Venue, printer: TestCupsServer, current: string, next: Promise<string>): Promise<void> {
  const pages = new Map<number, Page>();
  const page = (id: number) => pages.get(id)!;
  const view = (id: number) => call(page(id), 'view');
  const takePicture = (id: number, name: string) =>
    page(id).screenshot({ path: test.info().outputPath(`update-${name}.png`), animations: 'disabled' });
  let soldCount = 0;

  async function fillCart(id: number): Promise<void> {
    await goToScreen(page(id), 'Sell', tap);
    await putInCart(page(id), 1, tap);
  }
  async function sellCart(id: number): Promise<void> {
    await tap(page(id).locator('.sell-button'));
    soldCount += 1;
    await expect(resultPanel(page(id)).locator('.result-tickets')).toHaveText(`Ticket ${soldCount}`);
    await expect.poll(() => printer.printedPages(), { intervals: [100] }).toHaveLength(soldCount);
  }
  const sell = (id: number) => fillCart(id).then(() => sellCart(id));
  const expectClosed = (id: number) => expect.poll(() => page(id).isClosed(), { intervals: [100], timeout: 120_000 }).toBe(true);
  async function expectRestart(id: number, appVersion: string): Promise<void> {
    await expectClosed(id);
    pages.set(id, await venue.reconnect(id));
    await expect(page(id).locator('.clerk-chip')).toContainText(MANAGER.name);
    expect(await view(id)).toMatchObject({ appVersion, session: { state: 'signed_in', shift: { clerk: 'maria' } } });
  }

  await test.step('three kiosks are set up', async () => {
    await venue.startSystemd(3);
    const [first, second, third] = await Promise.all([
      venue.switchOn(1),
      venue.switchOn(2, '--disable-namespace-sandbox'),
      venue.switchOn(3),
    ]);
    await createSite(await first.firstScreen(), { name: 'A', manager: MANAGER, event: { name: 'G', capacity: 50, price: '5' } });
    pages.set(1, await first.kiosk());
    await openCounter(page(1));
    await addKiosk(page(1), MANAGER.pin, async ({ code }) => joinSite(await second.firstScreen(), { code, name: 'N' }));
    await addKiosk(page(1), MANAGER.pin, async ({ code }) => joinSite(await third.firstScreen(), { code, name: 'S', kioskMode: true }));
    expect(await third.process.ended).toBe(0);
    pages.set(2, await second.kiosk()).set(3, await venue.reconnect(3));
    for (const id of [2, 3]) await openCounter(page(id));
  });

  await test.step('the old program works on while dpkg has replaced its files, and has not finished', async () => {
    await fillCart(1);
    await Promise.all(KIOSKS.map(async (id) => venue.dpkg(id, '--unpack', await next)));
    pages.set(2, await venue.crashPages(2));
    await sell(2);
    await goToScreen(page(2), 'Console', tap);
    await expect(page(2).getByRole('main').locator('input')).toBeVisible();
    await venue.plugStickInto(1);
    await call(page(1), 'chooseBackupTarget', { target: '/media/BACKUP', approval: { clerk: 'maria', pin: MANAGER.pin } });
    await expect.poll(() => view(1)).toMatchObject({ backup: { lastGoodAt: expect.any(Number) }, update: { installed: null } });
  });

  await test.step('the idle kiosks restart in turn, and the one with a customer waits', async () => {
    const verifyOnly = () => page(2).locator('label', { hasText: 'Verify only' });
    await goToScreen(page(2), 'Gate', tap);
    await tap(verifyOnly());
    await Promise.all(KIOSKS.map((id) => venue.dpkg(id, '--configure', 'quorum-kiosk')));
    await expect(page(1).getByTestId('update')).toContainText('restarts by itself');
    await takePicture(1, 'installed');
    for (const id of KIOSKS) await leaveAlone(page(id));
    let isRoundOver = false;
    const watchMajority = async () => {
      const isOver = async () => {
        // A restart closes the links. Late heartbeats would only show that the machine is busy.
        expect((await view(1)).kiosks.filter(({ isConnected }) => isConnected).length).toBeGreaterThanOrEqual(2);
        return isRoundOver;
      };
      await expect.poll(isOver, { intervals: [200], timeout: 0 }).toBe(true);
    };
    await Promise.all([
      Promise.all([2, 3].map((id) => expectRestart(id, NEXT_VERSION))).finally(() => (isRoundOver = true)),
      watchMajority(),
    ]);
    await expect(page(2).locator('[aria-current="page"]')).toHaveText('Gate');
    await expect(verifyOnly()).toBeChecked();
    await sellCart(1);
    await leaveAlone(page(1));
    await expectClosed(1);
    await sell(3);
    await expectRestart(1, NEXT_VERSION);
    await expect(page(1).getByTestId('finish-update')).toBeVisible();
    await takePicture(1, 'all-updated');
  });

  await test.step('the old package is put back', async () => {
    await venue.dpkg(2, '--install', current);
    await leaveAlone(page(2));
    await expectRestart(2, APP_VERSION);
    await sell(2);
    await expect(page(1).getByTestId('finish-update')).toBeHidden();
  });

  await test.step('while another kiosk is away, a manager must restart it', async () => {
    await venue.hosts.unplug(3);
    await venue.dpkg(2, '--install', await next);
    await expect(page(2).getByTestId('update')).toContainText('a manager must restart');
    await openFlowFromNotice(page(2), 'Restart for the update', MANAGER.pin);
    await expect(flowDialog(page(2))).toContainText('Selling may stop');
    await takePicture(2, 'restart');
    await tapInFlow(page(2), 'Restart now');
    await venue.hosts.plugIn(3);
    await expectRestart(2, NEXT_VERSION);
  });

  await test.step('a manager finishes the update, which makes a backup', async () => {
    const { lastGoodAt } = (await view(1)).backup;
    await expect(page(1).getByTestId('finish-update')).toBeVisible();
    await openFlowFromNotice(page(1), 'Finish the update', MANAGER.pin);
    await expect(flowDialog(page(1))).toContainText('can’t be put back');
    await takePicture(1, 'finish');
    await tapInFlow(page(1), 'Back up and finish');
    await finishFlow(page(1), 'The update is finished');
    expect((await view(1)).backup.lastGoodAt).toBeGreaterThan(lastGoodAt!);
    await sell(1);
    for (const id of KIOSKS)
      await expect.poll(() => view(id)).toMatchObject({ events: [{ sold: soldCount }], update: { isUnfinished: false, turn: null } });
  });
}
