import { realpath } from 'node:fs/promises';
import { connect } from 'node:net';
import path from 'node:path';
import { build } from 'vite';
import { afterEach, expect, test } from 'vitest';
import { ROOT, TestProcess } from '../../e2e/harness/process';
import { findFreePorts } from '../../scripts/ports.mjs';
import { tempPath } from '../../shared/testing/folder';
import { SNAPSHOT_INTERVAL_SLOTS } from '../paxos/example/counter';
import { member } from '../paxos/fixtures';
import { type Patch, patch, readPatched } from '../simulator/red/patch';

const POLL = { interval: 2 };
const processes: TestProcess[] = [];
let ports: number[];

const kill = (nodes: readonly TestProcess[]) => Promise.all(nodes.map((node) => node.end('SIGKILL')));
const listAnswers = ({ lines }: TestProcess) => lines.filter((line) => !line.startsWith('* '));
const countAnswers = (start: string) => processes.flatMap(listAnswers).filter((line) => line.startsWith(start)).length;

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') for (const node of processes) console.log(node.describe(), node.lines.slice(-5));
  await kill(processes.splice(0));
});

async function prepare(...patches: Patch[]): Promise<void> {
  const sources = readPatched(patches);
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    plugins: [{ name: 'patches', enforce: 'pre', load: (id) => sources.get(id) }],
    ssr: { noExternal: true },
    build: { ssr: 'main/example/main.ts', outDir: tempPath(), rolldownOptions: { output: { entryFileNames: 'counter.mjs' } } },
  });
  ports = await findFreePorts(3);
}

function start(id: number): TestProcess {
  const node = new TestProcess([process.execPath, 'counter.mjs', ...[id, ...ports].map(String)], { cwd: tempPath(), input: null });
  processes.push(node);
  return node;
}

async function ask(node: TestProcess, line: string): Promise<string> {
  const { length } = listAnswers(node);
  node.type(line);
  await expect.poll(() => listAnswers(node)[length], POLL).toBeDefined();
  return listAnswers(node)[length]!;
}

async function read(node: TestProcess): Promise<number> {
  await expect.poll(() => ask(node, 'read')).toMatch(/^count /);
  return Number(listAnswers(node).at(-1)!.slice('count '.length));
}

/** Tries the nodes until one acknowledges `add 1`, and returns that leader. */
async function add(nodes: readonly TestProcess[]): Promise<TestProcess> {
  let answers: string[] = [];
  const askAll = async () => {
    answers = await Promise.all(nodes.map((node) => ask(node, 'add 1')));
    return answers;
  };
  await expect.poll(askAll).toContain('added 1');
  return nodes[answers.indexOf('added 1')]!;
}

/** Gives the leader a stream of commands, and returns in the middle of it. */
async function keepBusy(leader: TestProcess): Promise<void> {
  const { length } = listAnswers(leader);
  leader.write('add 1\n'.repeat(20));
  await expect.poll(() => listAnswers(leader).length, POLL).toBeGreaterThan(length);
}

async function killAllAndCount(): Promise<void> {
  await kill(processes);
  for (const count of await Promise.all([1, 2, 3].map(start).map(read))) {
    expect(count, 'an acknowledged command is lost').toBeGreaterThanOrEqual(countAnswers('added'));
    // Each of the two kills may have met one command in flight.
    expect(count, 'a command counts twice').toBeLessThanOrEqual(countAnswers('added') + countAnswers('unknown') + 2);
  }
}

test('no acknowledged command is lost if the leader is killed, and then all three', async () => {
  await prepare();
  const nodes = [1, 2, 3].map(start);
  const leader = await add(nodes);
  await keepBusy(leader);
  await kill([leader]);
  const others = nodes.filter((node) => node !== leader);
  // It misses so much that it will need a snapshot.
  for (let count = 0; count < 2 * SNAPSHOT_INTERVAL_SLOTS + 10; count += 1) await add(others);

  const restarted = start(nodes.indexOf(leader) + 1);
  expect(await read(restarted)).toBeGreaterThanOrEqual(countAnswers('added'));
  await keepBusy(await add([...others, restarted]));
  await killAllAndCount();
});

test('one is lost if the journal is not written', async () => {
  await prepare(patch('main/example/disk.ts', 'await handle.writeFile(line);', ''));
  await add([1, 2, 3].map(start));
  await expect(killAllAndCount()).rejects.toThrow('an acknowledged command is lost');
});

test("a visitor's mistakes are refused, and do no harm", async () => {
  await prepare();
  const first = start(3);
  expect(await ask(first, 'add 1')).toMatch(/^not added.*waiting until all three/);
  for (const line of ['', 'add', 'add x', 'add 1.5', 'add 1e999', 'add 1 2', 'read 1']) expect(await ask(first, line)).toMatch(/^type /);
  expect(await start(3).finish()).toMatchObject({ status: 1, stderr: expect.stringContaining('Is node 3 running already?') });
  expect(await start(4).finish()).toMatchObject({ status: 1, stderr: expect.stringMatching(/^usage/) });

  const sendUntilClosed = (text: string) =>
    new Promise<number>((resolve) => {
      const socket = connect(ports[2]!, '127.0.0.1').resume();
      socket.on('error', () => undefined).on('close', () => resolve(socket.bytesRead));
      socket.write(text);
    });
  const ownCluster = path.join(await realpath(tempPath()), 'counter-data', ports.join('-'));
  const hello = (id: number, cluster = ownCluster) => `${JSON.stringify({ cluster, self: member(id), observedVotes: [] })}\n`;
  for (const text of ['GET / HTTP/1.1\r\n\r\n', 'null\n', 'x'.repeat(5e6), hello(3), hello(1, 'another')])
    expect(await sendUntilClosed(text), 'the bytes of the answer').toBe(0);
  expect(await sendUntilClosed(`${hello(1)}{"t":"accepted"}\n`)).toBeGreaterThan(0);

  const nodes = [start(1), start(2), first];
  const leader = await add(nodes);
  const follower = nodes.find((node) => node !== leader)!;
  // On a loaded machine the leader may change, so ask all.
  await expect.poll(async () => (await Promise.all(nodes.map((node) => ask(node, 'add 0')))).join()).toMatch(/adds \(node \d leads/);
  expect(await read(first)).toBeGreaterThan(0);
  await kill(nodes.filter((node) => node !== follower));
  await expect.poll(() => ask(follower, 'add 1')).toMatch(/^not added.*no majority/);
  expect(await ask(follower, 'read')).toMatch(/^not read.*no majority/);
});
