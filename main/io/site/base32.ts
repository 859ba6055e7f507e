/**
 * Crockford's base 32. It has only capital letters and digits, so a QR code can use its compact alphanumeric mode. I and L are
 * read as 1, O as 0.
 */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const DIGIT_BITS = 5;
const BYTE_BITS = 8;

/** Encodes bytes without padding. Unused bits of the last character are 0. */
export function toBase32(bytes: Uint8Array): string {
  let text = '';
  let buffer = 0;
  let bitCount = 0;
  for (const byte of bytes) {
    buffer = (buffer << BYTE_BITS) | byte;
    bitCount += BYTE_BITS;
    for (; bitCount >= DIGIT_BITS; bitCount -= DIGIT_BITS) text += DIGITS[(buffer >> (bitCount - DIGIT_BITS)) & 31];
    buffer &= (1 << bitCount) - 1;
  }
  return bitCount === 0 ? text : text + DIGITS[(buffer << (DIGIT_BITS - bitCount)) & 31];
}

/** Decodes base 32, ignoring letter case. Returns null for an unknown character, an impossible length, or unused bits that are not 0. */
export function fromBase32(text: string): Uint8Array | null {
  const bytes: number[] = [];
  let buffer = 0;
  let bitCount = 0;
  for (const character of text.toUpperCase()) {
    const digit = DIGITS.indexOf(character === 'O' ? '0' : character === 'I' || character === 'L' ? '1' : character);
    if (digit < 0) return null;
    buffer = (buffer << DIGIT_BITS) | digit;
    bitCount += DIGIT_BITS;
    if (bitCount < BYTE_BITS) continue;
    bitCount -= BYTE_BITS;
    bytes.push(buffer >> bitCount);
    buffer &= (1 << bitCount) - 1;
  }
  return bitCount >= DIGIT_BITS || buffer !== 0 ? null : Uint8Array.from(bytes);
}
