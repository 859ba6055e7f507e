import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { LOOKUP_INTERVAL_MS } from './settings';

/** Resolves host names in the background. If the name service fails or hangs, the last result is used. */
export class HostResolver {
  private readonly cache = new Map<string, readonly string[]>();
  /** When each name may be looked up again. A lookup occupies a thread until it ends, so only one runs at a time for each name. */
  private readonly dueAt = new Map<string, number>();

  /** Returns the addresses of a host as last known, which may be none, and starts a new lookup if one is due. */
  find(host: string): readonly string[] {
    if (isIP(host) !== 0) return [host];
    if (performance.now() >= (this.dueAt.get(host) ?? 0)) void this.lookUp(host);
    return this.cache.get(host) ?? [];
  }

  /** Reports whether a name has been looked up but has never resolved. */
  isUnresolvable(host: string): boolean {
    return this.cache.get(host)?.length === 0;
  }

  private async lookUp(host: string): Promise<void> {
    this.dueAt.set(host, Number.POSITIVE_INFINITY);
    const results = await lookup(host, { all: true }).catch(() => null);
    this.cache.set(host, results?.map(({ address }) => address) ?? this.cache.get(host) ?? []);
    this.dueAt.set(host, performance.now() + LOOKUP_INTERVAL_MS);
  }
}
