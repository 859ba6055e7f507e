// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import type { Site } from '../site';
import { awaitResult, restartOffline, SEEDS } from './harness';
import { loseCounter } from './lostCounter';

const findLostReserve = (site: Site) => site.kiosk(3).engine!.lostReserve;

function writeOff(site: Site, upTo: number): void {
  awaitResult(site, site.submit(3, { op: 'write-off', reserve: findLostReserve(site)!.id, soldUpTo: [{ event: 'demo', upTo }] }));
  site.run(5_000);
}

describe.each(SEEDS)('a kiosk without its ledger counter, seed %i', (seed) => {
  it('votes, reports its sales, and sells offline again after the write-off and a restart', () => {
    const { site, highest } = loseCounter(seed, 'intact');
    expect(site.soldCount(1)).toBe(3);
    writeOff(site, highest);
    restartOffline(site, 3);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true, unreported: true });
  });

  it('never frees a number whose sale it has forgotten, and stays idle', () => {
    const { site, highest } = loseCounter(seed, 'old');
    expect(site.soldCount(1)).toBe(2);
    writeOff(site, highest);
    const { applied } = site.kiosk(1).shop;
    site.run(10_000);
    expect(site.kiosk(1).shop.applied).toBe(applied);
    expect(site.kiosk(1).shop.reserves.all).toContainEqual(
      expect.objectContaining({ items: [expect.objectContaining({ tickets: [highest] })] }),
    );
  });
});
