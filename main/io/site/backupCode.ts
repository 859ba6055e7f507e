import { randomBytes, scrypt } from 'node:crypto';
import { promisify } from 'node:util';
import { formatGroupedCode } from '../../../shared/domain/gate/codes';
import { sha256 } from '../../lib/hash';
import { toBase32 } from './base32';

/** The number of characters in a backup code. At 5 bits each, they give 100 bits, which is too many to guess. */
const CODE_LENGTH = 20;
const CODE_GROUP_LENGTH = 5;

const KEY_BYTES = 32;
const BLOCK_SIZE = 8;
const SCRYPT_MEMORY_MAX = 512 * 1024 * 1024;

/** Generates a random backup code, for example `7QK2M-0DX9T-ZB41H-RW6NE`. */
export function generateBackupCode(): string {
  return formatGroupedCode(toBase32(randomBytes(CODE_LENGTH)).slice(0, CODE_LENGTH), CODE_GROUP_LENGTH);
}

/** Generates the code that sets a manager's PIN once. It looks like a backup code, but is never saved: only the emergency sheet has it. */
export const generateResetCode = generateBackupCode;

/** Returns what the log keeps of a reset code, however it was typed. */
export function hashResetCode(code: string): string {
  return sha256(`reset code ${normalizeCode(code)}`);
}

/** Normalizes a typed code: ignores case, spaces and dashes, and reads O as 0, and I and L as 1. */
function normalizeCode(code: string): string {
  return code
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');
}

/** Reports whether a code is at least as long as those that `generateBackupCode` generates. */
export function isFullLengthCode(code: string): boolean {
  return normalizeCode(code).length >= CODE_LENGTH;
}

const scryptAsync = promisify<string, Buffer, number, object, Buffer>(scrypt);

/** Derives a 32-byte encryption key from a code with scrypt. `salt` is in hexadecimal, and `cost` is the log2 of scrypt's N. */
export function deriveKey(code: string, salt: string, cost: number): Promise<Buffer> {
  return scryptAsync(normalizeCode(code), Buffer.from(salt, 'hex'), KEY_BYTES, {
    N: 2 ** cost,
    r: BLOCK_SIZE,
    p: 1,
    maxmem: SCRYPT_MEMORY_MAX,
  });
}
