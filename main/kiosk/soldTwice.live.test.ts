import { cp, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, type TestContext } from 'vitest';
import { LiveSite, openHosts, THREE_KIOSKS, valueOrSkip } from '../../e2e/harness/liveSite';
import type { LaunchOptions } from '../../e2e/harness/site';
import { whyNoStrace, withSlowFile } from '../../e2e/harness/strace';
import type { BuyResponse } from '../../shared/commands/buy';
import { COMMANDS_VERSION } from '../../shared/constants';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { unwrap } from '../cli/command';
import type { JournalRecord } from '../log/journal';
import type { Bootstrap, Value } from '../log/values';
import { HASH_INTERVAL_SLOTS } from '../paxos';
import { highWaterMarkFolder } from '../site/folders';
import { readKeyring, writeKeyring } from '../site/keyFiles';
import { EMPTY_KEYRING } from '../site/keyring';
import { Store } from '../storage';
import { FATAL_STATUS } from './failStop';

/** Launch options that set the kiosk's clock back by an hour. */
const SLOW_CLOCK: LaunchOptions = {
  env: {
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent('const now = Date.now; Date.now = () => now() - 3_600_000')}`,
  },
};

/** Starts three kiosks, each on a host that can be cut off. */
async function openOnHosts(context: TestContext) {
  const hosts = await openHosts(context, THREE_KIOSKS);
  const site = await LiveSite.create({ kiosks: 3 });
  await site.placeOn(hosts);
  return { hosts, site: await site.startSelling() };
}

/** Writes the data folders of three kiosks of one site. Their logs diverge if `buyers` names different clerks for them. */
async function writeDivergentLogs(site: LiveSite, buyers: readonly string[]): Promise<void> {
  const { uid, kiosks, events } = await site.readSite();
  const stores = await Promise.all(
    THREE_KIOSKS.map((kiosk) => Store.open({ folder: site.dataFolder(kiosk), marksFolder: highWaterMarkFolder(), kiosk, uid })),
  );
  const members = stores.map(({ incarnation }, index) => {
    const { id: node, keys: _, ...address } = kiosks[index]!;
    return { node, incarnation, ...address };
  });
  const founding: Bootstrap = { kind: 'bootstrap', uid, locality: VENUE_SETTINGS, members, events, version: COMMANDS_VERSION };
  const ballot = { round: 1, priority: 0, node: 1, incarnation: members[0]!.incarnation };
  for (const [index, store] of stores.entries()) {
    const learnRecords = Array.from({ length: HASH_INTERVAL_SLOTS }, (_, slotIndex): JournalRecord => {
      const slot = slotIndex + 1;
      return { t: 'learn', slot, ballot, value: slot === 1 ? founding : saleBatch(slot, buyers[index]!) };
    });
    await store.append([{ t: 'sign', bootstrap: founding }, ...learnRecords]);
    await store.close();
  }
}

function saleBatch(slot: number, clerk: string): Value {
  const items = [{ event: 'match', category: 'adult', n: 1 }];
  return { kind: 'batch', at: 0, commands: [{ op: 'buy', requestId: `sale-${slot}`, kiosk: 1, clerk, issued: 1, at: 0, items }] };
}

async function makeLeader(site: LiveSite, kiosk: number): Promise<void> {
  await expect
    .poll(async () => {
      await site.ask(2, { op: 'change', change: 'leader', kiosk });
      return (await site.status(kiosk)).leader;
    })
    .toBe(kiosk);
}

function expectNoTicketSoldTwice(site: LiveSite): void {
  const soldTickets = [...site.sold.values()].flat().sort((a, b) => a - b);
  expect(new Set(soldTickets).size, `sold twice: ${soldTickets.join(' ')}`).toBe(soldTickets.length);
}

describe('nothing is sold twice', () => {
  it("after a kiosk's data folder was replaced by an older copy, while all other kiosks were down", async () => {
    const site = await LiveSite.open();
    await site.kill(2);
    const copy = path.join(path.dirname(site.dataFolder(2)), 'copy');
    await cp(site.dataFolder(2), copy, { recursive: true, preserveTimestamps: true, filter: (file) => !file.endsWith('.sock') });
    await site.start(2);
    await site.kill(3);
    await site.sellWithRetry(2);
    await site.sell(1, 4);
    await site.killKiosks([1, 2]);
    for (const name of await readdir(site.dataFolder(2))) await rm(path.join(site.dataFolder(2), name), { recursive: true });
    await cp(copy, site.dataFolder(2), { recursive: true, preserveTimestamps: true });

    await site.startAll([2, 3]);
    expect(site.process(2).lines.join()).toMatch(/was put back from a copy.*change readmit 2/);
    // Kiosk 2 no longer votes, and kiosk 3 alone is not a majority.
    expect(await site.buy(3, 'too-early')).toMatchObject({ ok: false, reason: 'no_majority' });
    site.unknown.delete('too-early');
    await site.start(1);
    expect(await site.runClient(1, ['change', 'readmit', '2'])).toMatchObject({ status: 0 });
    for (const kiosk of THREE_KIOSKS) await site.sellWithRetry(kiosk);
    await site.checkLogs();
  });

  it('by a kiosk that was only cut off when it was recovered: it stops, and the majority continues', async (context) => {
    const { hosts, site } = await openOnHosts(context);
    await hosts.unplug(3);
    await site.expectStatus(3, { majority: false });
    await site.sellWithRetry(1);
    await site.sell(1, 3);
    // The operator recovers kiosk 3, knowing only of the three tickets that were sold before it was cut off.
    await expect.poll(() => site.runClient(3, ['recover', 'test', 'match=3'])).toMatchObject({ status: 0 });
    await site.sell(3, 3);
    await site.sell(2, 3);
    expectNoTicketSoldTwice(site);

    await hosts.plugIn(3);
    await site.expectStatus(3, {
      role: 'faulty',
      problem: expect.stringMatching(/kiosks 1 and 2 are still selling.*--undo-recovery, then use change readmit 3 at kiosk 1/),
    });
    for (const kiosk of [1, 2]) await site.sell(kiosk, 2);
    expectNoTicketSoldTwice(site);
    await site.kill(3, 'SIGTERM');
    await site.start(3, { args: ['--undo-recovery'] });
    expect(await site.runClient(1, ['change', 'readmit', '3'])).toMatchObject({ status: 0 });
    await site.sellWithRetry(3);
    expectNoTicketSoldTwice(site);
  });

  it.for([
    ['one of the others by a spare', [1], 5, /kiosk [24] and others are still selling/],
    ['both others by spares', [1, 2], 5, /kiosk [45] and others are still selling/],
    ['both others by unknown machines', [1, 2], 3, /^kiosk 1 from before the restore or recovery, or a kiosk that it let in/],
  ] as const)('by a recovered kiosk that has missed the replacement of %s', async ([, replaced, listedCount, problem], context) => {
    const hosts = await openHosts(context, [1, 2, 3, 4, 5]);
    const site = await LiveSite.create();
    await site.placeOn(hosts);
    const oldFile = await site.writeOldSiteFile(listedCount);
    await Promise.all([site.startAll([1, 2]), site.start(3, { args: ['--site', oldFile] })]);
    await site.sellWithRetry(3);
    await hosts.unplug(3);
    for (const kiosk of replaced) {
      await site.start(kiosk + 3);
      expect(await site.changeMembership(2, 'add', kiosk + 3)).toMatchObject({ ok: true });
      expect(await site.changeMembership(4, 'remove', kiosk)).toMatchObject({ ok: true });
      await site.kill(kiosk);
    }
    await expect.poll(() => site.runClient(3, ['recover', 'test', 'match=1'])).toMatchObject({ status: 0 });
    await site.sellWithRetry(3);

    await hosts.plugIn(3);
    await site.expectStatus(3, { problem: expect.stringMatching(problem) });
    await site.kill(3, 'SIGTERM');
    await site.start(3, { args: ['--site', oldFile, '--undo-recovery'] });
    expect(await site.runClient(4, ['change', 'readmit', '3'])).toMatchObject({ status: 0 });
    for (const kiosk of [3, 4]) await site.sellWithRetry(kiosk);
    expectNoTicketSoldTwice(site);
  });

  it.for([
    ['knows the later kiosks', true, /kiosk [23] and others are still selling/],
    ['has forgotten them', false, /^kiosk [23] from before the restore or recovery/],
  ] as const)('after a needless restore of an early backup, at a kiosk that %s', async ([, knowsKeys, problem], context) => {
    const hosts = await openHosts(context, THREE_KIOSKS);
    const site = await LiveSite.create({ kiosks: 3, members: 1 });
    await site.placeOn(hosts);
    const backup = path.join(site.folder, 'backup');
    const paths = ['--site', await site.writeOldSiteFile(1), '--data', site.dataFolder(1)];
    await site.start(1, { args: paths });
    await site.sellWithRetry(1);
    await site.waitUntilArchived(1);
    await site.runProgram('backup', ['1', backup, ...paths]);
    for (const kiosk of [2, 3]) {
      await site.start(kiosk);
      await expect.poll(() => site.stderr(1)).toContain(`kiosk ${kiosk} is neither in the site file nor in the log`);
      expect(await site.changeMembership(1, 'add', kiosk)).toMatchObject({ ok: true });
    }
    // All three share the site's folder. A keyring that is saved late would bring the keys back.
    const readEpochs = (kiosk: number) => unwrap(readKeyring(site.siteFolder, kiosk)).epochs;
    await expect.poll(() => new Set(THREE_KIOSKS.map((kiosk) => JSON.stringify(readEpochs(kiosk)))).size).toBe(1);
    await site.kill(1, 'SIGTERM');
    await hosts.unplug(1);
    await rm(site.dataFolder(1), { recursive: true });
    if (!knowsKeys) for (const kiosk of THREE_KIOSKS) await writeKeyring(site.siteFolder, kiosk, EMPTY_KEYRING);
    await site.runProgram('restore', [backup, '1', '--nothing-since', ...paths]);
    await site.start(1, { args: paths });
    await site.sellWithRetry(1);

    await hosts.plugIn(1);
    await site.expectStatus(1, { problem: expect.stringMatching(problem) });
    await site.kill(1, 'SIGTERM');
    await site.start(1, { args: [...paths, '--undo-recovery'] });
    expect(await site.runClient(2, ['change', 'readmit', '1'])).toMatchObject({ status: 0 });
    for (const kiosk of [1, 2]) await site.sellWithRetry(kiosk);
    expectNoTicketSoldTwice(site);
  });

  it('by a leader that was cut off during a sale and then recovered, also if all are restarted before they meet', async (context) => {
    const { hosts, site } = await openOnHosts(context);
    await makeLeader(site, 3);
    await hosts.unplug(3);
    expect(await site.buy(3, 'open', { timeoutMs: 1_000 })).toMatchObject({ ok: false, reason: 'timeout' });
    await site.expectStatus(3, { majority: false });
    await site.sellWithRetry(1);
    await expect.poll(() => site.runClient(3, ['recover', 'test', 'match=4'])).toMatchObject({ status: 0 });
    expect(await site.buy(3, 'open')).toMatchObject({ ok: true });
    await site.sellWithRetry(1);
    await site.killKiosks(THREE_KIOSKS);
    await hosts.plugIn(3);
    await site.startAll(THREE_KIOSKS);
    await site.expectStatus(3, { role: 'faulty', problem: expect.stringMatching(/kiosks 1 and 2 are still selling/) });
    for (const kiosk of [1, 2]) await site.sellWithRetry(kiosk);
    expectNoTicketSoldTwice(site);
  });

  it('by lost members that come back, even if the clock was an hour behind at the recovery', async () => {
    const site = await LiveSite.open();
    await site.killKiosks(THREE_KIOSKS);
    await site.start(1, SLOW_CLOCK);
    expect(await site.runClient(1, ['recover', 'test', 'match=0'])).toMatchObject({ status: 0 });
    await site.sellWithRetry(1);
    await site.kill(1);
    await site.start(1);
    await site.sellWithRetry(1);
    await site.startAll([2, 3]);
    for (const kiosk of [2, 3]) await site.expectStatus(kiosk, { problem: expect.stringMatching(/after a recovery without kiosk/) });
    await site.sell(1, 2);
    expectNoTicketSoldTwice(site);
  });

  it('after a recovery at a leader whose disk was slower than those of the others', async (context) => {
    valueOrSkip(context, await whyNoStrace());
    const site = await LiveSite.create();
    await Promise.all([site.start(1, withSlowFile(path.join(site.dataFolder(1), 'journal-000001.db'), 400)), site.start(2), site.start(3)]);
    for (const kiosk of THREE_KIOSKS) await site.sellWithRetry(kiosk);
    await makeLeader(site, 1);
    for (let sale = 0; sale < 3; sale += 1) await site.sellWithRetry(1);
    // Wait until the archive has the last sale, while the journal is still waiting for the slow disk.
    await site.waitUntilArchived(1);
    await site.killKiosks(THREE_KIOSKS);
    expectNoTicketSoldTwice(site);

    await site.start(1);
    expect(await site.runClient(1, ['recover', 'test', 'match=1'])).toMatchObject({ status: 0 });
    const newTickets = [await site.buy(1), await site.buy(1)].flatMap((response) => (response as BuyResponse).tickets);
    expect(newTickets).toHaveLength(2);
    expectNoTicketSoldTwice(site);
    const log = await site.log(1);
    expect(log.map(({ slot }) => slot)).toEqual(log.map((_, index) => index + 1));
    expect(log.flatMap(({ commands }) => commands.filter(({ op }) => op === 'buy'))).toHaveLength(site.sold.size);
  });

  it('by kiosks that lost all their data: they found no new site, and can be restored from old data', async () => {
    const site = await LiveSite.open();
    await site.waitUntilArchived(3);
    await site.killKiosks(THREE_KIOSKS);
    // Hide the data folders, as if their disks had not been mounted.
    for (const kiosk of THREE_KIOSKS) await rename(site.dataFolder(kiosk), `${site.dataFolder(kiosk)}-old`);
    await site.startAll(THREE_KIOSKS);
    await expect
      .poll(() => site.buy(1, 'lost'))
      .toMatchObject({ ok: false, message: expect.stringMatching(/neither here nor at a kiosk that is reached/) });
    await site.kill(1, 'SIGTERM');
    await rm(site.dataFolder(1), { recursive: true });
    expect(await site.runProgram('restore', [`${site.dataFolder(3)}-old`, ...site.kioskArgs(1), '--sold-up-to', 'match=3'])).toMatchObject({
      status: 0,
    });
    await site.start(1);
    for (const kiosk of [2, 3]) {
      await expect.poll(() => site.runClient(1, ['add_kiosk', String(kiosk)])).toMatchObject({ status: 0 });
      await site.sellWithRetry(kiosk);
    }
    expectNoTicketSoldTwice(site);
  });

  it('by kiosks with different states: the wrong one stops, also after a restart', async () => {
    const site = await LiveSite.create({ kiosks: 3 });
    await writeDivergentLogs(site, ['ann', 'ben', 'ben']);
    await site.startAll(THREE_KIOSKS);
    expect(await site.process(1).ended).toBe(FATAL_STATUS);
    expect(site.stderr(1)).toMatch(/a majority of the members holds another state at slot 64/);
    await site.start(1);
    expect(site.stderr(1)).toMatch(/The data were put aside in .*change readmit 1/);
    await expect.poll(() => site.changeMembership(2, 'readmit', 1)).toMatchObject({ ok: true });
    await site.sellWithRetry(1);
    for (const kiosk of THREE_KIOSKS) await site.waitUntilArchived(kiosk);
    const folders = THREE_KIOSKS.map((kiosk) => site.dataFolder(kiosk));
    expect(await site.runProgram('audit', [...folders, '--site', site.siteFile])).toMatchObject({ status: 0 });
  });
});
