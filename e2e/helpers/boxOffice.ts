import { expect, type Page } from '@playwright/test';
import { suggestCashAmounts } from '../../renderer/sell/tender';
import { parseId } from '../../shared/i18n/ticketText';
import { countAndClose, goToScreen, openMessages, print, printDialog, putInCart, runInConsole, typeAmount } from './clerk';

/** The number of suggested cash amounts on the Sell screen. */

const CASH_SUGGESTION_COUNT = 3;

export interface Clerk {
  readonly id: string;
  readonly name: string;
  readonly pin: string;
}

/** A line of a cart: `n` tickets of one category, which is named as on the screen. */
export interface Line {
  readonly event: PricedEvent;
  readonly category: string;
  readonly n: number;
}

/** An event with its prices in cents, keyed by category name. */
export interface PricedEvent {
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

export function orderTotal({ lines }: Order): number {
  return lines.reduce((sum, { event, category, n }) => sum + event.prices[category]! * n, 0);
}

/** Formats cents as the screen does: 1250 becomes "$12.50". */
export function formatDollars(cents: number): string {
  return new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' }).format(cents / 100);
}

function parseCents(text: string): number {
  return Math.round(Number(text.replace(/[^\d.]/g, '')) * 100);
}

export async function signInByTouch(page: Page, { name, pin }: Clerk): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  for (const digit of pin) await page.locator('.sign-in-pin').getByRole('button', { name: digit, exact: true }).click();
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page.locator('.clerk-chip')).toContainText(name);
}

export interface ShiftReport {
  readonly title: string;
  /** What was sold, what was refunded and what remains, by the label of the row. */
  readonly kinds: Readonly<Record<string, readonly string[]>>;
  readonly sums: Readonly<Record<string, string>>;
}

/** Counts the drawer and closes the shift. Resolves with the Z report. */
export async function closeShift(page: Page, countedCents: number): Promise<ShiftReport> {
  await goToScreen(page, 'Shift');
  await page.getByRole('button', { name: 'Count and close' }).click();
  await countAndClose(page, countedCents);
  const report = page.getByTestId('shift-report');
  await expect(report).toContainText(/Z report \d+/);
  return report.evaluate((element) => {
    const texts = (within: Element, selector: string) => [...within.querySelectorAll(selector)].map(({ textContent }) => textContent ?? '');
    const rows = [...element.querySelectorAll('tbody tr')].map((row) => [texts(row, 'th')[0]!, texts(row, 'td')] as const);
    const tiles = [...element.querySelectorAll('.tile')].map((tile) => [texts(tile, '.label')[0]!, texts(tile, 'strong')] as const);
    const sums = [...tiles, ...rows].flatMap(([label, values]) => (values.length === 1 ? [[label, values[0]!] as const] : []));
    const kinds = rows.filter(([, values]) => values.length > 1);
    return { title: texts(element, 'h3')[0]!, kinds: Object.fromEntries(kinds), sums: Object.fromEntries(sums) };
  });
}

/** Turns off the automatic lock: on a slow machine it could interrupt the test. */
export async function disableAutoLock(page: Page): Promise<void> {
  await page.locator('.clerk-chip').click();
  await page.getByRole('button', { name: 'Language and appearance' }).click();
  const dialog = page.getByRole('dialog', { name: 'Language and appearance' });
  await dialog.getByText('Never', { exact: true }).click();
  await dialog.getByRole('button', { name: 'Done' }).click();
}

export async function selectPrinter(page: Page, printer: string): Promise<void> {
  await goToScreen(page, 'Printing');
  const choice = page.getByTestId('printer').filter({ hasText: printer });
  await choice.getByRole('button').click();
  await expect(choice.getByRole('button', { name: 'Selected' })).toBeVisible();
}

export async function fillCart(page: Page, order: Order): Promise<void> {
  for (const { event, category, n } of order.lines) {
    await page.locator('.event', { hasText: event.name }).click();
    const price = page.locator('.categories .choice', { hasText: category });
    if ((await price.getAttribute('aria-pressed')) !== 'true') await price.click();
    await putInCart(page, n);
    await expect(page.locator('.cart-line[data-chosen="true"] .cart-what')).toHaveText(`${n} × ${category}`);
  }
  await expect(page.locator('.checkout-amount')).toHaveText(formatDollars(orderTotal(order)));
  if (order.pay === 'card') await page.locator('.payment-kinds').getByRole('button', { name: 'Card' }).click();
  if (order.given !== undefined) await enterCash(page, order.given, orderTotal(order));
}

async function enterCash(page: Page, givenCents: number, total: number): Promise<void> {
  if (suggestCashAmounts(total, 'USD', CASH_SUGGESTION_COUNT).includes(givenCents)) {
    await page.getByRole('button', { name: `${formatDollars(givenCents)} received` }).click();
  } else {
    await page.getByRole('button', { name: 'Other amount' }).click();
    await typeAmount(page, 'Cash received', givenCents);
    await page.getByRole('button', { name: 'Apply' }).click();
  }
  await expect(page.locator('.checkout-change')).toHaveText(`Change ${formatDollars(givenCents - total)}`);
}

/** Sells the cart. The print dialog stays open. */
export async function sellCart(page: Page): Promise<ShownSale> {
  await page.locator('.sell-button').click();
  return finishSale(page);
}

/** Waits for a sale, and approves its card if it has one. The print dialog stays open. */
export async function finishSale(page: Page): Promise<ShownSale> {
  const approveButton = page.getByRole('button', { name: 'Approved', exact: true });
  await expect(printDialog(page).or(approveButton)).toBeVisible();
  if (await approveButton.isVisible()) await approveButton.click();
  await expect(printDialog(page)).toBeVisible();
  return readShownSale(page);
}

async function readShownSale(page: Page): Promise<ShownSale> {
  const panel = page.getByTestId('result');
  await expect(panel).toHaveAttribute('data-state', 'sold');
  const texts = await panel.evaluate((element) => {
    const text = (selector: string) => element.querySelector(selector)?.textContent ?? '';
    return {
      sale: text('.result-id'),
      total: text('.result-total'),
      change: text('.result-change strong'),
      tickets: [...element.querySelectorAll('.result-tickets, .result-items strong')].map(({ textContent }) => textContent ?? ''),
    };
  });
  return {
    sale: parseId(texts.sale.replace('Sale ', '')),
    total: parseCents(texts.total),
    change: parseCents(texts.change),
    tickets: texts.tickets.flatMap(parseTicketNumbers),
  };
}

/** Parses ticket numbers from the screen: "Tickets 1-3, 7" becomes [1, 2, 3, 7]. */
export function parseTicketNumbers(text: string): number[] {
  return [...text.matchAll(/(\d+)(?:[-–](\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at),
  );
}

export async function sellAndPrint(page: Page, order: Order): Promise<ShownSale> {
  await fillCart(page, order);
  const shownSale = await sellCart(page);
  await print(page);
  return shownSale;
}

export async function sellInConsole(page: Page, { lines, pay, given }: Order): Promise<ShownSale> {
  const items = lines.map(({ event, category, n }) => `${n} ${event.id}/${category.toLowerCase()}`).join(' + ');
  const text = await runInConsole(page, `buy ${items} --pay ${pay}${given === undefined ? '' : ` --given ${(given / 100).toFixed(2)}`}`);
  const answer = text.replaceAll('\n  ', ' ');
  const [, tickets = '', total = '', sale = ''] = /sold (.*?), \$([\d.,]+).*\(sale ([\w-]+)\)/.exec(answer) ?? [];
  expect(sale, answer).not.toBe('');
  const change = /given, \$([\d.]+) back/.exec(answer)?.[1] ?? '0';
  return {
    sale: parseId(sale),
    total: parseCents(total),
    change: parseCents(change),
    tickets: tickets.split(' + ').flatMap((part) => parseTicketNumbers(/tickets? ([\d, -]+)/.exec(part)![1]!)),
  };
}

/** Dismisses the outcomes of actions that were decided while the kiosk was down. No other unfinished item may be listed. */
export async function dismissOutcomes(page: Page): Promise<void> {
  const strip = page.getByTestId('open-sales').first();
  await expect(async () => {
    if (await strip.isVisible()) {
      const messages = await openMessages(page);
      for (const ok of (await messages.getByRole('button', { name: /^OK/ }).all()).reverse()) await ok.click({ timeout: 2_000 });
      await messages.getByRole('button', { name: 'Close' }).click();
    }
    await expect(strip).toBeHidden({ timeout: 1_000 });
  }).toPass();
}

export async function findSale(page: Page, sale: string) {
  await goToScreen(page, 'Sales');
  await page.getByRole('textbox', { name: 'Ticket or sale number' }).fill(sale);
  const details = page.getByTestId('sale-details');
  await expect(details).toHaveAttribute('data-sale', sale);
  return details;
}

export async function scan(page: Page, code: string) {
  const historyRows = page.locator('.gate-row');
  const expectedRowCount = (await historyRows.count()) + 1;
  await page.getByRole('textbox', { name: 'Scan a ticket' }).fill(code);
  await page.keyboard.press('Enter');
  await expect(historyRows).toHaveCount(expectedRowCount);
  return page.getByTestId('verdict');
}
