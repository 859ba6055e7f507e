import { type Millis, ROUND_TRIP_MAX_MS, SLOW_LINK_GAP_COUNT, SLOW_LINK_MEMORY_MS, SLOW_LINK_MS } from './timing';

/** `baseMs` is the minimum of the responses in this time. */
const BASE_WINDOW_MS: Millis = 20_000;
/** If this many responses in a row differ by less than STEADY_FACTOR, the link's speed has changed, and `baseMs` ignores earlier ones. */
const STEADY_SAMPLES = 8;
const STEADY_FACTOR = 1.1;
/** A response that is this many times faster than those shows that they were only a full queue. The earlier ones then count again. */
const DRAINED_FACTOR = 1.25;
/** A `baseMs` above this counts as the link's latency only while its minimum is steady. Otherwise it is a queue on a congested link. */
const PLAUSIBLE_LATENCY_MS: Millis = 1_500;
/** Of the responses that arrive within this time, as after a lost packet, only the fastest counts. */
const BURST_MS: Millis = 100;

interface Estimate {
  /** The smoothed round-trip time. */
  readonly ms: Millis;
  /** The smoothed mean deviation of the round-trip time. */
  readonly deviationMs: Millis;
}

/** How long a small message and its response take on a link, at best and at worst. Both are 0 if there is no estimate. */
export type RoundTripEstimate = Readonly<Pick<RoundTrip, 'baseMs' | 'timeoutMs'>>;

/**
 * Estimates the round-trip time to one peer.
 *
 * When a link recovers from an outage, the responses that were held up all arrive at once. They don't reflect the link's usual speed, and
 * counting them would inflate the timeouts and delay the next election. They are therefore ignored, unless the outages keep recurring.
 */
export class RoundTrip {
  /** The shortest recent response time. */
  baseMs: Millis = 0;
  /** Like `baseMs`, but it is high only on a link that is always slow, and not on one that is lossy or congested. */
  latencyMs: Millis = 0;
  private readonly samples: { readonly at: Millis; ms: Millis }[] = [];
  /** When the last steady responses began, and the fastest of them. */
  private steady: { readonly since: Millis; readonly ms: Millis } | null = null;
  /** An estimate from all response times, including the late ones. */
  private overall: Estimate = { ms: 0, deviationMs: 0 };
  private slowAt: Millis = Number.NEGATIVE_INFINITY;
  private estimate: Estimate | null = null;
  private respondedAt: Millis = Number.NEGATIVE_INFINITY;
  /** When the last gap ended. A gap is a long period in which the peer did not respond. */
  private gapEndedAt: Millis = Number.NEGATIVE_INFINITY;
  /** The value that `estimate` had before the last gap. */
  private estimateBeforeGap: Estimate | null = null;
  /** The number of gaps since the last timely response. */
  private gapCount = 0;

  /** An estimated upper bound on the round-trip time, like TCP's retransmission timeout. It is 0 before the first response. */
  get timeoutMs(): Millis {
    return this.estimate === null ? 0 : Math.min(ROUND_TRIP_MAX_MS, this.estimate.ms + 4 * this.estimate.deviationMs);
  }

  /** How long a response often takes, counting the late ones. It is steadily high on a link that loses packets, unlike the average. */
  get slowResponseMs(): Millis {
    return this.overall.ms + this.overall.deviationMs;
  }

  /** Reports whether the link has recently been slow or has lost packets. */
  isSlow(now: Millis): boolean {
    return now - this.slowAt < SLOW_LINK_MEMORY_MS;
  }

  /**
   * Records a response to a heartbeat.
   * @param startedAt the start time of the heartbeat round
   * @param pausedMs how long this node itself was paused since then
   * @param gapMs the threshold above which a silence counts as a gap
   */
  onResponse(now: Millis, startedAt: Millis, pausedMs: Millis, gapMs: Millis): void {
    if (now - this.respondedAt > gapMs) {
      this.gapCount += 1;
      this.gapEndedAt = now;
      this.estimateBeforeGap = this.estimate;
    }
    this.respondedAt = now;
    // A pause that ended while the response was still on its way has not delayed it, so a pause explains nothing below the usual time.
    const ms = Math.max(now - startedAt - pausedMs, Math.min(now - startedAt, this.steady?.ms ?? 0));
    this.updateBase(now, ms);
    this.overall = smooth(this.overall, ms);
    if (this.overall.ms > SLOW_LINK_MS) this.slowAt = now;
    const wasHeldUp = this.estimateBeforeGap !== null && startedAt <= this.gapEndedAt;
    const isLate = wasHeldUp && ms > gapMs;
    if (!isLate) this.gapCount = 0;
    // After SLOW_LINK_GAP_COUNT gaps in a row, assume that the link is really slow, and include late responses in the estimate.
    else if (this.gapCount < SLOW_LINK_GAP_COUNT) return;
    // If the same gap delayed several responses, use only the newest for the estimate, because it was delayed the least.
    this.estimate = smooth(wasHeldUp ? this.estimateBeforeGap : this.estimate, ms);
  }

  private updateBase(now: Millis, ms: Millis): void {
    const last = this.samples.at(-1);
    if (last !== undefined && now - last.at < BURST_MS) last.ms = Math.min(last.ms, ms);
    else this.samples.push({ at: now, ms });
    while (now - this.samples[0]!.at >= BASE_WINDOW_MS) this.samples.shift();
    const latest = this.samples.slice(-STEADY_SAMPLES);
    const latestMs = findFastestMs(latest);
    const isSteady = latest.every((sample) => sample.ms < STEADY_FACTOR * latestMs);
    if (isSteady) this.steady = { since: latest[0]!.at, ms: latestMs };
    else if (this.steady !== null && DRAINED_FACTOR * ms < this.steady.ms) this.steady = null;
    this.baseMs = findFastestMs(this.samples, this.steady?.since);
    // Jitter and pauses delay only some responses. A queue delays them all, and the link was faster before it formed.
    const keepsMinimum = () => latestMs < STEADY_FACTOR * findFastestMs(this.samples);
    this.latencyMs = isSteady || this.baseMs <= PLAUSIBLE_LATENCY_MS || keepsMinimum() ? this.baseMs : 0;
  }
}

function findFastestMs(samples: readonly { readonly at: Millis; readonly ms: Millis }[], since = Number.NEGATIVE_INFINITY): Millis {
  let fastestMs = Number.POSITIVE_INFINITY;
  for (const { at, ms } of samples) if (at >= since) fastestMs = Math.min(fastestMs, ms);
  return fastestMs;
}

/** Adds a sample as TCP does: Jacobson and Karels, "Congestion Avoidance and Control" (SIGCOMM 1988), appendix A. */
function smooth(previous: Estimate | null, ms: Millis): Estimate {
  if (previous === null) return { ms, deviationMs: ms / 2 };
  const error = ms - previous.ms;
  return { ms: previous.ms + error / 8, deviationMs: previous.deviationMs + (Math.abs(error) - previous.deviationMs) / 4 };
}
