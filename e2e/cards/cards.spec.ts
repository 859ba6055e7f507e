import type { Page } from '@playwright/test';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { byDepth } from '../../shared/testing/depth';
import { expect, test } from '../harness/cluster';
import { call } from '../helpers/api';
import { closeShift } from '../helpers/boxOffice';
import { goToScreen, openMessages, press, printDialog, putInCart, resize, resultPanel, setUpManager, signIn } from '../helpers/clerk';
import { auditScreen, expectCleanLayout } from '../helpers/looks';

/** Tests what the page shows of a card sale. `cards.live.test.ts` takes the kiosk through far more faults. */

test.use({ site: ['--event', 'match=100:1200'] });

const SCREENS_BEHIND = byDepth<Parameters<typeof goToScreen>[1][]>({
  quick: [],
  all: ['Sales'],
  nightly: ['Sell', 'Gate', 'Shift', 'Printing', 'Events', 'Reports', 'Kiosks', 'Log', 'Sales'],
});

const findQuestion = (page: Page, amount: string) => page.getByRole('dialog', { name: `${amount} by card` });

async function sellByCard(page: Page, n: number): Promise<void> {
  await putInCart(page, n);
  await press(page, 'Card');
  await page.locator('.sell-button').click();
}

test('a card sale is made first, and its question stays until a clerk answers it', async ({ cluster }) => {
  let { app, page } = await cluster.openSite(1);
  await setUpManager(page, 'Maria', '4711', 0);
  await cluster.askUntilOk(2, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: '1111', permissions: ['sell'] } });
  await goToScreen(page, 'Sell');

  await test.step('a rival has the last tickets: the cart says so, and the refusal comes before the card', async () => {
    const rival = await cluster.askUntilOk<BuyResponse>(2, { op: 'buy', items: [{ n: 99 }] });
    await putInCart(page, 2);
    await expect(page.getByTestId('cart')).toContainText('Only 1 left');
    await auditScreen(page, 'short');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await auditScreen(page, 'cleared');
    await press(page, 'Bring the cart back: 2 tickets', 'Card');
    await page.locator('.sell-button').click();
    await expect(page.getByTestId('cart')).toContainText(/2 × Adult.*Only 1 left.*Not sold/);
    await auditScreen(page, 'refused');
    await expect(page.getByRole('dialog')).toBeHidden();
    await cluster.askUntilOk(2, { op: 'void', sale: rival.sale });
  });

  await test.step('cancelled, and then paid in cash instead', async () => {
    await sellByCard(page, 2);
    await press(findQuestion(page, '$24.00'), 'Cancel the sale', 'Cancel the sale');
    await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelled');
    await auditScreen(page, 'cancelled');
    await press(page, 'Edit order');
    await page.locator('.sell-button').click();
    await press(findQuestion(page, '$24.00'), 'Cash instead');
    await auditScreen(page, 'cash instead');
    await press(page.getByRole('dialog'), '$30.00 received');
    await expect(page.getByTestId('cash-change')).toContainText('$6.00');
    await auditScreen(page, 'take the cash');
    await press(page, 'Cash taken');
    await expect(page.getByTestId('change-due')).toContainText('$6.00');
    await press(printDialog(page), 'Later');
  });

  await test.step('a colleague sees the sale that is being checked, and is asked when it goes through', async () => {
    await cluster.stallAtNextAction(1, [2, 3]);
    await sellByCard(page, 3);
    await expect(resultPanel(page)).toContainText('Don’t take the card yet');
    await call(page, 'signOut');
    await signIn(page, 'Ann', '1111');
    await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
    await expect(resultPanel(page)).toContainText('3 × match, Adult · $36.00 · Card');
    await auditScreen(page, 'colleague');
    for (const other of [2, 3]) cluster.signal(other, 'SIGCONT');
    await expect(findQuestion(page, '$36.00')).toBeVisible();
  });

  await test.step('no key, reload or power cut ends the question, and Approved needs no network', async () => {
    for (const key of ['Escape', 'Escape', 'Escape', 'Enter', ' ']) await page.keyboard.press(key);
    await expect(findQuestion(page, '$36.00')).toBeVisible();
    await page.reload();
    await expect(findQuestion(page, '$36.00')).toBeVisible();
    await auditScreen(page, 'question');
    for (const other of [2, 3]) cluster.signal(other, 'SIGSTOP');
    ({ app, page } = await cluster.restart(1));
    await signIn(page, 'Ann', '1111');
    await expect(findQuestion(page, '$36.00')).toContainText('may be paid already: check the terminal');
    await resize(app, page, 533, 853);
    await auditScreen(page, 'question, cut off');
    await resize(app, page, 960, 540);
    await expectCleanLayout(page, 'question, low');
    await resize(app, page, 1280, 800);
    await press(page, 'Approved');
    await press(printDialog(page), 'Later');
    await expect(resultPanel(page)).toContainText('$36.00');
    for (const other of [2, 3]) cluster.signal(other, 'SIGCONT');
    await cluster.waitUntilSelling(1);
  });

  await test.step('a sale that another kiosk has printed is cancelled all the same', async () => {
    await sellByCard(page, 2);
    await expect(findQuestion(page, '$24.00')).toBeVisible();
    const { sale, tickets } = (await call(page, 'actions')).actions[0]!.response as BuyResponse;
    await expect(call(page, 'tickets', sale)).rejects.toThrow('has not been paid');
    for (const op of ['reprint', 'replace'] as const)
      expect(await cluster.ask(1, { op, sale })).toMatchObject({ said: { code: 'card_unpaid' } });
    await cluster.askUntilOk(2, { op: 'print', sale, tickets: [{ event: 'match', number: tickets[0]! }] });
    await press(page, 'Cancel the sale', 'Cancel the sale');
    await expect(resultPanel(page)).toHaveAttribute('data-state', 'cancelled');
    expect(await call(page, 'sale', sale)).toMatchObject({ status: 'void', reversals: [{ unpaid: true, clerk: 'ann' }] });
  });

  await test.step('the kiosk that has printed an unpaid sale is told', async () => {
    const { sale } = await cluster.askUntilOk<BuyResponse>(2, { op: 'buy', items: [{ n: 1 }], payment: { kind: 'card' } });
    await expect.poll(() => call(page, 'sale', sale)).not.toBeNull();
    await call(page, 'print', { sale, printer: null, paper: 'sheet' });
    await expect.poll(async () => (await call(page, 'sale', sale))!.items[0]!.confirmed).toEqual([true]);
    await cluster.askUntilOk(2, { op: 'void', sale, unpaid: true });
    const notice = page.getByTestId('printed-unpaid');
    await expect(notice).toContainText('was not paid');
    await auditScreen(page, 'printed unpaid');
    await press((await openMessages(page)).getByRole('listitem').filter({ hasText: 'was not paid' }), 'OK');
    await expect(notice).toBeHidden();
  });

  await test.step('a refused cancellation stays under Messages until the sale is refunded', async () => {
    await sellByCard(page, 2);
    await expect(findQuestion(page, '$24.00')).toBeVisible();
    const { sale, tickets } = (await call(page, 'actions')).actions[0]!.response as BuyResponse;
    await cluster.askUntilOk(2, { op: 'void', sale, tickets: [{ number: tickets[0]! }] });
    await press(findQuestion(page, '$12.00'), 'Cancel the sale', 'Cancel the sale');
    const row = page.getByTestId('delayed-action');
    await expect(row).toContainText('Refund it under Sales, but pay nothing back');
    await expect(row.getByRole('button')).toBeHidden();
    await auditScreen(page, 'not cancelled');
    await cluster.askUntilOk(2, { op: 'void', sale });
    await expect(row).toContainText('Z report will show $24.00 more by card than the terminal');
    await press(page, 'OK');
  });

  await test.step('a rival refunds one of three tickets, and the question is about the other two', async () => {
    await sellByCard(page, 3);
    await expect(findQuestion(page, '$36.00')).toBeVisible();
    const { sale, tickets } = (await call(page, 'actions')).actions[0]!.response as BuyResponse;
    await cluster.askUntilOk(2, { op: 'void', sale, tickets: [{ number: tickets[0]! }] });
    await expect(findQuestion(page, '$24.00')).toContainText('$12.00 more by card');
    await auditScreen(page, 'partly refunded');
    await cluster.askUntilOk(2, { op: 'void', sale });
    await expect(page.getByRole('dialog', { name: 'Don’t charge the card' })).toContainText('$36.00 more by card');
    await auditScreen(page, 'refunded');
    await press(page, 'OK');
  });

  await test.step('cash is taken while cut off, and its change is seen whatever screen is behind the dialog', async () => {
    await call(page, 'signOut');
    await signIn(page, 'Maria', '4711');
    for (const screen of SCREENS_BEHIND) {
      await goToScreen(page, screen);
      await call(page, 'execute', { op: 'buy', items: [{ n: 1 }], payment: { kind: 'card' }, id: `behind-${screen}` });
      const isCutOff = screen === SCREENS_BEHIND.at(-1);
      if (isCutOff) for (const other of [2, 3]) cluster.signal(other, 'SIGSTOP');
      await press(findQuestion(page, '$12.00'), 'Cash instead');
      await press(page.getByRole('dialog'), '$20.00 received');
      await expect(page.getByTestId('cash-change')).toContainText('$8.00');
      await press(page, 'Cash taken');
      await expect(page.getByTestId(screen === 'Sell' ? 'change-due' : 'toast')).toContainText('$8.00');
      await press(printDialog(page), 'Later');
    }
    await goToScreen(page, 'Sell');
    await expect(resultPanel(page)).toContainText('$20.00 received');
    expect((await call(page, 'actions')).actions).toMatchObject([{ state: 'changing' }]);
    for (const other of [2, 3]) cluster.signal(other, 'SIGCONT');
    await expect.poll(async () => (await call(page, 'actions')).actions).toEqual([]);
    await cluster.waitUntilSelling(1);
  });

  await test.step('the Z report lists the cancelled sale, and can no longer be corrected', async () => {
    const cents = 2_400 + 1_200 * SCREENS_BEHIND.length;
    const { kinds } = await closeShift(page, cents);
    await expect(page.locator('.list-row', { hasText: '1 cancelled card sale' })).toContainText('$24.00');
    expect([kinds.Cash![0], kinds.Card![0]]).toEqual([`$${cents / 100}.00`, '$120.00']);
    await auditScreen(page, 'z report');
    const correction = await cluster.ask(1, { op: 'shift', action: { kind: 'float', float: 1, shift: 1 } });
    expect(correction).toMatchObject({ message: expect.stringContaining('shift 1 is closed') });
    const { sale } = (await call(page, 'search', { status: 'live', limit: 1 })).sales[0]!;
    expect(await cluster.ask(1, { op: 'payment', sale, payment: { kind: 'cash' } })).toMatchObject({ said: { code: 'shift_final' } });
  });

  await test.step('a dead kiosk’s card sale is offered without a warning, if nobody was asked for its card', async () => {
    await cluster.askUntilOk(2, { op: 'buy', items: [{ n: 1 }], payment: { kind: 'card' } });
    await cluster.kill(2);
    await goToScreen(page, 'Printing');
    await expect(page.getByText('Its kiosk can’t be reached')).toBeVisible();
    await expect(page.getByText('Check the card terminal of kiosk 2')).toBeHidden();
  });
});
