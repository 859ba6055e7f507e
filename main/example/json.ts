/** JSON for the disk and the links. It also keeps the `Uint8Array`s of snapshots, as `{ "$bytes": base64 }`. */

export function toJson(data: unknown): string {
  return JSON.stringify(data, function (key, value) {
    // If the field is a Buffer, `value` is already the result of its `toJSON`.
    const field = this[key];
    return field instanceof Uint8Array ? { $bytes: Buffer.from(field).toString('base64') } : value;
  });
}

/** Returns undefined if the text is not JSON. */
export function fromJson(text: string): unknown {
  try {
    return JSON.parse(text, (_, value) => (typeof value?.$bytes === 'string' ? Buffer.from(value.$bytes, 'base64') : value));
  } catch {
    return undefined;
  }
}
