import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { tlsOptions } from '../../main/io/mesh/tls';
import type { Stranger } from '../../main/maintenance/pairing/testing/stranger';
import type { Random } from '../../main/simulator/random';
import { encodeFrame, OPCODES } from './frames';
import { KioskLink, type LinkOptions } from './link';
import { randomMalformed } from './messages';

/** How long an attack keeps its connection open, unless the kiosk closes it first. */
const LINGER_MS = 200;
const TLS_LINGER_MS = 1_000;

export interface Target extends LinkOptions {
  readonly stranger: Stranger;
  /** The code of the kiosk's latest invitation, which may have been cancelled. */
  code: string;
}

type Attack = (random: Random, target: Target) => Promise<void>;

function randomNoise(random: Random, length: number): Buffer {
  return Buffer.from(Array.from({ length }, () => random.int(0, 255)));
}

/** Sends the data, and waits until the other side closes the connection, or for `lingerMs`. */
async function send(socket: net.Socket, data: Buffer | string, lingerMs: number): Promise<void> {
  const timer = setTimeout(() => socket.destroy(), lingerMs);
  socket.on('error', () => undefined).resume();
  socket.write(data);
  await new Promise((resolve) => socket.once('close', resolve));
  clearTimeout(timer);
}

function sendRaw({ port }: LinkOptions, data: Buffer | string, lingerMs = LINGER_MS): Promise<void> {
  return send(net.connect(port, '127.0.0.1'), data, lingerMs);
}

/** Sends the data over TLS, with or without a kiosk's certificate. */
async function sendOverTls(target: LinkOptions, withCertificate: boolean, data: Buffer | string): Promise<void> {
  const socket = tls.connect({
    host: '127.0.0.1',
    port: target.port,
    ...(withCertificate ? tlsOptions(target.keys) : { rejectUnauthorized: false }),
  });
  await send(socket, data, TLS_LINGER_MS);
}

/** Returns the first record of a real TLS handshake. */
async function captureClientHello(): Promise<Buffer> {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  tls.connect({ host: '127.0.0.1', port: (server.address() as net.AddressInfo).port }).on('error', () => undefined);
  const [socket] = await once(server, 'connection');
  const [hello] = await once(socket, 'data');
  socket.destroy();
  server.close();
  return hello;
}

function corrupt(random: Random, bytes: Buffer): Buffer {
  const copy = Buffer.from(bytes);
  for (let count = random.int(1, 20); count > 0; count -= 1) copy[random.int(0, copy.length - 1)] = random.int(0, 255);
  return random.chance(0.3) ? copy.subarray(0, random.int(1, copy.length)) : copy;
}

const BAD_HTTP_REQUESTS = [
  'GET / HTTP/1.1\r\n\r\n',
  'GET /socket.io/?EIO=4&transport=polling HTTP/1.1\r\nHost: x\r\n\r\n',
  'GET /socket.io/?EIO=3&transport=websocket HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n',
  'GET /socket.io/?EIO=4&transport=websocket HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: short\r\nSec-WebSocket-Version: 13\r\n\r\n',
  'POST /socket.io/?EIO=4&transport=polling&sid=x HTTP/1.1\r\nHost: x\r\nContent-Length: 99999999999\r\n\r\n',
  'POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\nContent-Length: 5\r\n\r\nffffffffffffffff\r\n',
  `GET / HTTP/1.1\r\n${'a: b\r\n'.repeat(3_000)}\r\n`,
  `GET /${'x'.repeat(20_000)} HTTP/1.1\r\n\r\n`,
  'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n',
  '\u0000\u0000\u0000',
];

/** Packets of engine.io and socket.io that close the link. */
const BAD_PACKETS = [
  '',
  '9',
  '2"',
  '4',
  '49',
  '42["m"',
  '42{}',
  '42[]',
  '451-["m",{"_placeholder":true,"num":9}]',
  '459999999-["m"]',
  '44{"message":"x"}',
  '41',
  '1',
  '6',
  '4\u0000',
  'bAAAA',
];

const BAD_GREETINGS = [
  '40',
  '40[]',
  '40{"kiosk":1}',
  '40{"protocol":99}',
  `40{"site":"${'x'.repeat(10_000)}"}`,
  '40/other,{}',
  '42["m",{"t":"ping"}]',
];

function makeBadFrame(random: Random): Buffer {
  const payload = randomNoise(random, random.int(0, 300));
  return random.pick([
    () => encodeFrame(payload, { reserved: random.int(1, 7) }),
    () => encodeFrame(payload, { opcode: random.pick([3, 4, 5, 6, 7, 11, 15]) }),
    () => encodeFrame(payload, { masked: false }),
    () => encodeFrame(payload, { opcode: OPCODES.continuation }),
    () => encodeFrame(payload, { opcode: OPCODES.ping, length: 4_000 }),
    () => encodeFrame(payload, { fin: false, opcode: OPCODES.close }),
    () => encodeFrame(payload, { length: random.pick([2 ** 31, 2 ** 40, Number.MAX_SAFE_INTEGER]) }),
    () => encodeFrame(Buffer.from([0xc3, 0x28, 0xff])),
    () => encodeFrame(Buffer.from([0x03]), { opcode: OPCODES.close }),
    () => randomNoise(random, random.int(1, 200)),
  ])();
}

/** Returns a malformed version of a pairing message, with or without the newline that ends it. */
function makeBadPairingMessage(random: Random, message: object): Buffer {
  const text = JSON.stringify(message);
  const body = random.pick([
    () => corrupt(random, Buffer.from(text)),
    () => Buffer.from(JSON.stringify({ ...message, [random.pick(Object.keys(message))]: randomMalformed(random) })),
    () => Buffer.from(JSON.stringify(randomMalformed(random)) ?? ''),
    () => Buffer.from(random.pick(['', 'null', '['.repeat(2_000), `{"__proto__":${text}}`, 'x'.repeat(2_000_000)])),
    () => randomNoise(random, random.int(1, 9_000)),
  ])();
  return random.chance(0.8) ? Buffer.concat([body, Buffer.from('\n')]) : body;
}

export const ATTACKS: Readonly<Record<string, Attack>> = {
  'noise instead of TLS': (random, target) => sendRaw(target, randomNoise(random, random.int(1, 2_000))),
  'a spoilt ClientHello': async (random, target) => sendRaw(target, corrupt(random, await captureClientHello())),
  'a record that never ends': (_random, target) => sendRaw(target, Buffer.from([22, 3, 1, 0x40, 0, 1]), 1_000),
  'HTTP instead of TLS': (random, target) => sendRaw(target, random.pick(BAD_HTTP_REQUESTS)),
  'TLS without a certificate': (random, target) => sendOverTls(target, false, random.pick(BAD_HTTP_REQUESTS)),
  'a bad request under TLS': (random, target) => sendOverTls(target, true, random.pick(BAD_HTTP_REQUESTS)),
  'noise under TLS': (random, target) => sendOverTls(target, true, randomNoise(random, random.int(1, 9_000))),
  'a bad proof of the code': async (random, { stranger, port }) => {
    const message = makeBadPairingMessage(random, { proof: randomNoise(random, 32).toString('base64url') });
    await send((await stranger.connect(port)).socket, message, LINGER_MS);
  },
  'a bad request to join': async (random, { stranger, port, code }) => {
    // The request names another site and version, so that it is refused even if it is still well-formed.
    const message = makeBadPairingMessage(random, { ...stranger.request, site: 'other', protocol: -1 });
    await send((await stranger.prove(code, port)).socket, message, LINGER_MS);
  },
  'a bad frame': (random, target) => attackLink(target, random.chance(0.5), (link) => link.write(makeBadFrame(random))),
  'a bad packet': (random, target) => attackLink(target, random.chance(0.5), (link) => link.sendText(random.pick(BAD_PACKETS))),
  'a bad greeting': (random, target) => attackLink(target, false, (link) => link.sendText(random.pick(BAD_GREETINGS))),
  'a message of more than a megabyte': (_random, target) =>
    attackLink(target, true, (link) => link.sendText(`42["m","${'x'.repeat(1_100_000)}"]`)),
};

/** Opens a link, with or without the greeting, runs one attack on it, and closes it. */
async function attackLink(target: LinkOptions, sendHello: boolean, attack: (link: KioskLink) => void): Promise<void> {
  const link = await KioskLink.open(target, sendHello).catch(() => null);
  if (link === null) return;
  attack(link);
  await Promise.race([link.closed, sleep(LINGER_MS)]);
  link.close();
}
