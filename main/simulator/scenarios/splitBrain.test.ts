import { describe, expect, it } from 'vitest';
import { Tickets } from '../../tickets';
import { sellDuringDispute } from './dispute';
import { addKiosks, awaitConvergence, awaitResult, openSite, SEEDS, waitUntil } from './harness';

describe.each(SEEDS.slice(0, 3))('the split-brain guard, seed %i', (seed) => {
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

  it('lets a dropped kiosk read nothing beyond the recovery at a kiosk that replays the log', () => {
    const site = openSite(seed, { kiosks: 4, snapshotEvery: 1_000 });
    awaitConvergence(site);
    for (const kiosk of [2, 3, 4]) site.crash(kiosk);
    site.run(3_000);
    site.recover(1);
    for (const kiosk of [2, 4]) {
      site.wipe(kiosk, true);
      site.start(kiosk);
    }
    addKiosks(site, 1, [2, 4]);
    awaitConvergence(site);
    site.crash(2);
    site.wipe(2, true);
    const readable = new Set<boolean>();
    site.onApplied = (id) => {
      const { engine, tickets } = site.kiosk(id);
      if (id === 2 && tickets.roster.isDropped(3)) readable.add(engine!.peers.mayTell(3, 'log-page'));
    };
    site.start(2);
    waitUntil(site, () => site.kiosk(2).tickets.applied === site.kiosk(1).tickets.applied);
    expect([...readable]).toEqual([false]);
  });

  it('takes no snapshot at an emptied kiosk from a dropped kiosk, if the true log could follow it', () => {
    const site = openSite(seed);
    awaitConvergence(site);
    const earlier = new Tickets(site.kiosk(1).tickets.snapshot());
    for (const kiosk of [2, 3]) site.crash(kiosk);
    site.run(3_000);
    site.recover(1);
    site.wipe(2, true);
    site.start(2);
    addKiosks(site, 1, [2]);
    awaitConvergence(site);
    site.crash(2);
    site.wipe(2, true);
    site.isolate(2, true);
    site.start(2);
    const { peers } = site.kiosk(2).engine!;
    for (const state of [earlier, site.kiosk(1).tickets])
      expect([1, 3].map((sender) => peers.acceptsSnapshot(state, sender))).toEqual([true, false]);
  });

  it.each([1_000, 5])(
    'undoes a needless recovery through kiosks that were dropped before too, with a snapshot every %i slots',
    (snapshotEvery) => {
      const site = openSite(seed, { snapshotEvery });
      awaitConvergence(site);
      for (const kiosk of [2, 3]) site.crash(kiosk);
      site.run(3_000);
      site.recover(1);
      for (const kiosk of [2, 3]) {
        site.wipe(kiosk, true);
        site.start(kiosk);
      }
      addKiosks(site, 1, [2, 3]);
      awaitConvergence(site);
      // The checker follows only one log, so the second recovery is left out, and only its keyring is kept.
      const { keyring, tickets } = site.kiosk(1);
      site.crash(1);
      Object.assign(keyring, { dropped: [2, 3], epochs: [...keyring.epochs, { slot: tickets.applied + 1, hash: 'needless' }] });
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
