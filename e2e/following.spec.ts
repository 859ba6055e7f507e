import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { formatId } from '../shared/i18n/ticketText';
import { expect, test } from './harness/cluster';
import { writeSeason } from './harness/season';
import { call, execute, executeOk } from './helpers/api';
import { addClerk, countAndClose, goToScreen, openSoloKiosk, refund, selectSale, setUpManager, signIn, signOut } from './helpers/clerk';
import { pressInRow } from './helpers/manage';
import { middayArgs } from './helpers/timeZone';

/** Checks that open screens and dialogs update when other clerks change the log. */

test.use({ site: ['--event', 'match=1000:1200', ...middayArgs()] });

test('lists, dialogs and reports follow what others do', async ({ soloSite }) => {
  await writeSeason(soloSite, 1, 200);
  const { page } = await openSoloKiosk(soloSite);
  const buy = async (n: number) => (await soloSite.ask(1, { op: 'buy', items: [{ n }] })) as BuyResponse;
  const changeEvent = (fields: object) => soloSite.ask(1, { op: 'event', action: { kind: 'change', event: 'match', ...fields } });
  await goToScreen(page, 'Sales');
  const rows = page.locator('.sale-row');
  // Until the list is scrolled, it draws only a window's worth of its 60 rows.
  await expect(rows.first()).toBeVisible();
  await expect(rows.last()).not.toBeInViewport();
  expect(await rows.count()).toBeLessThan(20);
  await page.getByRole('button', { name: 'Show more' }).click();
  await expect(rows).toHaveCount(120);
  const anchorRow = rows.filter({ hasText: 'Sale 100-1' });
  await anchorRow.scrollIntoViewIfNeeded();
  const initialY = (await anchorRow.boundingBox())!.y;
  const { sale, tickets } = await buy(60);
  await buy(1);
  await expect(rows).toHaveCount(122);
  expect(Math.abs((await anchorRow.boundingBox())!.y - initialY)).toBeLessThan(2);

  await rows.nth(1).click();
  await page.getByRole('button', { name: 'Refund', exact: true }).click();
  await page.getByRole('button', { name: 'All 60 tickets' }).click();
  await expect(page.getByRole('dialog')).toContainText('$720.00');
  await soloSite.ask(1, { op: 'void', sale, tickets: [{ number: tickets[0]! }] });
  await expect(page.getByRole('dialog')).toContainText('$708.00');
  await page.getByRole('button', { name: 'Keep the sale' }).click();

  await goToScreen(page, 'Reports');
  const tiles = page.locator('.tiles');
  await expect(tiles).toHaveText(/^Net revenue\$720\.00after \$12\.00 .*Tickets sold61in 2 salesTickets refunded1net sold: 60/);
  await soloSite.ask(1, { op: 'void', sale });
  await expect(tiles).toHaveText(
    /^Net revenue\$12\.00after \$720\.00 .*Tickets sold61in 2 salesTickets refunded601 whole sale · net sold: 1/,
  );

  await goToScreen(page, 'Events');
  await pressInRow(page, 'match', 'Edit match');
  await changeEvent({ capacity: 900 });
  await expect(page.getByLabel('Total tickets')).toHaveValue('900');
  await page.locator('dialog input[value="12.00"]').fill('15');
  const categories = [
    { id: 'adult', name: 'Adult', price: 1_200 },
    { id: 'child', name: 'Child', price: 500 },
  ];
  await changeEvent({ categories });
  await expect(page.getByTestId('event-match')).toContainText('Child');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByRole('dialog', { name: 'Somebody else has changed this' })).toContainText('Child · 5.00');
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(page.getByLabel('Amount of price 1')).toHaveValue('15');
  await page.getByRole('button', { name: 'Cancel', exact: true }).click();
  await page.getByRole('button', { name: 'Call off this event' }).click();
  await buy(2);
  await expect(page.getByRole('dialog')).toContainText('202 tickets sold');
  await page.keyboard.press('Escape');

  const until = new Date(Date.now() + 600_000).toISOString();
  const { hold } = (await soloSite.ask(1, { op: 'hold', action: { kind: 'make', n: 4, for: 'Smith', until } })) as { hold: string };
  await goToScreen(page, 'Will-call');
  await page.getByRole('button', { name: 'Sell to Smith' }).click();
  await soloSite.ask(1, { op: 'buy', hold, items: [{ n: 4 }] });
  await expect(page.locator('#sell-why')).toContainText('This hold has ended');
  await expect(page.locator('.sell-button')).toBeDisabled();
  await page.keyboard.press('Escape');

  // A colleague refunds the whole sale first.
  const lastSale = await buy(1);
  await goToScreen(page, 'Sales');
  await rows.filter({ hasText: `Sale ${formatId(lastSale.sale)}` }).click();
  await page.getByRole('button', { name: 'Refund', exact: true }).click();
  await soloSite.ask(1, { op: 'void', sale: lastSale.sale });
  await expect(page.getByRole('dialog')).toContainText('already refunded');
  await page.keyboard.press('Escape');
  // Search for a sale that does not exist. The previous sale must not stay selected, or it could be voided by mistake.
  await expect(page.getByTestId('sale-details')).toBeVisible();
  await page.locator('.sales-text input').fill('999.9');
  await expect(page.getByTestId('sale-details')).toBeHidden();
  await expect(page.getByTestId('sales').getByRole('heading', { name: 'No sales found' })).toBeVisible();

  // While the dialog for a new hold is open, the event goes on sale and gets a date.
  await soloSite.ask(1, { op: 'event', action: { kind: 'close', event: 'match' } });
  await goToScreen(page, 'Will-call');
  await page.getByRole('button', { name: 'New hold' }).click();
  await page.getByRole('dialog').getByLabel('Name').fill('Jones');
  await soloSite.ask(1, { op: 'event', action: { kind: 'open', event: 'match' } });
  await expect(page.getByRole('button', { name: 'Hold', exact: true })).toBeEnabled();
  await changeEvent({ starts: '2090-06-15T12:00:00Z' });
  await expect(page.getByLabel('Until')).toHaveValue(/2090/);
});

test('screens and routes follow the permissions of whoever is signed in', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await setUpManager(page, 'Maria', '4711', 0);
  const buyRequest = { op: 'buy' as const, id: 'marias', items: [{ n: 3 }] };
  const { sale } = (await execute(page, buyRequest)) as BuyResponse;
  await addClerk(page, 'Ann', '1111');
  await page.getByTestId('clerk-ann').getByRole('button').click();
  await soloSite.ask(1, { op: 'clerk', action: { kind: 'change', target: 'ann', name: 'Anne', active: false, permissions: ['sell'] } });
  await expect(page.getByLabel('Name')).toHaveValue('Anne');
  await page.getByLabel('Name').fill('Ann');
  await page.getByLabel('Can sign in').check();
  await expect(page.getByRole('group').getByRole('checkbox', { checked: true })).toHaveCount(1);
  await page.getByRole('checkbox', { name: 'Check in' }).check();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Overwrite' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await call(page, 'view')).session.clerks.find(({ id }) => id === 'ann')?.permissions).toEqual(['sell', 'admit']);
  await signOut(page, 'Maria');
  await expect(call(page, 'sale', sale)).rejects.toThrow('nobody is signed in');
  await signIn(page, 'Ann', '1111');
  await goToScreen(page, 'Shift');
  // Repeating a colleague's request does not give Ann the right to cancel it.
  const [, cancelResponse] = await Promise.all([execute(page, buyRequest), execute(page, { op: 'cancel', target: buyRequest.id })]);
  expect(cancelResponse).toMatchObject({ said: { code: 'not_open' } });
  await soloSite.ask(1, { op: 'print', sale, tickets: [{ event: 'match', number: 1 }] });
  expect((await call(page, 'tickets', sale)).map(({ code }) => code === 'PREVIEW')).toEqual([true, false, false]);
  expect(await call(page, 'shifts', { before: null, limit: 9 })).toEqual([]);
  await expect(page.getByTestId('shift-report')).not.toContainText('Cash sales');
  // A sale that completes while the drawer is being counted is included in the Z report.
  await page.getByRole('button', { name: 'Count and close' }).click();
  await execute(page, { op: 'buy', items: [{ n: 3 }] });
  await countAndClose(page, 7_200);
  await expect(page.getByTestId('shift-report')).toContainText('Cash sales$72.00');
  // The clerk's next shift is opened and closed elsewhere.
  await soloSite.ask(1, { op: 'shift', clerk: 'ann', action: { kind: 'open', float: 700 } });
  await expect(page.getByTestId('shift-report')).toContainText('X report');
  await page.getByRole('button', { name: 'Count and close' }).click();
  await soloSite.ask(1, { op: 'shift', clerk: 'ann', action: { kind: 'close', counted: 700 } });
  await expect(page.getByRole('dialog')).toContainText('This shift has been closed');
  await page.keyboard.press('Escape');

  // The chosen approver loses the permission while the dialog is open.
  await soloSite.ask(1, { op: 'clerk', action: { kind: 'add', target: 'bob', name: 'Bob', pin: '2222', permissions: ['void'] } });
  await executeOk(page, { op: 'shift', action: { kind: 'open', float: 5_000 } });
  await selectSale(page);
  await refund(page);
  await expect(page.getByLabel('Approved by')).toHaveValue('maria');
  await soloSite.ask(1, { op: 'clerk', action: { kind: 'change', target: 'maria', permissions: ['clerks'] } });
  await expect(page.getByLabel('Approved by')).toHaveValue('bob');
  await page.getByRole('dialog').last().getByLabel('PIN').fill('2222');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('sale-details')).toHaveAttribute('data-status', 'void');
  await expect(page.getByTestId('sale-details')).toContainText('approved by Bob');
  await expect(page.getByTestId('sale-details')).toContainText('Wrong tickets');

  await soloSite.ask(1, { op: 'clerk', action: { kind: 'change', target: 'ann', permissions: ['admit'] } });
  await expect(page.getByRole('navigation').getByRole('button')).toHaveText(['Gate']);
  await expect(call(page, 'printChoice', { printer: null, paper: 'sheet' })).rejects.toThrow('permission');
  for (const active of [false, true]) {
    await soloSite.ask(1, { op: 'clerk', action: { kind: 'change', target: 'ann', active } });
    expect((await call(page, 'view')).session.state).toBe('signed_out');
  }
});
