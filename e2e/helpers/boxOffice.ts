import { expect, type Page } from '@playwright/test';
import { QUICK_QUANTITIES } from '../../renderer/sell/quantity';
import { suggestCashAmounts } from '../../renderer/sell/tender';
import { countAndClose, go, openMessages, press, print, printDialog, runInConsole, typeAmount } from './clerk';

/** Whole orders and shifts at a window, for tests that keep their own books. Each action waits until the screen shows its result. */

const NOTES_SHOWN = 3;

export interface Clerk {
  /** The id in the log. */
  readonly id: string;
  readonly name: string;
  readonly pin: string;
}

/** A line of a cart: names as on the screen, and the price of one ticket in cents. */
export interface Line {
  readonly event: Priced;
  readonly category: string;
  readonly n: number;
}

/** An event. Prices in cents, by the name of the category. */
export interface Priced {
  readonly id: string;
  readonly name: string;
  readonly prices: Readonly<Record<string, number>>;
}

export interface Order {
  readonly lines: readonly Line[];
  readonly pay: 'cash' | 'card' | 'free';
  /** Cash received in cents. Default: the exact amount. */
  readonly given?: number;
}

/** A sale as the window showed it. Amounts in cents. */
export interface ShownSale {
  readonly sale: string;
  readonly total: number;
  readonly change: number;
  readonly tickets: readonly number[];
}

export function totalOf({ lines }: Order): number {
  return lines.reduce((sum, { event, category, n }) => sum + event.prices[category]! * n, 0);
}

/** An amount as on the screen: 1250 is $12.50. */
export function dollars(cents: number): string {
  return new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' }).format(cents / 100);
}

function parseCents(text: string): number {
  return Math.round(Number(text.replace(/[^\d.]/g, '')) * 100);
}

/** Signs in with the keypad on the screen. */
export async function signInByTouch(page: Page, { name, pin }: Clerk): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  for (const digit of pin) await page.locator('.sign-in-pin').getByRole('button', { name: digit, exact: true }).click();
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page.locator('.clerk-chip')).toContainText(name);
}

/** An X or Z report on the screen. */
export interface ShiftPaper {
  readonly title: string;
  /** Tickets, sales and refunds, by kind of payment. */
  readonly kinds: Readonly<Record<string, readonly string[]>>;
  readonly sums: Readonly<Record<string, string>>;
}

/** Counts the drawer and closes the shift. Resolves with the Z report. */
export async function closeShift(page: Page, counted: number): Promise<ShiftPaper> {
  await go(page, 'Shift');
  await page.getByRole('button', { name: 'Count and close' }).click();
  await countAndClose(page, counted);
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText(/Z report \d+/);
  return report.evaluate((element) => {
    const texts = (within: Element, where: string) => [...within.querySelectorAll(where)].map(({ textContent }) => textContent ?? '');
    const rows = [...element.querySelectorAll('tbody tr')].map((row) => [texts(row, 'th')[0]!, texts(row, 'td')] as const);
    const sums = [...element.querySelectorAll('.sum')].map((sum) => [texts(sum, 'dt')[0]!, texts(sum, 'dd')[0]!] as const);
    return { title: texts(element, 'h3')[0]!, kinds: Object.fromEntries(rows), sums: Object.fromEntries(sums) };
  });
}

/** Turns off the automatic lock: on a slow machine it could interrupt the test. */
export async function neverLock(page: Page): Promise<void> {
  await page.locator('.clerk-chip').click();
  await page.getByRole('button', { name: 'Language and appearance' }).click();
  const dialog = page.getByRole('dialog', { name: 'Language and appearance' });
  await dialog.getByText('Never', { exact: true }).click();
  await dialog.getByRole('button', { name: 'Done' }).click();
}

/** Selects this kiosk's printer. */
export async function printTo(page: Page, printer: string): Promise<void> {
  await go(page, 'Printing');
  const choice = page.getByTestId('printer').filter({ hasText: printer });
  await choice.getByRole('button').click();
  await expect(choice.getByRole('button', { name: 'Selected' })).toBeVisible();
}

/** Fills the cart by touch and selects the payment. */
export async function fillCart(page: Page, order: Order): Promise<void> {
  for (const { event, category, n } of order.lines) {
    await page.locator('.event', { hasText: event.name }).click();
    await page.locator('.categories .choice', { hasText: category }).click();
    const quick = QUICK_QUANTITIES.some((one) => one === n);
    if (quick) await press(page.locator('.quantity'), String(n));
    else await page.keyboard.type(String(n));
    await expect(page.getByTestId('quantity')).toHaveText(String(n));
  }
  await expect(page.locator('.till-amount')).toHaveText(dollars(totalOf(order)));
  if (order.pay === 'card') await page.locator('.payment-kinds').getByRole('button', { name: 'Card' }).click();
  if (order.given !== undefined) await putDown(page, order.given, totalOf(order));
}

async function putDown(page: Page, given: number, total: number): Promise<void> {
  if (suggestCashAmounts(total, 'USD', NOTES_SHOWN).includes(given)) {
    await page.getByRole('button', { name: `${dollars(given)} received` }).click();
  } else {
    await page.getByRole('button', { name: 'Other amount' }).click();
    await typeAmount(page, 'Cash received', given);
    await page.getByRole('button', { name: 'Apply' }).click();
  }
  await expect(page.locator('.till-change')).toHaveText(`Change ${dollars(given - total)}`);
}

/** Sells the cart. The print dialog stays open. */
export async function touchSell(page: Page): Promise<ShownSale> {
  await page.locator('.sell-button').click();
  const approved = page.getByRole('button', { name: 'Approved: sell' });
  await expect(printDialog(page).or(approved)).toBeVisible();
  if (await approved.isVisible()) await approved.click();
  await expect(printDialog(page)).toBeVisible();
  return readSold(page);
}

/** The last sale on the screen. */
async function readSold(page: Page): Promise<ShownSale> {
  const panel = page.getByTestId('result');
  await expect(panel).toHaveAttribute('data-state', 'sold');
  const read = await panel.evaluate((element) => {
    const text = (where: string) => element.querySelector(where)?.textContent ?? '';
    return {
      sale: text('.result-id'),
      total: text('.result-total').replace(/(Cash|Card|Free)$/, ''),
      change: text('.result-change strong'),
      tickets: [...element.querySelectorAll('.result-tickets, .result-items strong')].map(({ textContent }) => textContent ?? ''),
    };
  });
  return {
    sale: read.sale.replace('Sale ', ''),
    total: parseCents(read.total),
    change: parseCents(read.change),
    tickets: read.tickets.flatMap(numbersIn),
  };
}

/** Reads ticket numbers: "Tickets 1-3, 7" is 1 2 3 7. */
export function numbersIn(text: string): number[] {
  return [...text.matchAll(/(\d+)(?:[-–](\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at),
  );
}

/** Sells and prints an order. */
export async function sellAndPrint(page: Page, order: Order): Promise<ShownSale> {
  await fillCart(page, order);
  const shown = await touchSell(page);
  await print(page);
  return shown;
}

/** Sells with a console command. */
export async function typeSale(page: Page, { lines, pay, given }: Order): Promise<ShownSale> {
  const items = lines.map(({ event, category, n }) => `${n} ${event.id}/${category.toLowerCase()}`).join(' + ');
  const answer = await runInConsole(page, `buy ${items} --pay ${pay}${given === undefined ? '' : ` --given ${(given / 100).toFixed(2)}`}`);
  const [, tickets = '', sale = '', total = ''] = /sold (.*?) -> sale ([\d.]+), total ([\d.]+)/.exec(answer) ?? [];
  expect(sale, answer).not.toBe('');
  const change = /given, ([\d.]+) back/.exec(answer)?.[1] ?? '0';
  return {
    sale,
    total: parseCents(total),
    change: parseCents(change),
    tickets: tickets.split(' + ').flatMap((part) => numbersIn(/tickets? ([\d, -]+)/.exec(part)![1]!)),
  };
}

/** Dismisses all sales that were answered while the kiosk was away. Nothing else may be unfinished. */
export async function readAnswers(page: Page): Promise<void> {
  const strip = page.getByTestId('open-sales');
  await expect(async () => {
    if (await strip.isVisible()) {
      const open = await openMessages(page);
      for (const row of await open.getByTestId('delayed-action').all())
        await row.getByRole('button', { name: 'OK' }).click({ timeout: 1_000 });
      await open.getByRole('button', { name: 'Close' }).click();
    }
    await expect(strip).toBeHidden({ timeout: 1_000 });
  }).toPass();
}

/** Finds a sale on the Sales screen. */
export async function find(page: Page, sale: string) {
  await go(page, 'Sales');
  await page.getByRole('textbox', { name: 'Ticket or sale number' }).fill(sale);
  const details = page.getByTestId('sale-details');
  await expect(details).toHaveAttribute('data-sale', sale);
  return details;
}

/** Scans a code at the gate: types it and presses Enter. */
export async function scan(page: Page, code: string) {
  const earlier = page.locator('.gate-row');
  const before = (await earlier.count()) + (await page.getByTestId('verdict').filter({ hasNotText: 'Ready to scan' }).count());
  await page.getByRole('textbox', { name: 'Scan a ticket' }).fill(code);
  await page.keyboard.press('Enter');
  await expect(earlier).toHaveCount(before);
  return page.getByTestId('verdict');
}
