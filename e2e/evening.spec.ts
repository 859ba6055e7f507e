import { writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { Cluster, expect, result, sell, test } from './harness/cluster';
import { go, resize } from './helpers/clerk';

const HOUR_MS = 60 * 60 * 1_000;

/** An event that begins this many hours from now. */
function match(id: string, name: string, hours: number) {
  const starts = `${new Date(Date.now() + hours * HOUR_MS).toISOString().slice(0, 19)}Z`;
  return { id, name, starts, capacity: 100, categories: [{ id: 'adult', name: 'Adult', price: 1_500 }] };
}

test('the next event is sold first, and a past one only after a manager has reopened it', async ({ browserName: _ }, info) => {
  const file = path.join(os.tmpdir(), `qk-evening-${process.pid}.json`);
  const events = [match('november', 'Last match', -7 * 24), match('next', 'Next match', 50), match('tonight', 'Match of tonight', -0.5)];
  const site = { site: 'evening', uid: 'evening00', currency: 'USD', timeZone: 'America/Los_Angeles', place: 'Stadium', members: [1] };
  const kiosks = [{ id: 1, name: 'One', host: '127.0.0.1', port: 7401 }];
  await writeFile(file, JSON.stringify({ ...site, kiosks, events }));
  const cluster = await Cluster.make(['--from', file], 1, 1);
  try {
    const { page, app } = await cluster.open(1);
    await cluster.selling(1);
    await expect(page.locator('.event .event-name')).toHaveText(['Match of tonight', 'Next match']);
    await expect(page.locator('.event').first()).toHaveAttribute('aria-pressed', 'true');
    await page.screenshot({ path: info.outputPath('sell.png') });
    await sell(page, 2);
    await page.getByRole('button', { name: 'Later' }).click();
    await expect(result(page)).toContainText('Match of tonight');
    await go(page, 'Events');
    await page.screenshot({ path: info.outputPath('events.png') });
    await expect(page.getByTestId('event-november')).toBeHidden();
    await page.getByText('Past events (1)').click();
    await page.getByRole('button', { name: 'Edit Last match' }).click();
    await page.screenshot({ path: info.outputPath('dialog.png') });
    await resize(app, page, 1024, 600);
    await page.screenshot({ path: info.outputPath('dialog-small.png') });
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel', exact: true }).click();
    await page.getByRole('button', { name: 'Open Last match' }).click();
    await expect(page.getByTestId('toast')).toContainText('on sale');
    await go(page, 'Sell');
    await expect(page.locator('.event .event-name')).toHaveText(['Match of tonight', 'Next match', 'Last match']);
  } finally {
    await cluster.remove();
  }
});
