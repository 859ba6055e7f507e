import { z } from 'zod';

/** A PIN as it is stored, hashed with scrypt. The PIN itself never leaves the kiosk where it is typed. */
export const pinHashSchema = z.strictObject({
  /** The base-2 logarithm of scrypt's cost parameter N. */
  cost: z.int().min(10).max(20),
  salt: z.string().regex(/^[0-9a-f]{32}$/),
  /** The hash itself (scrypt's derived key), in hexadecimal. */
  key: z.string().regex(/^[0-9a-f]{64}$/),
  /** Set if the PIN is too easy to guess for a manager. The hash does not tell, and its clerk may be made a manager later. */
  isTrivial: z.literal(true).optional(),
});

/** The SHA-256 hash of the emergency sheet's reset code, in hexadecimal. The code has 100 random bits, so it needs no salt or slow hash. */
export const resetCodeHashSchema = z.string().regex(/^[0-9a-f]{64}$/);
