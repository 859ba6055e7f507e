import type { Site } from './site';
import { assertRule } from './violation';

/** A site is at rest after this long without a write. That exceeds a kiosk's delay in renewing a reserve or saving a vote. */
const REST_MS = 3_000;
/** A site has this long, and this many slots per kiosk, to finish the work that its last clients caused. */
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
