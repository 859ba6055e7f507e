import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { DAY_MS } from '../shared/constants';
import { buildWorkbook } from '../shared/testing/workbook';
import { expect, SEASON_ARGS, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { call, execute, executeOk } from './helpers/api';
import { button, goToScreen, openMessages, openSoloKiosk, press, resize, scanBarcode } from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { pressInRow } from './helpers/manage';

test.use({ site: SEASON_ARGS });

test('a manager imports a guest list, imports it again, and erases it when reminded', async ({ soloSite }) => {
  const { app, page } = await openSoloKiosk(soloSite);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await resize(app, page, 1_024, 600);
  const dialog = page.getByRole('dialog');
  const card = page.getByTestId('guest-list');
  const checkLayout = async (name: string) => {
    await auditScreen(page, name);
    await resize(app, page, 560, 860);
    await expectCleanLayout(page, `${name}, upright`);
    await resize(app, page, 1_024, 600);
  };
  const downloads = path.join(soloSite.folder, 'Downloads');
  await mkdir(downloads);
  await runInKioskThread(app, (home) => Object.assign(process.getBuiltinModule('node:os'), { homedir: () => home }), soloSite.folder);
  const codes = Array.from({ length: 3_000 }, (_, index) => `A-${1_000_000 + index}`);
  // The sheet is so large that the library would unpack it in a worker of its own, which the page may not start.
  const rows = codes.map((code, index) => [`Lopez ${'ñ'.repeat(50)}`, index < 30 ? 'ACTIVE' : 'CANCELLED', code]);
  await writeFile(path.join(downloads, 'Presale.xlsx'), buildWorkbook([['Last Name', 'Status', 'Public ID'], ...rows]));
  const toRows = (some: string[]) =>
    some.map((code) => [code.replace('A-', 'B'), code, code === codes[9] ? 'Chargeback' : 'Valid', 'North']);
  const header = ['Seat', 'Ticket', 'Status', 'Stand'];
  const later = buildWorkbook(
    [['Derby'], header, ...toRows(codes.slice(9, 30)), ['', 'Total']],
    [header, ...toRows(['A-NEW1234'])],
    [['Notes']],
  );
  await writeFile(path.join(downloads, 'later.xlsx'), later);
  const columns = ['Major', 'College', 'Level', 'Hall', 'Advisor', 'Section', 'Campus', 'Sport'];
  const netIds = [...Array.from({ length: 20 }, (_, n) => `ab${100 + n}`), 'alopezruiz', 'ab100', 'ab101'];
  const roster = netIds.map((id, n) => [
    ...[
      id,
      `Ana${n}`,
      n % 2 ? '' : `Maria${n}`,
      `Lopez${n}`,
      'Fall 2027',
      n === 22 ? 'withdrawn' : 'enrolled',
      n === 5 ? '2027-01-05' : '',
    ],
    ...columns.map((column) => `${column} ${n % 3}`),
  ]);
  const rosterHeader = ['NetID', 'First Name', 'Middle Name', 'Last Name', 'Term', 'Status', 'Left on', ...columns];
  await writeFile(path.join(downloads, 'roster.csv'), [rosterHeader, ...roster, ['Total']].join('\n'));
  await writeFile(path.join(downloads, 'ruined.csv'), 'Barcode #\n7.52327E+20\n');
  const { id: event, capacity } = (await call(page, 'view')).events[0]!;
  // While a game's doors are open, a list whose guests have come in can't be erased.
  await executeOk(page, { op: 'event', action: { kind: 'change', event, starts: new Date(Date.now() + DAY_MS).toISOString() } });
  const countLeft = async () => (await call(page, 'view')).events[0]!.remaining;
  await executeOk(page, {
    op: 'list',
    action: { kind: 'import', name: 'Staff', events: [event], codes: [...codes.slice(28, 30), 'S-100'] },
  });

  await goToScreen(page, 'Events');
  await press(page, 'Guest lists', 'New guest list', /^ruined\.csv/);
  await expect(dialog.getByRole('alert')).toContainText('A spreadsheet has rounded the codes, as in row 2');
  await expect(button(dialog, 'Continue')).toBeDisabled();
  await press(page, 'Cancel', 'New guest list', /^roster\.csv/, 'NetID');
  await dialog.getByLabel('alopezruiz').check();
  await dialog.getByLabel('Leave out this row').check();
  await expect(dialog).toContainText('2 codes are in several rows');
  await expect(button(dialog, 'Continue')).toBeDisabled();
  await dialog.getByLabel('Each code admits once').check();
  await checkLayout('roster-table');
  await press(dialog, 'Continue');
  await dialog.getByRole('checkbox').first().check();
  await press(dialog, 'Continue', 'Continue');
  await expect(dialog.getByRole('alert')).toBeInViewport();
  await expect(dialog.getByLabel('No, every value')).toBeInViewport();
  await expect(dialog.locator('summary')).toContainText(/different\s*Middle Name · Term$/);
  await checkLayout('roster-filters');
  await dialog.getByLabel('No, every value').check();
  await press(dialog, 'Continue');
  await expect(dialog).toContainText(/ab101: row 3 would admit, but in row 24, Status is withdrawn.*Codes on the list20/);
  await scanBarcode(page, 'ab101');
  await expect(dialog.getByRole('status')).toContainText('because its Status is withdrawn');
  await checkLayout('roster-difference');
  await press(page, 'Cancel', 'New guest list', /^Presale\.xlsx/);
  await expect(dialog.getByRole('status')).toHaveText('Export of Hi.Events · 3,000 rowsThe codes are in the column Public ID.');
  await press(dialog, 'Continue');
  await dialog.getByRole('checkbox').first().check();
  await dialog.getByText('Takes places').click();
  await dialog.getByLabel('Name', { exact: true }).fill('staff');
  await press(dialog, 'Continue');
  await expect(dialog.getByRole('alert')).toContainText('There is a list Staff already');
  await expect(dialog.getByRole('checkbox').first()).toBeInViewport();
  await checkLayout('list-settings');
  await dialog.getByLabel('Name', { exact: true }).fill('Presale');
  await press(dialog, 'Continue');
  await expect(dialog.getByRole('status')).toHaveText('Rows that admit: 30 of 3,000');
  await press(dialog, 'Continue');
  await expect(dialog).toContainText(/Staff has 2 of these codes too.*A-1000000.*Codes on the list30Left out: Status is CANCELLED2,970/);
  await button(dialog, 'Import').dblclick();
  await expect(page.getByTestId('toast')).toHaveText('Presale was imported: 30 codes.');
  expect(await countLeft()).toBe(capacity - 30);
  await executeOk(page, { op: 'admit', code: codes[0]!, gate: event });

  await press(page, 'New guest list', /^Presale\.xlsx/, 'Continue');
  await dialog.getByRole('checkbox').first().check();
  await dialog.getByLabel('Name', { exact: true }).fill('Friday');
  await press(dialog, 'Continue', 'Continue');
  await expect(dialog).toContainText('Is this a newer file of Presale?');
  await checkLayout('list-newer');
  await press(dialog, 'Import again', 'Continue', 'Continue');
  await expect(dialog).toContainText(/Import Presale\?.*Codes on the list30Added0Removed0/);
  await press(dialog, 'Cancel');

  await pressInRow(page, 'Presale', 'Import again: Presale', /^later\.xlsx/);
  await dialog.getByLabel('S1', { exact: true }).check();
  await expect(button(dialog, 'Continue')).toBeDisabled();
  await press(dialog, 'Seat', 'Continue', 'Continue');
  await dialog.getByLabel('No, every value').check();
  await press(dialog, 'Continue');
  await expect(dialog.getByRole('alert')).toContainText('This file has none of the codes of Presale');
  await press(dialog, 'Back', 'Back', 'Ticket');
  await dialog.getByLabel('S2', { exact: true }).check();
  await expect(dialog).toContainText('Row 24 (S1): Total');
  await expect(button(dialog, 'Continue')).toBeDisabled();
  await checkLayout('list-table');
  await dialog.getByLabel('Leave out this row').check();
  await press(dialog, 'Continue', 'Continue', 'Continue');
  await expect(dialog.getByRole('alert')).toContainText('Tick this answer');
  await expect(dialog.getByLabel('Chargeback (1)')).not.toBeChecked();
  await dialog.getByLabel('No, every value').check();
  await checkLayout('list-filters');
  await press(dialog, 'Continue');
  await expect(dialog.getByRole('status')).toContainText('Scan one real ticket');
  for (const [code, outcome] of [
    [codes[9]!, 'because its Status is Chargeback'],
    ['B1000010', 'it is in the column Seat'],
    [codes[0]!, 'it is not in the rows'],
    ['A-NEW1234', 'This one would admit'],
  ] as const) {
    await scanBarcode(page, code);
    await expect(dialog.getByRole('status')).toContainText(outcome);
  }
  await expect(dialog).toContainText(
    /This removes a large part.*Codes on the list21Added1Removed10.*Left out: sheet S31Removed, but already used: 1\./,
  );
  await checkLayout('list-difference');
  expect(await countLeft()).toBe(capacity - 30);
  await press(dialog, 'Remove 10 and import');
  await expect(card.first()).toContainText('21 codes');
  expect(await execute(page, { op: 'admit', code: codes[1]!, gate: event })).toMatchObject({ reason: 'unlisted' });
  await page.reload();
  await goToScreen(page, 'Events');
  await press(page, 'Guest lists');
  await pressInRow(page, 'Presale', 'Import again: Presale', /^later\.xlsx/);
  await dialog.getByLabel('Leave out this row').check();
  await press(dialog, 'Continue', 'Continue', 'Continue');
  await expect(dialog).toContainText('Codes on the list21Added0Removed0');
  await press(dialog, 'Cancel');
  await press(page.getByRole('main'), 'Events');
  await expect(page.getByTestId(`event-${event}`)).toContainText('22 for lists');

  await press(page, 'Guest lists');
  await pressInRow(page, 'Presale', 'Teach a card: Presale');
  await expect(dialog.getByRole('heading').first()).toContainText('Presale');
  await page.keyboard.press('Escape');
  await press(page, 'Erase Presale');
  await expect(dialog).toContainText('the places of unused codes go back on sale');
  await checkLayout('list-erase');
  await press(dialog, 'Erase');
  await expect(card).toHaveCount(1);
  await expect.poll(() => page.evaluate(() => localStorage.length)).toBe(0);
  expect(await countLeft()).toBe(capacity - 1);

  await goToScreen(page, 'Sell');
  await expect(page.getByTestId('erase-list')).toBeHidden();
  await executeOk(page, { op: 'event', action: { kind: 'change', event, starts: '2020-11-28T19:00:00-08:00' } });
  await press(await openMessages(page), 'Guest lists');
  await expect(card).toContainText('Its last event was over 30 days ago');
  await checkLayout('lists');
  await press(page, 'Erase Staff', 'Erase');
  await expect(page.getByText('No guest lists')).toBeVisible();
  await expect(page.getByTestId('erase-list')).toBeHidden();
});
