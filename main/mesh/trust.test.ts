import { webcrypto } from 'node:crypto';
import { once, setMaxListeners } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { io, Manager } from 'socket.io-client';
import { describe, expect, it, vi } from 'vitest';
import { slowIt } from '../../shared/testing/slow';
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import type { Hello } from '../log/messages';
import { Keyring } from '../site/keyring';
import { derivePublicKeys } from '../site/keys';
import { at, enrol, generateSiteKeys, LOG_ID, makeHello, type TestKeys, TestNetwork, UID } from './fixtures';
import type { PeerKey } from './meteredTls';
import type { LinkRefusal } from './options';
import {
  CONNECT_TIMEOUT_MS,
  FIRST_BYTE_TIMEOUT_MS,
  HELLO_EVENT,
  REMOVED_GRACE_MS,
  SELECT_LINK_EVENT,
  UNAUTHENTICATED_PER_ADDRESS_MAX,
  VOUCHED_LINKS_MAX,
} from './settings';
import { connectTls, PAIRING_PROTOCOL, tlsOptions } from './tls';

const [keys1, keys2] = await generateSiteKeys();
const network = new TestNetwork();

/** Returns a keyring that pins kiosks 1 to 3. */
function makeKeyring({ stolen = [], lost = [] }: { stolen?: number[]; lost?: number[] } = {}): Keyring {
  return new Keyring(UID, keys1.pins, { enrolments: [], stolen, lost });
}

/** Refuses the kiosks that the keyring lists as stolen, as `Links` does. */
function refuseStolen(keyring: Keyring) {
  const findLinkRefusal = ({ kiosk }: Hello): LinkRefusal | null =>
    keyring.trustLevel(kiosk) === 'stolen' ? { reason: 'stolen', message: `kiosk ${kiosk} was marked as stolen`, isStolen: true } : null;
  return { keyring, findLinkRefusal };
}

describe('a refused kiosk', () => {
  it('is told why, whichever side dials', async () => {
    const listener = await network.startMesh(2, keys2, refuseStolen(makeKeyring({ stolen: [1] })));
    const dialer = await network.startMesh(1, keys1, { peers: [at(2, listener)] });
    await listener.waitForRefusal(/kiosk 1 was marked as stolen/);
    expect([listener.links, dialer.links]).toEqual([[], []]);
    const stolenNode = await network.startMesh(2, keys2);
    const caller = await network.startMesh(1, keys1, { peers: [at(2, stolenNode)], ...refuseStolen(makeKeyring({ stolen: [2] })) });
    await caller.waitForRefusal(/kiosk 2 was marked as stolen/);
    for (const node of [dialer, stolenNode]) await node.until(() => node.notices.some(({ isStolen }) => isStolen));
    expect(caller.links).toEqual([]);
  });

  it('loses its open link at once, and so does a kiosk that it has enrolled', async () => {
    const keyring = makeKeyring();
    const one = await network.startMesh(1, keys1, refuseStolen(keyring));
    const two = await network.startMesh(2, keys2);
    const four = await network.startMesh(4, await enrol(4, keys2));
    one.mesh.setPeers([at(2, two), at(4, four)]);
    await Promise.all([two.waitForLinks('+1'), four.waitForLinks('+1')]);
    keyring.markStolen([2]);
    one.mesh.closeDisallowedLinks();
    expect(one.mesh.linkedKiosks()).toEqual([]);
    await two.until(() => two.notices.some(({ isStolen }) => isStolen));
    await one.waitForRefusal(/no link with kiosk 4 .*a stolen or retired kiosk has enrolled it/);
  });

  it('cannot choose as the link a connection that it opened earlier', async () => {
    const keyring = makeKeyring();
    const two = await network.startMesh(2, keys2, refuseStolen(keyring));
    const options = { ...tlsOptions(keys1), transports: ['websocket'], forceNew: true, reconnection: false, auth: makeHello(1) };
    const thief = io(`https://127.0.0.1:${two.mesh.port}`, options);
    network.onCleanup(() => thief.disconnect());
    await new Promise((resolve) => thief.once(HELLO_EVENT, resolve));
    keyring.markStolen([1]);
    await new Promise((resolve) => thief.emit(SELECT_LINK_EVENT).once('disconnect', resolve));
    expect(two.links).toEqual([]);
  });
});

describe('a vouched kiosk', () => {
  it('links with one that has never seen its key, only for as long as that one accepts it', async () => {
    let refusal: LinkRefusal | null = null;
    const two = await network.startMesh(2, keys2, { findLinkRefusal: () => refusal });
    const five = await network.startMesh(5, await enrol(5, await enrol(4, keys1)), { peers: [at(2, two)] });
    await Promise.all([two.waitForLinks('+5'), five.waitForLinks('+2')]);
    refusal = { reason: 'unlisted', message: 'kiosk 5 is not in the log' };
    two.mesh.closeDisallowedLinks();
    await five.waitForRefusal(/it refused: kiosk 5 is not in the log/);
    expect(two.links).toEqual(['+5', '-5']);
    expect(two.incidents.slice(0, 2)).toEqual([
      { kind: 'vouched-link', kiosk: 5, address: '127.0.0.1' },
      { kind: 'refused-link', reason: 'unlisted', kiosk: 5, address: '127.0.0.1' },
    ]);
  });

  it('loses its link once too many others have come after it', async () => {
    const one = await network.startMesh(1, keys1);
    for (let kiosk = 10; kiosk <= 10 + VOUCHED_LINKS_MAX; kiosk += 1) {
      one.mesh.setPeers([at(kiosk, await network.startMesh(kiosk, await enrol(kiosk, keys2)))]);
      await one.until(() => one.links.includes(`+${kiosk}`));
    }
    expect(one.mesh.linkedKiosks()).toEqual(Array.from({ length: VOUCHED_LINKS_MAX }, (_, index) => 11 + index));
  });

  it('shows at most 16 enrolments, so it links only with a kiosk that pins the signer of one of them', async () => {
    const generations = [keys1];
    for (let kiosk = 4; kiosk <= 20; kiosk += 1) generations.push(await enrol(kiosk, generations.at(-1)!));
    const two = await network.startMesh(2, keys2);
    const [sixteenth, seventeenth] = generations.slice(-2) as [TestKeys, TestKeys];
    two.mesh.setPeers([at(20, await network.startMesh(20, seventeenth)), at(19, await network.startMesh(19, sixteenth))]);
    await Promise.all([two.waitForLinks('+19'), two.waitForRefusal(/no link with kiosk 20 .*: its key is not known here/)]);
  });
});

it.each(['old', 'restored'])(
  'a restored kiosk hears of the log of an old one, which does not know it, if the %s one dials',
  async (dialer) => {
    const restored = await network.startMesh(2, keys2, { keyring: makeKeyring({ lost: [1] }) });
    const old = await network.startMesh(1, keys1, { keyring: new Keyring('otheruid', keys1.chain) });
    if (dialer === 'old') old.mesh.setPeers([at(2, restored)]);
    else restored.mesh.setPeers([at(1, old)]);
    await Promise.all([restored.until(() => restored.logStatuses.length > 0), old.waitForRefusal(/its key is not known here/)]);
    expect(restored.logStatuses[0]).toEqual({ kiosk: 1, log: LOG_ID, hasLeader: true });
    expect([restored.links, old.links, old.logStatuses]).toEqual([[], [], []]);
  },
);

describe('a certificate', () => {
  it.each([
    ['has expired', 1971],
    ['is not valid yet', 2100],
  ])('that %s links on both sides, because only its key counts', async (_what, year) => {
    const withDates = async (keys: TestKeys): Promise<TestKeys> => {
      const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
      const crypto = webcrypto as unknown as Crypto;
      const der = new Uint8Array(keys.link.export({ type: 'pkcs8', format: 'der' }));
      const privateKey = await crypto.subtle.importKey('pkcs8', der, algorithm, false, ['sign']);
      const publicKey = await new x509.X509Certificate(keys.certificate).publicKey.export(crypto);
      const dates = { notBefore: new Date(year, 0), notAfter: new Date(year, 1) };
      const fields = { name: 'CN=dated', ...dates, signingAlgorithm: algorithm, keys: { privateKey, publicKey } };
      return { ...keys, certificate: (await x509.X509CertificateGenerator.createSelfSigned(fields, crypto)).toString('pem') };
    };
    const two = await network.startMesh(2, await withDates(keys2));
    const one = await network.startMesh(1, await withDates(keys1), { peers: [at(2, two)] });
    await Promise.all([one.waitForLinks('+2'), two.waitForLinks('+1')]);
  });

  it('without a chain is named in the log by either side', async () => {
    const stranger = await enrol(3, keys1);
    const bareKeys = { ...stranger, chain: [] };
    const two = await network.startMesh(2, keys2);
    const bareNode = await network.startMesh(1, bareKeys, { peers: [at(2, two)] });
    two.mesh.setPeers([at(3, bareNode)]);
    for (const start of ['refused a link from', 'no link with kiosk 3'])
      await two.waitForRefusal(new RegExp(`^${start} .*has no enrolment`));
  });

  it('must be proved on every connection: a session is not resumed', async () => {
    const two = await network.startMesh(2, keys2);
    const address = { host: '127.0.0.1', port: two.mesh.port };
    const first = tls.connect({ ...address, ...tlsOptions(keys1), secureOptions: 0 });
    const [session] = await once(first.resume(), 'session');
    const second = tls.connect({ ...address, rejectUnauthorized: false, session }).on('error', () => undefined);
    await two.waitForRefusal(/it shows no key/);
    for (const socket of [first, second]) socket.destroy();
  });
});

it('a machine that wants to pair is handed over unread, and counts as a stranger until it is authenticated', async () => {
  const peers: PeerKey[] = [];
  const two = await network.startMesh(2, keys2, {
    onPairing: (socket, peer, onAuthenticated) => {
      if (peers.push(peer) === 1) onAuthenticated();
      socket.pipe(socket);
    },
  });
  const [keys] = await generateSiteKeys('uid11111');
  const controller = new AbortController();
  network.onCleanup(() => controller.abort());
  const connect = async () => {
    const target = { host: '127.0.0.1', port: two.mesh.port, keys, signal: controller.signal };
    const { socket, peer } = await connectTls({ ...target, protocol: PAIRING_PROTOCOL });
    expect(peer).toEqual({ link: keys2.chain[0]!.link, chain: keys2.chain });
    socket.write('first bytes');
    expect(String(await once(socket, 'data'))).toBe('first bytes');
    return socket;
  };
  setMaxListeners(0, controller.signal);
  // Make the handshakes free, so that only their number counts.
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 0, system: 0 });
  const authenticated = await connect();
  const evicted = once(await connect(), 'close');
  for (let count = 0; count < UNAUTHENTICATED_PER_ADDRESS_MAX; count += 1) await connect();
  await evicted;
  expect([authenticated.destroyed, peers[0]!.link]).toEqual([false, derivePublicKeys(keys).link]);
});

describe('a stranger', () => {
  it('cannot take the place of a kiosk, however many silent connections it opens', { timeout: 60_000 }, async () => {
    const listener = await network.startMesh(2, keys2);
    const { port } = listener.mesh;
    let closedCount = 0;
    let isDone = false;
    const connect = () => {
      const socket = net.connect(port, '127.0.0.1').on('error', () => undefined);
      socket.resume().on('close', () => {
        closedCount += 1;
        if (!isDone) connect();
      });
      network.onCleanup(() => socket.destroy());
    };
    network.onCleanup(() => {
      isDone = true;
    });
    for (let count = 0; count < 3 * UNAUTHENTICATED_PER_ADDRESS_MAX; count += 1) connect();
    await listener.waitForRefusal(/turned away connections from 127\.0\.0\.1: too many at once that show no key of this site/);
    const dialer = await network.startMesh(1, keys1, { peers: [at(2, listener)] });
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
    isDone = true;
    const closedBefore = closedCount;
    await expect
      .poll(() => closedCount, { timeout: 2 * FIRST_BYTE_TIMEOUT_MS })
      .toBeGreaterThanOrEqual(closedBefore + UNAUTHENTICATED_PER_ADDRESS_MAX);
    expect([listener.links, dialer.links]).toEqual([['+1'], ['+2']]);
  });

  it('gets nothing by HTTP; a header that is too long ends the connection', async () => {
    const listener = await network.startMesh(2, keys2);
    const httpGet = (path: string, headers: Record<string, string> = {}) =>
      new Promise<number | string>((resolve) => {
        const request = https.get(
          { host: '127.0.0.1', port: listener.mesh.port, path, headers, ...tlsOptions(keys1), agent: false },
          (response) => {
            response.resume();
            resolve(response.statusCode ?? 0);
          },
        );
        request.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
      });
    expect(await httpGet('/')).toBe(404);
    expect(await httpGet('/socket.io/socket.io.js')).toBe(400);
    // The connection may be reset before the status has been sent.
    expect([431, 'ECONNRESET']).toContain(await httpGet('/', { 'x-long': 'x'.repeat(8_000) }));
  });
});

// These tests spend their time waiting, so they run side by side.
describe.concurrent('after a time limit', () => {
  it.each(['the listening', 'the dialling'])('a kiosk that %s side has removed loses its link, and learns why', async (side) => {
    const refusal: { now: LinkRefusal | null } = { now: null };
    const findLinkRefusal = () => refusal.now;
    const listener = await network.startMesh(2, keys2, side === 'the listening' ? { findLinkRefusal } : {});
    const dialer = await network.startMesh(1, keys1, { peers: [at(2, listener)], ...(side === 'the dialling' ? { findLinkRefusal } : {}) });
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
    const [remover, removedNode] = side === 'the listening' ? [listener, dialer] : [dialer, listener];
    refusal.now = { reason: 'retired', message: 'it was removed from the site at slot 9', removedFrom: 9 };
    const startedAt = performance.now();
    const timer = setInterval(() => remover.mesh.closeDisallowedLinks(), 50);
    await removedNode.until(() => removedNode.notices.some(({ removedFrom }) => removedFrom === 9));
    clearInterval(timer);
    expect(performance.now() - startedAt).toBeGreaterThan(REMOVED_GRACE_MS - 100);
    expect(remover.refusals.some((message) => message.includes('it was removed from the site at slot 9'))).toBe(true);
    expect(remover.links.at(-1)).toMatch(/^-/);
    refusal.now = null;
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
  });

  slowIt('an unfinished request or hello is closed, even if the peer has a key of the site', async () => {
    const listener = await network.startMesh(2, keys2);
    const { port } = listener.mesh;
    const startedAt = performance.now();
    const request = tls.connect({ host: '127.0.0.1', port, ...tlsOptions(keys1) }, () =>
      request.write('GET / HTTP/1.1\r\nHost: kiosk\r\n'),
    );
    request.on('error', () => undefined).resume();
    // This client answers the transport's pings, but never sends a hello.
    const silentClient = new Manager(`https://127.0.0.1:${port}`, {
      transports: ['websocket'],
      reconnection: false,
      autoConnect: false,
      ...tlsOptions(keys1),
    });
    const opened = new Promise<unknown>((resolve) => silentClient.open(resolve));
    const closed = new Promise((resolve) => silentClient.on('close', resolve));
    expect(await opened).toBeUndefined();
    await Promise.all([once(request, 'close'), closed]);
    expect(performance.now() - startedAt).toBeGreaterThan(CONNECT_TIMEOUT_MS - 500);
    expect(listener.links).toEqual([]);
  });
});
