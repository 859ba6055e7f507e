import { expect } from '@playwright/test';
import { PROFILES, ReceiptPrinter } from '../main/io/printing/testing/receiptPrinter';
import { suggestCashAmounts } from '../renderer/sell/tender';
import { test as base, type Cluster, NIGHTLY } from './harness/cluster';
import { call } from './helpers/api';
import { auditLog, readWholeLog } from './helpers/books';
import {
  type Clerk,
  closeShift,
  disableAutoLock,
  dismissOutcomes,
  fillCart,
  findSale,
  finishSale,
  formatDollars,
  type Line,
  type Order,
  orderTotal,
  type PricedEvent,
  type ShiftReport,
  type ShownSale,
  scan,
  selectPrinter,
  sellAndPrint,
  sellCart,
  sellInConsole,
  signInByTouch,
} from './helpers/boxOffice';
import {
  addClerk,
  closeMessagesWhenDone,
  createManager,
  goToScreen,
  openMessages,
  openShift,
  press,
  print,
  printDialog,
  printUnfinished,
  refund,
  resultPanel,
  runInConsole,
  typeAmount,
} from './helpers/clerk';
import { readPrintedTickets, scanFirstCode } from './helpers/paper';
import { addReceiptPrinter, readTickets, savePaper } from './helpers/receiptPrinter';

/**
 * Plays a whole evening at a box office with three windows, while many things go wrong. The test keeps its own record of each drawer. At
 * the end, cash, tickets, log, reports and printed pages must match that record. Kiosks 1 and 3 have emulated receipt printers with cash
 * drawers, and kiosk 2 prints through CUPS. The paper is saved among the test's results.
 */

const SALE_COUNT = 40;
/** How many of the sales are made in the manager's console and then printed from the list of unfinished sales. */
const CONSOLE_SALE_COUNT = 4;
const MANAGER: Clerk = { id: 'mia', name: 'Mia', pin: '471100' };
const CLERKS = {
  1: MANAGER,
  2: { id: 'ben', name: 'Ben', pin: '2222' },
  3: { id: 'cleo', name: 'Cleo', pin: '303030' },
} as const satisfies Record<number, Clerk>;
const KIOSKS = [1, 2, 3] as const;
type KioskId = (typeof KIOSKS)[number];
const FLOATS: Readonly<Record<KioskId, number>> = { 1: 15_000, 2: 10_000, 3: 8_055 };

const MATCH: PricedEvent = { id: 'match', name: 'match', prices: { Adult: 1_250 } };
/** This event is cancelled during the evening. */
const CONCERT: PricedEvent = { id: 'concert', name: 'Concert', prices: { Adult: 2_000 } };
const CUP: PricedEvent = { id: 'cup', name: 'City cup', prices: { Adult: 1_800, Child: 750, Guest: 0 } };

interface RecordedSale extends ShownSale {
  readonly kiosk: KioskId;
  readonly order: Order;
}

/** The test's own record of a kiosk's drawer. `cash` is the float plus cash sales minus cash refunds, in cents. */
interface Till {
  cash: number;
  shift: number;
  z: ShiftReport | null;
}

const PAY_OUT = 5_000;

const test = base.extend<{ printers: Readonly<Record<1 | 3, ReceiptPrinter>> }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads which fixtures are wanted from this pattern.
  printers: async ({}, use, info) => {
    const printers = {
      1: await ReceiptPrinter.start(PROFILES['Epson TM-T88V']),
      3: await ReceiptPrinter.start({ ...PROFILES['POS-5890K'], answers: 'GS r' }),
    };
    await use(printers);
    for (const [kiosk, printer] of Object.entries(printers)) await savePaper(printer, (name) => info.outputPath(`paper-${kiosk}-${name}`));
    await Promise.all(Object.values(printers).map((printer) => printer.close()));
  },
});

test.use({ site: ['--event', 'match=500:1250'] });
test.setTimeout(15 * 60_000);

test(
  'an evening with 40 sales, printer faults, crashes, a partition and refunds: paper, drawers and log agree',
  NIGHTLY,
  async ({ cluster, cups, printers }, info) => {
    const day = new Day(cluster);
    const page = (kiosk: KioskId) => cluster.page(kiosk);
    const screenshot = (kiosk: KioskId, name: string) => page(kiosk).screenshot({ path: info.outputPath(`${name}.png`) });
    /** Kills a kiosk while its printer is unplugged, so that the page in flight is lost. Returns the rows that then need a decision. */
    const crashWhilePrinting = async (kiosk: 1 | 3) => {
      await day.crash(kiosk);
      printers[kiosk].dropConnection();
      printers[kiosk].plugIn();
      await goToScreen(page(kiosk), 'Printing');
      const findRow = (progress: string) => page(kiosk).locator(`[data-testid=print-row][data-progress=${progress}]`);
      await expect(findRow('unknown')).toHaveCount(1);
      return { unknown: findRow('unknown'), notPrinted: findRow('notPrinted') };
    };
    const readPaper = async (kiosk: 1 | 3) => readTickets(printers[kiosk].pieces, await cluster.readSite());
    const printReport = async (kiosk: 1 | 3) => {
      await press(page(kiosk).getByTestId('shift-report'), 'Print');
      await expect(page(kiosk).getByTestId('print-row')).toHaveAttribute('data-progress', 'printed');
    };

    await test.step('first run: a manager, an event of three prices, two clerks', async () => {
      await cluster.openSite(...KIOSKS);
      await createManager(page(1), MANAGER.name, MANAGER.pin);
      await goToScreen(page(1), 'Console');
      expect(
        await runInConsole(page(1), 'event create cup --capacity 300 --price adult=18.00,child=7.50,guest=0 --name City cup'),
      ).toContain('cup');
      expect(await runInConsole(page(1), 'event create concert --capacity 50 --price adult=20 --name Concert')).toContain('concert');
      for (const { name, pin } of [CLERKS[2], CLERKS[3]]) await addClerk(page(1), name, pin);
    });

    await test.step('everybody signs in, chooses a printer and opens a shift with a float', async () => {
      await disableAutoLock(page(1));
      for (const kiosk of [2, 3] as const) {
        await signInByTouch(page(kiosk), MANAGER);
        await disableAutoLock(page(kiosk));
        if (kiosk === 3) await addReceiptPrinter(page(3), printers[3]);
        await call(page(kiosk), 'signOut');
        await signInByTouch(page(kiosk), CLERKS[kiosk]);
      }
      await addReceiptPrinter(page(1), printers[1]);
      await selectPrinter(page(2), 'The front printer');
      for (const kiosk of KIOSKS) {
        day.tills[kiosk].shift = await openShift(page(kiosk), FLOATS[kiosk]);
        await goToScreen(page(kiosk), 'Sell');
      }
    });

    const saleToVoid = await test.step('the first customers: cash with change, a card, a guest, a cart of three lines', async () => {
      const cashOrder = { lines: [line(MATCH, 'Adult', 2)], pay: 'cash', given: 3_000 } as const;
      const firstSale = day.recordSale(2, cashOrder, await sellAndPrint(page(2), cashOrder));
      for (const order of [
        { lines: [line(CUP, 'Adult', 2)], pay: 'card' },
        { lines: [line(CUP, 'Guest', 1)], pay: 'free' },
        // The cash received is not one of the suggested amounts, so it has to be typed.
        { lines: [line(CUP, 'Child', 3), line(CUP, 'Adult', 1), line(MATCH, 'Adult', 1)], pay: 'cash', given: 5_725 },
      ] as const)
        day.recordSale(3, order, await sellAndPrint(page(3), order));
      return firstSale;
    });

    await test.step('the printer jams: nothing is lost, and nothing comes out twice', async () => {
      await cups.setMode('stop');
      const order = { lines: [line(MATCH, 'Adult', 2)], pay: 'card' } as const;
      await fillCart(page(2), order);
      day.recordSale(2, order, await sellCart(page(2)));
      const dialog = printDialog(page(2));
      await expect(dialog.getByRole('button', { name: 'Print', exact: true })).toBeFocused();
      await dialog.getByRole('button', { name: 'Print', exact: true }).click();
      await expect(dialog.getByTestId('print-job')).toContainText('Stopped: The front printer. Check the printer');
      await goToScreen(page(1), 'Kiosks');
      await expect(page(1).getByTestId('kiosk-2').getByTestId('kiosk-printer')).toHaveAttribute('data-state', 'stopped');
      await goToScreen(page(1), 'Sell');
      await cups.setMode('ok');
      await cups.enablePrinter('front');
      await expect(dialog).toBeHidden();
    });

    await test.step('ten tickets outlast an empty roll, an open cover, a pulled cable and a killed kiosk', async () => {
      const printer = printers[1];
      const order = { lines: [line(MATCH, 'Adult', 10)], pay: 'cash' } as const;
      await fillCart(page(1), order);
      day.recordSale(1, order, await sellCart(page(1)));
      const piecesBefore = printer.pieces.length;
      const faults = [
        [2, 'Out of paper', (isOn: boolean) => printer.setFault('paper', isOn)],
        [4, 'Cover open', (isOn: boolean) => printer.setFault('cover', isOn)],
        [6, 'Can’t be reached', (isOn: boolean) => (isOn ? printer.pullCable() : printer.plugIn())],
      ] as const;
      const strikes = faults.map(([ticket, , setFault]) => strikeDuring(printer, piecesBefore + ticket, () => setFault(true)));
      // The eighth ticket comes out whole, but the kiosk never hears of it.
      const isEighthCut = () => printer.pieces.length === piecesBefore + 8;
      printer.when(isEighthCut, () => printer.pullCable());
      await press(printDialog(page(1)), 'Print');
      for (const [index, [ticket, text, setFault]] of faults.entries()) {
        await strikes[index];
        await expect(page(1).getByTestId('print-job')).toContainText(text);
        await expect(printDialog(page(1)).locator('.preview-mark')).toHaveText(Array(ticket - 1).fill('Printed'));
        await screenshot(1, `printer-fault-${ticket}`);
        setFault(false);
      }
      await printer.until(isEighthCut);
      const rows = await crashWhilePrinting(1);
      await screenshot(1, 'printer-crash');
      await press(rows.unknown, 'Already printed');
      await press(rows.notPrinted, 'Print again');
      await expect(page(1).locator('[data-testid=print-row]:not([data-state=done])')).toHaveCount(0);
      await dismissOutcomes(page(1));
      await goToScreen(page(1), 'Sell');
    });

    const tornSale =
      await test.step('a kiosk dies in the middle of a ticket: the scrap is cut off, and the guest gets a copy', async () => {
        const printer = printers[3];
        const order = { lines: [line(MATCH, 'Adult', 1)], pay: 'card' } as const;
        await fillCart(page(3), order);
        const { sale } = day.recordSale(3, order, await sellCart(page(3)));
        const struck = strikeDuring(printer, printer.pieces.length + 1, () => printer.pullCable());
        await press(printDialog(page(3)), 'Print');
        await struck;
        await press((await crashWhilePrinting(3)).unknown, 'Print a copy');
        await expect(page(3).getByTestId('print-row').filter({ hasText: 'COPY 1' })).toHaveAttribute('data-progress', 'printed');
        await dismissOutcomes(page(3));
        await goToScreen(page(3), 'Sell');
        return sale;
      });

    await test.step('a customer asks for a receipt, and the manager takes cash to the safe and prints an X report', async () => {
      const order = { lines: [line(CUP, 'Adult', 1)], pay: 'cash', given: 2_000 } as const;
      await fillCart(page(1), order);
      day.recordSale(1, order, await sellCart(page(1)));
      await press(printDialog(page(1)), 'Print');
      await expect(printDialog(page(1))).toBeHidden();
      await expect(page(1).getByTestId('result')).toContainText('Printed');
      await press(page(1), 'Receipt');
      await expect(page(1).getByTestId('toast')).toHaveText('Receipt · Printed');
      await goToScreen(page(1), 'Shift');
      await press(page(1), 'Pay out');
      await page(1).getByLabel('Reason').fill('To the safe');
      await typeAmount(page(1), 'Amount', PAY_OUT);
      await press(page(1), /^Pay out \$/);
      await expect(page(1).getByTestId('shift-report')).toContainText('To the safe');
      day.tills[1].cash -= PAY_OUT;
      await printReport(1);
      await goToScreen(page(1), 'Sell');
    });

    await test.step('a kiosk dies between the commit and the print: its tickets are offered again, as originals', async () => {
      const order = { lines: [line(CUP, 'Adult', 1), line(CUP, 'Child', 2)], pay: 'cash', given: 4_000 } as const;
      await fillCart(page(3), order);
      const shownSale = day.recordSale(3, order, await sellCart(page(3)));
      await day.crash(3);
      await expect(page(3).getByTestId('open-sales').first()).toContainText(/sales? (is|are) not printed|go through\?/);
      const messages = await openMessages(page(3));
      await printUnfinished(page(3), messages, shownSale.sale);
      await messages.getByRole('button', { name: 'Close' }).click();
      await dismissOutcomes(page(3));
    });

    await test.step('a kiosk dies while its page waits for paper: the page comes out, and is not sent again', async () => {
      await cups.setMode('paper');
      const order = { lines: [line(MATCH, 'Adult', 1)], pay: 'cash' } as const;
      await fillCart(page(2), order);
      day.recordSale(2, order, await sellCart(page(2)));
      const dialog = printDialog(page(2));
      await dialog.getByRole('button', { name: 'Print', exact: true }).click();
      await expect(dialog.getByTestId('print-job')).toContainText('Out of paper');
      const pageCount = (await cups.printedPages()).length;
      await cluster.close(2);
      await cups.setMode('ok');
      await expect.poll(async () => (await cups.printedPages()).length).toBe(pageCount + 1);
      await day.reopen(2);
      await goToScreen(page(2), 'Printing');
      await expect(page(2).getByTestId('print-row').first()).toHaveAttribute('data-state', 'done');
      await dismissOutcomes(page(2));
      expect(await cups.printedPages()).toHaveLength(pageCount + 1);
      await goToScreen(page(2), 'Sell');
    });

    await test.step('cut off with a card sale on its way, and then dead: sold once, by card, and printed once', async () => {
      const order = { lines: [line(MATCH, 'Adult', 3)], pay: 'card' } as const;
      await fillCart(page(3), order);
      await cluster.stallAtNextAction(3, [1, 2]);
      await page(3).locator('.sell-button').click();
      await expect(resultPanel(page(3))).toHaveAttribute('data-state', 'checking');
      await day.crash(3);
      const messages = await openMessages(page(3));
      // The other kiosks are still paused, so this kiosk can't find out whether the sale went through.
      const row = messages.getByTestId('delayed-action').filter({ hasText: '3 × match, Adult' });
      await expect(row).toHaveAttribute('data-state', 'checking');
      await expect(row).toContainText('not known yet');
      for (const other of [1, 2]) cluster.signal(other, 'SIGCONT');
      await cluster.waitUntilSelling(3);
      await expect(page(3).getByRole('dialog', { name: `${formatDollars(orderTotal(order))} by card` })).toBeVisible();
      day.recordSale(3, order, await finishSale(page(3)));
      await print(page(3));
      await messages.getByRole('button', { name: 'Close' }).click();
      await dismissOutcomes(page(3));
    });

    await test.step('the leader falls asleep: the others sell on, and it wakes to what they sold', async () => {
      await cluster.waitUntilSelling(...KIOSKS);
      const leader = (await cluster.readLeader(1)) as KioskId;
      const others = KIOSKS.filter((kiosk) => kiosk !== leader);
      cluster.signal(leader, 'SIGSTOP');
      for (const kiosk of others) {
        await expect(page(kiosk).getByTestId('majority-bar')).not.toHaveAttribute('data-leader', String(leader));
        await cluster.waitUntilSelling(kiosk);
        const order = { lines: [line(MATCH, 'Adult', 1), line(CUP, 'Child', 1)], pay: 'cash', given: 2_500 } as const;
        day.recordSale(kiosk, order, await sellAndPrint(page(kiosk), order));
      }
      cluster.signal(leader, 'SIGCONT');
      // The window may still show "Selling" from before the sleep, so ask the kiosks themselves first.
      await cluster.waitForConvergence(KIOSKS);
      await cluster.waitUntilSelling(leader);
    });

    const voidedPdf = await test.step('a void: the clerk asks, the manager allows it with a PIN, and the cash goes back', async () => {
      const printedTicket = (await readPrintedTickets(await cups.printedPages())).find(({ sale }) => sale === saleToVoid.sale)!;
      const details = await findSale(page(2), saleToVoid.sale);
      await refund(page(2), 'Customer changed their mind');
      const approval = page(2).getByRole('dialog', { name: 'Ask a manager' });
      await approval.getByLabel('Approved by').selectOption(MANAGER.name);
      await approval.getByLabel('PIN', { exact: true }).fill(MANAGER.pin);
      await approval.getByRole('button', { name: 'Approve' }).click();
      await expect(details).toHaveAttribute('data-status', 'void');
      await expect(details).toContainText(`approved by ${MANAGER.name}`);
      day.recordRefund(2, saleToVoid);
      await goToScreen(page(2), 'Sell');
      return printedTicket.file;
    });

    const reprintedSale = await test.step('a customer lost a ticket: it is printed again, marked COPY 1', async () => {
      const { sale } = day.sold.find(({ kiosk, order }) => kiosk === 3 && order.pay === 'free')!;
      const details = await findSale(page(3), sale);
      await details.getByRole('button', { name: 'Print' }).click();
      await expect(printDialog(page(3))).toContainText('They will be marked COPY 1');
      await print(page(3));
      await goToScreen(page(3), 'Sell');
      return sale;
    });

    await test.step('the second event is cancelled: one list shows what is left to refund, and one drawer pays it', async () => {
      const orders = [
        [1, { lines: [line(CONCERT, 'Adult', 2)], pay: 'cash' }],
        [2, { lines: [line(CONCERT, 'Adult', 1)], pay: 'card' }],
      ] as const;
      const concertSales: RecordedSale[] = [];
      for (const [kiosk, order] of orders) {
        await goToScreen(page(kiosk), 'Sell');
        concertSales.push(day.recordSale(kiosk, order, await sellAndPrint(page(kiosk), order)));
      }
      await goToScreen(page(1), 'Console');
      expect(await runInConsole(page(1), 'event cancel concert')).toContain('concert');
      await goToScreen(page(1), 'Sales');
      await page(1).getByTestId('refunds').getByRole('button').click();
      const dueRefunds = page(1).getByTestId('due-refund');
      await expect(dueRefunds).toHaveCount(concertSales.length);
      for (const [index, refundedSale] of concertSales.entries()) {
        await dueRefunds.first().getByRole('button').click();
        await page(1)
          .getByRole('button', { name: /^(Void|Refund) (the sale|\d tickets?)$/ })
          .click();
        await expect(dueRefunds).toHaveCount(concertSales.length - index - 1);
        day.recordRefund(1, refundedSale);
      }
      await page(1).getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    });

    await test.step('customers queue at all three counters, until all have their tickets', async () => {
      const queue = Array.from({ length: SALE_COUNT - day.sold.length - CONSOLE_SALE_COUNT }, (_, customer) => makeOrder(customer));
      await Promise.all(
        KIOSKS.map(async (kiosk) => {
          await goToScreen(page(kiosk), 'Sell');
          for (let order = queue.shift(); order !== undefined; order = queue.shift())
            day.recordSale(kiosk, order, await sellAndPrint(page(kiosk), order));
        }),
      );
      await goToScreen(page(1), 'Console');
      for (let customer = 0; customer < CONSOLE_SALE_COUNT; customer += 1) {
        const order = makeOrder(customer);
        day.recordSale(1, order, await sellInConsole(page(1), order));
      }
      const messages = await openMessages(page(1));
      await expect(messages.getByTestId('unprinted-sale')).toHaveCount(CONSOLE_SALE_COUNT);
      for (const { sale } of day.sold.slice(-CONSOLE_SALE_COUNT)) await printUnfinished(page(1), messages, sale);
      await closeMessagesWhenDone(messages);
      expect(day.sold).toHaveLength(SALE_COUNT);
    });

    await test.step('the gate: a ticket lets one in, its second scan says where the first was, a voided one nobody', async () => {
      const { code } = (await readPaper(3)).find(({ sale, isCopy }) => sale === reprintedSale && isCopy)!;
      await goToScreen(page(3), 'Gate');
      await expect(await scan(page(3), code)).toContainText('Checked in');
      await goToScreen(page(1), 'Gate');
      const secondVerdict = await scan(page(1), code);
      await expect(secondVerdict).toContainText('Already used');
      await expect(secondVerdict).toContainText(`at kiosk 3 by ${CLERKS[3].name}`);
      await expect(await scan(page(1), (await readPaper(1))[0]!.code)).toContainText('Checked in');
      await expect(await scan(page(1), await scanFirstCode(voidedPdf, `${cluster.folder}/scanner`))).toContainText('Refunded ticket');
    });

    await test.step('each drawer is counted and closed with a Z report', async () => {
      for (const kiosk of KIOSKS) day.tills[kiosk].z = await closeShift(page(kiosk), day.tills[kiosk].cash);
      for (const kiosk of [1, 3] as const) await printReport(kiosk);
    });

    await test.step('the log of every kiosk is the same, and says what the clerks were told', async () => {
      // Retry until the logs are equal, because the confirmation of the last print may still be on its way.
      await expect(async () => {
        const [first, ...others] = await Promise.all(KIOSKS.map((kiosk) => readWholeLog(cluster, kiosk)));
        for (const other of others) expect(other.log).toEqual(first!.log);
      }).toPass();
      const { log, state } = await readWholeLog(cluster, 1);
      const sales = auditLog(log);
      expect([...sales.keys()].sort()).toEqual(day.sold.map(({ sale }) => sale).sort());
      for (const { sale, kiosk, order, total, change, tickets } of day.sold) {
        const loggedSale = sales.get(sale)!;
        expect(loggedSale).toMatchObject({ kiosk, clerk: CLERKS[kiosk].id, shift: day.tills[kiosk].shift, pay: order.pay, total, change });
        expect(loggedSale.tickets.map(({ number }) => number)).toEqual(tickets);
        expect(loggedSale.refunded.size).toBe(day.isRefunded(sale) ? tickets.length : 0);
        // The log has one unreleased claim for each ticket. A ticket that was printed again has two, and a receipt has none.
        expect(loggedSale.claims).toBe(tickets.length * (sale === reprintedSale || sale === tornSale ? 2 : 1));
      }
      expect(sales.get(saleToVoid.sale)!.voided).toEqual({ clerk: 'ben', approver: 'mia', reason: 'Customer changed their mind' });
      for (const event of [MATCH, CUP, CONCERT]) {
        const liveTickets = [...sales.values()].filter(({ refunded }) => refunded.size === 0).flatMap(({ tickets }) => tickets);
        expect(state.events.find(({ id }) => id === event.id)!.sold).toBe(liveTickets.filter((ticket) => ticket.event === event.id).length);
      }
    });

    await test.step('the Z reports are numbered without a gap and agree to the cent, and so does the report of the day', async () => {
      expect(KIOSKS.map((kiosk) => day.tills[kiosk].z!.title)).toEqual(['Z report 1', 'Z report 2', 'Z report 3']);
      for (const kiosk of KIOSKS) {
        const { z, cash } = day.tills[kiosk];
        const sum = (kind?: string) => day.totals((at, { order }) => at === kiosk && order.pay === (kind ?? order.pay));
        const money = ({ cents, refunds } = sum()) => [cents, refunds, cents - refunds].map(formatDollars);
        const count = (sold: number, refunded: number) => [sold, refunded, sold - refunded].map(String);
        const { tickets, refundedTickets, free, refundedFree } = sum();
        expect(z!.kinds, `kiosk ${kiosk}`).toEqual({
          Cash: money(sum('cash')),
          Card: money(sum('card')),
          Total: money(),
          Tickets: count(tickets, refundedTickets),
          'Of which free': count(free, refundedFree),
        });
        expect(z!.sums, `kiosk ${kiosk}`).toMatchObject({
          'Starting cash': formatDollars(FLOATS[kiosk]),
          'Expected in the drawer': formatDollars(cash),
          Counted: formatDollars(cash),
          Difference: formatDollars(0),
        });
      }
      const { tickets, cents, refunds, refundedTickets } = day.totals(() => true);
      await goToScreen(page(1), 'Reports');
      await page(1).getByLabel('Period').selectOption('All');
      const tiles = page(1).locator('.tile');
      // Three sales were refunded completely.
      await expect(tiles.nth(0)).toHaveText(
        `Net revenue${formatDollars(cents - refunds)}after ${formatDollars(refunds)} refunded or undone`,
      );
      await expect(tiles.nth(3)).toHaveText(`Tickets sold${tickets}in ${SALE_COUNT} sales`);
      await expect(tiles.nth(4)).toHaveText(`Tickets refunded${refundedTickets}3 whole sales · net sold: ${tickets - refundedTickets}`);
    });

    await test.step('the paper: each ticket has one original, except for the torn one, and the two copies are marked', async () => {
      const sales = auditLog((await readWholeLog(cluster, 1)).log);
      const describe = (kiosk: number, sale: string, event: string, number: number, isCopy: boolean) =>
        `kiosk ${kiosk}: ${sale} ${event}/${number}${isCopy ? ' copy' : ''}`;
      const paper: string[] = [];
      for (const { sale, eventName, number, copy, kiosk } of await readPrintedTickets(await cups.printedPages())) {
        expect(kiosk).toBe(2);
        paper.push(describe(2, sale, [MATCH, CONCERT, CUP].find(({ name }) => name === eventName)!.id, number, copy > 0));
      }
      for (const kiosk of [1, 3] as const)
        for (const { sale, event, number, isCopy } of await readPaper(kiosk)) paper.push(describe(kiosk, sale, event, number, isCopy));
      const expectedPaper = [...sales.values()].flatMap(({ kiosk, sale, tickets }) =>
        tickets.flatMap(
          ({ event, number }) =>
            ({ [reprintedSale]: [false, true], [tornSale]: [true] })[sale]?.map((isCopy) => describe(kiosk, sale, event, number, isCopy)) ??
            describe(kiosk, sale, event, number, false),
        ),
      );
      expect(paper.sort()).toEqual(expectedPaper.sort());
      // Each printer also prints a test page and a Z report. Kiosk 1 adds a receipt and an X report, and kiosk 3 a partial ticket.
      const countTickets = (kiosk: number) => paper.filter((ticket) => ticket.startsWith(`kiosk ${kiosk}`)).length;
      const countPrinted = (kiosk: 1 | 3) => printers[kiosk].pieces.filter(({ startedAt }) => startedAt !== undefined).length;
      expect([countPrinted(1) - countTickets(1), countPrinted(3) - countTickets(3)]).toEqual([4, 3]);
    });

    await test.step('the drawers: each opened once for each movement of cash in the log, and never by accident', async () => {
      const { log } = await readWholeLog(cluster, 1);
      const sales = auditLog(log);
      const movements = log
        .flatMap(({ commands }) => commands)
        .filter((command) => {
          if (!command.result.ok || command.result.duplicate) return false;
          if (command.op === 'buy') return command.result.payment.kind === 'cash';
          return command.op === 'shift' || (command.op === 'void' && sales.get(command.sale)!.pay === 'cash');
        });
      for (const kiosk of [1, 3] as const) {
        const pulses = movements.filter((command) => command.kiosk === kiosk).length;
        expect(printers[kiosk], `kiosk ${kiosk}`).toMatchObject({ pulses, firedInImages: [], errors: [] });
      }
    });
  },
);

/** Causes a fault in the first band of a piece of paper, counted from 1. */
async function strikeDuring(printer: ReceiptPrinter, piece: number, causeFault: () => void): Promise<void> {
  await printer.until(() => printer.pieces.length === piece - 1);
  const row = printer.rowsPrinted + 100;
  return new Promise((resolve) => {
    const strike = () => {
      causeFault();
      resolve();
    };
    printer.when(() => printer.rowsPrinted === row, strike);
  });
}

class Day {
  readonly sold: RecordedSale[] = [];
  readonly tills: Readonly<Record<KioskId, Till>> = { 1: openTill(1), 2: openTill(2), 3: openTill(3) };
  /** Refunds, and the kiosk whose drawer paid them. */
  private readonly refunds: { readonly kiosk: KioskId; readonly sold: RecordedSale }[] = [];

  constructor(private readonly cluster: Cluster) {}

  /** Records a sale and its cash, after checking what the screen showed. */
  recordSale(kiosk: KioskId, order: Order, shownSale: ShownSale): RecordedSale {
    const total = orderTotal(order);
    const count = order.lines.reduce((sum, { n }) => sum + n, 0);
    expect(shownSale).toMatchObject({ total, change: order.given === undefined ? 0 : order.given - total });
    expect(shownSale.tickets).toHaveLength(count);
    const sale = { ...shownSale, kiosk, order };
    this.sold.push(sale);
    if (order.pay === 'cash') this.tills[kiosk].cash += (order.given ?? total) - shownSale.change;
    return sale;
  }

  recordRefund(kiosk: KioskId, sale: RecordedSale): void {
    this.refunds.push({ kiosk, sold: sale });
    if (sale.order.pay === 'cash') this.tills[kiosk].cash -= sale.total;
  }

  isRefunded(sale: string): boolean {
    return this.refunds.some(({ sold }) => sold.sale === sale);
  }

  /**
   * Sums the tickets and cents of the sales and refunds that `filter` accepts. `filter` is passed the kiosk that took or paid the money.
   */
  totals(filter: (kiosk: KioskId, sold: RecordedSale) => boolean) {
    const sales = this.sold.filter((entry) => filter(entry.kiosk, entry));
    const refunds = this.refunds.filter((entry) => filter(entry.kiosk, entry.sold)).map((entry) => entry.sold);
    const sumCents = (entries: readonly RecordedSale[]) => entries.reduce((sum, { total }) => sum + total, 0);
    const countTickets = (entries: readonly RecordedSale[]) => entries.reduce((sum, entry) => sum + entry.tickets.length, 0);
    const countFree = (entries: readonly RecordedSale[]) =>
      entries.flatMap(({ order }) => order.lines).reduce((sum, { event, category, n }) => sum + (event.prices[category] === 0 ? n : 0), 0);
    return {
      tickets: countTickets(sales),
      cents: sumCents(sales),
      refunds: sumCents(refunds),
      refundedTickets: countTickets(refunds),
      free: countFree(sales),
      refundedFree: countFree(refunds),
    };
  }

  /** Kills a kiosk as a power cut would, restarts it, and signs its clerk in again. */
  async crash(kiosk: KioskId): Promise<void> {
    expect(await this.cluster.close(kiosk)).toBe('SIGKILL');
    await this.reopen(kiosk);
  }

  async reopen(kiosk: KioskId): Promise<void> {
    const { page } = await this.cluster.open(kiosk);
    await signInByTouch(page, CLERKS[kiosk]);
    await expect(page.locator('.clerk-chip')).toContainText(`Shift ${this.tills[kiosk].shift} open`);
  }
}

function openTill(kiosk: KioskId): Till {
  return { cash: FLOATS[kiosk], shift: 0, z: null };
}

function line(event: PricedEvent, category: string, n: number): Line {
  return { event, category, n };
}

/** Returns the nth customer's order, cycling through carts and payment methods. */
function makeOrder(customer: number): Order {
  const carts: readonly (readonly Line[])[] = [
    [line(MATCH, 'Adult', 1)],
    [line(CUP, 'Adult', 2), line(CUP, 'Child', 1)],
    [line(MATCH, 'Adult', 2)],
    [line(CUP, 'Guest', 1)],
    [line(MATCH, 'Adult', 4)],
    [line(CUP, 'Adult', 1), line(CUP, 'Guest', 1), line(MATCH, 'Adult', 1)],
    [line(CUP, 'Child', 2)],
  ];
  const lines = carts[customer % carts.length]!;
  const total = orderTotal({ lines, pay: 'cash' });
  if (total === 0) return { lines, pay: 'free' };
  switch (customer % 3) {
    case 0:
      return { lines, pay: 'cash' };
    case 1:
      return { lines, pay: 'card' };
    default:
      return { lines, pay: 'cash', given: suggestCashAmounts(total, 'USD', 1)[0]! };
  }
}
