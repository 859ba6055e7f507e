/** Numbers in doubt. The checker and the reference model watch each step. */
import { expect } from 'vitest';
import type { Doubt } from '../../../shared/domain/reserves/withheld';
import { checkIdle } from '../idle';
import type { Site } from '../site';
import { awaitConvergence, awaitResult, execute, openSite, sell, waitUntil } from './harness';

const UNCERTAIN: Doubt = { kind: 'uncertain', kiosk: 2 };

function withhold(site: Site, doubt: Doubt, first: number, count: number): void {
  execute(site, 1, { op: 'withhold', action: { kind: 'take', doubt, items: [{ event: 'demo', ranges: [[first, count]] }] } });
  awaitConvergence(site);
}

/** Withholds all 30 lent numbers, and five free ones. Two kiosks return theirs, and the third reserve is written off. */
export function withholdLentNumbers(seed = 1): void {
  const site = openSite(seed, { keep: 10, capacity: 200 });
  const reserves = () => site.kiosk(1).shop.reserves;
  waitUntil(site, () => reserves().open.length === 3 && site.hasConverged());
  site.crash(3);
  site.run(3_000);
  withhold(site, UNCERTAIN, 1, 35);
  checkIdle(site);
  const { id } = reserves().open.find(({ kiosk }) => kiosk === 3)!;
  execute(site, 1, { op: 'write-off', reserve: id, soldUpTo: [{ event: 'demo', upTo: 0 }] });
  const event = () => site.kiosk(1).shop.events()[0]!;
  expect(event().heldBack, 'the numbers that are off sale').toBe(35);
  expect(sell(site, 1).tickets[0]).toBeGreaterThan(35);
  execute(site, 1, { op: 'withhold', action: { kind: 'release', withheld: event().withheld![0]!.id } });
  expect(sell(site, 1).tickets).toEqual([1]);
}

/** A deceived kiosk names every number, in three logs. A customer then shows a ticket with one of them. */
export function withholdForgedNumbers(seed = 1): void {
  const site = openSite(seed, { capacity: 100 });
  for (const digit of '012') withhold(site, { kind: 'outvoted', kiosk: 1, log: digit.repeat(16) }, 1, 200);
  const scan = site.submit(1, { op: 'admit', action: 'in', sale: '90.1', event: 'demo', number: 1, gate: 'demo' });
  expect(awaitResult(site, scan)).toMatchObject({ reason: 'unknown_sale' });
  expect(sell(site, 1, 50).remaining).toBe(40);
}
