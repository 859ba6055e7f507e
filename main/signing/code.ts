import { createHash, type KeyObject, sign, verify } from 'node:crypto';
import { CODE_PREFIX, type TicketCode } from '../../shared/domain/codes';
import { saleIdSchema, saleSecretSchema } from '../../shared/domain/ids';
import { nameIdSchema } from '../../shared/domain/site';
import { type MessageFields, messageFields } from '../../shared/i18n/messages';
import { fromBase32, toBase32 } from './base32';

/** A site's key for signing tickets. Whoever has the private key can make tickets that pass a check without the log. */
export interface TicketKey {
  readonly uid: string;
  readonly privateKey: KeyObject;
  /** The public keys that are accepted for the site's tickets, including the one that matches `privateKey`. */
  readonly publicKeys: readonly KeyObject[];
}

export type CodeVerification =
  | { readonly ok: true; readonly ticket: TicketCode }
  | ({
      readonly ok: false;
      /** The text is not a ticket code (`unreadable`), belongs to another site (`other_site`), or has a bad signature (`forged`). */
      readonly reason: 'unreadable' | 'other_site' | 'forged';
    } & MessageFields);

/** The domain separator for ticket signatures. Backups are signed with the same key, and their signatures must not be interchangeable. */
const DOMAIN_SEPARATOR = 'quorum-kiosk ticket 2';
/** How many bytes of the site's hash a code contains. They serve only to report "another site"; the signature is the actual proof. */
const SITE_BYTES = 2;
const SECRET_BYTES = 4;
const SIGNATURE_BYTES = 64;
/** No valid code is this long, so longer texts are refused without decoding. */
const CODE_LENGTH_MAX = 400;
/** The maximum length of a varint in bytes. Eight groups of 7 bits hold any integer below 2^53. */
const VARINT_BYTES_MAX = 8;
const VARINT_BASE = 128;

/**
 * Returns the text in a ticket's QR code: site, event, number, sale and the sale's secret, signed with Ed25519. It has about 150 characters,
 * which gives a QR code of 41 modules at error correction M.
 */
export function signTicketCode(ticket: TicketCode, { uid, privateKey }: TicketKey): string {
  const payload = pack(ticket, uid);
  return CODE_PREFIX + toBase32(Buffer.concat([payload, sign(null, signedMessage(payload, uid), privateKey)]));
}

/** Checks a code with a site's public keys, without network or log. Only the log knows whether the ticket was refunded or used. */
export function verifyCode(code: string, { uid, publicKeys }: Pick<TicketKey, 'uid' | 'publicKeys'>): CodeVerification {
  const text = code.trim().toUpperCase();
  const unreadable: CodeVerification = { ok: false, reason: 'unreadable', ...messageFields('code_unreadable') };
  if (!text.startsWith(CODE_PREFIX) || text.length > CODE_LENGTH_MAX) return unreadable;
  const bytes = fromBase32(text.slice(CODE_PREFIX.length));
  if (bytes === null || bytes.length <= SITE_BYTES + SIGNATURE_BYTES) return unreadable;
  const payload = bytes.subarray(0, bytes.length - SIGNATURE_BYTES);
  const ticket = unpack(payload);
  if (ticket === null) return unreadable;
  if (!Buffer.from(payload.subarray(0, SITE_BYTES)).equals(hashSite(uid)))
    return { ok: false, reason: 'other_site', ...messageFields('code_of_other_site') };
  const signature = bytes.subarray(bytes.length - SIGNATURE_BYTES);
  if (!publicKeys.some((key) => verify(null, signedMessage(payload, uid), key, signature)))
    return { ok: false, reason: 'forged', ...messageFields('code_forged') };
  return { ok: true, ticket };
}

function signedMessage(payload: Uint8Array, uid: string): Buffer {
  return Buffer.concat([Buffer.from(`${DOMAIN_SEPARATOR}\0${uid}\0`), payload]);
}

function hashSite(uid: string): Buffer {
  return createHash('sha256').update(uid).digest().subarray(0, SITE_BYTES);
}

function pack({ event, number, sale, secret }: TicketCode, uid: string): Buffer {
  const [slot = 0, index = 0] = sale.split('.').map(Number);
  const secretBytes = Buffer.alloc(SECRET_BYTES);
  secretBytes.writeUInt32BE(secret);
  const eventBytes = Buffer.from(event);
  const varints = [number, slot, index].map(encodeVarint);
  return Buffer.concat([hashSite(uid), secretBytes, Buffer.from([eventBytes.length]), eventBytes, ...varints]);
}

/** Decodes a payload. Returns null for anything that `pack` can't have written. */
function unpack(payload: Uint8Array): TicketCode | null {
  const bytes = Buffer.from(payload);
  const eventStart = SITE_BYTES + SECRET_BYTES + 1;
  if (bytes.length < eventStart) return null;
  const secret = bytes.readUInt32BE(SITE_BYTES);
  const eventEnd = eventStart + bytes[eventStart - 1]!;
  const event = bytes.toString('latin1', eventStart, eventEnd);
  let offset = eventEnd;
  const numbers: number[] = [];
  while (offset < bytes.length && numbers.length < 3) {
    let value = 0;
    let weight = 1;
    for (let count = 0; ; count += 1) {
      const byte = bytes[offset];
      if (byte === undefined || count === VARINT_BYTES_MAX) return null;
      offset += 1;
      value += (byte % VARINT_BASE) * weight;
      weight *= VARINT_BASE;
      if (byte < VARINT_BASE) break;
    }
    numbers.push(value);
  }
  const [number, slot, index] = numbers;
  if (offset !== bytes.length || index === undefined || !number) return null;
  const sale = `${slot}.${index}`;
  const isTicket =
    nameIdSchema.safeParse(event).success && saleIdSchema.safeParse(sale).success && saleSecretSchema.safeParse(secret).success;
  return isTicket ? { event, number, sale, secret } : null;
}

/** Encodes an integer in groups of 7 bits, lowest first. The high bit says that more follow. */
function encodeVarint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= VARINT_BASE; rest = Math.floor(rest / VARINT_BASE)) bytes.push((rest % VARINT_BASE) + VARINT_BASE);
  return Buffer.from([...bytes, rest]);
}
