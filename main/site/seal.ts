import { randomInt, scrypt } from 'node:crypto';
import { promisify } from 'node:util';

/** The characters of a code: Crockford's base 32, which leaves out letters that look like digits. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
/** The number of characters in a code. At 5 bits each, they give 100 bits, which is too many to guess. */
const CODE_LENGTH = 20;
const CODE_GROUP_LENGTH = 5;

export const SALT_BYTES = 16;
export const TAG_BYTES = 16;
export const CIPHER = 'aes-256-gcm';
const KEY_BYTES = 32;
/** The log2 of scrypt's cost: 32 MiB and a few tenths of a second per attempt. A file may ask for a higher cost, up to SCRYPT_COST_MAX. */
export const SCRYPT_COST = 15;
export const SCRYPT_COST_MAX = 18;
const BLOCK_SIZE = 8;
const SCRYPT_MEMORY_MAX = 512 * 1024 * 1024;

/** Generates a random code, split into groups that are easy to read aloud. */
export function newCode(): string {
  const characters = Array.from({ length: CODE_LENGTH }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');
  return characters.match(new RegExp(`.{${CODE_GROUP_LENGTH}}`, 'g'))!.join('-');
}

/** Normalizes a typed code: ignores case, spaces and dashes, and reads similar letters as digits. */
function normalizeCode(code: string): string {
  return code
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');
}

/** Reports whether a code is at least as long as those that `newCode` generates. */
export function isLongCode(code: string): boolean {
  return normalizeCode(code).length >= CODE_LENGTH;
}

const scryptAsync = promisify<string, Buffer, number, object, Buffer>(scrypt);

/** Derives an encryption key from a code with scrypt. `salt` is in hexadecimal. */
export function deriveKey(code: string, salt: string, cost: number): Promise<Buffer> {
  return scryptAsync(normalizeCode(code), Buffer.from(salt, 'hex'), KEY_BYTES, {
    N: 2 ** cost,
    r: BLOCK_SIZE,
    p: 1,
    maxmem: SCRYPT_MEMORY_MAX,
  });
}
