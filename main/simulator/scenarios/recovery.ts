import { expect } from 'vitest';
import { OTHER_LOG_TTL_MS } from '../../core/engine/trust/splitBrainGuard';
import type { Site, SiteOptions } from '../site';
import { awaitConvergence, awaitResult, execute, openSite, restartOffline, sell } from './harness';

/** Opens a site, loses all kiosks but kiosk 1, and recovers that one. */
export function openRecoveredSite(seed: number, options: Partial<SiteOptions> = {}): Site {
  const site = openSite(seed, options);
  awaitConvergence(site);
  for (const kiosk of site.kiosks.keys()) if (kiosk !== 1) site.crash(kiosk);
  site.run(3_000);
  site.recover(1);
  return site;
}

/** Lets the old majority of a recovered site return. Nobody may sell. `earlierSale` is the request id of a sale at kiosk 1. */
export function meetOtherLog(seed: number) {
  const site = openRecoveredSite(seed);
  const earlierSale = 'earlier';
  sell(site, 1, 1, earlierSale);
  for (const kiosk of [2, 3]) site.start(kiosk);
  // This is longer than a single report counts.
  site.run(OTHER_LOG_TTL_MS + 5_000);
  const sales = [1, 2, 3].map((kiosk) => Object.assign(site.buy(kiosk), { retries: false }));
  site.run(1_000);
  expect(sales.map(({ failure }) => failure).join(), 'two logs in sight').toBe('faulty,faulty,faulty');
  return { site, earlierSale };
}

/** Lets one of three old members return. It must stop, and the recovered site must not. */
export function startOldMinority(seed: number): void {
  const site = openRecoveredSite(seed);
  site.start(2);
  site.run(5_000);
  expect([1, 2].map((kiosk) => site.kiosk(kiosk).engine!.otherLog?.code).join(), 'who stops').toBe(',other_log_sells');
  sell(site, 1);
}

/** Tries to give a vote to the emptied spare of the site file after a recovery, before and after it is retired. */
export function addLeftBehindKiosk(seed: number): void {
  const site = openRecoveredSite(seed, { initialMembers: 3, kiosks: 4 });
  site.wipe(4, true);
  site.start(4);
  for (const isRetired of [false, true]) {
    if (isRetired) execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 4 } });
    expect(awaitResult(site, site.changeMembership(1, 'add', 4)), 'a recovery is final').toMatchObject({
      said: { code: isRetired ? 'kiosk_retired' : 'kiosk_left_behind' },
    });
  }
  expect(site.kiosk(4).shop.applied).toBe(0);
}

/** Sells through outages, restarts and frequent checkpoints. Returns how many commands any journal has had twice in a row. */
export function sellThroughCheckpoints(seed: number): number {
  const site = openSite(seed, { snapshotEvery: 2 });
  const { random } = site;
  const doubled = new Set<string>();
  for (let round = 0; round < 40; round += 1) {
    const id = random.pick([site.leader() ?? 1, random.int(1, 3)]);
    // The next command often comes while this one's snapshot is being saved.
    const earlier = site.buy(id);
    for (let ms = 0; ms < 2_000 && earlier.result === null; ms += 1) site.run(1);
    if (random.chance(0.6)) site.isolate(id);
    const request = site.buy(id);
    if (random.chance(0.5)) site.withdraw(id, request);
    site.run(random.pick([1, 20, 2_000]));
    if (random.chance(0.2)) restartOffline(site, id);
    site.heal();
    if (random.chance(0.3)) site.retry(id, request);
    for (const { disk } of site.kiosks.values()) {
      const ids = disk.records.map((record) => (record.t === 'pending' ? record.command.requestId : null));
      for (const [index, requestId] of ids.entries()) if (requestId !== null && requestId === ids[index + 1]) doubled.add(requestId);
    }
  }
  return doubled.size;
}
