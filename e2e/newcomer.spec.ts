import { cp } from 'node:fs/promises';
import path from 'node:path';
import { freePorts } from '../scripts/ports.mjs';
import { expect, sellAndDismiss, test } from './harness/cluster';
import { runProgram } from './harness/process';
import { go } from './helpers/clerk';

test.use({ site: ['--event', 'match=100:1200'] });

const SLOW_MS = 40_000;
const NEWCOMER = 6;

test('an unknown kiosk connects to the others, is listed by its name, and can be added with one click', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await go(page, 'Kiosks');
  const newcomerCard = page.getByTestId(`kiosk-${NEWCOMER}`);
  await expect(page.getByTestId('kiosk-1')).toBeVisible();
  await expect(newcomerCard).toBeHidden();
  // Another machine, with a newer site file than the others.
  const folder = path.join(cluster.folder, 'newcomer');
  await cp(cluster.siteFolder, folder, { recursive: true });
  const [port] = await freePorts(1);
  await runProgram('site', 'add', folder, '--kiosk', String(NEWCOMER), '--port', String(port));
  await cluster.start(NEWCOMER, { args: ['--site', path.join(folder, 'site.json')] });
  await expect(newcomerCard).toContainText(`127.0.0.1:${port}`, { timeout: SLOW_MS });
  await newcomerCard.getByRole('button', { name: `Add kiosk ${NEWCOMER}` }).click();
  await expect(page.getByTestId('change-result')).toHaveAttribute('data-state', 'done', { timeout: SLOW_MS });
  await expect(newcomerCard).toHaveAttribute('data-standing', 'member');
  await expect(page.getByRole('region', { name: 'Membership changes' }).getByRole('listitem').first()).toContainText(
    `Add kiosk ${NEWCOMER}Members 1 2 3 ${NEWCOMER}`,
  );
  await go(page, 'Sell');
  expect(await sellAndDismiss(page, 1)).toBe('Ticket 1');
});
