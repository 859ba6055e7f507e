// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { HEARTBEAT_MS, TICK_MS } from '../../paxos';
import { NO_FAULTS } from '../faults';
import { Site } from '../site';
import { awaitResult, openSite, SEEDS } from './harness';

/** The one-way delays, in ms, of a quiet network, busy Wi-Fi, LTE, and worse. Each message gets a random delay within the range. */
const NETWORKS = [
  { name: 'a round trip of 2 ms', delayMin: 1, delayMax: 1 },
  { name: '60 to 300 ms', delayMin: 30, delayMax: 150 },
  { name: '400 ms', delayMin: 195, delayMax: 205 },
  { name: '500 to 1,100 ms', delayMin: 250, delayMax: 550 },
  { name: '2 s', delayMin: 950, delayMax: 1_050 },
];

describe.each(NETWORKS)('over links with $name', ({ delayMin, delayMax }) => {
  it.each(SEEDS)('a leader is elected, sells, and is replaced when it dies, seed %i', (seed) => {
    const roundTripMs = 2 * delayMax;
    const site = new Site({ seed, initialMembers: 3, faults: { ...NO_FAULTS, delayMin, delayMax } });
    site.awaitLeader(10 * roundTripMs + 2_000);
    for (const kiosk of [1, 2, 3]) expect(awaitResult(site, site.buy(kiosk), 4 * roundTripMs + 500)).toMatchObject({ ok: true });
    // Two kiosks may have campaigned at once, so let the election settle. After that, the leader and its ballot must not change.
    site.run(5 * roundTripMs);
    const leader = site.awaitLeader(10 * roundTripMs);
    const { ballot } = site.view(leader);
    site.run(20 * roundTripMs + 5_000);
    expect([site.leader(), site.view(leader).ballot]).toEqual([leader, ballot]);
    site.crash(leader);
    const [other] = [1, 2, 3].filter((kiosk) => kiosk !== leader);
    expect(awaitResult(site, site.buy(other!), 10 * roundTripMs + 2_000)).toMatchObject({ ok: true });
  });
});

it.each(SEEDS)('short pauses of every kiosk do not unseat the leader when a round trip takes 2 s, seed %i', (seed) => {
  const site = new Site({ seed, initialMembers: 3, faults: { ...NO_FAULTS, delayMin: 1_000, delayMax: 1_005 } });
  site.awaitLeader(25_000);
  site.run(10_000);
  const leader = site.awaitLeader();
  const { ballot } = site.view(leader);
  for (let step = 0; step < 30; step += 1) {
    site.pause(1 + (step % 3), 300);
    site.buy(leader);
    site.run(700);
  }
  expect([site.leader(), site.view(leader).ballot]).toEqual([leader, ballot]);
});

describe.each(SEEDS)('links that were cut and heal, seed %i', (seed) => {
  it('do not count as slow: a leader that dies soon afterwards is replaced at most a heartbeat later than usual', () => {
    const site = openSite(seed);
    for (let round = 0; round < 5; round += 1) {
      site.stall(site.awaitLeader(), 2_600);
      site.run(3_500);
    }
    const leader = site.awaitLeader();
    site.isolate(leader);
    const other = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    // The usual time is up to 450 ms. Of the responses that a cut has held up, the newest counts if it is less late than a gap.
    expect(awaitResult(site, site.buy(other), 450 + HEARTBEAT_MS + TICK_MS)).toMatchObject({ ok: true });
  });
});

describe.each(SEEDS)('a kiosk that comes back over 1 Mbit/s, seed %i', (seed) => {
  it('catches up from the log or a snapshot while the others sell, also if its vote is needed', () => {
    const site = openSite(seed, { capacity: 100_000, snapshotEvery: DEPTH === 'nightly' ? 1_000 : 320, keptSlots: 100 });
    site.transit.allowsFloods = true;
    site.crash(3);
    for (let sale = 0; sale < (DEPTH === 'nightly' ? 2_500 : 800); sale += 1) {
      site.buy(1 + (sale % 2));
      if (sale % 20 === 0) site.run(10);
    }
    site.run(1_000);
    site.faults = { ...NO_FAULTS, delayMin: 140, delayMax: 160, bandwidth: 125 };
    site.run(3_000);
    site.start(3);
    for (let sale = 0; sale < 10; sale += 1) expect(awaitResult(site, site.buy(1), 3_000)).toMatchObject({ ok: true });
    site.crash(2);
    expect(awaitResult(site, site.buy(1), 60_000)).toMatchObject({ ok: true });
    expect(awaitResult(site, site.buy(3), 60_000)).toMatchObject({ ok: true });
  });
});
