import type { RoundTripEstimate } from './roundTrip';
import { CHUNK_BYTES_MIN, CHUNK_TARGET_MS, type Millis } from './timing';

/**
 * Flow control for bulk transfers. It sizes each requested chunk so that the link can carry it in about CHUNK_TARGET_MS. Heartbeats and
 * votes on the same link are then delayed by no more than that.
 */
export class ChunkSizer {
  private size = CHUNK_BYTES_MIN;
  private timeoutCount = 0;

  constructor(private readonly maxBytes: number) {}

  /** The size to request: a whole number of bytes, and never more than `maxBytes`. */
  get bytes(): number {
    return Math.min(this.maxBytes, Math.ceil(this.size));
  }

  /** Adjusts the chunk size to the latest response, which took `ms`. */
  onArrival(ms: Millis, { baseMs, timeoutMs }: RoundTripEstimate): void {
    this.timeoutCount = 0;
    // The chunks themselves delay the heartbeats and so raise `timeoutMs`. That must not make room for even larger chunks.
    const transferMs = ms - Math.min(timeoutMs, 2 * baseMs);
    if (transferMs < CHUNK_TARGET_MS / 2) this.size = Math.min(this.maxBytes, 2 * this.size);
    else if (transferMs > CHUNK_TARGET_MS) this.size = Math.max(CHUNK_BYTES_MIN, this.size / 2);
  }

  /** Reports whether a request that was sent `ms` ago is overdue. The limit doubles with each consecutive timeout. */
  isLate(ms: Millis, { timeoutMs }: RoundTripEstimate): boolean {
    return ms >= timeoutMs + 2 * CHUNK_TARGET_MS * 2 ** this.timeoutCount;
  }

  /** Records a timeout, and falls back to the smallest size. */
  onTimeout(): void {
    this.timeoutCount = Math.min(5, this.timeoutCount + 1);
    this.size = CHUNK_BYTES_MIN;
  }
}
