import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import type { PinHash } from '../../shared/domain/clerks';

/** The base-2 logarithm of scrypt's cost parameter N. At this cost, one hash takes about 50 ms and 16 MB. */
const LOG2_COST = 14;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
/** How many wrong PINs in a row are tolerated without a delay, to allow for typos. */
const ATTEMPTS_BEFORE_BACKOFF = 3;
/** The first delay once the free attempts are used up. It doubles with each further failure, up to the maximum. */
const INITIAL_BACKOFF_MS = 5_000;
const MAX_BACKOFF_MS = 5 * 60_000;

export async function hashPin(pin: string): Promise<PinHash> {
  const salt = randomBytes(SALT_BYTES);
  return { cost: LOG2_COST, salt: salt.toString('hex'), key: (await deriveKey(pin, salt, LOG2_COST)).toString('hex') };
}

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

/** Slows down the guessing of PINs with an exponential backoff for each clerk. */
export class PinThrottle {
  private readonly attempts = new Map<string, { failures: number; retryAt: number }>();

  /** `now` returns the time of a monotonic clock in milliseconds. */
  constructor(private readonly now: () => number) {}

  /** Returns the milliseconds until this clerk's PIN may be tried again, or 0 if it may be tried now. */
  remainingBackoffMs(clerk: string): number {
    return Math.max(0, Math.ceil((this.attempts.get(clerk)?.retryAt ?? 0) - this.now()));
  }

  /** Records an attempt, and returns the milliseconds until the next one is allowed. */
  recordAttempt(clerk: string, isCorrect: boolean): number {
    if (isCorrect) {
      this.attempts.delete(clerk);
      return 0;
    }
    const failures = (this.attempts.get(clerk)?.failures ?? 0) + 1;
    const waitMs =
      failures <= ATTEMPTS_BEFORE_BACKOFF
        ? 0
        : Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** (failures - ATTEMPTS_BEFORE_BACKOFF - 1));
    this.attempts.set(clerk, { failures, retryAt: this.now() + waitMs });
    return waitMs;
  }
}
