import type { BuyResponse } from '../shared/commands/buy';
import { Cable } from './harness/cable';
import { test as base, expect } from './harness/cluster';
import { readWholeLog, runClientCommand } from './helpers/books';
import {
  closeShift,
  fillCart,
  formatDollars,
  type Order,
  type ShownSale,
  sellAndPrint,
  sellCart,
  signInByTouch,
} from './helpers/boxOffice';
import { createManager, goToScreen, openMessages, openShift, print, printUnfinished, resultPanel } from './helpers/clerk';

const ANN = { id: 'ann', name: 'Ann', pin: '1234' };
const MATCH = { id: 'match', name: 'Match', prices: { Adult: 1200 } };
const FLOAT_CENTS = 500;
const cashOrder = (n: number): Order => ({ lines: [{ event: MATCH, category: 'Adult', n }], pay: 'cash' });

const test = base.extend<{ cable: Cable }>({
  cable: async ({ cluster }, use) => {
    const { kiosks } = await cluster.readSite();
    const cable = await Cable.open(kiosks[0]!.port);
    if (typeof cable === 'string') {
      base.skip(!process.env.CI, cable);
      throw new Error(cable);
    }
    await use(cable);
    await cable.close();
  },
});
test.use({ site: ['--event', 'match=1000:1200'] });

test('a kiosk that is cut off in a rush sells and prints on, also after a power cut, and reports each sale once', async ({
  cluster,
  cable,
}) => {
  for (const kiosk of [2, 3]) cluster.launch(kiosk, { wrapper: cable.remotePrefix });
  let { page } = await cluster.open(1);
  const bar = () => page.getByTestId('majority-bar');
  const localSales: ShownSale[] = [];
  const remoteSales: BuyResponse[] = [];
  /** Serves a customer here while the other kiosks serve one each. */
  const serveEverywhere = async (localSale: Promise<ShownSale>) => {
    const remoteBuys = [2, 3].map((kiosk) => {
      // The request has a fixed id and is retried, as any client would do during an election.
      const line = `buy 2 --id rush-${kiosk}-${localSales.length}`;
      return expect(async () => remoteSales.push(await runClientCommand(cluster, kiosk, line))).toPass();
    });
    const [shownSale] = await Promise.all([localSale, ...remoteBuys]);
    localSales.push(shownSale);
  };

  await test.step('a manager keeps 12 at each kiosk, and the sell screen stays the same', async () => {
    await createManager(page, ANN.name, ANN.pin);
    await openShift(page, FLOAT_CENTS);
    await goToScreen(page, 'Events');
    await page.getByRole('button', { name: 'Edit Match' }).click();
    await page.getByLabel('at each kiosk for when the network is down').fill('12');
    await page.getByRole('button', { name: 'Save' }).click();
    await goToScreen(page, 'Kiosks');
    await expect(page.getByText(/Kiosk \d holds 12 tickets/)).toHaveCount(3);
    await goToScreen(page, 'Sell');
    await serveEverywhere(sellAndPrint(page, cashOrder(1)));
    await expect(page.locator('.event')).toContainText('995 of 1,000 left');
  });

  await test.step('the network fails during a sale, and the queue keeps moving', async () => {
    await fillCart(page, cashOrder(2));
    cable.cut();
    await serveEverywhere(sellCart(page));
    await print(page);
    await expect(bar()).toContainText('Cut off: 10 tickets left here');
    await serveEverywhere(sellAndPrint(page, cashOrder(4)));
    await expect(resultPanel(page)).toContainText(/saved here, not yet reported.*Printed/);
    await expect(page.locator('.event')).toContainText('6 left here');
    await goToScreen(page, 'Shift');
    await expect(page.getByTestId('shift-report')).toContainText(`${formatDollars(6 * MATCH.prices.Adult)} more in cash`);
    await goToScreen(page, 'Sell');
    await serveEverywhere(fillCart(page, cashOrder(3)).then(() => sellCart(page)));
  });

  await test.step('after a power cut it offers the unprinted sale, and sells only what is left', async () => {
    await cluster.close(1);
    ({ page } = await cluster.open(1));
    await expect(bar()).toContainText('Cut off: 3 tickets left here');
    await signInByTouch(page, ANN);
    const messages = await openMessages(page);
    await printUnfinished(page, messages, localSales.at(-1)!.sale);
    await messages.getByRole('button', { name: 'Close' }).click();
    await fillCart(page, cashOrder(4));
    await expect(page.locator('.sell-button')).toBeDisabled();
    await expect(page.locator('.why')).toContainText('Not that many left here');
    await runClientCommand(cluster, 2, 'event change match --price adult=15');
    await serveEverywhere(sellAndPrint(page, cashOrder(2)));
  });

  await test.step('connected again, it reports, and the drawer and all logs agree', async () => {
    cable.repair();
    await expect(page.getByTestId('reported')).toContainText(/4 sales reported.*The price has changed.*3 more sales/);
    await expect(resultPanel(page).getByRole('img', { name: 'Kiosks that agree: 3 of 3' })).toBeVisible();
    await (await openMessages(page)).locator('.job', { hasText: '4 sales reported' }).getByRole('button', { name: 'OK' }).click();
    await page.reload();
    await goToScreen(page, 'Shift');
    await expect(page.getByTestId('shift-report')).toBeVisible();
    await expect(page.getByTestId('reported')).toHaveCount(0);
    const cash = FLOAT_CENTS + localSales.reduce((sum, { total }) => sum + total, 0);
    expect((await closeShift(page, cash)).sums).toMatchObject({
      'Expected in the drawer': formatDollars(cash),
      Difference: formatDollars(0),
    });
    const numbers = [...localSales, ...remoteSales].flatMap((sale) => sale.tickets);
    expect(new Set(numbers).size).toBe(numbers.length);
    for (const { state, log } of await Promise.all([1, 2, 3].map((kiosk) => readWholeLog(cluster, kiosk)))) {
      expect(state.events).toMatchObject([{ sold: numbers.length, remaining: 1000 - numbers.length }]);
      const reportedSales = log.flatMap(({ commands }) => commands.flatMap(({ result }) => ('sales' in result ? result.sales : [])));
      expect(reportedSales).toMatchObject(
        localSales.slice(1).map((shownSale) => ({ sale: shownSale.sale, total: shownSale.total, items: [{ tickets: shownSale.tickets }] })),
      );
    }
  });
});
