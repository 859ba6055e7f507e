// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { CUT_OFF_MS } from '../../core/engine/health/progress';
import { MEMBERS_MAX } from '../../core/formats/values';
import { checkIdle } from '../idle';
import { addKiosks, awaitConvergence, awaitResult, execute, openSite, restartOffline, SEEDS, sell, waitUntil } from './harness';
import { addKioskWithoutKeys, pair, pairBehindVoter, retireNeededVoter, returnReplacedVoter, takeNeededVote } from './keys';
import { listMembers } from './roster';

describe.each(SEEDS)('voters know each other, seed %i', (seed) => {
  it.each(['is off', 'has a keyring that hangs'] as const)('a first vote waits for a voter that %s', (state) =>
    pairBehindVoter(seed, state),
  );

  it('nobody gets a vote without all keys on disk', () => addKioskWithoutKeys(seed));

  it('a dead voter is replaced: the newcomer gets its vote once that one is retired', () => {
    const site = openSite(seed);
    site.crash(3);
    pair(site, 1, true);
    execute(site, 4, { op: 'change', change: { kind: 'retire', kiosk: 3 } });
    waitUntil(site, () => listMembers(site).join() === '1,2,4');
  });

  it('keys of the site file, and keys that have had a vote, wait for nobody', () => {
    const site = openSite(seed, { kiosks: 4 });
    pair(site, 1, true);
    waitUntil(site, () => listMembers(site).includes(5) && site.checker.inForce);
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 5 } });
    for (const kiosk of [1, 2, 3]) site.crash(kiosk);
    for (const kiosk of [1, 2]) site.start(kiosk);
    addKiosks(site, 1, [4, 5]);
  });

  it.each([0, 100])('a voter that has missed votes going and coming, and %i sales, forms a majority at once', (sales) => {
    const site = openSite(seed, { initialMembers: 4, snapshotEvery: 20 });
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 4 } });
    site.run(500);
    site.crash(2);
    for (let sale = 0; sale < sales; sale += 1) sell(site, 1);
    addKiosks(site, 1, [4]);
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
    for (const kiosk of [1, 3]) site.crash(kiosk);
    site.start(2);
    expect(awaitResult(site, site.buy(2), CUT_OFF_MS)).toMatchObject({ ok: true });
  });
});

describe.each(SEEDS)('votes and retirements, seed %i', (seed) => {
  it('a key is revoked only once its vote is no longer needed', () => retireNeededVoter(seed));

  it.each(['remove', 'retire'] as const)('%s is refused at once if it would cost the majority', (kind) => takeNeededVote(seed, kind));

  it('an incarnation that was replaced stops, and never gets the vote again', () => returnReplacedVoter(seed));

  it.each([1, 3, 4])('kiosk %i retires itself, gets its response, and never comes back', (kiosk) => {
    const site = openSite(seed, { kiosks: 4, keep: 5 });
    execute(site, 1, { op: 'change', change: { kind: 'leader', kiosk: 1 } });
    execute(site, kiosk, { op: 'change', change: { kind: 'retire', kiosk } });
    waitUntil(site, () => !site.kiosk(kiosk).engine!.canPropose, 1_000);
    expect(awaitResult(site, site.changeMembership(2, 'add', kiosk))).toMatchObject({ said: { code: 'kiosk_retired' } });
    checkIdle(site);
    expect(site.view(kiosk).connectedPeers).toEqual([]);
  });

  it('a kiosk that was retired while it was off is told so, and leaves its reserve alone', () => {
    const site = openSite(seed, { keep: 5 });
    waitUntil(site, () => site.kiosk(3).shop.reserves.open.length === 3);
    site.run(500);
    site.crash(3);
    execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 3 } });
    site.start(3);
    waitUntil(site, () => site.kiosk(3).engine!.findFenceReason()?.code === 'own_key_retired');
    restartOffline(site, 3);
    const sale = site.buy(3);
    site.run(3_000);
    expect(sale).toMatchObject({ result: null, failure: 'no_majority' });
  });
});

describe.each(SEEDS)('kiosks without a vote, seed %i', (seed) => {
  // Even by day, there are more kiosks than a site can have voters, and they miss two snapshots.
  const [laptopCount, saleCount] = DEPTH === 'nightly' ? [12, 200] : [7, 110];
  slowIt(`${laptopCount} sell beside three voters, are off for a season, and catch up`, () => {
    const site = openSite(seed, { keep: 5, snapshotEvery: 50 });
    const laptops = Array.from({ length: laptopCount }, (_, index) => pair(site, index + 1, false));
    for (const kiosk of laptops) sell(site, kiosk);
    expect([
      listMembers(site),
      site
        .kiosk(1)
        .shop.reserves.open.map(({ kiosk }) => kiosk)
        .sort(),
    ]).toEqual([
      [1, 2, 3],
      [1, 2, 3],
    ]);
    for (const kiosk of laptops) site.crash(kiosk);
    const successor = pair(site, 1, true);
    waitUntil(site, () => listMembers(site).includes(successor) && site.checker.inForce);
    execute(site, 2, { op: 'change', change: { kind: 'retire', kiosk: 1 } });
    for (let sale = 0; sale < saleCount; sale += 1) sell(site, successor);
    for (const kiosk of laptops) site.start(kiosk);
    for (const kiosk of laptops) sell(site, kiosk);
    awaitConvergence(site);
    expect(site.soldCount(laptops[0]!)).toBe(saleCount + 2 * laptopCount);
  });

  it('one that knows none of the running kiosks hears of strangers, but not one that is merely cut off', () => {
    const site = openSite(seed, { initialMembers: 1 });
    const laptop = pair(site, 1, false);
    restartOffline(site, laptop);
    const successor = pair(site, 1, true);
    waitUntil(site, () => listMembers(site).includes(successor) && site.checker.inForce);
    execute(site, successor, { op: 'change', change: { kind: 'retire', kiosk: 1 } });
    site.crash(1);
    site.isolate(laptop, true);
    site.run(20_000);
    expect(site.kiosk(laptop).engine!.hearsStrangers).toBe(false);
    site.heal();
    waitUntil(site, () => site.kiosk(laptop).engine!.hearsStrangers);
    expect(site.kiosk(laptop).engine!.isShutOut).toBe(false);
  });

  slowIt('a tenth kiosk sells, and gets its vote when one is given up', () => {
    const site = openSite(seed, { initialMembers: MEMBERS_MAX });
    const tenth = pair(site, 1, true);
    sell(site, tenth);
    checkIdle(site);
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 2 } });
    waitUntil(site, () => listMembers(site).includes(tenth));
  });
});
