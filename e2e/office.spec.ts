import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { encodeTicket } from '../main/app/kiosk/testing/codes';
import { Keyring } from '../main/io/site/keyring';
import { verifyCode } from '../main/io/site/ticketCode';
import { readWorkbook } from '../main/reports/testing/workbooks';
import { listPinnedEnrolments } from '../shared/domain/site/site';
import { parseId } from '../shared/i18n/ticketText';
import { buildCalendar, buildGame } from '../shared/testing/calendar';
import { expect, NIGHTLY, onlyInElectron, test } from './harness/cluster';
import { call, execute, saveSettings } from './helpers/api';
import {
  countAndClose,
  createManager,
  enterPin,
  eventTile,
  goToScreen,
  lockScreen,
  openKioskWithShift,
  openShift,
  openSoloKiosk,
  press,
  putInCart,
  refund,
  resultPanel,
  type ScanEnding,
  saveExportsHere,
  scanBarcode,
  scanWithGermanLayout,
  selectSale,
  sell,
  setUpManager,
  typeAmount,
  typeAsScanner,
} from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { openMoreSettings, pressInRow } from './helpers/manage';
import { readColours, readText, whyNoPdfTools } from './helpers/paper';
import { middayArgs } from './helpers/timeZone';

test.use({ site: ['--event', 'match=100:1200', '--event', 'final=10:500', ...middayArgs()] });

/**
 * Advances the page's fake clock by this many seconds. The clock also ticks on its own, so the function loops until the target time is
 * reached.
 */
async function advanceClock(page: Page, seconds: number): Promise<void> {
  const now = () => page.evaluate(() => Date.now());
  const targetTime = (await now()) + seconds * 1_000;
  for (let at = await now(); at < targetTime; at = await now()) await page.clock.fastForward(targetTime - at);
}

/** Clicks an export button, and returns the file path from the confirmation. */
async function exportReport(page: Page, button: string, pattern: RegExp): Promise<string> {
  await page.getByRole('button', { name: button, exact: true }).click();
  const toast = page.getByTestId('toast').filter({ hasText: pattern });
  await expect(toast).toBeVisible();
  return pattern.exec((await toast.textContent()) ?? '')![1]!;
}

test('first start: a manager, a shift, cash with change, a lock that keeps the cart, and a correct Z report', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await createManager(page, 'Maria', '4711');
  await putInCart(page, 2);
  await expect(page.getByText('Count the cash in the drawer first')).toBeVisible();
  await openShift(page, 10_000);
  await goToScreen(page, 'Sell');
  await expect(page.getByTestId('cart')).toContainText('2 × Adult');
  await page.getByRole('button', { name: '$30.00 received' }).click();
  await expect(page.getByText('Change $6.00')).toBeVisible();

  // Install the fake clock and reload the page, because the fake clock can't control timers that were started before it was installed.
  await page.clock.install();
  await page.reload();
  await expect(page.getByTestId('cart')).toContainText('2 × Adult');

  // After five minutes on the simulated clock, the screen locks itself. The cart stays.
  await advanceClock(page, 300);
  await expect(page.getByText('where Maria left off')).toBeVisible();
  await enterPin(page, 'Maria', '4711');
  await expect(page.getByTestId('cart')).toContainText('2 × Adult');

  await page.getByRole('button', { name: '$30.00 received' }).click();
  await page.locator('.sell-button').click();
  await expect(page.getByTestId('change-due')).toContainText('$6.00');
  await page.getByRole('button', { name: 'Later' }).click();
  // The last sale is still shown after a reload, but the print dialog does not open again.
  await page.reload();
  await expect(resultPanel(page)).toContainText('Tickets 1-2');
  await expect(page.getByRole('dialog')).toBeHidden();
  // Paid by card, so the drawer does not change.
  await putInCart(page, 1);
  await page.getByRole('button', { name: 'Card', exact: true }).click();
  await page.locator('.sell-button').click();
  await page.getByRole('button', { name: 'Approved', exact: true }).click();
  await page.getByRole('button', { name: 'Later' }).click();

  await goToScreen(page, 'Shift');
  await page.getByRole('button', { name: 'Pay out' }).click();
  await page.getByLabel('Reason').fill('to the safe');
  await typeAmount(page, 'Amount', 5_000);
  await page.getByRole('dialog').getByRole('button', { name: 'Pay out $50.00' }).click();
  await expect(page.getByTestId('shift-report')).toContainText('-$50.00');
  await expect(page.getByTestId('shift-report')).toContainText('Expected in the drawer$74.00');
  await page.getByRole('button', { name: 'Count and close' }).click();
  await countAndClose(page, 7_300);
  const zReport = page.getByTestId('shift-report');
  await expect(zReport).toContainText('Z report 1');
  await expect(zReport).toContainText('Difference$1.00 short');

  // The shift is closed, so there is no drawer from which to pay a cash refund.
  await selectSale(page, 1);
  await refund(page);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('needs an open shift, and this kiosk has none');
  await page.getByRole('dialog').getByRole('button', { name: 'Keep the sale' }).click();
  await expect(page.getByTestId('sale-details')).toHaveAttribute('data-status', 'live');

  // Refund the card sale, and then check that the screen, the CSV export and the PDF export show the same figures.
  await page.getByTestId('sales').getByRole('button').first().click();
  await refund(page);
  await expect(page.getByTestId('sale-details')).toHaveAttribute('data-status', 'void');
  await goToScreen(page, 'Reports');
  await expect(page.locator('.tile:visible strong')).toHaveText(['$24.00', '$24.00', '$0.00', '3', '1', '0']);
  await expect(page.locator('.tile:visible .note')).toHaveText([
    'after $12.00 refunded or undone',
    'in 2 sales',
    '1 whole sale · net sold: 2',
  ]);
  await saveExportsHere(page);
  const table = (await readFile(await exportReport(page, 'CSV', /saved as (.+\.csv)$/), 'utf8'))
    .split('\r\n')
    .map((line) => line.split(','));
  // The columns of Drawers follow.
  expect(table[0]!.slice(0, 30).join()).toBe(
    '\uFEFFfrom,to,table,event,event date,price name,name,sales,tickets,free tickets,net revenue,cash,card,rounding,amount refunded,tickets refunded,amount sold,tickets sold,sold in all,admitted,admitted and then refunded,no-shows,approved by,id,on lists,inside,status,amount left to refund,sales made,whole sales refunded',
  );
  const figures = ['1', '2', '0', '24.00', '24.00', '0.00', '0.00', '12.00'];
  expect(table.find(([, , by]) => by === 'total')!.slice(7, 15)).toEqual(figures);
  expect(table.find(([, , by]) => by === 'total')!.slice(28, 30)).toEqual(['2', '1']);
  const sheets = await readWorkbook(await readFile(await exportReport(page, 'Workbook', /Saved as (.+\.xlsx)$/)));
  expect(sheets.Journal!.slice(1).map((row) => row.slice(4))).toEqual([
    ['Cash', 24, 0, 24],
    ['Card', 12, 12, 0],
  ]);
});

const PRINTED_REPORT_TITLE =
  'a printed report has the same totals in every table, the same colours in every theme, and nothing of the window';
test(PRINTED_REPORT_TITLE, onlyInElectron('it prints the page of its window'), async ({ soloSite }) => {
  const skipReason = whyNoPdfTools();
  test.skip(skipReason !== null, skipReason ?? '');
  const { page } = await openKioskWithShift(soloSite);
  await execute(page, { op: 'buy', items: [{ n: 2 }] });
  await goToScreen(page, 'Reports');
  const chart = page.getByTestId('report').locator('canvas');
  await expect(chart).toBeVisible();
  await saveExportsHere(page);
  const pdf = await exportReport(page, 'PDF', /Saved as (.+\.pdf)$/);
  const text = await readText(pdf);
  for (const part of ['Sales report', 'match', 'Adult', '$24.00', 'Maria', 'Cash', 'Kiosk 1', 'Attendance']) expect(text).toContain(part);
  expect(text.trimStart()).toMatch(/^.+ · .+ \d{4}\s+Sales report.+Statement.+Shift 1, Kiosk 1, still open: -\$24\.00/s);
  expect(text.match(/\$24\.00/g)!.length).toBeGreaterThanOrEqual(5);
  // The PDF keeps its light colours in the dark and high-contrast themes, whose colours would not be readable on paper.
  const lightColours = await readColours(pdf);
  for (const theme of ['dark', 'contrast'] as const) {
    await saveSettings(page, { theme });
    await page.reload();
    await goToScreen(page, 'Reports');
    await expect(chart).toBeVisible();
    expect(await readColours(await exportReport(page, 'PDF', /Saved as (.+\.pdf)$/)), theme).toEqual(lightColours);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
  }
  for (const part of ['Console', 'Printing', 'CSV', 'Selling']) expect(text).not.toContain(part);
  await execute(page, { op: 'shift', action: { kind: 'out', cents: 2_860, reason: 'Pizza' } });
  await goToScreen(page, 'Shift');
  await expect(page.getByTestId('shift-report')).toContainText('Pizza');
  expect(await readText(await exportReport(page, 'PDF', /Saved as (.+x-report.+\.pdf)$/))).toMatch(/Pizza.*Pay out.*Maria/s);
  // A closed shift adds its tables, although another tab is open. One of them is longer than a page.
  for (let count = 0; count < 60; count += 1)
    await soloSite.askUntilOk(1, { op: 'shift', clerk: 'maria', action: { kind: 'in', cents: 100, reason: 'Coins' } });
  await execute(page, { op: 'shift', action: { kind: 'close', counted: 0 } });
  await goToScreen(page, 'Reports');
  const pages = (await readText(await exportReport(page, 'PDF', /Saved as (?!.*x-report)(.+\.pdf)$/))).split('\f').slice(0, -1);
  expect(pages.join()).toMatch(/Drawers by clerk.*Maria/s);
  for (const [index, pageText] of pages.entries()) {
    const lines = pageText.trim().split(/\s*\n\s*/);
    expect([lines[0], lines.at(-1)]).toEqual([text.trim().split('\n')[0], `${index + 1} of ${pages.length}`]);
  }
  const pagesOfPayIns = pages.filter((pageText) => pageText.includes('Coins'));
  expect(pagesOfPayIns.length).toBeGreaterThan(1);
  for (const pageText of pagesOfPayIns)
    expect(pageText).toMatch(/Pay-ins and pay-outs\s+Reason +Shift +Time +Clerk +Approved by +Paid in +Paid out\s+(Pizza|Coins)/);
});

test('a barcode scanned into an amount, a text or a PIN types nothing, and its Enter confirms nothing', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await setUpManager(page, 'Maria', '4711');
  const dialog = page.getByRole('dialog');
  const amount = page.getByRole('spinbutton');
  const swipeStudentCards = async () => {
    for (const ending of ['\r', '\t']) await typeAsScanner(page, `7100003${ending}`, {}, 50);
  };
  const expectScanIgnored = async (field: Locator, value: string) => {
    await field.focus();
    await scanWithGermanLayout(page, '4006381333931');
    await swipeStudentCards();
    const isAmount = (await field.getAttribute('role')) === 'spinbutton';
    await (isAmount ? expect(field).toHaveAttribute('aria-valuenow', value) : expect(field).toHaveValue(value));
    await expect(field).toBeFocused();
    await expect(dialog).toBeVisible();
  };
  await goToScreen(page, 'Shift');
  await page.getByRole('button', { name: 'Open a shift' }).click();
  await expectScanIgnored(amount, '0');
  // Enter does not confirm the dialog either, because nobody has typed an amount yet.
  await page.keyboard.press('Enter');
  await expect(dialog).toBeVisible();
  for (const key of ['1', '0', '0']) await dialog.getByRole('button', { name: key, exact: true }).click();
  await expectScanIgnored(amount, '10000');
  await dialog.locator('.button-primary').click();
  await expect(page.getByTestId('shift-report')).toContainText('Expected in the drawer$100.00');
  await page.getByRole('button', { name: 'Pay in' }).click();
  for (const key of ['5', '.']) await dialog.getByRole('button', { name: key, exact: true }).click();
  await dialog.getByRole('textbox').fill('coins');
  await expectScanIgnored(dialog.getByRole('textbox'), 'coins');
  await expectScanIgnored(amount, '500');
  await press(page, 'Cancel');
  await page.getByRole('button', { name: 'Count and close' }).click();
  await expectScanIgnored(dialog.getByRole('spinbutton', { name: 'Other amount' }), '0');
  await expectScanIgnored(amount.first(), '0');
  await expect(dialog).toContainText('Counted $0.00');
  await expect(dialog.getByRole('button', { name: 'Close the shift' })).toBeDisabled();
  await page.keyboard.press('Escape');
  await goToScreen(page, 'Sales');
  await expect(page.getByRole('textbox')).toBeFocused();
  await swipeStudentCards();
  await expect(page.getByTestId('toast')).toContainText('not one of your tickets');
  await expect(page.getByRole('textbox')).toHaveValue('');
  await auditScreen(page, 'sales-foreign-scan');
  await goToScreen(page, 'Sell');
  await putInCart(page, 1);
  // This reader sends nothing after the number.
  await typeAsScanner(page, '7100003', {}, 50);
  await expect(page.getByTestId('toast')).toContainText('This scan was not checked');
  await expect(page.locator('.cart-what')).toHaveText(['1 × Adult']);
  await page.getByRole('button', { name: 'Other amount' }).click();
  await expectScanIgnored(amount, '0');
  await page.keyboard.press('Escape');
  await lockScreen(page, 'Maria');
  await page.getByLabel('PIN for Maria').focus();
  await scanWithGermanLayout(page, '4006381333931');
  await swipeStudentCards();
  await expect(page.getByLabel('PIN for Maria')).toHaveValue('');
  await expect(page.getByTestId('sign-in-failure')).toHaveCount(0);
});

test('the gate admits a ticket once, says when that was, and recognises invalid codes', NIGHTLY, async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await sell(page, 1);
  await expect(page.getByRole('dialog').getByRole('img')).toHaveCount(1);
  const sale = parseId(/Sale (\d+-\d+)/.exec((await page.getByRole('dialog').textContent()) ?? '')![1]!);
  const documents = await call(page, 'tickets', sale);
  const code = documents[0]!.code;
  // The Print button has the focus, but the scanner's Enter must not press it.
  await scanWithGermanLayout(page, code);
  await page.getByRole('button', { name: 'Later' }).click();
  await putInCart(page, 2);
  await page.locator('.sell-button').focus();
  await scanWithGermanLayout(page, code);
  await expect(page.locator('.checkout')).toContainText('2 tickets');
  await goToScreen(page, 'Gate');
  const verdict = page.getByTestId('verdict');
  const scan = (text: string, ending?: readonly ScanEnding[]) => scanBarcode(page, text, ending);
  await page.getByText('Verify only').click();
  await scan(code);
  await expect(verdict).toContainText('Valid ticket');
  await page.getByText('Check in', { exact: true }).click();
  await scanWithGermanLayout(page, code);
  await expect(verdict).toContainText('Checked in');
  await expect(verdict).toHaveAttribute('data-tone', 'good');
  await scan('4006381333931');
  await expect(verdict).toContainText('Code not recognised');
  await scan(code, ['Tab']);
  await expect(verdict).toContainText('Already used');
  await expect(page.getByRole('textbox')).toBeFocused();
  await expect(verdict).toContainText('at kiosk 1 by operator');
  await expect(page.locator('.gate-row').first()).toContainText('No. 1');
  // Forge a ticket with a key stolen from a kiosk. The ticket is signed correctly, but has the wrong secret for its sale.
  const site = await soloSite.readSite();
  const decoded = verifyCode(code, new Keyring(site.uid, listPinnedEnrolments(site)));
  if (!decoded.ok) throw new Error(decoded.message);
  await scan(await encodeTicket(soloSite, { ...decoded.ticket, secret: 1 }), []);
  await expect(verdict).toContainText('Call a manager');
  await page.locator('.gate-row button').first().click();
  await expect(page.locator('.gate-row').first()).toContainText('This code is signed, but is not one of sale');
  // After a touch elsewhere, the scan still goes into the field.
  await page.getByTestId('verdict').click();
  await scan(code);
  await expect(verdict).toContainText('Already used');
  // On the Sales screen, a scan finds its sale wherever the focus is, even in a filter's drop-down list.
  await goToScreen(page, 'Sales');
  await page.getByLabel('Period').selectOption('All dates');
  await page.getByRole('combobox', { name: 'Event' }).focus();
  await scan(code);
  const details = page.getByTestId('sale-details');
  await expect(details).toHaveAttribute('data-sale', sale);
  // A gate that is set to another event refuses the ticket, and keeps that setting after a reload.
  await goToScreen(page, 'Gate');
  await expect(page.getByTestId('gate-events')).toContainText('match');
  await page.getByLabel('Entry for').selectOption('final');
  await page.reload();
  await goToScreen(page, 'Gate');
  await expect(page.getByRole('textbox', { name: 'Scan a ticket' })).toBeFocused();
  await scan(code);
  await expect(verdict).toContainText('Wrong event');
  await page.getByLabel('Entry for').selectOption('What is on now');
  await scan(code);
  await expect(verdict).toContainText('Already used');
  await expect(page.getByTestId('gate-events')).toContainText('1 inside');
  await page.getByRole('button', { name: 'Undo check-in of No. 1' }).click();
  await expect(page.getByRole('dialog')).toContainText(/checked in .* at kiosk 1/);
  await page.getByRole('button', { name: 'Undo scan' }).click();
  await expect(verdict).toContainText('Undone');
  await expect(page.getByTestId('gate-events')).not.toContainText('1 inside');
  // A ticket with a torn code is admitted by its number. The result clears, and the admission is remembered as manual.
  await press(page, 'Number or name', '1');
  await press(page.getByTestId('gate-tickets'), 'Check in');
  await expect(verdict).toContainText('Checked in (manual)');
  await expect(verdict).toContainText('Ready to scan');
  await expect(page.getByRole('button', { name: 'Undo scan' })).toBeEnabled();
  await scan(code, ['Enter', 'Control+j']);
  await expect(verdict).toContainText('Checked in manually');
  await goToScreen(page, 'Sales');
  await scan(code);
  await expect(details).toContainText('No. 1 admitted manually');
  // Refund the sale. The gate then says when and where it was refunded.
  await refund(page);
  await expect(details).toHaveAttribute('data-status', 'void');
  await goToScreen(page, 'Gate');
  await scan(code);
  await expect(verdict).toContainText('Refunded ticket');
  await expect(verdict).toContainText(/Refunded .* at kiosk 1 by operator\./);
});

test('events are created, changed and closed, but never reduced below the sold tickets', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await soloSite.askUntilOk(1, { op: 'buy', items: [{ event: 'final', n: 6 }] });
  await goToScreen(page, 'Events');
  await page.getByRole('button', { name: 'Edit final' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Total tickets').fill('5');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog.getByRole('alert')).toHaveText(/are sold or held; choose a capacity of at least \d+$/);
  await dialog.getByLabel('Total tickets').fill('8');
  await dialog.getByLabel('Amount of price 1').fill('7,50');
  await dialog.getByRole('button', { name: 'Add a price' }).click();
  await dialog.getByLabel('Name of price 2').fill('Child');
  // A mistake is said at its own field, even if that is folded away.
  const expectMistake = async (label: string, text: RegExp) => {
    await press(dialog, 'Save');
    await expect(dialog.locator('[aria-invalid=true]')).toHaveAccessibleName(label);
    await expect(dialog.getByLabel(label)).toHaveAccessibleDescription(text);
    await expect(dialog.getByLabel(label)).toBeFocused();
  };
  await expectMistake('Amount of price 2', /^Enter an amount/);
  await dialog.getByLabel('Amount of price 2').fill('0');
  await openMoreSettings(page);
  await dialog.getByLabel('Quota of price 2').fill('many');
  await openMoreSettings(page);
  await expectMistake('Quota of price 2', /^A quota must be/);
  await dialog.getByLabel('Quota of price 2').clear();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog.getByRole('listitem')).toHaveText(/match.*Adult \$12\.00/);
  await expectCleanLayout(page, 'prices of other events');
  await press(page, 'Skip');
  await expect(page.getByTestId('toast')).toContainText('final was saved');
  await expect(page.getByTestId('event-final')).toContainText(/6 sold.*of 8 left/);
  await pressInRow(page, 'match', 'Stop sales for match');
  await page.getByRole('dialog').getByRole('button', { name: 'Stop sales', exact: true }).click();
  await expect(page.getByTestId('event-match')).toHaveAttribute('data-open', 'false');
  await page.getByRole('button', { name: 'New event', exact: true }).click();
  await dialog.getByLabel('Name', { exact: true }).fill('Grand Gala');
  await dialog.getByLabel('Name of price 1').fill('Everybody');
  await dialog.getByLabel('Amount of price 1').fill('20');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await goToScreen(page, 'Sell');
  await eventTile(page, 'Grand Gala').click();
  await expect(eventTile(page, 'match')).toHaveCount(0);
  await putInCart(page, 2);
  await expect(page.locator('.checkout-amount')).toHaveText('$40.00');
  await eventTile(page, 'final').click();
  await page.locator('.choice', { hasText: 'Child' }).click();
  await page.locator('.sell-button').click();
  await expect(resultPanel(page)).toContainText('Everybody No. 1-2');
  await expect(resultPanel(page)).toContainText('Child No. 7');
  await press(page, 'Later');

  await goToScreen(page, 'Events');
  const chooseCalendar = async (...games: string[]) => {
    await press(page, 'Import calendar');
    await dialog.locator('[type=file]').setInputFiles({ name: 'a.ics', mimeType: 'text/calendar', buffer: buildCalendar(...games) });
  };
  await chooseCalendar();
  await expect(dialog.getByRole('alert')).toContainText('This file has no events');
  await press(page, 'Cancel');
  const awayGame = buildGame('b', 'Soccer at Reno', ':20900110T190000');
  await chooseCalendar(buildGame('a', 'Soccer vs Davis', ';VALUE=DATE:20900109'), awayGame);
  await expect(dialog.locator('.game').first()).toHaveCSS('display', 'flex');
  await expectCleanLayout(page, 'the games to import');
  await press(page, 'Continue');
  await dialog.getByLabel('Total tickets').fill('40');
  await press(page, 'Import');
  await expect(dialog).toContainText('Import finished: 1 new event.');
  await press(page, 'Done');
  await expect(page.getByTestId('event-davis-01-09')).toContainText(/Jan\s9, 2090, time TBA.*40 left/);
  // An answer far down scrolls only the list.
  await chooseCalendar(...Array.from({ length: 9 }, (_, day) => buildGame(`new${day}`, 'Soccer vs Davis', `:2090021${day}T190000`)));
  await dialog.locator('.segment').last().click();
  await expect(dialog.getByRole('heading')).toBeInViewport();
});
