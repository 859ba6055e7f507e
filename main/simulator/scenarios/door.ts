import { expect } from 'vitest';
import { offlineSale } from '../../core/tickets/fixtures';
import { awaitConvergence, awaitResult, execute, leaderFirst, openSite, sell, waitUntil } from './harness';

/** The leader and a follower are asked to import a sale that breaks the log's schema. Neither saves or sends it. */
export function submitInvalidCommand(seed: number): void {
  const site = openSite(seed);
  const sale = { ...offlineSale('9.1001', [1]), confirmed: Array(101).fill(true) };
  for (const kiosk of leaderFirst(site).slice(0, 2)) {
    const request = site.submit(kiosk, { op: 'import', sale });
    waitUntil(site, () => request.respondedAt !== undefined);
    expect(request).toMatchObject({ failure: 'refused', result: null });
    site.crash(kiosk);
    site.start(kiosk);
    sell(site, kiosk);
  }
  awaitConvergence(site);
}

/** A kiosk of 0.4.0 has made a hold whose release would stop all such kiosks. It can be released only after the update is finished. */
export function releaseLongHold(seed: number): void {
  const site = openSite(seed, { version: 1 });
  const until = `2090-01-01T09:00:00.${'0'.repeat(61_000)}Z`;
  const made = awaitResult(site, site.submit(1, { op: 'hold', action: { kind: 'make', event: 'demo', n: 1, for: 'Smith', until } }));
  if (!made.ok || made.op !== 'hold') throw new Error(JSON.stringify(made));
  const release = site.submit(1, { op: 'hold', action: { kind: 'release', hold: made.hold } });
  site.run(2_000);
  expect(release, 'the release before the update is finished').toMatchObject({ failure: 'refused', result: null });
  execute(site, 2, { op: 'update', action: { kind: 'finish', version: 2 } });
  expect(awaitResult(site, release)).toMatchObject({ ok: true });
}
