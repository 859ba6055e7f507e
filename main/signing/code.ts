import { createHash, type KeyObject, sign, verify } from 'node:crypto';
import { saleIdSchema, saleSecretSchema } from '../../shared/commands/fields';
import { CODE_PREFIX, type TicketCode } from '../../shared/domain/codes';
import { nameIdSchema } from '../../shared/domain/site';
import { type MessageFields, messageFields } from '../../shared/i18n/messages';
import { fromBase32, toBase32 } from './base32';

/** A site's key for signing tickets. With the private half, anybody can make tickets that pass a check without the log. */
export interface TicketKey {
  readonly uid: string;
  readonly privateKey: KeyObject;
  /** Its own public key, and other valid ones of the site. */
  readonly publicKeys: readonly KeyObject[];
}

export type Verified =
  | { readonly ok: true; readonly ticket: TicketCode }
  | ({
      readonly ok: false;
      /** unreadable: not a ticket's code; other_site: of another site; forged: not signed with a key of this site. */
      readonly reason: 'unreadable' | 'other_site' | 'forged';
    } & MessageFields);

/** Backups are signed with the same key in another context, so that neither signature can be used as the other. */
const CONTEXT = 'quorum-kiosk ticket 2';
/** Bytes of the site's hash: enough to say that a ticket is from another site. The signature is what counts. */
const SITE_BYTES = 2;
const SECRET_BYTES = 4;
const SIGNATURE_BYTES = 64;
/** Longer texts are not read: no code has this length. */
const LETTERS_MAX = 400;
/** Most bytes of a varint: integers below 2^53 in groups of 7 bits. */
const NUMBER_BYTES_MAX = 8;
const LOW_BITS = 128;

/**
 * The text in a ticket's QR code: site, event, number, sale and the sale's secret, signed with Ed25519. It has about 150 characters,
 * which gives a QR code of 41 modules at error correction M.
 */
export function ticketCode(ticket: TicketCode, { uid, privateKey }: TicketKey): string {
  const payload = pack(ticket, uid);
  return CODE_PREFIX + toBase32(Buffer.concat([payload, sign(null, signed(payload, uid), privateKey)]));
}

/** Checks a code with a site's public keys, without network or log. Only the log knows whether the ticket was refunded or used. */
export function verifyCode(code: string, { uid, publicKeys }: Pick<TicketKey, 'uid' | 'publicKeys'>): Verified {
  const text = code.trim().toUpperCase();
  const unreadable: Verified = {
    ok: false,
    reason: 'unreadable',
    ...messageFields('code_unreadable'),
  };
  if (!text.startsWith(CODE_PREFIX) || text.length > LETTERS_MAX) return unreadable;
  const bytes = fromBase32(text.slice(CODE_PREFIX.length));
  if (bytes === null || bytes.length <= SITE_BYTES + SIGNATURE_BYTES) return unreadable;
  const payload = bytes.subarray(0, bytes.length - SIGNATURE_BYTES);
  const ticket = unpack(payload);
  if (ticket === null) return unreadable;
  if (!Buffer.from(payload.subarray(0, SITE_BYTES)).equals(siteMark(uid)))
    return { ok: false, reason: 'other_site', ...messageFields('code_of_other_site') };
  const signature = bytes.subarray(bytes.length - SIGNATURE_BYTES);
  if (!publicKeys.some((key) => verify(null, signed(payload, uid), key, signature)))
    return { ok: false, reason: 'forged', ...messageFields('code_forged') };
  return { ok: true, ticket };
}

function signed(payload: Uint8Array, uid: string): Buffer {
  return Buffer.concat([Buffer.from(`${CONTEXT}\0${uid}\0`), payload]);
}

function siteMark(uid: string): Buffer {
  return createHash('sha256').update(uid).digest().subarray(0, SITE_BYTES);
}

function pack({ event, number, sale, secret }: TicketCode, uid: string): Buffer {
  const [slot = 0, index = 0] = sale.split('.').map(Number);
  const hidden = Buffer.alloc(SECRET_BYTES);
  hidden.writeUInt32BE(secret);
  const name = Buffer.from(event);
  return Buffer.concat([siteMark(uid), hidden, Buffer.from([name.length]), name, varint(number), varint(slot), varint(index)]);
}

/** The inverse of `pack`. Null for anything that `pack` can't have written. */
function unpack(payload: Uint8Array): TicketCode | null {
  const bytes = Buffer.from(payload);
  const nameAt = SITE_BYTES + SECRET_BYTES + 1;
  if (bytes.length < nameAt) return null;
  const secret = bytes.readUInt32BE(SITE_BYTES);
  const eventEnd = nameAt + bytes[nameAt - 1]!;
  const event = bytes.toString('latin1', nameAt, eventEnd);
  let at = eventEnd;
  const numbers: number[] = [];
  while (at < bytes.length && numbers.length < 3) {
    let value = 0;
    let place = 1;
    for (let count = 0; ; count += 1) {
      const byte = bytes[at];
      if (byte === undefined || count === NUMBER_BYTES_MAX) return null;
      at += 1;
      value += (byte % LOW_BITS) * place;
      place *= LOW_BITS;
      if (byte < LOW_BITS) break;
    }
    numbers.push(value);
  }
  const [number, slot, index] = numbers;
  if (at !== bytes.length || index === undefined || !number) return null;
  const sale = `${slot}.${index}`;
  const isTicket =
    nameIdSchema.safeParse(event).success && saleIdSchema.safeParse(sale).success && saleSecretSchema.safeParse(secret).success;
  return isTicket ? { event, number, sale, secret } : null;
}

/** Integers in groups of 7 bits, lowest first. The high bit says that more follow. */
function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= LOW_BITS; rest = Math.floor(rest / LOW_BITS)) bytes.push((rest % LOW_BITS) + LOW_BITS);
  return Buffer.from([...bytes, rest]);
}
