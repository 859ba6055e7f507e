import { createHmac, timingSafeEqual } from 'node:crypto';
import { type KioskId, kioskIdSchema } from '../../../shared/ballot';
import { portSchema } from '../../../shared/domain/site';

/**
 * The two packets of multicast DNS (RFC 6762 and 6763) that kiosks send. Both have a fixed layout, so a packet is recognized by comparing a
 * few bytes, and nothing that a stranger sends is ever parsed.
 */

const HEADER_BYTES = 12;
const [TYPE_A, TYPE_PTR, TYPE_SRV] = [1, 12, 33];
const CLASS_INTERNET = 1;
const AUTHORITATIVE_RESPONSE = 0x8400;
const TTL_SECONDS = 120;
/** A larger query is ignored. No program needs more than one Ethernet frame to ask for kiosks. */
const QUERY_BYTES_MAX = 1_500;
const ID_DIGITS = 3;
const TAG_DIGITS = 20;
const SERVICE = ['_quorum-kiosk', '_tcp', 'local'];

function encodeWords(...words: readonly number[]): Buffer {
  return Buffer.from(words.flatMap((word) => [word >> 8, word & 0xff]));
}

function encodeName(labels: readonly string[]): Buffer {
  return Buffer.from([...labels, ''].map((label) => String.fromCharCode(label.length) + label).join(''), 'latin1');
}

function encodeRecord(name: Buffer, type: number, data: Buffer): Buffer {
  return Buffer.concat([name, encodeWords(type, CLASS_INTERNET, 0, TTL_SECONDS, data.length), data]);
}

const SERVICE_NAME = encodeName(SERVICE);
const QUESTION = Buffer.concat([SERVICE_NAME, encodeWords(TYPE_PTR)]);

/** Asks all kiosks to announce themselves. */
export const QUERY = Buffer.concat([encodeWords(0, 0, 1, 0, 0, 0), QUESTION, encodeWords(CLASS_INTERNET)]);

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
  const { kiosk, host, port } = announcement;
  const label = String(kiosk).padStart(ID_DIGITS, '0') + computeTag(uid, announcement);
  const [instance, target] = [encodeName([label, ...SERVICE]), encodeName([label, 'local'])];
  return Buffer.concat([
    encodeWords(0, AUTHORITATIVE_RESPONSE, 0, 1, 0, 2),
    encodeRecord(SERVICE_NAME, TYPE_PTR, instance),
    encodeRecord(target, TYPE_A, Buffer.from(host.split('.').map(Number))),
    encodeRecord(instance, TYPE_SRV, Buffer.concat([encodeWords(0, 0, port), target])),
  ]);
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
