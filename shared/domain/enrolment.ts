import { z } from 'zod';
import { kioskIdSchema } from '../ballot';

/** 32 bytes in base64url. */
export const publicKeySchema = z.string().regex(/^[\w-]{43}$/, 'must be a key of 43 characters');

/**
 * A kiosk's public keys, signed by the kiosk that enrolled it. A kiosk id is never reused with different keys. Enrolments form a chain
 * through `by`. The chain ends at a root: a kiosk that created the site or restored it from a backup.
 */
export const enrolmentSchema = z.strictObject({
  kiosk: kioskIdSchema,
  /** The SHA-256 hash of the public key that the kiosk uses for connections to other kiosks. */
  link: publicKeySchema,
  /** The Ed25519 public key that verifies the kiosk's tickets, backups and enrolments. */
  signing: publicKeySchema,
  /** The kiosk that signed this enrolment. It is null for a root, which signs its own enrolment. */
  by: kioskIdSchema.nullable(),
  /** An Ed25519 signature over the site's uid and the fields above, in base64url. */
  signature: z.string().regex(/^[\w-]{86}$/, 'must be a signature of 86 characters'),
});
export type Enrolment = z.infer<typeof enrolmentSchema>;

/**
 * The level of trust in a kiosk's keys:
 * - `pinned`: the keys are in the site file or the log.
 * - `vouched`: the keys are not pinned, but a chain of enrolments leads from them to a pinned kiosk. No kiosk in the chain is stolen,
 *   retired or lost.
 * - `stolen`: the kiosk was reported as stolen.
 * - `lost`: the keys date from before the site was restored on a new machine.
 * - `unknown`: none of the above.
 */
export type TrustLevel = 'pinned' | 'vouched' | 'stolen' | 'lost' | 'unknown';
