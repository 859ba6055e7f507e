// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH, moreAtNight, sample } from '../../shared/testing/depth';
import { slowIt } from '../../shared/testing/slow';
import { ALPHA, TICK_MS } from '../paxos';
import { NO_FAULTS } from './faults';
import { CELLS, type Cell, describeCell, pickCell, runGray } from './gray';
import { fillLog, type GrayFaultName } from './grayFaults';
import { checkIdle } from './idle';
import { awaitResult, leaderFirst, openSite, SEEDS, sell, waitUntil } from './scenarios/harness';
import { type ClientRequest, Site } from './site';

/** The suite runs every this many-th cell. The numbers have a large prime factor, so the cells differ in every dimension. `--gray` runs them all. */
const CELL_STRIDE = DEPTH === 'nightly' ? 47 : 898;

describe('while faults last, healthy kiosks serve their customers in time', () => {
  const withSecond = (fault: GrayFaultName): Cell[] => [
    { members: 3, reserves: true, atLeader: true, faults: [fault] },
    { members: 3, reserves: true, atLeader: true, faults: [fault, 'dead'] },
    { members: 3, reserves: false, atLeader: false, faults: [fault, 'dead'] },
    { members: 3, reserves: true, atLeader: true, faults: [fault, fault] },
  ];
  const commonFaults = ['fsync hangs', 'fsync takes 3 s', 'fsync takes 0.7 s', '30 % loss', '56 kbit/s', 'clock ten years behind'] as const;
  const partlyLinked: Cell = { members: 5, reserves: false, atLeader: true, faults: ['linked to half of the others', 'fsync hangs'] };
  it.each(moreAtNight([1], [2, 3, 4]))(`${describeCell(partlyLinked)}, seed %i`, (seed) => runGray(seed, partlyLinked));
  // A lossy leader is slow only by chance, its hand-over may be late, and it may be the last to hear of its successor.
  const lossyLeader: Cell = { members: 3, reserves: true, atLeader: true, faults: ['30 % loss'] };
  it.each(moreAtNight([19, 91, 170], [88, 105, 255]))(`${describeCell(lossyLeader)}, seed %i`, (seed) => runGray(seed, lossyLeader));
  const twoSlowDisks: Cell = { members: 3, reserves: false, atLeader: true, faults: ['fsync takes 3 s', 'fsync takes 0.7 s'] };
  slowIt(`${describeCell(twoSlowDisks)}, with a sale during the hand-over`, () => runGray(300735, twoSlowDisks));
  // The only majority needs a narrow link, whose queue of several seconds must not pass for its latency.
  const narrowLink = (atLeader: boolean, fault: GrayFaultName): Cell => ({
    members: 3,
    reserves: false,
    atLeader,
    faults: [fault, '56 kbit/s'],
  });
  slowIt('a queue behind lost packets', () => runGray(1052228330178, narrowLink(false, '30 % loss')));
  slowIt('a queue behind a catch-up', () => runGray(56501537140, narrowLink(true, 'far behind, at 1 Mbit/s')));
  slowIt('a queue of relayed requests', () => runGray(249369681934, narrowLink(true, 'linked to half of the others')));
  const starvedLeader: Cell = { members: 5, reserves: true, atLeader: true, faults: ['runs 100 ms in 1,500', 'frozen'] };
  slowIt('a starved kiosk is no witness that a frozen one runs', () => runGray(249369682811, starvedLeader));
  it.each(sample(commonFaults.flatMap(withSecond), { all: 3 }).map((cell) => [describeCell(cell), cell] as const))('%s', (_, cell) =>
    runGray(1, cell),
  );

  const seeds = Array.from({ length: Math.ceil(CELLS.length / CELL_STRIDE) }, (_, index) => index * CELL_STRIDE);
  it.each(seeds.map((seed) => [seed, describeCell(pickCell(seed))] as const))('seed %i: %s', (seed) => runGray(seed));
});

function openSiteWithReserves(seed: number, options: Parameters<typeof openSite>[1] = {}): Site {
  const site = openSite(seed, { keep: 10, capacity: 10_000, batchesInFlight: 2, ...options });
  checkIdle(site);
  return site;
}

/** Sells at each of the kiosks every `intervalMs`, and returns the requests. */
function sellFor(site: Site, kiosks: readonly number[], ms: number, intervalMs = 500): ClientRequest[] {
  const sales: ClientRequest[] = [];
  for (const end = site.now + ms; site.now < end; site.run(intervalMs)) sales.push(...kiosks.map((kiosk) => site.buy(kiosk)));
  return sales;
}

function expectSoldOnline(site: Site, sales: readonly ClientRequest[]): void {
  waitUntil(site, () => sales.every(({ result }) => result !== null), 60_000);
  expect(sales.filter(({ result, failure }) => !result!.ok || 'unreported' in result! || failure !== undefined)).toEqual([]);
}

describe.each(SEEDS)('a kiosk whose commands commit stays online, seed %i', (seed) => {
  it.each([
    { delayMin: 600, delayMax: 600 },
    { delayMin: 250, delayMax: 550 },
  ])('if all links take $delayMin to $delayMax ms each way', (delays) => {
    const site = openSiteWithReserves(seed);
    site.faults = { ...NO_FAULTS, ...delays };
    site.run(25_000);
    expectSoldOnline(site, sellFor(site, [1, 2, 3], 10_000));
  });

  it('if its own command waits for seconds in a long queue', () => {
    const site = openSiteWithReserves(seed, { faults: { ...NO_FAULTS, syncMin: 200, syncMax: 200 }, batchesInFlight: 1 });
    const [leader, ...followers] = leaderFirst(site);
    const startedAt = site.now;
    // The window of slots bounds the throughput, and each command is so large that few fit into a slot.
    const items = Array.from({ length: 20 }, () => ({ event: 'demo', category: 'adult', n: 1 }));
    const sales = Array.from({ length: 4_000 }, () => site.submit(leader, { op: 'buy', items, hold: '1.1' }));
    const lastSales = followers.map((kiosk) => site.buy(kiosk));
    expectSoldOnline(site, lastSales);
    expect(site.now - startedAt).toBeGreaterThan(1_500);
    expect(sales.filter(({ failure }) => failure !== undefined)).toEqual([]);
    expect(site.leader()).toBe(leader);
  });

  it('while it waits for a recall from a kiosk whose disk hangs', () => {
    const site = openSiteWithReserves(seed, { capacity: 100 });
    const [, buyer, sick] = leaderFirst(site);
    site.hangDisk(sick, 60_000);
    const purchase = site.buy(buyer, 95);
    waitUntil(site, () => purchase.result !== null || site.view(buyer).isStalled);
    expect(purchase).toMatchObject({ result: { reason: 'not_enough' } });
  });

  // Between rare sales, the disk is busy with writes that commit nothing.
  it.each([300, 2_100])('if its majority needs a disk that takes 0.7 s, with a sale every %i ms', (intervalMs) => {
    const site = openSiteWithReserves(seed);
    const [leader, slow, dead] = leaderFirst(site);
    site.crash(dead);
    site.slowDisk(slow, 700);
    expectSoldOnline(site, sellFor(site, [leader], 15_000, intervalMs));
  });

  it.each([1, 3])('if all %i disks take 1.5 s from the start', (initialMembers) => {
    const faults = { ...NO_FAULTS, syncMin: 1_500, syncMax: 1_500 };
    const site = new Site({ seed, initialMembers, keep: 10, faults });
    const leader = site.awaitLeader(30_000);
    site.run(20_000);
    const { ballot } = site.view(leader);
    expectSoldOnline(site, sellFor(site, [...site.kiosks.keys()], 10_000));
    expect(site.view(leader).ballot).toEqual(ballot);
  });
});

describe.each(SEEDS)('the leadership, seed %i', (seed) => {
  it.each<[string, (site: Site, kiosk: number) => void]>([
    ['a disk that takes 0.7 s', (site, kiosk) => site.slowDisk(kiosk, 700)],
    ['a link that takes 100 ms each way', (site, kiosk) => site.lines.set(kiosk, { delayMs: 100 })],
    ['a link that loses packets', (site, kiosk) => site.lines.set(kiosk, { loss: 0.3 })],
  ])('leaves a kiosk with %s, which the others name, and does not come back', (_, makeSick) => {
    const site = openSite(seed);
    const [sick, ...others] = leaderFirst(site);
    makeSick(site, sick);
    sellFor(site, others, 5_000);
    const leader = site.leader()!;
    const { ballot, faults } = site.view(leader);
    expect(others).toContain(leader);
    sellFor(site, others, 20_000);
    expect(site.view(leader).ballot).toEqual(ballot);
    expect(faults.filter(({ kiosk }) => kiosk !== sick)).toEqual([]);
  });

  it('settles after a long outage on slow links, although commands have been waiting all that time', () => {
    const site = openSite(seed);
    site.faults = { ...NO_FAULTS, delayMin: 600, delayMax: 600 };
    site.run(20_000);
    for (const kiosk of [1, 2, 3]) site.isolate(kiosk);
    const cancellations = [1, 2, 3].map((kiosk) => site.cancel(kiosk, `sale${kiosk}`));
    site.run(30_000);
    site.heal();
    waitUntil(site, () => cancellations.every(({ result }) => result !== null), 20_000);
  });

  it('stays after one slow write, and the disk is not blamed for long', () => {
    const site = openSite(seed);
    const [leader] = leaderFirst(site);
    checkIdle(site);
    site.hangDisk(leader, 800);
    sell(site, leader);
    checkIdle(site);
    expect(site.view(leader)).toMatchObject({ role: 'leader', faults: [] });
  });

  it('does not go to a kiosk that is far behind, even if it has the lowest id', () => {
    const site = openSite(seed, { keptSlots: 1_000 });
    awaitResult(site, site.changeMembership(1, 'leader', 2));
    site.crash(1);
    fillLog(site, 2);
    site.lines.set(1, { bytesPerMs: 125 });
    site.start(1);
    site.run(100);
    site.crash(2);
    expect(awaitResult(site, site.buy(3), 700)).toMatchObject({ ok: true });
    expect(site.leader()).toBe(3);
  });
});

it('a kiosk that reaches its leader only through a kiosk whose disk hangs knows that the log is stalled', () => {
  const site = openSite(1);
  const [leader, sick, relayed] = leaderFirst(site);
  site.cut(leader, relayed, true);
  site.hangDisk(sick, 60_000);
  site.drawTimeout = () => 5_000;
  site.buy(leader);
  site.run(3_000);
  expect(site.runUntil(() => !site.view(relayed).isStalled, 10_000)).toBe(false);
});

it('a kiosk that reaches its leader only through another gets its results without waiting for a heartbeat', () => {
  const site = openSite(1);
  const [leader, , relayed] = leaderFirst(site);
  site.cut(leader, relayed, true);
  site.run(1_000);
  for (let sale = 0; sale < 10; sale += 1) expect(awaitResult(site, site.buy(relayed), TICK_MS)).toMatchObject({ ok: true });
});

it('a kiosk that falls behind because large messages from its relay are lost names that link, and not itself', () => {
  const site = openSite(1);
  const [leader, sick, relayed] = leaderFirst(site);
  site.isolate(relayed, true);
  for (let sale = 0; sale < 2 * ALPHA; sale += 1) sell(site, leader);
  site.lines.set(sick, { bytesMax: 1_200 });
  site.heal();
  site.cut(leader, relayed, true);
  const blamed = new Set<string>();
  for (const end = site.now + 10_000; site.now < end; site.run(TICK_MS))
    for (const { kiosk, kind } of site.view(relayed).faults) blamed.add(`${kiosk} ${kind}`);
  expect(blamed).not.toContain(`${relayed} behind`);
  expect(site.view(relayed).faults).toContainEqual({ kiosk: sick, kind: 'link' });
});

it('a distant member does not delay going offline while the majority needs a disk that hangs', () => {
  const site = openSiteWithReserves(1, { initialMembers: 5 });
  const [healthy, distant] = leaderFirst(site);
  site.lines.set(distant, { delayMs: 600 });
  site.run(25_000);
  for (const kiosk of site.kiosks.keys()) if (kiosk !== healthy && kiosk !== distant) site.hangDisk(kiosk, 60_000);
  expect(awaitResult(site, site.buy(healthy), 1_500)).toMatchObject({ ok: true, unreported: true });
});

it('a thousand reads at once cost a few heartbeat rounds', () => {
  const site = openSite(1);
  checkIdle(site);
  const pingCount = site.messageCounts.get('ping')!;
  const reads = Array.from({ length: 1_000 }, (_, index) => site.read(1 + (index % 3)));
  site.run(50);
  expect(reads.filter(({ confirmed }) => !confirmed)).toEqual([]);
  expect(site.messageCounts.get('ping')! - pingCount).toBeLessThan(30);
});

it('a kiosk that must not sell does not go offline when the log stalls', () => {
  const site = openSiteWithReserves(1);
  const [leader, sick, dead] = leaderFirst(site);
  site.crash(dead);
  site.hangDisk(sick, 60_000);
  expect(sell(site, leader)).toMatchObject({ unreported: true });
  site.kiosk(leader).input({ type: 'replaced', by: (leader % 3) + 1 });
  const sale = site.buy(leader);
  site.run(10_000);
  expect(sale).toMatchObject({ result: null, failure: 'no_majority' });
});
