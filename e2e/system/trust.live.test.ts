import { lstat, mkdir, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { KEPT_SLOTS, SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import { keysFolder, readKeyring, writeKeyring } from '../../main/io/site/keyFiles';
import { EMPTY_KEYRING } from '../../main/io/site/keyring';
import type { ChangeResponse } from '../../shared/commands/site/change.format';
import { findKey } from '../../shared/domain/site/keys';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, valueOrSkip } from '../harness/liveSite';
import { whyNoStrace, withSlowFile } from '../harness/strace';

/** Tests how keys and votes come and go on real kiosks, and what other local users can read. */

const readKeyState = (site: LiveSite, at: number, kiosk: number) => findKey(unwrap(readKeyring(site.siteFolder, at)).keys, kiosk)?.state;

it('a vote can be taken and given again, which is no incident; a key is revoked for good, with or without its data', async () => {
  const site = await LiveSite.open({ kiosks: 3 });
  const [leader, one, other] = await site.orderByRole('leader');
  const isUntroubled = { notSelling: null, remedy: null, warnings: [] };
  const removal = { op: 'change', change: 'remove', kiosk: leader, id: 'remove' } as const;
  expect(await site.askUntilOk(one, removal)).toMatchObject({ members: [one, other] });
  await site.expectStatus(leader, { role: 'learner', ...isUntroubled });
  await site.sellWithRetry(leader);
  expect(await site.changeMembership(leader, 'add', leader)).toMatchObject({ ok: true, members: [1, 2, 3] });
  // The first removal has succeeded, but the kiosk is a member again.
  await site.expectStatus(one, { members: [1, 2, 3] });
  expect(await site.askDespiteElections(one, removal)).toMatchObject({ reason: 'id_reused' });
  for (const kiosk of [1, 2, 3]) {
    await site.expectStatus(kiosk, isUntroubled);
    expect((await site.status(kiosk)).incidents).toBeUndefined();
  }

  await site.kill(2);
  // A leader that has not noticed the crash yet would accept the change, which then needs kiosk 2.
  await site.expectStatus(1, { connected: [3] });
  await site.expectStatus(3, { connected: [1] });
  await expect.poll(() => site.retire(1, 3)).toMatchObject({ said: { code: 'needed_for_majority' } });
  await site.start(2);
  await expect.poll(() => site.retire(1, 3)).toMatchObject({ ok: true, members: [1, 2] });
  // Kiosk 3 is told of its retirement over its links, which are then closed.
  await site.expectStatus(1, { connected: [2] });
  await site.expectStatus(3, { role: 'removed', connected: [], majority: false, remedy: 'start_over' });
  expect(await site.buy(3, 'retired')).toMatchObject({ ok: false, reason: 'no_majority' });
  expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ said: { code: 'kiosk_retired' } });

  // Without its data and its keyring, kiosk 3 is a new incarnation that appears in no log, but it still has its keys.
  const expectAfterWipe = async (reason: RegExp) => {
    await site.kill(3);
    await rm(site.dataFolder(3), { recursive: true });
    await writeKeyring(site.siteFolder, 3, EMPTY_KEYRING);
    await site.start(3);
    await site.expectStatus(3, {
      role: 'removed',
      connected: [],
      applied: 0,
      notSelling: expect.stringMatching(reason),
      remedy: 'start_over',
    });
  };
  await expectAfterWipe(/was retired/);
  for (const kiosk of [1, 2]) expect((await site.status(kiosk)).incidents).toBeUndefined();
  await site.askUntilOk(1, { op: 'stolen', kiosks: [3], id: 'stolen' });
  await site.waitForConvergence([1, 2]);
  await expectAfterWipe(/as stolen/);
  expect(await site.changeMembership(2, 'add', 3)).toMatchObject({ said: { code: 'kiosk_stolen' } });
  await site.sellWithRetry(2);
  await site.checkLogs([1, 2]);
});

nightlyIt('a kiosk that was off while another got its vote back forms a majority with that one, even from behind a snapshot', async () => {
  const site = await LiveSite.open({ kiosks: 4, members: 4 });
  expect(await site.changeMembership(1, 'remove', 4)).toMatchObject({ ok: true });
  await site.expectStatus(2, { members: [1, 2, 3] });
  await site.kill(2);
  await site.sellWithRetry(1);
  await site.sellUpTo(1, KEPT_SLOTS, 1);
  await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + KEPT_SLOTS);
  expect(await site.changeMembership(1, 'add', 4)).toMatchObject({ ok: true });
  expect(await site.retire(4, 3)).toMatchObject({ ok: true, members: [1, 2, 4] });
  await site.killKiosks([1, 3, 4]);
  await site.startAll([2, 4]);
  for (const kiosk of [2, 4]) await site.sellWithRetry(kiosk);
});

nightlyIt(
  'while a voter is off, a kiosk of the site file gets a vote at once, and a paired one sells until its vote comes by itself',
  async () => {
    const site = await LiveSite.open({ kiosks: 4 });
    await site.kill(3);
    await site.start(4);
    await expect.poll(() => site.changeMembership(1, 'add', 4)).toMatchObject({ ok: true });
    const kiosk = await site.pair(4);
    await site.sellWithRetry(kiosk);
    for (const at of [1, kiosk]) await site.expectStatus(at, { members: [1, 2, 3, 4], awaitingVote: [{ kiosk, awaited: [3] }] });
    await site.start(3);
    await site.expectStatus(1, { members: [1, 2, 3, 4, kiosk] });
    expect(readKeyState(site, 3, kiosk)).toBe('known');
  },
);

it('`retire` and `stolen` warn until the keyring is saved, and other users can neither read the data nor use the socket', async () => {
  const site = await LiveSite.create({ kiosks: 3, members: 2 });
  // The permissions must not depend on the umask.
  const previousUmask = process.umask(0);
  await site.startSelling().finally(() => process.umask(previousUmask));
  const expectLateSave = async (command: string, kiosk: number, response: object, saved: string) => {
    const warning = expect.arrayContaining([expect.stringContaining("can't save which kiosks")]);
    const obstacle = path.join(keysFolder(site.siteFolder, 1), 'keyring.json');
    await rm(obstacle, { force: true });
    await mkdir(obstacle);
    await expect.poll(() => site.runJsonCommand(1, `${command} ${kiosk}`)).toMatchObject(response);
    await site.expectStatus(1, { warnings: warning });
    await rm(obstacle, { recursive: true });
    await expect.poll(() => readKeyState(site, 1, kiosk)).toBe(saved);
    await expect.poll(async () => (await site.status(1)).warnings).not.toEqual(warning);
  };
  await expectLateSave('retire', 3, { ok: true }, 'retired');
  await site.kill(2);
  await expectLateSave('stolen', 2, { said: { code: 'stolen_not_saved' } }, 'stolen');

  // A running kiosk may rename a file after it has been listed. A killed one leaves its socket behind.
  await site.kill(1);
  const folder = site.dataFolder(1);
  const readMode = async (name: string) => (await lstat(path.join(folder, name))).mode & 0o777;
  expect([await readMode('.'), await readMode('client.sock')]).toEqual([0o700, 0o600]);
  for (const name of await readdir(folder, { recursive: true })) expect((await readMode(name)) & 0o077, name).toBe(0);
});

it('`retire` is answered only once the journal and the keyring have it, even on a slow disk', async (context) => {
  valueOrSkip(context, await whyNoStrace());
  const site = await LiveSite.create({ kiosks: 4, members: 4 });
  // With the single disk thread of `withSlowFile`, the keyring would wait for the journal anyway.
  const slowJournal = { ...withSlowFile(path.join(site.dataFolder(1), 'journal-000001.db'), 400), env: {} };
  await Promise.all([site.start(1, slowJournal), site.startAll([2, 3, 4])]);
  await site.sellWithRetry(1);
  await site.askUntilOk(2, { op: 'change', change: 'leader', kiosk: 2, id: 'lead' });
  const { inForce } = await site.askUntilOk<ChangeResponse>(1, { op: 'retire', kiosk: 4, id: 'retire' });
  await site.killKiosks([1, 2, 3, 4]);
  expect(readKeyState(site, 1, 4)).toBe('retired');
  // The archive is not synced, so a power cut may take it.
  await rm(path.join(site.dataFolder(1), 'archive'), { recursive: true });
  await site.start(1);
  expect((await site.status(1)).applied).toBeGreaterThanOrEqual(inForce!);
});

describe('the only member of a site', () => {
  it('does not found it again after losing its data, once it has enrolled a kiosk', async () => {
    const site = await LiveSite.create({ kiosks: 1 });
    await site.startSelling();
    await site.enrol(1);
    await site.kill(1);
    await rm(site.dataFolder(1), { recursive: true });
    // Only the keyring is left to tell that the site has been opened.
    await rm(path.join(keysFolder(site.siteFolder, 1), 'data-folder.txt'));
    await site.start(1, { env: { XDG_STATE_HOME: path.join(site.folder, 'state') } });
    expect(await site.buy(1, 'again')).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(await site.status(1)).toMatchObject({ applied: 0 });
  });
});
