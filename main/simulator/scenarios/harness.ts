import { expect } from 'vitest';
import type { ClientRequest } from '../site';
import { Site, type SiteOptions } from '../site';

/** Every scenario runs with several seeds, which change the delays. */
export const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8] as const;

export function openSite(seed: number, options: Partial<SiteOptions> = {}): Site {
  const site = new Site({ seed, initialMembers: 3, ...options });
  site.awaitLeader();
  return site;
}

export function awaitResult(site: Site, request: ClientRequest, withinMs = 10_000) {
  expect(
    site.runUntil(() => request.result !== null, withinMs),
    `${request.command.requestId} has no answer within ${withinMs} ms`,
  ).toBe(true);
  return request.result!;
}

export function awaitConvergence(site: Site, withinMs = 10_000): void {
  expect(
    site.runUntil(() => site.hasConverged(), withinMs),
    'the kiosks have not converged',
  ).toBe(true);
}

export function addKiosks(site: Site, viaKiosk: number, kiosks: readonly number[]): void {
  for (const kiosk of kiosks) {
    expect(awaitResult(site, site.changeMembership(viaKiosk, 'add', kiosk))).toMatchObject({ ok: true });
    expect(
      site.runUntil(() => site.view(viaKiosk).inForce && site.view(viaKiosk).members.some((member) => member.kiosk === kiosk), 10_000),
    ).toBe(true);
  }
}
