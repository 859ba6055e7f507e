import { createHash, type KeyObject, sign } from 'node:crypto';
import type { KioskId } from '../../../shared/ballot';
import { CODE_HEAD_LENGTH, CODE_PREFIX, type SignedTicket, type TicketCode } from '../../../shared/domain/gate/codes';
import { joinId, saleIdSchema, saleSecretSchema, splitId } from '../../../shared/domain/ids';
import type { KeyRecord } from '../../../shared/domain/site/keys';
import { nameIdSchema } from '../../../shared/domain/site/site';
import { type MessageFields, messageFields } from '../../../shared/i18n/messages';
import { fromBase32, toBase32 } from './base32';
import type { Keyring } from './keyring';
import { isSignedBy } from './keys';

/** The identity and key with which a kiosk signs tickets. */
export interface TicketSigner {
  /** The uid of the kiosk's site. */
  readonly uid: string;
  readonly kiosk: KioskId;
  readonly key: KeyObject;
}

export type CodeVerification =
  /** `key` is the one that has signed. It may be revoked, and may belong to a kiosk that had the signer's number in another log. */
  | ({ readonly ok: true; readonly key: KeyRecord } & SignedTicket)
  | ({
      readonly ok: false;
      /**
       * Why the code was rejected:
       * - `unreadable`: the text is not a ticket code.
       * - `other_site`: the code belongs to another site.
       * - `unknown_signer`: this kiosk does not have the signer's public key.
       * - `forged`: the signature is invalid.
       */
      readonly reason: 'unreadable' | 'other_site' | 'unknown_signer' | 'forged';
      /** For `forged`: the sale that the code names. */
      readonly sale?: string;
    } & MessageFields);

/**
 * The prefix of every signed ticket message. The same key signs backups and enrolments, and the prefix keeps a signature of one kind from
 * being valid as another.
 */
const DOMAIN_SEPARATOR = 'quorum-kiosk ticket 3';
/**
 * The length of the site hash in a code. The hash serves only to distinguish another site's ticket from a forgery. Security relies on the
 * signature alone.
 */
const SITE_HASH_BYTES = 2;
const SECRET_BYTES = 4;
/** The size of a code's header: the site's hash, the sale's secret, and one byte for the number of the signing kiosk. */
const HEADER_BYTES = SITE_HASH_BYTES + SECRET_BYTES + 1;
const SIGNATURE_BYTES = 64;
/** No valid code is this long, so longer texts are refused without decoding. */
const CODE_LENGTH_MAX = 400;
/** The maximum length of a varint in bytes. Eight groups of 7 bits hold any integer below 2^53. */
const VARINT_BYTES_MAX = 8;
const VARINT_BASE = 128;
/** Stands between the event id and the log's tag. No event id contains it. */
const TAG_SEPARATOR = ':';

/**
 * Returns the text in a ticket's QR code: site, signer, event, number, sale and the sale's secret, signed with Ed25519. It has about 150
 * characters, which gives a QR code of 41 by 41 modules at error correction level M.
 *
 * The signature comes right after the site's hash, so that the code's head is a secret. Ed25519 is deterministic: a kiosk always gives a
 * ticket the same code.
 */
export function signTicketCode(ticket: TicketCode, { uid, kiosk, key }: TicketSigner): string {
  const payload = pack(ticket, uid, kiosk);
  const signature = sign(null, buildSignedMessage(uid, payload), key);
  return CODE_PREFIX + toBase32(Buffer.concat([payload.subarray(0, SITE_HASH_BYTES), signature, payload.subarray(SITE_HASH_BYTES)]));
}

/** Returns the number of characters in a code. */
export function measureCode({ ticket, signer }: SignedTicket): number {
  return CODE_PREFIX.length + toBase32(Buffer.alloc(pack(ticket, '', signer).length + SIGNATURE_BYTES)).length;
}

/**
 * Checks a code's signature, which needs neither the network nor the log. It tries every key of the signer's number, because a
 * recovery may have missed a pairing, and given that number again. The caller must still check whether the key is revoked. Only the log
 * knows whether the ticket was refunded or used.
 * @param findByHead is asked if `code` is only a head. It returns what the whole code says, or null if it has no proof of that
 */
export function verifyCode(code: string, keyring: Keyring, findByHead?: (head: string) => SignedTicket | null): CodeVerification {
  const { uid } = keyring;
  const text = code.trim().toUpperCase();
  const listKeys = (signer: KioskId) => keyring.keys.filter(({ enrolment }) => enrolment.kiosk === signer);
  const unreadable: CodeVerification = { ok: false, reason: 'unreadable', ...messageFields('code_unreadable') };
  if (!text.startsWith(CODE_PREFIX) || text.length > CODE_LENGTH_MAX) return unreadable;
  const known = text.length === CODE_HEAD_LENGTH ? findByHead?.(text) : null;
  if (known) {
    const [key] = listKeys(known.signer);
    return key === undefined ? refuseSigner(known.signer) : { ok: true, ...known, key };
  }
  const bytes = fromBase32(text.slice(CODE_PREFIX.length));
  if (bytes === null || bytes.length <= HEADER_BYTES + SIGNATURE_BYTES) return unreadable;
  const signature = bytes.subarray(SITE_HASH_BYTES, SITE_HASH_BYTES + SIGNATURE_BYTES);
  const payload = Buffer.concat([bytes.subarray(0, SITE_HASH_BYTES), bytes.subarray(SITE_HASH_BYTES + SIGNATURE_BYTES)]);
  const contents = unpack(payload);
  if (contents === null) return unreadable;
  if (!payload.subarray(0, SITE_HASH_BYTES).equals(hashSite(uid)))
    return { ok: false, reason: 'other_site', ...messageFields('code_of_other_site') };
  const keys = listKeys(contents.signer);
  const key = keys.find(({ enrolment }) => isSignedBy(enrolment.signing, buildSignedMessage(uid, payload), signature));
  if (key !== undefined) return { ok: true, ...contents, key };
  if (keys.length === 0) return refuseSigner(contents.signer);
  return { ok: false, reason: 'forged', sale: contents.ticket.sale, ...messageFields('code_forged') };
}

function refuseSigner(signer: KioskId): CodeVerification {
  return { ok: false, reason: 'unknown_signer', ...messageFields('signer_unknown', signer) };
}

function buildSignedMessage(uid: string, payload: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from(`${DOMAIN_SEPARATOR}\0${uid}\0`), payload]);
}

function hashSite(uid: string): Buffer {
  return createHash('sha256').update(uid).digest().subarray(0, SITE_HASH_BYTES);
}

/** Encodes a code's payload: the header, three varints (the ticket number, and the sale's slot and index), the event id, and any tag. */
function pack({ event, number, sale, secret }: TicketCode, uid: string, signer: KioskId): Buffer {
  const { slot, index, tag } = splitId(sale);
  const secretBytes = Buffer.alloc(SECRET_BYTES);
  secretBytes.writeUInt32BE(secret);
  const varints = [number, slot, index].map(encodeVarint);
  const text = tag === undefined ? event : event + TAG_SEPARATOR + tag;
  return Buffer.concat([hashSite(uid), secretBytes, Buffer.from([signer]), ...varints, Buffer.from(text)]);
}

/** Decodes a payload. Returns null for anything that `pack` can't have written. */
function unpack(payload: Buffer): SignedTicket | null {
  const secret = payload.readUInt32BE(SITE_HASH_BYTES);
  const signer = payload[HEADER_BYTES - 1]!;
  let offset = HEADER_BYTES;
  const numbers: number[] = [];
  while (numbers.length < 3) {
    let value = 0;
    let weight = 1;
    for (let count = 0; ; count += 1) {
      const byte = payload[offset];
      if (byte === undefined || count === VARINT_BYTES_MAX) return null;
      offset += 1;
      value += (byte % VARINT_BASE) * weight;
      weight *= VARINT_BASE;
      if (byte < VARINT_BASE) break;
    }
    numbers.push(value);
  }
  const [number, slot = 0, index = 0] = numbers;
  const [event = '', tag, surplus] = payload.toString('latin1', offset).split(TAG_SEPARATOR);
  if (!number || signer === 0 || surplus !== undefined) return null;
  const sale = joinId({ slot, index, tag });
  const isTicket =
    nameIdSchema.safeParse(event).success && saleIdSchema.safeParse(sale).success && saleSecretSchema.safeParse(secret).success;
  return isTicket ? { ticket: { event, number, sale, secret }, signer } : null;
}

/** Encodes an integer in groups of 7 bits, lowest first. The high bit says that more follow. */
function encodeVarint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= VARINT_BASE; rest = Math.floor(rest / VARINT_BASE)) bytes.push((rest % VARINT_BASE) + VARINT_BASE);
  return Buffer.from([...bytes, rest]);
}
