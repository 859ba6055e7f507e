import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, sign, verify } from 'node:crypto';
import type { KioskId } from '../../../shared/ballot';
import { formatGroupedCode } from '../../../shared/domain/gate/codes';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { listPinnedEnrolments, type SiteFile } from '../../../shared/domain/site/site';
import { toBase32 } from './base32';

/** The signing key also signs tickets and backups. This prefix provides domain separation between those uses. */
const SIGNATURE_CONTEXT = 'quorum-kiosk enrolment 1';
/** The length of a fingerprint. Finding another key with the same 15 bytes would take 2^120 attempts. */
const FINGERPRINT_BYTES = 15;

/** A kiosk's private keys. They never leave its machine. */
export interface PrivateKeys {
  /** ECDSA P-256, for TLS. Electron's TLS library does not accept Ed25519 there. */
  readonly link: KeyObject;
  /** Ed25519, for tickets, backups and enrolments. */
  readonly signing: KeyObject;
}

export type PublicKeys = Pick<Enrolment, 'link' | 'signing'>;

/** Generates a kiosk's two private keys: P-256 for its TLS links, and Ed25519 for signatures. */
export function generateKeys(): PrivateKeys {
  return { link: generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey, signing: generateKeyPairSync('ed25519').privateKey };
}

/** Returns the public keys in the form in which they are enrolled: the hash of the TLS key, and the signing key itself. */
export function derivePublicKeys({ link, signing }: PrivateKeys): PublicKeys {
  return { link: hashLinkKey(createPublicKey(link)), signing: encodeSigningKey(createPublicKey(signing)) };
}

/** Returns a kiosk's enrolment from the site file if its public keys match these private keys, and otherwise undefined. */
export function findPinnedEnrolment(site: SiteFile, kiosk: KioskId, keys: PrivateKeys): Enrolment | undefined {
  const { link, signing } = derivePublicKeys(keys);
  return listPinnedEnrolments(site).find((pin) => pin.kiosk === kiosk && pin.link === link && pin.signing === signing);
}

/** Returns the SHA-256 hash of a public TLS key. Enrolments contain this hash instead of the key. */
export function hashLinkKey(publicKey: KeyObject): string {
  return createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64url');
}

/** Returns the 32 bytes of a public Ed25519 key in base64url. */
export function encodeSigningKey(publicKey: KeyObject): string {
  // Don't export it as a JWK: Node 20 deadlocks if it collects garbage while it does that with a new key.
  return publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('base64url');
}

/** Reports whether `signature` is a valid signature of `message` for the public key `signing`. Returns false if the key is malformed. */
export function isSignedBy(signing: string, message: Uint8Array, signature: Uint8Array): boolean {
  try {
    return verify(null, message, createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: signing }, format: 'jwk' }), signature);
  } catch {
    return false;
  }
}

/**
 * Signs a kiosk's enrolment in the site `uid`.
 * @param key the private signing key of kiosk `fields.by`. If `by` is null, the enrolment is self-signed, and this is the kiosk's own key
 */
export function signEnrolment(uid: string, fields: Omit<Enrolment, 'signature'>, key: KeyObject): Enrolment {
  const { kiosk, link, signing, by } = fields;
  return { kiosk, link, signing, by, signature: sign(null, buildSignedMessage(uid, fields), key).toString('base64url') };
}

/**
 * Reports whether `signer` has signed an enrolment for the site `uid`. For a self-signed enrolment, pass the enrolment itself as `signer`.
 */
export function verifyEnrolment(uid: string, enrolment: Enrolment, signer: PublicKeys): boolean {
  return isSignedBy(signer.signing, buildSignedMessage(uid, enrolment), Buffer.from(enrolment.signature, 'base64url'));
}

/** Returns the self-signed enrolment of a site's first kiosk, or of a kiosk that restores the site from a backup. */
export function enrolRoot(uid: string, kiosk: KioskId, keys: PrivateKeys): Enrolment {
  return signEnrolment(uid, { kiosk, ...derivePublicKeys(keys), by: null }, keys.signing);
}

/** Returns the site's fingerprint as it is printed on the emergency sheet, for example `MZXW-6YTB-OI4D-K3TF-ON2A-7QRS`. */
export function formatFingerprint(uid: string, root: Enrolment): string {
  const hash = createHash('sha256').update(buildSignedMessage(uid, root)).digest();
  return formatGroupedCode(toBase32(hash.subarray(0, FINGERPRINT_BYTES)), 4);
}

/** Returns the private keys as unencrypted PKCS #8 in PEM. */
export function exportKeys({ link, signing }: PrivateKeys): Record<keyof PrivateKeys, string> {
  const toPem = (key: KeyObject) => key.export({ type: 'pkcs8', format: 'pem' }).toString();
  return { link: toPem(link), signing: toPem(signing) };
}

/** Reads keys that `exportKeys` has written. @throws if either string is not a PEM private key */
export function importKeys({ link, signing }: Record<keyof PrivateKeys, string>): PrivateKeys {
  return { link: createPrivateKey(link), signing: createPrivateKey(signing) };
}

function buildSignedMessage(uid: string, { kiosk, link, signing, by }: Omit<Enrolment, 'signature'>): Buffer {
  return Buffer.from(JSON.stringify([SIGNATURE_CONTEXT, uid, kiosk, link, signing, by]));
}
