import type { Page } from '@playwright/test';
import { expect, result, test } from './harness/cluster';
import { execute } from './helpers/api';
import { createManager, go, openAlone, openShift, resize, typeAmount } from './helpers/clerk';
import { cleanInThemes, tidy } from './helpers/looks';

/** Prices and payments at one window, in a country without small coins. */

test.use({ site: ['--event', 'match=100:1000', '--currency', 'CHF'] });

async function changePrice(page: Page, price: number): Promise<void> {
  const action = { kind: 'change' as const, event: 'match', prices: [{ category: 'adult', price }] };
  expect(await execute(page, { op: 'event', action })).toMatchObject({ ok: true });
}

test('a new price is confirmed by the clerk, and cash is rounded', async ({ one }, info) => {
  const { app, page } = await openAlone(one);
  await createManager(page, 'Maria', '4711');
  await openShift(page, 10_000);
  await go(page, 'Sell');
  await page.keyboard.press('2');
  const cart = page.getByTestId('cart');
  const sell = page.getByRole('button', { name: 'Sell', exact: true }).last();
  await expect(cart).toContainText('CHF\u00a020.00');
  await changePrice(page, 1_400);
  await expect(cart).toContainText('CHF\u00a020.00 CHF\u00a028.00');
  await expect(sell).toBeDisabled();
  await page.keyboard.press('Enter');
  await expect(cart).toBeVisible();
  await tidy(page, 'new price');
  await cleanInThemes(page, 'new price');
  await page.screenshot({ path: info.outputPath('new-price.png') });
  await resize(app, page, 1024, 600);
  await tidy(page, 'new price, small');
  await page.screenshot({ path: info.outputPath('new-price-small.png') });
  await resize(app, page, 1280, 800);
  await page.getByRole('button', { name: 'Use the new price: CHF\u00a028.00' }).click();
  await sell.click();
  await expect(result(page)).toContainText('CHF\u00a028.00');
  await page.getByRole('button', { name: 'Later' }).click();

  await changePrice(page, 1_253);
  await expect(page.locator('.categories')).toContainText('12.53');
  await page.keyboard.press('1');
  await expect(page.locator('#sell-why')).toContainText('In cash CHF\u00a012.55');
  await page.getByRole('button', { name: 'CHF\u00a020.00 received' }).click();
  await expect(page.locator('#sell-why')).toContainText('7.45');
  await page.screenshot({ path: info.outputPath('rounded.png') });
  await sell.click();
  await expect(page.getByTestId('change-due')).toContainText('CHF\u00a07.45');
  await page.getByRole('button', { name: 'Later' }).click();
  await go(page, 'Shift');
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText('Cash roundingCHF\u00a00.02');
  await expect(report).toContainText('Expected in the drawerCHF\u00a0140.55');
  await page.screenshot({ path: info.outputPath('report.png') });
});

test('a sale is paid in parts, the card only after the terminal has approved it', async ({ one }, info) => {
  const { app, page } = await openAlone(one);
  await createManager(page, 'Maria', '4711');
  await openShift(page, 10_000);
  await go(page, 'Sell');
  await page.keyboard.press('2');
  await page.getByRole('button', { name: 'Card', exact: true }).click();
  await page.getByRole('button', { name: 'Part in cash' }).click();
  await typeAmount(page, 'Part in cash', 500);
  await expect(page.getByRole('dialog')).toContainText('CHF\u00a015.00 by card');
  await page.screenshot({ path: info.outputPath('part.png') });
  await page.keyboard.press('Enter');
  await tidy(page, 'parts');
  await page.screenshot({ path: info.outputPath('parts.png') });
  await resize(app, page, 1024, 600);
  await tidy(page, 'parts, small');
  await page.screenshot({ path: info.outputPath('parts-small.png') });
  await resize(app, page, 1280, 800);
  await page.locator('.sell-button').click();
  const charge = page.getByRole('dialog', { name: 'CHF\u00a015.00 by card' });
  await tidy(page, 'charge');
  await cleanInThemes(page, 'charge');
  await page.screenshot({ path: info.outputPath('charge.png') });
  // Enter alone neither sells nor goes back.
  await page.keyboard.press('Enter');
  await expect(charge).toBeVisible();
  await charge.getByRole('button', { name: 'Approved: sell' }).click();
  await expect(result(page)).toContainText('CHF\u00a05.00 in cash, CHF\u00a015.00 by card');
  await page.getByRole('button', { name: 'Later' }).click();
  await go(page, 'Shift');
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText('Expected in the drawerCHF\u00a0105.00');
  await expect(report.getByRole('row', { name: /^Card/ })).toContainText('CHF\u00a015.00');

  // It was all by card.
  await go(page, 'Sales');
  await page.getByTestId('sales').getByRole('button').first().click();
  await page.getByRole('button', { name: 'Change payment' }).click();
  await tidy(page, 'correct');
  await page.screenshot({ path: info.outputPath('correct.png') });
  await page.getByRole('dialog').getByRole('button', { name: 'Card', exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await tidy(page, 'details');
  await page.screenshot({ path: info.outputPath('details.png') });
  await go(page, 'Shift');
  await expect(report).toContainText('Expected in the drawerCHF\u00a0100.00');
});
