import { awaitResult, openSite, waitUntil } from './harness';

/** Makes the states of a site's two members differ, so that neither has a majority. Then tries to buy at kiosk 1, which has a reserve. */
export function sellDuringDispute(seed: number) {
  const site = openSite(seed, { initialMembers: 2, keep: 10 });
  waitUntil(site, () => site.kiosk(1).shop.reserves.open.length === 2);
  awaitResult(site, site.buy(1));
  site.diverged = 2;
  site.run(3_000);
  const sale = site.buy(1);
  site.run(3_000);
  return { site, sale };
}
