/**
 * Crockford's base 32. It has only capital letters and digits, so a QR code can use its compact alphanumeric mode. I and L are
 * read as 1, O as 0.
 */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const BITS = 5;
const BYTE_BITS = 8;

export function toBase32(bytes: Uint8Array): string {
  let text = '';
  let buffer = 0;
  let bits = 0;
  for (const byte of bytes) {
    buffer = (buffer << BYTE_BITS) | byte;
    bits += BYTE_BITS;
    for (; bits >= BITS; bits -= BITS) text += DIGITS[(buffer >> (bits - BITS)) & 31];
    buffer &= (1 << bits) - 1;
  }
  return bits === 0 ? text : text + DIGITS[(buffer << (BITS - bits)) & 31];
}

/** Decodes base 32, or returns null if the text is invalid. Each value has exactly one spelling: unused bits must be 0. */
export function fromBase32(text: string): Uint8Array | null {
  const bytes: number[] = [];
  let buffer = 0;
  let bits = 0;
  for (const letter of text.toUpperCase()) {
    const digit = DIGITS.indexOf(letter === 'O' ? '0' : letter === 'I' || letter === 'L' ? '1' : letter);
    if (digit < 0) return null;
    buffer = (buffer << BITS) | digit;
    bits += BITS;
    if (bits < BYTE_BITS) continue;
    bits -= BYTE_BITS;
    bytes.push(buffer >> bits);
    buffer &= (1 << bits) - 1;
  }
  return bits >= BITS || buffer !== 0 ? null : Uint8Array.from(bytes);
}
