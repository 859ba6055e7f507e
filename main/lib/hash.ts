import { hash } from 'node:crypto';

/** Returns JSON with sorted keys, so that equal values are serialized identically. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(sortKeys(value)) ?? 'null';
}

function sortKeys(value: unknown): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(sortKeys);
  const object = value as Record<string, unknown>;
  const sorted: Record<string, unknown> = {};
  for (const key of listSortedKeys(object)) {
    // Assigning to `__proto__` would change the prototype instead of creating a property.
    if (key === '__proto__') Object.defineProperty(sorted, key, { value: sortKeys(object[key]), enumerable: true });
    else sorted[key] = sortKeys(object[key]);
  }
  return sorted;
}

/** The log has few kinds of objects, and finding a kind's order is quicker than sorting. A stranger may choose keys, hence the bounds. */
const knownOrders: { readonly keys: readonly string[]; readonly sorted: readonly string[] }[] = [];
const KNOWN_ORDERS_MAX = 64;
const KNOWN_KEYS_LENGTH_MAX = 512;

function listSortedKeys(object: object): readonly string[] {
  const keys = Object.keys(object);
  for (const order of knownOrders)
    if (order.keys.length === keys.length && order.keys.every((key, index) => key === keys[index])) return order.sorted;
  const sorted = keys.toSorted();
  if (knownOrders.length === KNOWN_ORDERS_MAX) knownOrders.length = 0;
  if (keys.join().length <= KNOWN_KEYS_LENGTH_MAX) knownOrders.push({ keys, sorted });
  return sorted;
}

/** Reports whether two values have the same `canonicalJson`. That is not computed if they are alike key by key. */
export function isSameJson(a: unknown, b: unknown): boolean {
  return isAlike(a, b) || canonicalJson(a) === canonicalJson(b);
}

function isAlike(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  if (Array.isArray(a) || Array.isArray(b))
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, index) => isAlike(item, b[index]));
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)];
  return (
    keys.length === otherKeys.length && keys.every((key, index) => key === otherKeys[index] && isAlike(a[key as never], b[key as never]))
  );
}

/** Returns the SHA-256 hash of a string or of bytes as text. */
export function sha256(data: string | Uint8Array, encoding: 'hex' | 'base64url' = 'hex'): string {
  return hash('sha256', data, encoding);
}
