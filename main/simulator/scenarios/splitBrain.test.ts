import { describe, expect, it } from 'vitest';
import { CUT_OFF_MS } from '../../engine/progress';
import type { Standing } from '../../engine/rights';
import { claimToBeAhead } from '../attacks';
import type { Site } from '../site';
import { sellDuringDispute } from './dispute';
import { addKiosks, awaitConvergence, awaitResult, openSite, SEEDS, waitUntil } from './harness';

/** Opens a site, loses all kiosks but kiosk 1, and recovers that one. The kiosks in `added` then rejoin it. */
function openRecoveredSite(seed: number, options: Parameters<typeof openSite>[1], added: readonly number[]): Site {
  const site = openSite(seed, options);
  awaitConvergence(site);
  for (const kiosk of site.kiosks.keys()) if (kiosk !== 1) site.crash(kiosk);
  site.run(3_000);
  site.recover(1);
  for (const kiosk of added) {
    site.wipe(kiosk, true);
    site.start(kiosk);
  }
  addKiosks(site, 1, added);
  awaitConvergence(site);
  return site;
}

/** Restarts a kiosk without its data and its network, and waits until it is cut off. */
function emptyAlone(site: Site, kiosk: number): void {
  site.crash(kiosk);
  site.wipe(kiosk, true);
  site.isolate(kiosk, true);
  site.start(kiosk);
  site.run(CUT_OFF_MS + 1_000);
}

describe.each(SEEDS)('the split-brain guard, seed %i', (seed) => {
  it('stops offline sales during a dispute, and after a restart without a network', () => {
    const { site, sale } = sellDuringDispute(seed);
    expect(site.kiosk(1).engine!.problem?.code).toBe('states_differ');
    expect(sale.result).toBeNull();
    for (const kiosk of [1, 2]) site.crash(kiosk);
    site.start(1);
    const laterSale = site.buy(1);
    site.run(3_000);
    expect(site.kiosk(1).engine!.fences.reason?.code).toBe('states_differ');
    expect(laterSale).toMatchObject({ result: null, failure: 'no_majority' });
  });

  it('tells a kiosk that rejoins who was retired or stolen, even if only the keyring of the recovered kiosk knew', () => {
    const site = openSite(seed, { initialMembers: 4, kiosks: 6 });
    awaitConvergence(site);
    for (const kiosk of [2, 3, 4, 5, 6]) site.crash(kiosk);
    site.run(3_000);
    const { keyring, tickets } = site.kiosk(1);
    Object.assign(keyring, { retired: [4, 5], generation: 1, slot: tickets.applied + 50 });
    keyring.levels.set(6, 'stolen');
    site.recover(1);
    site.wipe(2, true);
    site.start(2);
    addKiosks(site, 1, [2]);
    awaitConvergence(site);
    for (const kiosk of [1, 2])
      expect([3, 4, 5, 6].map((peer) => site.kiosk(kiosk).engine!.peers.standing(peer))).toEqual([
        'dropped',
        'retired',
        'retired',
        'stolen',
      ]);
    site.wipe(5, true);
    site.start(5);
    addKiosks(site, 2, [5]);
    expect(awaitResult(site, site.buy(5))).toMatchObject({ ok: true });
  });

  it('gives a dropped kiosk no more rights than a retired one at an emptied kiosk, cut off or at any slot of its replay', () => {
    const site = openRecoveredSite(seed, { kiosks: 4, snapshotEvery: 1_000 }, [2, 4]);
    const standings = new Set<Standing>();
    const note = () => standings.add(site.kiosk(2).engine!.peers.standing(3, site.kiosk(1).engine!.peers.epochs));
    emptyAlone(site, 2);
    note();
    site.onApplied = (id) => id === 2 && note();
    site.heal();
    waitUntil(site, () => site.kiosk(2).tickets.applied === site.kiosk(1).tickets.applied);
    expect([...standings]).toEqual(['retired', 'dropped']);
  });

  it('ends a replay even if a dropped kiosk claims to have more of the log', () => {
    const site = openRecoveredSite(seed, { kiosks: 4 }, [2]);
    emptyAlone(site, 4);
    const peer = { ...site.kiosk(3).member, supports: 1, observedVote: null };
    site.kiosk(4).input({ type: 'connected', peer, epochs: claimToBeAhead(site.kiosk(1).engine!.peers.epochs) });
    site.heal();
    waitUntil(site, () => site.kiosk(4).engine!.peers.isLogCurrent);
  });

  it('tells the kiosks that the last recovery has dropped from those of earlier ones', () => {
    const site = openRecoveredSite(seed, { kiosks: 4 }, [2, 4]);
    const listKiosks = () => site.kiosk(1).engine!.peers.listKiosks();
    expect(listKiosks()).toMatchObject({ dropped: [3], lastDropped: [3] });
    for (const kiosk of [2, 4]) site.crash(kiosk);
    site.run(3_000);
    site.recover(1);
    waitUntil(site, () => listKiosks().dropped.length === 3);
    expect(listKiosks().lastDropped.toSorted()).toEqual([2, 4]);
  });

  it('lets an emptied kiosk load the log from a dropped kiosk that was added again, once add_kiosk has named it there', () => {
    const site = openRecoveredSite(seed, { kiosks: 4, snapshotEvery: 1_000 }, [2, 4]);
    site.crash(2);
    site.wipe(3, true);
    site.start(3);
    addKiosks(site, 1, [3]);
    site.run(1_000);
    for (const kiosk of [1, 4]) site.crash(kiosk);
    site.run(3_000);
    site.recover(3);
    emptyAlone(site, 2);
    site.heal();
    site.changeMembership(3, 'add', 2);
    site.run(5_000);
    expect(site.kiosk(2).tickets.applied).toBe(0);
    site.changeMembership(2, 'add', 3).retries = false;
    waitUntil(site, () => site.view(2).members.length === 2 && site.view(2).canPropose, 20_000);
  });

  it.each([1_000, 5])(
    'undoes a needless recovery through kiosks that were dropped before too, with a snapshot every %i slots',
    (snapshotEvery) => {
      const site = openRecoveredSite(seed, { snapshotEvery }, [2, 3]);
      // The checker follows only one log, so the second recovery is left out, and only the keyring is kept that the undo leaves.
      const { keyring, tickets } = site.kiosk(1);
      site.crash(1);
      keyring.epochs = [...keyring.epochs, { slot: tickets.applied + 1, hash: 'needless' }];
      site.wipe(1, true);
      site.start(1);
      expect(awaitResult(site, site.changeMembership(2, 'readmit', 1), 20_000)).toMatchObject({ ok: true });
      expect(awaitResult(site, site.buy(1), 20_000)).toMatchObject({ ok: true });
    },
  );

  it('holds back an old majority that returns after a recovery', () => {
    const site = openSite(seed);
    awaitResult(site, site.buy(3));
    awaitConvergence(site);
    for (const kiosk of [1, 2]) site.crash(kiosk);
    site.run(3_000);
    site.recover(3);
    awaitResult(site, site.buy(3));
    for (const kiosk of [1, 2]) site.start(kiosk);
    // Until they have heard from kiosk 3, kiosks 1 and 2 can't know of the recovery.
    site.run(1_000);
    const oldGenerationSale = site.buy(1);
    // Run for longer than a kiosk remembers a single handshake, to show that the old majority stays blocked.
    site.run(20_000);
    expect(oldGenerationSale).toMatchObject({ result: null, failure: 'no_majority' });
    expect([1, 2, 3].map((kiosk) => site.kiosk(kiosk).engine!.problem?.code)).toEqual(['older_generation', 'older_generation', undefined]);
    expect(awaitResult(site, site.buy(3))).toMatchObject({ ok: true });
  });
});
