import { lstat, mkdir, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { LiveSite, valueOrSkip } from '../../e2e/harness/liveSite';
import { whyNoStrace, withSlowFile } from '../../e2e/harness/strace';
import type { ChangeResponse } from '../../shared/commands/change';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { unwrap } from '../cli/command';
import { inspectBackup, restoreAsNewSite } from '../operator/newSite';
import { writeKioskFiles } from '../site/create';
import { keysFolder, readKeyring, writeKeyring } from '../site/keyFiles';
import { EMPTY_KEYRING } from '../site/keyring';
import { siteFilePath } from '../site/load';
import { KEPT_SLOTS, SNAPSHOT_INTERVAL_COMMANDS } from './timing';

/** Tests which machines can link with a running site, and what other local users can read. */

describe('a kiosk that has left the site', () => {
  it('is excluded, with or without its data: by change remove until it is added again, and by stolen for good', async () => {
    const site = await LiveSite.open({ kiosks: 3 });
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true, members: [1, 2] });
    // Kiosk 3 is told of its removal over its links, which are then closed.
    await site.expectStatus(1, { connected: [2] });
    await site.expectStatus(3, { role: 'removed', connected: [], majority: false });
    const appliedSlot = (await site.status(3)).applied;
    expect(await site.buy(3, 'removed')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await site.buy(2, 'after')).toMatchObject({ ok: true });

    // With its data wiped, kiosk 3 is a new incarnation that appears in no log, but it still has its keys.
    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await site.start(3);
    await expect.poll(() => site.stderr(1) + site.stderr(2)).toMatch(/kiosk 3 was removed from the site; add it again with add_kiosk 3/);
    await site.expectStatus(3, { role: 'removed', connected: [], applied: 0 });
    expect(appliedSlot).toBeGreaterThan(0);
    expect(await site.buy(3, 'wiped', { timeoutMs: 1_000 })).toMatchObject({ ok: false, reason: 'no_majority' });

    expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ ok: true, members: [1, 2, 3] });
    await site.sellWithRetry(3);
    expect(await site.firstEvent(1)).toMatchObject({ sold: 5 });

    await site.askUntilOk(1, { op: 'stolen', kiosks: [3], id: 'stolen' });
    await site.expectStatus(1, { connected: [2], members: [1, 2] });
    await site.expectStatus(3, { connected: [], notSelling: expect.stringMatching(/as stolen/) });

    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await writeKeyring(site.siteFolder, 3, EMPTY_KEYRING);
    await site.start(3);
    await site.expectStatus(3, { applied: 0, notSelling: expect.stringMatching(/as stolen/) });
    expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ ok: false });
  });
});

describe('a kiosk that was off while a retired one was added again', () => {
  it('forms a majority with that one after add_kiosk, even if it is behind a snapshot', async () => {
    const site = await LiveSite.create({ kiosks: 4, members: 4 });
    await site.startSelling();
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true });
    await site.expectStatus(2, { connected: [1, 4] });
    await site.kill(2);
    await site.sellUpTo(1, KEPT_SLOTS, 1);
    await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + KEPT_SLOTS);
    expect(await site.changeMembership(1, 'add', 3)).toMatchObject({ ok: true });
    expect(await site.changeMembership(1, 'remove', 4)).toMatchObject({ ok: true });
    await site.killKiosks([1, 3, 4]);
    await site.startAll([2, 3]);
    await expect.poll(() => site.stderr(2)).toContain('kiosk 3 was removed from the site');
    await site.changeMembership(2, 'add', 3);
    for (const kiosk of [2, 3]) await site.sellWithRetry(kiosk);
  });
});

it.for([
  { line: 'change remove 3', off: [3], response: { ok: true }, saved: { retired: [3] } },
  { line: 'stolen 3', off: [2, 3], response: { said: { code: 'stolen_not_saved' } }, saved: { stolen: [3] } },
])('$line warns while the keyring is not saved, and saves it once the disk allows', async ({ line, off, response, saved }) => {
  const site = await LiveSite.open({ kiosks: 3 });
  await site.killKiosks(off);
  const obstacle = path.join(keysFolder(site.siteFolder, 1), 'keyring.json');
  await rm(obstacle, { force: true });
  await mkdir(obstacle);
  await expect.poll(() => site.runJsonCommand(1, line)).toMatchObject(response);
  await site.expectStatus(1, { warnings: expect.arrayContaining([expect.stringContaining("can't save which kiosks")]) });
  await rm(obstacle, { recursive: true });
  await expect.poll(() => unwrap(readKeyring(site.siteFolder, 1))).toMatchObject(saved);
});

it('`change remove` is answered only once the journal and the keyring have it, even on a slow disk', async (context) => {
  valueOrSkip(context, await whyNoStrace());
  const site = await LiveSite.create({ kiosks: 4, members: 4 });
  // With the single disk thread of `withSlowFile`, the keyring would wait for the journal anyway.
  const slowJournal = { ...withSlowFile(path.join(site.dataFolder(1), 'journal-000001.db'), 400), env: {} };
  await Promise.all([site.start(1, slowJournal), site.startAll([2, 3, 4])]);
  await site.sellWithRetry(1);
  await site.askUntilOk(2, { op: 'change', change: 'leader', kiosk: 2, id: 'lead' });
  const { inForce } = await site.askUntilOk<ChangeResponse>(1, { op: 'change', change: 'remove', kiosk: 4, id: 'retire' });
  await site.killKiosks([1, 2, 3, 4]);
  expect(unwrap(readKeyring(site.siteFolder, 1)).retired).toEqual([4]);
  // The archive is not synced, so a power cut may take it.
  await rm(path.join(site.dataFolder(1), 'archive'), { recursive: true });
  await site.start(1);
  expect((await site.status(1)).applied).toBeGreaterThanOrEqual(inForce!);
});

it('`change remove` is not answered with the success of an earlier request while the kiosk is being added, or is a member', async () => {
  const site = await LiveSite.open({ kiosks: 3 });
  const request = { op: 'change', change: 'remove', kiosk: 3, id: 'retire' } as const;
  await site.askUntilOk(1, request);
  await site.kill(3);
  const addition = site.changeMembership(1, 'add', 3);
  await expect.poll(() => site.runJsonCommand(1, 'change remove 3 --id retire')).toMatchObject({ reason: 'id_reused' });
  await site.start(3);
  expect(await addition).toMatchObject({ ok: true });
  expect(await site.ask(1, request)).toMatchObject({ reason: 'id_reused' });
});

describe('kiosks that are missing from the site file', () => {
  it('link only once they are added, and form a majority with a kiosk that was off meanwhile, even after their signer is retired', async () => {
    const site = await LiveSite.create();
    const withOldFile = { args: ['--site', await site.writeOldSiteFile(3)] };
    await site.startAll([1, 2, 3], withOldFile);
    await site.sellWithRetry(3);
    await site.kill(3);
    await site.sellWithRetry(1);

    await site.startAll([4, 5]);
    for (const kiosk of [4, 5]) {
      await expect.poll(() => site.stderr(1)).toContain(`kiosk ${kiosk} is neither in the site file nor in the log`);
      // Its address is not learned from a hello that was refused.
      const refusal = await site.ask(1, { op: 'add_kiosk', kiosk: 99 });
      expect(refusal).toMatchObject({ said: { values: [99, 'add_kiosk', [1, 2, 3, 4].filter((other) => other < kiosk)] } });
      expect(await site.changeMembership(1, 'add', kiosk)).toMatchObject({ ok: true });
    }
    expect(await site.changeMembership(2, 'remove', 1)).toMatchObject({ ok: true });
    // Kiosk 3 falls behind a snapshot, which it must not take from a kiosk that it does not know.
    await site.sellUpTo(2, KEPT_SLOTS, 1);
    await site.sellUpTo(2, SNAPSHOT_INTERVAL_COMMANDS + KEPT_SLOTS);
    await site.kill(4);
    await site.start(4);
    await site.sellWithRetry(4);
    await site.killKiosks([1, 2]);
    await site.start(3, withOldFile);
    for (const kiosk of [3, 4]) await site.sellWithRetry(kiosk);
    // The log has pinned their keys, so they no longer depend on their signer.
    await site.kill(3);
    await site.start(3, withOldFile);
    await site.sellWithRetry(3);
  });

  it('give a rejoining kiosk a log in which a recovery has dropped their signer for a while', async () => {
    const site = await LiveSite.create();
    const oldFile = await site.writeOldSiteFile(3);
    const recover = async (kiosk: number, lost: readonly number[]) => {
      await site.killKiosks(lost);
      await expect.poll(() => site.runClient(kiosk, ['recover', 'test', 'match=0'])).toMatchObject({ status: 0 });
    };
    await site.startSelling();
    await site.sellWithRetry(2);
    await recover(2, [1, 3]);
    await Promise.all([site.start(1, { args: ['--rejoin'] }), site.start(4)]);
    for (const kiosk of [1, 4]) expect(await site.changeMembership(2, 'add', kiosk)).toMatchObject({ ok: true });
    await site.sellWithRetry(4);
    await recover(4, [1, 2]);
    await site.start(3, { args: ['--site', oldFile, '--rejoin'] });
    expect(await site.changeMembership(4, 'add', 3)).toMatchObject({ ok: true, members: [3, 4] });
    await site.sellWithRetry(3);
  });
});

describe('a site that is restored with its old keys', () => {
  it('takes back a kiosk that knows the restored one only from the lost part of the log', async () => {
    const site = await LiveSite.create();
    const withOldFile = { args: ['--site', await site.writeOldSiteFile(3)] };
    await site.startAll([1, 2, 3], withOldFile);
    await site.sellWithRetry(1);
    await site.waitUntilArchived(1);
    const backup = path.join(site.folder, 'backup');
    await site.runProgram('backup', ['1', backup, '--site', site.siteFile, '--data', site.dataFolder(1)]);
    await site.start(4);
    await expect.poll(() => site.stderr(2)).toContain('kiosk 4 is neither in the site file nor in the log');
    expect(await site.changeMembership(2, 'add', 4)).toMatchObject({ ok: true });
    const readKeyringOf2 = () => unwrap(readKeyring(site.siteFolder, 2));
    await expect.poll(readKeyringOf2).toMatchObject({ enrolments: [{ kiosk: 4 }] });

    await site.killKiosks([1, 2, 3, 4]);
    for (const kiosk of [2, 4]) await rm(site.dataFolder(kiosk), { recursive: true });
    // On its own machine, kiosk 4 would not have the others' keyrings.
    const keyringOf2 = readKeyringOf2();
    for (const kiosk of [1, 2, 3]) await writeKeyring(site.siteFolder, kiosk, EMPTY_KEYRING);
    await site.runProgram('restore', [backup, '4', '--nothing-since', '--site', site.siteFile, '--data', site.dataFolder(4)]);
    await writeKeyring(site.siteFolder, 2, keyringOf2);
    await site.start(4);
    await site.sellWithRetry(4);
    await site.start(2, withOldFile);
    expect(await site.changeMembership(4, 'add', 2)).toMatchObject({ ok: true, members: [2, 4] });
    await site.sellWithRetry(2);
    await expect.poll(readKeyringOf2).toMatchObject({ enrolments: [{ kiosk: 4 }], recoveredAt: expect.any(Number) });
  });

  it('still refuses the kiosks that were retired after the backup', async () => {
    const site = await LiveSite.open({ kiosks: 4 });
    const backup = path.join(site.folder, 'backup');
    const paths = ['--site', site.siteFile, '--data', site.dataFolder(1)];
    await site.waitUntilArchived(1);
    await site.runProgram('backup', ['1', backup, ...paths]);
    await site.start(4);
    expect(await site.changeMembership(1, 'add', 4)).toMatchObject({ ok: true });
    expect(await site.changeMembership(1, 'remove', 4)).toMatchObject({ ok: true });
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true });
    const listRetired = () => unwrap(readKeyring(site.siteFolder, 1)).retired;
    await site.killKiosks([1, 2, 3, 4]);
    expect(listRetired()).toEqual([3, 4]);
    for (const kiosk of [1, 2, 4]) await rm(site.dataFolder(kiosk), { recursive: true });
    await site.runProgram('restore', [backup, '1', '--nothing-since', ...paths]);
    await site.start(1);
    await site.sellWithRetry(1);
    await expect.poll(() => unwrap(readKeyring(site.siteFolder, 1))).toMatchObject({ dropped: [2], retired: [3, 4] });

    // A kiosk that has missed the news learns it from the log.
    await writeKeyring(site.siteFolder, 2, EMPTY_KEYRING);
    await site.start(2);
    expect(await site.changeMembership(1, 'add', 2)).toMatchObject({ ok: true });
    await expect.poll(() => unwrap(readKeyring(site.siteFolder, 2)).retired).toEqual([3, 4]);

    await site.start(4);
    await expect.poll(() => site.stderr(1)).toMatch(/kiosk 4 was removed from the site/);
    expect(await site.changeMembership(1, 'add', 4)).toMatchObject({ ok: true, members: [1, 2, 4] });
    await expect.poll(listRetired).toEqual([3]);
  });
});

describe('a site that is restored with new keys', () => {
  it('is stopped by an old member, but not by a kiosk that was retired before the backup', async () => {
    const site = await LiveSite.open({ kiosks: 4 });
    await site.kill(3);
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true });
    // Once this sale is in the archive, the retirement is there too.
    await site.sellWithRetry(1);
    await site.waitUntilArchived(1);
    await site.killKiosks([1, 2]);
    // The new kiosk takes the address of kiosk 1, so that the old kiosks find it.
    const { host, port } = (await site.readSite()).kiosks[0]!;
    const options = { self: { id: 5, host, port }, unseen: new Map(), data: site.dataFolder(5) };
    const backup = path.join(site.folder, 'backup');
    await site.runProgram('backup', ['1', backup, '--site', site.siteFile, '--data', site.dataFolder(1)]);
    const folder = path.join(site.folder, 'restored');
    await writeKioskFiles(folder, unwrap(await restoreAsNewSite(unwrap(await inspectBackup(backup, null)), options)));
    await site.start(5, { args: ['--site', siteFilePath(folder)] });
    await site.sellWithRetry(5);

    await site.start(3);
    await expect.poll(() => site.stderr(5)).toContain('it is kiosk 3, or was let in by it');
    expect(await site.buy(5)).toMatchObject({ ok: true });
    await site.start(2);
    await expect.poll(async () => (await site.status(5)).problem).toMatch(/^kiosk 2 from before the restore/);
  });
});

describe('the only member of a site', () => {
  it('sells nothing while a kiosk from before a restore answers, unless that is marked as stolen', async () => {
    const site = await LiveSite.create({ kiosks: 2, members: 1 });
    await writeKeyring(site.siteFolder, 1, { ...EMPTY_KEYRING, lost: [2] });
    await site.startSelling();
    await site.start(2);
    await expect.poll(async () => (await site.status(1)).problem).toMatch(/^kiosk 2 from before the restore/);
    expect(await site.buy(1, 'during')).toMatchObject({ ok: false, said: { code: 'lost_kiosk_runs' } });
    await site.askUntilOk(1, { op: 'stolen', kiosks: [2], id: 'stolen' });
    expect(await site.buy(1, 'after')).toMatchObject({ ok: true, tickets: [2] });
  });

  it('does not found it again after losing its data, once it has enrolled a kiosk', async () => {
    const site = await LiveSite.create({ kiosks: 2, members: 1 });
    await writeKeyring(site.siteFolder, 1, { ...EMPTY_KEYRING, enrolments: listPinnedEnrolments(await site.readSite()).slice(1, 2) });
    await site.start(1);
    expect(await site.buy(1, 'again')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await site.status(1)).toMatchObject({ applied: 0 });
  });
});

describe('other users of the machine', () => {
  it('can neither read the data folder nor use the socket', async () => {
    const site = await LiveSite.create({ kiosks: 3 });
    // The permissions must not depend on the umask.
    const previousUmask = process.umask(0);
    await site.startSelling().finally(() => process.umask(previousUmask));
    // A running kiosk may rename a file after it has been listed. A killed one leaves its socket behind.
    await site.kill(1);
    const exposedFiles: string[] = [];
    const checkModes = async (folder: string): Promise<void> => {
      for (const name of await readdir(folder)) {
        const file = path.join(folder, name);
        const stats = await lstat(file);
        if ((stats.mode & 0o077) !== 0) exposedFiles.push(`${path.relative(site.folder, file)} ${(stats.mode & 0o777).toString(8)}`);
        if (stats.isDirectory()) await checkModes(file);
      }
    };
    expect((await lstat(site.dataFolder(1))).mode & 0o777).toBe(0o700);
    await checkModes(site.dataFolder(1));
    expect(exposedFiles).toEqual([]);
    expect((await lstat(path.join(site.dataFolder(1), 'client.sock'))).mode & 0o777).toBe(0o600);
  });
});
