// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { checkIdle } from '../idle';
import { createEvent } from '../reserveRun';
import type { Site } from '../site';
import { awaitResult, openSite } from './harness';

const reserves = (site: Site) => site.kiosk(1).shop.reserves;

function openSiteWithEvents(initialMembers: number, eventCount: number, capacity: number, keep: number): Site {
  const site = openSite(1, { initialMembers, capacity, keep });
  checkIdle(site);
  for (let index = 1; index < eventCount; index += 1) createEvent(site, 1, `event${index}`, capacity, keep);
  checkIdle(site);
  return site;
}

describe('an idle site writes nothing', () => {
  it.each([
    [3, 12, 900, 100],
    [5, 40, 300, 500],
    [5, 40, 14, 3],
    [9, 3, 100, 10],
  ])('with %i kiosks and %i events of %i tickets, keep %i', (kiosks, eventCount, capacity, keep) => {
    const site = openSiteWithEvents(kiosks, eventCount, capacity, keep);
    expect(reserves(site).open.length).toBeGreaterThanOrEqual(3);
    const { length } = site.checker;
    site.crash(2);
    site.start(2);
    checkIdle(site, 5_000);
    expect(site.checker.length).toBe(length);
  });

  it('once a recall has ended, while a kiosk is away', () => {
    const site = openSiteWithEvents(3, 3, 100, 10);
    site.crash(3);
    expect(awaitResult(site, site.buy(1, 95))).toMatchObject({ reason: 'not_enough' });
    checkIdle(site, 20_000);
    expect(reserves(site).open.map(({ items }) => items.length)).toEqual([3, 3, 3]);
  });

  it('when no side has a majority, and a sale is not reported', () => {
    const site = openSiteWithEvents(4, 3, 100, 10);
    site.partition([1, 2], [3, 4]);
    expect(awaitResult(site, site.buy(1))).toMatchObject({ unreported: true });
    checkIdle(site, 20_000);
  });

  it('when a kiosk has not heard that it is stolen', () => {
    const site = openSiteWithEvents(3, 1, 1_000, 10);
    site.lockOut(1, 3);
    checkIdle(site);
    expect(site.kiosk(1).shop.events()[0]).toMatchObject({ heldBack: 10 });
  });
});

it('a sale does not make the kiosks renew full reserves', () => {
  const site = openSiteWithEvents(3, 12, 1_500, 100);
  const countBefore = site.checker.reserves.commands.length;
  for (let sale = 0; sale < 20; sale += 1) awaitResult(site, site.buy(1, 10));
  checkIdle(site);
  expect(site.checker.reserves.commands).toHaveLength(countBefore);
});
