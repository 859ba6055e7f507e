import type { Millis, Route } from '../../../paxos';

/** A command or a read is sent to the leader again after this long. The interval doubles each time, so as not to overload a slow link. */
export const RETRY_MS: Millis = 500;
const RETRY_MAX_MS: Millis = 8_000;

/** Decides when one command or read is sent to the leader. */
export class Retry {
  private sentAt = Number.NEGATIVE_INFINITY;
  private intervalMs = RETRY_MS;

  /** Reports whether it is due, and if so notes that it is sent now. */
  takeTurn(now: Millis): boolean {
    if (now - this.sentAt < this.intervalMs) return false;
    if (this.sentAt !== Number.NEGATIVE_INFINITY) this.intervalMs = Math.min(RETRY_MAX_MS, 2 * this.intervalMs);
    this.sentAt = now;
    return true;
  }
}

/** Whatever was sent on one route is sent again at once on the next. */
export function isSameRoute(a: Route | null, b: Route | null): boolean {
  return a?.via === b?.via && a?.round === b?.round && a?.isLeader === b?.isLeader;
}
