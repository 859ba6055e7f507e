// @slow: it makes keys.

import { createHash } from 'node:crypto';
import tls from 'node:tls';
import { describe, expect, it, vi } from 'vitest';
import { encodeFrame, OPCODES } from '../../../e2e/fuzz/frames';
import { checkPeer } from '../../maintenance/operator/doctor/network';
import { joinSite } from '../../maintenance/pairing/joiner';
import { formatCode, generateCode } from '../../maintenance/pairing/protocol';
import { Keyring } from '../site/keyring';
import { generateSiteKeys, LOG_ID, listen, makeHello, makeKeyring, makeMessage, poseAsKiosk, TestNetwork, UID } from './fixtures';
import { LINK_PROTOCOL, PAIRING_PROTOCOL, tlsOptions } from './tls';

// Whatever escapes from a link is an uncaught error, which fails the run.
const keys = await generateSiteKeys();
const network = new TestNetwork();
const HOST = '127.0.0.1';

const text = (packet: string) => encodeFrame(Buffer.from(packet), { masked: false });
const event = (name: string, value: unknown) => text(`42${JSON.stringify([name, value])}`);
const BINARY = encodeFrame(Buffer.from([1]), { masked: false, opcode: OPCODES.binary });

/** What an honest kiosk 2 sends after the upgrade. */
const HONEST = [
  text('0{"sid":"a","upgrades":[],"pingInterval":2000,"pingTimeout":6000}'),
  text('40{"sid":"a"}'),
  event('hello', makeHello(2)),
];
const PHASES = ['before the open packet', 'before the connect packet', 'before the hello', 'on a link'];

const CRAFTED = '{"toString":0,"valueOf":0}';
const VALUES = ['null', '7', '"x"', '[]', CRAFTED, `${'['.repeat(20_000)}${']'.repeat(20_000)}`];
const FIELDS = ['sid', 'pid', 'upgrades', 'pingInterval', 'pingTimeout', 'maxPayload', 'message', 'data', 'protocol', 't'];
const OBJECTS = VALUES.map((value) => `{${FIELDS.map((field) => `"${field}":${value}`)}}`);
const PAYLOADS = ['', '{', ...VALUES.slice(0, -1), ...OBJECTS, `{"upgrades":[],"pingInterval":${CRAFTED}}`];
const EVENTS = [
  ...['"hello"', '"m"'].flatMap((name) => ['null', ...OBJECTS].map((value) => `[${name},${value}]`)),
  ...['"connect_error"', '"disconnect"', '"__proto__"', CRAFTED].map((name) => `[${name},null]`),
  '["m",{"_placeholder":true,"num":0}]',
  '["hello",{"_placeholder":true,"num":"splice"}]',
];
const HOSTILE: Readonly<Record<string, readonly Buffer[]>> = {
  'open packets': PAYLOADS.map((payload) => text(`0${payload}`)),
  'connect packets': PAYLOADS.map((payload) => text(`40${payload}`)),
  refusals: [...PAYLOADS, ...OBJECTS.map((data) => `{"message":"","data":${data}}`)].map((payload) => text(`44${payload}`)),
  events: EVENTS.map((payload) => text(`42${payload}`)),
  'binary events': EVENTS.slice(-3).map((payload) => Buffer.concat([text(`451-${payload}`), BINARY])),
  'other packets': ['', '1', '2x', '3', '4', '41', '421["m"]', '431[]', '42/x,["m"]', '461-1[]', '49', '5', '6', '9', 'bAA'].map(text),
  frames: [
    BINARY,
    ...[{ masked: true }, { reserved: 4 }, { opcode: 3 }, { opcode: 8 }, { length: 2 ** 40 }].map((shape) =>
      encodeFrame(Buffer.from([255]), { masked: false, ...shape }),
    ),
  ],
};

const UPGRADE = 'HTTP/1.1 101 x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: ACCEPT\r\n';
const RESPONSES = [
  '',
  '\0\0\0\n',
  `${CRAFTED}\n`,
  `{"proof":${CRAFTED}}\n`,
  'HTTP/1.1 101 x\r\n\r\n',
  'HTTP/1.1 100 x\r\n\r\n'.repeat(3),
  'HTTP/1.1 200 x\r\nDate: never\r\nContent-Length: 0\r\n\r\n'.repeat(2),
  'HTTP/1.1 200 x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n',
  'HTTP/1.1 200 x\r\nContent-Length: 9\r\n\r\nx',
  'HTTP/1.1 302 x\r\nLocation: //[\r\n\r\n',
  `HTTP/1.1 200 x\r\n${'a: b\r\n'.repeat(20_000)}\r\n`,
  ...['Sec-WebSocket-Protocol: ,', 'Sec-WebSocket-Extensions: ;=', 'Sec-WebSocket-Extensions: permessage-deflate', 'Upgrade: x'].map(
    (header) => `${UPGRADE}${header}\r\n\r\n`,
  ),
];

/** Starts a server with the keys of kiosk 2 that answers the first request. `closed` resolves when that connection has ended. */
async function serve(response: string, frames: readonly Buffer[] = [], hangsUp = true, greeting?: string) {
  let onClose: () => void;
  let connection: tls.TLSSocket;
  const requests: Buffer[] = [];
  const closed = new Promise<void>((resolve) => (onClose = resolve));
  const server = tls.createServer({ ...tlsOptions(keys[1]), ALPNProtocols: [PAIRING_PROTOCOL, LINK_PROTOCOL] }, (socket) => {
    socket.on('error', () => undefined).once('close', onClose);
    socket.once('data', (request: Buffer) => {
      requests.push(request);
      const key = /Sec-WebSocket-Key: (\S+)/.exec(String(request))?.[1];
      const accept = createHash('sha1').update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64');
      for (const bytes of [response.replace('ACCEPT', accept), ...frames]) socket.write(bytes);
      connection = socket;
      if (hangsUp) socket.end();
    });
  });
  network.onCleanup(() => server.close());
  return { port: await listen(poseAsKiosk(server, greeting)), closed, requests, endWith: (bytes: Buffer) => connection.end(bytes) };
}

async function dial(...answer: Parameters<typeof serve>) {
  const { port, ...server } = await serve(...answer);
  return { node: await network.startMesh(1, keys[0], { peers: [{ kiosk: 2, host: HOST, port }] }), ...server };
}

describe('a server with a key of the site', () => {
  it('links if it is honest, and can send bytes', async () => {
    const page = [text('451-["m",{"t":"history-page","to":1,"before":"","entries":[{"_placeholder":true,"num":0}]}]'), BINARY];
    const { node } = await dial(`${UPGRADE}\r\n`, [...HONEST, event('m', makeMessage(1)), ...page], false);
    await node.waitForMessages(2);
    expect(node.messages).toMatchObject([makeMessage(1), { entries: [Buffer.from([1])] }]);
  });

  describe.each(PHASES.map((phase, count) => [phase, count] as const))('%s', (_phase, count) => {
    it.each(Object.entries(HOSTILE))('does no harm with malformed %s', async (_kind, frames) => {
      for (const frame of frames) {
        const isLinked = count === HONEST.length;
        const { node, closed, endWith } = await dial(`${UPGRADE}\r\n`, isLinked ? HONEST : [...HONEST.slice(0, count), frame], !isLinked);
        if (isLinked) await node.waitForLinks('+2').then(() => endWith(frame));
        await closed;
        await node.mesh.close();
        expect(node.messages).toEqual([]);
        expect(node.links.includes('+2')).toBe(isLinked);
      }
    });
  });

  it.concurrent.each(RESPONSES.map((response) => [JSON.stringify(response.slice(-40)), response]))(
    'harms no kiosk, doctor or joiner with the response %s',
    async (_name, response) => {
      const { node, closed } = await dial(response);
      await closed;
      await node.mesh.close();
      expect(node.links).toEqual([]);
      const { port } = await serve(response);
      const peer = { id: 2, name: 'Kiosk 2', host: HOST, port };
      const files = { keys: keys[0], keyring: new Keyring(UID, keys[0].pins) };
      const check = await checkPeer({ kiosks: [peer] } as never, peer as never, files as never);
      expect(check.name).toBe('kiosk 2');
      const options = { code: formatCode(generateCode()), address: `${HOST}:${port}`, name: null, expectedSite: null };
      expect(await joinSite(options)).toMatchObject({ ok: false });
    },
  );

  it.each(['\0', `${LOG_ID} 1`, `${LOG_ID} 2 known`, `${LOG_ID} 1 lost`, `${LOG_ID} 1 known\n`, `${LOG_ID} 1 known`.repeat(500)])(
    'is hung up on for a malformed greeting, %#',
    async (greeting) => {
      const { node, closed } = await dial(`${UPGRADE}\r\n`, HONEST, false, greeting);
      await closed;
      expect([node.greetings, node.links]).toEqual([[], []]);
    },
  );

  it.each(['unknown', 'left_behind', 'retired', 'stolen'] as const)(
    'is sent nothing but the greeting if that key is %s here',
    async (state) => {
      const { port, closed, requests } = await serve(`${UPGRADE}\r\n`, HONEST, false);
      const node = await network.startMesh(1, keys[0], { keyring: makeKeyring(keys[1], state), peers: [{ kiosk: 2, host: HOST, port }] });
      await closed;
      expect([requests, node.links]).toEqual([[], []]);
    },
  );

  it('gets no control character into the log or onto the screen', async () => {
    const dirty = 'a\0\n\u001b\u202eb';
    const hellos = Object.entries(makeHello(2)).flatMap(([field, value]) =>
      typeof value === 'string' && field !== 'incarnation' ? [makeHello(2, { [field]: dirty })] : [],
    );
    for (const hello of hellos) {
      const addresses = event('m', { t: 'addresses', addresses: [{ kiosk: 3, host: dirty, port: 1 }] });
      const { port, closed } = await serve(`${UPGRADE}\r\n`, [
        ...HONEST.slice(0, 2),
        event('hello', hello),
        event('m', { t: dirty }),
        addresses,
      ]);
      const findLinkRefusal = vi.fn(() => null);
      const node = await network.startMesh(1, keys[0], { peers: [{ kiosk: 2, host: HOST, port }], findLinkRefusal });
      await closed;
      await node.mesh.close();
      expect(node.refusals).not.toEqual([]);
      expect(JSON.stringify([findLinkRefusal.mock.calls, node.refusals, node.messages])).not.toMatch(/\\[un]|\u202e/);
    }
  });
});
