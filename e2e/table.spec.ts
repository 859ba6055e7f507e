// One table that sells and admits, at a game that was added the same day.

import type { Locator, Page } from '@playwright/test';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { DAY_MS, MINUTE_MS } from '../shared/constants';
import { expect, NIGHTLY, test } from './harness/cluster';
import { call, execute, executeOk } from './helpers/api';
import { runClientCommand } from './helpers/books';
import {
  button,
  goToScreen,
  openKioskWithShift,
  press,
  printDialog,
  putInCart,
  resize,
  resultPanel,
  scanBarcode,
  sell,
} from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { pressInRow } from './helpers/manage';
import { middayArgs } from './helpers/timeZone';
import { drag } from './helpers/touch';

test.use({ site: ['--event', 'match=5:1200', ...middayArgs()] });

const inMs = (ms: number) => new Date(Math.floor((Date.now() + ms) / MINUTE_MS) * MINUTE_MS).toISOString();

async function createGame(page: Page, id: string, starts: string): Promise<void> {
  const categories = [{ id: 'adult', name: 'Adult', price: 1_200 }];
  await executeOk(page, { op: 'event', action: { kind: 'create', event: { id, name: id, capacity: 99, categories, starts } } });
}

/** Touches a button once it looks enabled, even if a dialog is open. The finger rolls, so that Chromium makes no tap of its own. */
async function touchWhenReady(target: Locator): Promise<void> {
  await expect(target).toHaveCSS('border-style', 'solid');
  await expect(target).toHaveCSS('opacity', '1');
  await drag(target, 18, 0);
}

test(
  'a table adds a game for its students, and checks in buyers, tickets and cards without leaving Sell',
  NIGHTLY,
  async ({ soloSite }) => {
    const { app, page } = await openKioskWithShift(soloSite);
    await resize(app, page, 1_024, 600);
    const [toast, result] = [page.locator('.toast'), resultPanel(page)];
    const countInside = async () => (await call(page, 'view')).events.find(({ id }) => id === 'playoff')!.inside ?? 0;
    for (const week of [1, 2]) await createGame(page, `week-${week}`, inMs(week * 7 * DAY_MS));
    await executeOk(page, { op: 'list', action: { kind: 'import', name: 'Students', events: ['week-1', 'week-2'], codes: ['7100001'] } });

    await test.step('a new event is offered to the list, unticked', async () => {
      await goToScreen(page, 'Events');
      await pressInRow(page, /week-2/, /^New event like/);
      await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Final');
      await press(page, 'Save');
      await expect(button(page, /^Students/)).toHaveAttribute('aria-pressed', 'false');
      await auditScreen(page, 'lists of a new event');
      await press(page, /^Students/, 'Save');
      await expect(toast).toContainText('The guests of Students are admitted');
      expect((await call(page, 'view')).lists[0]!.events.map(({ event }) => event)).toEqual(['week-1', 'week-2', 'final']);
    });

    await test.step('a list that lacks tonight’s game is a warning, and the gate names the remedy', async () => {
      await createGame(page, 'playoff', inMs(20 * MINUTE_MS));
      const typed = await runClientCommand(soloSite, 1, 'event create gala --capacity 9 --price adult=1');
      expect(typed).toMatchObject({ notOnLists: ['Students'] });
      await goToScreen(page, 'Kiosks');
      await press(page, /^Ready for tonight/);
      await expect(page.locator('[data-check=admits][data-state=warning]').first()).toContainText('refuse everybody on Students');
      await auditScreen(page, 'ready without the list');
      await goToScreen(page, 'Gate');
      await scanBarcode(page, '7100001');
      await expect(page.getByTestId('verdict')).toContainText('Wrong eventDo not admitIt is not valid for this event.');
      await press(page, /^Wrong event/);
      await expect(page.locator('.gate-row')).toContainText(/The list Students does not admit to .*playoff.*Guest lists/);
      await auditScreen(page, 'refused student');
      await goToScreen(page, 'Sell');
      await scanBarcode(page, '7100001');
      await expect(toast).toContainText(/Wrong event.*Do not admit.*Guest lists/);
      await auditScreen(page, 'refused student on Sell');
      await goToScreen(page, 'Kiosks');
      await press(page, /^Ready for tonight/);
      const checks = page.locator('[data-check=admits]');
      await press(checks.filter({ hasText: 'playoff:' }), 'Yes, admit them');
      await expect(checks.filter({ hasText: 'playoff:' })).toContainText('playoff: Students');
      await goToScreen(page, 'Sell');
    });

    await test.step('Sell and Check in are two taps, and the undo is elsewhere', async () => {
      const checkIn = button(result, 'Check in');
      const lookWhenNew = page.evaluate(async () => {
        while (document.querySelector('.result-check-in') === null) await new Promise(requestAnimationFrame);
        return getComputedStyle(document.querySelector('.result-check-in')!).borderStyle;
      });
      await sell(page, 2, 'playoff');
      expect(await lookWhenNew).toBe('dashed');
      await expect(printDialog(page)).toBeVisible();
      const place = await checkIn.boundingBox();
      await touchWhenReady(checkIn);
      await expect(button(result, 'Undo check-in')).toBeEnabled();
      await expect(printDialog(page)).toBeHidden();
      await expect(checkIn).toBeDisabled();
      expect([await checkIn.boundingBox(), await countInside()]).toEqual([place, 2]);
      await auditScreen(page, 'checked in');
    });

    await test.step('a ticket and a card are checked in from the message, and the cart stays', async () => {
      const { sale } = (await execute(page, { op: 'buy', items: [{ event: 'playoff', n: 1 }] })) as BuyResponse;
      const [ticket] = await call(page, 'tickets', sale);
      await putInCart(page, 3);
      for (const [index, code] of [ticket!.code, '7100001'].entries()) {
        await scanBarcode(page, code);
        await expect(toast).toContainText('Not checked in yet');
        expect(await countInside()).toBe(2 + index);
        if (index === 0) await auditScreen(page, 'offer');
        await touchWhenReady(button(toast, 'Check in'));
        await expect(toast).toContainText('Checked in');
        await expect.poll(countInside).toBe(3 + index);
      }
      await scanBarcode(page, '7100002');
      await expect(toast).toContainText(/Code not recognised.*Do not admit/);
      await expect(page.locator('.checkout-amount')).toHaveText('$36.00');
    });

    await test.step('the buttons keep their places in a sale for two games', async () => {
      await createGame(page, 'second', inMs(40 * MINUTE_MS));
      await sell(page, 2, 'second');
      await expect(printDialog(page)).toBeVisible();
      const buttons = result.locator('.result-check-in');
      await expect(buttons).toHaveCount(2);
      const readPlaces = async () => Promise.all((await buttons.all()).map((one) => one.boundingBox()));
      const places = await readPlaces();
      for (const one of await buttons.all()) {
        await touchWhenReady(one);
        await expect(one).toBeDisabled();
      }
      await expect.poll(countInside).toBe(7);
      await expect(button(result, 'Undo check-in')).toBeEnabled();
      expect(await readPlaces()).toEqual(places);
      await auditScreen(page, 'two games');
    });
  },
);
