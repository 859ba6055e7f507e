import { expect } from 'vitest';
import { addManager, claimToBeAhead, toBatch } from '../attacks';
import type { Site } from '../site';
import { awaitConvergence, leaderFirst, openSite, sell } from './harness';

const VOUCHED = 10;

function restart(site: Site, kiosks: readonly number[]): void {
  for (const kiosk of kiosks) site.crash(kiosk);
  for (const kiosk of kiosks) site.start(kiosk);
}

/** What can leave a kiosk without a leader for a while, although its members are there. Each happens to some of the members at once. */
export const DISTURBANCES = {
  restart,
  'sleep for a second': (site: Site, kiosks: readonly number[]) => {
    for (const kiosk of kiosks) site.pause(kiosk, 1_000);
    for (const kiosk of kiosks) site.runLater(1_001, () => site.kiosk(kiosk).input({ type: 'slept' }));
  },
  'have disks that hang for five seconds': (site: Site, kiosks: readonly number[]) => {
    for (const kiosk of kiosks) site.hangDisk(kiosk, 5_000);
  },
};

/**
 * Disturbs some of the three members of a site, while a vouched key keeps offering a false entry to each. Nobody may take it.
 * @param ranks which members: 0 is the leader
 */
export function offerPagesDuring(disturbance: keyof typeof DISTURBANCES, ranks: readonly number[], seed: number): void {
  const site = openSite(seed);
  sell(site, 1);
  awaitConvergence(site);
  site.run(1_000);
  const members = leaderFirst(site);
  for (const kiosk of members) site.kiosk(kiosk).keyring.levels.set(VOUCHED, 'vouched');
  const disturbed = ranks.map((rank) => members[rank]!);
  DISTURBANCES[disturbance](site, disturbed);
  const from = { node: VOUCHED, incarnation: `incarnation${VOUCHED}` };
  for (const endsAt = site.now + 15_000; site.now < endsAt; site.run(20))
    for (const kiosk of members.map((id) => site.kiosk(id))) {
      const { peers } = kiosk.engine!;
      const epochs = claimToBeAhead(peers.epochs);
      if (peers.findBar(from, epochs) !== null) continue;
      const { commitIndex, generation, recovery } = site.view(kiosk.id);
      const entries = [{ slot: commitIndex + 1, ballot: { round: 1, priority: 0, ...from }, value: toBatch(addManager(1)) }];
      kiosk.input({ type: 'connected', peer: { ...kiosk.member, ...from, supports: kiosk.supports, observedVote: null }, epochs });
      kiosk.input({ type: 'message', from, message: { t: 'log-page', entries, commitIndex: commitIndex + 1, generation, recovery } });
    }
  for (const kiosk of members) sell(site, kiosk);
  expect(members.map((kiosk) => site.kiosk(kiosk).tickets.clerks.size)).toEqual([0, 0, 0]);
}
