import { DEPTH } from '../shared/testing/depth';
import { buildShownWorkbook, numberCell } from '../shared/testing/workbook';
import { expect, test } from './harness/cluster';
import { executeOk, saveSettings } from './helpers/api';
import { goToScreen, openSoloKiosk, press, resize, setUpManager, signIn, signOut } from './helpers/clerk';
import { auditScreen } from './helpers/looks';

const HEADER = ['Player', 'Guest', 'Tickets', 'Status'];
const toRow = (host: string, guest: string, n: number, status = 'Confirmed') => [host, guest, numberCell(String(n)), status];

test("a pass list from a workbook waits at will-call after one manager's PIN", async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await resize(app, page, 1_024, 600);
  await setUpManager(page, 'Maria', '4711');
  const categories = ['Player guest', 'Visiting team'].map((name, index) => ({ id: `comp${index}`, name, price: 0, comp: true }));
  await executeOk(page, { op: 'event', action: { kind: 'create', event: { id: 'derby', name: 'Derby', capacity: 9, categories } } });
  await executeOk(page, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: '2580', permissions: ['sell', 'events'] } });
  await signOut(page, 'Maria');
  await signIn(page, 'Ann', '2580');
  await goToScreen(page, 'Will-call');
  const dialog = page.getByRole('dialog').last();
  const choose = async (button: string, ...rows: ReturnType<typeof toRow>[]) => {
    await press(page, button);
    const buffer = Buffer.from(buildShownWorkbook({ hiddenRows: [2] }, [HEADER, toRow('', 'Cedar Youth Club', 12), ...rows]));
    await dialog.locator('input[type=file]').setInputFiles({ name: 'Team.xlsx', mimeType: 'application/octet-stream', buffer });
    await dialog.getByRole('combobox').first().selectOption('derby');
  };
  const approve = async () => {
    await dialog.getByLabel('PIN').fill('4711');
    await auditScreen(page, 'pass-list-approval');
    await dialog.locator('.button-primary').click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };

  const rosa = toRow('Mateo Delgado', 'Rosa Villanueva-Ortega', 2);
  await choose('Pass list', rosa, toRow('', 'Sam Lee', 3), toRow('Lukas Weiß', 'Jürgen Weiß', 1), toRow('', 'Pia Stroud', 2, 'Declined'));
  await auditScreen(page, 'pass-list-columns');
  await press(dialog, 'Continue');
  await auditScreen(page, 'pass-list-values');
  await press(dialog, 'Continue');
  await expect(dialog).toContainText('Row 2 (S1): Cedar Youth Club');
  await auditScreen(page, 'pass-list-new');
  await press(dialog, 'Add 6 comps');
  await approve();
  await expect(page.locator('.page .list-row')).toHaveText([/Jürgen Weiß/, /Rosa Villanueva-Ortega/, /Sam Lee/]);

  // PassListDialog.test.tsx has the next version of a list. The nightly run also checks its layout, in German.
  if (DEPTH !== 'nightly') return;
  await saveSettings(page, { language: 'de' });
  await page.reload();
  await goToScreen(page, 'Will-call');
  await choose('Ehrenkartenliste', rosa, toRow('', 'Lee, Sam', 1), toRow('Lukas Weiß', 'Grete Weiß', 4));
  await auditScreen(page, 'pass-list-columns-de');
  await press(dialog, 'Weiter');
  await auditScreen(page, 'pass-list-values-de');
  await press(dialog, 'Weiter', /^Jürgen Weiß/);
  await auditScreen(page, 'pass-list-again-de');
  await press(dialog, '4 Ehrenkarten anlegen · 1 erstatten');
  await approve();
  await expect(page.locator('.page .list-row')).toHaveText([/Grete Weiß/, /Rosa Villanueva-Ortega/, /Sam Lee.*3 Tickets/]);
});
