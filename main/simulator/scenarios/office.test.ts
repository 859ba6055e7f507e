// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { PIN } from '../../core/tickets/fixtures';
import { awaitConvergence, awaitResult, execute, leaderFirst, openSite, SEEDS, sell } from './harness';

describe.each(SEEDS)('the box office, seed %i', (seed) => {
  it('admits one person with a ticket that two doors scan at once, also if the leader dies meanwhile', () => {
    const site = openSite(seed);
    const { sale } = sell(site, 1);
    awaitConvergence(site);
    const [leader, ...others] = leaderFirst(site);
    const scan = (kiosk: number) => site.submit(kiosk, { op: 'admit', action: 'in', sale, event: 'demo', number: 1, gate: 'demo' });
    const scans = others.map(scan);
    site.run(4);
    site.crash(leader);
    const results = scans.map((request) => awaitResult(site, request));
    expect(results.filter(({ ok }) => ok)).toHaveLength(1);
    expect(results.find(({ ok }) => !ok)).toMatchObject({ reason: 'already_used', first: { slot: expect.any(Number) } });
    site.start(leader);
    awaitConvergence(site);
    expect(awaitResult(site, scan(leader))).toMatchObject({ reason: 'already_used' });
  });

  it('either counts a sale in the Z report or refuses it', () => {
    const site = openSite(seed);
    expect(awaitResult(site, site.submit(1, { op: 'shift', action: { kind: 'open', float: 1_000 } }))).toMatchObject({
      ok: true,
      shift: 1,
    });
    const items = [{ event: 'demo', category: 'adult', n: 2 }];
    const sales = [1, 2, 3].map((kiosk) => site.submit(kiosk, { op: 'buy', items, payment: { kind: 'cash' }, shift: 1 }));
    const closeRequest = site.submit(2, { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
    const lateSales = [1, 2, 3].map((kiosk) => site.submit(kiosk, { op: 'buy', items, payment: { kind: 'cash' }, shift: 1 }));
    const results = [...sales, ...lateSales].map((request) => awaitResult(site, request));
    const saleCount = results.filter(({ ok }) => ok).length;
    for (const result of results) if (!result.ok) expect(result.reason).toBe('no_shift');
    expect(awaitResult(site, closeRequest)).toMatchObject({ ok: true, closed: { z: 1, expected: 1_000 + saleCount * 2_405 } });
    awaitConvergence(site);
    expect(site.soldCount(1)).toBe(2 * saleCount);
  });

  it('is complete in the snapshot for a kiosk that was away', () => {
    const site = openSite(seed, { snapshotEvery: 5, keptSlots: 2 });
    const [leader, offlineKiosk] = leaderFirst(site);
    site.isolate(offlineKiosk);
    const clerk = { target: 'ann', name: 'Ann', permissions: ['clerks' as const], pin: PIN };
    execute(site, leader, { op: 'clerk', action: { kind: 'add', ...clerk } });
    awaitResult(site, site.submit(leader, { op: 'shift', action: { kind: 'open', float: 500 } }));
    awaitResult(site, site.submit(leader, { op: 'event', action: { kind: 'change', event: 'demo', capacity: 50 } }));
    for (let round = 0; round < 20; round += 1) awaitResult(site, site.buy(leader, 1));
    expect(awaitResult(site, site.submit(leader, { op: 'shift', action: { kind: 'close', shift: 1, counted: 500 } }))).toMatchObject({
      closed: { z: 1 },
    });
    site.heal();
    awaitConvergence(site);
    const { shop } = site.kiosk(offlineKiosk);
    expect([...shop.clerks.values()]).toMatchObject([{ id: 'ann', active: true }]);
    expect(shop.shifts.view(1)).toMatchObject({ closed: { z: 1 } });
    expect(shop.events()[0]).toMatchObject({ capacity: 50, sold: 20 });
    execute(site, offlineKiosk, { op: 'event', action: { kind: 'close', event: 'demo' } });
    expect(awaitResult(site, site.buy(leader, 1))).toMatchObject({ ok: false, reason: 'closed' });
    awaitConvergence(site);
  });
});
