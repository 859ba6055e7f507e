import { once } from 'node:events';
import net from 'node:net';
import { Transform } from 'node:stream';
import timers from 'node:timers';
import type tls from 'node:tls';
import { afterAll, afterEach, expect, vi } from 'vitest';
import { PROTOCOL_VERSION } from '../../../shared/constants';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import type { MeshIncident } from '../../../shared/domain/site/incidents';
import type { KeyState } from '../../../shared/domain/site/keys';
import type { Greeting, Hello, Message } from '../../core/formats/messages';
import { createCertificate } from '../site/certificate';
import { Keyring } from '../site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, type PrivateKeys, signEnrolment } from '../site/keys';
import { Mesh } from './mesh';
import type { LinkRefusal, PairingHandler, PeerAddress, RefusalNotice } from './options';
import { LINK_PROTOCOL, type LinkKeys } from './tls';

export const UID = 'uid00000';
export const LOG_ID = '0123456789abcdef';
const HOST = '127.0.0.1';

export interface TestKeys extends PrivateKeys, LinkKeys {
  readonly uid: string;
  readonly enrolment: Enrolment;
  /** The enrolments that the kiosk's site file pins. */
  readonly pins: readonly Enrolment[];
}

/** Makes the keys of kiosks 1 to 3 of a site, which pin each other. */
export async function generateSiteKeys(uid = UID): Promise<readonly [TestKeys, TestKeys, TestKeys]> {
  const keys = generateKeys();
  const enrolment = enrolRoot(uid, 1, keys);
  const one = { ...keys, uid, enrolment, pins: [enrolment], certificate: await createCertificate(keys.link) };
  const two = await enrol(2, one);
  const three = await enrol(3, one);
  const pins = [one, two, three].map((kiosk) => kiosk.enrolment);
  return [
    { ...one, pins },
    { ...two, pins },
    { ...three, pins },
  ];
}

/** Makes the keys of a kiosk that `signer` enrols. The new kiosk pins its own enrolment and every enrolment that `signer` pins. */
export async function enrol(kiosk: number, signer: TestKeys): Promise<TestKeys> {
  const { uid } = signer;
  const keys = generateKeys();
  const enrolment = signEnrolment(uid, { kiosk, ...derivePublicKeys(keys), by: signer.enrolment.kiosk }, signer.signing);
  return { ...keys, uid, enrolment, pins: [...signer.pins, enrolment], certificate: await createCertificate(keys.link) };
}

/** Returns a keyring that has one key of a site in `state`, and knows the others. */
export function makeKeyring({ uid, pins, enrolment }: TestKeys, state: KeyState | 'unknown'): Keyring {
  const others = pins.filter((pin) => pin !== enrolment);
  return new Keyring(uid, others, { keys: state === 'unknown' ? [] : [{ enrolment, state }], log: null });
}

/** Makes a TLS server that offers `LINK_PROTOCOL` answer a greeting before it does anything else. Returns the server. */
export function poseAsKiosk<S extends tls.Server>(server: S, greeting = `${LOG_ID} 0 known`): S {
  const listeners = server.listeners('secureConnection');
  return server.removeAllListeners('secureConnection').on('secureConnection', (socket: tls.TLSSocket) => {
    const serve = () => listeners.map((listener) => listener.call(server, socket));
    if (socket.alpnProtocol !== LINK_PROTOCOL) return void serve();
    socket
      .on('error', () => socket.destroy())
      .once('data', () => {
        socket.write(greeting);
        serve();
      });
  });
}

export function makeHello(kiosk: number, overrides: Partial<Hello> = {}): Hello {
  return {
    site: 'one',
    uid: UID,
    protocol: PROTOCOL_VERSION,
    kiosk,
    incarnation: `incarnation${kiosk}`,
    host: HOST,
    port: 7400 + kiosk,
    name: `Kiosk ${kiosk}`,
    priority: 0,
    version: '1.2.3',
    log: LOG_ID,
    remembers: [],
    applied: 0,
    epochs: [],
    ...overrides,
  };
}

/** Returns a small message. Use different values of `from` to tell messages apart. */
export function makeMessage(from: number): Message {
  return { t: 'log-request', fromSlot: from, bytes: 1_000 };
}

/** Call it before the meshes start. No heartbeat and no time limit then expires, unless the test or `expect.poll` advances the clock. */
export function stopTimers(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  // The server of engine.io takes its timers from this module.
  vi.spyOn(timers, 'setTimeout').mockImplementation(globalThis.setTimeout);
  vi.spyOn(timers, 'clearTimeout').mockImplementation(globalThis.clearTimeout);
}

export class TestMesh {
  mesh!: Mesh;
  /** The link events so far: "+2" means that a link to kiosk 2 came up, and "-2" that it went down. */
  readonly links: string[] = [];
  readonly messages: Message[] = [];
  readonly refusals: string[] = [];
  readonly incidents: MeshIncident[] = [];
  /** What other kiosks have told this one when they refused a link. */
  readonly notices: RefusalNotice[] = [];
  /** The greetings that this kiosk has got, each with the link key of its sender. */
  readonly greetings: ({ readonly link: string } & Greeting)[] = [];
  private readonly waiters = new Set<() => void>();

  /** Resolves when the condition holds. It is checked after each callback, until the test times out. */
  async until(condition: () => boolean): Promise<void> {
    if (condition()) return;
    await new Promise<void>((resolve) => {
      const check = () => {
        if (!condition()) return;
        this.waiters.delete(check);
        resolve();
      };
      this.waiters.add(check);
    });
  }

  /** Resolves when the list of link events ends with these. */
  waitForLinks(...events: readonly string[]): Promise<void> {
    return this.until(() => events.every((event, index) => this.links.at(index - events.length) === event));
  }

  waitForRefusal(pattern: RegExp): Promise<void> {
    return this.until(() => this.refusals.some((message) => pattern.test(message)));
  }

  waitForMessages(count: number): Promise<void> {
    return this.until(() => this.messages.length >= count);
  }

  record<T>(list: T[], item: T): void {
    list.push(item);
    for (const check of [...this.waiters]) check();
  }
}

/** Starts the meshes and proxies of a test, and closes them all afterwards. Create one at the top of a test file. */
export class TestNetwork {
  private readonly closers: (() => unknown)[] = [];

  constructor() {
    // A concurrent test must not close the meshes of the others, so they stay open until the end of the file.
    afterEach(({ task }) => (task.concurrent ? undefined : this.closeAll()));
    afterAll(() => this.closeAll());
  }

  async startMesh(
    kiosk: number,
    keys: TestKeys,
    options: {
      peers?: readonly PeerAddress[];
      hello?: Partial<Hello>;
      port?: number;
      host?: string;
      findLinkRefusal?: (hello: Hello) => LinkRefusal | null;
      keyring?: Keyring;
      onPairing?: PairingHandler;
    } = {},
  ): Promise<TestMesh> {
    const node = new TestMesh();
    node.mesh = await Mesh.start({
      hello: makeHello(kiosk, options.hello),
      buildDynamicHello: () => makeHello(kiosk, options.hello),
      findLinkRefusal: options.findLinkRefusal ?? (() => null),
      believes: () => true,
      getLogStatus: () => ({ log: LOG_ID, hasLeader: kiosk === 1 }),
      onGreeting: (link, greeting) => node.record(node.greetings, { link, ...greeting }),
      onPairing: options.onPairing ?? ((socket) => socket.destroy()),
      onRefusedBy: (_other, notice) => node.record(node.notices, notice),
      listen: { host: options.host ?? HOST, port: options.port ?? 0 },
      keys,
      keyring: options.keyring ?? new Keyring(keys.uid, keys.pins),
      peers: options.peers ?? [],
      onConnected: (peer) => node.record(node.links, `+${peer.kiosk}`),
      onDisconnected: (other) => node.record(node.links, `-${other}`),
      onMessage: (from, message) => {
        expect(from.incarnation).toBe(`incarnation${from.kiosk}`);
        node.record(node.messages, message);
      },
      onRefused: (message) => node.record(node.refusals, message),
      onIncident: (incident) => node.record(node.incidents, incident),
    });
    this.onCleanup(() => node.mesh.close());
    return node;
  }

  async startProxy(port: number, delayMs = 0): Promise<TcpProxy> {
    const proxy = new TcpProxy(port, delayMs);
    await proxy.open();
    this.onCleanup(() => proxy.close());
    return proxy;
  }

  onCleanup(close: () => unknown): void {
    this.closers.push(close);
  }

  private async closeAll(): Promise<void> {
    for (const close of this.closers.splice(0).reverse()) await close();
  }
}

interface SocketPair {
  readonly client: net.Socket;
  readonly upstream: net.Socket;
  /** Whether `upstream` stays open after `client` has closed. */
  lingers: boolean;
}

class TcpProxy {
  port = 0;
  private readonly server = net.createServer((client) => this.onConnection(client));
  private readonly pairs = new Set<SocketPair>();
  private isHeld = false;

  /** Creates a proxy to a local port, which adds `delayMs` of latency in each direction. */
  constructor(
    private readonly targetPort: number,
    private readonly delayMs: number,
  ) {}

  async open(): Promise<void> {
    this.port = await listen(this.server);
  }

  at(kiosk: number): PeerAddress {
    return { kiosk, host: HOST, port: this.port };
  }

  /** Closes the sockets of both ends, as when a process is killed. */
  cut(): void {
    for (const { client, upstream } of this.pairs) {
      client.destroy();
      upstream.destroy();
    }
  }

  /** Closes only the socket of the end that dialled. */
  cutClientSide(): void {
    for (const pair of this.pairs) {
      pair.lingers = true;
      pair.client.destroy();
    }
  }

  /** Simulates an unplugged cable until `release`: no data passes, the sockets stay open, and new connections fail. */
  hold(): void {
    this.isHeld = true;
    for (const { client, upstream } of this.pairs) {
      client.unpipe(upstream);
      upstream.unpipe(client);
      client.pause();
      upstream.pause();
    }
  }

  release(): void {
    this.isHeld = false;
  }

  async close(): Promise<void> {
    this.cut();
    await new Promise((resolve) => this.server.close(resolve));
  }

  private onConnection(client: net.Socket): void {
    if (this.isHeld) {
      client.destroy();
      return;
    }
    const upstream = net.connect(this.targetPort, HOST);
    const pair: SocketPair = { client, upstream, lingers: false };
    this.pairs.add(pair);
    for (const [end, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      if (this.delayMs === 0) end.pipe(other, { end: false });
      else end.pipe(delay(this.delayMs)).pipe(other, { end: false });
      end.on('error', () => end.destroy());
      end.on('close', () => {
        if (!pair.lingers) other.destroy();
        if (client.destroyed && upstream.destroyed) this.pairs.delete(pair);
      });
    }
  }
}

function delay(ms: number): Transform {
  return new Transform({
    transform(chunk, _encoding, done) {
      setTimeout(() => this.push(chunk), ms);
      done();
    },
  });
}

/** Starts a server on a free local port, and returns that port. */
export async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, HOST), 'listening');
  return (server.address() as net.AddressInfo).port;
}

export function at(kiosk: number, node: TestMesh): PeerAddress {
  return { kiosk, host: HOST, port: node.mesh.port };
}
