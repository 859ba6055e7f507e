import type { Page } from '@playwright/test';
import { expect, NIGHTLY, SEASON_ARGS, test } from './harness/cluster';
import { call, execute } from './helpers/api';
import {
  addClerk,
  button,
  eventTile,
  goToScreen,
  openShift,
  openSoloKiosk,
  press,
  putInCart,
  resize,
  resultPanel,
  selectedPrice,
  sellAndDismiss,
  setUpManager,
  signIn,
  signOut,
} from './helpers/clerk';
import { auditScreen, expectCleanLayout, VIEWPORT_SIZES } from './helpers/looks';
import { tapQuickly } from './helpers/touch';

/** Checks that the layout of the Sell screen never shifts, and that everything a sale needs is visible. */

test.use({ site: SEASON_ARGS });

/** Returns the bounding boxes of the keys, the Sell button and the panels around them. */
function readLayout(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const selectors = '.events, .choose, .categories > button, .key, .counter, .payment, .payment-kind, .checkout-amount, .sell-button';
    const parts = [...document.querySelectorAll(selectors)].filter((part) => part.checkVisibility());
    return parts.map((part) => {
      // The amount's width depends on its digits, so its right edge is recorded instead of its left edge and width.
      const { x, y, right, width, height } = part.getBoundingClientRect();
      const name = part.matches('.key') ? `key ${part.textContent}` : part.matches('.categories > *') ? 'price' : part.classList[0];
      return `${name}: ${Math.round(part.matches('.checkout-amount') ? right : x)} ${Math.round(y)} ${part.matches('.checkout-amount') ? '' : Math.round(width)} ${Math.round(height)}`;
    });
  });
}

/** Returns the controls that are not visible without scrolling. */
function findHidden(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const isVisible = (part: Element) => {
      const { x, y, right, bottom } = part.getBoundingClientRect();
      const topElement = document.elementFromPoint((x + right) / 2, bottom - 3);
      return (
        x >= 0 &&
        y >= 0 &&
        right <= innerWidth &&
        bottom <= innerHeight &&
        topElement !== null &&
        (part.contains(topElement) || topElement.contains(part))
      );
    };
    const selectors = [
      '.event[aria-pressed="true"]',
      '.categories .choice',
      '.key',
      '.tab',
      ...(document.querySelector('.result:not(.result-idle)')
        ? ['.result .button']
        : ['.payment-kind', '.checkout-amount', '.sell-button']),
    ];
    const lines = [...document.querySelectorAll('.cart-text')];
    const hiddenLines = lines.filter(isVisible).length < Math.min(4, lines.length) ? ['cart lines'] : [];
    return [...selectors.filter((name) => ![...document.querySelectorAll(name)].every(isVisible)), ...hiddenLines];
  });
}

test('keys, cart, payment and Sell keep their places, whatever happens, and are on screen at every size', NIGHTLY, async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  const initialLayouts = new Map<string, readonly string[]>();
  const expectSteady = async (when: string) => {
    for (const [width, height] of VIEWPORT_SIZES) {
      await resize(app, page, width, height);
      // Reset the scroll positions, as if the window had opened at this size.
      await page.evaluate(() => {
        document.querySelector('.event[aria-pressed="true"]')?.scrollIntoView({ block: 'nearest' });
        document.querySelector('.cart-lines')?.scrollTo(0, 0);
      });
      const size = `${width}x${height}`;
      const layout = await readLayout(page);
      if (!initialLayouts.has(size)) initialLayouts.set(size, layout);
      const initial = initialLayouts.get(size)!.filter((part) => when !== 'all events are over' || !part.startsWith('price'));
      const hasResult = await page.locator('.result:not(.result-idle)').isVisible();
      expect
        .soft(layout, `${when}, ${size}`)
        .toEqual(initial.filter((part) => !hasResult || !/^(payment|choice|checkout|sell)/.test(part)));
      const sellTop = Number(initial.at(-1)!.split(' ')[2]);
      const result = hasResult ? await resultPanel(page).boundingBox() : null;
      if (result) expect.soft(Math.round(result.y + result.height), 'nothing acts where Sell was').toBeLessThanOrEqual(sellTop);
      expect.soft(when === 'all events are over' ? [] : await findHidden(page), `hidden: ${when}, ${size}`).toEqual([]);
    }
    await resize(app, page, 1366, 768);
  };
  const changeEvent = (event: string, fields: object) => execute(page, { op: 'event', action: { kind: 'change', event, ...fields } });

  await expectSteady('a new site');
  await setUpManager(page, 'Maria Lopez', '4711');
  await expectSteady('no shift');
  await openShift(page, 10_000);
  await goToScreen(page, 'Sell');
  for (let line = 0; line < 10; line += 1) {
    const [event, category] = [Math.floor(line / 3), line % 3];
    await page.locator('.event').nth(event).click();
    await page.locator('.categories .choice').nth(category).click();
    await press(page, '2');
    await expect(page.locator('.cart-line')).toHaveCount(line + 1);
    if ([1, 4, 10].includes(line + 1)) await expectSteady(`${line + 1} lines`);
  }
  await expect(page.getByTestId('cart')).toContainText('10 lines: scroll to see all');
  // A double tap removes only one line, although the next line moves under the finger.
  await page
    .getByRole('button', { name: /^Remove 2/ })
    .first()
    .dblclick();
  await expect(page.locator('.cart-line')).toHaveCount(9);
  await page.keyboard.press('Escape');
  await expect(page.locator('.event').first(), 'the next customer starts with tonight').toHaveAttribute('aria-pressed', 'true');
  await test.step('quick touches all count, but not for a line that slides under the finger', async () => {
    const [prices, lines] = [page.locator('.categories .choice'), page.locator('.cart-what')];
    await tapQuickly(prices.nth(0), 2);
    await tapQuickly(prices.nth(1), 4);
    await expect(lines).toHaveText([/^2 ×/, /^4 ×/]);
    await lines.first().click();
    await tapQuickly(button(page, /^One fewer/), 5);
    await expect(lines).toHaveText([/^4 ×/]);
    await expect(prices.first()).toHaveAttribute('aria-pressed', 'true');
    await tapQuickly(prices.nth(2), 3);
    await tapQuickly(button(page, /^One more/), 4);
    await expect(lines).toHaveText([/^4 ×/, /^7 ×/]);
    await tapQuickly(button(page, /^Remove 4/), 4);
    await expect(lines).toHaveText([/^7 ×/]);
    await page.keyboard.press('Escape');
  });
  for (const sales of ['1 sale is', '2 sales are']) {
    await sellAndDismiss(page, 1, 'UCLA');
    await expect(page.getByTestId('open-sales')).toContainText(`${sales} not printed`);
  }
  await expectSteady('not printed');

  await cluster.kill(3);
  await expect(page.getByTestId('majority-bar')).toContainText('2 of 3 kiosks');
  await cluster.waitUntilSelling(1);
  await expectSteady('a kiosk has died');
  await putInCart(page, 4);
  await cluster.stallAtNextAction(1, [2]);
  await page.locator('.sell-button').click();
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
  await expectSteady('checking');
  await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'cut_off');
  await expectSteady('no majority');
  cluster.signal(2, 'SIGCONT');
  await cluster.waitUntilSelling(1);
  await page.getByRole('button', { name: 'Later' }).click();
  await expectSteady('the majority is back');

  const { events } = await call(page, 'view');
  const soldEvent = events.find((event) => event.sold > 0)!;
  await changeEvent(soldEvent.id, { capacity: soldEvent.sold });
  await expect(eventTile(page, 'UCLA')).toContainText('Sold out');
  await expectSteady('sold out');
  for (const { id } of events) await changeEvent(id, { starts: '2020-11-28T19:00:00-08:00' });
  await expect(page.getByText('All events are over')).toBeVisible();
  // The last sale stays on screen, because that customer may still be waiting for their change.
  await expect(resultPanel(page)).toContainText('Sold');
  await expectSteady('all events are over');
});

/** Reports whether the change due has the largest font on screen, is fully visible, and is covered by a dialog. */
function measureChangeDue(page: Page) {
  return page.evaluate(() => {
    const fontSize = (part: Element) => Number.parseFloat(getComputedStyle(part).fontSize);
    const amount = document.querySelector('.result-change strong')!;
    const others = [...document.querySelectorAll('.frame > :not(dialog) *')].filter((part) => part !== amount && part.textContent !== '');
    const { left, right, top, bottom } = amount.getBoundingClientRect();
    const dialog = document.querySelector('dialog[open]')?.getBoundingClientRect();
    return {
      largest: others.every((part) => fontSize(part) < fontSize(amount)),
      whole: left >= 0 && right <= innerWidth && top >= 0 && bottom <= innerHeight,
      covered: dialog !== undefined && dialog.left < right && dialog.right > left && dialog.top < bottom && dialog.bottom > top,
    };
  });
}

test('three touches sell and print a ticket, the change is the largest on screen, and Undo needs no manager', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await setUpManager(page, 'Maria Lopez', '4711');
  await addClerk(page, 'Tom Fischer', '0815', ['Sell']);
  await signOut(page, 'Maria Lopez');
  await signIn(page, 'Tom Fischer', '0815');
  // The Sell screen asks for the float before the first sale.
  await page.getByRole('button', { name: 'Open a shift' }).click();
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  // If the first tap of a double tap closes a dialog, the second must not press the button that was behind it.
  await selectedPrice(page).dispatchEvent('click', { detail: 2 });
  await expect(page.getByTestId('cart')).toBeHidden();
  const sellOneTicket = async () => {
    await selectedPrice(page).click();
    await page.getByRole('button', { name: '$20.00 received' }).click();
    await page.locator('.sell-button').click();
  };
  await sellOneTicket();
  await expect(page.getByRole('dialog').getByRole('img')).toHaveCount(1);
  for (const [width, height] of VIEWPORT_SIZES) {
    await resize(app, page, width, height);
    expect.soft(await measureChangeDue(page), `${width}x${height}`).toEqual({ largest: true, whole: true, covered: false });
    await expectCleanLayout(page, `print, ${width}x${height}`);
  }
  await page.getByRole('button', { name: 'Later' }).click();
  await expect(resultPanel(page)).toContainText('Not printed');

  await goToScreen(page, 'Printing');
  await page.getByLabel('Print after each sale').check();
  await goToScreen(page, 'Sell');
  for (const ticket of ['Ticket 2', 'Ticket 3']) {
    await sellOneTicket();
    await expect(resultPanel(page)).toContainText(ticket);
    await expect(resultPanel(page)).toContainText('Saved as PDF');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(page.getByTestId('change-due')).toContainText('$5.00');
  }
  await press(page, 'Undo sale …');
  await expect(page.getByRole('dialog')).toContainText('$15.00');
  await auditScreen(page, 'undo');
  await press(page, 'Undo the sale');
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'undone');
  await expect(page.getByTestId('refund-due')).toContainText('$15.00');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(eventTile(page, 'UCLA')).toContainText('98 of 100 left');
});

test('a touch on Sell during a change of leader waits, and sells once', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  const leader = 2;
  await cluster.makeLeader(leader);
  await putInCart(page, 3);
  cluster.signal(leader, 'SIGSTOP');
  await page.locator('.sell-button').click();
  await expect(resultPanel(page)).toContainText('Tickets 1-3');
  // The old leader may still hold the first attempt, which must not sell a second time.
  cluster.signal(leader, 'SIGCONT');
  await expect(page.getByTestId('majority-bar')).toContainText('3 of 3 kiosks');
  await expect(eventTile(page, 'UCLA')).toContainText('97 of 100 left');
});
