import { lstat, readdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Site } from '../../e2e/harness/site';
import type { Response, ShowResponse } from '../../shared/api/responses';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { writeKeyring } from '../site/keyFiles';
import { EMPTY_KEYRING } from '../site/keyring';

/** Tests which machines can link with a running site, and what other local users can read. */

const POLL_OPTIONS = { timeout: 40_000, interval: 100 };
const LONG_TIMEOUT = { timeout: 120_000 };

let site: Site;
beforeEach(async () => {
  site = await Site.create({ events: ['match=1000:1200'] });
});
afterEach(() => site.remove());

function buy(kiosk: number, id: string, timeoutMs = 5_000): Promise<Response> {
  return site.ask(kiosk, { op: 'buy', items: [{ n: 1 }], id, timeoutMs });
}

async function startSelling(): Promise<void> {
  await site.startAll([1, 2, 3]);
  for (const kiosk of [1, 2, 3]) await expect.poll(() => buy(kiosk, `open-${kiosk}`), POLL_OPTIONS).toMatchObject({ ok: true });
}

function change(viaKiosk: number, kind: 'add' | 'remove', kiosk: number): Promise<Response> {
  return site.ask(viaKiosk, { op: 'change', change: kind, kiosk, timeoutMs: 60_000 });
}

describe('a kiosk that has left the site', () => {
  it('is excluded by change remove, with or without its data, until it is added again', LONG_TIMEOUT, async () => {
    await startSelling();
    expect(await change(1, 'remove', 3)).toMatchObject({ ok: true, members: [1, 2] });
    // Kiosk 3 is told of its removal over its links, which are then closed.
    await expect.poll(() => site.status(1), POLL_OPTIONS).toMatchObject({ connected: [2] });
    await expect.poll(() => site.status(3), POLL_OPTIONS).toMatchObject({ role: 'removed', connected: [], majority: false });
    const appliedSlot = (await site.status(3)).applied;
    expect(await buy(3, 'stolen')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await buy(2, 'after')).toMatchObject({ ok: true });

    // With its data wiped, kiosk 3 is a new incarnation that appears in no log, but it still has its keys.
    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await site.start(3);
    await expect
      .poll(() => site.stderr(1) + site.stderr(2), POLL_OPTIONS)
      .toMatch(/kiosk 3 was removed from the site at slot \d+; add it again with add_kiosk 3/);
    await expect.poll(() => site.status(3), POLL_OPTIONS).toMatchObject({ role: 'removed', connected: [], applied: 0 });
    expect(appliedSlot).toBeGreaterThan(0);
    expect(await buy(3, 'wiped', 1_000)).toMatchObject({ ok: false, reason: 'no_majority' });

    expect(await change(2, 'add', 3)).toMatchObject({ ok: true, members: [1, 2, 3] });
    await expect.poll(() => buy(3, 'back'), POLL_OPTIONS).toMatchObject({ ok: true });
    const show = (await site.ask(1, { op: 'show' })) as ShowResponse;
    expect(show.state.events[0]!.sold).toBe(5);
  });

  it('is excluded for good by stolen, with or without its data', LONG_TIMEOUT, async () => {
    await startSelling();
    await site.askUntilOk(1, { op: 'stolen', kiosks: [3], id: 'stolen' });
    await expect.poll(() => site.status(1), POLL_OPTIONS).toMatchObject({ connected: [2], members: [1, 2] });
    await expect.poll(() => site.status(3), POLL_OPTIONS).toMatchObject({ connected: [], notSelling: expect.stringMatching(/as stolen/) });

    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await writeKeyring(site.siteFolder, 3, EMPTY_KEYRING);
    await site.start(3);
    await expect.poll(() => site.status(3), POLL_OPTIONS).toMatchObject({ applied: 0, notSelling: expect.stringMatching(/as stolen/) });
    expect(await change(2, 'add', 3)).toMatchObject({ ok: false });
  });
});

describe('kiosks that are missing from the site file', () => {
  it('link only once they are added, and form a majority with a kiosk that was off meanwhile', LONG_TIMEOUT, async () => {
    const oldFile = path.join(site.siteFolder, 'old.json');
    const file = await site.readSite();
    await writeFile(oldFile, JSON.stringify({ ...file, kiosks: file.kiosks.slice(0, 3) }));
    const withOldFile = { args: ['--site', oldFile] };
    await site.startAll([1, 2, 3], withOldFile);
    await expect.poll(() => buy(3, 'first'), POLL_OPTIONS).toMatchObject({ ok: true });
    await site.kill(3);
    await expect.poll(() => buy(1, 'second'), POLL_OPTIONS).toMatchObject({ ok: true });

    await site.startAll([4, 5]);
    for (const kiosk of [4, 5]) {
      await expect.poll(() => site.stderr(1), POLL_OPTIONS).toContain(`kiosk ${kiosk} is neither in the site file nor in the log`);
      expect(await change(1, 'add', kiosk)).toMatchObject({ ok: true });
    }
    await site.killKiosks([1, 2]);
    await site.start(3, withOldFile);
    for (const kiosk of [3, 4]) await expect.poll(() => buy(kiosk, `last-${kiosk}`), POLL_OPTIONS).toMatchObject({ ok: true });
  });
});

describe('the only member of a site', () => {
  beforeEach(() => site.editSite((file) => ({ ...file, members: [1] })).then(() => undefined));

  it('sells nothing while a kiosk from before a restore answers, unless that is marked as stolen', LONG_TIMEOUT, async () => {
    await writeKeyring(site.siteFolder, 1, { ...EMPTY_KEYRING, lost: [2] });
    await site.start(1);
    await expect.poll(() => buy(1, 'before'), POLL_OPTIONS).toMatchObject({ ok: true });
    await site.start(2);
    await expect.poll(async () => (await site.status(1)).problem, POLL_OPTIONS).toMatch(/^kiosk 2 from before the restore/);
    expect(await buy(1, 'during')).toMatchObject({ ok: false, said: { code: 'lost_kiosk_runs' } });
    await site.askUntilOk(1, { op: 'stolen', kiosks: [2], id: 'stolen' });
    expect(await buy(1, 'after')).toMatchObject({ ok: true, tickets: [2] });
  });

  it('does not found it again after losing its data, once it has enrolled a kiosk', LONG_TIMEOUT, async () => {
    await writeKeyring(site.siteFolder, 1, { ...EMPTY_KEYRING, enrolments: listPinnedEnrolments(await site.readSite()).slice(1, 2) });
    await site.start(1);
    expect(await buy(1, 'again')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await site.status(1)).toMatchObject({ applied: 0 });
  });
});

describe('other users of the machine', () => {
  it('can neither read the data folder nor use the socket', LONG_TIMEOUT, async () => {
    // The permissions must not depend on the umask.
    const previousUmask = process.umask(0);
    await startSelling().finally(() => process.umask(previousUmask));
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
