const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** Hour starts are cached per quarter of an hour, because all UTC offsets and clock changes are multiples of 15 minutes. */
const QUARTER_MS = 15 * MINUTE_MS;
/** The size of the cache, which is enough for several years of opening hours. */
const CACHE_MAX = 100_000;

export class Hours {
  private minutes: Intl.DateTimeFormat | null = null;
  private readonly starts = new Map<number, number>();

  constructor(private readonly timeZone: () => string) {}

  /** Returns the start of the local hour that contains `at`. Both times are in ms since 1970. */
  hourStart(at: number): number {
    const quarter = Math.floor(at / QUARTER_MS);
    const cached = this.starts.get(quarter);
    if (cached !== undefined) return cached;
    // The formatter is created lazily, because the first `Intl.DateTimeFormat` in a process takes 10 ms to construct.
    this.minutes ??= new Intl.DateTimeFormat('en', { timeZone: this.timeZone(), minute: 'numeric' });
    const quarterStart = quarter * QUARTER_MS;
    const start = quarterStart - ((Number(this.minutes.format(quarterStart)) * MINUTE_MS) % HOUR_MS);
    if (this.starts.size >= CACHE_MAX) this.starts.clear();
    this.starts.set(quarter, start);
    return start;
  }
}
