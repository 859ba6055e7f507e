import { readdir } from 'node:fs/promises';
import path from 'node:path';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { expect, test } from './harness/cluster';
import { call, saveSettings } from './helpers/api';
import { goToScreen, press, putInCart, resultPanel } from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { readText, whyNoPdfTools } from './helpers/paper';

const SMALL_SCREEN = { width: 1024, height: 600 };

test('a sale is picked up at another window, and two windows that hand one over at once print one original', async ({ cluster }) => {
  test.skip(whyNoPdfTools() !== null, whyNoPdfTools() ?? '');
  await cluster.openSite(1, 2);
  const [seller, other] = [cluster.page(1), cluster.page(2)];
  for (const page of [seller, other]) await page.setViewportSize(SMALL_SCREEN);
  const listPdfs = async (kiosk: number) => {
    const folder = path.join(cluster.dataFolder(kiosk), 'tickets');
    return (await readdir(folder).catch(() => [])).filter((name) => name.endsWith('.pdf')).map((name) => path.join(folder, name));
  };

  await putInCart(seller, 2);
  await press(seller, 'Keep for pick-up');
  await seller.getByLabel('Pick-up name').fill('Zoë Müller');
  await press(seller, 'Keep');
  await auditScreen(seller, 'cart-for-pick-up');
  await seller.locator('.sell-button').click();
  await expect(resultPanel(seller)).toContainText('For pick-up: Zoë Müller');

  expect(await call(seller, 'openSales')).toMatchObject({ unprinted: [] });

  for (const page of [seller, other]) {
    await goToScreen(page, 'Will-call');
    await page.getByLabel('Search by name').fill('mueller zoe');
    await press(page, 'Hand over to Zoë Müller');
  }
  await press(other, 'Print');
  await expect(other.getByTestId('print-job')).toContainText('Saved as');
  await expect(seller.getByRole('dialog').getByRole('alert')).toContainText(/Picked up at .*2.*A copy needs Reprint/);
  await auditScreen(seller, 'too-late');
  await press(seller, 'Later');
  await press(other, 'Done');
  expect(await listPdfs(1)).toEqual([]);

  const { sale } = await cluster.askUntilOk<BuyResponse>(3, { op: 'buy', items: [{ n: 3 }], pickUp: 'Elm School', id: 'elm' });
  await cluster.waitForConvergence([1, 2, 3]);
  const responses = await Promise.all([1, 2].map((kiosk) => cluster.ask(kiosk, { op: 'pick-up', sale })));
  expect(responses.map((response) => response.ok || response.reason).sort()).toEqual(['printed', true]);
  const listAllPdfs = async () => [...(await listPdfs(1)), ...(await listPdfs(2))];
  await expect.poll(listAllPdfs).toHaveLength(2);
  for (const pdf of await listAllPdfs()) expect(await readText(pdf)).not.toContain('COPY');

  await test.step('one ticket of three is handed over here, and the rest there', async () => {
    await cluster.askUntilOk(3, { op: 'buy', items: [{ n: 3 }], pickUp: 'Yun Park', id: 'park' });
    for (const page of [seller, other]) await page.getByLabel('Search by name').fill('park');
    await press(seller, 'Hand over to Yun Park');
    for (const index of [0, 2]) await seller.getByRole('dialog').locator('.preview').nth(index).click();
    await press(seller.getByRole('dialog'), /^Print/, 'Done');
    await expect(other.locator('.pick-up')).toContainText('1 of 3 picked up');
    await auditScreen(other, 'picked-up-in-part');
    await press(other, 'Hand over to Yun Park');
    await auditScreen(other, 'hand-over-the-rest');
    await press(other.getByRole('dialog'), /^Print/, 'Done');
    await expect.poll(listAllPdfs).toHaveLength(4);
    for (const pdf of await listAllPdfs()) expect(await readText(pdf)).not.toContain('COPY');
    await expect(seller.locator('.pick-up')).toHaveText(/^Yun ParkPicked up at .*3 tickets$/);
  });

  await test.step('a card sale may not be paid until its seller has tapped Approved', async () => {
    await call(seller, 'execute', { op: 'buy', items: [{ n: 1 }], payment: { kind: 'card' }, pickUp: 'Xu', id: 'card' });
    await other.getByLabel('Search by name').fill('xu');
    await press(other, 'Hand over to Xu');
    const warning = other.getByRole('dialog').getByText('Check the card terminal of kiosk 1');
    await expect(warning).toBeVisible();
    await press(seller, 'Approved');
    await expect(warning).toBeHidden();
    await press(other.getByRole('dialog'), 'Print', 'Done');
  });

  await cluster.askUntilOk(3, { op: 'buy', items: [{ n: 30 }], pickUp: 'Grundschule am Ulmenweg, Klasse 4b', id: 'class' });
  await saveSettings(other, { language: 'de' });
  await other.reload();
  await goToScreen(other, 'Will-call');
  await expect(other.locator('.pick-up')).toHaveText([
    /^Grundschule.*Aushändigen/,
    /^Elm School.*Abgeholt/,
    /^Xu.*Abgeholt/,
    /^Yun Park.*Abgeholt/,
    /^Zoë Müller.*Abgeholt/,
  ]);
  await auditScreen(other, 'will-call');
});
