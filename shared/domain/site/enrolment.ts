import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';

/** 32 bytes in base64url. */
export const publicKeySchema = z.string().regex(/^[\w-]{43}$/, 'must be a key of 43 characters');

/**
 * A kiosk's public keys, signed by the kiosk that enrolled it. Enrolments form a chain through `by`. The chain ends at a
 * root, which is a kiosk that created the site or restored it, and which gives the site its fingerprint.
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
