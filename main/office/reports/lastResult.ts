import type { Tickets } from '../../core/tickets';

/**
 * Caches the result of the last query. An open screen repeats its query after each sale, and without the cache each query would reread all
 * sales.
 */
export class LastResultCache<T> {
  private readonly cache = new WeakMap<Tickets, { readonly key: string; readonly value: T }>();

  /** Returns the cached value if `tickets` is the same object as last time and `inputs` are equal as JSON. Otherwise calls `create`. */
  get(tickets: Tickets, inputs: readonly unknown[], create: () => T): T {
    const key = JSON.stringify(inputs);
    if (this.cache.get(tickets)?.key !== key) this.cache.set(tickets, { key, value: create() });
    return this.cache.get(tickets)!.value;
  }
}
