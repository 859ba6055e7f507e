// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { addKiosks, awaitConvergence, awaitResult, openSite, SEEDS, waitUntil } from './harness';

const FREQUENT_SNAPSHOTS = { snapshotEvery: 10, keptSlots: 2 };

describe.each(SEEDS)('snapshots, seed %i', (seed) => {
  it('a new leader that lacks slots which the others dropped installs their snapshot first', () => {
    const site = openSite(seed, FREQUENT_SNAPSHOTS);
    site.isolate(3);
    for (let sale = 0; sale < 40; sale += 1) awaitResult(site, site.buy(1, 1));
    expect(site.kiosk(2).disk.snapshot!.slot).toBeGreaterThan(20);
    site.crash(1);
    site.heal();
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true });
    awaitConvergence(site);
    expect(site.soldCount(3)).toBe(41);
    expect(site.messageCounts.get('snapshot-page')).toBeGreaterThan(0);
  });

  it('a crash during an installation leaves the old state or the new one, and keeps the promise', () => {
    for (let moment = 0; moment < 12; moment += DEPTH === 'nightly' ? 1 : 2) {
      const site = openSite(seed, FREQUENT_SNAPSHOTS);
      site.isolate(3);
      for (let sale = 0; sale < 30; sale += 1) awaitResult(site, site.buy(1, 1));
      site.heal();
      site.run(10 + 7 * moment);
      // After the restart, the checker verifies that the kiosk has kept its promise and that its state matches the log.
      site.crash(3);
      site.start(3);
      expect(awaitResult(site, site.buy(3, 1, `after-${moment}`))).toMatchObject({ ok: true });
      awaitConvergence(site);
    }
  });

  it('a snapshot that cannot be parsed is not saved, and another kiosk supplies a good one', () => {
    const site = openSite(seed, FREQUENT_SNAPSHOTS);
    site.isolate(3);
    for (let sale = 0; sale < 40; sale += 1) awaitResult(site, site.buy(1, 1));
    site.run(500);
    const { disk } = site.kiosk(3);
    const previousSnapshot = disk.snapshot;
    site.kiosk(1).disk.snapshot!.parts[0]!.bytes.fill(0);
    site.heal();
    site.cut(2, 3, true);
    waitUntil(site, () => site.messageCounts.has('snapshot-page'));
    site.run(1_000);
    expect(disk.snapshot).toBe(previousSnapshot);
    site.heal();
    waitUntil(site, () => site.soldCount(3) === 40, 5_000);
  });

  it('a snapshot contains the table of requests', () => {
    const site = openSite(seed, FREQUENT_SNAPSHOTS);
    const sale = site.buy(1, 2, 'first');
    const firstResult = awaitResult(site, sale);
    site.isolate(3);
    for (let index = 0; index < 30; index += 1) awaitResult(site, site.buy(1, 1));
    site.heal();
    awaitConvergence(site);
    site.crash(3);
    site.start(3);
    site.crash(1);
    expect(awaitResult(site, site.retry(3, sale))).toEqual(firstResult);
    expect(site.soldCount(3)).toBe(32);
  });

  it('kiosks that were killed while applying have the same state at the same slot', () => {
    const site = openSite(seed, FREQUENT_SNAPSHOTS);
    for (let round = 0; round < 6; round += 1) {
      for (let sale = 0; sale < 8; sale += 1) site.buy(((sale + round) % 3) + 1, 1);
      site.run(3 + round);
      site.crash((round % 3) + 1);
      site.run(200);
      site.start((round % 3) + 1);
      site.run(300);
    }
    awaitResult(site, site.buy(1, 1));
    awaitConvergence(site);
    expect(new Set([1, 2, 3].map((kiosk) => site.kiosk(kiosk).shop.hash)).size).toBe(1);
  });

  it('a new kiosk catches up by snapshot before it votes, while the site sells', () => {
    const site = openSite(seed, { ...FREQUENT_SNAPSHOTS, kiosks: 5 });
    for (const kiosk of [4, 5]) site.isolate(kiosk);
    for (let sale = 0; sale < 40; sale += 1) awaitResult(site, site.buy(1, 1));
    site.heal();
    addKiosks(site, 2, [4, 5]);
    awaitConvergence(site);
    expect(site.soldCount(5)).toBe(40);
    for (const kiosk of [1, 2]) site.crash(kiosk);
    expect(awaitResult(site, site.buy(5, 1))).toMatchObject({ ok: true });
  });

  it('no member is removed until a majority of the others has the whole history', () => {
    const site = openSite(seed, { ...FREQUENT_SNAPSHOTS, kiosks: 5 });
    for (const kiosk of [4, 5]) site.crash(kiosk);
    site.run(100);
    for (let sale = 0; sale < 40; sale += 1) awaitResult(site, site.buy(1, 1));
    // Kiosks 4 and 5 join by installing a snapshot. They fetch the earlier history later, from a kiosk that has it.
    for (const kiosk of [4, 5]) site.start(kiosk);
    addKiosks(site, 1, [4, 5]);
    for (const kiosk of [1, 2]) {
      expect(awaitResult(site, site.changeMembership(3, 'remove', kiosk), 30_000)).toMatchObject({ ok: true });
      waitUntil(site, () => site.view(3).areMembersEffective, 10_000);
    }
    expect([3, 4, 5].filter((kiosk) => site.kiosk(kiosk).disk.firstSlot === 1).length).toBeGreaterThanOrEqual(2);
    awaitResult(site, site.buy(4, 1));
  });
});
