// @slow: it makes keys.

import { webcrypto } from 'node:crypto';
import { once, setMaxListeners } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { io, Manager } from 'socket.io-client';
import { describe, expect, it, vi } from 'vitest';
import { KEY_STATES } from '../../../shared/domain/site/keys';
import { slowIt } from '../../../shared/testing/slow';
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { derivePublicKeys } from '../site/keys';
import { at, generateSiteKeys, LOG_ID, makeHello, makeKeyring, type TestKeys, TestNetwork } from './fixtures';
import {
  CONNECT_TIMEOUT_MS,
  FIRST_BYTE_TIMEOUT_MS,
  HELLO_EVENT,
  RETIRED_GRACE_MS,
  SELECT_LINK_EVENT,
  UNAUTHENTICATED_PER_ADDRESS_MAX,
} from './settings';
import { connectTls, HTTP_PROTOCOL, LINK_PROTOCOL, PAIRING_PROTOCOL, tlsOptions } from './tls';

const [keys1, keys2] = await generateSiteKeys();
const network = new TestNetwork();

describe.each([...KEY_STATES, 'unknown'] as const)('a key that is %s', (state) => {
  it.each(['dials', 'is dialled'])('is told so if it %s, is heard, and links only if it is known', async (role) => {
    const [judgeKeys, keys] = role === 'dials' ? [keys2, keys1] : [keys1, keys2];
    const judge = await network.startMesh(judgeKeys.enrolment.kiosk, judgeKeys, { keyring: makeKeyring(keys, state) });
    const node = await network.startMesh(keys.enrolment.kiosk, keys);
    const [one, two] = role === 'dials' ? [node, judge] : [judge, node];
    one.mesh.setPeers([at(2, two)]);
    await Promise.all([one, two].map((end) => end.until(() => end.greetings.length > 0)));
    await one.until(() => one.links.length + one.refusals.length > 0);
    expect([node.greetings[0], judge.greetings[0]]).toEqual([
      { link: judgeKeys.enrolment.link, log: LOG_ID, hasLeader: judge === one, yourKey: state },
      { link: keys.enrolment.link, log: LOG_ID, hasLeader: node === one, yourKey: 'known' },
    ]);
    expect(one.links).toEqual(state === 'known' ? ['+2'] : []);
    // An unknown key that knows this one belongs to a kiosk that was paired meanwhile.
    const isIncident = role === 'dials' && state !== 'known' && state !== 'unknown';
    expect(judge.incidents.slice(0, 1)).toEqual(
      isIncident ? [{ kind: 'refused-link', reason: state, kiosk: 1, address: '127.0.0.1' }] : [],
    );
  });

  if (state === 'known') return;
  it.each([LINK_PROTOCOL, HTTP_PROTOCOL])('gets nothing else, whatever it says over %s', async (protocol) => {
    const two = await network.startMesh(2, keys2, { keyring: makeKeyring(keys1, state) });
    const socket = tls.connect({ host: '127.0.0.1', port: two.mesh.port, ...tlsOptions(keys1), ALPNProtocols: [protocol] });
    const request = () => socket.write('GET / HTTP/1.1\r\nHost: kiosk\r\n\r\n');
    if (protocol === HTTP_PROTOCOL) request();
    else socket.once('secureConnect', () => socket.write(`${LOG_ID} 1 known`, request));
    let received = '';
    socket.on('data', (chunk) => (received += chunk)).on('error', () => undefined);
    await new Promise((resolve) => socket.once('close', resolve));
    expect(received).toBe(protocol === HTTP_PROTOCOL ? '' : `${LOG_ID} 0 ${state}`);
  });
});

describe('a key that is revoked', () => {
  it.each(['left_behind', 'stolen'] as const)('as %s loses its open link at once, and learns why', async (state) => {
    const keyring = makeKeyring(keys2, 'known');
    const two = await network.startMesh(2, keys2);
    const one = await network.startMesh(1, keys1, { keyring, peers: [at(2, two)] });
    await Promise.all([one.waitForLinks('+2'), two.waitForLinks('+1')]);
    keyring.add([{ enrolment: keys2.enrolment, state }]);
    one.mesh.closeDisallowedLinks();
    expect(one.mesh.linkedKiosks()).toEqual([]);
    await two.until(() => two.greetings.at(-1)!.yourKey === state);
    expect(two.links).toEqual(['+1', '-1']);
  });

  it('cannot choose as the link a connection that it opened earlier', async () => {
    const keyring = makeKeyring(keys1, 'known');
    const two = await network.startMesh(2, keys2, { keyring });
    const options = { ...tlsOptions(keys1), transports: ['websocket'], forceNew: true, reconnection: false, auth: makeHello(1) };
    const thief = io(`https://127.0.0.1:${two.mesh.port}`, options);
    network.onCleanup(() => thief.disconnect());
    await new Promise((resolve) => thief.once(HELLO_EVENT, resolve));
    keyring.markStolen([1]);
    await new Promise((resolve) => thief.emit(SELECT_LINK_EVENT).once('disconnect', resolve));
    expect(two.links).toEqual([]);
  });
});

it('a key links as soon as it becomes known', async () => {
  const keyring = makeKeyring(keys1, 'unknown');
  const two = await network.startMesh(2, keys2, { keyring });
  const one = await network.startMesh(1, keys1, { peers: [at(2, two)] });
  await one.waitForRefusal(/it does not know this kiosk's key yet/);
  keyring.add([{ enrolment: keys1.enrolment, state: 'known' }]);
  await Promise.all([one.waitForLinks('+2'), two.waitForLinks('+1')]);
});

it.each(['dials', 'is dialled'])('a known key that %s, and is refused, is told why', async (role) => {
  const judge = { findLinkRefusal: () => ({ reason: 'replaced', message: 'it was replaced', isReplaced: true }) as const };
  const two = await network.startMesh(2, keys2, role === 'dials' ? judge : {});
  const one = await network.startMesh(1, keys1, { peers: [at(2, two)], ...(role === 'dials' ? {} : judge) });
  const refused = role === 'dials' ? one : two;
  await refused.until(() => refused.notices.length > 0);
  expect([refused.notices[0], one.links, two.links]).toEqual([{ isReplaced: true }, [], []]);
});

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
  const peers: string[] = [];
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
    expect(peer).toBe(keys2.enrolment.link);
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
  expect([authenticated.destroyed, peers[0]]).toEqual([false, derivePublicKeys(keys).link]);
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
  it('a retired kiosk loses its link', async () => {
    const keyring = makeKeyring(keys1, 'known');
    const two = await network.startMesh(2, keys2, { keyring });
    const one = await network.startMesh(1, keys1, { peers: [at(2, two)] });
    await Promise.all([two.waitForLinks('+1'), one.waitForLinks('+2')]);
    keyring.add([{ enrolment: keys1.enrolment, state: 'retired' }]);
    const startedAt = performance.now();
    const timer = setInterval(() => two.mesh.closeDisallowedLinks(), 50);
    await one.until(() => one.greetings.at(-1)!.yourKey === 'retired');
    clearInterval(timer);
    expect(performance.now() - startedAt).toBeGreaterThan(RETIRED_GRACE_MS - 100);
    expect([one.links, two.refusals[0]]).toEqual([['+2', '-2'], 'ended a link: kiosk 1 was retired: start over on that machine']);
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
