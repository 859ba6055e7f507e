import { sample } from '../shared/testing/depth';
import { expect, test } from './harness/cluster';
import { button, goToScreen, setUpManager, signIn } from './helpers/clerk';
import { enterAsStolen, flowDialog, retireKiosk, tapInFlow } from './helpers/flows';
import { expectCleanLayout } from './helpers/looks';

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
    await goToScreen(removed, 'Kiosks');
    await expect(removed.locator('.page > .dialog-warning')).toContainText(`Kiosk 3 ${why}`);
    await expect(removed.locator('.page-actions').getByRole('button')).toHaveText(['Ready for tonight?', 'Backups', 'Start over']);
    await expect(removed.getByTestId('kiosk-3').locator('.chip')).toHaveText(chip);
    await expect(removed.getByTestId('kiosk-3')).not.toContainText('In sync');
    await expect(removed.locator('.page .list').getByRole('button')).toHaveCount(1);
    await expectCleanLayout(removed, how);
    await button(removed, 'More for kiosk 3').click();
    await expect(flowDialog(removed)).toBeVisible();
    await expect(flowDialog(removed)).not.toContainText(/Retire|Replace/);
    const response = await cluster.ask(3, { op: 'recover', site: 'e2e', nothingSince: true });
    expect(response).toMatchObject({ said: { code: 'recover_removed' } });
  });
