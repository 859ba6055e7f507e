import { cp, mkdir, readdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { writeKioskFiles } from '../../main/io/site/create';
import { readKeys } from '../../main/io/site/keyFiles';
import { BACKUPS_FOLDER } from '../../main/maintenance/operator/backupFile';
import { inspectBackup, restoreAsNewSite } from '../../main/maintenance/operator/newSite';
import { joinSite } from '../../main/maintenance/pairing/joiner';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { findKey, listKiosksIn } from '../../shared/domain/site/keys';
import { DiskSite } from '../harness/diskSite';
import { LiveSite, valueOrSkip } from '../harness/liveSite';
import { Namespace } from '../harness/namespace';

it('a site is restored from its automatic backup on a new machine, which another one then joins', { timeout: 480_000 }, async () => {
  const site = await LiveSite.create({ members: 1, events: ['match=100:1200'] });
  await site.start(1);
  await site.sellWithRetry(1, 'before', 2);
  const stick = path.join(site.folder, 'stick');
  await mkdir(stick);
  expect(await site.ask(1, { op: 'backups', target: stick })).toMatchObject({ ok: true, isRunning: true });
  await expect.poll(() => site.ask(1, { op: 'backups' })).toMatchObject({ lastGoodAt: expect.any(Number), error: null });
  const readNewest = async () =>
    (await readdir(path.join(stick, BACKUPS_FOLDER)))
      .filter((file) => file.endsWith('.backup'))
      .sort()
      .at(-1)!;
  const first = await readNewest();
  await site.start(4);
  expect(await site.changeMembership(1, 'add', 4)).toMatchObject({ ok: true });
  await expect.poll(readNewest, { message: 'a backup follows a new member' }).not.toBe(first);
  await expect.poll(() => site.ask(1, { op: 'backups' })).toMatchObject({ isRunning: false, error: null });
  // At the end of the evening, the clerk closes the shift and exits at once. The last sale must still get into a backup.
  for (const line of ['shift open 0', 'buy 1', 'shift close 0', 'stop'])
    await expect.poll(() => site.runJsonCommand(1, line)).toMatchObject({ ok: true });
  await site.process(1).ended;
  const { backupCode } = unwrap(readKeys(site.siteFolder, 1));
  const inspectNewest = async () => unwrap(await inspectBackup(path.join(stick, BACKUPS_FOLDER, await readNewest()), backupCode));
  // A stop has a time limit, which a very busy machine can exceed. The kiosk must then say so, and make the backup after its next start.
  if (site.stderr(1).includes('the backup timed out') && (await inspectNewest()).summary.sales < 2) {
    const restarted = await site.start(1);
    expect(await restarted.waitForLine(/made and verified the backup|no backup was made/)).toContain('verified');
    await restarted.end();
  }
  const backup = await inspectNewest();
  expect(backup.summary.sales, site.stderr(1)).toBe(2);
  await site.kill(4);

  const { host, port } = (await site.readSite()).kiosks[0]!;
  // The site file has pinned kiosks 1 to 5, so 6 is the next unused number.
  const restored = unwrap(await restoreAsNewSite(backup, { self: { host, port }, unseen: new Map(), data: site.dataFolder(6) }));
  await writeKioskFiles(site.siteFolder, restored);
  await site.start(6);
  expect(await site.sellWithRetry(6, 'after')).toEqual([100]);

  const { code } = await site.runJsonCommand(6, 'invite');
  const joined = unwrap(await joinSite({ code: String(code), address: `${host}:${port}`, name: null, expectedSite: null }));
  await writeKioskFiles(site.siteFolder, joined);
  await site.start(joined.kiosk);
  await site.expectStatus(6, { members: [6, 7] });
  expect(await site.sellWithRetry(7, 'joined')).toEqual([99]);
  expect(await site.firstEvent(7)).toMatchObject({ sold: 5 });
});

it('a site that is restored twice from nothing but a data folder still knows all earlier keys', async () => {
  const site = await LiveSite.create({ kiosks: 2, members: 2 });
  await site.startAll([1, 2]);
  const { host, port } = (await site.readSite()).kiosks[0]!;
  const links = (await site.readSite()).kiosks.map(({ keys }) => keys!.link);
  const codes: string[] = [];
  for (const kiosk of [2, 3]) {
    const { sale, tickets } = await site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 1 }], id: `sale${kiosk}` });
    const ticket = { event: 'match', number: tickets[0]! };
    await site.askUntilOk(kiosk, { op: 'print', sale, tickets: [ticket] });
    codes.push(await encodeTicket(site, { ...ticket, sale, secret: await readSaleSecret(site, kiosk, `sale${kiosk}`) }, kiosk));
    await site.killKiosks(kiosk === 2 ? [2, 1] : [kiosk], 'SIGTERM');
    const copy = path.join(site.folder, `stick${kiosk}`, 'data');
    await cp(site.dataFolder(kiosk), copy, { recursive: true });
    const options = { self: { host, port }, unseen: new Map(), data: site.dataFolder(kiosk + 1) };
    const restored = unwrap(await restoreAsNewSite(unwrap(await inspectBackup(copy, null)), options));
    expect(listKiosksIn(restored.keyring.keys, 'left_behind').map((id) => findKey(restored.keyring.keys, id)!.enrolment.link)).toEqual(
      links,
    );
    links.push(restored.site.kiosks[0]!.keys!.link);
    await writeKioskFiles(site.siteFolder, restored);
    await site.start(restored.kiosk);
  }
  await site.sellWithRetry(4);
  for (const code of codes) expect(await site.ask(4, { op: 'admit', code, gate: 'match' })).toMatchObject({ ok: true });
});

it('a kiosk sells on while its backup drive hangs, fails or is full, and keeps the last good backup', async (context) => {
  const mounts = valueOrSkip(context, await Namespace.open());
  const site = await DiskSite.make(1, mounts);
  // The stick is the disk of a kiosk that does not exist.
  const stick = 9;
  valueOrSkip(context, await site.mount(stick, 'EIO'));
  const expectState = (state: object) => expect.poll(() => site.ask(1, { op: 'backups' })).toMatchObject(state);
  const chooseStick = async () => {
    await site.askUntilOk(1, { op: 'backups', target: site.dataFolder(stick) });
    await expectState({ isRunning: false, error: null });
  };
  await site.startSelling();

  // This stick has room for one page, which the first backup takes.
  const smallStick = path.join(site.folder, 'stick');
  await mounts.run('mkdir $1; mount -t tmpfs -o size=4k none $1', smallStick);
  for (const error of [null, { code: 'backup_target_full' }]) {
    await site.askUntilOk(1, { op: 'backups', target: smallStick });
    await expectState({ isRunning: false, error });
    await site.sell(1, 1);
  }
  expect(await readdir(mounts.toHostPath(path.join(smallStick, BACKUPS_FOLDER)))).toEqual([expect.stringMatching(/\.backup$/)]);

  await chooseStick();
  await site.freezeDisk(stick);
  for (const line of ['shift open 0', 'shift close 0']) expect(await site.runJsonCommand(1, line)).toMatchObject({ ok: true });
  await expectState({ isRunning: true });
  await site.sell(1, 100);
  await expectState({ isRunning: true });

  // The device fails under the write that has been waiting for it.
  await site.failDisk(stick, 'EIO');
  await site.thawDisk();
  await expectState({ isRunning: false, error: { code: 'backup_target_unwritable' } });
  await site.sell(1, 1);

  await site.repairDisk(stick, 'EIO');
  await chooseStick();
  await site.checkLogs([1]);
});
