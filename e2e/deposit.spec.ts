import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, onlyInElectron, test } from './harness/cluster';
import { executeOk } from './helpers/api';
import { button, goToScreen, openKioskWithShift, press, resize, saveExportsHere, typeAmount } from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { listPdfs, readFlowingText, readText, whyNoPdfTools } from './helpers/paper';
import { middayArgs } from './helpers/timeZone';

test.use({ site: ['--event', 'match=1000:1200', ...middayArgs()] });

/** What the manual promises for one page. */
const [SHIFT_COUNT, CHECK_COUNT] = [12, 24];

/** Saves the PDF of the deposit that is open, and returns the text of each page. */
async function saveSlip(page: Page): Promise<string[]> {
  const name = /Saved as (.+-deposit-.+\.pdf)$/;
  await button(page.getByRole('dialog'), 'PDF').click();
  const toast = page.getByTestId('toast').filter({ hasText: name });
  await expect(toast).toBeVisible();
  return (await readText(name.exec((await toast.textContent())!)![1]!)).split('\f').slice(0, -1);
}

const TITLE = 'a safe drop prints its slip, and so does the deposit of a busy day, whose PDF is one page that agrees with the client';
test(TITLE, onlyInElectron('it prints the page of its window'), async ({ soloSite }) => {
  const skipReason = whyNoPdfTools();
  test.skip(skipReason !== null, skipReason ?? '');
  const { app, page } = await openKioskWithShift(soloSite);
  await executeOk(page, { op: 'buy', items: [{ n: 20 }] });
  await press(page, 'Safe drop');
  await typeAmount(page, 'Amount', 10_000);
  await press(page, 'Drop $100.00');
  const listPrinted = () => listPdfs(path.join(soloSite.dataFolder(1), 'tickets'));
  await expect.poll(listPrinted).toHaveLength(1);
  expect(await readFlowingText((await listPrinted())[0]!)).toMatch(/Safe drop \$100\.00 Kiosk 1, shift 1 .*Dropped by Maria Witnessed by/);

  const checks = Array.from({ length: CHECK_COUNT }, (_, index) => `${1_001 + index}`);
  for (const reference of checks) await executeOk(page, { op: 'buy', items: [{ n: 1 }], payment: { kind: 'check', reference } });
  await executeOk(page, { op: 'shift', action: { kind: 'close', counted: 24_000, checks } });
  for (let shift = 2; shift <= SHIFT_COUNT; shift += 1) {
    await executeOk(page, { op: 'shift', action: { kind: 'open', float: 10_000 } });
    await executeOk(page, { op: 'shift', action: { kind: 'close', counted: 10_000 } });
  }
  await goToScreen(page, 'Reports');
  await press(page, 'Drawers');
  await expect(page.locator('.statement tr').last()).toHaveText('To deposit$528.00');
  for (const answer of ['.deposit-due', '.deposit-list', '.columns .card:has-text("Who is short")'])
    await expect(page.locator(answer)).toBeInViewport({ ratio: 1 });
  await page.getByLabel('Period').selectOption('This week');
  await saveExportsHere(page);
  await resize(app, page, 1_024, 600);
  await press(page, 'Make a deposit');
  await page.getByLabel('Bag number').fill('A17');
  await auditScreen(page, 'make-deposit');
  await press(page, 'Deposit $528.00');
  await expect.poll(listPrinted).toHaveLength(2);
  const slip = await readFlowingText((await listPrinted()).find((file) => path.basename(file).startsWith('deposit-1-'))!);
  expect(slip).toMatch(/Deposit 1 .*\$528\.00 Bag A17 .*Kiosk 1 \$528\.00 Maria, .*Check 1024 \$12\.00 .*Prepared by Maria/);
  await expect(page.locator('.deposit-due')).toContainText('$0.00Every closed shift is deposited.');
  await press(page, /^Deposit 1/);
  await auditScreen(page, 'deposit');
  const countScrolling = (boxes: Element[]) =>
    boxes.filter((box) => box.scrollHeight > box.clientHeight && getComputedStyle(box).overflowY === 'auto').length;
  expect(await page.locator('.deposit-dialog, .deposit-dialog *').evaluateAll(countScrolling), 'scroll bars').toBe(1);
  const pages = await saveSlip(page);
  expect(pages).toHaveLength(1);
  expect(pages[0]).toMatch(/\$140\.00\s+Safe drops +\$100\.00\s+24 checks +\$288\.00\s+Total +\$528\.00\s+Prepared by.+Verified by/);
  for (const reference of checks) expect(pages[0]).toContain(reference);
  const { stdout } = await soloSite.runClient(1, ['deposits'], { json: false });
  expect(stdout).toMatch(/^every closed shift is deposited\ndeposit 1, .+ bag "A17", 12 shifts: \$528\.00 /);
});
