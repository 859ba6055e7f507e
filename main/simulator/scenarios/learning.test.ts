// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { readHandIn } from '../../maintenance/handIn';
import { openStore } from '../../maintenance/operator/testing/sold';
import type { ClientRequest, Site } from '../site';
import { awaitResult, leaderFirst, SEEDS } from './harness';
import * as learning from './learning';

const DELAY_MS = 10;

describe('a follower that counts votes', () => {
  it.each([
    ['counts each once, even if it comes before the Accept', learning.voteBeforeAccept],
    ['counts none of another ballot', learning.voteInOtherBallot],
    ['counts none for a value that it no longer holds', learning.voteForReplacedValue],
    ['counts only those of members', learning.voteWithoutMembership],
    ['counts none unless the Accept names it', learning.voteForOtherLearner],
    ['forgets those of a closed link', learning.voteAndDisconnect],
    ['forgets them at an entry that may revoke a voter', learning.voteAcrossPause],
    ['counts none while it is suspended', learning.voteBeforeSuspension],
    ['counts none while it installs a snapshot', learning.voteDuringInstallation],
    ['is not missed by a read at the leader', learning.readBeforeCommit],
  ])('%s', (_, run) => run());
});

/** Returns how many round trips a request takes that has just been made. */
function countRoundTrips(site: Site, request: ClientRequest): number {
  const startedAt = site.now;
  awaitResult(site, request);
  return (request.respondedAt! - startedAt) / (2 * DELAY_MS);
}

describe.each(SEEDS)('a sale at a follower, seed %i', (seed) => {
  it.each([
    [2, 1],
    [3, 1],
    [4, 1.5],
    [5, 1.5],
  ])('among %i members takes %d round trips, and whatever waits for a Commit more', (members, roundTrips) => {
    const site = learning.openDistantSite(seed, members, DELAY_MS);
    const [leader, follower] = leaderFirst(site);
    const requests = [() => site.buy(follower), () => site.buy(leader), () => site.buy(members + 1), () => site.cancel(follower, 'none')];
    // A kiosk without a vote has to fetch the entry too.
    expect(requests.map((request) => countRoundTrips(site, request()))).toEqual([roundTrips, 1, 3, 2]);
  });

  it('behind the open sale of another kiosk waits only for the Commit of that one', () => {
    const site = learning.openDistantSite(seed, 3, DELAY_MS);
    const [leader, follower] = leaderFirst(site);
    site.buy(leader);
    expect(countRoundTrips(site, site.buy(follower))).toBe(1.5);
  });

  it('keeps every rule, whichever disk is slower', () => learning.sellEverywhere(seed));
  it('costs no sync for the votes that it remembers', () => learning.sellWithPauses(seed));
  it('does not make it accuse the leader', () => learning.reconnectAfterSale(seed));

  it('is not confirmed by the vote of a stolen kiosk', () => {
    expect([false, true].map((isStolen) => learning.sellWithThirdVote(seed, isStolen))).toEqual([true, false]);
  });

  describe.each([false, true])('of which its cut-off leader knows nothing (behind an earlier buy: %s)', (hasEarlierBuy) => {
    it.each([false, true])('keeps its numbers in a recovery there (restart: %s)', (isRestarted) => {
      learning.recoverBehindFollower(seed, { hasEarlierBuy, isRestarted });
    });

    it('is handed in from there as one that may have happened', async () => {
      const { site, leader, sale } = learning.confirmBehindLeader(seed, hasEarlierBuy);
      const store = await openStore(tempPath('data'));
      await store.append(site.kiosk(leader).disk.records);
      await store.close();
      const { log } = await readHandIn(tempPath('data'));
      const uncertain = log!.uncertain!.sales.find((entry) => entry.sale.requestId === 'confirmed')!;
      expect(uncertain.sale.items[0]!.tickets).toEqual(sale.items[0]!.tickets);
    });
  });
});
