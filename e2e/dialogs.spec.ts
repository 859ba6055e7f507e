import { mkdir, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { MINUTE_MS } from '../shared/constants';
import { expect, NIGHTLY, SEASON_ARGS, test } from './harness/cluster';
import { call, executeOk } from './helpers/api';
import {
  addClerk,
  button,
  clerkChip,
  createManager,
  eventTile,
  goToScreen,
  lockScreen,
  openShift,
  openSoloKiosk,
  press,
  putInCart,
  refund,
  resize,
  saveExportsHere,
  selectSale,
  sell,
  signIn,
  signOut,
  typeAmount,
} from './helpers/clerk';
import { enterManagerPin } from './helpers/flows';
import { auditScreen, expectCleanLayout, expectUncoveredInDemo } from './helpers/looks';
import { pressInRow } from './helpers/manage';

/** Checks every dialog, and the screens before sign-in, with axe, and the size of their touch targets. */

test.use({ site: SEASON_ARGS });

test('every dialog, and the screens before sign-in, pass axe, with large enough touch targets', NIGHTLY, async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await resize(app, page, 960, 540);
  const checkLayout = async (name: string) => {
    await auditScreen(page, name);
    await resize(app, page, 533, 853);
    await expectCleanLayout(page, `${name}, upright`);
    await expectUncoveredInDemo(page, name);
    await resize(app, page, 960, 540);
  };
  const dialog = page.getByRole('dialog').last();
  /** Expects the error code that a clerk would read out to support. */
  const expectCode = (within: Locator, faultCode: string) =>
    expect(within.getByTestId('fault-code')).toHaveText(`Kiosk 1 · code ${faultCode}`);
  const closeWith = async (name: string) => {
    await dialog.getByRole('button', { name, exact: true }).click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };

  await press(page, 'Create a manager');
  await checkLayout('set-up');
  await closeWith('Later');
  await createManager(page, 'Maria Lopez', '4711');
  await clerkChip(page, 'Maria Lopez').click();
  await checkLayout('clerk-menu');
  await dialog.getByRole('button', { name: 'Language and appearance' }).click();
  await checkLayout('settings');
  await closeWith('Done');

  await goToScreen(page, 'Shift');
  await press(page, 'Open a shift');
  await typeAmount(page, 'Starting cash', 10_000);
  await checkLayout('shift-open');
  await closeWith('Cancel');
  await openShift(page, 10_000);
  await press(page, 'Pay in');
  await checkLayout('cash-in');
  await typeAmount(page, 'Amount', 500_000);
  await dialog.getByLabel('Reason').fill('change');
  await button(dialog, 'Pay in $5,000.00').dblclick();
  await checkLayout('cash-in-large');
  await button(dialog, 'Back').click();
  await closeWith('Cancel');
  await press(page, 'Pay out');
  await typeAmount(page, 'Amount', 90_000);
  await dialog.getByLabel('Reason').fill('to the safe');
  await dialog.getByRole('button', { name: 'Pay out $900.00' }).click();
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expect(dialog.getByRole('alert'), 'an error does not flash if the user prefers reduced motion').toHaveCSS('animation-name', 'none');
  await expect(dialog.getByTestId('fault-code'), 'an everyday refusal has no code').toHaveCount(0);
  await checkLayout('cash-out-refused');
  await closeWith('Cancel');
  await press(page, 'Count and close');
  await checkLayout('shift-close');
  await closeWith('Cancel');

  await goToScreen(page, 'Sell');
  await eventTile(page, 'UCLA').click();
  await putInCart(page, 2);
  await press(page, 'More');
  await expect(dialog).toHaveAccessibleName('Quantity: Adult');
  await checkLayout('quantity');
  await closeWith('Cancel');
  await press(page, 'Other amount');
  await checkLayout('cash-given');
  await typeAmount(page, 'Cash received', 20_000);
  await closeWith('Apply');
  await page.locator('.sell-button').click();
  await expect(dialog.getByRole('img')).toHaveCount(2);
  await checkLayout('print');
  await dialog.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(dialog.getByTestId('print-job')).toContainText('Saved as');
  await checkLayout('printed');
  await closeWith('Done');
  await checkLayout('sold');
  // Replace the ticket folder with a file, so that printing fails and the clerk is asked what to do.
  const ticketFolder = path.join(soloSite.dataFolder(1), 'tickets');
  await rename(ticketFolder, `${ticketFolder}-before`);
  await writeFile(ticketFolder, '');
  await sell(page, 1, 'Cal Poly');
  await dialog.getByRole('button', { name: 'Print', exact: true }).click();
  await expect(dialog.getByTestId('print-job')).toHaveAttribute('data-stage', 'needs_clerk');
  await expectCode(dialog.getByTestId('print-job'), 'not_written');
  await checkLayout('not-printed');
  await closeWith('Later');
  await goToScreen(page, 'Printing');
  await expectCode(page.getByTestId('print-row').first(), 'not_written');
  await press(page.getByTestId('print-row').first(), 'Refund');
  await checkLayout('job-void');
  await closeWith('Keep the sale');
  await goToScreen(page, 'Sell');
  await sell(page, 1, 'UCLA');
  await closeWith('Later');
  await press(page, /^View( \+\d+)?$/);
  await checkLayout('open-sales');
  await closeWith('Close');

  const until = new Date(Date.now() + 20 * MINUTE_MS).toISOString();
  await executeOk(page, { op: 'hold', action: { kind: 'make', n: 4, for: 'Smith', until } });
  await goToScreen(page, 'Will-call');
  await press(page, 'Sell to Smith', 'One more: Adult');
  await page.locator('.sell-button').click();
  await expect(dialog).toHaveAccessibleName('Sell more than is held?');
  await checkLayout('more-than-held');
  await closeWith('Cancel');
  await press(page, 'Clear');

  await goToScreen(page, 'Sales');
  await saveExportsHere(page);
  await press(page, 'Export list');
  await expect(page.getByTestId('toast')).toContainText(/rows? saved as/);
  await checkLayout('exported');
  // This machine has no viewer.
  const programs = test.info().outputPath('programs');
  await mkdir(programs);
  await writeFile(path.join(programs, 'xdg-open'), '#!/bin/sh\nexit 3\n', { mode: 0o755 });
  await app.evaluate((_electron, folder) => {
    process.env.PATH = `${folder}:${process.env.PATH}`;
  }, programs);
  // The toast may have gone while the layout was checked.
  await expect(async () => {
    await press(page, 'Export list');
    await button(page, 'Open').click({ timeout: 10_000 });
  }).toPass();
  await expect(page.getByTestId('toast')).toContainText(/could not be opened here; it is saved as .*exports.*\.csv$/);
  await checkLayout('not-opened');
  await press(await selectSale(page), 'Refund');
  await checkLayout('void');
  await closeWith('Keep the sale');

  await goToScreen(page, 'Events');
  await press(page, 'New event');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expect(dialog.getByTestId('fault-code')).toHaveCount(0);
  await checkLayout('event-new');
  await closeWith('Cancel');
  await pressInRow(page, /^UC/, /^Stop sales for UC/);
  await checkLayout('event-close');
  await closeWith('Cancel');

  await goToScreen(page, 'Clerks');
  await press(page, 'New clerk');
  await dialog.getByLabel('PIN, 4 to 12 digits').focus();
  await checkLayout('clerk-new');
  await closeWith('Cancel');
  await addClerk(page, 'Tom Fischer', '2222', ['Sell', 'Check in']);
  await press(page, 'Edit Tom Fischer');
  await dialog.getByLabel('New PIN').fill('3333');
  await dialog.getByLabel('Repeat the PIN').fill('3334');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  await dialog.getByLabel('Repeat the PIN').fill('3333');
  await expect(dialog.getByText('Saving signs Tom Fischer out')).toBeInViewport();
  await checkLayout('clerk-pin');
  await closeWith('Cancel');

  await goToScreen(page, 'Kiosks');
  await press(page, /^More for kiosk 1 /);
  await checkLayout('kiosk-menu');
  await press(page, /^Retire/);
  await enterManagerPin(page, '4711');
  await expect(dialog).toContainText('This is the only kiosk with a vote');
  await checkLayout('kiosk-retire');
  await closeWith('Close');

  await goToScreen(page, 'Log');
  // Create a log entry with several commands. To be batched, the requests must arrive together, so send them from Electron's own page.
  const electronPage = await app.firstWindow();
  await electronPage.evaluate(() =>
    Promise.all(
      [...'abcdefgh'].map((id) =>
        window.kiosk.call('execute', { op: 'buy', id, items: [{ n: 1 }] }).then(() => window.kiosk.call('acknowledge', id)),
      ),
    ),
  );
  await press(page, /^All \d+ commands in slot/);
  await checkLayout('log-entry');
  await closeWith('Close');

  await checkGateVerdicts(page, checkLayout);

  await signOut(page, 'Maria Lopez');
  await checkLayout('sign-in');
  await signIn(page, 'Tom Fischer', '9999');
  await expect(page.getByTestId('sign-in-failure')).toBeVisible();
  await expect(page.getByTestId('sign-in-failure')).toHaveText(/^Wrong PIN[^·]*$/);
  await checkLayout('sign-in-failed');
  await signIn(page, 'Tom Fischer', '2222');
  await expect(clerkChip(page, 'Tom Fischer')).toBeVisible();
  await soloSite.ask(1, { op: 'shift', action: { kind: 'close', counted: 0 } });
  // There is no open shift to pay the refund from, so the refund is refused before a manager is asked to approve it.
  await selectSale(page);
  await refund(page);
  await expect(dialog.getByRole('alert')).toContainText('needs an open shift, and this kiosk has none');
  await checkLayout('void-refused');
  await closeWith('Keep the sale');
  await openShift(page, 10_000);
  await selectSale(page);
  await refund(page);
  await expect(page.getByRole('dialog', { name: 'Ask a manager' })).toBeVisible();
  await checkLayout('approval');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await closeWith('Keep the sale');
  await lockScreen(page, 'Tom Fischer');
  await expect(page.getByText('where Tom Fischer left off')).toBeVisible();
  await checkLayout('locked');
});

/** Checks the layout of the Gate screen with each possible result of a scan, because each result has its own colour. */
async function checkGateVerdicts(page: Page, checkLayout: (name: string) => Promise<void>): Promise<void> {
  await goToScreen(page, 'Gate');
  const { sales } = await call(page, 'search', { limit: 1 });
  const { code, event } = (await call(page, 'tickets', sales[0]!.sale))[0]!;
  const eventSelect = page.getByLabel('Entry for');
  const otherEvent = (
    await eventSelect.locator('option').evaluateAll((options) => options.map((option) => (option as HTMLOptionElement).value))
  ).find((id) => id !== '' && id !== event);
  for (const [name, text, tone, gateEvent] of [
    ['gate-other', code, 'bad', otherEvent],
    ['gate-in', code, 'good', event],
    ['gate-none', '4006381333931', 'bad', event],
    ['gate-used', code, 'bad', event],
  ] as const) {
    await eventSelect.selectOption(gateEvent!);
    await page.getByRole('textbox').fill(text);
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('verdict')).toHaveAttribute('data-tone', tone);
    await checkLayout(name);
  }
  await page.getByRole('textbox').fill(sales[0]!.sale);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('gate-tickets')).toContainText('Already used');
  await checkLayout('gate-manual');
}
