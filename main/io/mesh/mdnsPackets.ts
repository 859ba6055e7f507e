import { createHmac, timingSafeEqual } from 'node:crypto';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import { portSchema } from '../../../shared/domain/site/site';

/**
 * The packets of multicast DNS (RFC 6762 and 6763) that kiosks send. They have a fixed layout, so a packet is recognized by comparing a
 * few bytes, and nothing that a stranger sends is ever parsed.
 */

const HEADER_BYTES = 12;
const ANSWER_COUNT_OFFSET = 6;
const [TYPE_A, TYPE_PTR, TYPE_TXT, TYPE_SRV] = [1, 12, 16, 33];
const CLASS_INTERNET = 1;
const AUTHORITATIVE_RESPONSE = 0x8400;
const TTL_SECONDS = 120;
/** A larger query is ignored. No program needs more than one Ethernet frame to ask for kiosks. */
const QUERY_BYTES_MAX = 1_500;
/** As many known answers as fit into one frame. */
const KNOWN_ANSWERS_MAX = 16;
const ID_DIGITS = 3;
const TAG_DIGITS = 20;
const SERVICE = ['_quorum-kiosk', '_tcp', 'local'];

function encodeWords(...words: readonly number[]): Buffer {
  return Buffer.from(words.flatMap((word) => [word >> 8, word & 0xff]));
}

function encodeName(labels: readonly string[]): Buffer {
  return Buffer.from([...labels, ''].map((label) => String.fromCharCode(label.length) + label).join(''), 'latin1');
}

function encodeRecord(name: Buffer, type: number, data: Buffer, ttlSeconds = TTL_SECONDS): Buffer {
  return Buffer.concat([name, encodeWords(type, CLASS_INTERNET, 0, ttlSeconds, data.length), data]);
}

const SERVICE_NAME = encodeName(SERVICE);
const QUESTION = Buffer.concat([SERVICE_NAME, encodeWords(TYPE_PTR)]);

/** An announcement that was heard `ageMs` ago. */
export interface KnownAnswer {
  /** What `encodeInstance` returns for it. */
  readonly instance: Buffer;
  readonly ageMs: number;
}

/** Asks the kiosks to announce themselves, except those that were heard within half of their time to live (RFC 6762, 7.1). */
export function encodeQuery(known: readonly KnownAnswer[]): Buffer {
  const answers = known
    .map(({ instance, ageMs }) => ({ instance, ttlSeconds: Math.floor(TTL_SECONDS - ageMs / 1_000) }))
    .filter(({ ttlSeconds }) => ttlSeconds >= TTL_SECONDS / 2)
    .slice(0, KNOWN_ANSWERS_MAX)
    .map(({ instance, ttlSeconds }) => encodeRecord(SERVICE_NAME, TYPE_PTR, instance, ttlSeconds));
  return Buffer.concat([encodeWords(0, 0, 1, answers.length, 0, 0), QUESTION, encodeWords(CLASS_INTERNET), ...answers]);
}

/** Asks all kiosks to announce themselves. */
export const QUERY = encodeQuery([]);

/** Reports whether a query lists answers that its sender has already. */
export function hasKnownAnswers(query: Buffer): boolean {
  return query.readUInt16BE(ANSWER_COUNT_OFFSET) > 0;
}

/** Reports whether a packet is a query whose first question asks for kiosks. */
export function isQuery(packet: Buffer): boolean {
  const question = packet.subarray(HEADER_BYTES, HEADER_BYTES + QUESTION.length);
  return packet.length <= QUERY_BYTES_MAX && question.equals(QUESTION) && packet.readUInt16BE(2) < 0x8000;
}

export interface Announcement {
  readonly kiosk: KioskId;
  /** An IPv4 address. */
  readonly host: string;
  readonly port: number;
}

/**
 * Returns the packet with which a kiosk announces one of its addresses. The name in it has a tag, keyed with the site's uid, so a stranger
 * can neither forge an announcement nor replay one for another address.
 */
export function encodeAnnouncement(uid: string, announcement: Announcement): Buffer {
  const { host, port } = announcement;
  const [instance, target] = [encodeInstance(uid, announcement), encodeName([buildLabel(uid, announcement), 'local'])];
  return Buffer.concat([
    encodeWords(0, AUTHORITATIVE_RESPONSE, 0, 1, 0, 2),
    encodeRecord(SERVICE_NAME, TYPE_PTR, instance),
    encodeRecord(target, TYPE_A, Buffer.from(host.split('.').map(Number))),
    encodeRecord(instance, TYPE_SRV, Buffer.concat([encodeWords(0, 0, port), target])),
  ]);
}

/**
 * Returns the packet with the empty TXT record that every service must have (RFC 6763, 6). It is a packet of its own, because every release
 * knows an announcement by its length.
 */
export function encodeText(uid: string, announcement: Announcement): Buffer {
  const record = encodeRecord(encodeInstance(uid, announcement), TYPE_TXT, Buffer.from([0]));
  return Buffer.concat([encodeWords(0, AUTHORITATIVE_RESPONSE, 0, 1, 0, 0), record]);
}

/** Returns the name of the service that an announcement offers. */
export function encodeInstance(uid: string, announcement: Announcement): Buffer {
  return encodeName([buildLabel(uid, announcement), ...SERVICE]);
}

function buildLabel(uid: string, announcement: Announcement): string {
  return String(announcement.kiosk).padStart(ID_DIGITS, '0') + computeTag(uid, announcement);
}

function computeTag(uid: string, { kiosk, host, port }: Announcement): string {
  return createHmac('sha256', uid).update(`announcement ${kiosk} ${host} ${port}`).digest('hex').slice(0, TAG_DIGITS);
}

const SAMPLE = encodeAnnouncement('sample', { kiosk: 255, host: '0.0.0.0', port: 0 });
const ID_OFFSET = SAMPLE.indexOf('255');
const TAG_OFFSET = ID_OFFSET + ID_DIGITS;
/** The port is followed only by the last name, whose label has one byte for its length. */
const PORT_OFFSET = SAMPLE.lastIndexOf(SAMPLE.subarray(ID_OFFSET, TAG_OFFSET + TAG_DIGITS)) - 3;

/**
 * Returns what a packet from `host` announces, or null if it is no announcement. It never throws.
 * @param uid the site whose tag the packet must have, or null to accept any tag
 */
export function readAnnouncement(packet: Buffer, host: string, uid: string | null): Announcement | null {
  if (packet.length !== SAMPLE.length || packet.compare(SAMPLE, 0, ID_OFFSET, 0, ID_OFFSET) !== 0) return null;
  const announcement = { kiosk: Number(packet.toString('latin1', ID_OFFSET, TAG_OFFSET)), host, port: packet.readUInt16BE(PORT_OFFSET) };
  const tag = packet.subarray(TAG_OFFSET, TAG_OFFSET + TAG_DIGITS);
  if (uid !== null && !timingSafeEqual(tag, Buffer.from(computeTag(uid, announcement)))) return null;
  return kioskIdSchema.safeParse(announcement.kiosk).success && portSchema.safeParse(announcement.port).success ? announcement : null;
}
