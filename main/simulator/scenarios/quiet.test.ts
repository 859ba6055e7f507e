// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { moreAtNight } from '../../../shared/testing/depth';
import type { Site } from '../site';
import { awaitResult, openSite, SEEDS, waitUntil } from './harness';

/** Runs the site for ten seconds, and returns the number of messages sent. */
function countMessages(site: Site): number {
  const sum = () => [...site.messageCounts.values()].reduce((total, count) => total + count, 0);
  const countBefore = sum();
  site.run(10_000);
  return sum() - countBefore;
}

function openIdleSite(seed: number): Site {
  const site = openSite(seed);
  awaitResult(site, site.buy(1));
  site.run(75_000);
  return site;
}

describe.each(SEEDS)('a site that nobody has used for a minute, seed %i', (seed) => {
  it('sends about a quarter of its messages, keeps its leader, and sells at once', () => {
    const site = openSite(seed);
    awaitResult(site, site.buy(1));
    site.run(1_000);
    const busyCount = countMessages(site);
    const leader = site.leader()!;
    const { ballot } = site.view(leader);
    site.run(65_000);
    expect(countMessages(site)).toBeLessThan(busyCount / 3);
    for (const kiosk of moreAtNight([(leader % 3) + 1], [leader, ((leader + 1) % 3) + 1])) {
      expect(awaitResult(site, site.buy(kiosk), 60)).toMatchObject({ ok: true });
      site.run(70_000);
    }
    expect([site.leader(), site.view(leader).ballot]).toEqual([leader, ballot]);
  });

  it('replaces a silent leader within about two seconds, and as fast as usual once somebody uses a kiosk', () => {
    for (const hasActivity of [false, true]) {
      const site = openIdleSite(seed);
      const leader = site.leader()!;
      const other = leader === 1 ? 2 : 1;
      if (hasActivity) site.kiosk(other).input({ type: 'activity' });
      site.run(100);
      site.pause(leader, 30_000);
      waitUntil(site, () => ![null, leader].includes(site.view(other).leader), hasActivity ? 700 : 3_000);
    }
  });
});
