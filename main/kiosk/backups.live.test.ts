import { mkdir, readdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { LiveSite } from '../../e2e/harness/liveSite';
import { unwrap } from '../cli/command';
import { BACKUPS_FOLDER } from '../operator/exportFile';
import { inspectBackup, restoreAsNewSite } from '../operator/newSite';
import { joinSite } from '../pairing/joiner';
import { writeKioskFiles } from '../site/create';
import { readKeys } from '../site/keyFiles';

it('a site is restored from its automatic backup on a new machine, which another one then joins', async () => {
  const site = await LiveSite.create({ events: ['match=100:1200'] });
  await site.startAll([1, 2, 3]);
  await site.sellWithRetry(1, 'before', 2);
  const stick = path.join(site.folder, 'stick');
  await mkdir(stick);
  expect(await site.ask(1, { op: 'backups', target: stick })).toMatchObject({ ok: true, isRunning: true });
  await expect.poll(() => site.ask(1, { op: 'backups' })).toMatchObject({ lastGoodAt: expect.any(Number), error: null });
  await site.killKiosks([1, 2, 3]);

  const [name] = await readdir(path.join(stick, BACKUPS_FOLDER));
  const { backupCode } = unwrap(readKeys(site.siteFolder, 1));
  const backup = unwrap(await inspectBackup(path.join(stick, BACKUPS_FOLDER, name!), backupCode));
  const { host, port } = (await site.readSite()).kiosks[0]!;
  // The site file has pinned kiosks 1 to 5, so 6 is the next unused number.
  const restored = unwrap(await restoreAsNewSite(backup, { self: { host, port }, soldUpTo: new Map(), data: site.dataFolder(6) }));
  await writeKioskFiles(site.siteFolder, restored);
  await site.start(6);
  expect(await site.sellWithRetry(6, 'after')).toEqual([100]);

  const { code } = await site.runJsonCommand(6, 'invite');
  const joined = unwrap(await joinSite({ code: String(code), address: `${host}:${port}`, name: null, expectedSite: null }));
  await writeKioskFiles(site.siteFolder, joined);
  await site.start(joined.kiosk);
  await site.expectStatus(6, { members: [6, 7] });
  expect(await site.sellWithRetry(7, 'joined')).toEqual([99]);
  expect(await site.firstEvent(7)).toMatchObject({ sold: 4 });
});
