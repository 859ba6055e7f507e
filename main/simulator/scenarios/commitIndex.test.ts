// @slow: it runs for seconds.

import { expect, it } from 'vitest';
import { TICK_MS } from '../../paxos/timing';
import type { Site } from '../site';
import { execute, openSite, restartOffline, SEEDS, sell } from './harness';

const KIOSKS = [1, 2, 3];
const TICKET = { event: 'demo', number: 1 };

it.each<[string, (site: Site, sale: string) => unknown]>([
  ['sale', (site) => sell(site, 2)],
  ['print', (site, sale) => site.print(2, sale, [TICKET.number])],
  ['scan', (site, sale) => execute(site, 2, { op: 'admit', action: 'in', sale, ...TICKET, gate: 'demo' })],
])('every disk knows soon that the last %s is chosen, and still does after a power cut', (_what, act) => {
  const site = openSite(1);
  const { sale } = sell(site, 1);
  site.run(1_000);
  const before = site.kiosk(1).shop.applied;
  act(site, sale);
  site.run(10 * TICK_MS);
  for (const id of KIOSKS) restartOffline(site, id);
  site.run(TICK_MS);
  expect(KIOSKS.map((id) => site.kiosk(id).shop.applied)).toEqual(KIOSKS.map(() => before + 1));
});

it.each(SEEDS)('a busy site does not write its commit index for each entry, with a vote or without: seed %i', (seed) => {
  const site = openSite(seed, { kiosks: 4, capacity: 1_000, snapshotEvery: 10_000 });
  const countWrites = () => [...site.kiosks.values()].map(({ disk }) => disk.records.filter(({ t }) => t === 'commit').length);
  sell(site, 1);
  site.run(1_000);
  const before = countWrites();
  for (let count = 0; count < 200; count += 1) {
    site.buy(KIOSKS[count % 3]!);
    site.run(TICK_MS / 5);
  }
  expect(site.kiosk(4).shop.applied).toBeGreaterThan(50);
  for (const [index, count] of countWrites().entries()) expect(count - before[index]!).toBeLessThanOrEqual(3);
});
