import { describe, expect, it } from 'vitest';
import type { Site } from '../site';
import { awaitConvergence, awaitResult, leaderFirst, openSite, restartOffline, SEEDS, sell, waitUntil } from './harness';
import { sellThroughCheckpoints } from './recovery';

function listPending(site: Site, kiosk: number): string[] {
  return site.view(kiosk).pending.map(({ requestId }) => requestId);
}

/** Recovers a kiosk that lags behind the log, which the checker can't follow. */
function recoverUnchecked(site: Site, id: number) {
  const kiosk = site.kiosk(id);
  const soldBefore = site.soldCount(id);
  kiosk.engine!.step(kiosk.clock(), { type: 'recover', at: 0, tag: 'new' });
  return { soldBefore, soldAfter: site.soldCount(id) };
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

  it('are kept by a recovery if their leader has them from an earlier one', () => {
    const site = openSite(seed);
    const [first, ...others] = leaderFirst(site);
    awaitConvergence(site);
    site.onApplied = () => site.isolate(first, true);
    site.onSent = (from, _to, { t }) => t === 'accept' && from !== first && site.isolate(from);
    sell(site, first);
    waitUntil(site, () => others.includes(site.leader()!));
    const second = site.leader()!;
    waitUntil(site, () => !site.view(second).reachesMajority);
    expect(recoverUnchecked(site, second)).toEqual({ soldBefore: 0, soldAfter: 1 });
  });

  it('are kept by a recovery if their kiosk has forwarded them, confirmed them as leader, and lost power', () => {
    const site = openSite(seed, {
      priorities: new Map([
        [1, 2],
        [2, 1],
      ]),
    });
    awaitConvergence(site);
    site.crash(1);
    const request = site.buy(2);
    site.onApplied = (kiosk) => kiosk === 2 && site.runLater(0, () => request.result && site.crash(2));
    expect(awaitResult(site, request).ok).toBe(true);
    expect(site.view(3).ballot.node).toBe(2);
    restartOffline(site, 2);
    expect(recoverUnchecked(site, 2)).toEqual({ soldBefore: 0, soldAfter: 1 });
  });
});

it.each(SEEDS)('only a leader that steps down journals a command twice in a row, seed %i', (seed) => {
  expect(sellThroughCheckpoints(seed)).toBeGreaterThan(0);
});
