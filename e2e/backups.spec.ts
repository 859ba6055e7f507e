import { mkdir, readdir, rename } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from './harness/cluster';
import { executeOk } from './helpers/api';
import { openKioskWithShift, press, resize } from './helpers/clerk';
import { confirmSheetKept, enterManagerPin } from './helpers/flows';
import { auditScreen } from './helpers/looks';

test('a manager chooses a place once, and a closed shift is backed up there', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  const stick = path.join(soloSite.folder, 'stick');
  const dialog = page.getByRole('dialog');
  await resize(app, page, 1024, 720);
  await expect(page.getByTestId('backup')).toContainText('No backup');
  await page.locator('.notices-open').click();
  await press(page, 'Backups');
  await expect(dialog).toContainText('makes no backups yet');
  await auditScreen(page, 'backups-none');
  await press(dialog, 'Choose a place');
  await enterManagerPin(page, '4711');
  await expect(page.getByTestId('sheet-backupCode')).toHaveText(/^(\w{5}-){3}\w{5}$/);
  await expect(dialog).toContainText('Copy the sheet by hand');
  await expect(dialog.getByRole('button', { name: 'Print the sheet' })).toBeHidden();
  await confirmSheetKept(page);
  await expect(dialog).toContainText('stick');
  await auditScreen(page, 'backups-drives');
  await press(dialog, 'Use a folder');
  await dialog.getByRole('textbox').fill(stick);
  await press(dialog, 'Save');
  await expect(dialog).toContainText('There is no folder or drive');
  await auditScreen(page, 'backups-folder');
  await mkdir(stick);
  await press(dialog, 'Save');
  await expect(dialog).toContainText('Last good backup');
  await expect(dialog).toContainText('on this kiosk’s own disk');
  await expect(page.getByTestId('backup')).toHaveCount(0);

  await executeOk(page, { op: 'shift', action: { kind: 'close', counted: 10_000 } });
  const isBackup = expect.stringMatching(/\.backup$/);
  await expect.poll(() => readdir(path.join(stick, 'quorum-kiosk-backups'))).toEqual([isBackup, isBackup]);

  await expect(dialog).not.toContainText('being made');
  await rename(stick, `${stick}-unplugged`);
  await press(dialog, 'Back up now');
  await expect(dialog).toContainText('plug the drive in');
  await expect(page.getByTestId('backup')).toContainText('The last backup failed');
  await auditScreen(page, 'backups-missing');
});
