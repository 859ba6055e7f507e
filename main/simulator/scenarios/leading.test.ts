// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { SAMPLES } from '../../../e2e/fuzz/messages';
import { COMMANDS_VERSION } from '../../../shared/constants';
import { TURN_MS } from '../../../shared/domain/site/updates';
import { DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { ALL_SEEDS, addKiosks, awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, waitUntil } from './harness';

describe.each(SEEDS)('leading, seed %i', (seed) => {
  slowIt('change leader hands over without a pause: with a sale every 10 ms at each kiosk, none waits', () => {
    const site = openSite(seed);
    for (let round = 0; round < (DEPTH === 'nightly' ? 3 : 2); round += 1) {
      const [leader, successor] = leaderFirst(site);
      const sales: { at: number; done: () => boolean }[] = [];
      const change = site.changeMembership(leader, 'leader', successor);
      for (let tick = 0; tick < 30; tick += 1) {
        for (const kiosk of [1, 2, 3]) {
          const request = site.buy(kiosk, 1);
          const at = site.now;
          site.run(0);
          sales.push({ at, done: () => request.result !== null });
        }
        site.run(10);
        for (const sale of sales)
          expect(sale.done() || site.now - sale.at < 100, `a sale has waited for ${site.now - sale.at} ms`).toBe(true);
      }
      expect(awaitResult(site, change)).toMatchObject({ ok: true });
      waitUntil(site, () => site.leader() === successor, 1_000);
    }
    awaitConvergence(site);
    expect(awaitResult(site, site.changeMembership(1, 'leader', 9))).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
  });

  it('a hand-over to a dead kiosk or one far behind is refused; if the successor dies on the way, another kiosk leads', () => {
    const site = openSite(seed);
    const [leader, successor] = leaderFirst(site);
    site.crash(successor);
    site.run(1_000);
    expect(awaitResult(site, site.changeMembership(leader, 'leader', successor))).toMatchObject({ ok: false, reason: 'not_allowed' });
    site.start(successor);
    awaitConvergence(site);
    site.run(500);
    site.changeMembership(leader, 'leader', successor);
    site.run(3);
    site.crash(successor);
    expect(awaitResult(site, site.buy(leader, 1), 2_000)).toMatchObject({ ok: true });
  });

  it('a crash is seen by its closed sockets, and the others sell again long before the heartbeat would time out', () => {
    const site = openSite(seed, { initialMembers: seed % 2 === 0 ? 3 : 5 });
    site.run(1_000);
    const leader = site.leader()!;
    site.crash(leader);
    const follower = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    const sale = site.buy(follower, 1);
    expect(awaitResult(site, sale, 150)).toMatchObject({ ok: true });
  });

  it('a leader whose disk takes two seconds per write hands over, and does not lead again', () => {
    const site = openSite(seed);
    const slowKiosk = site.leader()!;
    site.slowDisk(slowKiosk, 2_000);
    for (let sale = 0; sale < 40; sale += 1) {
      site.buy([1, 2, 3].find((kiosk) => kiosk !== slowKiosk) ?? 1, 1);
      site.run(100);
    }
    waitUntil(site, () => site.leader() !== null && site.leader() !== slowKiosk, 5_000);
    const newLeader = site.leader()!;
    for (let sale = 0; sale < 5; sale += 1) expect(awaitResult(site, site.buy(newLeader, 1), 1_000)).toMatchObject({ ok: true });
    site.run(3_000);
    expect(site.leader()).toBe(newLeader);
  });

  it('a removed leader hands over, and no sale waits for an election', () => {
    const site = openSite(seed, { kiosks: 4 });
    addKiosks(site, 1, [4]);
    const [leader, follower] = leaderFirst(site);
    const removal = site.changeMembership(follower, 'remove', leader);
    let longestWaitMs = 0;
    for (let sale = 0; sale < 40; sale += 1) {
      const startedAt = site.now;
      expect(awaitResult(site, site.buy(follower, 1), 2_000)).toMatchObject({ ok: true });
      longestWaitMs = Math.max(longestWaitMs, site.now - startedAt);
    }
    expect(awaitResult(site, removal)).toMatchObject({ ok: true });
    expect(longestWaitMs).toBeLessThan(400);
    waitUntil(site, () => site.view(leader).role === 'learner', 5_000);
    expect(awaitResult(site, site.buy(leader, 1))).toMatchObject({ ok: true });
  });

  it('change address moves a member, and its vote still counts', () => {
    const site = openSite(seed);
    expect(awaitResult(site, site.move(1, 2, 7_555))).toMatchObject({ ok: true });
    waitUntil(site, () => site.view(1).areMembersEffective, 10_000);
    expect(site.view(3).members.find(({ node: kiosk }) => kiosk === 2)?.port).toBe(7_555);
    site.crash(site.leader() === 1 ? 3 : 1);
    expect(awaitResult(site, site.buy(2, 1))).toMatchObject({ ok: true });
  });

  it('a waiting addition is withdrawn by a removal or a cancel at any kiosk', () => {
    const site = openSite(seed, { kiosks: 5 });
    for (const kiosk of [4, 5]) site.crash(kiosk);
    site.run(2_000);
    const addFour = site.changeMembership(1, 'add', 4);
    const addFive = site.changeMembership(2, 'add', 5, 'add-five');
    site.run(1_500);
    expect(awaitResult(site, site.changeMembership(3, 'remove', 4))).toMatchObject({ ok: true });
    expect(awaitResult(site, addFour)).toMatchObject({ ok: false, reason: 'withdrawn' });
    expect(awaitResult(site, site.cancel(3, 'add-five'))).toMatchObject({ ok: true });
    expect(awaitResult(site, addFive)).toMatchObject({ ok: false, reason: 'withdrawn' });
    for (const kiosk of [4, 5]) site.start(kiosk);
    site.run(5_000);
    expect(site.checker.members.map(({ node }) => node)).toEqual([1, 2, 3]);
    expect(awaitResult(site, site.changeMembership(1, 'remove', 6))).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
  });

  it('commands of a new version are proposed once the update is finished at all members; an old kiosk stops and says so', () => {
    const finish = { op: 'update', action: { kind: 'finish', version: COMMANDS_VERSION + 1 } } as const;
    const mixedSite = openSite(seed, { supports: new Map([1, 2].map((id) => [id, COMMANDS_VERSION + 1])) });
    awaitResult(mixedSite, mixedSite.submit(1, finish));
    for (let sale = 0; sale < 5; sale += 1) awaitResult(mixedSite, mixedSite.buy(1, 1));
    expect(mixedSite.kiosk(1).shop.commandsVersion).toBe(COMMANDS_VERSION);
    const site = openSite(seed, { kiosks: 4, supports: new Map([1, 2, 3].map((id) => [id, COMMANDS_VERSION + 1])) });
    awaitResult(site, site.buy(1, 1));
    site.run(5_000);
    expect(site.kiosk(1).shop.commandsVersion).toBe(COMMANDS_VERSION);
    awaitResult(site, site.submit(1, finish));
    waitUntil(site, () => site.kiosk(1).shop.commandsVersion === COMMANDS_VERSION + 1, 5_000);
    waitUntil(site, () => site.kiosk(4).stopped !== null, 5_000);
    expect(site.kiosk(4).stopped).toBe('update this kiosk');
    awaitResult(site, site.buy(2, 1));
  });

  it('a kiosk stops once a member says that its log has commands of a newer version', () => {
    const site = openSite(seed);
    const kiosk = site.kiosk(1);
    const ping = SAMPLES.find((message) => message.t === 'ping')!;
    const receivePing = (version: number) =>
      kiosk.input({
        type: 'message',
        from: site.kiosk(2).identity,
        message: { ...ping, shop: { ...ping.shop!, version } },
      });
    kiosk.isExposed = true;
    receivePing(COMMANDS_VERSION);
    expect(kiosk.stopped).toBeNull();
    receivePing(COMMANDS_VERSION + 1);
    expect(kiosk.stopped).toBe('update this kiosk');
  });
});

slowIt('a finish that did not take effect at the time does not close the way back later', () => {
  const version = COMMANDS_VERSION + 1;
  const site = openSite(1, { supports: new Map([1, 2, 3].map((id) => [id, version])) });
  site.crash(3);
  site.run(10_000);
  awaitResult(site, site.submit(1, { op: 'update', action: { kind: 'finish', version } }));
  site.run(1.1 * TURN_MS);
  site.start(3);
  site.run(5_000);
  awaitResult(site, site.buy(3, 1));
  expect(site.kiosk(1).shop.commandsVersion).toBe(COMMANDS_VERSION);
});

// It is only a preference: a kiosk that asks a peer before that has noticed the loss must wait a heartbeat, and the next one may overtake it.
it('priority usually decides between kiosks that could take over, and never replaces a leader that serves', () => {
  const successors = ALL_SEEDS.map((seed) => {
    const site = openSite(seed, { initialMembers: 5, priorities: new Map([[4, 9]]) });
    site.run(1_000);
    site.crash(4);
    const firstLeader = site.awaitLeader();
    site.start(4);
    site.run(3_000);
    expect(site.leader()).toBe(firstLeader);
    site.crash(firstLeader);
    return site.awaitLeader();
  });
  expect(successors.filter((kiosk) => kiosk === 4).length).toBeGreaterThanOrEqual(successors.length - 1);
});
