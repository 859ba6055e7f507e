import { once } from 'node:events';
import net from 'node:net';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { prepareEndpoint } from './address';
import { Connection } from './connection';

let server: net.Server;
let sockets: net.Socket[];
let connection: Connection;

beforeEach(async () => {
  sockets = [];
  server = net.createServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => {});
    socket.resume();
  });
  const address = await prepareEndpoint(tempPath());
  server.listen(address);
  await once(server, 'listening');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  connection = await Connection.open(address);
});
afterEach(async () => {
  connection.close();
  for (const socket of sockets) socket.destroy();
  server.close();
  await once(server, 'close');
});

describe('a kiosk that runs but does not answer', () => {
  it("is given the request's own timeout and a little more", async () => {
    const responses: string[] = [];
    const recordAs = (name: string) => (response: { ok: boolean }) =>
      responses.push(`${name} ${'reason' in response ? String(response.reason) : ''}`);
    const requests = [
      connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'a', timeoutMs: 100 }).then(recordAs('buy 100')),
      connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'b' }).then(recordAs('buy')),
      connection.execute({ op: 'status' }).then(recordAs('status')),
      connection.execute({ op: 'change', change: 'remove', kiosk: 2, id: 'c' }).then(recordAs('change')),
    ];
    await vi.advanceTimersByTimeAsync(3_099);
    expect(responses).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    expect(responses).toEqual(['buy 100 timeout']);
    await vi.advanceTimersByTimeAsync(4_900);
    expect(responses).toEqual(['buy 100 timeout', 'buy timeout']);
    await vi.advanceTimersByTimeAsync(25_000);
    await Promise.all(requests);
    expect(responses).toEqual(['buy 100 timeout', 'buy timeout', 'status unreachable', 'change timeout']);
  });

  it('is given more time if it has said that it runs in slow motion', async () => {
    const buy = connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'a' });
    const status = connection.execute({ op: 'status' });
    await expect.poll(() => sockets).toHaveLength(1);
    sockets[0]!.write('{"seq":1,"slowdown":60}\n{"seq":2,"answer":{"ok":true,"op":"status"}}\n');
    await status;
    await vi.advanceTimersByTimeAsync(60_000);
    sockets[0]!.write('{"seq":1,"answer":{"ok":true}}\n');
    expect(await buy).toEqual({ ok: true });
  });

  it('is not waited for when the client closes the connection', async () => {
    await expect.poll(() => sockets).toHaveLength(1);
    sockets[0]!.allowHalfOpen = true;
    connection.close();
    await expect.poll(() => connection.closed).toBe(true);
  });

  it('is ignored if it answers too late', async () => {
    const buy = connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'a', timeoutMs: 1 });
    const status = connection.execute({ op: 'status' });
    await vi.advanceTimersByTimeAsync(3_001);
    expect(await buy).toMatchObject({ ok: false, reason: 'timeout', requestId: 'a', message: expect.stringContaining('--id a') });
    sockets[0]!.write('{"seq":1,"answer":{"ok":true}}\n{"seq":2,"answer":{"ok":true,"op":"status"}}\n');
    expect(await status).toEqual({ ok: true, op: 'status' });
  });

  it('is unreachable once the connection is closed, and nothing is sent', async () => {
    connection.close();
    expect(await connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'a' })).toEqual({
      ok: false,
      op: 'buy',
      requestId: 'a',
      reason: 'unreachable',
      message: 'the kiosk has ended; this request was not sent',
    });
  });
});
