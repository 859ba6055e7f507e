import type { BuyAnswer } from '../shared/commands/buy';
import { call, execute } from './api';
import { createManager, go, openAlone, openShift, signIn, signOut } from './clerk';
import { expect, test } from './cluster';
import { writeSeason } from './season';

/** What is on screen follows the log. */

test.use({ site: ['--event', 'match=1000:1200'] });

test('lists, dialogs and reports follow what others do', async ({ one }) => {
  await writeSeason(one, 1, 200);
  const { page } = await openAlone(one);
  const buy = async (n: number) => (await one.ask(1, { op: 'buy', items: [{ n }] })) as BuyAnswer;
  await go(page, 'Sales');
  const rows = page.getByTestId('sales').getByRole('listitem');
  await page.getByRole('button', { name: 'Show more' }).click();
  await expect(rows).toHaveCount(120);
  const reading = rows.filter({ hasText: 'Sale 100.1' });
  await reading.scrollIntoViewIfNeeded();
  const before = (await reading.boundingBox())!.y;
  const { sale, tickets } = await buy(60);
  await buy(1);
  await expect(rows).toHaveCount(122);
  expect(Math.abs((await reading.boundingBox())!.y - before)).toBeLessThan(2);

  await rows.nth(1).click();
  await page.getByRole('button', { name: 'Refund', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText('$720.00');
  await one.ask(1, { op: 'void', sale, tickets: [{ number: tickets[0]! }] });
  await expect(page.getByRole('dialog')).toContainText('$708.00');
  await page.keyboard.press('Escape');

  await go(page, 'Reports');
  const tiles = page.locator('.tile strong');
  await expect(tiles).toHaveText(['$720.00', '60', '2', '$12.00']);
  await one.ask(1, { op: 'void', sale });
  await expect(tiles).toHaveText(['$12.00', '1', '1', '$720.00']);
});

test('screens and routes follow the permissions of whoever is signed in', async ({ one }) => {
  const { page } = await openAlone(one);
  await createManager(page, 'Maria', '4711');
  await openShift(page, 0);
  const sold = { op: 'buy' as const, id: 'marias', items: [{ n: 3 }] };
  const { sale } = (await execute(page, sold)) as BuyAnswer;
  await execute(page, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: '1111', permissions: ['sell'] } });
  await signOut(page, 'Maria');
  await expect(call(page, 'sale', sale)).rejects.toThrow('nobody is signed in');
  await signIn(page, 'Ann', '1111');
  await openShift(page, 0);
  // Repeating a colleague's request does not make it one's own.
  const [, cancelled] = await Promise.all([execute(page, sold), execute(page, { op: 'cancel', target: sold.id })]);
  expect(cancelled).toMatchObject({ said: { code: 'not_open' } });
  await one.ask(1, { op: 'clerk', action: { kind: 'change', target: 'ann', permissions: ['admit'] } });
  await expect(page.getByRole('navigation').getByRole('button')).toHaveText(['Gate']);
  await expect(call(page, 'printChoice', { printer: null, paper: 'a4' })).rejects.toThrow('permission');
});
