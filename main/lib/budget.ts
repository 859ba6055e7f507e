/** The maximum number of sources that a budget remembers. One that is forgotten is still limited by its group. */
export const SOURCES_MAX = 1_024;
/** A group gets more than one source does, so that a single source can't use up the share of the others. */
const GROUP_RATE_FACTOR = 2;
const GROUP_BURST_FACTOR = 1.5;

/**
 * Limits what outsiders can make a kiosk spend, in any unit. Each source, such as an IP address, has a token bucket. Sources are easy to
 * invent, so all sources of a group also share a bucket.
 */
export class Budget {
  private readonly sources: Buckets;
  private readonly groups: Buckets;

  /** One source may spend `burst` at once, and `perSecond` in the long run. */
  constructor(perSecond: number, burst: number) {
    this.sources = new Buckets(perSecond, burst);
    this.groups = new Buckets(GROUP_RATE_FACTOR * perSecond, GROUP_BURST_FACTOR * burst);
  }

  /** Returns what a source may still spend. It is negative while the source or its group is in debt. */
  balance(source: string, group = ''): number {
    return Math.min(this.sources.balance(source), this.groups.balance(group));
  }

  /** Spends an amount, even if that leaves a debt. A negative amount is a refund. */
  spend(amount: number, source: string, group = ''): void {
    this.sources.spend(amount, source);
    this.groups.spend(amount, group);
  }
}

class Buckets {
  private readonly buckets = new Map<string, { readonly tokens: number; readonly at: number }>();

  constructor(
    private readonly perSecond: number,
    private readonly burst: number,
  ) {}

  balance(key: string): number {
    const bucket = this.buckets.get(key);
    if (bucket === undefined) return this.burst;
    return Math.min(this.burst, bucket.tokens + ((performance.now() - bucket.at) / 1_000) * this.perSecond);
  }

  spend(amount: number, key: string): void {
    const { buckets } = this;
    const tokens = this.balance(key) - amount;
    // Deleting makes the bucket the newest of the map.
    buckets.delete(key);
    buckets.set(key, { tokens, at: performance.now() });
    if (buckets.size > SOURCES_MAX) buckets.delete(buckets.keys().next().value!);
  }
}

/**
 * Returns a function that says how many milliseconds of processor time have been used since. The clock would also count the time in which
 * other programs ran, and the process's counter that of other threads, so the lower of the two is taken.
 */
function startStopwatch(): () => number {
  const [startedAt, usage] = [performance.now(), process.cpuUsage()];
  return () => {
    const { user, system } = process.cpuUsage(usage);
    return Math.min(performance.now() - startedAt, (user + system) / 1_000);
  };
}

/** Runs `work`, and returns the milliseconds of processor time that it took. */
export function measureMs(work: () => void): number {
  const readMs = startStopwatch();
  work();
  return readMs();
}
