import { describe, expect, it } from 'vitest';
import { EPOCH_MS } from '../kiosk';
import { awaitConvergence, awaitResult, execute, openSite, SEEDS, waitUntil } from './harness';

const HOUR_MS = 60 * 60 * 1_000;

describe.each(SEEDS)('clocks, seed %i', (seed) => {
  const siteHours = (site: ReturnType<typeof openSite>) => Math.round((site.kiosk(1).tickets.now - EPOCH_MS) / HOUR_MS);

  it('a leader with a wrong clock keeps leading if no other kiosk reaches a majority', () => {
    const site = openSite(seed, { kiosks: 5 });
    for (const kiosk of [4, 5]) awaitResult(site, site.changeMembership(1, 'add', kiosk));
    awaitConvergence(site);
    const leader = site.leader()!;
    const others = [1, 2, 3, 4, 5].filter((kiosk) => kiosk !== leader);
    for (const kiosk of others) for (const other of others) if (kiosk < other) site.cut(kiosk, other);
    site.run(3_000);
    site.kiosk(leader).wallClockErrorMs = 13 * HOUR_MS;
    site.run(3_000);
    expect(awaitResult(site, site.buy(leader, 1))).toMatchObject({ ok: true });
    expect(site.leader()).toBe(leader);
  });

  it.each([13, -13])('a kiosk that is off by %i hours neither leads nor sets the time', (hours) => {
    const site = openSite(seed);
    const skewedKiosk = site.leader()!;
    const salesEnd = new Date(EPOCH_MS + 5 * HOUR_MS).toISOString();
    execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd } });
    site.kiosk(skewedKiosk).wallClockErrorMs = hours * HOUR_MS;
    waitUntil(site, () => site.leader() !== null && site.leader() !== skewedKiosk, 10_000);
    const result = awaitResult(site, site.buy(skewedKiosk, 1));
    expect(result).toMatchObject({ ok: true });
    awaitConvergence(site);
    expect(siteHours(site)).toBe(0);
  });

  it('sales end at the agreed time, without a sale', () => {
    const site = openSite(seed);
    for (const kiosk of [1, 2, 3]) site.kiosk(kiosk).wallClockErrorMs = kiosk === 2 ? 5 * HOUR_MS : 0;
    site.run(1_000);
    const salesEnd = new Date(EPOCH_MS + site.now + 20_000).toISOString();
    execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd } });
    site.run(10_000);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: true });
    const isClosed = (kiosk: number) => !site.kiosk(kiosk).tickets.events()[0]!.open;
    waitUntil(site, () => [1, 2, 3].every(isClosed), 20_000);
    expect(awaitResult(site, site.buy(3, 1))).toMatchObject({ ok: false, reason: 'closed' });
  });
});
