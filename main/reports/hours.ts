const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** The cache has one entry per quarter of an hour, because all UTC offsets and clock changes are multiples of 15 minutes. */
const QUARTER_HOUR_MS = 15 * MINUTE_MS;
/** The size of the cache, which is enough for several years of opening hours. */
const CACHE_SIZE_MAX = 100_000;

export class HourBuckets {
  private minuteFormat: Intl.DateTimeFormat | null = null;
  private readonly hourStarts = new Map<number, number>();

  constructor(private readonly timeZone: () => string) {}

  /** Returns the start of the local hour that contains `at`. Both times are in ms since 1970. */
  hourStart(at: number): number {
    const quarter = Math.floor(at / QUARTER_HOUR_MS);
    const cached = this.hourStarts.get(quarter);
    if (cached !== undefined) return cached;
    // The formatter is created lazily, because the first `Intl.DateTimeFormat` in a process takes 10 ms to construct.
    this.minuteFormat ??= new Intl.DateTimeFormat('en', { timeZone: this.timeZone(), minute: 'numeric' });
    const quarterStart = quarter * QUARTER_HOUR_MS;
    const start = quarterStart - ((Number(this.minuteFormat.format(quarterStart)) * MINUTE_MS) % HOUR_MS);
    if (this.hourStarts.size >= CACHE_SIZE_MAX) this.hourStarts.clear();
    this.hourStarts.set(quarter, start);
    return start;
  }
}
