// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { NO_FAULTS } from '../faults';
import { EPOCH_MS } from '../kiosk';
import type { Site, SiteOptions } from '../site';
import { awaitConvergence, awaitResult, openSite, restartOffline, SEEDS, sell, waitUntil } from './harness';

const reserves = (site: Site, id = 1) => site.kiosk(id).shop.reserves;
const escrowView = (site: Site, id: number) => site.kiosk(id).engine!.viewReserve()!;

/** Opens a site with 100 tickets, and waits until each of its three kiosks has a reserve, by default of ten tickets. */
function openSiteWithReserves(seed: number, options: Partial<SiteOptions> = {}): Site {
  const site = openSite(seed, { keep: 10, capacity: 100, ...options });
  waitUntil(site, () => reserves(site).open.length === 3 && site.hasConverged());
  return site;
}

function cutOff(site: Site, id: number): void {
  site.isolate(id, true);
  waitUntil(site, () => escrowView(site, id).alone);
}

function reconnect(site: Site, id: number): void {
  site.heal();
  waitUntil(site, () => escrowView(site, id).unreported.length === 0 && escrowView(site, id).left.length > 0 && site.hasConverged());
}

describe.each(SEEDS)('reserves, seed %i', (seed) => {
  it('are off by default', () => {
    const site = openSite(seed, { keep: 0 });
    site.run(5_000);
    expect(site.checker.reserves.commands).toEqual([]);
    expect(site.kiosk(1).disk.ledger).toEqual([]);
  });

  it('let all kiosks sell at once after a power cut without a network, and report in pages', () => {
    const site = openSiteWithReserves(seed, { keep: 60, capacity: 1_000 });
    site.run(2_000);
    for (const id of [1, 2, 3]) {
      site.crash(id);
      site.isolate(id, true);
    }
    for (const id of [1, 2, 3]) {
      site.start(id);
      for (let remaining = 59; remaining >= 0; remaining -= 1) expect(sell(site, id)).toMatchObject({ unreported: true, remaining });
    }
    for (const id of [1, 2, 3]) reconnect(site, id);
    expect(escrowView(site, 2)).toMatchObject({ reported: { sales: 60, notes: [] }, left: [{ n: 60 }] });
    expect(site.soldCount(1)).toBe(180);
  });

  it('replace a try that was chosen while its answer was cut off', () => {
    const site = openSiteWithReserves(seed);
    const id = (site.leader()! % 3) + 1;
    for (const other of [1, 2, 3]) site.cutOneWay(other, id);
    const { sale } = sell(site, id, 2, 'x');
    expect(site.soldCount(site.leader()!)).toBe(2);
    reconnect(site, id);
    expect(escrowView(site, id).reported?.notes).toMatchObject([{ kind: 'replaced', sale }]);
    expect(site.soldCount(1)).toBe(2);
    for (const other of [1, 2, 3]) expect(sell(site, other, 2, 'x').sale).toBe(sale);
  });

  it('do not sell a request again that was answered just before a power cut', () => {
    const site = openSiteWithReserves(seed);
    const { sale } = sell(site, 3, 2, 'x');
    site.run(100);
    restartOffline(site, 3);
    const retry = site.buy(3, 2, 'x');
    sell(site, 3);
    reconnect(site, 3);
    expect(awaitResult(site, retry)).toMatchObject({ sale });
    expect(site.soldCount(1)).toBe(3);
  });

  it("do not cancel the other kiosk's sale of a request that was sold twice", () => {
    const site = openSiteWithReserves(seed);
    cutOff(site, 3);
    for (const id of [3, 1]) sell(site, id, 1, 'x');
    reconnect(site, 3);
    expect(awaitResult(site, site.cancel(3, 'x'))).toMatchObject({ said: { code: 'sold_alone' } });
  });

  it('stop a kiosk that has lost its ledger and its counter', () => {
    const site = openSiteWithReserves(seed);
    site.run(100);
    site.crash(3);
    site.loseRecords(3, 0);
    site.kiosk(3).disk.ledger = [];
    site.kiosk(3).moveFolder();
    site.start(3);
    expect(site.kiosk(3).stopped).toContain('its ledger is gone');
  });

  it('end in the ledger when nothing is to be kept, and begin again', () => {
    const site = openSiteWithReserves(seed);
    for (const [keep, lastRecordType] of [
      [0, 'ended'],
      [5, 'begun'],
    ] as const) {
      site.submit(1, { op: 'event', action: { kind: 'change', event: 'demo', keep } });
      waitUntil(site, () => site.kiosk(3).durableLedger.at(-1)?.t === lastRecordType && (escrowView(site, 3).left[0]?.n ?? 0) === keep);
    }
  });

  it('keep only the first customer waiting for a kiosk whose disk hangs', () => {
    const site = openSiteWithReserves(seed);
    const leader = site.leader()!;
    site.slowDisk((leader % 3) + 1, 100_000);
    expect(awaitResult(site, site.buy(leader, 95), 12_000)).toMatchObject({ remaining: 90 });
    expect(awaitResult(site, site.buy(leader, 95), 1_200)).toMatchObject({ remaining: 90 });
  });

  it('sell no request that is being cancelled, and cancel none that they have sold', () => {
    const site = openSiteWithReserves(seed);
    cutOff(site, 3);
    site.cancel(3, 'x');
    const cancelledBuy = site.buy(3, 1, 'x');
    sell(site, 3, 1, 'y');
    expect(awaitResult(site, site.cancel(3, 'y'))).toMatchObject({ ok: false, said: { code: 'sold_alone' } });
    reconnect(site, 3);
    expect(cancelledBuy.result).toMatchObject({ reason: 'cancelled' });
  });

  it('are reported before their shift is closed at the same kiosk', () => {
    const site = openSiteWithReserves(seed);
    awaitResult(site, site.submit(3, { op: 'shift', action: { kind: 'open', float: 0 } }));
    cutOff(site, 3);
    awaitResult(site, site.submit(3, { op: 'buy', items: [{ event: 'demo', category: 'adult', n: 1 }], shift: 1 }));
    const closeRequest = site.submit(3, { op: 'shift', action: { kind: 'close', shift: 1, counted: 1_205 } });
    site.heal();
    expect(awaitResult(site, closeRequest)).toMatchObject({ closed: { difference: 0 } });
  });

  it("keep the site's time at a kiosk whose clock is wrong", () => {
    const site = openSiteWithReserves(seed);
    site.kiosk(3).wallClockErrorMs = 5 * 3_600_000;
    site.run(2_000);
    cutOff(site, 3);
    const { sale } = sell(site, 3);
    expect(Math.abs(site.kiosk(3).engine!.findSale(sale)!.at - EPOCH_MS - site.now)).toBeLessThan(1_000);
  });

  it('come back for a buy that needs them, also where that takes more than a second', () => {
    const fastSite = openSiteWithReserves(seed);
    expect(awaitResult(fastSite, fastSite.buy(2, 100), 150)).toMatchObject({ ok: true });
    const slowSite = openSiteWithReserves(seed);
    slowSite.faults = { ...NO_FAULTS, delayMin: 300, delayMax: 350 };
    slowSite.run(20_000);
    expect(sell(slowSite, 2, 100).remaining).toBe(0);
  });

  it('of a kiosk that is cut off are named when the rest is sold out', () => {
    const site = openSiteWithReserves(seed);
    cutOff(site, 3);
    sell(site, 1, 90);
    expect(awaitResult(site, site.buy(2), 1_200)).toMatchObject({
      reason: 'sold_out',
      message: 'Demo is sold out; kiosk 3 holds 10 and is cut off',
    });
    sell(site, 3, 4);
    site.heal();
    expect(sell(site, 2, 6).remaining).toBe(0);
  });

  it('let both kiosks of a minority sell while they still reach each other', () => {
    const site = openSite(seed, { initialMembers: 5, keep: 10 });
    waitUntil(site, () => reserves(site).open.length === 5 && site.hasConverged());
    site.partition([1, 2], [3, 4, 5]);
    expect([1, 2, 3].map((id) => sell(site, id, 10).unreported)).toEqual([true, true, undefined]);
    for (const id of [1, 2]) reconnect(site, id);
    expect(site.soldCount(5)).toBe(30);
  });

  it('shrink with the pool', () => {
    const site = openSiteWithReserves(seed);
    sell(site, 1, 65);
    site.run(500);
    expect(site.kiosk(1).shop.events()[0]!.lent).toBeLessThanOrEqual(12);
    expect(site.checker.reserves.recalls).toBe(0);
  });

  it.each([true, false])('come back before their kiosk is removed if it is linked: %s', (linked) => {
    const site = openSiteWithReserves(seed);
    if (!linked) cutOff(site, 3);
    expect(awaitResult(site, site.changeMembership(1, 'remove', 3))).toMatchObject({ ok: true });
    expect(reserves(site).open.some(({ kiosk }) => kiosk === 3)).toBe(!linked);
  });

  it('are written off as stolen once a kiosk has locked their holder out', () => {
    const site = openSiteWithReserves(seed);
    site.crash(3);
    site.lockOut(1, 3);
    waitUntil(site, () => reserves(site).open.length === 2);
    awaitConvergence(site);
    expect(site.kiosk(1).shop.events()[0]).toMatchObject({ remaining: 90, heldBack: 10 });
  });
});
