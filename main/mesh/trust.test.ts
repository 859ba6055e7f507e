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
import { CONNECT_TIMEOUT_MS, REMOVED_GRACE_MS, SILENCE_MS, STRANGERS_PER_ADDRESS } from './settings';

/** Certificates that change while the mesh runs, kiosks that are removed, and the resources that strangers can use. */

const network = new TestNetwork();
let make: (kiosk: number, days?: number) => Promise<TlsFiles>;
let one: TlsFiles;
let two: TlsFiles;

beforeAll(async () => {
  const authority = await createAuthority('one', UID);
  make = async (kiosk, days) => ({ ...(await createKioskCertificate(authority, kiosk, '127.0.0.1', days)), ca: authority.cert });
  [one, two] = await Promise.all([make(1), make(2)]);
});
afterEach(() => network.closeAll());

describe('certificates', () => {
  it('are refused by either side after they expire', async () => {
    const expired = await make(1, -1);
    const listener = await network.mesh(2, two);
    const dialer = await network.mesh(1, expired, { peers: [at(2, listener)] });
    await listener.refused(/refused a link.*: its certificate has expired, or the clocks of the two machines differ/);
    expect([listener.links, dialer.links]).toEqual([[], []]);
    const late = await network.mesh(2, await make(2, -1));
    const caller = await network.mesh(1, one, { peers: [at(2, late)] });
    await caller.refused(/no link with kiosk 2 .*: its certificate has expired/);
    expect([late.links, caller.links]).toEqual([[], []]);
  });

  it('are used on every new link after a renewal, without a restart', async () => {
    const listener = await network.mesh(2, two);
    const dialer = await network.mesh(1, one, { peers: [at(2, listener)] });
    await Promise.all([listener.linked('+1'), dialer.linked('+2')]);
    const [newOne, newTwo] = await Promise.all([make(1), make(2)]);
    listener.mesh.renew(newTwo);
    dialer.mesh.renew(newOne);
    expect([listener.links, dialer.links]).toEqual([['+1'], ['+2']]);
    const shown = await new Promise<string>((resolve) => {
      const socket = tls.connect({ host: '127.0.0.1', port: listener.mesh.port, ...one, checkServerIdentity: () => undefined }, () => {
        resolve(socket.getPeerCertificate().serialNumber);
        socket.destroy();
      });
    });
    expect(shown).toBe(readSerial(newTwo.cert));
    // From here on only the new certificate is accepted, so the dialler must show it.
    const strict = await network.mesh(3, await make(3), { isRevoked: (serial) => serial === readSerial(one.cert) });
    dialer.mesh.setPeers([at(2, listener), at(3, strict)]);
    await dialer.linked('+3');
    dialer.mesh.relink();
    await dialer.until(
      () => dialer.links.filter((link) => link === '+3').length === 2 && dialer.links.filter((link) => link === '+2').length === 2,
    );
    expect(strict.refusals).toEqual([]);
  });

  it('are refused by either side once they are revoked', async () => {
    const isRevoked = (serial: string) => serial === readSerial(one.cert);
    const listener = await network.mesh(2, two, { isRevoked });
    const dialer = await network.mesh(1, one, { peers: [at(2, listener)] });
    await listener.refused(/the certificate of kiosk-1 is revoked/);
    expect([listener.links, dialer.links]).toEqual([[], []]);
    const stolen = await network.mesh(2, two);
    const caller = await network.mesh(1, await make(1), { peers: [at(2, stolen)], isRevoked: (serial) => serial === readSerial(two.cert) });
    await caller.refused(/the certificate of kiosk-2 is revoked/);
    for (const node of [dialer, stolen]) await node.refused(/told that it is revoked/);
    expect(caller.links).toEqual([]);
  });
});

describe('a kiosk that is removed while it is linked', () => {
  it.each(['the listening', 'the dialling'])('loses its link and learns why: %s side removes', async (side) => {
    const refusal: { now: LinkRefusal | null } = { now: null };
    const linkRefusal = () => refusal.now;
    const listener = await network.mesh(2, two, side === 'the listening' ? { linkRefusal } : {});
    const dialer = await network.mesh(1, one, { peers: [at(2, listener)], ...(side === 'the dialling' ? { linkRefusal } : {}) });
    await Promise.all([listener.linked('+1'), dialer.linked('+2')]);
    const [here, there] = side === 'the listening' ? [listener, dialer] : [dialer, listener];
    refusal.now = { message: 'it was removed from the site at slot 9', removedFrom: 9 };
    const began = performance.now();
    const timer = setInterval(() => here.mesh.reconsider(), 50);
    await there.until(() => there.removed.includes(9));
    clearInterval(timer);
    expect(performance.now() - began).toBeGreaterThan(REMOVED_GRACE_MS - 100);
    expect(here.refusals.some((message) => message.includes('it was removed from the site at slot 9'))).toBe(true);
    expect(here.links.at(-1)).toMatch(/^-/);
    refusal.now = null;
    await Promise.all([listener.linked('+1'), dialer.linked('+2')]);
  });
});

describe('another log of the site', () => {
  const later: LinkRefusal = {
    message: 'kiosk 2 is of generation 2 of the site',
    standing: { generation: 2, recovery: '9.2:b', openMs: null, soldMs: null, recoveries: [{ incarnation: 'incarnation2', ms: 5 }] },
  };

  it('is named to the refused kiosk, whichever side dials', async () => {
    const listener = await network.mesh(2, two, { linkRefusal: () => later });
    const dialer = await network.mesh(1, one, { peers: [at(2, listener)] });
    await dialer.until(() => dialer.otherLogs.includes('2 of 2'));
    const caller = await network.mesh(1, one, { linkRefusal: () => later });
    const called = await network.mesh(2, two);
    caller.mesh.setPeers([at(2, called)]);
    await called.until(() => called.otherLogs.includes('1 of 2'));
  });

  it('is ignored if the certificate of the kiosk is revoked', async () => {
    const stolen = await network.mesh(2, two, { linkRefusal: () => ({ ...later, removedFrom: 9 }) });
    const caller = await network.mesh(1, one, { peers: [at(2, stolen)], isRevoked: (serial) => serial === readSerial(two.cert) });
    await caller.refused(/it refused: kiosk 2 is of generation 2/);
    await stolen.refused(/refused a link: kiosk 2 is of generation 2/);
    expect([caller.otherLogs, caller.removed]).toEqual([[], []]);
  });
});

describe('a stranger', () => {
  it('cannot take the place of a kiosk, however many silent connections it opens', { timeout: 60_000 }, async () => {
    const listener = await network.mesh(2, two);
    const { port } = listener.mesh;
    let ended = 0;
    let over = false;
    const connect = () => {
      const socket = net.connect(port, '127.0.0.1').on('error', () => undefined);
      socket.resume().on('close', () => {
        ended += 1;
        if (!over) connect();
      });
      network.onCleanup(() => socket.destroy());
    };
    network.onCleanup(() => {
      over = true;
    });
    for (let count = 0; count < 3 * STRANGERS_PER_ADDRESS; count += 1) connect();
    await listener.refused(/turned away connections from 127\.0\.0\.1: too many at once that show no certificate of this site/);
    const dialer = await network.mesh(1, one, { peers: [at(2, listener)] });
    await Promise.all([listener.linked('+1'), dialer.linked('+2')]);
    over = true;
    const before = ended;
    await expect.poll(() => ended, { timeout: 2 * SILENCE_MS }).toBeGreaterThanOrEqual(before + STRANGERS_PER_ADDRESS);
    expect([listener.links, dialer.links]).toEqual([['+1'], ['+2']]);
  });

  it('cannot keep an unfinished request or hello open, even with a certificate', async () => {
    const listener = await network.mesh(2, two);
    const { port } = listener.mesh;
    const began = performance.now();
    const identity = { ...one, checkServerIdentity: () => undefined };
    const request = tls.connect({ host: '127.0.0.1', port, ...identity }, () => request.write('GET / HTTP/1.1\r\nHost: kiosk\r\n'));
    request.on('error', () => undefined).resume();
    // It answers the transport's pings and never sends a hello.
    const silent = new Manager(`https://127.0.0.1:${port}`, {
      transports: ['websocket'],
      reconnection: false,
      autoConnect: false,
      ...identity,
    });
    const opened = new Promise<unknown>((resolve) => silent.open(resolve));
    const closed = new Promise((resolve) => silent.on('close', resolve));
    expect(await opened).toBeUndefined();
    await Promise.all([once(request, 'close'), closed]);
    expect(performance.now() - began).toBeGreaterThan(CONNECT_TIMEOUT_MS - 500);
    expect(listener.links).toEqual([]);
  });

  it('gets nothing by HTTP; a header that is too long ends the connection', async () => {
    const listener = await network.mesh(2, two);
    const ask = (path: string, headers: Record<string, string> = {}) =>
      new Promise<number | string>((resolve) => {
        const request = https.get(
          { host: '127.0.0.1', port: listener.mesh.port, path, headers, ...one, checkServerIdentity: () => undefined, agent: false },
          (response) => {
            response.resume();
            resolve(response.statusCode ?? 0);
          },
        );
        request.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
      });
    expect(await ask('/')).toBe(404);
    expect(await ask('/socket.io/socket.io.js')).toBe(400);
    expect(await ask('/', { 'x-long': 'x'.repeat(8_000) })).toBe(431);
  });
});
