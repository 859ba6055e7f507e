import { execFileSync } from 'node:child_process';
import { open, rename } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { LiveSite } from '../../e2e/harness/liveSite';

it.skipIf(process.platform === 'win32')('a kiosk sells while a read of its site file hangs', async () => {
  const site = await LiveSite.create({ kiosks: 1 });
  await site.start(1);
  await site.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'before' });
  execFileSync('mkfifo', [`${site.siteFile}.pipe`]);
  await rename(`${site.siteFile}.pipe`, site.siteFile);
  // Opening the FIFO for writing resolves once the kiosk has opened it for reading.
  const pipe = await open(site.siteFile, 'w');
  onTestFinished(() => pipe.close());
  expect(await site.ask(1, { op: 'buy', items: [{ n: 1 }], id: 'during' })).toMatchObject({ tickets: [2] });
  // add_kiosk also reads the site file. If each of these requests started its own read, they would block all four of Node's I/O threads.
  const responses = await Promise.all([6, 7, 8, 9].map((kiosk) => site.ask(1, { op: 'add_kiosk', kiosk })));
  for (const response of responses) expect(response).toMatchObject({ reason: 'unknown_kiosk' });
  expect(await site.ask(1, { op: 'buy', items: [{ n: 1 }], id: 'after' })).toMatchObject({ tickets: [3] });
});
