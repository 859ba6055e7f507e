import { cp, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { JournalRecord } from '../../main/core/formats/journal';
import type { Bootstrap, Value } from '../../main/core/formats/values';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { Store } from '../../main/io/storage';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { COMMANDS_VERSION } from '../../shared/constants';
import { listPinnedEnrolments } from '../../shared/domain/site/site';
import { nightlyIt } from '../../shared/testing/slow';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { LiveSite, THREE_KIOSKS, valueOrSkip } from '../harness/liveSite';
import { whyNoStrace, withSlowFile } from '../harness/strace';

/** Writes the data folders of a site's kiosks, one for each of `buyers`. Their logs diverge if `buyers` names different clerks for them. */
async function writeDivergentLogs(site: LiveSite, buyers: readonly string[]): Promise<void> {
  const file = await site.readSite();
  const { uid, kiosks, events } = file;
  const stores = await Promise.all(
    THREE_KIOSKS.slice(0, buyers.length).map((kiosk) =>
      Store.open({ folder: site.dataFolder(kiosk), marksFolder: highWaterMarkFolder(), kiosk, uid }),
    ),
  );
  const members = stores.map(({ incarnation }, index) => {
    const { id: node, keys: _, ...address } = kiosks[index]!;
    return { node, incarnation, ...address };
  });
  const enrolments = [...listPinnedEnrolments(file)];
  const founding: Bootstrap = { kind: 'bootstrap', uid, locality: VENUE_SETTINGS, members, enrolments, events, version: COMMANDS_VERSION };
  const ballot = { round: 1, priority: 0, node: 1, incarnation: members[0]!.incarnation };
  for (const [index, store] of stores.entries()) {
    const learnRecords = Array.from({ length: 64 }, (_, slotIndex): JournalRecord => {
      const slot = slotIndex + 1;
      return { t: 'learn', slot, ballot, value: slot === 1 ? founding : saleBatch(slot, buyers[index]!) };
    });
    await store.append([{ t: 'sign', bootstrap: founding }, ...learnRecords]);
    await store.close();
  }
}

function saleBatch(slot: number, clerk: string): Value {
  const items = [{ event: 'match', category: 'adult', n: 1 }];
  return {
    kind: 'batch',
    at: 0,
    commands: [{ op: 'buy', requestId: `sale-${slot}`, kiosk: 1, clerk, issued: 1, at: 0, items, secret: slot }],
  };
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
    expect(site.process(2).lines.join()).toMatch(/was put back from a copy.*were set aside/);
    // Kiosk 2 no longer votes, and kiosk 3 alone is not a majority.
    expect(await site.buy(3, 'too-early')).toMatchObject({ ok: false, reason: 'no_majority' });
    site.unknown.delete('too-early');
    await site.start(1);
    await site.regainVote(1, 2);
    for (const kiosk of THREE_KIOSKS) await site.sellWithRetry(kiosk);
    await site.checkLogs();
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
    await expect.poll(() => site.runJsonCommand(1, 'recover test match=1')).toMatchObject({ exit: 0 });
    const newTickets = [await site.buy(1), await site.buy(1)].flatMap((response) => (response as BuyResponse).tickets);
    expect(newTickets).toHaveLength(2);
    expectNoTicketSoldTwice(site);
    const log = await site.log(1);
    expect(log.map(({ slot }) => slot)).toEqual(log.map((_, index) => index + 1));
    expect(log.flatMap(({ commands }) => commands.filter(({ op }) => op === 'buy'))).toHaveLength(site.sold.size);
  });

  nightlyIt('by kiosks that lost all their data: they found no new site, and can be restored from old data', async () => {
    const site = await LiveSite.open();
    await site.waitUntilArchived(3);
    await site.killKiosks(THREE_KIOSKS);
    // Hide the data folders, as if their disks had not been mounted.
    for (const kiosk of THREE_KIOSKS) await rename(site.dataFolder(kiosk), `${site.dataFolder(kiosk)}-old`);
    await site.startAll(THREE_KIOSKS);
    await expect
      .poll(() => site.buy(1, 'lost'))
      .toMatchObject({ ok: false, message: expect.stringMatching(/neither here nor at a kiosk that is reached/) });
    await site.expectStatus(1, { remedy: 'restore' });
    await site.kill(1, 'SIGTERM');
    const restored = await site.restore(`${site.dataFolder(3)}-old`, 1, 3);
    await site.sellWithRetry(restored);
    expectNoTicketSoldTwice(site);
  });

  it('by the only kiosk of a site, whose data are damaged: it is restored from what it has set aside', async () => {
    const site = await LiveSite.open({ kiosks: 1 });
    await site.kill(1, 'SIGTERM');
    await site.damageData(1);
    await site.start(1);
    await site.expectStatus(1, { remedy: 'restore' });
    await site.kill(1, 'SIGTERM');
    const restored = await site.restore(path.join(site.dataFolder(1), 'aside', '1'), 1);
    await site.sellWithRetry(restored);
    expect(await site.firstEvent(restored)).toMatchObject({ sold: 2 });
  });

  it('by kiosks with different states: the wrong one heals by itself', async () => {
    const site = await LiveSite.create({ kiosks: 3 });
    await writeDivergentLogs(site, ['ann', 'ben', 'ben']);
    await site.startAll(THREE_KIOSKS);
    await expect.poll(() => site.stderr(1)).toMatch(/differs from the majority's by slot 64.*The data were set aside/);
    await site.regainVote(2, 1);
    await site.sellWithRetry(1);
    for (const kiosk of THREE_KIOSKS) await site.waitUntilArchived(kiosk);
    const folders = THREE_KIOSKS.map((kiosk) => site.dataFolder(kiosk));
    expect(await site.runProgram('audit', [...folders, '--site', site.siteFile])).toMatchObject({ status: 0 });
  });
});
