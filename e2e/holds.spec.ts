import { expect, test } from './harness/cluster';
import { execute } from './helpers/api';
import { eventTile, goToScreen, openKioskWithShift, press } from './helpers/clerk';
import { auditScreen } from './helpers/looks';

test.use({ site: ['--event', 'match=5:1200'] });

test('held tickets are sold to whoever they are held for', async ({ soloSite }) => {
  const { page } = await openKioskWithShift(soloSite);
  await goToScreen(page, 'Holds');
  await page.getByRole('button', { name: 'New hold' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('Smith');
  await dialog.getByLabel('Quantity').fill('6');
  await dialog.getByRole('button', { name: 'Hold', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('5');
  await dialog.getByLabel('Quantity').fill('5');
  await auditScreen(page, 'hold');
  await dialog.getByRole('button', { name: 'Hold', exact: true }).click();
  await expect(dialog).toBeHidden();
  const row = page.locator('.hold', { hasText: 'Smith' });
  await expect(row).toContainText('5 tickets');
  await auditScreen(page, 'holds');

  await goToScreen(page, 'Sell');
  await expect(eventTile(page, 'match')).toContainText('Sold out');
  await goToScreen(page, 'Holds');
  await row.getByRole('button', { name: 'Sell to Smith' }).click();
  await expect(page.getByTestId('cart')).toContainText('Held for Smith');
  await page.getByRole('button', { name: '2', exact: true }).first().click();
  await page.getByRole('button', { name: 'Sell', exact: true }).last().click();
  await expect(page.getByRole('dialog')).toContainText('2 tickets');
  await page.getByRole('dialog').getByRole('button', { name: 'Later' }).click();

  await goToScreen(page, 'Holds');
  await expect(row).toContainText('3 tickets');
  await page.getByLabel('Search by name').fill('Jones');
  await expect(row).toBeHidden();
  await press(page, 'Clear the search');
  await expect(row).toBeVisible();
  await page.getByLabel('Search by name').fill('SMÍ');
  await press(row, 'Release hold for Smith', 'Undo the release for Smith');
  await expect(row).toHaveText([/Sell.*3 tickets/]);
  await press(row, 'Release hold for Smith');
  await expect(row).toContainText('Released');
  expect(await execute(page, { op: 'buy', items: [{ n: 1 }] })).toMatchObject({ ok: true });
  await press(row, 'Undo the release for Smith');
  await expect(row.getByRole('alert')).toContainText('its tickets have been taken since. Only 2 left.');
  await auditScreen(page, 'released');
  await goToScreen(page, 'Sell');
  await expect(eventTile(page, 'match')).toContainText('2');
});
