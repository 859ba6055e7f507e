import { expect } from 'vitest';
import type { Site } from '../site';
import { awaitConvergence, awaitResult, execute, openSite, sell, waitUntil } from './harness';
import { listMembers } from './roster';

/** Pairs a new machine, and returns its number once it sells. */
export function pair(site: Site, inviter: number, votes: boolean): number {
  const kiosk = site.addMachine();
  expect(awaitResult(site, site.enrol(inviter, kiosk, votes))).toMatchObject({ ok: true });
  waitUntil(site, () => site.kiosk(kiosk).engine?.canPropose === true);
  return kiosk;
}

/** Pairs two voters while voter 3 is off or can't save its keyring. They sell at once, and vote only after it has their keys on disk. */
export function pairBehindVoter(seed: number, state: 'is off' | 'has a keyring that hangs'): void {
  const site = openSite(seed);
  awaitConvergence(site);
  if (state === 'is off') site.crash(3);
  else site.kiosk(3).keyringDelayMs = 10_000;
  const newcomers = [pair(site, 1, true), pair(site, 2, true)];
  for (const kiosk of newcomers) sell(site, kiosk);
  site.run(5_000);
  expect(listMembers(site)).toEqual([1, 2, 3]);
  expect(site.kiosk(4).engine!.listVotersWithoutKey(4)).toEqual([3]);
  site.start(3);
  waitUntil(site, () => listMembers(site).length === 5 && site.checker.inForce, 30_000);
  for (const kiosk of [1, 2, 3]) site.crash(kiosk);
  site.start(3);
  sell(site, 3);
}

/** Gives a vote to a spare kiosk that has yet to save the key of another voter. */
export function addKioskWithoutKeys(seed: number): void {
  const site = openSite(seed, { kiosks: 4 });
  site.kiosk(4).keyringDelayMs = 10_000;
  pair(site, 1, true);
  waitUntil(site, () => listMembers(site).length === 4 && site.checker.inForce);
  const addition = site.changeMembership(1, 'add', 4);
  site.run(5_000);
  expect(addition.result).toBeNull();
  expect(awaitResult(site, addition)).toMatchObject({ ok: true });
}

/** Retires one of two voters, whose vote the other needs until its own configuration is in force. */
export function retireNeededVoter(seed: number): void {
  const site = openSite(seed, { initialMembers: 2 });
  execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 2 } });
  sell(site, 1);
  waitUntil(site, () => site.kiosk(2).keyring.stateOf(2) === 'retired');
}

/** Tries to take the vote of one of the only two voters that run. */
export function takeNeededVote(seed: number, kind: 'remove' | 'retire'): void {
  const site = openSite(seed);
  site.crash(3);
  sell(site, 1);
  expect(awaitResult(site, site.changeMembership(1, kind, 2), 2_000)).toMatchObject({ said: { code: 'needed_for_majority' } });
}

/** Brings the old data of a voter back after its vote has gone to a new incarnation. */
export function returnReplacedVoter(seed: number): void {
  const site = openSite(seed);
  awaitConvergence(site);
  const kiosk = site.kiosk(3);
  site.crash(3);
  const { disk, member } = kiosk;
  site.wipe(3, true);
  site.start(3);
  waitUntil(site, () => site.kiosk(1).shop.isMember(kiosk.member.incarnation) && site.checker.inForce);
  site.crash(3);
  kiosk.wipe(member.incarnation, true);
  kiosk.disk = { ...disk, original: false };
  site.start(3);
  site.changeMembership(1, 'add', 3);
  site.run(10_000);
  expect(site.kiosk(1).shop.isMember(member.incarnation), 'the replaced incarnation votes').toBe(false);
  expect(kiosk.engine!.findFenceReason()?.code).toBe('own_vote_replaced');
}
