import { expect } from 'vitest';
import { event } from '../../core/tickets/fixtures';
import { EPOCH_MS } from '../kiosk';
import type { Site, SiteOptions } from '../site';
import { awaitConvergence, awaitResult, execute, leaderFirst, openSite, restartOffline, sell, waitUntil } from './harness';

export const HOUR_MS = 60 * 60 * 1_000;
export const YEAR_MS = 365 * 24 * HOUR_MS;
/** Long enough for the site to follow a majority of clocks that have jumped. */
const FOLLOW_MS = 12_000;

/** Returns the true time, plus `ms`, in ISO 8601 format. */
export function fromNow(site: Site, ms: number): string {
  return new Date(EPOCH_MS + Math.round(site.now) + ms).toISOString();
}

/**
 * Makes the clocks of the leader and of further kiosks wrong, sells the tickets of a hold if it lapses, and corrects the clocks. Checks that
 * the site is then as it should be, and returns whether the log's time was wrong in between.
 */
export function jumpAndReturn(
  seed: number,
  options: Partial<SiteOptions>,
  wrongCount: number,
  errorMs: number,
  lastsMs = FOLLOW_MS,
): boolean {
  const site = openSite(seed, options);
  const kiosks = leaderFirst(site);
  const observer = kiosks.at(-1)!;
  const setClocks = (ms: number) => {
    for (const id of kiosks.slice(0, wrongCount)) site.kiosk(id).wallClockErrorMs = ms;
  };
  const salesEnd = fromNow(site, 2 * HOUR_MS);
  execute(site, 1, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd } });
  for (const spec of [
    { ...event('closed', 10), salesEnd },
    event('undated', 10),
    { ...event('past', 10), salesEnd: fromNow(site, -HOUR_MS) },
  ])
    execute(site, 1, { op: 'event', action: { kind: 'create', event: spec } });
  execute(site, 1, { op: 'event', action: { kind: 'close', event: 'closed' } });
  for (const id of ['demo', 'undated'])
    execute(site, 1, { op: 'hold', action: { kind: 'make', event: id, n: 4, for: 'Smith', until: fromNow(site, HOUR_MS) } });
  const buyUndated = () => site.submit(observer, { op: 'buy', items: [{ event: 'undated', category: 'adult', n: 8 }] });

  setClocks(errorMs);
  site.run(lastsMs);
  const isHoldSold = awaitResult(site, buyUndated()).ok;
  const wasWrong = Math.abs(site.kiosk(observer).shop.now - EPOCH_MS) > HOUR_MS;
  setClocks(0);
  site.run(FOLLOW_MS);

  awaitConvergence(site);
  expect(site.kiosk(observer).shop.events(), 'the events after the clocks were corrected').toMatchObject([
    { open: true, holds: [{ n: 4 }] },
    { open: false },
    { [isHoldSold ? 'lostHolds' : 'holds']: [{ n: 4 }] },
    { open: false, ended: true },
  ]);
  const { sale } = sell(site, observer);
  expect(Math.abs(site.kiosk(observer).shop.sale(sale)!.at - EPOCH_MS)).toBeLessThan(HOUR_MS);
  return wasWrong;
}

/**
 * Sells a ticket at a kiosk that is offline and has a wrong clock, and checks the time and the note with which the sale is logged.
 * @param restarts when the kiosk restarts: after its clock has become wrong, and after the sale
 */
export function sellOfflineWithWrongClock(
  seed: number,
  errorMs: number,
  restarts: readonly ('before' | 'after')[],
  options: Partial<SiteOptions> = {},
): void {
  const site = openSite(seed, { keep: 10, ...options });
  site.run(2_000);
  const cutAt = site.kiosk(1).shop.now;
  site.isolate(3, true);
  site.kiosk(3).wallClockErrorMs = errorMs;
  if (restarts.includes('before')) restartOffline(site, 3);
  site.run(2_000);
  const { sale } = sell(site, 3);
  if (restarts.includes('after')) restartOffline(site, 3);
  site.run(2_000);
  site.heal();
  waitUntil(site, () => site.kiosk(3).shop.sale(sale) !== null);
  const { shop } = site.kiosk(3).engine!;
  const { at } = shop.sale(sale)!;
  expect(at >= cutAt && at <= shop.now, 'the sale is dated within the outage').toBe(true);
  expect(site.kiosk(3).engine!.viewReserve()?.reported?.notes).toEqual([{ kind: 'clock_wrong', sale }]);
}
