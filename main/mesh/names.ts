import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { withTimeout } from '../timeout';
import { NAME_TIMEOUT_MS } from './settings';

/** Resolves host names. If the name service fails, the last result is used. */
export class Names {
  private readonly known = new Map<string, readonly string[]>();
  private readonly missing = new Set<string>();
  private readonly asked = new Map<string, Promise<readonly string[]>>();

  /** Returns no addresses if the name is unknown. */
  async find(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host];
    const asked = this.asked.get(host) ?? this.ask(host);
    const known = this.known.get(host);
    return known === undefined ? asked : withTimeout(asked, NAME_TIMEOUT_MS, host).catch(() => known);
  }

  /** The last lookup failed. */
  isMissing(host: string): boolean {
    return this.missing.has(host);
  }

  /** A lookup occupies a thread until it ends, so only one runs at a time for each name. */
  private ask(host: string): Promise<readonly string[]> {
    const result = lookup(host, { all: true })
      .then((found) => {
        const addresses = found.map(({ address }) => address);
        this.known.set(host, addresses);
        this.missing.delete(host);
        return addresses;
      })
      .catch(() => {
        if (!this.known.has(host)) this.missing.add(host);
        return this.known.get(host) ?? [];
      })
      .finally(() => this.asked.delete(host));
    this.asked.set(host, result);
    return result;
  }
}
