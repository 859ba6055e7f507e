import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import type { PinHash } from '../../../shared/domain/clerks/clerks';
import { isTrivialPin } from '../../../shared/domain/clerks/trivialPin';

/** The base-2 logarithm of scrypt's cost parameter N. At this cost, one hash takes about 50 ms and 16 MB. */
const LOG2_COST = 14;
const SALT_BYTES = 16;
const KEY_BYTES = 32;

export async function hashPin(pin: string): Promise<PinHash> {
  const salt = randomBytes(SALT_BYTES);
  const key = await deriveKey(pin, salt, LOG2_COST);
  return { cost: LOG2_COST, salt: salt.toString('hex'), key: key.toString('hex'), ...(isTrivialPin(pin) ? { isTrivial: true } : {}) };
}

/** Whoever calls this must limit guessing, as `PinGuard` does. */
export async function verifyPin(pin: string, { cost, salt, key }: PinHash): Promise<boolean> {
  return timingSafeEqual(await deriveKey(pin, Buffer.from(salt, 'hex'), cost), Buffer.from(key, 'hex'));
}

function deriveKey(pin: string, salt: Buffer, cost: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    scrypt(pin, salt, KEY_BYTES, { N: 2 ** cost, r: 8, p: 1, maxmem: 256 * 2 ** cost * 8 }, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}
