import type { Page } from '@playwright/test';
import { expect, test } from './harness/cluster';
import { executeOk } from './helpers/api';
import {
  countAndClose,
  goToScreen,
  openShift,
  openSoloKiosk,
  press,
  refund,
  resize,
  selectSale,
  setUpManager,
  signIn,
  signOut,
  typeAmount,
} from './helpers/clerk';
import { auditScreen } from './helpers/looks';

const [MANAGER, ANN, BEN] = ['Maria Lopez-Whitfield', 'Annabelle Richardson', 'Benjamin Okonkwo'];

async function relieve(page: Page, leaving: string, coming: string): Promise<void> {
  await signOut(page, leaving);
  await signIn(page, coming, coming === MANAGER ? '4711' : '2222');
  await goToScreen(page, 'Shift');
}

test('a break, a manager’s refund, corrections and a handover leave the count right', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await resize(app, page, 1_024, 600);
  const report = page.getByTestId('shift-report');
  const dialog = page.getByRole('dialog').last();
  const sell = (n: number) => executeOk(page, { op: 'buy', items: [{ n }] });
  await setUpManager(page, MANAGER, '4711');
  for (const [target, name] of Object.entries({ ann: ANN, ben: BEN }))
    await executeOk(page, { op: 'clerk', action: { kind: 'add', target, name, pin: '2222', permissions: ['sell'] } });

  await test.step('Ann mistypes the float, and corrects it', async () => {
    await relieve(page, MANAGER, ANN);
    await openShift(page, 1_500);
    await sell(1);
    await press(page, 'Correct the starting cash');
    await expect(dialog).toContainText('It was entered as $15.00.');
    await typeAmount(page, 'Starting cash', 1_000);
    await press(dialog, 'Change to $10.00');
    await expect(page.getByTestId('approval-subject')).toContainText('from $15.00 to $10.00');
    await press(dialog, 'Cancel');
    await press(dialog, 'Cancel');
    await press(page, 'Correct the starting cash');
    await typeAmount(page, 'Starting cash', 15_000);
    await press(dialog, 'Change to $150.00');
    await expect(report).toContainText('Starting cash changed from $15.00 to $150.00');
  });

  await test.step('Ben sells during her break, and a manager approves a change to card', async () => {
    await relieve(page, ANN, BEN);
    await expect(page.getByText(`${ANN} opened this shift`)).toBeVisible();
    await auditScreen(page, 'drawer-shared');
    await sell(2);
    await sell(3);
    const details = await selectSale(page);
    await press(details, 'Edit payment');
    await press(dialog, 'Card');
    await expect(page.getByTestId('approval-subject')).toHaveText(/to: Card\$36.00$/);
    await auditScreen(page, 'drawer-approval');
    await dialog.getByLabel('PIN').fill('4711');
    await press(dialog, 'Approve');
    await expect(details).toContainText(new RegExp(`Payment changed from Cash to Card.*${BEN} · approved by ${MANAGER}`));
  });

  await test.step('the manager refunds from the same drawer, and prints a receipt', async () => {
    await relieve(page, BEN, MANAGER);
    const details = await selectSale(page, 1);
    await refund(page);
    await press(details, 'Refund receipt');
    await expect(page.getByTestId('toast')).toHaveText('Receipt · Saved as PDF');
    await auditScreen(page, 'drawer-refunded');
  });

  await test.step('Ben takes over, and Ann finds her Z report later', async () => {
    await relieve(page, MANAGER, BEN);
    await press(page, 'Count and take over');
    await typeAmount(page, 'Other amount', 16_200);
    // A tap hides the focus ring, so the field that gets the digits needs a mark of its own.
    await expect(page.locator('.count-other')).not.toHaveCSS('box-shadow', 'none');
    await press(dialog, 'Take over', 'Close with $162.00');
    await expect(page.getByTestId('toast')).toHaveText('Z report 1 · Difference $0.00');
    await expect(report).toContainText(/X report, shift 2.*Starting cash\$162.00/);
    await press(page, 'Count and close');
    await countAndClose(page, 16_000);
    await expect(report).toContainText('Difference$2.00 short');
    await relieve(page, BEN, ANN);
    await expect(page.getByRole('region', { name: 'Shifts' }).getByRole('button')).toHaveText([/^Shift 1.*Z report 1/]);
    await press(page, /Z report 1/);
    await expect(report).toContainText('Cash$36.00$24.00$12.00Card$36.00$0.00$36.00Total$72.00$24.00$48.00Tickets624');
    await expect(report).toContainText(/Payment changed from Cash to Card.*-\$36.00/);
    await auditScreen(page, 'drawer-z');
  });

  await test.step('a float that differs from the last count is pointed out', async () => {
    await press(page, 'Open a shift');
    await typeAmount(page, 'Starting cash', 1_600);
    await expect(dialog).toContainText('$144.00 less than the last count, $160.00');
    await auditScreen(page, 'drawer-float');
    await press(dialog, 'Open');
    await expect(report).toContainText('$144.00 less than the last count');
  });

  await test.step('the manager approves a recount, and Drawers follows it', async () => {
    await press(page, /Z report 1/, 'Recount', 'Mistyped');
    await typeAmount(page, 'Recounted', 16_700);
    await auditScreen(page, 'drawer-recount');
    await press(dialog, 'Record $167.00');
    await expect(page.getByTestId('approval-subject')).toHaveText('Recount, Shift 1: Mistyped$167.00');
    await dialog.getByLabel('PIN').fill('4711');
    await press(dialog, 'Approve');
    await expect(report).toContainText(/Counted\$162.00.*approved by.*after the recount\$5.00 over/);
    await relieve(page, ANN, MANAGER);
    await goToScreen(page, 'Reports');
    await press(page, 'Drawers');
    await page.getByLabel('Period').selectOption('All');
    await page.getByTestId('drawers').locator('summary').click();
    await expect(page.getByTestId('drawers')).toContainText(/Short, in .*-\$2.00Over, in .*\+\$5.00.*Between shifts.*Total\$149.00/);
    await auditScreen(page, 'drawers');
  });
});
