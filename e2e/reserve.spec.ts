import { encodeTicket, readSaleSecret } from '../main/app/kiosk/testing/codes';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { formatId } from '../shared/i18n/ticketText';
import { Cable } from './harness/cable';
import { test as base, expect, NIGHTLY } from './harness/cluster';
import { readWholeLog, runClientCommand } from './helpers/books';
import {
  closeShift,
  fillCart,
  formatDollars,
  type Order,
  type ShownSale,
  scan,
  sellAndPrint,
  sellCart,
  signInByTouch,
} from './helpers/boxOffice';
import {
  button,
  eventTile,
  goToScreen,
  openMessages,
  press,
  print,
  printUnfinished,
  resize,
  resultPanel,
  setUpManager,
  typeAmount,
} from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { openMoreSettings } from './helpers/manage';

const ANN = { id: 'ann', name: 'Ann', pin: '7294' };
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

test(
  'a kiosk that is cut off in a rush sells and prints on, also after a power cut, and reports each sale once',
  NIGHTLY,
  async ({ cluster, cable }) => {
    for (const kiosk of [2, 3]) cluster.launch(kiosk, { wrapper: cable.remotePrefix });
    let { page } = await cluster.open(1);
    const bar = () => page.getByTestId('majority-bar');
    const localSales: ShownSale[] = [];
    const remoteSales: BuyResponse[] = [];
    /** Serves a customer at the kiosk with the window, while kiosks 2 and 3 serve one customer each. */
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
      await setUpManager(page, ANN.name, ANN.pin, FLOAT_CENTS);
      await goToScreen(page, 'Events');
      await page.getByRole('button', { name: 'Edit Match' }).click();
      await openMoreSettings(page);
      await page.getByLabel('at each kiosk for when the network is down').fill('12');
      await page.getByRole('button', { name: 'Save' }).click();
      await goToScreen(page, 'Kiosks');
      await expect(page.getByText(/Kiosk \d holds 12 tickets/)).toHaveCount(3);
      await goToScreen(page, 'Sell');
      await serveEverywhere(sellAndPrint(page, cashOrder(1)));
      await expect(page.locator('.event')).toContainText('995 of 1,000 left');
      await expect(button(page, /Unplug/), 'only the demo has this button').toBeHidden();
    });

    await test.step('the network fails during a sale, and the queue keeps moving', async () => {
      await fillCart(page, cashOrder(2));
      cable.cut();
      await serveEverywhere(sellCart(page));
      await print(page);
      await expect(bar()).toContainText('Cut off: 10 tickets left here');
      await serveEverywhere(sellAndPrint(page, cashOrder(4)));
      await expect(resultPanel(page)).toContainText(/saved here, not yet reported.*Saved as PDF/);
      await press(resultPanel(page), 'Undo sale …');
      await expect(page.getByRole('dialog')).toContainText('not possible now: this kiosk is cut off');
      await press(page, 'Close');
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
      await expect(page.getByTestId('reported')).toHaveText('4 sales reported');
      await expect(resultPanel(page).getByRole('img', { name: 'Kiosks that agree: 3 of 3' })).toBeVisible();
      await (await openMessages(page)).locator('.list-row', { hasText: '4 sales reported' }).getByRole('button', { name: 'OK' }).click();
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
          localSales
            .slice(1)
            .map((shownSale) => ({ sale: shownSale.sale, total: shownSale.total, items: [{ tickets: shownSale.tickets }] })),
        );
      }
    });
  },
);

test('the screens say what an outage hides, and list the conflicts of an offline gate', async ({ cluster, cable }) => {
  for (const kiosk of [2, 3]) cluster.launch(kiosk, { wrapper: cable.remotePrefix });
  const { app, page } = await cluster.open(1);
  const auditSizes = async (name: string) => {
    for (const [width, height] of [
      [560, 860],
      [800, 600],
      [1366, 768],
    ] as const) {
      await resize(app, page, width, height);
      await (width === 560 ? auditScreen : expectCleanLayout)(page, `${name} ${width}`);
    }
  };
  const inside = page.getByTestId('gate-events').locator('li', { hasText: 'Match' });
  await setUpManager(page, ANN.name, ANN.pin);
  for (const line of ['event create cup --capacity 50 --price adult=5 --name Cup', 'event change match --keep 12', 'shift open 5'])
    await runClientCommand(cluster, 3, line);
  const { sale, tickets } = await runClientCommand<BuyResponse>(cluster, 1, 'buy 2 match --id guests');
  await runClientCommand(cluster, 3, 'buy 3 cup');
  const secret = await readSaleSecret(cluster, 1, 'guests');
  const codes = await Promise.all(tickets.map((number) => encodeTicket(cluster, { event: MATCH.id, number, sale, secret })));
  await goToScreen(page, 'Kiosks');
  await expect(page.getByText(/Kiosk \d holds 12 tickets/)).toHaveCount(3);
  await goToScreen(page, 'Sell');
  await eventTile(page, 'Cup').click();
  // Kiosk 1 must have learned of the sale at kiosk 3 before it is cut off.
  await expect(eventTile(page, 'Cup')).toContainText('47 of 50 left');
  cable.cut();

  await test.step('a shift opens, an event without a reserve does not look sold out, and a report names what it lacks', async () => {
    await expect(page.getByTestId('majority-bar')).toContainText('Cut off: 12 ');
    await goToScreen(page, 'Shift');
    await press(page, 'Open a shift');
    await typeAmount(page, 'Starting cash', FLOAT_CENTS);
    await press(page.getByRole('dialog'), 'Open');
    await goToScreen(page, 'Sell');
    await expect(page.getByTestId('result')).toContainText('No reserve here for Cup');
    await auditSizes('no reserve');
    const offlineSale = await sellAndPrint(page, cashOrder(1));
    await goToScreen(page, 'Reports');
    await press(page, 'Attendance');
    await expect(page.locator('.dialog-warning')).toContainText([
      'This kiosk has not yet reported 1 sale.',
      'Missing from these figures: Kiosk 2, Kiosk 3.',
    ]);
    await auditSizes('report');
    // This sale's number is as long as a guest's code.
    await goToScreen(page, 'Gate');
    await page.getByLabel('Scan a ticket').fill(formatId(offlineSale.sale));
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('gate-tickets')).toContainText('Valid ticket');
    await press(page, 'Cancel');
  });

  await test.step('another kiosk’s sale is announced as copies, and its waiting print job can be cancelled', async () => {
    await goToScreen(page, 'Sales');
    await page.locator('.sale-row', { hasText: '3 × ' }).click();
    await page
      .getByTestId('sale-details')
      .getByRole('button', { name: /^Print/ })
      .click();
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('Only kiosk 3 prints the originals');
    await press(dialog, 'Print');
    await expect(page.getByTestId('print-job')).toHaveText(/It will print this automatically as soon as it can\.\s*$/);
    await expect(page.getByTestId('unprintable')).toBeAttached();
    await press(dialog, 'Cancel');
    await expect(dialog).toBeHidden();
    await expect(page.getByTestId('unprintable')).toHaveCount(0);
  });

  await test.step('the gate counts and undoes its own scans', async () => {
    await goToScreen(page, 'Gate');
    await press(page, 'Number or name', ...formatId(sale));
    await page.getByTestId('gate-tickets').getByRole('button', { name: 'Check in', exact: true }).first().click();
    await expect(page.locator('.gate-row').first()).toContainText('Checked in (manual)');
    await expect(await scan(page, codes[1]!)).toContainText('Checked in');
    await expect(inside).toContainText('2 inside · 2 gates missing');
    await expect(page.getByRole('heading', { name: 'Recent scans' })).toContainText('2 scans not yet reported');
    await press(page, 'Undo scan');
    await expect(inside).toContainText('1 inside');
    await expect(await scan(page, '7100001')).toContainText(/Guest lists as of \d+:\d\d/);
    await auditSizes('offline gate');
    await press(inside, 'Who came?');
    await expect(page.getByRole('dialog')).toContainText(/0 admitted · 1 inside.*as of its last contact/);
    await press(page.getByRole('dialog'), 'Close');
    for (const ticket of [codes[0], `--sale ${sale} --ticket ${tickets[1]}`]) await runClientCommand(cluster, 2, `admit ${ticket}`);
  });

  await test.step('a conflict is a notice until it is dismissed, and stays under Gate and in the log', async () => {
    cable.repair();
    await expect(inside).toContainText('3 inside');
    await press(inside, 'Who came?');
    await expect(page.getByRole('dialog')).toContainText(/Adult2.*Copy or invalid ticket, let in offline1/);
    await press(page.getByRole('dialog'), 'Close');
    await expect(page.getByText(/scans? not yet reported/)).toBeHidden();
    await expect.poll(async () => (await cluster.status(1)).reserve?.unreported).toEqual([]);
    await expect(inside).not.toContainText('missing');
    await expect(page.getByTestId('gate-conflicts')).toContainText('1 conflict under Gate: tell a manager');
    await auditSizes('conflict notice');
    await (await openMessages(page)).locator('.list-row', { hasText: '1 conflict' }).getByRole('button', { name: 'OK' }).click();
    await expect(page.getByTestId('gate-conflicts')).toBeHidden();
    await resize(app, page, 560, 860);
    await expect(button(page, '1 conflict')).toBeInViewport({ ratio: 0.99 });
    await press(page, '1 conflict');
    await expect(page.getByRole('dialog')).toContainText(/Used twiceKiosk 1\d+:\d\d:\d\d\s[AP]MKiosk 2/);
    await auditSizes('conflicts');
    await press(page, 'Close');
    await goToScreen(page, 'Log');
    // Find the log entry with the refused admission. If the entry is a batch, open its details, because a row shows only the first command.
    const { log } = await readWholeLog(cluster, 1);
    const { slot, commands } = log.find((entry) => entry.commands.some(({ op, result }) => op === 'admit' && !result.ok))!;
    if (commands.length > 1) await press(page, `All ${commands.length} commands in slot ${slot}`);
    await expect(page.locator('.log-bad', { hasText: 'conflict: already used' }).first()).toBeVisible();
    expect(commands).toContainEqual(expect.objectContaining({ op: 'admit', manual: true }));
    await expect(page.getByText('conflict: not checked in')).toHaveCount(0);
    await expect(page.locator('.log-row', { hasText: /offline:\d/ })).toHaveCount(0);
    await auditSizes('log');
    await page.keyboard.press('Escape');
  });

  await test.step('a drawer whose kiosk is away may hold more than the report says', async () => {
    await cluster.kill(3);
    await goToScreen(page, 'Shift');
    await page.getByRole('button', { name: 'Shift 1 ·' }).click();
    await expect(page.getByTestId('shift-report')).toContainText('Kiosk 3 can’t be reached');
    await press(page, 'Count and close shift 1');
    await typeAmount(page, 'Other amount', 1_700);
    await press(page, 'Close the shift');
    await expect(page.getByRole('dialog')).toContainText('kiosk 3 is cut off and may have sold more');
    await auditSizes('count');
  });
});
