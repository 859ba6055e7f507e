import type { ShopReader } from '../core/tickets';

/**
 * Caches the result of the last query. An open screen repeats its query after each sale, and without the cache each query would reread all
 * sales.
 */
export class LastResultCache<T> {
  private readonly cache = new WeakMap<ShopReader, { readonly key: string; readonly value: T }>();

  /** Returns the cached value if `shop` is the same object as last time and `inputs` are equal as JSON. Otherwise calls `create`. */
  get(shop: ShopReader, inputs: readonly unknown[], create: () => T): T {
    const key = JSON.stringify(inputs);
    if (this.cache.get(shop)?.key !== key) this.cache.set(shop, { key, value: create() });
    return this.cache.get(shop)!.value;
  }
}
