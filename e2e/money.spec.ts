import type { Page } from '@playwright/test';
import { expect, NIGHTLY, test } from './harness/cluster';
import { call, executeOk } from './helpers/api';
import { enterPin, goToScreen, openKioskWithShift, resize, resultPanel, selectSale, typeAmount } from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';

/** Tests prices and payments in a country without small coins, where cash amounts are rounded. */

test.use({ site: ['--event', 'match=100:1000', '--currency', 'CHF'] });

const changePrice = (page: Page, price: number) =>
  executeOk(page, { op: 'event', action: { kind: 'change', event: 'match', prices: [{ category: 'adult', price }] } });

test('a new price is confirmed by the clerk, and cash is rounded', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await goToScreen(page, 'Sell');
  await page.keyboard.press('2');
  const cart = page.getByTestId('cart');
  const sellButton = page.getByRole('button', { name: 'Sell', exact: true }).last();
  await expect(cart).toContainText('CHF\u00a020.00');
  await changePrice(page, 1_400);
  await expect(cart).toContainText('CHF\u00a020.00 CHF\u00a028.00');
  await expect(sellButton).toBeDisabled();
  await page.keyboard.press('Enter');
  await expect(cart).toBeVisible();
  await auditScreen(page, 'new price');
  await resize(app, page, 1024, 600);
  await expectCleanLayout(page, 'new price, small');
  await resize(app, page, 1280, 800);
  await page.getByRole('button', { name: 'Use the new price: CHF\u00a028.00' }).click();
  await sellButton.click();
  await expect(resultPanel(page)).toContainText('CHF\u00a028.00');
  await page.getByRole('button', { name: 'Later' }).click();

  await changePrice(page, 1_253);
  await expect(page.locator('.categories')).toContainText('12.53');
  await page.keyboard.press('1');
  await expect(page.locator('#sell-why')).toContainText('In cash CHF\u00a012.55');
  await page.getByRole('button', { name: 'CHF\u00a020.00 received' }).click();
  await expect(page.locator('#sell-why')).toContainText('7.45');
  await sellButton.click();
  await expect(page.getByTestId('change-due')).toContainText('CHF\u00a07.45');
});

test('a sale is paid in parts, and is shown as sold once the terminal has approved the card', NIGHTLY, async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await goToScreen(page, 'Sell');
  await page.keyboard.press('2');
  await page.getByRole('button', { name: 'Card', exact: true }).click();
  await page.getByRole('button', { name: 'Part in cash' }).click();
  await typeAmount(page, 'Part in cash', 500);
  await expect(page.getByRole('dialog')).toContainText('CHF\u00a015.00 by card');
  await page.keyboard.press('Enter');
  await expectCleanLayout(page, 'parts');
  await resize(app, page, 1024, 600);
  await expectCleanLayout(page, 'parts, small');
  await resize(app, page, 1280, 800);
  await page.locator('.sell-button').click();
  const cardDialog = page.getByRole('dialog', { name: 'CHF\u00a015.00 by card' });
  await auditScreen(page, 'charge');
  // Pressing Enter neither completes the sale nor closes the dialog.
  await page.keyboard.press('Enter');
  await expect(cardDialog).toBeVisible();
  // The card may have been charged, so the question outlasts a locked screen.
  await call(page, 'lock');
  await enterPin(page, 'Maria', '4711');
  await cardDialog.getByRole('button', { name: 'Approved', exact: true }).click();
  await expect(resultPanel(page)).toContainText('CHF\u00a05.00 in cash, CHF\u00a015.00 by card');
  await page.getByRole('button', { name: 'Later' }).click();
  await goToScreen(page, 'Shift');
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText('Expected in the drawerCHF\u00a0105.00');
  await expect(report.getByRole('row', { name: /^Card/ })).toContainText('CHF\u00a015.00');

  // Correct the payment method to card only.
  await selectSale(page);
  await page.getByRole('button', { name: 'Edit payment' }).click();
  await expectCleanLayout(page, 'correct');
  await page.getByRole('dialog').getByRole('button', { name: 'Card', exact: true }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expectCleanLayout(page, 'details');
  await goToScreen(page, 'Shift');
  await expect(report).toContainText('Expected in the drawerCHF\u00a0100.00');
});
