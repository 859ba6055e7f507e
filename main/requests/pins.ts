import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import type { PinHash } from '../../shared/domain/clerks';

/** log2 of scrypt's cost: about 50 ms and 16 MB per try. */
const COST = 14;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
/** This many wrong PINs in a row cause no delay, to allow for typos. */
const FREE_TRIES = 3;
/** The delay after the next wrong PIN. It doubles with each further one, up to the maximum. */
const FIRST_WAIT_MS = 5_000;
const LONGEST_WAIT_MS = 5 * 60_000;

/** Hashes a PIN. Only the hash enters the log. */
export async function hashPin(pin: string): Promise<PinHash> {
  const salt = randomBytes(SALT_BYTES);
  return { cost: COST, salt: salt.toString('hex'), key: (await derive(pin, salt, COST)).toString('hex') };
}

export async function verifyPin(pin: string, { cost, salt, key }: PinHash): Promise<boolean> {
  return timingSafeEqual(await derive(pin, Buffer.from(salt, 'hex'), cost), Buffer.from(key, 'hex'));
}

function derive(pin: string, salt: Buffer, cost: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    scrypt(pin, salt, KEY_BYTES, { N: 2 ** cost, r: 8, p: 1, maxmem: 256 * 2 ** cost * 8 }, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}

/** Slows down the guessing of PINs with an exponential backoff for each clerk. */
export class PinThrottle {
  private readonly tries = new Map<string, { wrong: number; openAt: number }>();

  /** @param now milliseconds of a monotonic clock */
  constructor(private readonly now: () => number) {}

  /** Returns the milliseconds until this clerk's PIN may be tried again, or 0 if it may be tried now. */
  waitMs(clerk: string): number {
    return Math.max(0, Math.ceil((this.tries.get(clerk)?.openAt ?? 0) - this.now()));
  }

  /** Records an attempt, and returns the milliseconds until the next one is allowed. */
  recordAttempt(clerk: string, right: boolean): number {
    if (right) {
      this.tries.delete(clerk);
      return 0;
    }
    const wrong = (this.tries.get(clerk)?.wrong ?? 0) + 1;
    const waitMs = wrong <= FREE_TRIES ? 0 : Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** (wrong - FREE_TRIES - 1));
    this.tries.set(clerk, { wrong, openAt: this.now() + waitMs });
    return waitMs;
  }
}
