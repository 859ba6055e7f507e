import { CHUNK_BYTES, CHUNK_MS, type Millis } from './timing';

/**
 * How many bytes to fetch at a time: about what the network transfers within PIECE_MS. Heartbeats and votes on the same link then
 * wait no longer than that.
 */
export class Pace {
  private size = CHUNK_BYTES;
  private failures = 0;

  constructor(private readonly maxBytes: number) {}

  /** Bytes to ask for. */
  get bytes(): number {
    return this.size;
  }

  /** The requested data arrived after `ms`. @param usualMs how long a small answer may take */
  onArrival(ms: Millis, usualMs: Millis): void {
    this.failures = 0;
    const transferMs = ms - usualMs;
    if (transferMs < CHUNK_MS / 2) this.size = Math.min(this.maxBytes, 2 * this.size);
    else if (transferMs > CHUNK_MS) this.size = Math.max(CHUNK_BYTES, this.size / 2);
  }

  /** Whether an answer is overdue. The limit doubles after each missing answer. */
  isLate(ms: Millis, usualMs: Millis): boolean {
    return ms >= usualMs + 2 * CHUNK_MS * 2 ** this.failures;
  }

  /** The answer did not arrive in time. */
  onTimeout(): void {
    this.failures = Math.min(5, this.failures + 1);
    this.size = CHUNK_BYTES;
  }
}
