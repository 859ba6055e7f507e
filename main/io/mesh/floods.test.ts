// @slow: it makes keys.

import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { describe, expect, it, vi } from 'vitest';
import { type ConnectionFlood, connectFlood, createTlsFloods, forgeCostlyKeys, PLAIN_FLOODS } from '../../../e2e/harness/floods';
import type { SiteFile } from '../../../shared/domain/site/site';
import { Keyring } from '../site/keyring';
import { AddressBook } from './addresses';
import { SharedByDialers } from './dialer';
import { at, generateSiteKeys, listen, makeKeyring, type TestMesh, TestNetwork, UID } from './fixtures';
import { HostResolver } from './hostResolver';
import { Meter } from './meter';
import { LONG_OUTAGE_MS, PROBE_INTERVAL_MS, PROBE_TIMEOUT_MS, PROBES_MAX, REFUSED_RETRY_MS, UNAUTHENTICATED_BURST_MS } from './settings';
import { connectTls, tlsOptions } from './tls';

const keys = await generateSiteKeys();
const { link, barred, pairing } = await createTlsFloods(keys[2]);
const { 'idle connections': _idle, ...plain } = PLAIN_FLOODS;
const costlyKeys = await forgeCostlyKeys(1);
const network = new TestNetwork();
/** What each piece of work is taken to cost. */
const STEP_MS = 10;

const closed = (socket: net.Socket) => new Promise((resolve) => socket.once('close', resolve));

/** Makes each piece of metered work cost `ms`. The clock stands still otherwise, so the budgets do not grow. */
function fixCosts(ms: number): void {
  const now = performance.now();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(now);
  vi.spyOn(process, 'cpuUsage').mockImplementation((previous) => {
    if (previous !== undefined) clock.mockReturnValueOnce(Number.POSITIVE_INFINITY);
    return { user: 1_000 * ms, system: 0 };
  });
}

/** Opens one connection after another, each from a new address, and returns how many bytes each was sent. */
async function flood(node: TestMesh, kind: ConnectionFlood, count: number): Promise<number[]> {
  const answers: number[] = [];
  for (let index = 1; index <= count; index += 1) {
    const socket = connectFlood(kind, { host: '127.0.0.1', port: node.mesh.port, localAddress: `127.44.0.${index}` });
    await closed(socket);
    answers.push(socket.bytesRead);
  }
  return answers;
}

/** Uses up the budget of the flood's addresses, and reports whether a handshake from this address is still answered. */
async function isServedAfterFlood(node: TestMesh, localAddress: string): Promise<boolean> {
  fixCosts(STEP_MS);
  vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
  await flood(node, link['handshakes with an unknown key'], 40);
  const socket = connectFlood(link['handshakes with an unknown key'], { host: '127.0.0.1', port: node.mesh.port, localAddress });
  await closed(socket);
  return socket.bytesRead > 0;
}

describe.runIf(process.platform === 'linux')('a flood at the link port from many addresses', () => {
  it.each(Object.entries({ ...plain, ...link, ...barred, ...pairing }))(
    '%s: few answers, a short log, and kiosks still link',
    async (name, kind) => {
      // The kiosk has moved, and its address is known only from mDNS.
      const peers = [{ kiosk: 2, host: '127.0.0.1', port: 1, isUnverified: true }];
      const one = await network.startMesh(1, keys[0], { peers, keyring: makeKeyring(keys[2], 'stolen') });
      fixCosts(STEP_MS);
      vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
      const answers = await flood(one, kind, 40);
      expect(answers.filter((bytes) => bytes > 0).length).toBeLessThanOrEqual(UNAUTHENTICATED_BURST_MS / STEP_MS);
      expect(Math.max(...answers)).toBeLessThan(2_000);
      // A revoked key is named, and so gets a line of its own.
      expect(one.refusals).toHaveLength(name in barred ? 2 : 1);
      fixCosts(0);
      const two = await network.startMesh(2, keys[1], { peers: [at(1, one)] });
      await two.waitForLinks('+1');
    },
  );

  it.each([
    ['kiosk 2', 2],
    ['another kiosk', 3],
  ])("from a name that a thief has logged for %s leaves kiosk 2's own address alone", async (_name, kiosk) => {
    // His name also resolves to that address.
    vi.spyOn(HostResolver.prototype, 'matches').mockImplementation((host, address) => host === address || host === 'thief.invalid');
    vi.spyOn(HostResolver.prototype, 'find').mockImplementation((host) => (host === 'thief.invalid' ? [] : [host]));
    const book = new AddressBook({ kiosks: [] } as unknown as SiteFile, 1);
    book.learn('log', [{ kiosk, name: '', host: 'thief.invalid', port: 1 }]);
    book.learn('enrolment', [{ kiosk: 2, name: '', host: '127.0.0.2', port: 1 }]);
    const one = await network.startMesh(1, keys[0], { peers: book.peers(new Keyring(UID, keys[0].pins)) });
    expect(await isServedAfterFlood(one, '127.44.1.1')).toBe(false);
    expect(await isServedAfterFlood(one, '127.0.0.2')).toBe(true);
  });

  it('shuts out the address of a kiosk whose key is revoked or unknown', async () => {
    const keyring = new Keyring(UID, keys[0].pins);
    const peers = [2, 3, 10].map((kiosk) => ({ kiosk, host: `127.0.0.${kiosk}`, port: 1 }));
    const heard = Array.from({ length: 40 }, (_, index) => ({ kiosk: 2, host: `127.44.0.${1 + index}`, port: 1, isUnverified: true }));
    const one = await network.startMesh(1, keys[0], { keyring, peers: [...peers, ...heard] });
    expect(await isServedAfterFlood(one, '127.0.0.3')).toBe(true);
    keyring.markStolen([3]);
    const results: boolean[] = [];
    for (const { host } of peers) results.push(await isServedAfterFlood(one, host));
    expect(results).toEqual([true, false, false]);
  });

  it('cannot choose a costly key exchange', async () => {
    const one = await network.startMesh(1, keys[0]);
    const [answer] = await flood(one, link['handshakes with an 8192-bit key exchange'], 1);
    expect(answer).toBeLessThan(10);
  });
});

describe('a chain of certificates is not read', () => {
  it('by the listener', async () => {
    const one = await network.startMesh(1, keys[0]);
    const socket = tls.connect({ host: '127.0.0.1', port: one.mesh.port, ...tlsOptions(costlyKeys) });
    await closed(socket.on('error', () => undefined).resume());
    await one.waitForRefusal(/./);
    expect(one.refusals).toEqual([expect.stringContaining('ERR_SSL_PACKET_LENGTH_TOO_LONG')]);
  });

  it('by a kiosk that dials', async () => {
    const server = tls.createServer(tlsOptions(costlyKeys));
    network.onCleanup(() => server.close());
    const target = { host: '127.0.0.1', port: await listen(server), keys: keys[0], signal: new AbortController().signal };
    await expect(connectTls(target)).rejects.toMatchObject({ code: 'ERR_SSL_PACKET_LENGTH_TOO_LONG' });
  });
});

it('many addresses that never answer take a bounded number of sockets', async () => {
  const one = await network.startMesh(1, keys[0]);
  const peers = Array.from({ length: 100 }, (_, index) => ({ kiosk: 2 + index, host: '127.0.0.1', port: 1 }));
  const connect = vi.spyOn(net, 'connect').mockImplementation(() => new net.Socket());
  vi.useFakeTimers();
  one.mesh.setPeers(peers);
  vi.advanceTimersByTime(PROBE_TIMEOUT_MS);
  one.mesh.setPeers([]);
  vi.useRealTimers();
  expect(connect.mock.calls.length).toBe(PROBES_MAX);
});

it('an address that has not answered for long is probed seldom', async () => {
  const one = await network.startMesh(1, keys[0]);
  const connect = vi.spyOn(net, 'connect').mockImplementation(() => new net.Socket());
  vi.useFakeTimers();
  one.mesh.setPeers([{ kiosk: 2, host: '127.0.0.1', port: 1 }]);
  vi.advanceTimersByTime(LONG_OUTAGE_MS);
  expect(connect.mock.calls.length).toBeGreaterThanOrEqual(LONG_OUTAGE_MS / PROBE_INTERVAL_MS);
  connect.mockClear();
  vi.advanceTimersByTime(10 * PROBE_TIMEOUT_MS);
  one.mesh.setPeers([]);
  vi.useRealTimers();
  expect(connect.mock.calls.length).toBe(10);
});

it('a kiosk stops shaking hands with forged addresses, and still dials the true one', async () => {
  const [foreignKeys] = await generateSiteKeys('uid11111');
  const server = tls.createServer(tlsOptions(foreignKeys), (socket) => socket.on('error', () => undefined));
  network.onCleanup(() => server.close());
  const forged = { kiosk: 2, host: '127.0.0.1', port: await listen(server), isUnverified: true };
  const one = await network.startMesh(1, keys[0]);
  fixCosts(UNAUTHENTICATED_BURST_MS);
  vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
  let handshakes = 0;
  server.on('keylog', (line) => (handshakes += Number(String(line).startsWith('SERVER_HANDSHAKE'))));
  one.mesh.setPeers([forged]);
  // The first attempt is a probe and a handshake. The later ones are only probes.
  for (let count = 0; count < 4; count += 1) await once(server, 'connection');
  expect(handshakes).toBe(1);
  fixCosts(0);
  one.mesh.setPeers([forged, at(2, await network.startMesh(2, keys[1]))]);
  await one.waitForLinks('+2');
});

it('false addresses that all lead to one kiosk leave the budgets for its true one', async () => {
  const two = await network.startMesh(2, keys[1]);
  fixCosts(STEP_MS / 2);
  vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
  const one = await network.startMesh(1, keys[0], { peers: [at(10, two)] });
  await one.waitForRefusal(/kiosk 2 answers there/);
  const open = vi.spyOn(Meter.prototype, 'open');
  const hosts = ['127.0.0.1', '::ffff:127.0.0.1', '0::ffff:7f00:1'];
  one.mesh.setPeers([
    ...Array.from({ length: 20 }, (_, index) => ({ ...at(11 + index, two), host: hosts[index % hosts.length]! })),
    at(2, two),
  ]);
  await Promise.all([one.waitForLinks('+2'), two.waitForLinks('+1')]);
  expect(open, 'one handshake at each end').toHaveBeenCalledTimes(2);
});

it('an address at which another kiosk has answered is dialled again later', () => {
  vi.useFakeTimers();
  const shared = new SharedByDialers();
  shared.noteWrongAnswer('10.0.0.1:7401', 2);
  expect([2, 3].map((kiosk) => shared.belongsToOther('10.0.0.1:7401', kiosk))).toEqual([false, true]);
  vi.advanceTimersByTime(REFUSED_RETRY_MS);
  expect(shared.belongsToOther('10.0.0.1:7401', 3)).toBe(false);
});
