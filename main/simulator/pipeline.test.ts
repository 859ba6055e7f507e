// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { NO_FAULTS } from './faults';
import { leaderFirst, openSite, SEEDS } from './scenarios/harness';

const SALE_COUNT = 6;
const BETWEEN_SALES_MS = 3;

/** Sells at a follower in quick succession. Returns how long the slowest sale took, and how many slots they all needed. */
function sellInBurst(seed: number, { roundTripMs, syncMs }: { roundTripMs: number; syncMs: number }) {
  const faults = { ...NO_FAULTS, delayMin: roundTripMs / 2, delayMax: roundTripMs / 2, syncMin: syncMs, syncMax: syncMs };
  const site = openSite(seed, { batchesInFlight: 2, faults });
  site.run(3_000);
  const [leader, buyer] = leaderFirst(site);
  const [start, firstSlot] = [site.now, site.view(leader).applied];
  const sales = [];
  let slowestMs = 0;
  for (; site.now < start + 500; site.run(1)) {
    if (sales.length < SALE_COUNT && site.now - start >= sales.length * BETWEEN_SALES_MS)
      sales.push({ at: site.now, request: site.buy(buyer) });
    for (const { at, request } of sales) if (request.result === null) slowestMs = Math.max(slowestMs, site.now - at);
  }
  expect(sales.map(({ request }) => request.result?.ok)).toEqual(Array(SALE_COUNT).fill(true));
  return { slowestMs, slotCount: site.view(leader).applied - firstSlot };
}

describe.each(SEEDS)('a burst of sales at a follower, seed %i', (seed) => {
  it('takes one round trip each if the kiosks are far apart', () => {
    expect(sellInBurst(seed, { roundTripMs: 30, syncMs: 1 }).slowestMs).toBeLessThan(36);
  });

  it('shares slots if it only waits for the disks', () => {
    expect(sellInBurst(seed, { roundTripMs: 2, syncMs: 20 }).slotCount).toBeLessThanOrEqual(3);
  });
});
