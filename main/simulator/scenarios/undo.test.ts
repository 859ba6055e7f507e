import { describe, expect, it } from 'vitest';
import { awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, sell, waitUntil } from './harness';

describe.each(SEEDS)('undoing, seed %i', (seed) => {
  it('a sale cancelled during a partition stays cancelled after it heals, and its tickets go to someone else', () => {
    const site = openSite(seed, { capacity: 5 });
    const [kiosk, other] = leaderFirst(site);
    site.isolate(kiosk);
    const unknownSale = site.buy(kiosk, 4, 'ghost');
    site.run(2_000);
    site.withdraw(kiosk, unknownSale);
    const cancel = site.cancel(kiosk, 'ghost');
    site.run(2_000);
    expect(awaitResult(site, site.buy(other, 3))).toMatchObject({ ok: true });
    site.heal();
    expect(awaitResult(site, cancel)).toMatchObject({ ok: true, target: 'ghost' });
    expect(awaitResult(site, site.retry(other, unknownSale))).toMatchObject({ ok: false, reason: 'cancelled' });
    expect(awaitResult(site, site.buy(other, 2))).toMatchObject({ ok: true, remaining: 0 });
    awaitConvergence(site);
  });

  it('a cancel survives a crash of its kiosk and takes effect afterwards', () => {
    const site = openSite(seed);
    const [, kiosk, otherFollower] = leaderFirst(site);
    // The kiosk is cut off right after this buy, so it does not learn whether the sale went through.
    const unknownSale = site.buy(kiosk, 2, 'ghost');
    site.run(1);
    site.isolate(kiosk);
    site.run(500);
    site.cancel(kiosk, 'ghost', 'given-up');
    site.run(500);
    site.crash(kiosk);
    site.run(500);
    site.start(kiosk);
    expect(site.view(kiosk).pending.map(({ requestId }) => requestId)).toContain('given-up');
    site.heal();
    waitUntil(site, () => site.view(kiosk).pending.every(({ requestId }) => requestId !== 'given-up'), 5_000);
    expect(awaitResult(site, site.retry(otherFollower, unknownSale))).toMatchObject({ ok: false, reason: 'cancelled' });
    awaitConvergence(site);
    expect(site.soldCount(otherFollower)).toBe(0);
  });

  it('a request that left a kiosk before its crash is pending after the restart, until the log answers', () => {
    const site = openSite(seed);
    const [leader, kiosk] = leaderFirst(site);
    waitUntil(site, () => site.view(kiosk).canPropose);
    site.cutOneWay(leader, kiosk);
    const sale = site.buy(kiosk, 2, 'in-flight');
    site.run(12);
    site.isolate(kiosk);
    site.run(100);
    site.crash(kiosk);
    site.start(kiosk);
    // The restarted kiosk is cut off and can't find out whether the buy succeeded, so the request must still be listed as pending.
    expect(site.view(kiosk).pending.map(({ requestId }) => requestId)).toEqual(['in-flight']);
    site.heal();
    expect(awaitResult(site, site.retry(kiosk, sale))).toMatchObject({ ok: true });
    expect(site.view(kiosk).pending).toEqual([]);
    awaitConvergence(site);
    expect(site.soldCount(kiosk)).toBe(2);
  });

  it('the first claim at any kiosk prints the original, later ones print copies; then only void undoes the sale', () => {
    const site = openSite(seed, { capacity: 10 });
    const sale = sell(site, 1, 2, 'sale');
    // The power fails between the claim and the answer: nobody knows whether a page was printed.
    const lostClaim = site.print(1, sale.sale, [1, 2], 'claim');
    site.run(6);
    site.crash(1);
    const secondResult = awaitResult(site, site.print(2, sale.sale, [1, 2]));
    expect(secondResult).toMatchObject({ ok: true, op: 'print' });
    const firstResult = awaitResult(site, site.retry(3, lostClaim));
    // One of the two print requests gets the originals of both tickets, and the other gets copy 1 of each.
    const copies = [firstResult, secondResult].map((result) => (result.ok && result.op === 'print' ? result.copies.join() : ''));
    expect(copies.sort()).toEqual(['0,0', '1,1']);
    expect(awaitResult(site, site.cancel(2, 'sale'))).toMatchObject({ ok: false, reason: 'printed' });
    expect(awaitResult(site, site.void(3, sale.sale))).toMatchObject({ ok: true, total: 2_406 });
    expect(awaitResult(site, site.void(2, sale.sale))).toMatchObject({ ok: false, reason: 'already_void' });
    expect(awaitResult(site, site.print(2, sale.sale, [1]))).toMatchObject({ ok: false, reason: 'already_void' });
    // The lowest free numbers are sold first.
    expect(awaitResult(site, site.buy(2, 3))).toMatchObject({ ok: true, items: [{ tickets: [1, 2, 3] }] });
    site.start(1);
    awaitConvergence(site);
  });

  it.each([1, 2])('when a cancel at kiosk %i races a buy at kiosk 1, the tickets are unsold exactly if it succeeds', (kiosk) => {
    const site = openSite(seed, { capacity: 3 });
    const sale = site.buy(1, 3, 'raced');
    site.run(seed % 5);
    const cancelResult = awaitResult(site, site.cancel(kiosk, 'raced'));
    // Once the sale is made, only its owner may cancel it.
    const isTooLate = awaitResult(site, sale).ok && kiosk !== 1;
    expect(cancelResult).toMatchObject(isTooLate ? { said: { code: 'may_be_printed' } } : { ok: true });
    expect(awaitResult(site, site.buy(3, 3)).ok).toBe(!isTooLate);
    awaitConvergence(site);
  });
});
