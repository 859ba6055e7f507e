// @slow: it starts programs.

import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { programCommand, TestProcess } from '../../../e2e/harness/process';
import { HELP_TEXT } from '../../../shared/api/commandLine';
import { type Request, requestSchema } from '../../../shared/api/requests';
import type { Response, ShowResponse } from '../../../shared/api/responses';
import type { ShowRequest } from '../../../shared/commands/site/show';
import { DEPTH } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { skipBecause } from '../../../shared/testing/skip';
import { slowIt } from '../../../shared/testing/slow';
import { type CliRun, cli } from '../../app/cli/testing/run';
import { prepareEndpoint } from './address';
import { startEndpoint } from './endpoint';
import { type EndpointRequest, LineReader } from './protocol';
import { createHealthyService, FakeService, STATUS, showResponse, soldResponse } from './testing/service';

let data: string;
const clients: TestProcess[] = [];
const closers: (() => Promise<unknown>)[] = [];

beforeEach(async () => {
  data = tempPath('k1');
  await mkdir(data);
});
afterEach(async () => {
  for (const client of clients.splice(0)) await client.end();
  for (const close of closers.splice(0)) await close();
});

async function serve<S extends FakeService>(service: S): Promise<S> {
  closers.push((await startEndpoint(data, service)).close);
  return service;
}

/** Starts the client as a process of its own. Without a command, it reads commands from its input. */
function startClient(...args: string[]): TestProcess {
  const client = new TestProcess([...programCommand('client'), '1', '--data', data, ...args], { input: null });
  clients.push(client);
  return client;
}

/** Runs a single command in this process, which is much faster. */
function run(...args: string[]): Promise<CliRun> {
  return cli('client', '1', '--data', data, ...args);
}

function parseResponses({ stdout }: Pick<CliRun, 'stdout'>): (Response & { readonly line: number })[] {
  return stdout.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
}

async function startRawServer(onRequest: (message: EndpointRequest, socket: net.Socket) => void): Promise<() => Promise<void>> {
  const sockets = new Set<net.Socket>();
  const server = net.createServer((socket) => {
    sockets.add(socket);
    const lines = new LineReader(1e6, { onLine: (line) => onRequest(JSON.parse(line) as EndpointRequest, socket), onTooLong: () => {} });
    socket.on('data', (chunk: Buffer) => lines.add(chunk));
    socket.on('error', () => {});
  });
  server.listen(await prepareEndpoint(data));
  await once(server, 'listening');
  const close = async () => {
    for (const socket of sockets) socket.destroy();
    if (!server.listening) return;
    server.close();
    await once(server, 'close');
  };
  closers.push(close);
  return close;
}

it('reads each time in the zone that the site has by then', async () => {
  const service: FakeService = await serve(
    new FakeService((request) => {
      if (request.op === 'site') service.format = { ...service.format, timeZone: 'Asia/Tokyo' };
      return request.op === 'status' ? STATUS : { ok: false, op: request.op, reason: 'not_allowed', message: 'no' };
    }),
  );
  const client = startClient();
  const change = 'EVENT CHANGE a --starts 2027-02-06T19:00';
  client.write(`${change}\nsite --time-zone Asia/Tokyo\n${change}\n`);
  await client.finish();
  expect(service.requests.filter(({ op }) => op === 'event')).toMatchObject([
    { action: { starts: '2027-02-06T19:00:00+00:00' } },
    { action: { starts: '2027-02-06T19:00:00+09:00' } },
  ]);
});

describe('a single command', () => {
  it('prints `show` in the documented format', async () => {
    await serve(createHealthyService(2));
    expect(await startClient('show').finish()).toEqual({
      status: 0,
      stderr: '',
      stdout: [
        'Match: 99999 of 100000 left | members 1 2 3, leader 2',
        'slot  ballot  kiosk  entry',
        '1     1.0.2          site opened by kiosks 1 2 3',
        '2     1.0.2   1      buy 1 -> ticket 1 (sale 2-1)',
        '',
      ].join('\n'),
    });
  });

  it('sends the command as typed, and adds an id if there is none', async () => {
    const service = await serve(createHealthyService());
    expect((await run('buy', '1', 'match/adult', '--timeout', '250')).stdout).toBe('sold ticket 1 for Match, $12.00 (sale 2-1); 99 left\n');
    await run('buy', '2 + 1 gala', '--id', 'mine', '--clerk', 'ann');
    expect(service.requests).toEqual([
      { op: 'buy', items: [{ n: 1, event: 'match', category: 'adult' }], timeoutMs: 250, id: expect.stringMatching(/^c-[0-9a-f]{12}:1$/) },
      { op: 'buy', items: [{ n: 2 }, { n: 1, event: 'gala' }], id: 'mine', clerk: 'ann' },
    ]);
    for (const request of service.requests) expect(requestSchema.safeParse(request).success).toBe(true);
  });

  it("has amounts in the kiosk's currency, which it asks for if it needs it", async () => {
    const service = await serve(createHealthyService());
    service.format.currency = 'KWD';
    expect((await run('buy', '1', '--given', '12.500', '--id', 'mine')).stdout).toContain('KWD\u00a01.200 ');
    expect(service.requests).toEqual([
      { op: 'status' },
      { op: 'buy', items: [{ n: 1 }], payment: { kind: 'cash', given: 12_500 }, id: 'mine' },
    ]);
    service.format.currency = 'JPY';
    expect(await run('buy', '1', '--given', '12.50')).toMatchObject({
      status: 2,
      stdout: expect.stringContaining('for example 1250, not'),
    });
  });

  it('is one line as JSON, beginning with ok, line and op', async () => {
    await serve(createHealthyService());
    const { stdout } = await run('--json', 'buy', '1', '--id', 'mine');
    expect(stdout).toMatch(/^\{"ok":true,"line":1,"op":"buy","requestId":"mine",[^\n]*\}\n$/);
    expect((await run('status', '--json')).stdout).toMatch(/^\{"ok":true,"line":1,"op":"status","kiosk":1,/);
    expect(parseResponses(await run('--json', 'help'))).toEqual([{ ok: true, line: 1, op: 'help', text: HELP_TEXT }]);
    expect((await run('--json', 'exit')).stdout).toBe('{"ok":true,"line":1,"op":"exit"}\n');
  });

  it.each<[number, string, Response]>([
    [0, 'show', { ...showResponse({ op: 'show' }, 2), confirmed: false, ageSeconds: 3 }],
    [0, 'stop', { ok: true, op: 'stop' }],
    [1, 'buy 1', { ok: false, op: 'buy', requestId: 'a', reason: 'sold_out', message: 'Match is sold out', remaining: 0 }],
    [1, 'buy 1', { ok: false, op: 'buy', requestId: 'a', reason: 'no_majority', message: 'nothing was sold' }],
    [2, 'buy 1 nowhere', { ok: false, op: 'buy', requestId: 'a', reason: 'bad_request', message: 'there is no event "nowhere"' }],
    [4, 'buy 1', { ok: false, op: 'buy', requestId: 'a', reason: 'timeout', message: 'not known yet' }],
  ])('ends with status %i after %s', async (status, command, response) => {
    await serve(new FakeService(() => response));
    const result = await run('--json', ...command.split(' '));
    expect(result.status).toBe(status);
    expect(parseResponses(result)).toEqual([{ ...response, line: 1 }]);
  });

  it('adds to a refusal that an earlier attempt may have succeeded, but only if its id was typed', async () => {
    await serve(new FakeService(({ op }) => ({ ok: false, op, reason: 'no_majority', message: 'nothing was sold' })));
    const typed = await run('buy', '2', '--id', 'x');
    expect(typed).toMatchObject({ status: 1, stdout: expect.stringMatching(/^nothing was sold\nan earlier attempt with --id x may have/) });
    expect(parseResponses(await run('--json', 'buy', '2', '--id', 'x'))).toMatchObject([{ reason: 'no_majority', mayBeRepeat: true }]);
    expect((await run('buy', '2')).stdout).toBe('nothing was sold\n');
  });

  it('says its id if Ctrl-C interrupts it', async (context) => {
    if (process.platform === 'win32') skipBecause(context, 'Windows has no signals');
    const received: Request[] = [];
    await startRawServer(({ request }) => received.push(request));
    const client = startClient('buy', '1', '--id', 'mine', '--timeout', '600000');
    await expect.poll(() => received).toHaveLength(1);
    expect(await client.end('SIGINT')).toBe(4);
    expect(client.stdout).toMatch(/outcome unknown.*--id mine/s);
  });

  it('is refused with a message if it is invalid, and not sent', async () => {
    const service = await serve(createHealthyService());
    const zeroTickets = await run('--json', 'buy', '0', '--id', 'mine');
    expect(zeroTickets.status).toBe(2);
    const message = 'the number of tickets is a whole number from 1 to 100, not "0"';
    expect(parseResponses(zeroTickets)).toEqual([{ ok: false, line: 1, op: 'buy', requestId: 'mine', reason: 'bad_request', message }]);
    expect(parseResponses(await run('--json', 'change', 'add'))[0]).toMatchObject({
      requestId: expect.stringMatching(/^c-[0-9a-f]{12}:1$/),
    });
    expect(parseResponses(await run('--json', 'sho'))[0]).toEqual({
      ok: false,
      line: 1,
      op: 'sho',
      reason: 'bad_request',
      message: 'there is no command "sho"; did you mean show?',
    });
    expect(await run('buy', 'two')).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(/^the number of tickets .* not "two"\n$/),
    });
    expect(service.requests).toEqual([]);
  });

  it('reports progress, as text only if a step lasts, and on another stream than the responses', async () => {
    let hasReadProgress = () => {};
    await serve(
      new FakeService(async (request, onProgress) => {
        for (const [progress, percent] of [
          ['catching_up', 80],
          ['voting', 50],
          ['contacting', 0],
        ] as const)
          onProgress({ ok: true, op: 'add_kiosk', requestId: 'c', kiosk: 4, progress, percent, awaited: [4] });
        if ('id' in request && request.id === 'slow') await new Promise<void>((resolve) => (hasReadProgress = resolve));
        return { ok: true, op: 'add_kiosk', requestId: 'c', change: 'add', kiosk: 4, members: [1, 2, 3, 4], inForce: 21 };
      }),
    );
    const client = startClient('add_kiosk', '4', '--id', 'slow');
    await client.waitForLine(/^no answer/);
    hasReadProgress();
    expect(await client.finish()).toMatchObject({
      stderr: 'no answer from kiosk 4 yet; if it is not running, start it: npm run kiosk -- 4\n',
      stdout: 'kiosk 4 is now a member; members 1 2 3 4\n',
    });
    const jsonRun = await run('--json', 'add_kiosk', '4', '--id', 'c');
    expect(parseResponses(jsonRun)).toMatchObject([
      { ok: true, line: 1, op: 'add_kiosk', progress: 'catching_up', percent: 80 },
      { progress: 'voting', percent: 50 },
      { progress: 'contacting', percent: 0 },
      { ok: true, line: 1, op: 'add_kiosk', members: [1, 2, 3, 4], inForce: 21 },
    ]);
    expect(jsonRun.stderr).toBe('');
  });
});

describe('wrong arguments', () => {
  it.each([
    [[], /^give the kiosk's number; see npm run client -- --help\n$/],
    [['0'], /a kiosk id is a whole number from 1 to 255, not "0"/],
    [['one', 'status'], /give the kiosk's number/],
    [['--json'], /give the kiosk's number/],
    [['--site'], /option '--site <file>' argument missing/],
    [['--data=', '1'], /the name of a file or folder is empty/],
    [['1', '--data', '--json'], /the name of a file or folder is missing before --json/],
    [['--slow', '1'], /unknown option '--slow'/],
    [['1', '--slow', 'status'], /unknown option '--slow'/],
    [['1', ' '], /the command is empty/],
  ])('%j: status 2, and nothing on standard output', async (args, pattern) => {
    vi.stubEnv('QUORUM_HOME', tempPath());
    const { status, stdout, stderr } = await cli('client', ...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(pattern);
  });

  it('--help explains the usage', async () => {
    expect(await cli('client', '--help')).toMatchObject({ status: 0, stdout: '', stderr: expect.stringContaining(HELP_TEXT) });
  });
});

describe('no kiosk', () => {
  it('is unreachable: the client says how to start it, and ends with status 3', async () => {
    const result = await startClient('--json', 'buy', '1', '--id', 'mine').finish();
    expect(result.status).toBe(3);
    expect(parseResponses(result)).toEqual([
      {
        ok: false,
        line: 1,
        op: 'buy',
        requestId: 'mine',
        reason: 'unreachable',
        message: `no kiosk is running in ${data}; start it with: npm run kiosk -- 1 --data ${data}`,
      },
    ]);
    // A killed process leaves its socket file behind.
    await writeFile(path.join(data, 'client.sock'), '');
    expect(await run('status')).toMatchObject({
      status: 3,
      stdout: expect.stringContaining('no kiosk is running'),
    });
    expect(await run('help')).toMatchObject({ status: 0, stdout: `${HELP_TEXT}\n` });
  });

  it("is found by the site file and the site's data folder", async () => {
    const site = JSON.parse(await readFile(path.resolve('docs/examples/ucsb-soccer/site.json'), 'utf8'));
    const file = tempPath('site.json');
    await writeFile(file, JSON.stringify(site));
    const home = tempPath('home');
    vi.stubEnv('QUORUM_HOME', home).stubEnv('INIT_CWD', tempPath());
    const runInHome = (...args: string[]) => cli('client', '--json', ...args);
    const readErrorMessage = async (...args: string[]) => {
      const result = await runInHome(...args);
      expect(result.status).toBe(3);
      const [response] = parseResponses(result);
      return response !== undefined && !response.ok ? response.message : '';
    };
    expect(await readErrorMessage('--site', 'site.json', '1', 'status')).toBe(
      `no kiosk is running in ${path.join(home, site.site, 'kiosk-1')}; start it with: npm run kiosk -- 1 --site ${file}`,
    );
    expect(await readErrorMessage('--site=site.json', '77', 'status')).toMatch(
      /^kiosk 77 is not in the site file .*; it names kiosks 1, 2, 3/,
    );
    expect(await readErrorMessage('1', 'status')).toMatch(/^there is no site file .*home[\\/]demo[\\/]site\.json; .*npm start/);
    await writeFile(file, '{');
    expect(await readErrorMessage('--site', 'site.json', '1', 'status')).toMatch(/site\.json is invalid: not valid JSON/);
    data = path.join(home, site.site, 'kiosk-1');
    await mkdir(data, { recursive: true });
    await serve(createHealthyService());
    await writeFile(file, JSON.stringify(site));
    expect(await runInHome('--site', 'site.json', '1', 'status')).toMatchObject({ status: 0 });
  });
});

describe('a prompt', () => {
  it('prints answers as they come, with their line numbers, and waits for all at the end of input', async () => {
    const resolvers = new Map<string, (response: Response) => void>();
    const service = await serve(
      new FakeService((request) => (request.op === 'buy' ? new Promise((resolve) => resolvers.set(request.id!, resolve)) : STATUS)),
    );
    const client = startClient('--json');
    for (const line of ['buy 1 --id a', '', '  ', 'buy 1 --id b', 'status', 'buy 0']) client.type(line);
    await expect.poll(() => client.lines).toHaveLength(2);
    const earlyLines = client.lines;
    expect(earlyLines.map((line) => (JSON.parse(line) as { line: number }).line).sort()).toEqual([5, 6]);
    await service.waitForRequests(3);
    const result = client.finish();
    resolvers.get('b')!(soldResponse({ op: 'buy', items: [{ n: 1 }], id: 'b' }, 2));
    await expect.poll(() => client.lines).toHaveLength(3);
    resolvers.get('a')!(soldResponse({ op: 'buy', items: [{ n: 1 }], id: 'a' }, 1));
    expect(parseResponses(await result).map(({ line, op, ok }) => [line, op, ok])).toEqual([
      ...earlyLines.map((line) => JSON.parse(line) as { line: number; op: string; ok: boolean }).map(({ line, op, ok }) => [line, op, ok]),
      [4, 'buy', true],
      [1, 'buy', true],
    ]);
    expect((await result).status).toBe(2);
    expect((await result).stderr).toBe('');
  });

  it('sends lines in order, numbers the ids that it makes, and ends with the highest status', async () => {
    const service = await serve(
      new FakeService((request) =>
        request.op === 'buy' && request.items[0]!.n === 2
          ? { ok: false, op: 'buy', requestId: request.id!, reason: 'timeout', message: 'not known yet' }
          : soldResponse(request),
      ),
    );
    const client = startClient();
    for (const n of [1, 2, 1]) client.type(`buy ${n}`);
    const result = await client.finish();
    expect(result.status).toBe(4);
    const ids = service.requests.map((request) => ('id' in request ? request.id! : ''));
    expect(ids.map((id) => id.split(':')[1])).toEqual(['1', '2', '3']);
    expect(new Set(ids.map((id) => id.split(':')[0])).size, 'no id can be guessed from the one before').toBe(3);
    expect(result.stdout.split('\n').map((line) => line.slice(0, 4))).toEqual(['sold', 'not ', 'the ', 'sold', '']);
    expect(result.stdout).toContain(`the id of this request is ${ids[1]}`);
  });

  it('runs piped commands in order, so that `show` includes the sale before it', async () => {
    let applied = 1;
    await serve(
      new FakeService(async (request) => {
        if (request.op === 'show') return showResponse(request, applied);
        // A sale takes longer than a read.
        await new Promise(setImmediate);
        applied += 1;
        return soldResponse(request);
      }),
    );
    const client = startClient();
    client.type('buy 1\nshow');
    expect((await client.finish()).stdout).toMatch(/^sold ticket 1 .*\nMatch: 99999 of 100000 left/);
  });

  it.each([['exit'], ['stop'], ['exit', '--json']])(
    'ends at %s, although its input stays open and a watch runs %s',
    async (line, ...args) => {
      const service = await serve(createHealthyService());
      const client = startClient(...args);
      client.type(`status --watch\nbuy 1\n${line}\nbuy 2`);
      expect(await client.ended).toBe(0);
      expect(service.requests.map(({ op }) => op).filter((op) => op !== 'status')).toEqual(['buy', line]);
    },
  );

  slowIt('takes more lines than the kiosk handles at once', async () => {
    const count = DEPTH === 'nightly' ? 3_000 : 1_200;
    const service = await serve(createHealthyService());
    const client = startClient('--json');
    // On a busy machine, the last line waits for its turn longer than a client does by default.
    for (let n = 1; n <= count; n += 1) client.type(`buy 1 --id r${n} --timeout 100000`);
    const result = await client.finish();
    expect(result.status).toBe(0);
    expect(
      parseResponses(result)
        .map(({ line }) => line)
        .sort((a, b) => a - b),
    ).toEqual(Array.from({ length: count }, (_, index) => index + 1));
    expect(service.requests).toHaveLength(count);
  });
});

describe('show as text', () => {
  function createGrowingLogService(applied: number, growthPerRequest = 0): FakeService {
    let currentApplied = applied;
    return new FakeService((request) => {
      const response = showResponse(request as ShowRequest, currentApplied);
      currentApplied += growthPerRequest;
      return response;
    });
  }

  const parseSlots = ({ stdout }: Pick<CliRun, 'stdout'>) =>
    stdout
      .trim()
      .split('\n')
      .slice(2)
      .map((line) => Number(line.split(' ')[0]));
  const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);

  it.each<[string, number[]]>([
    ['show', range(1, 2_500)],
    ['show --last 1', [2_500]],
    ['show --last 1700', range(801, 2_500)],
    ['show --last 9999', range(1, 2_500)],
    ['show --from 2400', range(2_400, 2_500)],
    ['show --from 100 --last 1500', range(100, 1_599)],
    ['show --from 2501', []],
    ['show match --last 5', range(2_496, 2_500)],
  ])('%s, reads pages of at most 250 entries, up to the slot of its first line', async (command, expected) => {
    const service = await serve(createGrowingLogService(2_500, 10));
    const result = await run(...command.split(' '));
    expect(result.status).toBe(0);
    expect(result.stdout).toMatch(/^Match: 97501 of 100000 left \| members 1 2 3, leader 2\n/);
    expect(parseSlots(result)).toEqual(expected);
    for (const request of service.requests)
      expect(request).toMatchObject({ op: 'show', last: expect.toSatisfy((last: number) => last >= 1 && last <= 250) });
  });

  it('of one event stays within the requested slots, however few are about it', async () => {
    // Every tenth slot is about the event. This fake kiosk pages by entries, so it returns some beyond the requested slots.
    await serve(
      new FakeService((request) => {
        const { from = 1, last = 1_000 } = request as ShowRequest;
        const fullResponse = showResponse({ op: 'show' }, 2_500);
        const log = fullResponse.log.filter(({ slot }) => slot % 10 === 0 && slot >= from);
        const next = log[last];
        return { ...fullResponse, log: log.slice(0, last), ...(next === undefined ? {} : { nextSlot: next.slot }) };
      }),
    );
    expect(parseSlots(await run('show', 'match', '--from', '95', '--last', '26'))).toEqual([100, 110, 120]);
    expect(parseSlots(await run('show', 'match', '--last', '21'))).toEqual([2_480, 2_490, 2_500]);
    expect(parseSlots(await run('show', 'match'))).toHaveLength(250);
  });

  it.each<[string, number[], number | undefined]>([
    ['show', range(2_501, 12_500), undefined],
    ['show --last 700', range(11_801, 12_500), undefined],
    ['show match --from 3 --last 4', range(3, 6), 7],
    ['show --from 100 --last 600', range(100, 699), 700],
    ['show --from 12000', range(12_000, 12_500), undefined],
    ['show --from 12501', [], undefined],
  ])('as JSON, %s is one answer for the state at its first page, and is read by page too', async (command, expected, nextSlot) => {
    const service = await serve(createGrowingLogService(12_500, 10));
    const response = parseResponses(await run('--json', ...command.split(' ')))[0] as unknown as ShowResponse & { line: number };
    expect(response).toMatchObject({ line: 1, confirmed: true, state: { applied: 12_500 }, firstSlot: 1 });
    expect(response.log.map(({ slot }) => slot)).toEqual(expected);
    expect(response.nextSlot).toBe(nextSlot);
    // Only the first page is confirmed by a majority.
    const [first, ...others] = service.requests as ShowRequest[];
    expect(first).not.toHaveProperty('confirm');
    for (const other of others) expect(other).toMatchObject({ confirm: false, last: expect.toSatisfy((last: number) => last <= 250) });
  });

  it('is not interrupted by other answers', async () => {
    const service = await serve(
      new FakeService((request) => (request.op === 'show' ? showResponse(request, 5_000) : soldResponse(request))),
    );
    const client = startClient();
    client.type('show');
    for (let n = 0; n < 20; n += 1) client.type('buy 1');
    const { stdout } = await client.finish();
    expect(service.requests.length).toBe(40);
    const lines = stdout.trim().split('\n');
    const first = lines.findIndex((line) => line.startsWith('Match: '));
    expect(lines.slice(first + 2, first + 5_002).map((line) => Number(line.split(' ')[0]))).toEqual(range(1, 5_000));
    expect(lines).toHaveLength(5_022);
  });

  it('reports if the kiosk ends in the middle', async () => {
    await startRawServer(({ seq, request }, socket) => {
      if (request.op === 'show' && (request.from ?? 1) > 1) socket.destroy();
      else socket.write(`${JSON.stringify({ seq, answer: showResponse(request as ShowRequest, 2_500) })}\n`);
    });
    const result = await run('show');
    expect(result.status).toBe(3);
    expect(result.stdout.trim().split('\n')).toHaveLength(253);
    expect(result.stdout).toMatch(/\nthe kiosk ended before it answered\n$/);
  });
});

describe('a kiosk that dies', () => {
  it('leaves buys and changes with an unknown outcome, reads unreachable, and exit done', async () => {
    const receivedRequests: Request[] = [];
    await startRawServer(({ request }, socket) => {
      receivedRequests.push(request);
      if (request.op === 'exit') socket.destroy();
    });
    const client = startClient('--json');
    for (const line of ['buy 1', 'change remove 2 --id c', 'status', 'show', 'exit']) client.type(line);
    const result = await client.finish();
    expect(receivedRequests).toHaveLength(5);
    const [buy, change, status, show, exit] = parseResponses(result).sort((a, b) => a.line - b.line);
    const id = buy !== undefined && 'requestId' in buy ? buy.requestId : undefined;
    expect(id).toMatch(/^c-[0-9a-f]{12}:1$/);
    expect(buy).toEqual({
      ok: false,
      line: 1,
      op: 'buy',
      requestId: id,
      reason: 'timeout',
      message: `the kiosk ended before it answered: outcome unknown, the request may still complete; repeat it, at any kiosk that has a majority, with --id ${id}`,
    });
    expect(change).toMatchObject({
      ok: false,
      op: 'change',
      requestId: 'c',
      reason: 'timeout',
      message: expect.stringContaining('--id c'),
    });
    expect(status).toMatchObject({ ok: false, reason: 'unreachable' });
    expect(show).toMatchObject({ ok: false, reason: 'unreachable' });
    expect(exit).toEqual({ ok: true, line: 5, op: 'exit' });
    expect(result.status).toBe(4);
  });

  it('is found again by the same prompt when it has restarted', async () => {
    const stopServer = await startRawServer((_, socket) => socket.destroy());
    const client = startClient('--json');
    client.type('buy 1 --id a');
    await expect.poll(() => client.lines).toHaveLength(1);
    await stopServer();
    client.type('buy 1 --id a');
    await expect.poll(() => client.lines).toHaveLength(2);
    await serve(createHealthyService());
    client.type('buy 1 --id a');
    expect(parseResponses(await client.finish()).map((response) => (response.ok ? 'sold' : response.reason))).toEqual([
      'timeout',
      'unreachable',
      'sold',
    ]);
  });

  it('is asked for its currency again when it is back', async () => {
    const client = startClient('--json');
    client.type('buy 1 --given 5000');
    await expect.poll(() => client.lines).toHaveLength(1);
    const service = await serve(createHealthyService());
    service.format.currency = 'JPY';
    client.type('buy 1 --given 5000');
    await client.finish();
    expect(service.requests.at(-1)).toMatchObject({ payment: { given: 5_000 } });
  });

  it('counts as ended if it sends nonsense', async () => {
    await startRawServer((_, socket) => socket.write('HTTP/1.1 400 Bad Request\n'));
    expect(parseResponses(await run('--json', 'buy', '1'))[0]).toMatchObject({ ok: false, reason: 'timeout' });
    expect(parseResponses(await run('--json', 'status'))[0]).toMatchObject({ ok: false, reason: 'unreachable' });
  });
});
