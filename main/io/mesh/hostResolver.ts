import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { LOOKUP_INTERVAL_MS, RESOLVED_ADDRESSES_MAX } from './settings';

/** Resolves host names in the background. If the name service fails or hangs, the last result is used. */
export class HostResolver {
  private readonly cache = new Map<string, readonly string[]>();
  /** The time at which each name's next lookup is due. A lookup blocks a thread, so only one runs at a time per name. */
  private readonly dueAt = new Map<string, number>();

  /** Returns the cached addresses of a host, which may be an empty list. If a refresh is due, it starts a lookup in the background. */
  find(host: string): readonly string[] {
    if (isIP(host) !== 0) return [host];
    if (performance.now() >= (this.dueAt.get(host) ?? 0)) void this.lookUp(host);
    return this.cache.get(host) ?? [];
  }

  /** Reports whether a host is this IP address, or resolved to it in its last lookup. */
  matches(host: string, address: string): boolean {
    return host === address || this.cache.get(host)?.includes(address) === true;
  }

  /** Reports whether a name has been looked up but has never resolved. */
  isUnresolvable(host: string): boolean {
    return this.cache.get(host)?.length === 0;
  }

  private async lookUp(host: string): Promise<void> {
    this.dueAt.set(host, Number.POSITIVE_INFINITY);
    // `lookup` throws at once if it does not accept the name.
    const results = await (async () => lookup(host, { all: true }))().catch(() => null);
    this.cache.set(host, results?.slice(0, RESOLVED_ADDRESSES_MAX).map(({ address }) => address) ?? this.cache.get(host) ?? []);
    this.dueAt.set(host, performance.now() + LOOKUP_INTERVAL_MS);
  }
}
