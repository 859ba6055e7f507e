import { expect } from 'vitest';
import type { GateAction } from '../../../shared/commands/gate/admit.format';
import { CUT_OFF_MS } from '../../core/engine';
import type { Site, SiteOptions } from '../site';
import { ALL_SEEDS, awaitResult, openSite, restartOffline, sell } from './harness';

/** Opens a site of three up-to-date kiosks, and sells tickets 1 to 3 at kiosk 3. There are no reserves unless `options` sets `keep`. */
export function sellThree(seed: number, options: Partial<SiteOptions> = {}) {
  const site = openSite(seed, options);
  site.run(1_000);
  const { sale } = sell(site, 3, 3, 'sold');
  site.run(200);
  awaitResult(site, site.buy(1));
  site.run(1_000);
  const print = (id: number, number = 1) => awaitResult(site, site.print(id, sale, [number]), 1_000);
  const scanMs = (id: number) => 1_000 + (site.kiosk(id).engine!.isConnecting ? CUT_OFF_MS : 0);
  const scan = (id: number, number = 1, action: GateAction = 'in', saleId = sale) =>
    awaitResult(site, site.submit(id, { op: 'admit', action, sale: saleId, event: 'demo', number, gate: 'demo' }), scanMs(id));
  return { site, sale, print, scan };
}

/** Makes a sale at a kiosk without a vote, and cuts that kiosk off. */
export function sellWithoutVote(seed = 1) {
  const site = openSite(seed);
  const laptop = site.addMachine();
  awaitResult(site, site.enrol(1, laptop, false));
  site.run(5_000);
  const { sale } = sell(site, laptop, 3, 'sold');
  site.isolate(laptop);
  const print = (id: number, number = 1) => awaitResult(site, site.print(id, sale, [number]));
  return { site, laptop, print };
}

export function reconnect(site: Site): void {
  site.heal();
  site.run(2_000);
}

/** Prints a ticket through the log while the kiosk's disk is slow, and again offline after a power cut. */
export function printAroundPowerCut(): void {
  for (const seed of ALL_SEEDS) {
    const { site, print } = sellThree(seed);
    site.slowDisk(3, 300);
    print(3);
    site.slowDisk(3, 0);
    restartOffline(site, 3);
    print(3);
  }
}

/** Prints a page of three tickets offline while one is refunded elsewhere. The log refuses that claim, but the other two have their paper. */
export function printAroundRefund(seed = 1): void {
  const { site, sale, print } = sellThree(seed);
  const tickets = [1, 2, 3].map((number) => ({ event: 'demo', number }));
  site.isolate(3);
  site.run(1_000);
  expect(awaitResult(site, site.submit(1, { op: 'void', sale, tickets: [tickets[0]!] }))).toMatchObject({ ok: true });
  expect(awaitResult(site, site.print(3, sale, [1, 2, 3]))).toMatchObject({ copies: [0, 0, 0], offline: true });
  expect(awaitResult(site, site.submit(3, { op: 'confirm', sale, tickets }))).toMatchObject({ ok: true });
  reconnect(site);
  restartOffline(site, 3);
  reconnect(site);
  expect(print(3, 2)).toMatchObject({ copies: [1] });
  expect(site.kiosk(3).shop.sales.find(sale)).toMatchObject({ claims: [0, 2, 1], confirmed: [false, true, true] });
}

/** Scans one ticket twice at one gate. The first scan is lost on its way to the leader, and the result of the second on its way back. */
export function scanTwiceAtOnce(): void {
  const { site, sale } = sellThree(1);
  awaitResult(site, site.changeMembership(1, 'leader', 1));
  site.run(1_000);
  const startScan = () => site.submit(3, { op: 'admit', action: 'in', sale, event: 'demo', number: 1, gate: 'demo' });
  site.cutOneWay(3, 1);
  const first = startScan();
  site.run(30);
  site.heal();
  const second = startScan();
  for (const other of [1, 2]) site.cutOneWay(other, 3);
  site.run(30);
  site.isolate(3);
  const admitted = [first, second].map((request) => awaitResult(site, request).ok);
  reconnect(site);
  expect({ admitted, alarms: site.kiosk(1).shop.reserves.alarms }, 'two scans at once').toEqual({ admitted: [true, false], alarms: [] });
}
