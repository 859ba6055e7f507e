import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from './harness/cluster';
import { goToScreen, openKioskWithShift, press, printDialog, resize, sell } from './helpers/clerk';
import { enterManagerPin, finishFlow, flowDialog, tapInFlow } from './helpers/flows';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { readText, whyNoPdfTools } from './helpers/paper';

const LINE = 'No refunds after kick-off. Brought to you by Müller & <Sons>, who wish the Gauchos a fine evening at Harder Stadium.';

test("a manager sets the site's own line, and the next ticket has it", async ({ soloSite }) => {
  const skipReason = whyNoPdfTools();
  test.skip(skipReason !== null, skipReason ?? '');
  const { app, page } = await openKioskWithShift(soloSite);
  await resize(app, page, 1024, 600);
  await goToScreen(page, 'Kiosks');
  await press(page, 'Edit: Name, time zone, region');
  await enterManagerPin(page, '4711');
  await flowDialog(page).getByLabel('Line on every ticket').fill(LINE);
  await expectCleanLayout(page, 'ticket line');
  await auditScreen(page, 'ticket line');
  await tapInFlow(page, 'Save');
  await finishFlow(page, 'Saved for all kiosks');

  await goToScreen(page, 'Sell');
  await sell(page, 1, 'match');
  await press(printDialog(page), 'Print');
  await expect(printDialog(page).getByTestId('print-job')).toContainText('Saved as');
  const folder = path.join(soloSite.dataFolder(1), 'tickets');
  const [file = ''] = await readdir(folder);
  expect((await readText(path.join(folder, file))).replace(/\s+/g, ' ')).toContain(LINE);
});
