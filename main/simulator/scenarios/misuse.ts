import { expect } from 'vitest';
import type { Replica } from '../../paxos';
import { awaitResult, leaderFirst, openSite, sell } from './harness';

/** A follower forwards the addition of a kiosk whose hello has an incarnation that no journal could hold. */
export function addMalformedKiosk(): void {
  const site = openSite(1, { kiosks: 4 });
  const [leader, follower] = leaderFirst(site);
  site.run(1_000);
  // A true replica would not start with it, so change what the leader has kept of the hello.
  const replica: Replica = Reflect.get(site.kiosk(leader).engine!, 'replica');
  Object.assign(replica.peers.neighbour(4)!.peer, { incarnation: '?' });
  expect(awaitResult(site, site.changeMembership(follower, 'add', 4))).toMatchObject({ ok: false, reason: 'not_allowed' });
  sell(site, leader);
}
