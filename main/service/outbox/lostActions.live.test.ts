import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Counter } from '../../../e2e/cards/counter';
import { LiveSite } from '../../../e2e/harness/liveSite';

it.each<[string, (counter: Counter, site: LiveSite) => Promise<unknown>]>([
  ['in the window', (counter) => counter.call('log', { from: 1, limit: 10 })],
  ['with show', (_, site) => site.runTextCommand(1, 'show')],
])('the warning about lost actions ends when the log is read %s', async (_how, readLog) => {
  const site = await LiveSite.create({ kiosks: 1 });
  await mkdir(site.dataFolder(1));
  await writeFile(path.join(site.dataFolder(1), 'actions.json'), '[{');
  const counter = new Counter(site, 1);
  onTestFinished(() => counter.kill());
  await counter.start();
  await site.sellWithRetry(1);
  // The page asks this by itself.
  await counter.call('freshness');
  await site.expectStatus(1, { warnings: [expect.stringContaining('open actions was lost')] });
  await readLog(counter, site);
  await site.expectStatus(1, { warnings: [] });
});
