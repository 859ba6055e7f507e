import { describe, expect, it } from 'vitest';
import { byDepth, DEPTH, sample } from '../../../shared/testing/depth';
import { NO_FAULTS } from '../faults';
import { type ClientRequest, Site } from '../site';
import { awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, waitUntil } from './harness';

/** All ways to divide n kiosks into two groups. */
function listSplits(n: number): { left: number[]; right: number[] }[] {
  return Array.from({ length: 2 ** n - 2 }, (_, index) => {
    const mask = index + 1;
    const ids = Array.from({ length: n }, (_unused, bit) => bit + 1);
    return { left: ids.filter((id) => mask & (1 << (id - 1))), right: ids.filter((id) => !(mask & (1 << (id - 1)))) };
  });
}

/** The left sides that are tried by day. They have each size, and kiosk 1 is in the minority and in the majority. */
const SPLITS_OF_FIVE = ['1', '5', '12', '34', '135', '245', '2345'];

function expectNoSales(site: Site, group: readonly number[], requests: readonly ClientRequest[]): void {
  // Requests made on the minority side get no response while the network is split.
  for (const request of requests) if (group.includes(request.command.kiosk)) expect(request.result).toBeNull();
  for (const kiosk of group) expect(site.view(kiosk).canPropose).toBe(false);
}

describe.each(sample([3, 5], { quick: 2 }))('a split of %i', (n) => {
  const half = n / 2;

  it.each(['both ways', 'one way'])('cut %s: a majority sells, and every request is sold once when it heals', (direction) => {
    for (const [index, { left, right }] of listSplits(n).entries()) {
      if (n === 5 && DEPTH !== 'nightly' && !SPLITS_OF_FIVE.includes(left.join(''))) continue;
      const site = openSite(index + 1, { initialMembers: n });
      if (direction === 'both ways') site.partition(left, right, index % 2 === 0);
      else for (const from of left) for (const to of right) site.cutOneWay(from, to);
      site.run(1_000);
      const requests = [...left, ...right].map((kiosk) => site.buy(kiosk, 1));
      site.run(1_500);
      const [minorityGroup, majorityGroup] = left.length < half ? [left, right] : [right, left];
      for (const sale of requests) if (majorityGroup.includes(sale.command.kiosk)) expect(sale.result).toMatchObject({ ok: true });
      site.run(1_500);
      if (direction === 'both ways') expectNoSales(site, minorityGroup, requests);
      site.heal();
      for (const sale of requests) awaitResult(site, sale);
      awaitConvergence(site);
      expect(site.soldCount(1)).toBe(n);
    }
  });
});

describe('a duel', () => {
  it('ends with one leader within a few election timeouts, for three and five kiosks, with loss and jitter', {
    timeout: 600_000,
  }, () => {
    for (let seed = 1; seed <= byDepth({ quick: 2, all: 16, nightly: 1_000 }); seed += 1) {
      const n = seed % 2 === 0 ? 3 : 5;
      const site = new Site({
        seed,
        initialMembers: n,
        faults: { ...NO_FAULTS, loss: 0.05, duplication: 0.05, delayMin: 0, delayMax: 30, syncMin: 0, syncMax: 10 },
      });
      const leader = site.awaitLeader(6_000);
      site.crash(leader);
      waitUntil(site, () => site.leader() !== null && site.leader() !== leader, 4_000, `seed ${seed}: no leader`);
    }
  });
});

describe.each(SEEDS)('partial connectivity, seed %i', (seed) => {
  it('the only one of five that reaches all others takes over from a leader without a majority', () => {
    const site = openSite(seed, { initialMembers: 5 });
    const [leader, hub, ...rest] = leaderFirst(site);
    for (const a of rest) {
      site.cut(a, leader);
      for (const b of rest) if (a < b) site.cut(a, b);
    }
    waitUntil(site, () => site.view(hub).role === 'leader', 6_000);
    for (const kiosk of [hub, leader, ...rest]) expect(awaitResult(site, site.buy(kiosk, 1))).toMatchObject({ ok: true });
  });

  it('the only kiosk that reaches a majority wins, even if its log is behind', () => {
    const site = openSite(seed, { initialMembers: 5 });
    const [leader, hub, ...rest] = leaderFirst(site);
    site.isolate(hub);
    for (let sale = 0; sale < 5; sale += 1) awaitResult(site, site.buy(leader, 1));
    site.heal();
    site.isolate(leader);
    for (const a of rest) for (const b of rest) if (a < b) site.cut(a, b);
    waitUntil(site, () => site.view(hub).role === 'leader', 8_000);
    expect(awaitResult(site, site.buy(rest[0]!, 1))).toMatchObject({ ok: true });
    expect(site.soldCount(hub)).toBe(6);
  });

  it('in a chain there is at most one change of leader, and each kiosk sells', () => {
    const site = openSite(seed);
    const [leader, middle, far] = leaderFirst(site);
    const round = site.view(middle).ballot.round;
    site.cut(leader, far);
    site.run(5_000);
    expect(site.view(middle).ballot.round - round).toBeLessThanOrEqual(1);
    for (const kiosk of [leader, middle, far]) expect(awaitResult(site, site.buy(kiosk, 1))).toMatchObject({ ok: true });
    const read = site.read(far);
    waitUntil(site, () => read.confirmed, 3_000);
  });

  it('in a chain of five there is at most one change of leader, and every kiosk near a majority sells', () => {
    const site = openSite(seed, { initialMembers: 5 });
    const round = site.view(3).ballot.round;
    for (const a of [1, 2, 3, 4, 5]) for (const b of [1, 2, 3, 4, 5]) if (b > a + 1) site.cut(a, b);
    site.run(6_000);
    expect(site.view(3).ballot.round - round).toBeLessThanOrEqual(1);
    const leader = site.leader()!;
    // Only kiosks 2, 3 and 4 reach two others, so one of them must lead. Every kiosk within two links of the leader can sell.
    expect([2, 3, 4]).toContain(leader);
    for (const kiosk of [1, 2, 3, 4, 5].filter((id) => Math.abs(id - leader) <= 2))
      expect(awaitResult(site, site.buy(kiosk, 1))).toMatchObject({ ok: true });
  });

  it('over a bridge there is at most one change of leader, and each of the five sells', () => {
    const site = openSite(seed, { initialMembers: 5 });
    const [leader, bridge, ...others] = leaderFirst(site);
    const left = [leader, others[0]!];
    const right = others.slice(1);
    const round = site.view(bridge).ballot.round;
    site.partition(left, right);
    site.run(6_000);
    expect(site.view(bridge).ballot.round - round).toBeLessThanOrEqual(1);
    for (const kiosk of [1, 2, 3, 4, 5]) expect(awaitResult(site, site.buy(kiosk, 1))).toMatchObject({ ok: true });
    for (const kiosk of [1, 2, 3, 4, 5]) {
      const read = site.read(kiosk);
      waitUntil(site, () => read.confirmed, 3_000);
    }
  });
});
