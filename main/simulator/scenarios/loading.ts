import { expect } from 'vitest';
import type { GateAction } from '../../../shared/commands/gate/admit.format';
import type { ClientRequest, SiteOptions } from '../site';
import { awaitConvergence, awaitResult, execute, openSite, sell, waitUntil } from './harness';

export const GATE = 3;
const SCAN_INTERVAL_MS = 300;
const CLIENT_TIMEOUT_MS = 5_000;

export interface Absence extends Partial<SiteOptions> {
  /** How many slots the gate misses before those in which the tickets are used. */
  readonly missedSlots: number;
  readonly kbitPerSecond: number;
  /** Whether the gate runs on without its cable, instead of being switched off. */
  readonly isUnplugged?: boolean;
}

/** Sells tickets 1 to 4, and uses 1 to 3 while the gate is away. `comeBack` gives the gate a slow line. */
export function admitWithoutGate(seed: number, { missedSlots, kbitPerSecond, isUnplugged, ...options }: Absence) {
  const site = openSite(seed, { capacity: 10_000, snapshotEvery: 10_000, priorities: new Map([[1, 1]]), ...options });
  site.run(1_000);
  const { sale } = sell(site, 1, 4);
  execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', reentry: true } });
  const scan = (id: number, number: number, action: GateAction = 'in') =>
    site.submit(id, { op: 'admit', action, sale, event: 'demo', number, gate: 'demo' });
  awaitConvergence(site);
  site.run(500);
  if (isUnplugged) site.isolate(GATE, true);
  else site.crash(GATE);
  site.run(3_000);
  const last = site.kiosk(1).shop.applied + missedSlots;
  while (site.kiosk(1).shop.applied < last) {
    site.buy(1);
    site.run(10);
  }
  for (const number of [1, 2, 3]) expect(awaitResult(site, scan(1, number))).toMatchObject({ ok: true });
  const { applied } = site.kiosk(1).shop;
  const engine = () => site.kiosk(GATE).engine!;
  const comeBack = () => {
    site.lines.set(GATE, { delayMs: 40, bytesPerMs: kbitPerSecond / 8 });
    site.drawTimeout = () => CLIENT_TIMEOUT_MS;
    if (isUnplugged) site.heal();
    else site.start(GATE);
    // Until it hears a peer, a gate without its cable can't know that anything has changed.
    waitUntil(site, () => engine().isLogOutdated, 500, 'the gate says to wait');
  };
  /** Scans the used tickets in turn until the gate has the log. None may be admitted or written to the ledger. */
  const scanUntilLoaded = () => {
    const requests: ClientRequest[] = [];
    for (const end = site.now + 120_000; engine().shop.applied < applied && site.now < end; site.run(SCAN_INTERVAL_MS))
      requests.push(scan(GATE, 1 + (requests.length % 3)));
    site.run(CLIENT_TIMEOUT_MS);
    const admitted = requests.filter(({ result }) => result?.ok || (result && 'offline' in result));
    expect(admitted.length, 'scans that a loading gate has decided by itself').toBe(0);
    expect([engine().isLogOutdated, site.kiosk(1).shop.reserves.alarms]).toEqual([false, []]);
    expect([1, 4].map((number) => awaitResult(site, scan(GATE, number)))).toMatchObject([{ reason: 'already_used' }, { ok: true }]);
    return requests;
  };
  return { site, engine, scan, comeBack, scanUntilLoaded };
}

export function scanWhileLoading(): void {
  const { comeBack, scanUntilLoaded } = admitWithoutGate(1, { missedSlots: 150, kbitPerSecond: 128 });
  comeBack();
  scanUntilLoaded();
}
