import type { Site } from './site';
import { assertRule } from './violation';

/**
 * A site counts as idle after this long without a write. This is longer than a kiosk waits before it renews a reserve or journals the votes
 * that it has seen.
 */
const REST_MS = 3_000;
/** After its last client has left, a site must finish its work within FINISH_MS, and may use FINISH_SLOTS slots per kiosk to do so. */
const FINISH_MS = 60_000;
const FINISH_SLOTS = 40;

/**
 * Runs the site without clients until no kiosk has written to its journal, its ledger or a snapshot for `restMs`.
 * @throws an error that names the rule "idle" if the writes do not end
 */
export function checkIdle(site: Site, restMs = REST_MS): void {
  const { now: startedAt, kiosks, checker } = site;
  const firstSlot = checker.length;
  const lastWriteAt = () => Math.max(startedAt, ...[...kiosks.values()].map(({ wroteAt }) => wroteAt));
  const isAtRest = () => site.now - lastWriteAt() >= restMs;
  site.runUntil(() => isAtRest() || checker.length - firstSlot > FINISH_SLOTS * kiosks.size, FINISH_MS + restMs);
  assertRule(
    isAtRest(),
    'idle',
    `a site without clients still writes after ${checker.length - firstSlot} slots and ${Math.round(site.now - startedAt)} ms`,
  );
}
