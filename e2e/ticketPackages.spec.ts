import { DAY_MS } from '../shared/constants';
import { expect, test } from './harness/cluster';
import { executeOk } from './helpers/api';
import { button, goToScreen, openKioskWithShift, press, resultPanel, selectSale } from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { pressInRow } from './helpers/manage';

const categories = [
  { id: 'adult', name: 'Adult', price: 1_200 },
  { id: 'child', name: 'Child', price: 500 },
];

test('a family ticket and a late season ticket are made, sold in one cart and partly refunded', async ({ soloSite }) => {
  const events = ['Irvine', 'Davis', 'Fullerton', 'Riverside'].map((name, week) => ({
    id: name.toLowerCase(),
    name: `Soccer v ${name}`,
    starts: new Date(Date.now() + (7 * week + 0.1) * DAY_MS).toISOString(),
    capacity: 50,
    categories,
  }));
  await soloSite.editSite((file) => ({ ...file, events }));
  const { page } = await openKioskWithShift(soloSite);
  const dialog = page.getByRole('dialog');
  const fill = async (name: string, price: string, adults: string) => {
    await press(page, 'New package');
    await dialog.getByLabel('Name').fill(name);
    await dialog.getByLabel('Total in USD').fill(price);
    await dialog.getByLabel('Number of tickets: Adult').fill(adults);
  };
  await goToScreen(page, 'Events');
  await press(page, 'Packages');
  await fill('Family ticket', '30', '2');
  await dialog.getByLabel('Number of tickets: Child').fill('2');
  await expect(dialog).toContainText('4 tickets, worth $34.00');
  await press(dialog, 'Save');
  await expect(page.getByTestId('package-family-ticket')).toContainText('2 × Adult + 2 × Child for any one event');
  await fill('Season ticket', '40', '26');
  await dialog.getByText('All chosen events').click();
  await press(dialog, 'Select all 4', 'Save');
  await expect(dialog.getByRole('alert')).toContainText('104 tickets');
  await dialog.getByLabel('Number of tickets: Adult').fill('1');
  await auditScreen(page, 'package');
  await press(dialog, 'Save');
  await expect(dialog).toBeHidden();
  await executeOk(page, { op: 'event', action: { kind: 'cancel', event: 'davis' } });
  await expect(page.getByTestId('package-season-ticket')).toContainText('Only 3 of 4 events are left');

  await goToScreen(page, 'Sell');
  await press(page, /^Season ticket/, /^Family ticket/, /^Child/);
  await expect(page.locator('.cart-what')).toHaveText(['1 × Season ticket', '1 × Family ticket', '1 × Child']);
  await expect(page.getByTestId('cart')).toContainText('Only 3 of 4 events are left, at the full price');
  await expect(page.locator('.checkout-total')).toContainText(/8 tickets.*\$75\.00/);
  await auditScreen(page, 'cart with packages');
  await page.locator('.sell-button').click();
  // A receipt leaves the tickets still to be printed.
  await press(dialog, 'Receipt only');
  await expect(dialog.getByTestId('print-job')).toContainText('Receipt · Saved as PDF');
  await expect(button(dialog, 'Print')).toBeFocused();
  await press(page, 'Later');
  await expect(resultPanel(page)).toContainText('1 × Season ticket + 1 × Family ticket');

  await goToScreen(page, 'Events');
  await press(page, 'Packages', 'Edit Family ticket');
  await dialog.getByLabel('Name').fill('Group ticket');
  await press(dialog, 'Save');
  await pressInRow(page, 'Season ticket', 'Withdraw Season ticket');
  await press(dialog, 'Withdraw');
  await expect(page.getByTestId(/^package-/)).toHaveText([/^Group ticket/]);

  await goToScreen(page, 'Sales');
  const details = await selectSale(page);
  await expect(details.locator('.details-payment')).toContainText('Of which Season ticket $40.00, Family ticket $30.00');
  await press(details, 'Refund');
  await expect(dialog).toContainText('price is split over its tickets');
  await auditScreen(page, 'refund of a package');
  await press(dialog, /^No\. 1 · Adult Soccer v Riverside.*Share of Season ticket \$13\.33$/);
  await press(dialog, 'Wrong tickets', /^Refund 1 ticket/);
  await expect(details.locator('.details-sums')).toContainText(/Refunded.*Soccer v Riverside.*-\$13\.33/);
});
