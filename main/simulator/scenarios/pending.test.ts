import { describe, expect, it } from 'vitest';
import type { Site } from '../site';
import { awaitConvergence, awaitResult, leaderFirst, openSite, restartOffline, SEEDS, sell, waitUntil } from './harness';

function listPending(site: Site, kiosk: number): string[] {
  return site.view(kiosk).pending.map(({ requestId }) => requestId);
}

describe.each(SEEDS)('pending commands, seed %i', (seed) => {
  it('after a restart, are only those that the journal does not show as committed', () => {
    const site = openSite(seed);
    const [, kiosk] = leaderFirst(site);
    for (const id of ['sold', 'undone']) sell(site, kiosk, 1, id);
    awaitResult(site, site.cancel(kiosk, 'undone'));
    sell(site, kiosk, 1, 'last');
    site.isolate(kiosk);
    site.buy(kiosk, 1, 'lost');
    site.run(300);
    restartOffline(site, kiosk);
    expect(listPending(site, kiosk)).toEqual(['lost']);
  });

  it('include a withdrawn buy until any kiosk has cancelled it', () => {
    const site = openSite(seed);
    const [leader, kiosk] = leaderFirst(site);
    sell(site, kiosk);
    site.isolate(kiosk);
    const request = site.buy(kiosk, 1, 'withdrawn');
    site.withdraw(kiosk, request);
    site.heal();
    site.run(1_000);
    expect(listPending(site, kiosk)).toEqual(['withdrawn']);
    awaitResult(site, site.cancel(leader, 'withdrawn'));
    awaitConvergence(site);
    expect(listPending(site, kiosk)).toEqual([]);
  });

  it('include a buy that its kiosk proposed as leader, even if the message that deposes it replaces that entry', () => {
    const site = openSite(seed);
    const [leader, other] = leaderFirst(site);
    sell(site, leader);
    site.run(100);
    const { ballot, commitIndex } = site.view(leader);
    site.isolate(leader);
    site.withdraw(leader, site.buy(leader, 1, 'replaced'));
    const from = site.kiosk(other).identity;
    const entries = [{ slot: commitIndex + 1, value: { kind: 'no-op' } as const }];
    const message = { t: 'accept', ballot: { ...ballot, ...from, round: 9 }, commitIndex, entries } as const;
    site.kiosk(leader).input({ type: 'message', from, message });
    expect(listPending(site, leader)).toEqual(['replaced']);
  });

  it('survive the deletion of old journal records', () => {
    const site = openSite(seed, { snapshotEvery: 5 });
    const [leader, kiosk] = leaderFirst(site);
    sell(site, kiosk);
    site.isolate(kiosk);
    site.withdraw(kiosk, site.buy(kiosk, 1, 'withdrawn'));
    site.heal();
    for (let sale = 0; sale < 60; sale += 1) sell(site, leader);
    restartOffline(site, kiosk);
    expect(listPending(site, kiosk)).toEqual(['withdrawn']);
  });

  it.each([
    { stepsDown: 'without a majority', isRestarted: false },
    { stepsDown: 'without a majority', isRestarted: true },
    { stepsDown: 'before it misses its majority', isRestarted: false },
    { stepsDown: 'before it misses its majority', isRestarted: true },
  ])('are left out of a recovery if only their leader has them: steps down $stepsDown, restart: $isRestarted', (scenario) => {
    const site = openSite(seed);
    const [leader, ...others] = leaderFirst(site);
    sell(site, leader);
    site.isolate(leader);
    site.withdraw(leader, site.buy(leader, 1, 'unsent'));
    if (scenario.stepsDown !== 'without a majority') {
      const { ballot } = site.view(leader);
      const from = site.kiosk(others[0]).identity;
      site.kiosk(leader).input({ type: 'message', from, message: { t: 'reject', ballot, promised: { ...ballot, ...from, round: 9 } } });
    }
    for (const other of others) site.crash(other);
    waitUntil(site, () => !site.view(leader).reachesMajority);
    site.run(100);
    if (scenario.isRestarted) restartOffline(site, leader);
    site.recover(leader);
    site.run(500);
    expect(site.soldCount(leader)).toBe(1);
  });
});
