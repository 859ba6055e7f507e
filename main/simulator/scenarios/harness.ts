import { expect } from 'vitest';
import { byDepth } from '../../../shared/testing/depth';
import type { CommandBody } from '../../core/engine';
import { type ClientRequest, Site, type SiteOptions } from '../site';

/** The seeds of a scenario, which change the delays. A red variant that shows with only some of them tries all. */
export const ALL_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8] as const;
/** The seeds that each scenario runs with. */
export const SEEDS = ALL_SEEDS.slice(0, byDepth({ quick: 1, all: 1, nightly: ALL_SEEDS.length }));

/** Runs a scenario with a random seed, or with `$SEED`. An error names the seed. */
export function withRandomSeed(run: (seed: number) => void): void {
  const seed = Number(process.env.SEED ?? Math.floor(Math.random() * 1e6));
  try {
    run(seed);
  } catch (cause) {
    throw new Error(`with SEED=${seed}: ${(cause as Error).message}`, { cause });
  }
}

export function openSite(seed: number, options: Partial<SiteOptions> = {}): Site {
  const site = new Site({ seed, initialMembers: 3, ...options });
  site.awaitLeader();
  return site;
}

/** Returns the ids of all kiosks: the leader's first, and then the others in ascending order. */
export function leaderFirst(site: Site) {
  const leader = site.leader()!;
  return [leader, ...[...site.kiosks.keys()].filter((id) => id !== leader)] as [number, number, number, ...number[]];
}

/** Runs the site until the condition holds, and fails the test if it does not hold in time. */
export function waitUntil(site: Site, condition: () => boolean, withinMs = 15_000, failure = String(condition)): void {
  expect(site.runUntil(condition, withinMs), failure).toBe(true);
}

export function awaitResult(site: Site, request: ClientRequest, withinMs = 10_000) {
  waitUntil(site, () => request.result !== null, withinMs, `${request.command.requestId} has no answer within ${withinMs} ms`);
  return request.result!;
}

/** Buys `n` tickets at a kiosk, and returns the sale with its ticket numbers. Throws if the buy is refused. */
export function sell(site: Site, id: number, n = 1, requestId?: string) {
  const result = awaitResult(site, site.buy(id, n, requestId));
  if (!result.ok || result.op !== 'buy') throw new Error(JSON.stringify(result));
  return { ...result, tickets: result.items[0]!.tickets };
}

/** Sends a command, and expects it to succeed. */
export function execute(site: Site, id: number, command: CommandBody): void {
  expect(awaitResult(site, site.submit(id, command))).toMatchObject({ ok: true });
}

export function awaitConvergence(site: Site, withinMs = 10_000): void {
  waitUntil(site, () => site.hasConverged(), withinMs, 'the kiosks have not converged');
}

/** Restarts a kiosk while it is cut off from all others. */
export function restartOffline(site: Site, id: number): void {
  site.crash(id);
  site.isolate(id, true);
  site.start(id);
}

/** Lets the machines of these kiosks start over, and returns their new numbers once they vote. */
export function startOver(site: Site, inviter: number, kiosks: readonly number[]): number[] {
  const newcomers = kiosks.map((kiosk) => site.startOver(kiosk, inviter));
  const votes = (kiosk: number) => site.view(inviter).members.some(({ node }) => node === kiosk);
  waitUntil(site, () => newcomers.every(votes) && site.view(inviter).areMembersEffective);
  return newcomers;
}

export function addKiosks(site: Site, viaKiosk: number, kiosks: readonly number[]): void {
  for (const kiosk of kiosks) {
    expect(awaitResult(site, site.changeMembership(viaKiosk, 'add', kiosk))).toMatchObject({ ok: true });
    waitUntil(
      site,
      () => site.view(viaKiosk).areMembersEffective && site.view(viaKiosk).members.some((member) => member.node === kiosk),
      10_000,
    );
  }
}
