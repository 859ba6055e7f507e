import { type Millis, SLOW_GAPS, TRIP_MAX_MS } from './timing';

interface Estimate {
  /** Smoothed time of an answer, and its variation. */
  readonly ms: Millis;
  readonly deviationMs: Millis;
}

/**
 * How long a peer takes to answer. After a link was cut, late answers arrive. They say nothing about the normal speed, and counting
 * them would delay the next election.
 */
export class RoundTrip {
  private estimate: Estimate | null = null;
  private respondedAt: Millis = Number.NEGATIVE_INFINITY;
  /** End of the last gap in the answers, and what was measured before it. */
  private gapTo: Millis = Number.NEGATIVE_INFINITY;
  private beforeGap: Estimate | null = null;
  /** Gaps since the last answer that was not late. */
  private gaps = 0;

  /** Almost every answer arrives within this time; 0 before the first one. */
  get timeoutMs(): Millis {
    return this.estimate === null ? 0 : Math.min(TRIP_MAX_MS, this.estimate.ms + 4 * this.estimate.deviationMs);
  }

  /**
   * An answer has come. @param began when its round began @param stalledMs for how long this kiosk itself stalled since then
   * @param gapMs a longer silence is a gap
   */
  onResponse(now: Millis, began: Millis, stalledMs: Millis, gapMs: Millis): void {
    if (now - this.respondedAt > gapMs) {
      this.gaps += 1;
      this.gapTo = now;
      this.beforeGap = this.estimate;
    }
    this.respondedAt = now;
    const ms = Math.max(0, now - began - stalledMs);
    const waited = this.beforeGap !== null && began <= this.gapTo;
    const late = waited && ms > gapMs;
    if (!late) this.gaps = 0;
    // With gap after gap, the network has really become slow.
    else if (this.gaps < SLOW_GAPS) return;
    // Of the answers that a gap held up, the newest has waited least, so it replaces the others.
    this.estimate = smooth(waited ? this.beforeGap : this.estimate, ms);
  }
}

/** The round trip as TCP estimates it: Jacobson and Karels, "Congestion Avoidance and Control" (SIGCOMM 88), appendix A. */
function smooth(trip: Estimate | null, ms: Millis): Estimate {
  if (trip === null) return { ms, deviationMs: ms / 2 };
  return { ms: trip.ms + (ms - trip.ms) / 8, deviationMs: trip.deviationMs + (Math.abs(ms - trip.ms) - trip.deviationMs) / 4 };
}
