import { expect, type Locator, type Page } from '@playwright/test';
import { QUICK_QUANTITIES } from '../../renderer/sell/quantity';
import { likelyCash } from '../../renderer/sell/tender';
import { BY_HAND, go } from './clerk';

/** A clerk's actions at a window, and what the window shows. Each action waits until the screen shows its result. */

/** Three windows and a renderer for tickets may share two busy cores. */
export const SLOW_MS = 60_000;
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

/** Adds a clerk with the default permissions: sell, print again, let in. */
export async function createClerk(page: Page, { name, pin, id }: Clerk): Promise<void> {
  await go(page, 'Clerks');
  await page.getByRole('button', { name: 'New clerk' }).click();
  const dialog = page.getByRole('dialog', { name: 'New clerk' });
  await dialog.getByLabel('Name').fill(name);
  await dialog.getByLabel('PIN, 4 to 12 digits').fill(pin);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId(`clerk-${id}`)).toContainText('Sell', { timeout: SLOW_MS });
}

/** By touch, without a keyboard. */
export async function signIn(page: Page, { name, pin }: Clerk): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  for (const digit of pin) await page.locator('.sign-in-pin').getByRole('button', { name: digit, exact: true }).click();
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page.locator('.clerk-chip')).toContainText(name, { timeout: SLOW_MS });
}

/** Opens a shift from the Sell button. Resolves with its number. */
export async function openShift(page: Page, float: number): Promise<number> {
  await go(page, 'Shift');
  await page.getByRole('button', { name: 'Open a shift' }).click();
  await typeCents(page, float);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  const chip = page.locator('.clerk-chip');
  await expect(chip).toContainText(/Shift \d+ open/, { timeout: SLOW_MS });
  return Number(/Shift (\d+) open/.exec((await chip.textContent()) ?? '')![1]);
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
  await page.getByRole('spinbutton', { name: 'Other amount' }).focus();
  await page.keyboard.type(String(counted), BY_HAND);
  await page.getByRole('dialog').getByRole('button', { name: 'Close the shift' }).click();
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText(/Z report \d+/, { timeout: SLOW_MS });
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

/** Types an amount into the dialog, as on a till. */
async function typeCents(page: Page, cents: number): Promise<void> {
  await expect(page.getByRole('spinbutton')).toBeFocused();
  await page.keyboard.type(String(cents), BY_HAND);
  await expect(page.getByRole('spinbutton')).toHaveAttribute('aria-valuenow', String(cents));
}

/** Fills the cart by touch and selects the payment. */
export async function fillCart(page: Page, order: Order): Promise<void> {
  for (const { event, category, n } of order.lines) {
    await page.locator('.event', { hasText: event.name }).click();
    await page.locator('.categories .choice', { hasText: category }).click();
    const quick = QUICK_QUANTITIES.some((one) => one === n);
    if (quick)
      await page
        .locator('.quantity')
        .getByRole('button', { name: String(n), exact: true })
        .click();
    else await page.keyboard.type(String(n));
    await expect(page.getByTestId('quantity')).toHaveText(String(n));
  }
  await expect(page.locator('.till-amount')).toHaveText(dollars(totalOf(order)));
  if (order.pay === 'card') await page.locator('.payment-kinds').getByRole('button', { name: 'Card' }).click();
  if (order.given !== undefined) await putDown(page, order.given, totalOf(order));
}

async function putDown(page: Page, given: number, total: number): Promise<void> {
  if (likelyCash(total, 'USD', NOTES_SHOWN).includes(given)) {
    await page.getByRole('button', { name: `${dollars(given)} received` }).click();
  } else {
    await page.getByRole('button', { name: 'Other amount' }).click();
    await typeCents(page, given);
    await page.getByRole('button', { name: 'Apply' }).click();
  }
  await expect(page.locator('.till-change')).toHaveText(`Change ${dollars(given - total)}`);
}

export function printDialog(page: Page) {
  return page.getByRole('dialog', { name: 'Print tickets' });
}

/** Sells the cart. The print dialog stays open. */
export async function touchSell(page: Page): Promise<ShownSale> {
  await page.locator('.sell-button').click();
  const approved = page.getByRole('button', { name: 'Approved: sell' });
  await expect(printDialog(page).or(approved)).toBeVisible({ timeout: SLOW_MS });
  if (await approved.isVisible()) await approved.click();
  await expect(printDialog(page)).toBeVisible({ timeout: SLOW_MS });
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

/** Prints with Enter, waits until everything is printed, and closes the dialog with Enter. */
export async function print(page: Page): Promise<void> {
  const dialog = printDialog(page);
  await dialog.locator('button:focus', { hasText: /^Print/ }).waitFor({ timeout: SLOW_MS });
  await page.keyboard.press('Enter');
  await dialog.locator('[data-testid=print-job][data-stage=printed]').waitFor({ timeout: SLOW_MS });
  await dialog.locator('button:focus', { hasText: 'Done' }).waitFor();
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
}

/** Sells and prints an order. */
export async function sellAndPrint(page: Page, order: Order): Promise<ShownSale> {
  await fillCart(page, order);
  const shown = await touchSell(page);
  await print(page);
  return shown;
}

/** Runs a line in the console. Resolves with its answer. */
export async function type(page: Page, line: string): Promise<string> {
  const entries = page.locator('.console-entry');
  const before = await entries.count();
  await page.getByRole('textbox', { name: 'Command' }).fill(line);
  await page.keyboard.press('Enter');
  await expect(entries).toHaveCount(before + 1);
  await expect(entries.last().locator('pre')).not.toHaveText('…', { timeout: SLOW_MS });
  return (await entries.last().locator('pre').textContent()) ?? '';
}

/** Sells with a console command. */
export async function typeSale(page: Page, { lines, pay, given }: Order): Promise<ShownSale> {
  const items = lines.map(({ event, category, n }) => `${n} ${event.id}/${category.toLowerCase()}`).join(' + ');
  const answer = await type(page, `buy ${items} --pay ${pay}${given === undefined ? '' : ` --given ${(given / 100).toFixed(2)}`}`);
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

/** Opens the list of unfinished sales. */
export async function look(page: Page) {
  // It may open by itself at any moment, and would then cover the button.
  await page.locator('.notices-open').dispatchEvent('click');
  return page.getByRole('dialog', { name: 'Messages' });
}

/** Prints a sale from the list of unfinished sales. If it was answered while its kiosk was away, it also has to be dismissed. */
export async function printOpen(page: Page, open: Locator, sale: string): Promise<void> {
  const row = open.locator('.open-row', { hasText: `Sale ${sale} ·` });
  const answered = (await row.getAttribute('data-testid', { timeout: SLOW_MS })) === 'delayed-action';
  await row.getByRole('button', { name: /^Print/ }).click();
  await print(page);
  if (answered) await row.getByRole('button', { name: 'OK' }).click();
  await expect(row).toHaveCount(0, { timeout: SLOW_MS });
}

/** Closes the list, which must be empty. */
export async function closeFinished(open: Locator): Promise<void> {
  await expect(open).toContainText('All done', { timeout: SLOW_MS });
  await open.getByRole('button', { name: 'Close' }).click();
}

/** Dismisses all sales that were answered while the kiosk was away. Nothing else may be unfinished. */
export async function readAnswers(page: Page): Promise<void> {
  const strip = page.getByTestId('open-sales');
  await expect(async () => {
    if (await strip.isVisible()) {
      const open = await look(page);
      for (const row of await open.getByTestId('delayed-action').all())
        await row.getByRole('button', { name: 'OK' }).click({ timeout: 1_000 });
      await open.getByRole('button', { name: 'Close' }).click();
    }
    await expect(strip).toBeHidden({ timeout: 1_000 });
  }).toPass({ timeout: SLOW_MS });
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
