// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, startOver, waitUntil } from './harness';

describe.each(SEEDS)('lost data, seed %i', (seed) => {
  it.each(['memory', 'journals'])('peers notice from their %s that a disk has lost records, and the kiosk does not vote', (source) => {
    const site = openSite(seed);
    // Damage a follower's disk. The leader can then notice the loss, because it is the only kiosk that receives the follower's votes.
    const leader = site.awaitLeader();
    const follower = leader === 2 ? 1 : 2;
    for (let sale = 0; sale < 10; sale += 1) awaitResult(site, site.buy(leader, 1));
    // Wait for the peers to journal the votes that they have seen, which they do once a second.
    site.run(2_500);
    for (const kiosk of source === 'memory' ? [follower] : [1, 2, 3]) site.crash(kiosk);
    site.loseRecords(follower, 14);
    // The third kiosk comes last. It has seen none of these votes, so the follower could elect a leader with it before it meets the witness.
    for (const kiosk of [leader, follower]) site.start(kiosk);
    waitUntil(site, () => site.kiosk(follower).stopped !== null, 3_000);
    for (const kiosk of [1, 2, 3]) if (kiosk !== follower) site.start(kiosk);
    expect(site.kiosk(follower).stopped).toMatch(/the disk has lost data, so this kiosk must not vote/);
    site.wipe(follower, true);
    site.start(follower);
    awaitResult(site, site.buy(leader, 1));
    waitUntil(site, () => site.view(follower).role !== 'learner', 5_000);
    awaitConvergence(site);
  });

  it('a wiped member gets its vote back by itself, as a new incarnation; its old incarnation no longer counts', () => {
    const site = openSite(seed);
    const [leader, victim, other] = leaderFirst(site);
    awaitResult(site, site.buy(leader, 2));
    site.crash(victim);
    site.wipe(victim, true);
    site.start(victim);
    waitUntil(site, () => site.view(victim).lostData, 5_000);
    waitUntil(site, () => site.view(leader).areMembersEffective && !site.view(victim).lostData, 10_000);
    expect(site.checker.members).toHaveLength(3);
    // The new incarnation's vote counts, so the site sells without the other kiosk.
    site.crash(other);
    expect(awaitResult(site, site.buy(leader, 1))).toMatchObject({ ok: true });
    site.start(other);
    awaitConvergence(site);
  });

  it('a kiosk whose folder was lost never founds a site, whatever its site file says', () => {
    const site = openSite(seed);
    awaitResult(site, site.buy(1, 1));
    for (const kiosk of [1, 2, 3]) site.crash(kiosk);
    for (const kiosk of [1, 2, 3]) site.wipe(kiosk, true);
    for (const kiosk of [1, 2, 3]) site.start(kiosk);
    site.run(5_000);
    for (const kiosk of [1, 2, 3]) expect(site.view(kiosk)).toMatchObject({ role: 'learner', commitIndex: 0 });
  });

  it('after any failed write a kiosk sends nothing more, and the others continue to sell', () => {
    for (let moment = 0; moment < 8; moment += 1) {
      const site = openSite(seed, { snapshotEvery: 6, keptSlots: 1 });
      const victim = ((seed + moment) % 3) + 1;
      const others = [1, 2, 3].filter((kiosk) => kiosk !== victim);
      for (let sale = 0; sale < 4; sale += 1) site.buy((sale % 3) + 1, 1);
      site.run(2 * moment);
      site.failDisk(victim);
      for (let sale = 0; sale < 8; sale += 1) awaitResult(site, site.buy(others[sale % 2]!, 1));
      expect(site.kiosk(victim).isAlive).toBe(false);
      site.start(victim);
      waitUntil(site, () => !site.kiosk(victim).isAlive, 2_000, 'a disk that keeps failing');
      site.repairDisk(victim);
      awaitConvergence(site);
      // The repaired kiosk's vote counts again, so the site can sell without one of the others.
      site.crash(others[0]!);
      expect(awaitResult(site, site.buy(victim, 1))).toMatchObject({ ok: true });
    }
  });

  it('a recovered kiosk decides alone, also with a pending change, and never links with an older generation', () => {
    for (const hasPendingChange of [false, true]) {
      const site = openSite(seed, { kiosks: 4 });
      awaitResult(site, site.buy(1, 2));
      awaitConvergence(site);
      if (hasPendingChange) {
        site.changeMembership(3, 'add', 4);
        site.run(4 + seed);
        awaitConvergence(site);
      }
      for (const kiosk of [1, 2, 4]) site.crash(kiosk);
      // Only this kiosk has accepted the sale. A recovery is allowed to treat it as chosen.
      const pendingSale = site.buy(3, 1);
      site.run(3_000);
      expect(pendingSale.result).toBeNull();
      expect(site.view(3)).toMatchObject({ reachesMajority: false, canPropose: false });
      site.recover(3);
      expect(site.view(3)).toMatchObject({ generation: 2, members: [{ node: 3 }] });
      expect(awaitResult(site, pendingSale)).toMatchObject({ ok: true });
      expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true });
      site.start(1);
      const oldGenerationSale = site.buy(1, 1);
      site.run(3_000);
      expect(oldGenerationSale.result).toBeNull();
      expect(site.view(1)).toMatchObject({ generation: 1, connectedPeers: [] });
      site.crash(1);
      site.crash(3);
      site.start(3);
      expect(site.view(3).generation).toBe(2);
      const [first, second] = startOver(site, 3, [1, 2]) as [number, number];
      expect(awaitResult(site, site.buy(second, 1))).toMatchObject({ ok: true });
      site.crash(3);
      expect(awaitResult(site, site.buy(first, 1))).toMatchObject({ ok: true });
      expect(site.view(second).generation).toBe(2);
    }
  });
});
