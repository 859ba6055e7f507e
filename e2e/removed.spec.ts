import { sample } from '../shared/testing/depth';
import { expect, NIGHTLY, test } from './harness/cluster';
import { button, goToScreen, sellAndDismiss, setUpManager, signIn } from './helpers/clerk';
import { confirmRecovery, enterAsStolen, enterManagerPin, flowDialog, retireKiosk, tapInFlow } from './helpers/flows';
import { auditScreen, expectCleanLayout } from './helpers/looks';

const PIN = '4711';
const CASES = [
  { how: 'retired', chip: 'Removed', why: 'was retired', history: /^Retire kiosk 3Voters.*Maria/ },
  { how: 'stolen', chip: 'Stolen', why: 'was marked as stolen', history: /^Take the vote of kiosk 3 \(stolen\)Voters.*Maria/ },
] as const;

for (const { how, chip, why, history } of sample(CASES, { all: 2 }))
  test(`a kiosk that was ${how} while it was off says so, can change nothing, and leaves its incidents behind`, async ({ cluster }) => {
    const { page } = await cluster.openSite(1, 3);
    await setUpManager(page, 'Maria', PIN);
    for (const pin of ['1234', '0000', '1111']) {
      await signIn(cluster.page(3), 'Maria', pin);
      await expect(cluster.page(3).getByTestId('sign-in-failure')).toContainText(/wrong PIN/i);
    }
    await expect(page.getByTestId('incidents')).toContainText('Wrong PIN for Maria');
    await cluster.close(3);

    if (how === 'retired') await retireKiosk(page, 3, PIN, { isOff: true });
    else await enterAsStolen(page, 3, PIN).then(() => tapInFlow(page, 'Close'));
    const lastChange = page.getByRole('region', { name: 'History' }).getByRole('listitem').first();
    await expect(lastChange).toContainText(history);
    await expect(page.getByTestId('incidents')).toContainText('Wrong PIN for Maria');

    const { page: removed } = await cluster.open(3);
    await expect(removed.getByTestId('majority-bar')).toContainText('Removed');
    await signIn(removed, 'Maria', PIN);
    if (how === 'retired')
      await expect(removed.getByRole('alert')).toContainText(/This kiosk was removed from the site.*let it start over/);
    await expect(removed.locator('.sell-button')).toBeDisabled();
    await goToScreen(removed, 'Kiosks');
    await expect(removed.locator('.page > .dialog-warning')).toContainText(`Kiosk 3 ${why}`);
    await expect(removed.locator('.page-actions').getByRole('button')).toHaveText(['Ready for tonight?', 'Backups', 'Start over']);
    await expect(removed.getByTestId('kiosk-3').locator('.chip')).toHaveText(chip);
    await expect(removed.getByTestId('kiosk-3')).not.toContainText('In sync');
    await expect(removed.locator('.page .list').getByRole('button')).toHaveText(Array(5).fill(/More$/));
    await expectCleanLayout(removed, how);
    await button(removed, /^More for kiosk 3 /).click();
    await expect(flowDialog(removed)).toBeVisible();
    await expect(flowDialog(removed)).not.toContainText(/Retire|Replace/);
    const response = await cluster.ask(3, { op: 'recover', site: 'e2e', nothingSince: true });
    expect(response).toMatchObject({ said: { code: 'recover_removed' } });
  });

test('a kiosk that a thief has marked as stolen says how to keep its log, and a manager can do just that', NIGHTLY, async ({ cluster }) => {
  const { page: before } = await cluster.openSite(1);
  await setUpManager(before, 'Maria', PIN, 0);
  await cluster.close(1);
  await cluster.askUntilOk(3, { op: 'stolen', kiosks: [1], id: 'thief' });
  await cluster.waitForConvergence([2, 3]);
  await cluster.kill(3);

  const { page } = await cluster.open(1);
  await signIn(page, 'Maria', PIN);
  await goToScreen(page, 'Kiosks');
  await expect(page.locator('.page > .dialog-warning')).toContainText(/says kiosk 2.*mark the kiosks that say so as stolen, and recover/);
  await auditScreen(page, 'told that it is stolen');
  for (const kiosk of [2, 3]) {
    await enterAsStolen(page, kiosk, PIN);
    await expect(flowDialog(page)).toContainText('Before you connect anything');
    if (kiosk === 2) await auditScreen(page, 'locked out at this kiosk only');
    await tapInFlow(page, 'Close');
  }
  await page
    .locator('.page-actions')
    .getByRole('button', { name: /Recover/ })
    .click();
  await enterManagerPin(page, PIN);
  await confirmRecovery(page, [], {});
  await goToScreen(page, 'Sell');
  await sellAndDismiss(page, 1);
});
