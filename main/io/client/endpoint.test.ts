// @slow: it runs for seconds.

import { once } from 'node:events';
import { chmod, mkdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode, skipOnWindows } from '../../../shared/testing/platform';
import { findEndpoint, prepareEndpoint } from './address';
import { type Endpoint, LINES_PER_TURN, startEndpoint } from './endpoint';
import { type EndpointReply, LineReader, REQUEST_LINE_MAX_BYTES } from './protocol';
import { createHealthyService, FakeService, soldResponse } from './testing/service';
import { UNREAD_LENGTH_MAX } from './unread';

let data: string;
let endpoint: Endpoint | null = null;
const sockets: net.Socket[] = [];

beforeEach(async () => {
  data = tempPath('k1');
  await mkdir(data);
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await endpoint?.close();
  endpoint = null;
});

class RawClient {
  private readonly replies: EndpointReply[] = [];

  private constructor(readonly socket: net.Socket) {
    sockets.push(socket);
    const lineReader = new LineReader(1e9, {
      onLine: (line) => {
        this.replies.push(JSON.parse(line) as EndpointReply);
        socket.emit('reply');
      },
      onTooLong: () => socket.destroy(),
    });
    socket.on('data', (chunk: Buffer) => lineReader.add(chunk));
    socket.on('error', () => {});
  }

  static async open(address: string): Promise<RawClient> {
    const socket = net.connect(address);
    await once(socket, 'connect');
    return new RawClient(socket);
  }

  send(text: string | Buffer): void {
    this.socket.write(text);
  }

  sendRequest(seq: number, request: unknown): void {
    this.send(`${JSON.stringify({ seq, request })}\n`);
  }

  async next(count = 1): Promise<EndpointReply[]> {
    while (this.replies.length < count) await once(this.socket, 'reply');
    return this.replies.splice(0, count);
  }

  async nextResponse(): Promise<Response & { seq: number }> {
    const [reply] = await this.next();
    if (reply === undefined || !('answer' in reply)) throw new Error(`${JSON.stringify(reply)} is no answer`);
    return { ...reply.answer, seq: reply.seq };
  }
}

async function open(service = createHealthyService()): Promise<RawClient> {
  endpoint = await startEndpoint(data, service);
  return RawClient.open(endpoint.address);
}

describe('the local endpoint', () => {
  it('is a socket in the data folder that only its owner can use', async (context) => {
    skipOnWindows(context, 'Windows uses a named pipe, not a socket file');
    await open();
    expect(endpoint!.address).toBe(path.join(data, 'client.sock'));
    const stats = await stat(endpoint!.address);
    expect(stats.isSocket()).toBe(true);
    expect(stats.mode & 0o777).toBe(0o600);
  });

  it('replaces the socket of a killed process, and is deleted when closed', async (context) => {
    skipOnWindows(context, 'Windows uses a named pipe, not a socket file');
    await writeFile(path.join(data, 'client.sock'), '');
    const client = await open();
    client.sendRequest(1, { op: 'status' });
    expect(await client.nextResponse()).toMatchObject({ seq: 1, ok: true, op: 'status' });
    await endpoint!.close();
    await expect(stat(endpoint!.address)).rejects.toMatchObject({ code: 'ENOENT' });
  });

  it("explains why it can't be opened", async (context) => {
    skipOnWindows(context, 'Windows uses a named pipe, not a socket file');
    await mkdir(path.join(data, 'client.sock'));
    await expect(startEndpoint(data, createHealthyService())).rejects.toThrow(
      /^the socket for local clients can't be opened at .*client\.sock \(/,
    );
  });

  it('accepts lines in any pieces, and many at once', async () => {
    const service = createHealthyService();
    const client = await open(service);
    const line = Buffer.from(`${JSON.stringify({ seq: 1, request: { op: 'buy', items: [{ n: 1 }], clerk: 'Käthe 🎫' } })}\n`);
    for (const byte of line) client.send(Buffer.of(byte));
    await client.nextResponse();
    expect(service.requests[0]).toMatchObject({ clerk: 'Käthe 🎫' });
    client.send(`\n${JSON.stringify({ seq: 2, request: { op: 'status' } })}\n \r\n`.repeat(3));
    expect(await client.next(3)).toHaveLength(3);
  });

  it('handles a burst in order, and lets other work run in between', async () => {
    const ids = Array.from({ length: 1_000 }, (_, index) => `r${index}`);
    let streak = 0;
    let longestStreak = 0;
    const service = new FakeService((request) => {
      if (streak === 0)
        setImmediate(() => {
          streak = 0;
        });
      streak += 1;
      longestStreak = Math.max(longestStreak, streak);
      return soldResponse(request);
    });
    const client = await open(service);
    client.send(ids.map((id, seq) => `${JSON.stringify({ seq, request: { op: 'buy', items: [{ n: 1 }], id } })}\n`).join(''));
    expect(await client.next(ids.length)).toMatchObject(ids.map((requestId) => ({ answer: { requestId } })));
    // The end of one chunk and the start of the next may share a turn.
    expect(longestStreak).toBeLessThanOrEqual(2 * LINES_PER_TURN);
  });

  it.each<[string, string, object]>([
    ['invalid JSON', 'buy 1', { seq: 0, op: 'unknown', message: 'this line is not JSON' }],
    ['null', 'null', { seq: 0, op: 'unknown' }],
    ['a list', '[1,2]', { seq: 0, op: 'unknown' }],
    ['an unknown command', '{"seq":5,"request":{"op":"sell"}}', { seq: 5, op: 'sell', message: expect.stringContaining('request.op') }],
    [
      'a wrong count',
      '{"seq":6,"request":{"op":"buy","items":[{"n":0}],"id":"mine"}}',
      { seq: 6, op: 'buy', requestId: 'mine', message: expect.stringContaining('request.items[0].n') },
    ],
    [
      'too many tickets in total',
      '{"seq":6,"request":{"op":"buy","items":[{"n":60},{"n":60}],"id":"mine"}}',
      { seq: 6, op: 'buy', message: 'request.items: take at most 100 tickets in all' },
    ],
    [
      'a bad id',
      '{"seq":6,"request":{"op":"buy","items":[{"n":1}],"id":"a b"}}',
      { seq: 6, op: 'buy', message: expect.stringContaining('request.id') },
    ],
    ['an unknown field', '{"seq":7,"request":{"op":"status","now":true}}', { seq: 7, op: 'status' }],
    ['__proto__', '{"seq":8,"request":{"op":"status","__proto__":{"x":1}}}', { seq: 8, op: 'status' }],
    [
      'a line that is too long',
      `{"seq":9,"x":"${'x'.repeat(REQUEST_LINE_MAX_BYTES)}"}`,
      { seq: 0, op: 'unknown', message: `a line has at most ${REQUEST_LINE_MAX_BYTES} bytes` },
    ],
  ])('refuses %s with bad_request, and continues', async (_, line, expected) => {
    const service = createHealthyService();
    const client = await open(service);
    client.send(`${line}\n`);
    expect(await client.nextResponse()).toMatchObject({ ok: false, reason: 'bad_request', ...expected });
    expect(service.requests).toEqual([]);
    client.sendRequest(10, { op: 'status' });
    expect(await client.nextResponse()).toMatchObject({ seq: 10, ok: true });
  });

  it('is not disturbed by a client that disconnects with requests in flight', async () => {
    let finish: (response: Response) => void = () => {};
    const service = new FakeService((request) =>
      request.op === 'buy'
        ? new Promise<Response>((resolve) => {
            finish = resolve;
          })
        : { ok: true, op: 'help', text: '' },
    );
    const client = await open(service);
    client.sendRequest(1, { op: 'buy', items: [{ n: 1 }] });
    await service.waitForRequests(1);
    client.socket.destroy();
    await once(client.socket, 'close');
    finish(soldResponse(service.requests[0]!));
    const otherClient = await RawClient.open(endpoint!.address);
    otherClient.sendRequest(1, { op: 'help' });
    expect(await otherClient.nextResponse()).toMatchObject({ ok: true, op: 'help' });
  });

  it('handles the commands of a client that has closed its end, but no longer its `show` requests', async () => {
    const service = createHealthyService();
    const client = await open(service);
    const requests = [...Array(500).fill({ op: 'show' }), { op: 'buy', items: [{ n: 1 }] }, { op: 'stop' }];
    client.socket.end(requests.map((request, seq) => `${JSON.stringify({ seq, request })}\n`).join(''));
    await expect.poll(() => service.requests.slice(-2)).toMatchObject([{ op: 'buy' }, { op: 'stop' }]);
    // Windows has no half-closed pipes, and tells of the end a little later.
    if (process.platform !== 'win32') expect(service.requests.length).toBeLessThan(250);
  });

  it('stops reading from a client with a thousand requests in flight until some are answered', async () => {
    const requestCount = 6_000;
    const resolvers: (() => void)[] = [];
    let maxInFlight = 0;
    let isReleased = false;
    const service = new FakeService((request) => {
      if (isReleased) return soldResponse(request);
      maxInFlight += 1;
      return new Promise((resolve) => resolvers.push(() => resolve(soldResponse(request))));
    });
    const client = await open(service);
    for (let seq = 0; seq < requestCount; seq += 1) client.sendRequest(seq, { op: 'buy', items: [{ n: 1 }], id: `r${seq}` });
    await service.waitForRequests(1_024);
    // Another client is still served. Once it has its response, everything that the first client sent has arrived.
    const otherClient = await RawClient.open(endpoint!.address);
    otherClient.sendRequest(1, { op: 'nothing' });
    await otherClient.nextResponse();
    isReleased = true;
    for (const finish of resolvers) finish();
    const replies = await client.next(requestCount);
    expect(new Set(replies.map(({ seq }) => seq)).size).toBe(requestCount);
    // The bound is loose, because the endpoint still handles the requests that it had already buffered.
    expect(maxInFlight).toBeLessThan(requestCount / 2);
  });

  it('stops reading from a client whose requests in flight are as long as the longest line', async () => {
    let finish = () => {};
    const finished = new Promise<void>((resolve) => (finish = resolve));
    const service = new FakeService((request) => finished.then(() => soldResponse(request)));
    const client = await open(service);
    const request = { op: 'buy', items: [{ n: 1 }] };
    client.send(`${JSON.stringify({ seq: 1, request }).padEnd(REQUEST_LINE_MAX_BYTES)}\n`);
    await service.waitForRequests(1);
    client.sendRequest(2, request);
    // Once another client has its response, the second request has arrived.
    const otherClient = await RawClient.open(endpoint!.address);
    otherClient.sendRequest(1, { op: 'nothing' });
    await otherClient.nextResponse();
    expect(service.requests).toHaveLength(1);
    finish();
    expect(await client.next(2)).toMatchObject([{ seq: 1 }, { seq: 2 }]);
  });

  it('disconnects the client that has hung the longest once too much is unread, and no other', async () => {
    const service = new FakeService(() => ({ ok: true, op: 'help', text: 'x'.repeat(0.4 * UNREAD_LENGTH_MAX) }));
    const reader = await open(service);
    reader.sendRequest(1, { op: 'help' });
    await reader.next();
    const hung = await Promise.all([1, 2, 3].map(() => RawClient.open(endpoint!.address)));
    for (const client of hung) {
      client.socket.pause();
      client.sendRequest(1, { op: 'help' });
      await service.waitForRequests(service.requests.length + 1);
    }
    const fates = hung.map((client) =>
      Promise.race([client.next().then(() => 'answered'), once(client.socket.resume(), 'close').then(() => 'disconnected')]),
    );
    expect(await Promise.all(fates)).toEqual(['disconnected', 'answered', 'answered']);
    expect(reader.socket.destroyed).toBe(false);
  });
});

describe('long requests', () => {
  /** Returns a kiosk at which every request is long, and what has become of each. */
  function createLongService(work: (op: string) => Promise<string> | string) {
    const fates: string[] = [];
    const service = new FakeService(async ({ op }, _, caller) => {
      await caller!.waitForTurn();
      fates.push(caller!.hasLeft() ? 'dropped' : op);
      return { ok: true, op: 'help', text: caller!.hasLeft() ? '' : await work(op) };
    });
    return { service, fates };
  }

  it('run one of a kind at a time, and stop waiting as soon as their client leaves', async () => {
    let finish = (_: string) => {};
    const work = new Promise<string>((resolve) => (finish = resolve));
    const { service, fates } = createLongService((op) => (op === 'show' ? work : ''));
    const client = await open(service);
    for (const [seq, op] of ['show', 'show', 'shifts'].entries()) client.sendRequest(seq, { op });
    expect(await client.nextResponse()).toMatchObject({ seq: 2 });
    const leaver = await RawClient.open(endpoint!.address);
    leaver.sendRequest(1, { op: 'show' });
    await service.waitForRequests(4);
    leaver.socket.destroy();
    await expect.poll(() => fates).toEqual(['show', 'shifts', 'dropped']);
    finish('');
    expect(await client.next(2)).toMatchObject([{ seq: 0 }, { seq: 1 }]);
  });

  it('wait while their client does not read, and let those of others pass', async () => {
    const { service, fates } = createLongService(() => 'x'.repeat(4_000_000));
    const client = await open(service);
    client.socket.pause();
    client.send(`${JSON.stringify({ seq: 1, request: { op: 'show' } })}\n`.repeat(3));
    await service.waitForRequests(3);
    const otherClient = await RawClient.open(endpoint!.address);
    otherClient.sendRequest(1, { op: 'show' });
    await otherClient.next();
    expect(fates).toHaveLength(2);
    client.socket.resume();
    await client.next(3);
  });
});

describe('closing', () => {
  it('answers open requests before it closes', async () => {
    const resolvers: (() => void)[] = [];
    const service = new FakeService((request) => new Promise((resolve) => resolvers.push(() => resolve(soldResponse(request)))));
    const client = await open(service);
    client.sendRequest(1, { op: 'buy', items: [{ n: 1 }], id: 'a' });
    await service.waitForRequests(1);
    const closed = endpoint!.close();
    resolvers[0]!();
    expect(await client.nextResponse()).toMatchObject({ seq: 1, ok: true, requestId: 'a' });
    await once(client.socket, 'close');
    await closed;
    await expect(RawClient.open(endpoint!.address)).rejects.toMatchObject({ code: 'ENOENT' });
  });

  it('does not wait for a client that never reads its answers', async () => {
    const service = new FakeService(() => ({ ok: true, op: 'help', text: 'x'.repeat(4_000_000) }));
    const client = await open(service);
    client.socket.pause();
    client.sendRequest(1, { op: 'help' });
    await service.waitForRequests(1);
    await endpoint!.close();
    expect(service.requests).toHaveLength(1);
  });
});

describe.skipIf(process.platform === 'win32')('a data folder with a long path', () => {
  let deepFolder: string;

  beforeEach(async () => {
    vi.stubEnv('TMPDIR', tempPath());
    deepFolder = path.join(data, 'x'.repeat(60), 'y'.repeat(60));
    await mkdir(deepFolder, { recursive: true });
  });

  it('has its socket in another, private folder, and notes where', async () => {
    endpoint = await startEndpoint(deepFolder, createHealthyService());
    const parent = path.dirname(endpoint.address);
    expect(Buffer.byteLength(endpoint.address)).toBeLessThanOrEqual(100);
    expectMode(await stat(parent), 0o700);
    expectMode(await stat(endpoint.address), 0o600);
    expect(await readFile(path.join(deepFolder, 'endpoint'), 'utf8')).toBe(`${endpoint.address}\n`);
    expect(await findEndpoint(deepFolder)).toBe(endpoint.address);
    const client = await RawClient.open(endpoint.address);
    client.sendRequest(1, { op: 'status' });
    expect(await client.nextResponse()).toMatchObject({ ok: true });
    expect(await prepareEndpoint(path.join(data, 'z'.repeat(60), 'y'.repeat(60))).catch((error: Error) => error.message)).toContain(
      'ENOENT',
    );
  });

  it('refuses a folder that others can use', async () => {
    const sharedFolder = tempPath(`quorum-kiosk-${process.getuid!()}`);
    await mkdir(sharedFolder);
    await chmod(sharedFolder, 0o777);
    await expect(startEndpoint(deepFolder, createHealthyService())).rejects.toThrow(
      /is open to others or belongs to another user: remove it, or use a data folder with a shorter path/,
    );
    await rm(sharedFolder, { recursive: true });
    await mkdir(tempPath('theirs'), { mode: 0o700 });
    await symlink(tempPath('theirs'), sharedFolder);
    await expect(startEndpoint(deepFolder, createHealthyService())).rejects.toThrow(/is open to others/);
  });

  it('is refused with a message if no path is short enough, and not found if no kiosk has run there', async () => {
    vi.stubEnv('TMPDIR', tempPath('z'.repeat(80)));
    await expect(startEndpoint(deepFolder, createHealthyService())).rejects.toThrow(
      /both too long for a local socket \(100 bytes\): use a data folder with a shorter path/,
    );
    await expect(findEndpoint(deepFolder)).rejects.toMatchObject({ code: 'ENOENT' });
  });
});
