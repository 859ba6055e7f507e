import type { Page } from '@playwright/test';
import { expect, test } from './harness/cluster';
import { execute } from './helpers/api';
import { goToScreen, HUMAN_PACE, openSoloKiosk, resize, resultPanel, sell, sellAndDismiss } from './helpers/clerk';
import { checkThemes, VIEWPORT_SIZES } from './helpers/looks';
import { keyboard, tap } from './helpers/touch';

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const name of keys) await tap(keyboard(page).getByRole('button', { name, exact: true }));
}

test('a finger is enough to type, and the on-screen keyboard gives way to a real one', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await goToScreen(page, 'Holds');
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

test('a sale, a refusal and a wrong ticket each have a sound of their own, until sounds are turned off', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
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

test('amounts are set in the bundled font, with digits of equal width', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  const fontFamilies = await page.evaluate(() =>
    [...document.fonts].filter(({ status }) => status === 'loaded').map(({ family }) => family),
  );
  expect(fontFamilies.join()).toContain('Inter Variable');
  const amount = page.locator('.checkout-amount');
  await expect(amount).toHaveCSS('font-family', /^"Inter Variable"/);
  const widthOf = async (n: string, total: string) => {
    await page.getByRole('button', { name: n, exact: true }).click();
    await expect(amount).toHaveText(total);
    return (await amount.boundingBox())!.width;
  };
  expect(await widthOf('1', '$12.00')).toBe(await widthOf('4', '$48.00'));
});
