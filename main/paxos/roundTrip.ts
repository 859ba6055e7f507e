import { type Millis, SLOW_GAPS, TRIP_MAX_MS } from './timing';

interface Trip {
  /** Smoothed time of an answer, and its variation. */
  readonly ms: Millis;
  readonly varies: Millis;
}

/**
 * How long a peer takes to answer. After a link was cut, late answers arrive. They say nothing about the normal speed, and counting
 * them would delay the next election.
 */
export class RoundTrip {
  private trip: Trip | null = null;
  private answeredAt: Millis = Number.NEGATIVE_INFINITY;
  /** End of the last gap in the answers, and what was measured before it. */
  private gapTo: Millis = Number.NEGATIVE_INFINITY;
  private beforeGap: Trip | null = null;
  /** Gaps since the last answer that was not late. */
  private gaps = 0;

  /** Almost every answer arrives within this time; 0 before the first one. */
  get usualMs(): Millis {
    return this.trip === null ? 0 : Math.min(TRIP_MAX_MS, this.trip.ms + 4 * this.trip.varies);
  }

  /**
   * An answer has come. @param began when its round began @param stalledMs for how long this kiosk itself stalled since then
   * @param gapMs a longer silence is a gap
   */
  answered(now: Millis, began: Millis, stalledMs: Millis, gapMs: Millis): void {
    if (now - this.answeredAt > gapMs) {
      this.gaps += 1;
      this.gapTo = now;
      this.beforeGap = this.trip;
    }
    this.answeredAt = now;
    const ms = Math.max(0, now - began - stalledMs);
    const waited = this.beforeGap !== null && began <= this.gapTo;
    const late = waited && ms > gapMs;
    if (!late) this.gaps = 0;
    // With gap after gap, the network has really become slow.
    else if (this.gaps < SLOW_GAPS) return;
    // Of the answers that a gap held up, the newest has waited least, so it replaces the others.
    this.trip = smoothed(waited ? this.beforeGap : this.trip, ms);
  }
}

/** The round trip as TCP estimates it: Jacobson and Karels, "Congestion Avoidance and Control" (SIGCOMM 88), appendix A. */
function smoothed(trip: Trip | null, ms: Millis): Trip {
  if (trip === null) return { ms, varies: ms / 2 };
  return { ms: trip.ms + (ms - trip.ms) / 8, varies: trip.varies + (Math.abs(ms - trip.ms) - trip.varies) / 4 };
}
