import { cp, lstat, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { LiveSite, THREE_KIOSKS } from '../../e2e/harness/liveSite';

/** Tests which machines can link with a running site, and what other local users can read. */

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.create();
});

describe('a stolen kiosk', () => {
  it('is excluded by change remove, with or without its data, until it is added again', async () => {
    await site.startSelling();
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true, members: [1, 2] });
    // Kiosk 3 is told of its removal over its links, which are then closed.
    await site.expectStatus(1, { connected: [2] });
    await site.expectStatus(3, { role: 'removed', connected: [], majority: false });
    const appliedSlot = (await site.status(3)).applied;
    expect(await site.buy(3, 'stolen')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await site.buy(2, 'after')).toMatchObject({ ok: true });

    // With its data wiped, kiosk 3 is a new incarnation that appears in no log, but it still has a valid certificate.
    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await site.start(3);
    await expect
      .poll(() => site.stderr(1) + site.stderr(2))
      .toMatch(/kiosk 3 was removed from the site at slot \d+; add it again with add_kiosk 3/);
    await site.expectStatus(3, { role: 'removed', connected: [], applied: 0 });
    expect(appliedSlot).toBeGreaterThan(0);
    expect(await site.buy(3, 'wiped', { timeoutMs: 1_000 })).toMatchObject({ ok: false, reason: 'no_majority' });

    expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ ok: true, members: [1, 2, 3] });
    await site.sellWithRetry(3);
    expect((await site.firstEvent(1)).sold).toBe(5);
  });

  it('is excluded by site stolen, also with an older certificate or after it was replaced', async () => {
    const stolenFolder = path.join(site.folder, 'stolen');
    await cp(site.siteFolder, stolenFolder, { recursive: true });
    const startThief = () => site.start(3, { args: ['--site', path.join(stolenFolder, 'site.json')] });
    await Promise.all([site.start(1), site.start(2), startThief()]);
    for (const kiosk of THREE_KIOSKS) await site.sellWithRetry(kiosk);
    const runSiteTool = (...args: string[]) => site.runProgram('site', args);
    expect(await runSiteTool('renew', site.siteFolder, '--kiosk', '3')).toMatchObject({ status: 0 });
    expect(await runSiteTool('stolen', site.siteFolder, '3')).toMatchObject({ status: 0 });
    // Wait for a new leader, in case the stolen kiosk was leading.
    await expect.poll(async () => (await site.status(1)).leader).toBeOneOf([1, 2]);
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true, members: [1, 2] });

    await site.kill(3);
    expect(await runSiteTool('renew', site.siteFolder, '--kiosk', '3')).toMatchObject({ status: 0 });
    await site.start(3, { args: ['--data', path.join(site.folder, 'replacement')] });
    expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ ok: true, members: [1, 2, 3] });
    await site.kill(3);

    await startThief();
    expect(await site.buy(3, 'thief')).toMatchObject({ ok: false, reason: 'no_majority' });
    for (const kiosk of [1, 2]) expect(await site.buy(kiosk, `after-${kiosk}`)).toMatchObject({ ok: true });
    const thiefStatus = await site.status(3);
    expect(thiefStatus).toMatchObject({ connected: [], majority: false });
    expect(thiefStatus.applied).toBeLessThan((await site.status(1)).applied);
  });
});

describe('other users of the machine', () => {
  it('can neither read the data folder nor use the socket', async () => {
    // The permissions must not depend on the umask.
    const previousUmask = process.umask(0);
    await site.startSelling().finally(() => process.umask(previousUmask));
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
