const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** All time zones change and differ from UTC by multiples of a quarter of an hour. */
const QUARTER_MS = 15 * MINUTE_MS;
/** The size of the cache, which is enough for several years of opening hours. */
const CACHE_MAX = 100_000;

export class Hours {
  private minutes: Intl.DateTimeFormat | null = null;
  private readonly starts = new Map<number, number>();

  constructor(private readonly timeZone: () => string) {}

  /** Start of the hour that contains `at`; both in ms since 1970. */
  hourStart(at: number): number {
    const quarter = Math.floor(at / QUARTER_MS);
    const cached = this.starts.get(quarter);
    if (cached !== undefined) return cached;
    // Created on first use, because the first one takes 10 ms.
    this.minutes ??= new Intl.DateTimeFormat('en', { timeZone: this.timeZone(), minute: 'numeric' });
    const quarterStart = quarter * QUARTER_MS;
    const start = quarterStart - ((Number(this.minutes.format(quarterStart)) * MINUTE_MS) % HOUR_MS);
    if (this.starts.size >= CACHE_MAX) this.starts.clear();
    this.starts.set(quarter, start);
    return start;
  }
}
