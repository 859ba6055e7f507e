import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { type Enrolment, enrolmentSchema } from '../../shared/domain/enrolment';
import { tryParseJson } from '../json';
import { hashLinkKey } from './keys';

/**
 * A certificate stores its kiosk's chain of enrolments as a URI with this scheme, in the subjectAltName extension. That extension was
 * chosen because Node can read it without a library.
 */
const CHAIN_SCHEME = 'quorum-kiosk:';
const CHAIN_PATTERN = new RegExp(`^URI:${CHAIN_SCHEME}([\\w-]*)$`);
/**
 * The maximum length of a chain of enrolments. It limits how many signatures an unauthenticated peer can make a kiosk verify. A longer
 * chain is truncated, keeping the newest enrolments.
 */
const CHAIN_LENGTH_MAX = 16;
const chainSchema = z.array(enrolmentSchema).max(CHAIN_LENGTH_MAX);

/** The contents of a peer's TLS certificate. The handshake proves that the peer owns the link key, but `chain` is not verified yet. */
export interface PeerKey {
  readonly link: string;
  readonly chain: readonly Enrolment[];
}

/** Encodes the first `CHAIN_LENGTH_MAX` enrolments as a URI for a certificate's subjectAltName, where `readPeerKey` finds them. */
export function encodeChain(chain: readonly Enrolment[]): string {
  return CHAIN_SCHEME + Buffer.from(JSON.stringify(chain.slice(0, CHAIN_LENGTH_MAX))).toString('base64url');
}

/**
 * Returns the key of a connection's peer, or null if the peer presented no usable certificate. Call it after the handshake. It never
 * throws.
 */
export function readPeerKey(socket: TLSSocket): PeerKey | null {
  if (socket.isSessionReused()) return null;
  try {
    const { publicKey, subjectAltName = '' } = new X509Certificate(socket.getPeerCertificate().raw);
    const json = Buffer.from(CHAIN_PATTERN.exec(subjectAltName)?.[1] ?? '', 'base64url').toString();
    return { link: hashLinkKey(publicKey), chain: chainSchema.safeParse(tryParseJson(json)).data ?? [] };
  } catch {
    return null;
  }
}
