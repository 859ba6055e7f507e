import { once } from 'node:events';
import net from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { IS_WINDOWS } from '../../../shared/testing/platform';
import { skipAllBecause } from '../../../shared/testing/skip';
import { Budget } from '../../lib/budget';
import { CupsSpooler } from './cups';
import { sendRequest } from './ipp';

skipAllBecause(IS_WINDOWS ? 'Windows has no CUPS' : null);

let server: net.Server;
let sockets: net.Socket[];
beforeEach(async () => {
  sockets = [];
  server = net.createServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => undefined);
  });
  server.listen(tempPath('s'));
  await once(server, 'listening');
  vi.stubEnv('CUPS_SERVER', tempPath('s'));
});
afterEach(() => {
  for (const socket of sockets) socket.destroy();
  server.close();
});

const query = () => sendRequest('CUPS-Get-Printers', '/', { 'requested-attributes': ['printer-name'] });

it('each request has its own connection and is sent as a whole, so that a stopped kiosk leaves no half request', async () => {
  const chunks: string[] = [];
  server.on('connection', (socket) => {
    socket.once('data', (chunk) => {
      chunks.push(chunk.toString('latin1'));
      socket.end('HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n');
    });
  });
  for (let attempt = 0; attempt < 3; attempt += 1) await expect(query()).rejects.toThrow('HTTP 503');
  expect(chunks).toHaveLength(3);
  for (const chunk of chunks) {
    const [head = '', body = ''] = chunk.split('\r\n\r\n');
    expect(head).toMatch(/^Connection: close$/m);
    expect(body).toHaveLength(Number(/^Content-Length: (\d+)$/m.exec(head)![1]));
  }
});

it('refuses a response whose length field points backwards', async () => {
  // A text attribute named "a" has the length -6, which would lead a parser back to the start of the attribute.
  const body = Buffer.from('02000000000000010141000161fffa03', 'hex');
  const head = Buffer.from(`HTTP/1.1 200 OK\r\nContent-Length: ${body.length}\r\n\r\n`);
  server.on('connection', (socket) => socket.once('data', () => socket.end(Buffer.concat([head, body]))));
  await expect(query()).rejects.toThrow('EBADMSG');
});

it('refuses a huge response, and leaves a spooler alone for a while after a response that was slow to parse', async () => {
  const respond = (body: Buffer) => {
    const head = Buffer.from(`HTTP/1.1 200 OK\r\nContent-Length: ${body.length}\r\n\r\n`);
    server.once('connection', (socket) => socket.once('data', () => socket.end(Buffer.concat([head, body]))));
  };
  respond(Buffer.alloc(1_000_001));
  await expect(query()).rejects.toThrow('EMSGSIZE');
  const spend = vi.spyOn(Budget.prototype, 'spend');
  respond(Buffer.alloc(1));
  await expect(query()).rejects.toThrow('EBADMSG');
  expect(spend).toHaveBeenCalledOnce();
  vi.spyOn(Budget.prototype, 'balance').mockReturnValue(-1);
  await expect(query()).rejects.toMatchObject({ message: 'EBUSY', sent: false });
});

it('times out if the spooler switches protocols, which ends the request without a response or an error', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const connected = once(server, 'connection');
  const printers = new CupsSpooler().printers();
  const [socket] = (await connected) as [net.Socket];
  socket.resume().write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: TLS/1.2\r\n\r\n');
  await once(socket, 'close');
  vi.advanceTimersByTime(5_000);
  expect(await printers).toBeNull();
});

/** A chunk that is too large for a socket's buffer. Writing it can finish only after the kiosk has started reading the response. */
const LARGE_CHUNK = 'X'.repeat(450_000);

describe.each(['says nothing', 'answers too slowly'])('a spooler that %s runs into the timeout', (fault) => {
  const spooler = new CupsSpooler();
  const page = { name: 'job', printer: 'front', size: { widthMm: 72, heightMm: 90 }, document: Buffer.from('%PDF') } as const;

  it.each([
    ['for its printers', 5_000, null, () => spooler.printers()],
    ['for a job', 5_000, null, () => spooler.find('front', ['job'])],
    ['to cancel a job', 5_000, undefined, () => spooler.cancel('front', 'job')],
    ['to print a page, which it may have got', 10_000, { kind: 'unknown' }, () => spooler.submit(page)],
  ] as const)('when asked %s', async (_, limitMs, result, query) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const connected = once(server, 'connection');
    const response = query();
    const [socket] = (await connected) as [net.Socket];
    await once(socket, 'data');
    const trickle = async (text: string) => {
      if (fault !== 'says nothing') await new Promise((resolve) => socket.write(text, resolve));
    };
    await trickle(`HTTP/1.1 200 OK\r\nContent-Length: 10000000\r\n\r\n${LARGE_CHUNK}`);
    vi.advanceTimersByTime(limitMs - 1);
    await trickle(LARGE_CHUNK);
    expect(await Promise.race([response, setImmediate('waits')])).toBe('waits');
    vi.advanceTimersByTime(1);
    expect(await response).toEqual(result);
  });
});
