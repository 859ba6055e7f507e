import { describe, expect, it } from 'vitest';
import { awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, waitUntil } from './harness';

describe.each(SEEDS)('clients, seed %i', (seed) => {
  it('a request is sold once, at whichever kiosk the clerk repeats it', () => {
    const site = openSite(seed);
    const [leader, follower, otherFollower] = leaderFirst(site);
    const sale = site.buy(leader, 3);
    // The followers accept the sale, and the leader crashes before it answers.
    site.run(4);
    site.crash(leader);
    const firstRetry = site.retry(follower, sale);
    const secondRetry = site.retry(otherFollower, sale);
    const firstResult = awaitResult(site, firstRetry);
    expect(firstResult).toMatchObject({ ok: true });
    expect(awaitResult(site, secondRetry)).toEqual(firstResult);
    site.start(leader);
    site.run(2_000);
    expect(awaitResult(site, site.retry(leader, sale))).toEqual(firstResult);
    awaitConvergence(site);
    expect(site.soldCount(follower)).toBe(3);
  });

  it('a used id with other contents is refused', () => {
    const site = openSite(seed);
    awaitResult(site, site.buy(1, 2, 'same'));
    awaitConvergence(site);
    expect(awaitResult(site, site.buy(2, 3, 'same'))).toMatchObject({ ok: false, reason: 'id_reused' });
    expect(site.soldCount(1)).toBe(2);
  });

  it('if two kiosks ask for the last ticket, one gets it', () => {
    const site = openSite(seed, { capacity: 5 });
    awaitResult(site, site.buy(1, 4));
    awaitConvergence(site);
    const results = [2, 3].map((kiosk) => site.buy(kiosk, 1)).map((request) => awaitResult(site, request));
    expect(results.filter(({ ok }) => ok)).toHaveLength(1);
    expect(results.find(({ ok }) => !ok)).toMatchObject({ reason: 'sold_out' });
    awaitConvergence(site);
  });

  it('a request for more tickets than are left is refused and gets none', () => {
    const site = openSite(seed, { capacity: 5 });
    awaitResult(site, site.buy(1, 3));
    expect(awaitResult(site, site.buy(2, 3))).toMatchObject({ ok: false, reason: 'not_enough', remaining: 2 });
    expect(awaitResult(site, site.buy(3, 2))).toMatchObject({ ok: true, remaining: 0 });
  });

  it('a read is confirmed only by a new heartbeat round with a majority', () => {
    const site = openSite(seed);
    const leader = site.leader()!;
    awaitResult(site, site.buy(leader, 1));
    const read = site.read(leader);
    waitUntil(site, () => read.confirmed, 1_000);
    site.pause(leader, 10_000);
    const other = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    awaitResult(site, site.buy(other, 1));
    const staleRead = site.read(leader);
    site.run(10_000);
    // The old leader runs again. The checker has compared every confirmed read with all sales answered before it.
    waitUntil(site, () => staleRead.confirmed, 5_000);
    awaitConvergence(site);
  });
});
