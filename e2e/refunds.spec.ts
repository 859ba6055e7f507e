import { expect, NIGHTLY, test } from './harness/cluster';
import { call, executeOk } from './helpers/api';
import {
  eventTile,
  goToScreen,
  openKioskWithShift,
  openMessages,
  press,
  refund,
  resize,
  scanBarcode,
  selectSale,
  sell,
} from './helpers/clerk';
import { findCoveredTexts } from './helpers/covered';
import { auditScreen, checkThemes, expectCleanLayout } from './helpers/looks';
import { openMoreSettings, pressInRow } from './helpers/manage';
import { readText, scanCodes } from './helpers/paper';

test.use({ site: ['--event', 'match=100:1200', '--event', 'final=10:500'] });

test('single tickets are refunded, and a used one only by a manager', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await executeOk(page, { op: 'buy', id: 'three', items: [{ event: 'match', n: 3 }] });
  const details = await selectSale(page);
  const sale = (await details.getAttribute('data-sale'))!;
  const tickets = await call(page, 'tickets', sale);
  await executeOk(page, { op: 'admit', code: tickets[0]!.code });
  await expect(details).toContainText('No. 1 used');

  await details.getByRole('button', { name: 'Refund', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await press(dialog, /^All 3 tickets/);
  await expect(dialog).toContainText('Refund amount (cash) $36.00');
  await expect(dialog).toContainText('One of these tickets was used.');
  await dialog.getByRole('button', { name: 'Wrong tickets' }).click();
  await auditScreen(page, 'void');
  await dialog.getByRole('button', { name: 'All 3 tickets' }).click();
  await expect(dialog.getByRole('button', { name: 'Choose tickets' })).toBeDisabled();
  await dialog.getByRole('button', { name: /^No\. 2 · / }).click();
  await expect(dialog).toContainText('Refund amount (cash) $12.00');
  await dialog.getByRole('button', { name: 'Refund 1 ticket' }).click();
  await expect(page.getByTestId('toast')).toContainText('Give back in cash $12.00');
  await expect(details).toContainText('No. 2 refunded');
  await expect(details).toHaveAttribute('data-status', 'live');
  await expect(details).toContainText(/Partly refunded.*Net\$24\.00/);

  // The screen makes room for the toast, which would otherwise lie on its buttons.
  await resize(app, page, 1_024, 600);
  await expect(page.getByTestId('toast')).toBeVisible();
  await expectCleanLayout(page, 'refunded');
  await page.evaluate(() => delete document.documentElement.dataset.toast);
  expect(await page.evaluate(findCoveredTexts)).toContain('the toast covers "Print"');

  // A narrow window shows either the sale or the list.
  await resize(app, page, 800, 600);
  await expect(page.getByTestId('sales')).toBeHidden();
  await press(page, 'All sales');
  await selectSale(page);

  // Maria is a manager, so she needs no approval. The used ticket is refunded, but does not go back on sale.
  await refund(page);
  await expect(details).toHaveAttribute('data-status', 'void');
  await goToScreen(page, 'Sell');
  await expect(eventTile(page, 'match')).toContainText('99 of 100 left');
  await goToScreen(page, 'Shift');
  await expect(page.getByTestId('shift-report')).toContainText('Expected in the drawer$100.00');

  // The card of a closed shift's sale has failed. Its cash was taken, and goes back from today's drawer.
  await executeOk(page, { op: 'buy', id: 'unpaid', items: [{ event: 'match', n: 1 }], payment: { kind: 'split', cash: 500 } });
  await call(page, 'acknowledge', 'unpaid');
  await executeOk(page, { op: 'shift', action: { kind: 'close', counted: 10_500 } });
  await executeOk(page, { op: 'shift', action: { kind: 'open', float: 10_000 } });
  await resize(app, page, 1024, 600);
  await goToScreen(page, 'Sales');
  await press(await selectSale(page), 'Refund');
  await press(dialog, 'Payment failed');
  await auditScreen(page, 'cash question');
  await press(dialog, 'Yes, taken');
  await expect(dialog).toContainText(/Refund amount \(cash\) \$5.00.*payment of \$7.00 failed/);
  await auditScreen(page, 'payment failed');
  await press(dialog, 'Refund the sale');
  await expect(page.getByTestId('toast')).toContainText('Give back in cash $5.00');
  await executeOk(page, { op: 'shift', action: { kind: 'drop', cents: 9_000 } });
  await goToScreen(page, 'Shift');
  await press(page, /^Safe drop.*90\.00/, 'Take back …');
  await auditScreen(page, 'take back');
  await press(dialog, 'Take it back');
  await expect(page.getByTestId('shift-report')).toContainText(/Expected in the drawer\$95.00.*Safe drop taken back/);
});

test('a lost ticket is replaced, and only scans of current codes select tickets for a refund', async ({ soloSite }) => {
  const { page } = await openKioskWithShift(soloSite);
  await executeOk(page, { op: 'buy', items: [{ event: 'match', n: 4 }] });
  const details = await selectSale(page);
  const sale = (await details.getAttribute('data-sale'))!;
  const [lost = '', second = '', third = ''] = (await call(page, 'tickets', sale)).map(({ code }) => code);
  const scan = (code: string) => scanBarcode(page, code);
  const dialog = page.getByRole('dialog');
  await press(details, 'Replace');
  await press(dialog, /^No\. 1 · /, 'Replace and print 1 ticket');
  await expect.poll(async () => (await call(page, 'sale', sale))!.items[0]!.confirmed).toEqual([true, false, false, false]);
  const pdf = (await call(page, 'printQueue')).jobs[0]!.file!;
  expect(await readText(pdf)).toContain('REPLACEMENT 1');
  const [replacement = ''] = await scanCodes(pdf);

  await scan(lost);
  await expect(details.getByRole('status')).toContainText('ticket 1 was replaced');
  await scan(second);
  await expect(details).toContainText('No. 2 shown to you');
  await press(details, 'Refund');
  await expect(dialog).toContainText('Refund amount (cash) $12.00');
  await expect(dialog).toContainText('The scanned code is no longer valid');
  await scan(third);
  await expect(dialog).toContainText('Refund amount (cash) $24.00');
  await press(dialog, /^No\. 1 · /);
  await expect(dialog).toContainText('Scan the new ticket, or a manager must approve');
  await press(dialog, /^No\. 1 · /, 'Wrong tickets', 'Refund 2 tickets');
  await expect(details).toContainText('No. 2-3 refunded');

  await goToScreen(page, 'Gate');
  await expect(page.getByTestId('verdict')).toBeVisible();
  await scan(lost);
  await expect(page.getByTestId('verdict')).toContainText('Replaced ticket');
  await press(page, /^Replaced ticket/);
  await expect(page.locator('.gate-row')).toContainText(/Replaced .* at kiosk 1 by Maria/);
  await scan(replacement);
  await expect(page.getByTestId('verdict')).toContainText('Checked in');
});

test('a cancelled event lists what is left to refund, one sale after another', async ({ soloSite }) => {
  const { page } = await openKioskWithShift(soloSite);
  await executeOk(page, {
    op: 'buy',
    items: [
      { event: 'match', n: 2 },
      { event: 'final', n: 1 },
    ],
  });
  await executeOk(page, { op: 'buy', id: 'card', items: [{ event: 'match', n: 1 }], payment: { kind: 'card' } });
  await goToScreen(page, 'Events');
  await pressInRow(page, 'match');
  await expectCleanLayout(page, 'event');
  await press(page, 'Call off this event');
  await expect(page.getByRole('dialog')).toContainText(/3 tickets sold so far.*To be refunded: \$36.00/);
  await page.getByRole('dialog').getByRole('button', { name: 'Call off this event' }).click();
  await page.getByText('Cancelled events (1)').click();
  await expect(page.getByTestId('event-match')).toContainText('Cancelled');

  await goToScreen(page, 'Reports');
  await expect(page.getByTestId('refunds-due')).toContainText('match is cancelled, and $36.00 for 3 tickets is left to refund.');
  await expect(page.getByTestId('report')).toContainText(
    /\$41\.00\$36\.00 of it for cancelled events.*Cancelled · \$36\.00 left to refund/,
  );
  await expectCleanLayout(page, 'refunds due');
  await press(page, /Maria/, /Ready for tonight/);
  await expect(page.locator('[data-check=refunds]')).toContainText(/3 tickets left to refund.*for match/);
  await expect(page.getByTestId('leftover-refunds')).toContainText('3 tickets left to refund');
  await press(await openMessages(page), 'Sales');
  const refundBanner = page.getByTestId('refunds');
  await expect(refundBanner).toContainText('2 sales with 3 tickets left to refund, $36.00.');
  await auditScreen(page, 'refunds');
  await refundBanner.getByRole('button', { name: 'Refund' }).click();
  await expect(page.getByRole('dialog')).toContainText('$24.00 of it in cash.');
  await auditScreen(page, 'refund-list');
  const dueRefunds = page.getByTestId('due-refund');
  for (const [index, text] of ['Refund 2 tickets', 'Refund the sale'].entries()) {
    await dueRefunds.first().getByRole('button').click();
    await page.getByRole('button', { name: text }).click();
    await expect(dueRefunds).toHaveCount(1 - index);
  }
  await expect(page.getByRole('dialog')).toContainText('Nothing is left to refund.');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await expect(refundBanner).toBeHidden();
  await expect(page.getByTestId('leftover-refunds')).toHaveCount(0);
});

test('a category with a quota sells no more than that', NIGHTLY, async ({ soloSite }) => {
  const { page } = await openKioskWithShift(soloSite);
  await goToScreen(page, 'Events');
  await page.getByRole('button', { name: 'Edit match' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Add a price' }).click();
  await dialog.getByLabel('Name of price 2').fill('Child');
  await dialog.getByLabel('Amount of price 2').fill('5');
  await openMoreSettings(page);
  await dialog.getByLabel('Quota of price 2').fill('2');
  await expectCleanLayout(page, 'quota');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await goToScreen(page, 'Sell');
  const childButton = page.getByRole('button', { name: /^Child/ });
  await expect(childButton).toContainText('2 left');
  await childButton.click();
  await sell(page, 3);
  await expect(page.getByTestId('cart')).toContainText(/Child.*Only 2 left.*Not sold/);
  await executeOk(page, { op: 'buy', items: [{ event: 'match', category: 'child', n: 2 }] });
  await expect(childButton).toBeDisabled();
  await expect(childButton).toContainText('Sold out');
});

test('a drawer is counted before it is closed, and a difference asks once more', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await page.getByRole('button', { name: 'Count and close' }).click();
  const dialog = page.getByRole('dialog');
  // The expected amount is hidden during the count.
  await expect(page.getByTestId('shift-report')).toHaveCount(0);
  await dialog.getByRole('spinbutton', { name: '$20.00' }).click();
  await dialog.getByRole('button', { name: '4', exact: true }).click();
  await expect(dialog).toContainText('Counted $80.00');
  await dialog.getByRole('button', { name: 'Close the shift' }).click();
  await expect(dialog.getByRole('status')).toContainText('The count doesn’t match the expected amount.');
  await expectCleanLayout(page, 'count');
  await resize(app, page, 1024, 600);
  await expectCleanLayout(page, 'count, small');
  await checkThemes(page, 'count');
  await dialog.getByRole('button', { name: 'Count again' }).click();
  await dialog.getByRole('spinbutton', { name: '$10.00' }).focus();
  await page.keyboard.type('2');
  await dialog.getByRole('button', { name: 'Close the shift' }).click();
  await expect(page.getByTestId('shift-report')).toContainText('Difference$0.00');
});
