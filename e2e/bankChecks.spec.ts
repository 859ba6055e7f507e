import { CATALOGUES } from '../shared/i18n';
import { LANGUAGES } from '../shared/i18n/languages';
import { sample } from '../shared/testing/depth';
import { expect, NIGHTLY, test } from './harness/cluster';
import { executeOk, saveSettings } from './helpers/api';
import { goToScreen, openKioskWithShift, press, putInCart, resize, resultPanel, signIn, signOut, typeAmount } from './helpers/clerk';
import { auditScreen, expectCleanLayout, VIEWPORT_SIZES } from './helpers/looks';

for (const language of sample(LANGUAGES, { quick: 2, all: 2 }))
  test(`a clerk takes a check and an invoice, and a missing check is short: ${language}`, NIGHTLY, async ({ soloSite }) => {
    const { app, page } = await openKioskWithShift(soloSite);
    const { checks, payment, common, shift, result } = CATALOGUES[language];
    const dialog = page.getByRole('dialog').last();
    await executeOk(page, { op: 'buy', items: [{ n: 1 }], payment: { kind: 'check', reference: '007' } });
    await executeOk(page, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', permissions: ['sell'], pin: '0815' } });
    await signOut(page, 'Maria');
    await signIn(page, 'Ann', '0815');
    await goToScreen(page, 'Sell');
    await resize(app, page, 1024, 600);
    await saveSettings(page, { language });
    await page.reload();
    page.setDefaultTimeout(15_000);
    const pay = async (kind: 'check' | 'invoice', reference: string) => {
      await putInCart(page, 3);
      await press(page, checks.other);
      await dialog.getByText(payment.kinds[kind], { exact: true }).click();
      await dialog.getByRole('textbox').fill(reference);
      await auditScreen(page, `${kind}-reference`);
      await press(dialog, payment.apply);
      await auditScreen(page, `${kind}-cart`);
    };

    await pay('check', '1042');
    await page.locator('.sell-button').click();
    await expect(resultPanel(page)).toContainText(checks.named.check('1042'));
    await press(dialog, common.later);
    await pay('invoice', 'Department of Music and the Performing Arts');
    for (const [width, height] of VIEWPORT_SIZES) {
      await resize(app, page, width, height);
      await expectCleanLayout(page, `invoice at ${width} x ${height}`);
    }
    await resize(app, page, 1024, 600);
    await page.locator('.sell-button').click();
    await expect(page.getByTestId('approval-subject')).toContainText(checks.named.invoice('Department of Music'));
    await auditScreen(page, 'approval');
    await dialog.getByLabel('PIN', { exact: true }).fill('4711');
    await page.keyboard.press('Enter');
    await press(dialog, common.later);
    await auditScreen(page, 'sold');
    await press(resultPanel(page), result.undo);
    await expect(page.getByTestId('refund-due')).toContainText(checks.owed);
    await auditScreen(page, 'undo');
    await press(dialog, result.confirmUndo);
    await expect(resultPanel(page)).toContainText(checks.owedHint);
    await auditScreen(page, 'undone');

    await goToScreen(page, 'Shift');
    await press(page, shift.close);
    await dialog.getByLabel(checks.named.check('1042')).check();
    await auditScreen(page, 'tick-off');
    await press(dialog, common.continue);
    await typeAmount(page, shift.count.other, 10_000);
    await auditScreen(page, 'count');
    await press(dialog, shift.count.done);
    await auditScreen(page, 'confirm');
    await dialog.locator('.button-danger').click();
    const report = page.getByTestId('shift-report');
    await expect(report).toContainText(`${checks.named.check('007')} (${checks.missing})`);
    await expect(report).toContainText(shift.short('$12.00'));
    await auditScreen(page, 'z-report');
    await report.getByText(checks.owed).scrollIntoViewIfNeeded();
    await auditScreen(page, 'z-report-lists');
  });
