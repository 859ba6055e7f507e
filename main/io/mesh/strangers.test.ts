// @slow: it makes keys.

import { once } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import { setImmediate } from 'node:timers/promises';
import tls from 'node:tls';
import { Server, type Socket as ServerSocket } from 'socket.io';
import { io, type Socket } from 'socket.io-client';
import { describe, expect, it, vi } from 'vitest';
import { OLDEST_RELEASE, PROTOCOL_VERSION } from '../../../shared/constants';
import type { Hello } from '../../core/formats/messages';
import { admit } from './admission';
import {
  at,
  generateSiteKeys,
  listen,
  makeHello,
  makeMessage,
  poseAsKiosk,
  stopTimers,
  type TestKeys,
  type TestMesh,
  TestNetwork,
} from './fixtures';
import { RefusalLog } from './refusals';
import {
  HELLO_EVENT,
  LOGGED_REFUSALS_MAX,
  MESSAGE_BYTES_MAX,
  MESSAGE_EVENT,
  QUEUED_BYTES_MAX,
  REFUSAL_LOG_INTERVAL_MS,
  SELECT_LINK_EVENT,
} from './settings';
import { LINK_PROTOCOL, tlsOptions } from './tls';

const keys = await generateSiteKeys();
const foreignKeys = await generateSiteKeys('uid11111');
const network = new TestNetwork();

/** Connects a raw socket.io client with a kiosk's keys, so that a test can send arbitrary messages. */
function rogueClient(node: TestMesh, files: TestKeys, hello: object): Socket {
  const settings = { ...tlsOptions(files), transports: ['websocket'], forceNew: true, reconnection: false, auth: hello };
  const socket = io(`https://127.0.0.1:${node.mesh.port}`, settings);
  network.onCleanup(() => socket.disconnect());
  // Choose this connection as the link, as the kiosk with the lower id does.
  socket.emit(SELECT_LINK_EVENT);
  return socket;
}

/** Starts a raw socket.io server with the keys of kiosk 2, lets `setUp` give it its behaviour, and returns a kiosk 1 that dials it. */
async function dialRogueServer(setUp: (server: Server) => void): Promise<TestMesh> {
  const httpsServer = poseAsKiosk(https.createServer({ ...tlsOptions(keys[1]), ALPNProtocols: [LINK_PROTOCOL] }));
  const server = new Server(httpsServer, { transports: ['websocket'], serveClient: false });
  setUp(server);
  network.onCleanup(() => server.close());
  return network.startMesh(1, keys[0], { peers: [{ kiosk: 2, host: '127.0.0.1', port: await listen(httpsServer) }] });
}

function waitForRefusal(socket: Socket): Promise<string> {
  return new Promise((resolve) => socket.once('connect_error', (error) => resolve(error.message)));
}

describe('strangers', () => {
  it('a kiosk of another site is refused by the listener, and both sides say why', async () => {
    const two = await network.startMesh(2, keys[1]);
    const one = await network.startMesh(1, foreignKeys[0], { peers: [at(2, two)] });
    await two.waitForRefusal(/refused a link from 127.0.0.1: its key is not known here: it belongs to another site/);
    await one.waitForRefusal(/no link with kiosk 2 at .*: its key is not known here: it belongs to another site/);
    expect([one.links, two.links, two.incidents[0]]).toEqual([
      [],
      [],
      { kind: 'refused-link', reason: 'unknown-key', address: '127.0.0.1' },
    ]);
  });

  it.each<[string, (address: { host: string; port: number }) => net.Socket]>([
    ['no certificate', (address) => tls.connect({ ...address, rejectUnauthorized: false })],
    ['an old TLS', (address) => tls.connect({ ...address, ...tlsOptions(keys[0]), minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' })],
    ['plain text', (address) => net.connect(address).end('GET / HTTP/1.0\r\n\r\n')],
  ])('%s is refused', async (_what, dial) => {
    const two = await network.startMesh(2, keys[1]);
    const socket = dial({ host: '127.0.0.1', port: two.mesh.port });
    socket.on('error', () => undefined).resume();
    await two.waitForRefusal(/refused a link.*: it is not a kiosk: it shows no key/);
    expect(two.links).toEqual([]);
  });

  it.each([
    [
      'another uid',
      { uid: 'uid22222' },
      /kiosk 1 belongs to site one \(uid uid22222\), kiosk 2 to site one \(uid uid00000\): give both the same site file/,
    ],
    ['another site', { site: 'two' }, /kiosk 1 belongs to site two/],
    [
      'another protocol version',
      { protocol: PROTOCOL_VERSION + 1 },
      new RegExp(`kiosk 1 speaks protocol version ${PROTOCOL_VERSION + 1}, kiosk 2 version ${PROTOCOL_VERSION}: update the older one`),
    ],
  ])('%s is refused, and both sides say why', async (_what, overrides, pattern) => {
    const two = await network.startMesh(2, keys[1]);
    const one = await network.startMesh(1, keys[0], { peers: [at(2, two)], hello: overrides });
    await Promise.all([one.waitForRefusal(pattern), two.waitForRefusal(pattern)]);
    expect([one.links, two.links]).toEqual([[], []]);
  });

  it.each([
    ['dials', 1],
    ['listens', 2],
  ])('a kiosk below the oldest release is refused if it %s, and is told which version it needs', async (_, old) => {
    const hello = (kiosk: number) => ({ version: kiosk === old ? '0.8.0' : OLDEST_RELEASE });
    const two = await network.startMesh(2, keys[1], { hello: hello(2) });
    const one = await network.startMesh(1, keys[0], { peers: [at(2, two)], hello: hello(1) });
    await (old === 1 ? two : one).waitForRefusal(
      new RegExp(`kiosk ${old} has version 0.8.0, but needs version ${OLDEST_RELEASE} or later`),
    );
    await expect.poll(() => (old === 1 ? one : two).notices).not.toEqual([]);
    expect((old === 1 ? two : one).links).toEqual([]);
  });

  it.each([
    ['0.4.0', false],
    ['0.9.12', false],
    ['', false],
    [OLDEST_RELEASE, true],
    ['0.11.0', true],
    ['1.0.0', true],
  ])('a hello with the version "%s" is admitted: %s', (version, ok) => {
    expect(admit({ hello: makeHello(2) }, makeHello(1, { version }), { ok: true, kiosk: 1 })).toMatchObject({ ok });
  });

  it('an id other than that of the key is refused', async () => {
    const two = await network.startMesh(2, keys[1]);
    expect(await waitForRefusal(rogueClient(two, keys[2], makeHello(1)))).toMatch(
      /kiosk 3 claims to be kiosk 1, but its key says otherwise/,
    );
    expect(await waitForRefusal(rogueClient(two, keys[1], makeHello(2)))).toMatch(/kiosk 2 runs twice/);
    expect(await waitForRefusal(rogueClient(two, keys[0], { kiosk: 1 }))).toMatch(/the hello of kiosk 1 could not be read/);
    expect(two.refusals).toHaveLength(3);
    expect(two.links).toEqual([]);
  });

  it('the key identifies the sender; another protocol version is refused before its hello is read', () => {
    const keyOf = (kiosk: number) => ({ ok: true, kiosk }) as const;
    const self = { hello: makeHello(2) };
    expect(admit(self, makeHello(1), keyOf(1))).toEqual({ ok: true, hello: makeHello(1) });
    for (const check of [keyOf(3), { ok: false, reason: 'unknown-key', message: 'unknown' } as const])
      expect(admit(self, makeHello(1), check)).toMatchObject({ ok: false });
    for (const value of [null, undefined, 7, 'hello', [], { ...makeHello(1), kiosk: '1' }])
      expect(admit(self, value, keyOf(1))).toEqual({
        ok: false,
        reason: 'bad-hello',
        message: 'the hello of kiosk 1 could not be read',
      });
    expect(admit(self, { protocol: PROTOCOL_VERSION + 1, shape: 'new' }, keyOf(1))).toEqual({
      reason: 'other-version',
      ok: false,
      message: `kiosk 1 speaks protocol version ${PROTOCOL_VERSION + 1}, kiosk 2 version ${PROTOCOL_VERSION}: update the older one`,
    });
  });

  it.each(Object.keys(makeHello(1)).filter((name) => Array.isArray(makeHello(1)[name as keyof Hello])))(
    'the list %s of a hello is read only up to its first bad item',
    (name) => {
      const read = vi.fn();
      const list = Object.defineProperty([{}, {}], 1, { get: read });
      expect(admit({ hello: makeHello(2) }, { ...makeHello(1), [name]: list }, { ok: true, kiosk: 1 })).toMatchObject({
        reason: 'bad-hello',
      });
      expect(read).not.toHaveBeenCalled();
    },
  );

  it('the log tells another kiosk at an address from another program', async () => {
    const three = await network.startMesh(3, keys[2]);
    const webServer = https.createServer(tlsOptions(keys[1]), (_request, response) => response.end('hello'));
    const webPort = await listen(webServer);
    network.onCleanup(() => {
      webServer.closeAllConnections();
      webServer.close();
    });
    const plainServer = net.createServer((socket) => socket.end('220 mail\r\n').on('error', () => undefined));
    const plainPort = await listen(plainServer);
    network.onCleanup(() => plainServer.close());
    const one = await network.startMesh(1, keys[0], {
      peers: [at(2, three), { kiosk: 3, host: '127.0.0.1', port: plainPort }],
    });
    await one.waitForRefusal(/no link with kiosk 2 at .*: kiosk 3 answers there, so one of the two has moved or has a wrong address/);
    await one.waitForRefusal(/no link with kiosk 3 at .*: the program that answers there is not a kiosk/);
    one.mesh.setPeers([{ kiosk: 2, host: '127.0.0.1', port: webPort }]);
    await one.waitForRefusal(/no link with kiosk 2 at .*: the program that answers there is not a kiosk/);
    expect(one.links).toEqual([]);
  });
});

describe('rogue peers', () => {
  it('no message can harm its receiver', async () => {
    const two = await network.startMesh(2, keys[1]);
    const rogue = rogueClient(two, keys[0], makeHello(1));
    await two.waitForLinks('+1');
    const craftedMessage = { t: { toString: 1, valueOf: 1 } };
    for (const value of [null, undefined, 7, 'x', [], craftedMessage, { t: 'accepted', slots: 'x' }, { t: 'accepted' }, Buffer.alloc(9)]) {
      rogue.emit(MESSAGE_EVENT, value);
    }
    for (const t of ['from-the-future', 'from-the-future', '__proto__', 'constructor']) rogue.emit(MESSAGE_EVENT, { t });
    rogue.emit(MESSAGE_EVENT, { t: 'epochs', applied: 0, wantsResponse: false, epochs: Buffer.alloc(3) });
    rogue.emit(MESSAGE_EVENT, { t: 'accepted', slots: Array(300_000).fill(-1) });
    rogue.emit(MESSAGE_EVENT);
    rogue.emit('error', 'x');
    rogue.emit(HELLO_EVENT, makeHello(3));
    rogue.emit('message', makeMessage(3));
    rogue.emit(MESSAGE_EVENT, { ...makeMessage(2), kiosk: 3 }, () => undefined);
    await two.waitForMessages(1);
    expect(two.messages).toEqual([makeMessage(2)]);
    expect(two.links).toEqual(['+1']);
    const countRefusals = (pattern: string) => two.refusals.filter((message) => message.includes(pattern)).length;
    expect(countRefusals('"from-the-future" of kiosk 1, which this version does not know; kiosk 1 has version 1.2.3')).toBe(1);
    expect(countRefusals('ignored a malformed "accepted" message of kiosk 1: ballot')).toBe(1);
    expect(countRefusals('without a type')).toBe(1);
    expect(two.refusals).toHaveLength(6);
  });

  it('a broken frame ends the link and nothing else', async () => {
    const two = await network.startMesh(2, keys[1]);
    const rogue = rogueClient(two, keys[0], makeHello(1));
    await two.waitForLinks('+1');
    rogue.io.engine.write('2["m"');
    await two.waitForLinks('+1', '-1');
    rogueClient(two, keys[0], makeHello(1)).emit(MESSAGE_EVENT, makeMessage(1));
    await two.waitForMessages(1);
    expect(two.links).toEqual(['+1', '-1', '+1']);
  });

  it.each([
    ['leaves its link', '1'],
    ['asks for another namespace', '0/other,'],
    ['asks for one with a space, which socket.io reads as 0', ' /other,'],
  ])('a peer that %s loses its connection', async (_, packet) => {
    const two = await network.startMesh(2, keys[1]);
    const { engine } = rogueClient(two, keys[0], makeHello(1)).io;
    await two.waitForLinks('+1');
    await new Promise((resolve) => engine.write(packet).once('close', resolve));
    await two.waitForLinks('+1', '-1');
  });

  it('a peer cannot move its session to another connection', async () => {
    const two = await network.startMesh(2, keys[1]);
    const { engine } = rogueClient(two, keys[0], makeHello(1)).io;
    await two.waitForLinks('+1');
    const headers = {
      connection: 'upgrade',
      upgrade: 'websocket',
      'sec-websocket-version': '13',
      'sec-websocket-key': `${'A'.repeat(22)}==`,
    };
    const url = `https://127.0.0.1:${two.mesh.port}/socket.io/?EIO=4&transport=websocket&sid=${engine.id}`;
    const request = https.get(url, { ...tlsOptions(keys[0]), headers });
    await expect(once(request, 'upgrade')).rejects.toThrow('socket hang up');
    expect(two.links).toEqual(['+1']);
  });

  describe.each(['dials', 'is dialled'])('a peer that %s', (role) => {
    /** Returns a kiosk that is linked with a rogue peer, that peer's id, and its WebSocket. */
    async function linkRogue() {
      type Transport = Record<'ws' | 'socket', { pause(): void; terminate(): void; ping(): void; pong(): void }>;
      if (role === 'dials') {
        const node = await network.startMesh(2, keys[1]);
        const { engine } = rogueClient(node, keys[0], makeHello(1)).io;
        await expect.poll(() => node.links).toContain('+1');
        return { node, peer: 1, webSocket: (engine.transport as unknown as Transport).ws };
      }
      let transport!: Transport;
      const node = await dialRogueServer((server) =>
        server.on('connection', (socket) => {
          transport = socket.conn.transport as unknown as Transport;
          socket.emit(HELLO_EVENT, makeHello(2));
        }),
      );
      await expect.poll(() => node.links).toContain('+2');
      return { node, peer: 2, webSocket: transport.socket };
    }

    it('and reads nothing loses its link before its queue fills the memory', async () => {
      const { node, peer, webSocket } = await linkRogue();
      webSocket.pause();
      const message = { ...makeMessage(1), padding: 'x'.repeat(MESSAGE_BYTES_MAX / 2) };
      let sentBytes = 0;
      for (; sentBytes < 4 * QUEUED_BYTES_MAX && node.mesh.send(peer, message); await setImmediate()) sentBytes += message.padding.length;
      // A paused WebSocket would wait 30 s for its closing handshake.
      webSocket.terminate();
      expect(sentBytes).toBeGreaterThan(QUEUED_BYTES_MAX);
      expect(sentBytes).toBeLessThan(4 * QUEUED_BYTES_MAX);
    });

    it.each(['ping', 'pong'] as const)('and sends a %s of the WebSocket loses its link', async (frame) => {
      stopTimers();
      const { node, peer, webSocket } = await linkRogue();
      webSocket[frame]();
      await node.until(() => node.links.includes(`-${peer}`));
    });
  });

  it('a server that pings without a pause loses its link', async () => {
    // Otherwise the heartbeat's timeout would end the link too.
    stopTimers();
    const one = await dialRogueServer((server) =>
      server.on('connection', (socket) => {
        socket.emit(HELLO_EVENT, makeHello(2));
        socket.once(SELECT_LINK_EVENT, () => socket.conn.transport.send([{ type: 'ping' }, { type: 'ping' }]));
      }),
    );
    await expect.poll(() => one.links).toContain('+2');
    await one.until(() => one.links.includes('-2'));
  });

  it('the messages that a server sends before its hello are ignored, and so are further hellos', async () => {
    const onConnection = (socket: ServerSocket) => {
      socket.emit(MESSAGE_EVENT, makeMessage(1));
      socket.emit(HELLO_EVENT, makeHello(2));
      socket.emit(HELLO_EVENT, makeHello(2));
      socket.emit(HELLO_EVENT, null);
      socket.emit(MESSAGE_EVENT, makeMessage(2));
    };
    const one = await dialRogueServer((server) => server.on('connection', onConnection));
    await one.waitForMessages(1);
    expect([one.links, one.messages]).toEqual([['+2'], [makeMessage(2)]]);
  });

  it('a hello of another site never becomes a link', async () => {
    const one = await dialRogueServer((server) =>
      server.on('connection', (socket) => socket.emit(HELLO_EVENT, makeHello(2, { uid: 'uid99999' }))),
    );
    await one.waitForRefusal(/refused a link: kiosk 2 belongs to site one \(uid uid99999\)/);
    expect(one.links).toEqual([]);
  });

  it('text of a peer is logged short and without control characters', async () => {
    const error = new Error(`\u001b[31mno\n${'x'.repeat(5_000)}`);
    const one = await dialRogueServer((server) => server.use((_socket, next) => next(error)));
    await one.waitForRefusal(/it refused: \[31mno x{100}/);
    expect(one.refusals[0]!.length).toBeLessThan(300);
  });
});

describe('refusals', () => {
  it('are logged once a minute each, and their number is bounded', () => {
    const logLines: string[] = [];
    vi.useFakeTimers();
    const refusals = new RefusalLog((message) => logLines.push(message));
    for (let attempt = 0; attempt < 3; attempt += 1) refusals.add('a');
    refusals.add('b', 'key');
    refusals.add('c', 'key');
    expect(logLines).toEqual(['a', 'b']);
    vi.advanceTimersByTime(REFUSAL_LOG_INTERVAL_MS);
    refusals.add('a');
    expect(logLines).toEqual(['a', 'b', 'a']);
    for (let index = 0; index < 2 * LOGGED_REFUSALS_MAX; index += 1) refusals.add(`flood ${index}`);
    expect(logLines).toHaveLength(2 + LOGGED_REFUSALS_MAX);
  });
});
