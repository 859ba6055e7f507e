import type { Site } from '../site';
import { awaitResult, openSite, sell } from './harness';

/**
 * Kiosk 3 sells two tickets offline, prints the first, and restarts without its ledger's counter. A third customer asks for a ticket,
 * and the first ticket is printed again. Then the network returns, while kiosk 2 is down.
 * @param ledger with `old`, the ledger is also rolled back to just after the first sale, before its print claim
 * @returns the site, and the highest number that was sold offline
 */
export function loseCounter(seed: number, ledger: 'intact' | 'old'): { site: Site; highest: number } {
  const site = openSite(seed, { keep: 10, capacity: 100 });
  const kiosk = site.kiosk(3);
  site.run(5_000);
  site.isolate(3, true);
  site.run(3_000);
  const firstSale = sell(site, 3);
  const oldLength = kiosk.disk.ledger.length;
  awaitResult(site, site.print(3, firstSale.sale, firstSale.tickets));
  const highest = sell(site, 3).tickets[0]!;

  site.crash(3);
  kiosk.loseCounter(ledger === 'old' ? oldLength : kiosk.disk.ledger.length);
  site.start(3);
  const thirdRequest = site.buy(3, 1);
  site.run(3_000);
  awaitResult(site, site.print(3, firstSale.sale, firstSale.tickets));

  site.crash(2);
  site.heal();
  awaitResult(site, thirdRequest);
  site.run(5_000);
  return { site, highest };
}
