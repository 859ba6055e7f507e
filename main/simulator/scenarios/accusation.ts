/** A peer remembers a vote that a kiosk has lost, and their logs don't differ. `fork.ts` has the cases in which they do. */
import { expect } from 'vitest';
import { COMPARISON_TIMEOUT_MS } from '../../core/engine/trust/accusations';
import type { Site } from '../site';
import { awaitConvergence, leaderFirst, openSite, sell, waitUntil } from './harness';

const LOST_VOTE = /the disk has lost data, so this kiosk must not vote/;

/** Opens the accused's end of the link anew, with evidence against it. From then on, the checker allows it no vote. */
function accuse(site: Site, accused: number, accuser: number): void {
  const [kiosk, peer] = [site.kiosk(accused), site.kiosk(accuser)];
  const observedVote = { ...kiosk.identity, ballot: { round: 99, priority: 0, ...peer.identity }, slot: 1 };
  site.checker.onDataLoss(kiosk);
  kiosk.input({ type: 'disconnected', node: accuser });
  kiosk.input({ type: 'connected', peer: { ...peer.member, observedVote }, epochs: peer.engine!.trust.epochs });
}

function expectLostVote(site: Site, accused: number): void {
  expect(site.kiosk(accused).stopped ?? 'runs', 'the accused, which must lose its vote').toMatch(LOST_VOTE);
}

/** How many sales the accuser has more than the accused. A snapshot is taken every 20 slots, so the archive is needed for 50. */
export const LEADS = [0, 3, 50, -3, -50] as const;

/** One log is a beginning of the other. The accused must lose its vote without waiting for the time limit, and then get a new one. */
export function loseVoteWithoutFork(seed: number, lead: (typeof LEADS)[number]): void {
  const site = openSite(seed, { snapshotEvery: 20, keptSlots: 2 });
  const [leader, accused, accuser] = leaderFirst(site);
  const laggard = lead > 0 ? accused : accuser;
  sell(site, leader);
  awaitConvergence(site);
  site.cut(laggard, leader, true);
  site.cut(accused, accuser, true);
  for (let sale = 0; sale < Math.abs(lead); sale += 1) sell(site, leader);
  site.run(500);
  const { hash } = site.kiosk(accused).shop;
  site.crash(accuser);
  site.crash(leader);
  site.checker.onDataLoss(site.kiosk(accused));
  const ballot = { round: 99, priority: 0, ...site.kiosk(accuser).identity };
  site.kiosk(accuser).disk.records.push({ t: 'observed-vote', ...site.kiosk(accused).identity, ballot, slot: 1 });
  site.heal();
  site.start(accuser);
  site.run(1_000);
  expectLostVote(site, accused);
  expect(site.kiosk(accused).shop.hash, 'the state of the accused').toBe(hash);
  site.start(leader);
  sell(site, leader);
  site.wipe(accused, true);
  site.start(accused);
  waitUntil(site, () => site.view(accused).role !== 'learner' && site.view(accused).areMembersEffective);
  sell(site, accused);
}

/** The accuser does not respond. The accused has a vote on its way to the disk, and is offered a page, a customer and a recovery. */
export function awaitSilentAccuser(seed: number, role: 'leader' | 'follower'): void {
  // Among three voters, the leader's own vote would choose the sale. Among five, the others choose it without the follower.
  const site = openSite(seed, { initialMembers: role === 'leader' ? 3 : 5, keep: 10 });
  site.run(3_000);
  const [leader, follower, accuser] = leaderFirst(site);
  const [accused, other] = role === 'leader' ? [leader, follower] : [follower, leader];
  const kiosk = site.kiosk(accused);
  site.pause(accuser, 2 * COMPARISON_TIMEOUT_MS);
  site.slowDisk(accused, 300);
  site.buy(other);
  site.run(50);
  site.slowDisk(accused, 0);
  const { applied } = kiosk.shop;
  const sent = new Set<string>();
  site.onSent = (from, _, { t }) => from === accused && sent.add(t);
  accuse(site, accused, accuser);
  const sale = site.buy(accused);
  site.run(COMPARISON_TIMEOUT_MS - 1_000);
  const { paxos } = site.kiosk(other).engine!;
  const { commitIndex } = paxos;
  const entries = [...paxos.listEntries(applied + 1, commitIndex)];
  kiosk.input({ type: 'message', from: site.kiosk(other).identity, message: { t: 'log-page', entries, commitIndex } });
  expect(kiosk.shop.applied, 'the applied slot of the accused').toBe(applied);
  expect(sale.result, 'the sale of the accused').toBeNull();
  expect(
    [...sent].filter((type) => type !== 'epochs' && type !== 'forward'),
    'what the accused sends',
  ).toEqual(['ping', 'log-request']);
  expect(() => kiosk.engine!.rehearseRecovery()).toThrow(/comparing its log/);
  site.run(1_200);
  expectLostVote(site, accused);
}

/** The link closes before the accuser's response arrives. Until then, neither end may take it for dead, and replace it. */
export function loseLinkToAccuser(seed: number): void {
  const site = openSite(seed);
  sell(site, 1);
  awaitConvergence(site);
  const [, accused, accuser] = leaderFirst(site);
  site.cutOneWay(accuser, accused);
  accuse(site, accused, accuser);
  site.run(1_500);
  const seemsDead = (at: number, peer: number) => site.kiosk(at).engine!.isSilent(peer);
  expect([seemsDead(accused, accuser), seemsDead(accuser, accused)], 'whether the link is replaced').toEqual([false, false]);
  site.crash(accuser);
  site.run(100);
  expectLostVote(site, accused);
}
