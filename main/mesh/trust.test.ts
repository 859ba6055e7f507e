import { once } from 'node:events';
import https from 'node:https';
import net from 'node:net';
import tls from 'node:tls';
import { Manager } from 'socket.io-client';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createAuthority, createKioskCertificate } from '../site/authority';
import { readSerial } from '../site/load';
import { at, TestNetwork, UID } from './fixtures';
import type { LinkRefusal, TlsFiles } from './index';
import { CONNECT_TIMEOUT_MS, FIRST_BYTE_TIMEOUT_MS, REMOVED_GRACE_MS, UNAUTHENTICATED_PER_ADDRESS } from './settings';

const network = new TestNetwork();
let makeBundle: (kiosk: number, days?: number) => Promise<TlsFiles>;
let bundle1: TlsFiles;
let bundle2: TlsFiles;

beforeAll(async () => {
  const authority = await createAuthority('one', UID);
  makeBundle = async (kiosk, days) => ({ ...(await createKioskCertificate(authority, kiosk, '127.0.0.1', days)), ca: authority.cert });
  [bundle1, bundle2] = await Promise.all([makeBundle(1), makeBundle(2)]);
});
afterEach(() => network.closeAll());

describe('certificates', () => {
  it('are refused by either side after they expire', async () => {
    const expiredBundle = await makeBundle(1, -1);
    const listener = await network.startMesh(2, bundle2);
    const dialer = await network.startMesh(1, expiredBundle, { peers: [at(2, listener)] });
    await listener.waitForRefusal(/refused a link.*: its certificate has expired, or the clocks of the two machines differ/);
    expect([listener.links, dialer.links]).toEqual([[], []]);
    const expiredListener = await network.startMesh(2, await makeBundle(2, -1));
    const caller = await network.startMesh(1, bundle1, { peers: [at(2, expiredListener)] });
    await caller.waitForRefusal(/no link with kiosk 2 .*: its certificate has expired/);
    expect([expiredListener.links, caller.links]).toEqual([[], []]);
  });

  it('are used on every new link after a renewal, without a restart', async () => {
    const listener = await network.startMesh(2, bundle2);
    const dialer = await network.startMesh(1, bundle1, { peers: [at(2, listener)] });
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
    const [newBundle1, newBundle2] = await Promise.all([makeBundle(1), makeBundle(2)]);
    listener.mesh.setCertificate(newBundle2);
    dialer.mesh.setCertificate(newBundle1);
    expect([listener.links, dialer.links]).toEqual([['+1'], ['+2']]);
    const presentedSerial = await new Promise<string>((resolve) => {
      const socket = tls.connect({ host: '127.0.0.1', port: listener.mesh.port, ...bundle1, checkServerIdentity: () => undefined }, () => {
        resolve(socket.getPeerCertificate().serialNumber);
        socket.destroy();
      });
    });
    expect(presentedSerial).toBe(readSerial(newBundle2.cert));
    // Kiosk 3 treats the old certificate as revoked, so the dialler can link with it only by presenting the new one.
    const strictNode = await network.startMesh(3, await makeBundle(3), { isRevoked: (serial) => serial === readSerial(bundle1.cert) });
    dialer.mesh.setPeers([at(2, listener), at(3, strictNode)]);
    await dialer.waitForLinks('+3');
    dialer.mesh.relink();
    await dialer.until(
      () => dialer.links.filter((link) => link === '+3').length === 2 && dialer.links.filter((link) => link === '+2').length === 2,
    );
    expect(strictNode.refusals).toEqual([]);
  });

  it('are refused by either side once they are revoked', async () => {
    const isRevoked = (serial: string) => serial === readSerial(bundle1.cert);
    const listener = await network.startMesh(2, bundle2, { isRevoked });
    const dialer = await network.startMesh(1, bundle1, { peers: [at(2, listener)] });
    await listener.waitForRefusal(/the certificate of kiosk-1 is revoked/);
    expect([listener.links, dialer.links]).toEqual([[], []]);
    const stolenNode = await network.startMesh(2, bundle2);
    const caller = await network.startMesh(1, await makeBundle(1), {
      peers: [at(2, stolenNode)],
      isRevoked: (serial) => serial === readSerial(bundle2.cert),
    });
    await caller.waitForRefusal(/the certificate of kiosk-2 is revoked/);
    for (const node of [dialer, stolenNode]) await node.waitForRefusal(/told that it is revoked/);
    expect(caller.links).toEqual([]);
  });
});

describe('a kiosk that is removed while it is linked', () => {
  it.each(['the listening', 'the dialling'])('loses its link and learns why: %s side removes', async (side) => {
    const refusal: { now: LinkRefusal | null } = { now: null };
    const linkRefusal = () => refusal.now;
    const listener = await network.startMesh(2, bundle2, side === 'the listening' ? { linkRefusal } : {});
    const dialer = await network.startMesh(1, bundle1, { peers: [at(2, listener)], ...(side === 'the dialling' ? { linkRefusal } : {}) });
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
    const [remover, removedNode] = side === 'the listening' ? [listener, dialer] : [dialer, listener];
    refusal.now = { message: 'it was removed from the site at slot 9', removedFrom: 9 };
    const startedAt = performance.now();
    const timer = setInterval(() => remover.mesh.closeDisallowedLinks(), 50);
    await removedNode.until(() => removedNode.removed.includes(9));
    clearInterval(timer);
    expect(performance.now() - startedAt).toBeGreaterThan(REMOVED_GRACE_MS - 100);
    expect(remover.refusals.some((message) => message.includes('it was removed from the site at slot 9'))).toBe(true);
    expect(remover.links.at(-1)).toMatch(/^-/);
    refusal.now = null;
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
  });
});

describe('another log of the site', () => {
  const newerLogRefusal: LinkRefusal = {
    message: 'kiosk 2 is of generation 2 of the site',
    standing: { generation: 2, recovery: '9.2:b', openMs: null, soldMs: null, recoveries: [{ incarnation: 'incarnation2', ms: 5 }] },
  };

  it('is named to the refused kiosk, whichever side dials', async () => {
    const listener = await network.startMesh(2, bundle2, { linkRefusal: () => newerLogRefusal });
    const dialer = await network.startMesh(1, bundle1, { peers: [at(2, listener)] });
    await dialer.until(() => dialer.otherLogs.includes('2 of 2'));
    const caller = await network.startMesh(1, bundle1, { linkRefusal: () => newerLogRefusal });
    const callee = await network.startMesh(2, bundle2);
    caller.mesh.setPeers([at(2, callee)]);
    await callee.until(() => callee.otherLogs.includes('1 of 2'));
  });

  it('is ignored if the certificate of the kiosk is revoked', async () => {
    const stolenNode = await network.startMesh(2, bundle2, { linkRefusal: () => ({ ...newerLogRefusal, removedFrom: 9 }) });
    const caller = await network.startMesh(1, bundle1, {
      peers: [at(2, stolenNode)],
      isRevoked: (serial) => serial === readSerial(bundle2.cert),
    });
    await caller.waitForRefusal(/it refused: kiosk 2 is of generation 2/);
    await stolenNode.waitForRefusal(/refused a link: kiosk 2 is of generation 2/);
    expect([caller.otherLogs, caller.removed]).toEqual([[], []]);
  });
});

describe('a stranger', () => {
  it('cannot take the place of a kiosk, however many silent connections it opens', { timeout: 60_000 }, async () => {
    const listener = await network.startMesh(2, bundle2);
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
    for (let count = 0; count < 3 * UNAUTHENTICATED_PER_ADDRESS; count += 1) connect();
    await listener.waitForRefusal(/turned away connections from 127\.0\.0\.1: too many at once that show no certificate of this site/);
    const dialer = await network.startMesh(1, bundle1, { peers: [at(2, listener)] });
    await Promise.all([listener.waitForLinks('+1'), dialer.waitForLinks('+2')]);
    isDone = true;
    const closedBefore = closedCount;
    await expect
      .poll(() => closedCount, { timeout: 2 * FIRST_BYTE_TIMEOUT_MS })
      .toBeGreaterThanOrEqual(closedBefore + UNAUTHENTICATED_PER_ADDRESS);
    expect([listener.links, dialer.links]).toEqual([['+1'], ['+2']]);
  });

  it('cannot keep an unfinished request or hello open, even with a certificate', async () => {
    const listener = await network.startMesh(2, bundle2);
    const { port } = listener.mesh;
    const startedAt = performance.now();
    const tlsOptions = { ...bundle1, checkServerIdentity: () => undefined };
    const request = tls.connect({ host: '127.0.0.1', port, ...tlsOptions }, () => request.write('GET / HTTP/1.1\r\nHost: kiosk\r\n'));
    request.on('error', () => undefined).resume();
    // This client answers the transport's pings, but never sends a hello.
    const silentClient = new Manager(`https://127.0.0.1:${port}`, {
      transports: ['websocket'],
      reconnection: false,
      autoConnect: false,
      ...tlsOptions,
    });
    const opened = new Promise<unknown>((resolve) => silentClient.open(resolve));
    const closed = new Promise((resolve) => silentClient.on('close', resolve));
    expect(await opened).toBeUndefined();
    await Promise.all([once(request, 'close'), closed]);
    expect(performance.now() - startedAt).toBeGreaterThan(CONNECT_TIMEOUT_MS - 500);
    expect(listener.links).toEqual([]);
  });

  it('gets nothing by HTTP; a header that is too long ends the connection', async () => {
    const listener = await network.startMesh(2, bundle2);
    const httpGet = (path: string, headers: Record<string, string> = {}) =>
      new Promise<number | string>((resolve) => {
        const request = https.get(
          { host: '127.0.0.1', port: listener.mesh.port, path, headers, ...bundle1, checkServerIdentity: () => undefined, agent: false },
          (response) => {
            response.resume();
            resolve(response.statusCode ?? 0);
          },
        );
        request.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
      });
    expect(await httpGet('/')).toBe(404);
    expect(await httpGet('/socket.io/socket.io.js')).toBe(400);
    expect(await httpGet('/', { 'x-long': 'x'.repeat(8_000) })).toBe(431);
  });
});
