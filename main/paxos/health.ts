import {
  IDLE_PROBE_PAUSE_MS,
  type Millis,
  PAUSE_THRESHOLD_TICKS,
  PROBE_PAUSE_MS,
  SLOW_DISK_MS,
  SLOW_MEMORY_MS,
  SLOW_MS,
  USUAL_WRITE_MAX_MS,
} from './timing';

/** A longer pause of the process counts only this much in `pauseMs`, so that one long pause is soon forgotten. */
const PAUSE_SAMPLE_MAX_MS: Millis = 1_000;

/** Measures how fast this node's own process and disk are. */
export class Health {
  /**
   * A monotonic clock that stops while the process is paused or too busy to tick. Time limits use it, because after such a pause the
   * awaited message or write may have arrived long ago and only be unread.
   */
  runningMs: Millis = 0;
  /** The total time for which `runningMs` has stopped. */
  pausedMs: Millis = 0;
  /** A moving average of the pauses between ticks. */
  pauseMs: Millis = 0;
  private tickAt: Millis | null = null;
  /** When the write in progress began, or when the last one ended if none is in progress. It is a reading of `runningMs`. */
  private writeAt: Millis = 0;
  private isWriting = false;
  private lastWriteMs: Millis = 0;
  private slowWriteCount = 0;
  /** When the disk or the processor was last slow. It is a reading of `runningMs`. */
  private slowAt: Millis = Number.NEGATIVE_INFINITY;

  /** Advances `runningMs`. Call it at the start of every step. `tickMs` is the current interval between ticks. */
  onStep(now: Millis, tickMs: Millis, isTick: boolean): void {
    this.tickAt ??= now;
    const pauseMs = Math.max(0, now - this.tickAt - PAUSE_THRESHOLD_TICKS * tickMs);
    this.runningMs = Math.max(this.runningMs, now - this.pausedMs - pauseMs);
    if (this.diskMs > SLOW_DISK_MS || this.pauseMs > SLOW_MS) this.slowAt = this.runningMs;
    if (!isTick) return;
    this.tickAt = now;
    this.pausedMs = now - this.runningMs;
    this.pauseMs += (Math.min(pauseMs, PAUSE_SAMPLE_MAX_MS) - this.pauseMs) / 8;
  }

  onWriteStarted(): void {
    if (this.isWriting) return;
    this.isWriting = true;
    this.writeAt = this.runningMs;
  }

  onWriteEnded(): void {
    this.lastWriteMs = this.currentWriteMs;
    this.slowWriteCount = this.lastWriteMs > SLOW_DISK_MS ? this.slowWriteCount + 1 : 0;
    this.isWriting = false;
    this.writeAt = this.runningMs;
  }

  /** Whether the disk or the processor has been slow within SLOW_MEMORY_MS. */
  get wasSlow(): boolean {
    return this.runningMs - this.slowAt < SLOW_MEMORY_MS;
  }

  /** How long a journal write takes: the duration of the last one, or of the one in progress if that is longer. */
  get diskMs(): Millis {
    return Math.max(this.lastWriteMs, this.currentWriteMs);
  }

  /** How much longer the write in progress has taken than the previous one. This tells a disk that hangs from one that is always slow. */
  get diskDelayMs(): Millis {
    return Math.max(0, this.currentWriteMs - Math.min(this.lastWriteMs, USUAL_WRITE_MAX_MS));
  }

  /** Reports whether a write is due just to measure the disk. Otherwise one slow write would count against an idle node for good. */
  isProbeDue(isIdle: boolean): boolean {
    if (this.isWriting || this.slowWriteCount === 0) return false;
    return this.slowWriteCount === 1 || this.runningMs - this.writeAt >= (isIdle ? IDLE_PROBE_PAUSE_MS : PROBE_PAUSE_MS);
  }

  private get currentWriteMs(): Millis {
    return this.isWriting ? this.runningMs - this.writeAt : 0;
  }
}
