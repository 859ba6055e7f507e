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
  for (const key of Object.keys(object).sort()) {
    // Assigning to `__proto__` would change the prototype instead of creating a property.
    if (key === '__proto__') Object.defineProperty(sorted, key, { value: sortKeys(object[key]), enumerable: true });
    else sorted[key] = sortKeys(object[key]);
  }
  return sorted;
}

/** Returns the SHA-256 hash of a string or of bytes as text. */
export function sha256(data: string | Uint8Array, encoding: 'hex' | 'base64url' = 'hex'): string {
  return hash('sha256', data, encoding);
}
