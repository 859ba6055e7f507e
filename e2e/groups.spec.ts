import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { CATALOGUES } from '../shared/i18n';
import { formatId } from '../shared/i18n/ticketText';
import { moreAtNight } from '../shared/testing/depth';
import { expect, test } from './harness/cluster';
import { call, execute, executeOk, saveSettings } from './helpers/api';
import { goToScreen, openKioskWithShift, resize, scanBarcode } from './helpers/clerk';
import { auditScreen, TARGET_SIZE_PX } from './helpers/looks';
import { keyboard, tapButtons } from './helpers/touch';

const CATEGORIES = [
  { id: 'teacher', name: 'Teacher', price: 900 },
  { id: 'pupil', name: 'Youth (12 and under)', price: 700, checkId: true },
];

for (const language of moreAtNight(['en'], ['de']))
  test(`a class is admitted by touch in two parts, by its number and by its name (${language})`, async ({ soloSite }) => {
    const { gate, common } = CATALOGUES[language];
    const { app, page } = await openKioskWithShift(soloSite);
    await executeOk(page, {
      op: 'event',
      action: { kind: 'create', event: { id: 'day', name: 'School day', capacity: 99, categories: CATEGORIES } },
    });
    const items = [2, 28].map((n, index) => ({ n, event: 'day', category: CATEGORIES[index]!.id }));
    const { sale } = (await execute(page, { op: 'buy', items, pickUp: 'Elm School' })) as BuyResponse;
    await saveSettings(page, { language });
    await page.reload();
    await goToScreen(page, 'Gate');
    await resize(app, page, 1_024, 600);
    const [verdict, row] = [page.getByTestId('verdict'), page.getByTestId('gate-group')];

    expect((await page.locator('.gate-form').boundingBox())!.height).toBe(TARGET_SIZE_PX);
    await tapButtons(page, gate.byNumberOrName, ...formatId(sale));
    await expect(row).toContainText(`Elm School · ${common.tickets(30)}`);
    await auditScreen(page, 'group-by-number');
    await tapButtons(row, gate.group.part);
    await tapButtons(page.getByRole('dialog'), '1', '0');
    await auditScreen(page, 'group-count');
    await tapButtons(page.getByRole('dialog'), gate.modes.in);
    await expect(verdict).toContainText(`${gate.group.done.in(10)}${gate.checkId('8 × Youth (12 and under)')}`);
    await auditScreen(page, 'group-verdict');
    expect((await call(page, 'sale', sale))!.pickedUp).toMatchObject({ by: 'check-in' });

    await tapButtons(page, gate.byNumberOrName);
    await tapButtons(keyboard(page, language), ...'elm');
    await expect(row).toContainText(gate.group.left(20));
    await scanBarcode(page, 'Elm School');
    await expect(verdict).toContainText(gate.refusals.bad_code);
    await expect(page.locator('.gate')).not.toContainText(/Elm School · 30/);
    await expect(page.getByRole('textbox')).toHaveValue('');
    await tapButtons(page, gate.byNumberOrName);
    await tapButtons(keyboard(page, language), ...'elm');
    await expect(row.getByRole('button', { name: gate.group.all(20) })).toBeInViewport({ ratio: 1 });
    await tapButtons(row, gate.group.all(20));
    await expect(page.getByTestId('gate-events')).toContainText(gate.inside('30'));
    await expect(keyboard(page, language)).toBeHidden();
    await tapButtons(page, new RegExp(`^${gate.group.undo(20)}`));
    await tapButtons(page.getByRole('dialog'), gate.group.undo(20));
    await expect(verdict).toContainText(gate.group.done.undo(20));
    await expect(page.getByTestId('gate-events')).toContainText(gate.inside('10'));
  });
