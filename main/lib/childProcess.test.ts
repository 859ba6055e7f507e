import { once } from 'node:events';
import net from 'node:net';
import { expect, it, vi } from 'vitest';
import { runCommand } from './childProcess';
import { TimeoutError } from './timeout';

const LIMIT_MS = 60_000;
const runScript = (script: string) => runCommand(process.execPath, ['-e', script], LIMIT_MS);

it('returns the output of a program, which does not wait for input', async () => {
  expect(await runScript("process.stdin.resume().on('end', () => console.log('done'))")).toBe('done\n');
});

it('fails if the program fails or is missing', async () => {
  await expect(runScript('process.exit(3)')).rejects.toMatchObject({ code: 3 });
  await expect(runCommand('no-such-program', [], LIMIT_MS)).rejects.toMatchObject({ code: 'ENOENT' });
});

it('kills a program at the limit, even if it ignores SIGTERM', async () => {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as net.AddressInfo;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const result = runScript(`process.on('SIGTERM', () => {}); require('net').connect(${port}, '127.0.0.1')`);
  const [socket] = (await once(server, 'connection')) as [net.Socket];
  socket.on('error', () => undefined);
  vi.advanceTimersByTime(LIMIT_MS);
  await expect(result).rejects.toThrow(TimeoutError);
  // The server closes only when the program's connection has ended.
  await once(server.close(), 'close');
});
