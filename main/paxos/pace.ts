import { type Millis, PIECE_BYTES, PIECE_MS } from './timing';

/**
 * How many bytes to fetch at a time: about what the network transfers within PIECE_MS. Heartbeats and votes on the same link then
 * wait no longer than that.
 */
export class Pace {
  private size = PIECE_BYTES;
  private failures = 0;

  constructor(private readonly most: number) {}

  /** Bytes to ask for. */
  get bytes(): number {
    return this.size;
  }

  /** The requested data arrived after `ms`. @param usualMs how long a small answer may take */
  arrived(ms: Millis, usualMs: Millis): void {
    this.failures = 0;
    const transferMs = ms - usualMs;
    if (transferMs < PIECE_MS / 2) this.size = Math.min(this.most, 2 * this.size);
    else if (transferMs > PIECE_MS) this.size = Math.max(PIECE_BYTES, this.size / 2);
  }

  /** Whether an answer is overdue. The limit doubles after each missing answer. */
  isLate(ms: Millis, usualMs: Millis): boolean {
    return ms >= usualMs + 2 * PIECE_MS * 2 ** this.failures;
  }

  /** The answer did not arrive in time. */
  failed(): void {
    this.failures = Math.min(5, this.failures + 1);
    this.size = PIECE_BYTES;
  }
}
