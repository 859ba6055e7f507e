// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { type ClientRequest, Site } from '../site';
import { addKiosks, awaitConvergence, awaitResult, leaderFirst, openSite, SEEDS, waitUntil } from './harness';

describe.each(SEEDS)('bootstrap, seed %i', (seed) => {
  it('nobody votes before all initial members have signed the same list', () => {
    const site = new Site({ seed, initialMembers: 3 });
    site.crash(3);
    site.run(5_000);
    expect(site.checker.length).toBe(0);
    expect(site.view(1)).toMatchObject({ role: 'founding', canPropose: false, bootstrap: { kind: 'founding', awaited: [3] } });
    site.start(3);
    awaitResult(site, site.buy(1, 1));
    awaitConvergence(site);
  });

  it('initial members with different site files do not bootstrap the site, and say why', () => {
    const site = new Site({ seed, initialMembers: 3, mismatched: { kiosk: 2, capacity: 7 } });
    site.run(5_000);
    expect(site.checker.length).toBe(0);
    expect(site.view(1).bootstrap).toMatchObject({ kind: 'disagreement', said: { code: 'founder_with_other_events', values: [2] } });
  });

  it('if an initial member loses its folder before the bootstrap, the others have to start over', () => {
    const site = new Site({ seed, initialMembers: 3 });
    site.crash(3);
    site.run(1_000);
    // Kiosk 3 signs the bootstrap entry, and crashes before the others receive the signature. Then its data folder is lost.
    site.start(3);
    site.run(30);
    for (const kiosk of [1, 2, 3]) site.crash(kiosk);
    site.wipe(3);
    for (const kiosk of [1, 2, 3]) site.start(kiosk);
    site.run(5_000);
    // The entry counts only if it has reached a disk.
    if (site.kiosk(1).shop.applied > 0) expect(site.kiosk(1).shop.memberships[0]!.members[2]!.incarnation).toBe('incarnation3');
    else expect(site.view(1).bootstrap).not.toBeNull();
    for (const kiosk of [1, 2]) expect(site.view(kiosk).role).not.toBe('learner');
  });

  it('a wiped member does not vote, founds no second log, and gets its vote back from a majority', () => {
    const site = openSite(seed);
    site.isolate(3);
    awaitResult(site, site.buy(1, 4));
    site.crash(2);
    site.crash(1);
    site.wipe(2);
    site.heal();
    site.start(2);
    const blockedSale = site.buy(3, 1);
    site.run(5_000);
    // Kiosks 2 and 3 are running, but they are not a majority, because kiosk 2 has lost its data and may no longer vote.
    expect(blockedSale.result).toBeNull();
    expect(site.view(2).role).toBe(site.kiosk(2).shop.applied > 0 ? 'learner' : 'founding');
    site.start(1);
    expect(awaitResult(site, blockedSale)).toMatchObject({ ok: true });
    waitUntil(site, () => site.view(2).role !== 'learner');
    awaitConvergence(site);
    expect(site.soldCount(2)).toBe(5);
  });
});

describe.each(SEEDS)('members, seed %i', (seed) => {
  it('a site grows from one to three to five kiosks and shrinks to one, and sells all the time', () => {
    const site = openSite(seed, { initialMembers: 1, kiosks: 5 });
    awaitResult(site, site.buy(1, 1));
    addKiosks(site, 1, [2, 3, 4, 5]);
    awaitResult(site, site.buy(4, 1));
    for (const kiosk of [1, 2, 4]) {
      expect(awaitResult(site, site.changeMembership(3, 'remove', kiosk))).toMatchObject({ ok: true });
      waitUntil(site, () => site.view(3).areMembersEffective && site.view(3).canPropose, 10_000);
      awaitResult(site, site.buy(3, 1));
    }
    expect(awaitResult(site, site.changeMembership(3, 'remove', 5))).toMatchObject({ ok: true });
    waitUntil(site, () => site.view(3).areMembersEffective, 10_000);
    for (const kiosk of [1, 2, 4, 5]) site.crash(kiosk);
    site.crash(3);
    site.start(3);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true });
    expect(site.soldCount(3)).toBe(6);
    expect(awaitResult(site, site.changeMembership(3, 'remove', 3))).toMatchObject({ ok: false, reason: 'not_allowed' });
  });

  it('a new kiosk that does not answer never delays sales, and becomes a member once it does', () => {
    const site = openSite(seed, { kiosks: 4 });
    site.crash(4);
    site.run(1_000);
    const addRequest = site.changeMembership(2, 'add', 4);
    for (let sale = 0; sale < 20; sale += 1) awaitResult(site, site.buy((sale % 3) + 1, 1), 2_000);
    expect(addRequest.result).toBeNull();
    site.start(4);
    expect(awaitResult(site, addRequest)).toMatchObject({ ok: true });
  });

  slowIt('a new kiosk that crashes at any moment never delays sales', () => {
    for (let moment = 0; moment < 10; moment += DEPTH === 'nightly' ? 1 : 3) {
      const site = openSite(seed, { kiosks: 4, snapshotEvery: 10, keptSlots: 2 });
      site.isolate(4);
      for (let sale = 0; sale < 30; sale += 1) awaitResult(site, site.buy(1, 1));
      site.heal();
      const addRequest = site.changeMembership(2, 'add', 4);
      site.run(3 + 9 * moment);
      site.crash(4);
      for (let sale = 0; sale < 5; sale += 1) expect(awaitResult(site, site.buy((sale % 3) + 1, 1), 1_500)).toMatchObject({ ok: true });
      site.start(4);
      expect(awaitResult(site, addRequest)).toMatchObject({ ok: true });
      awaitConvergence(site);
    }
  });

  it('a site grows from one to three to five and shrinks to three under load, and nothing is lost', () => {
    const site = openSite(seed, { initialMembers: 1, kiosks: 5, capacity: 100_000, snapshotEvery: 40, keptSlots: 5 });
    const sales: ClientRequest[] = [];
    const sellDuring = (change: ClientRequest) => {
      const sellAndCheck = () => {
        sales.push(site.buy(((sales.length * 7) % 3) + 3, 1));
        return change.result !== null && site.view(3).areMembersEffective;
      };
      waitUntil(site, sellAndCheck, 30_000);
      expect(change.result).toMatchObject({ ok: true });
    };
    awaitResult(site, site.buy(1, 1));
    for (const kiosk of [2, 3, 4, 5]) sellDuring(site.changeMembership(1, 'add', kiosk));
    for (const kiosk of [1, 2]) sellDuring(site.changeMembership(4, 'remove', kiosk));
    for (const kiosk of [1, 2]) site.crash(kiosk);
    for (const sale of sales) expect(awaitResult(site, sale)).toMatchObject({ ok: true });
    awaitConvergence(site);
    expect(site.view(4).members.map(({ node }) => node)).toEqual([3, 4, 5]);
    expect(site.soldCount(5)).toBe(sales.length + 1);
    site.crash(3);
    expect(awaitResult(site, site.buy(5, 1))).toMatchObject({ ok: true });
  });

  it('a kiosk removed while it was away disturbs nobody, and sells without a vote', () => {
    const site = openSite(seed, { kiosks: 4 });
    addKiosks(site, 1, [4]);
    const [leader, offlineKiosk, follower] = leaderFirst(site);
    site.crash(offlineKiosk);
    awaitResult(site, site.changeMembership(follower, 'remove', offlineKiosk));
    waitUntil(site, () => site.view(follower).areMembersEffective, 10_000);
    site.start(offlineKiosk);
    expect(awaitResult(site, site.buy(offlineKiosk))).toMatchObject({ ok: true });
    expect(site.view(offlineKiosk).role).toBe('learner');
    expect(site.leader()).toBe(leader);
  });

  it.each([
    ['the leader', 0],
    ['a follower', 1],
  ])('a request to add a kiosk that is off survives a restart of all members, if it was made at %s', (_, index) => {
    const site = openSite(seed, { kiosks: 4 });
    site.drawTimeout = () => 1_000;
    site.crash(4);
    site.changeMembership(leaderFirst(site)[index]!, 'add', 4);
    site.run(2_000);
    for (const kiosk of [1, 2, 3]) site.crash(kiosk);
    for (const kiosk of [1, 2, 3, 4]) site.start(kiosk);
    waitUntil(site, () => site.view(1).members.length === 4);
  });

  it('a repeated or impossible change is answered', () => {
    const site = openSite(seed, { kiosks: 4 });
    expect(awaitResult(site, site.changeMembership(1, 'add', 2))).toMatchObject({ ok: true });
    expect(awaitResult(site, site.changeMembership(1, 'remove', 5))).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
  });

  it('a repeated change whose id was refused changes nothing', () => {
    const site = openSite(seed, { kiosks: 4 });
    addKiosks(site, 1, [4]);
    const refusal = awaitResult(site, site.changeMembership(1, 'remove', 9, 'once'));
    expect(refusal).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
    awaitConvergence(site);
    expect(awaitResult(site, site.changeMembership(2, 'remove', 4, 'once'))).toMatchObject({ reason: 'id_reused' });
    awaitResult(site, site.buy(1, 1, 'bought'));
    awaitResult(site, site.changeMembership(3, 'remove', 4, 'bought'));
    awaitConvergence(site);
    expect(site.checker.members).toHaveLength(4);
  });
});
