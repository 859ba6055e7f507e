import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { expect, test } from './harness/cluster';
import { execute } from './helpers/api';
import {
  button,
  eventTile,
  goToScreen,
  HUMAN_PACE,
  openSoloKiosk,
  printDialog,
  putInCart,
  resize,
  resultPanel,
  sell,
  sellAndDismiss,
} from './helpers/clerk';
import { checkThemes, VIEWPORT_SIZES } from './helpers/looks';
import { openMoreSettings } from './helpers/manage';
import { drag, keyboard, tap } from './helpers/touch';

/** Chromium makes no tap of a finger that rests this long. */
const LONG_PRESS_MS = 1_200;
/** For 100 ms after a scroll event, the page takes a touch for one that stops a gliding list. This value leaves a margin. */
const GLIDE_MS = 150;

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const name of keys) await tap(keyboard(page).getByRole('button', { name, exact: true }));
}

test('a finger is enough to type, and the on-screen keyboard gives way to a real one', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await goToScreen(page, 'Will-call');
  await tap(page.getByRole('button', { name: 'New hold' }));
  const nameField = page.getByRole('dialog').getByLabel('Name');
  const holdButton = page.getByRole('button', { name: 'Hold', exact: true });
  await press(page, ...'Zox', 'Delete', 'àé', 'ë', 'Space', ...'Mc', 'Shift key', ...'Coy');
  await press(page, 'Space', 'M', 'àé', ...'üller-Pe', 'àé', ...'ña');
  await expect(nameField).toHaveValue('Zoë McCoy Müller-Peña');
  await checkThemes(page, 'keyboard');
  for (const [width, height] of VIEWPORT_SIZES) {
    await resize(app, page, width, height);
    const { y: top } = (await keyboard(page).boundingBox())!;
    for (const part of [nameField, holdButton]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
      const box = (await part.boundingBox())!;
      expect(box.y + box.height, `${width}x${height}`).toBeLessThanOrEqual(top);
    }
  }
  // Enter moves to the next field. Typing replaces the quantity, and the date field has its own keys.
  await press(page, 'Enter', '4', 'Enter', 'Delete', 'Day: later', 'Hour: earlier', 'Minutes: later');
  await expect(page.getByLabel('Quantity')).toHaveValue('4');
  await expect(page.getByLabel('Until')).toHaveValue(/, 6:05 PM$/);
  await checkThemes(page, 'date keys');
  await tap(holdButton);
  await expect(page.getByRole('button', { name: 'Sell to Zoë McCoy Müller-Peña' })).toBeVisible();
  await expect(keyboard(page)).toBeHidden();

  // A mouse click also opens the on-screen keyboard, because some touchscreens report themselves as a mouse.
  await goToScreen(page, 'Console');
  const commandField = page.getByRole('textbox', { name: 'Command' });
  await commandField.click();
  await press(page, ...'buy', 'Space', '123', '2', 'Enter');
  await expect(page.getByRole('log')).toContainText('sold tickets');
  await commandField.click();
  await expect(keyboard(page)).toBeVisible();
  await page.keyboard.type('show', { delay: 2 * HUMAN_PACE.delay });
  await commandField.click();
  await expect(keyboard(page)).toBeHidden();
  await tap(commandField);
  await expect(keyboard(page)).toBeVisible();
});

test('a touch counts once if it ends inside its control, unless it scrolled', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await resize(app, page, 1024, 600);
  const clicks = await page.evaluateHandle(() => {
    const details: number[] = [];
    window.addEventListener('click', ({ detail }) => details.push(detail), true);
    return details;
  });
  /** Drags, and returns the `detail` of each click that it has caused. A click comes within two frames. */
  const listClicks = async (...args: Parameters<typeof drag>) => {
    await clicks.evaluate((details) => details.splice(0));
    await drag(...args);
    return clicks.evaluate(async (details) => {
      for (let frame = 0; frame < 5; frame += 1) await new Promise(requestAnimationFrame);
      return details;
    });
  };
  const sellButton = page.locator('.sell-button');
  await putInCart(page, 5);
  for (const [index, dx] of [0, 8, 14, 15, 16, 24].entries()) {
    expect(await listClicks(button(page, String((index % 5) + 1)), dx, 0), `${dx} px`).toHaveLength(1);
    await expect(page.locator('.cart-what')).toHaveText(`${(index % 5) + 1} × Adult`);
  }
  expect(await listClicks(button(page, '2'), 0, 0, () => sleep(LONG_PRESS_MS)), 'a finger that rests').toHaveLength(1);
  expect(await listClicks(sellButton, 0, -80), 'a finger that leaves').toEqual([]);
  for (const [index, [dx, dy]] of (
    [
      [16, 0],
      [0, 16],
      [-60, -20],
    ] as const
  ).entries()) {
    await putInCart(page, 2, tap);
    await expect(sellButton).toBeEnabled();
    expect(await listClicks(sellButton, dx, dy)).toHaveLength(1);
    await expect(printDialog(page)).toBeVisible();
    await expect(resultPanel(page)).toContainText(`Tickets ${2 * index + 1}-${2 * index + 2}`);
    expect(await listClicks(button(page, 'Later'), 30, 0)).toHaveLength(1);
    await expect(printDialog(page)).toBeHidden();
  }

  // A dismissible dialog passes the tap on.
  await tap(page.locator('.tab-menu'));
  await expect(page.getByRole('dialog')).toBeVisible();
  const gateTab = page.locator('.tab', { hasText: 'Gate' });
  expect(await listClicks(gateTab, 0, -70)).toEqual([]);
  await drag(gateTab, 20, 0);
  await expect(page.locator('.gate')).toBeVisible();

  await drag(page.locator('.gate select'), 20, 0);
  await expect(page.locator('select:open')).toHaveCount(1);
  await page.keyboard.press('Escape');

  await goToScreen(page, 'Events');
  await tap(button(page, 'Edit match'));
  await tap(keyboard(page).getByRole('button', { name: /^Hide/ }));
  await expect(keyboard(page)).toBeHidden();
  await openMoreSettings(page);
  const reentry = page.locator('label', { hasText: 'Allow re-entry' });
  const form = page.locator('.event-form');
  await reentry.click({ trial: true });
  await reentry.evaluate((label) => label.scrollIntoView({ block: 'center' }));
  await form.evaluate((element) => element.scrollBy(0, -40));
  // The scroll event comes with the next frame, and would count against a touch that has begun by then.
  const scrollTop = await form.evaluate(async (element) => {
    for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
    return element.scrollTop;
  });
  await sleep(GLIDE_MS);
  expect(await listClicks(reentry, 40, 0)).toHaveLength(1);
  await expect(reentry.getByRole('checkbox')).toBeChecked();
  // The form follows the finger, which therefore ends inside the label.
  expect(await listClicks(reentry, 0, -24), 'a finger that scrolls').toEqual([]);
  expect(await form.evaluate((element) => element.scrollTop)).toBeGreaterThan(scrollTop);
  await expect(reentry.getByRole('checkbox')).toBeChecked();
  const capacity = page.getByLabel('Total tickets');
  await expect(async () => {
    // The first touch may only stop the form.
    await capacity.scrollIntoViewIfNeeded();
    await drag(capacity, 20, 0);
    await expect(keyboard(page)).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await drag(button(keyboard(page), '7'), 18, 0);
  await expect(capacity).toHaveValue('7');
});

test('the page has its keys, its font and its sounds from the start', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);

  await test.step('keys work as soon as the screen is visible', async () => {
    await page.addInitScript(() => {
      const observer = new MutationObserver(() => {
        if (document.querySelector('.event') === null) return;
        observer.disconnect();
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowDown', bubbles: true }));
      });
      observer.observe(document, { childList: true, subtree: true });
    });
    await page.reload();
    await expect(page.locator('.event').nth(1)).toHaveAttribute('aria-pressed', 'true');
    await eventTile(page, 'match').click();
  });

  await test.step('amounts are set in the bundled font, with digits of equal width', async () => {
    const fontFamilies = await page.evaluate(() =>
      [...document.fonts].filter(({ status }) => status === 'loaded').map(({ family }) => family),
    );
    expect(fontFamilies.join()).toContain('Inter Variable');
    const amount = page.locator('.checkout-amount');
    await expect(amount).toHaveCSS('font-family', /^"Inter Variable"/);
    const widthOf = async (n: number, total: string) => {
      await putInCart(page, n);
      await expect(amount).toHaveText(total);
      return amount.evaluate((element) => {
        const range = document.createRange();
        range.selectNode(document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode()!);
        return range.getBoundingClientRect().width;
      });
    };
    expect(await widthOf(1, '$12.00')).toBe(await widthOf(4, '$48.00'));
  });

  await test.step('a sale, a refusal and a wrong ticket each have a sound of their own, until sounds are turned off', async () => {
    const notes = await page.evaluateHandle(() => {
      const frequencies: number[] = [];
      const { start } = OscillatorNode.prototype;
      OscillatorNode.prototype.start = function (when) {
        frequencies.push(this.frequency.value);
        start.call(this, when);
      };
      return frequencies;
    });
    const takeNotes = () => notes.evaluate((frequencies) => frequencies.splice(0));
    await sellAndDismiss(page, 1);
    await expect.poll(takeNotes).toEqual([660, 880]);
    await execute(page, { op: 'buy', items: [{ event: 'final', n: 1 }] });
    await sell(page, 10, 'final');
    await expect.poll(takeNotes).toEqual([330, 220]);
    await goToScreen(page, 'Gate');
    await page.getByRole('textbox').fill('4006381333931');
    await page.keyboard.press('Enter');
    await expect.poll(takeNotes).toEqual([620, 440, 620, 440]);
    await page.getByRole('button', { name: 'Language and appearance' }).click();
    await page.getByText('Off', { exact: true }).click();
    await page.getByRole('button', { name: 'Done' }).click();
    await goToScreen(page, 'Sell');
    await sellAndDismiss(page, 1);
    await expect(resultPanel(page)).toContainText('Sold');
    expect(await takeNotes()).toEqual([]);
  });
});
