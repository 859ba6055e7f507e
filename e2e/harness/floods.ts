import 'reflect-metadata';
import { randomBytes, webcrypto } from 'node:crypto';
import net from 'node:net';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import * as x509 from '@peculiar/x509';
import { LOG_ID_LENGTH } from '../../main/core/formats/messages';
import { encodeAnnouncement, QUERY } from '../../main/io/mesh/mdnsPackets';
import { LINK_PROTOCOL, type LinkKeys, PAIRING_PROTOCOL, tlsOptions } from '../../main/io/mesh/tls';
import { createCertificate } from '../../main/io/site/certificate';
import { generateKeys } from '../../main/io/site/keys';
import { encodeFrame } from '../fuzz/frames';

/** What a machine without a key of the site can send to a kiosk's ports, for the tests and the bench. */

const MEGABYTE = 1_000_000;
const NOISE = randomBytes(MEGABYTE).fill(0, 0, 1);
const HEADER_BYTES = 12;
/** The certificates in 7 KB, which take 50 ms to verify, and the most that OpenSSL takes. */
export const COSTLY_CERTIFICATES = { few: 5, many: 70 };

/** Claims a leader on another log, and that the kiosk's own key is stolen. */
const FALSE_GREETING = `${'f'.repeat(LOG_ID_LENGTH)} 1 stolen`;

/** Uses a connection that has just been opened. */
export type ConnectionFlood = (socket: net.Socket) => unknown;

/** Returns the packet with this index that `host` sends to the port of mDNS. */
export type PacketFlood = (index: number, host: string) => Buffer;

function buildDnsPacket(isResponse: boolean, count: number, body: Buffer): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt16BE(isResponse ? 0x8400 : 0, 2);
  header.writeUInt16BE(count, isResponse ? 6 : 4);
  return Buffer.concat([header, body]);
}

/** A question for the name at the start of the packet. As the first question, it points at itself. */
const POINTER_QUESTION = Buffer.from('c00c000c0001', 'hex');
const repeat = (bytes: Buffer, count: number) => Buffer.alloc(count * bytes.length, bytes);
const HUGE_QUERY = buildDnsPacket(false, 10_000, Buffer.concat([QUERY.subarray(HEADER_BYTES), repeat(POINTER_QUESTION, 9_999)]));
const ENDLESS_NAMES = buildDnsPacket(true, 10_000, repeat(POINTER_QUESTION, 10_000));

/** Announces another kiosk and port each time. */
export function forgeAnnouncements(uid: string, firstPort = 10_000, ports = 50_000): PacketFlood {
  return (index, host) => encodeAnnouncement(uid, { kiosk: 1 + (index % 255), host, port: firstPort + (index % ports) });
}

export const PACKET_FLOODS = {
  'queries with 10,000 questions': () => HUGE_QUERY,
  'ordinary queries': () => QUERY,
  'responses of 60 KB with compression loops': () => ENDLESS_NAMES,
  'forged announcements': forgeAnnouncements('guessed'),
} satisfies Record<string, PacketFlood>;

const PIPELINED_REQUESTS = Buffer.alloc(MEGABYTE, 'GET /metrics HTTP/1.1\r\nHost: kiosk\r\n\r\n');

/** Floods for any TCP port. */
export const PLAIN_FLOODS = {
  'idle connections': (socket) => socket.resume(),
  '1 MB of noise': (socket) => socket.resume().write(NOISE),
  '1 MB of HTTP requests': (socket) => socket.resume().write(PIPELINED_REQUESTS),
} satisfies Record<string, ConnectionFlood>;

/** Returns keys that no site knows. */
export async function forgeKeys(): Promise<LinkKeys> {
  const { link } = generateKeys();
  return { link, certificate: await createCertificate(link) };
}

/** Returns keys with a chain of certificates whose RSA keys have an exponent as long as the modulus, which makes them slow to verify. */
export async function forgeCostlyKeys(count: number): Promise<LinkKeys> {
  const { subtle } = webcrypto;
  const algorithm = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256', modulusLength: 3_072, publicExponent: Uint8Array.of(1, 0, 1) };
  const { privateKey } = await subtle.generateKey(algorithm, false, ['sign']);
  const [n, e] = [0xff, 0xef].map((byte) => Buffer.alloc(algorithm.modulusLength / 8, byte).toString('base64url'));
  const costlyKey = await subtle.importKey('jwk', { kty: 'RSA', n: n!, e: e! }, algorithm, true, ['verify']);
  const { link } = generateKeys();
  const { publicKey } = new x509.X509Certificate(await createCertificate(link));
  const create = (_: unknown, index: number) =>
    x509.X509CertificateGenerator.create(
      {
        subject: `CN=${index}`,
        issuer: `CN=${index + 1}`,
        signingAlgorithm: algorithm,
        publicKey: index === 0 ? publicKey : (costlyKey as CryptoKey),
        signingKey: privateKey as CryptoKey,
      },
      webcrypto as unknown as Crypto,
    );
  const chain = await Promise.all(Array.from({ length: count + 1 }, create));
  return { link, certificate: chain.map((certificate) => `${certificate.toString('pem')}\n`).join('') };
}

/** Returns what opens a WebSocket and sends socket.io's greeting with 1 MB of JSON. */
function buildHugeHello(): Buffer {
  const headers = ['Host: kiosk', 'Connection: Upgrade', 'Upgrade: websocket', 'Sec-WebSocket-Version: 13'];
  const key = `Sec-WebSocket-Key: ${randomBytes(16).toString('base64')}`;
  const request = ['GET /socket.io/?EIO=4&transport=websocket HTTP/1.1', ...headers, key, '', ''].join('\r\n');
  const epochs = Array.from({ length: MEGABYTE / 25 }, () => ({ slot: 1, hash: '' }));
  return Buffer.concat([Buffer.from(request), encodeFrame(Buffer.from(`40${JSON.stringify({ epochs })}`))]);
}

/**
 * Returns the floods of TLS handshakes.
 * @param barredKeys the keys of a kiosk that the site knows and refuses
 */
export async function createTlsFloods(barredKeys: LinkKeys) {
  const shakeHands = (keys: LinkKeys, protocol = LINK_PROTOCOL, data: Buffer | string = NOISE): ConnectionFlood => {
    const secureContext = tls.createSecureContext(tlsOptions(keys));
    return (socket) => {
      const tlsSocket = tls.connect({ socket, secureContext, rejectUnauthorized: false, ALPNProtocols: [protocol] });
      tlsSocket.on('error', () => tlsSocket.destroy()).resume();
      tlsSocket.once('secureConnect', () => {
        // The greeting must be a record of its own.
        if (protocol === LINK_PROTOCOL) tlsSocket.write(FALSE_GREETING, () => tlsSocket.write(data));
        else tlsSocket.write(data);
      });
    };
  };
  const keys = await forgeKeys();
  const costlyHello = await captureClientHello('ffdhe8192');
  const splitHello = splitIntoRecords(await captureClientHello('X25519'));
  return {
    link: {
      'handshakes with an unknown key': shakeHands(keys),
      'handshakes with an 8192-bit key exchange': (socket) => socket.resume().write(costlyHello),
      'handshakes in records of one byte': (socket) => socket.resume().write(splitHello),
      'handshakes with 7 KB of costly certificates': shakeHands(await forgeCostlyKeys(COSTLY_CERTIFICATES.few)),
      'handshakes with 90 KB of costly certificates': shakeHands(await forgeCostlyKeys(COSTLY_CERTIFICATES.many)),
    },
    barred: { 'hellos of 1 MB with a stolen key': shakeHands(barredKeys, LINK_PROTOCOL, buildHugeHello()) },
    pairing: {
      'wrong codes': shakeHands(keys, PAIRING_PROTOCOL, `${JSON.stringify({ proof: 'x'.repeat(43) })}\n`),
      '1 MB instead of a code': shakeHands(keys, PAIRING_PROTOCOL),
    },
  } satisfies Record<string, Record<string, ConnectionFlood>>;
}

/** Returns the start of a handshake that offers only this key exchange. Replaying it costs the sender nothing. */
function captureClientHello(ecdhCurve: string): Promise<Buffer> {
  return new Promise((resolve) => {
    const socket = new Duplex({ read: () => undefined, write: (hello) => resolve(hello) });
    tls.connect({ socket, ecdhCurve, minVersion: 'TLSv1.3' });
  });
}

/** Returns a TLS record's content as one record for each byte. */
function splitIntoRecords(record: Buffer): Buffer {
  return Buffer.from([...record.subarray(5)].flatMap((byte) => [...record.subarray(0, 3), 0, 1, byte]));
}

/** Opens one connection of a flood from `localAddress`. It closes by itself only if the kiosk hangs up. */
export function connectFlood(flood: ConnectionFlood, target: { host: string; port: number; localAddress: string }): net.Socket {
  const socket = net.connect(target);
  return socket.on('error', () => socket.destroy()).once('connect', () => flood(socket));
}
