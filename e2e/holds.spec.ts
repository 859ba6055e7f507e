import path from 'node:path';
import { MINUTE_MS } from '../shared/constants';
import { FakeClock, findClockLibrary } from './harness/clock';
import { expect, NIGHTLY, test } from './harness/cluster';
import { execute, executeOk } from './helpers/api';
import { eventTile, goToScreen, openKioskWithShift, press, setUpManager } from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { createCampus } from './helpers/venues';

test.use({ site: ['--event', 'match=5:1200'] });

test('a hold is sold at any price, with a further ticket, and is found by name', async ({ soloSite }) => {
  await soloSite.editSite((file) => ({ ...file, events: createCampus().events.slice(0, 2) }));
  const { page } = await openKioskWithShift(soloSite);
  const until = new Date(Date.now() + 20 * MINUTE_MS).toISOString();
  await executeOk(page, { op: 'hold', action: { kind: 'make', event: 'e0-1', n: 4, for: 'Zoë Müller', until } });
  await executeOk(page, { op: 'buy', items: [{ event: 'e0-1', n: 1 }] });
  await goToScreen(page, 'Will-call');
  await press(page, 'Sell to Zoë Müller', '3', /^Youth/, '2');
  await expect(page.locator('.cart-what')).toHaveText(['3 × Adult', '2 × Youth (12 and under)']);
  await page.locator('.sell-button').click();
  await press(page.getByRole('dialog', { name: 'Sell more than is held?' }), 'Sell 5 tickets');
  await press(page, 'Later');

  await goToScreen(page, 'Will-call');
  await expect(page.getByText('Nothing at will-call')).toBeVisible();
  await goToScreen(page, 'Sales');
  await expect(page.locator('.sale-row')).toHaveCount(2);
  await page.getByRole('textbox', { name: 'Ticket or sale number' }).fill('mueller');
  await expect(page.locator('.sale-row')).toHaveText([/Zoë Müller.*\$61\.00/]);
  await goToScreen(page, 'Log');
  await page.getByLabel('Sale, ticket or name').fill('mueller');
  await expect(page.locator('.log-row')).toHaveText([/\$61\.00/, /Hold for Zoë Müller/]);
});

test('held tickets are sold to whoever they are held for', async ({ soloSite }) => {
  const { page } = await openKioskWithShift(soloSite);
  await goToScreen(page, 'Will-call');
  await page.getByRole('button', { name: 'New hold' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('Smith');
  await dialog.getByLabel('Quantity').fill('101');
  await expect(dialog.getByLabel('Quantity')).toHaveAccessibleDescription('Enter a number from 1 to 100.');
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
  await goToScreen(page, 'Will-call');
  await row.getByRole('button', { name: 'Sell to Smith' }).click();
  await expect(page.getByTestId('cart')).toContainText('Held for Smith');
  await page.getByRole('button', { name: '2', exact: true }).first().click();
  await page.getByRole('button', { name: 'Sell', exact: true }).last().click();
  await expect(page.getByRole('dialog')).toContainText('2 tickets');
  await page.getByRole('dialog').getByRole('button', { name: 'Later' }).click();

  await goToScreen(page, 'Will-call');
  await expect(row).toContainText('3 tickets');
  await page.getByLabel('Search by name').fill('Jones');
  await expect(row).toBeHidden();
  await press(page, 'Clear the search');
  await expect(row).toBeVisible();
  await page.getByLabel('Search by name').fill('SMÍ');
  await press(row, /^Smith/, 'Release hold for Smith', 'Undo the release for Smith');
  await expect(row).toHaveText([/3 tickets.*Sell/]);
  await press(row, /^Smith/, 'Release hold for Smith');
  await expect(row).toContainText('Released');
  expect(await execute(page, { op: 'buy', items: [{ n: 1 }] })).toMatchObject({ ok: true });
  await press(row, 'Undo the release for Smith');
  await expect(row.getByRole('alert')).toContainText('its tickets have been taken since. Only 2 left.');
  await auditScreen(page, 'released');
  await goToScreen(page, 'Sell');
  await expect(eventTile(page, 'match')).toContainText('2');
});

test('a hold whose tickets were sold while the clocks were wrong is listed until it is released', NIGHTLY, async ({ cluster }) => {
  const clockLibrary = findClockLibrary();
  test.skip(clockLibrary === null, 'needs libfaketime');
  const clock = await FakeClock.create(clockLibrary!, path.join(cluster.folder, 'clock'));
  for (const id of [2, 3]) cluster.launch(id, { env: clock.environment });
  const { page } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  await setUpManager(page, 'Maria', '4711');
  const until = new Date(Date.now() + 3_600_000).toISOString();
  expect(await cluster.ask(1, { op: 'hold', action: { kind: 'make', event: 'match', n: 4, for: 'Smith', until } })).toMatchObject({
    ok: true,
  });
  await goToScreen(page, 'Will-call');
  const row = page.locator('.hold', { hasText: 'Smith' });
  await expect(row).toBeVisible();

  await clock.setOffset(86_400);
  await expect(page.getByText(/the clocks disagree/i)).toBeVisible();
  await expect(row).toBeHidden();
  await cluster.askUntilOk(1, { op: 'buy', items: [{ n: 3 }], id: 'lapsed' });
  await clock.setOffset(0);
  await expect(row).toContainText('No longer held');
  await expect(row.getByRole('button', { name: 'Sell to Smith' })).toHaveCount(0);
  await expect(page.getByText(/lapsed while a clock was wrong.*release the lapsed ones under Will-call/)).toBeVisible();
  await auditScreen(page, 'lost-hold');
  await press(row, 'Release hold for Smith');
  await expect(page.getByText(/lapsed while a clock was wrong/)).toHaveCount(0);
});
