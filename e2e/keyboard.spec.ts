import { expect, test } from './harness/cluster';
import { chip, openAlone, resize, result } from './helpers/clerk';
import { Keys } from './helpers/keys';

/** A day without mouse or touch, from the first manager to the Z report. */

test.use({ site: ['--event', 'match=100:1200'] });

test('everything works by keyboard: the focus is visible, stays in dialogs, and returns afterwards', async ({ one }) => {
  const { app, page } = await openAlone(one);
  await resize(app, page, 1_024, 600);
  const keys = new Keys(page);
  const dialog = page.getByRole('dialog').last();
  // Wait until it is removed from the page: a dialog that was only closed has not told its screen yet.
  const closed = () => expect(page.locator('dialog')).toHaveCount(0);
  const send = () => keys.press('Enter').then(closed);
  const leave = () => keys.press('Escape').then(closed);

  // First start.
  await keys.use('Create a manager');
  await keys.at('Name');
  await keys.round('Create the first manager');
  await leave();
  await keys.at('Create a manager');
  await keys.press('Enter');
  await keys.type('Maria');
  await keys.fill('PIN, 4 to 12 digits', '4711');
  await keys.fill('Repeat the PIN', '4711');
  await keys.press('Enter');
  await expect(chip(page, 'Maria')).toBeVisible();

  // Language and appearance. Keys in a dialog must not change the cart.
  await keys.press('2');
  await keys.use(/^Maria: shift/);
  await keys.round('Maria');
  await keys.press('7', 'Escape');
  await closed();
  await keys.at(/^Maria: shift/);
  await expect(page.getByTestId('cart')).toContainText('2 × Adult');
  await keys.press('Enter');
  await keys.use('Language and appearance');
  await keys.to('System');
  await keys.press('ArrowRight', 'ArrowRight');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await keys.to('English');
  await keys.press('ArrowRight');
  await expect(dialog).toHaveAccessibleName('Sprache und Darstellung');
  const menu = () => app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items.map(({ label }) => label));
  await expect.poll(menu).toEqual(['Kiosk', 'Bearbeiten', 'Ansicht']);
  await keys.press('ArrowLeft');
  await keys.use('Done');
  await closed();
  await keys.at(/^Maria: shift/);

  // The drawer.
  await keys.use('Shift');
  await keys.use('Open a shift');
  await keys.at('Float');
  await keys.round('Open a shift');
  await keys.fill('Float', '10000');
  await keys.press('Enter');
  await expect(page.getByTestId('shift-report')).toContainText('X report');
  await keys.use('Pay in');
  await keys.fill('Reason', 'change');
  await keys.fill('Amount', '2000');
  await send();
  await keys.at('Pay in');
  await keys.use('PDF');
  await expect(page.getByText('Saved as')).toBeVisible();

  // A sale with change, its tickets, a copy, and its void.
  await keys.use('Sell');
  await keys.use('Other amount');
  await keys.at('Cash received');
  await keys.round('Cash received');
  await leave();
  await keys.at('Other amount');
  await expect(page.getByTestId('cart')).toContainText('2 × Adult');
  await keys.press('Enter');
  await keys.type('5000');
  await send();
  await keys.to('Clear');
  await keys.use(/^Sell$/);
  await expect(dialog.getByRole('img')).toHaveCount(2);
  await keys.at('Print');
  await keys.round('Print tickets');
  await keys.use('Print');
  await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
  await keys.at('Done');
  await send();
  await expect(result(page)).toContainText('Change$26.00');
  await keys.use('Sales');
  await keys.use(/^2 × match/);
  await keys.use('Print');
  await expect(dialog.getByRole('img')).toHaveCount(2);
  await keys.at('Print');
  await keys.press('Enter');
  await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
  await send();
  await keys.at('Print');
  await keys.use('Refund');
  await keys.round(/^Refund sale/);
  await keys.use('Wrong tickets');
  await keys.use('Refund the sale');
  await closed();
  await expect(page.getByTestId('sale-details')).toHaveAttribute('data-status', 'void');

  // Events.
  await keys.use('Events');
  await keys.use('New event');
  await keys.at('Name');
  await keys.type('Gala');
  await keys.fill('Name of category 1', 'Everybody');
  await keys.fill('Price of category 1', '20');
  await send();
  await keys.at('New event');
  await keys.use('Stop sales for Gala');
  await keys.at('Cancel');
  await keys.use('Stop sales');
  await expect(page.getByTestId('event-gala')).toHaveAttribute('data-open', 'false');
  await keys.use('Open Gala');
  await expect(page.getByTestId('event-gala')).toHaveAttribute('data-open', 'true');

  // Clerks.
  await keys.use('Clerks');
  await keys.use('New clerk');
  await keys.at('Name');
  await keys.type('Tom');
  await keys.to('Refund sales');
  await keys.press('Space');
  await keys.fill('PIN, 4 to 12 digits', '2222');
  await send();
  await keys.use('Edit Tom');
  await expect(dialog.getByRole('checkbox', { name: 'Refund sales' })).toBeChecked();
  await keys.round('Edit Tom');
  await leave();
  await keys.at('Edit Tom');

  // The gate, with a scanner.
  await keys.use('Gate');
  await keys.at('Scan a ticket');
  await keys.type('4006381333931');
  await keys.press('Enter');
  await expect(page.getByTestId('verdict')).toContainText('Not a ticket for this site');
  await keys.to('Check in');
  await keys.press('ArrowRight');
  await expect(page.getByRole('radio', { name: 'Verify only' })).toBeChecked();

  // Kiosks.
  await keys.use('Kiosks');
  await keys.use('Remove kiosk 1');
  await keys.round('Remove kiosk 1 from the site?');
  await leave();
  await keys.at('Remove kiosk 1');
  await keys.fill('Kiosk number (1 to 255)', 'x');
  await keys.press('Enter');
  await expect(page.getByTestId('change-result')).toHaveAttribute('data-state', 'refused');

  // Reports and exports, the log, the console.
  await keys.use('Reports');
  await keys.to('Today');
  await keys.press('ArrowRight', 'ArrowLeft');
  await keys.use('CSV');
  await expect(page.getByTestId('toast')).toContainText('rows saved as');
  await keys.use('Log');
  await keys.fill('Go to slot', '1');
  await keys.press('Enter');
  await expect(page.locator('.log-row').last()).toContainText('Site opened by kiosks 1');
  await keys.to('Committed log');
  await keys.press('Home');
  // The list scrolls smoothly, and would carry a focused row out of sight.
  await expect(page.getByRole('button', { name: 'Newest' })).toBeDisabled();
  await keys.use('Console');
  await keys.at('Command');
  await keys.type('status');
  await keys.press('Enter');
  await expect(page.getByRole('log')).toContainText('kiosk 1 is leader');

  // Close the shift, and sign in as another clerk.
  await keys.use('Shift');
  await keys.use('Count and close');
  await keys.to('Other amount');
  await keys.type('12000');
  await keys.press('Enter');
  await closed();
  await expect(page.getByTestId('shift-report')).toContainText('Z report 1');
  await keys.use(/^Maria: shift/);
  await keys.use(/^Sign out/);
  await expect(page.getByRole('heading', { name: 'Who is selling?' })).toBeVisible();
  await keys.use('Tom');
  await keys.at('PIN for Tom');
  await keys.type('0000');
  await keys.press('Enter');
  await expect(page.getByTestId('sign-in-failure')).toBeVisible();
  await keys.at('PIN for Tom');
  await keys.type('2222');
  await keys.press('Enter');
  await expect(chip(page, 'Tom')).toBeVisible();
  await keys.use(/^Tom: shift/);
  await keys.use(/^Lock the screen/);
  await keys.at('PIN for Tom');
  await keys.type('2222');
  await keys.press('Enter');
  await expect(chip(page, 'Tom')).toBeVisible();
});
