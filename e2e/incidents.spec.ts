import { once } from 'node:events';
import tls from 'node:tls';
import { expect, NIGHTLY, test } from './harness/cluster';
import { call, saveSettings } from './helpers/api';
import { button, enterPin, goToScreen, press, resize, signIn, signOut } from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';

test('guessing at one kiosk is slowed down over a power cut, and a manager at another is told', NIGHTLY, async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1, 2);
  const addClerk = (target: string, name: string, pin: string, permissions: ('sell' | 'clerks' | 'kiosks')[]) =>
    cluster.askUntilOk(1, { op: 'clerk', action: { kind: 'add', target, name, pin, permissions } });
  await addClerk('mia', 'Mia', '4711', ['sell', 'clerks', 'kiosks']);
  await addClerk('tom', 'Tom', '1234', ['sell']);
  const shot = (name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) });

  await test.step('the guesser pulls the plug', async () => {
    const failure = () => cluster.page(2).getByTestId('sign-in-failure');
    for (const pin of ['1234', '0000', '1111', '1212']) {
      await signIn(cluster.page(2), 'Mia', pin);
      await expect(failure()).toContainText(pin === '1212' ? 'Try again in' : /wrong PIN/i);
    }
    await expect(failure()).toHaveText('You can try again now.');
    await cluster.restart(2);
    // The kiosk may not have saved that the wait is over. Either this attempt is refused unseen, or it is the fifth and starts a longer wait.
    await signIn(cluster.page(2), 'Mia', '7777');
    await expect(failure()).toContainText(/Try again in|try again now/);
  });

  await test.step('a stranger knocks', async () => {
    const { host, port } = (await cluster.readSite()).kiosks[2]!;
    await once(tls.connect({ host, port, rejectUnauthorized: false }).resume(), 'close').catch(() => undefined);
    await expect
      .poll(async () => (await cluster.status(1)).incidents?.map(({ at, kind }) => `${at} ${kind}`))
      .toEqual(['2 wrong-pin', '3 refused-link']);
  });

  const notice = page.getByTestId('incidents');
  await test.step('a clerk sees nothing', async () => {
    await signIn(page, 'Tom', '1234');
    await press(page, /^Tom, .*: shift/);
    await expect(page.getByRole('dialog')).not.toContainText('Incidents');
    await page.keyboard.press('Escape');
    await expect(notice).toHaveCount(0);
  });

  await test.step('a clerk changes their PIN, and finds the form closed afterwards', async () => {
    await press(page, /^Tom, .*: shift/, 'Change your PIN');
    for (const label of ['New PIN', 'Repeat the PIN']) await page.getByLabel(label).fill('2222');
    await press(page, 'Continue');
    await page.getByLabel('Current PIN').fill('1234');
    await page.keyboard.press('Enter');
    await expect(page.getByText('Tom has a new PIN, and was signed out.')).toBeVisible();
    await enterPin(page, 'Tom', '2222');
    await signOut(page, 'Tom');
  });

  await test.step('the manager is told, and marks it as seen for all kiosks', async () => {
    await press(page, 'Mia');
    await enterPin(page, 'Mia', '4711');
    await expect(notice).toContainText('2 new incidents');
    await shot('notice');
    await page.locator('.notices-open').click();
    await press(page, 'Show');
    await expect(page.getByTestId('incident')).toHaveText([
      /Wrong PIN for Mia.*Kiosk 2 · [45] times/,
      /Connection refused: 127\..*not a kiosk.*Kiosk 3 · once/,
    ]);
    await auditScreen(page, 'incidents');
    await press(page, 'Mark as seen', 'Close');
    await expect(notice).toHaveCount(0);
    await expect.poll(async () => (await cluster.status(2)).incidents?.map(({ unseen }) => unseen)).toEqual([0, 0]);
  });

  await test.step('a clerk with a trivial PIN becomes a manager only with a better one', async () => {
    await goToScreen(page, 'Clerks');
    await press(page, 'Edit Tom');
    await page.getByRole('checkbox', { name: 'Manage kiosks' }).check();
    await press(page, 'Save');
    await page.getByRole('dialog').last().getByLabel('PIN', { exact: true }).fill('4711');
    await press(page, 'Continue');
    await expect(page.getByRole('dialog', { name: 'Edit Tom' })).toContainText(/PIN of Tom is too easy to guess/);
    for (const label of ['New PIN', 'Repeat the PIN']) await page.getByLabel(label).fill('2580');
    await expect(page.getByRole('dialog')).toContainText('Choose digits without a pattern');
    await expect(button(page, 'Save')).toBeDisabled();
    await shot('trivial');
    // Tom could not acknowledge his new PIN, but it is not left over as a message.
    expect((await call(page, 'actions')).actions.filter(({ command }) => command.clerk === 'tom')).toEqual([]);
    await press(page, 'Cancel');
  });

  await cluster.kill(3);
  await saveSettings(page, { language: 'de', theme: 'dark' });
  await page.reload();
  await resize(app, page, 800, 600);
  await press(page, /^Mia, .*: Schicht/);
  await expect(button(page, 'Schließen')).toBeInViewport({ ratio: 1 });
  await press(page, /^Vorfälle/);
  await expect(page.getByRole('dialog')).toContainText(/Nicht verbunden.*Kiosk 3.*Falsche PIN für Mia/);
  await shot('german');
  await resize(app, page, 560, 860);
  await expectCleanLayout(page, 'narrow');
  await shot('narrow');
});
