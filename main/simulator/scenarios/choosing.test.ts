import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { ALPHA } from '../../paxos';
import { NO_FAULTS } from '../faults';
import { addKiosks, awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, waitUntil } from './harness';

describe.each(SEEDS)('choosing values, seed %i', (seed) => {
  it('a new leader that is behind learns the chosen slots before it proposes', () => {
    const site = openSite(seed);
    site.isolate(3);
    for (let sale = 0; sale < 5; sale += 1) awaitResult(site, site.buy(1, 2));
    const lengthBefore = site.checker.length;
    site.crash(1);
    site.heal();
    // Kiosk 3 has seen none of this. It must not propose a new value in a slot that kiosk 2 has applied.
    const request = site.buy(3, 1);
    expect(awaitResult(site, request)).toMatchObject({ ok: true });
    awaitConvergence(site);
    expect(site.checker.length).toBeGreaterThan(lengthBefore);
    expect(site.soldCount(3)).toBe(11);
  });

  it('from its first slot on, a majority of the new configuration decides', () => {
    const site = openSite(seed, { kiosks: 5 });
    awaitResult(site, site.changeMembership(1, 'add', 4));
    awaitConvergence(site);
    const addRequest = site.changeMembership(1, 'add', 5);
    // The change is chosen but not yet in force when kiosks 3 and 5 fail.
    waitUntil(site, () => site.checker.members.length === 5, 10_000);
    site.isolate(3);
    site.isolate(5);
    const sale = site.buy(1, 1);
    site.run(3_000);
    // Kiosks 1, 2 and 4 are a majority of the five, so sales continue. The checker verifies each slot against its own configuration.
    expect(awaitResult(site, sale)).toMatchObject({ ok: true });
    site.isolate(4);
    const blockedSale = site.buy(1, 1);
    site.run(3_000);
    // Kiosks 1 and 2 were a majority of the old three members, but are not a majority of the new five.
    expect(blockedSale.result).toBeNull();
    site.heal();
    awaitResult(site, addRequest);
    awaitResult(site, blockedSale);
    awaitConvergence(site);
    expect(site.soldCount(5)).toBe(2);
  });

  slowIt('each slot is decided by its own configuration, with a thousand sales queued around a change', () => {
    const site = openSite(seed, { kiosks: 5, capacity: 5_000 });
    const sales = Array.from({ length: 1_000 }, (_, index) => {
      if (index === 300) site.changeMembership(2, 'add', 4);
      if (index === 600) site.changeMembership(3, 'add', 5);
      return site.buy((index % 3) + 1, 1);
    });
    for (const sale of sales) awaitResult(site, sale, 30_000);
    waitUntil(site, () => site.checker.members.length === 5, 20_000);
    awaitConvergence(site, 20_000);
    expect(site.soldCount(5)).toBe(1_000);
  });

  it('a change comes into force without traffic, ALPHA slots later', () => {
    const site = openSite(seed, { kiosks: 4 });
    const slot = site.checker.length + 1;
    addKiosks(site, 1, [4]);
    expect(site.view(2).membersEffectiveFrom).toBe(slot + ALPHA);
    awaitConvergence(site);
    // Now a majority is three of four.
    site.isolate(3);
    expect(awaitResult(site, site.buy(1, 1))).toMatchObject({ ok: true });
    site.isolate(4);
    const blockedSale = site.buy(1, 1);
    site.run(3_000);
    expect(blockedSale.result).toBeNull();
  });

  it('a gap is filled with a no-op only if nobody in the majority has a value for it', () => {
    const site = openSite(seed);
    const [leader, ...others] = leaderFirst(site);
    // Some Accepts are lost while the leader has several in flight. Then the leader crashes.
    site.faults = { ...site.faults, loss: 0.4 };
    const sales = Array.from({ length: 12 }, () => {
      const request = site.buy(leader, 1);
      site.run(2);
      return request;
    });
    site.crash(leader);
    site.faults = { ...site.faults, loss: 0 };
    expect(awaitResult(site, site.buy(others[0]!, 1))).toMatchObject({ ok: true });
    site.start(leader);
    awaitConvergence(site);
    // Every sale that was answered must have succeeded. The checker has already compared each answer with the log.
    for (const sale of sales) if (sale.result !== null) expect(sale.result).toMatchObject({ ok: true });
  });

  it("after a restart, a kiosk's first ballot is higher than any that it sent before", () => {
    const site = openSite(seed);
    for (let round = 0; round < 5; round += 1) {
      const leader = site.awaitLeader();
      site.crash(leader);
      site.run(40);
      site.start(leader);
      site.run(1_500);
    }
    awaitResult(site, site.buy(2, 1));
    awaitConvergence(site);
  });

  slowIt('late, repeated and reordered messages change nothing, across elections and restarts', () => {
    const site = openSite(seed, {
      kiosks: 3,
      faults: {
        ...NO_FAULTS,
        loss: 0.05,
        duplication: 0.3,
        delayMin: 0,
        delayMax: 60,
        lateChance: 0.1,
        lateMax: 6_000,
        syncMin: 1,
        syncMax: 30,
      },
    });
    const sales = [];
    for (let round = 0; round < 12; round += 1) {
      for (let sale = 0; sale < 10; sale += 1) {
        sales.push(site.buy((sale % 3) + 1, 1));
        site.run(20);
      }
      const victim = (round % 3) + 1;
      site.crash(victim);
      site.run(600);
      site.start(victim);
      site.run(600);
    }
    site.faults = { ...site.faults, loss: 0, lateChance: 0 };
    site.run(7_000);
    awaitResult(site, site.buy(1, 1));
    awaitConvergence(site);
    const acknowledgedCount = sales.filter(({ result }) => result?.ok).length;
    expect(site.soldCount(1)).toBeGreaterThan(acknowledgedCount);
    expect(acknowledgedCount).toBeGreaterThan(30);
  });
});

slowIt('all messages of three elections and two restarts, repeated some snapshots later, change nothing', () => {
  const [snapshotEvery, laterSlots] = DEPTH === 'nightly' ? [1_000, 10_000] : [300, 620];
  const site = openSite(1, { capacity: 100_000, snapshotEvery, kiosks: 4 });
  site.recordMessages();
  for (let round = 0; round < 3; round += 1) {
    for (let sale = 0; sale < 40; sale += 1) awaitResult(site, site.buy((sale % 3) + 1, 1));
    const leader = site.leader()!;
    if (round === 1) addKiosks(site, leader, [4]);
    if (round === 2) awaitResult(site, site.changeMembership(leader, 'leader', (leader % 3) + 1));
    else {
      site.crash(leader);
      site.awaitLeader();
      site.start(leader);
      awaitConvergence(site);
    }
  }
  const targetLength = site.checker.length + laterSlots;
  while (site.checker.length < targetLength) {
    for (let sale = 0; sale < ALPHA; sale += 1) site.buy(site.leader() ?? 1, 1);
    site.run(15);
  }
  awaitConvergence(site);
  site.run(500);
  const kiosks = [1, 2, 3, 4];
  const readState = () =>
    kiosks.map((kiosk) => {
      const { role, ballot, leader, members } = site.view(kiosk);
      const promiseCount = site.kiosk(kiosk).disk.records.filter(({ t }) => t === 'promise').length;
      return { role, ballot, leader, members, promises: promiseCount, events: site.kiosk(kiosk).shop.events() };
    });
  const stateBefore = readState();
  const { length } = site.checker;
  expect(site.replayMessages()).toBeGreaterThan(5_000);
  expect(readState()).toEqual(stateBefore);
  expect(site.checker.length).toBe(length);
  // The replayed requests may enter the log again, but only as duplicates, which have no effect.
  site.run(1_000);
  awaitConvergence(site);
  expect(readState()).toEqual(stateBefore);
  expect(awaitResult(site, site.buy(1, 1), 100)).toMatchObject({ ok: true });
});
