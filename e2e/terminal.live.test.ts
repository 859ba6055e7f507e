import { readFileSync } from 'node:fs';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, type TestContext } from 'vitest';
import { tempPath } from '../shared/testing/folder';
import { skipBecause } from '../shared/testing/skip';
import { valueOrSkip } from './harness/liveSite';
import { Namespace } from './harness/namespace';
import { ROOT } from './harness/process';
import { Site } from './harness/site';
import { isNews, splitNews, Terminal } from './harness/terminal';

const [CTRL_C, CTRL_D, CTRL_Z] = ['\x03', '\x04', '\x1a'];
/** A line of a kiosk's log, or one that says what a change waits for. Whether they appear depends on the machine's speed. */
const INCIDENTAL = /^(\d{4}-\d\d-\d\dT|waiting for|no answer from kiosk \d yet|Killed$)/;

/** Opens a machine that has no demo site yet. The demo has fixed ports, so its terminals are in a network namespace. */
async function openMachine(context: TestContext) {
  const namespace = valueOrSkip(context, await Namespace.open({ network: true }));
  await namespace.run('ip link set lo up');
  const terminals = new Map<number, Terminal>();
  const demo = new Site(tempPath('demo'));
  demo.dataFolder = (kiosk) => path.join(demo.folder, `kiosk-${kiosk}`);
  context.onTestFinished(async () => {
    for (const kiosk of terminals.keys()) await demo.ask(kiosk, { op: 'exit' }).catch(() => null);
    await Promise.all([...terminals.values()].map((terminal) => terminal.close()));
    await namespace.close();
  });
  const terminalOf = (kiosk: number) => {
    if (!terminals.has(kiosk)) terminals.set(kiosk, new Terminal(namespace.commandPrefix, { QUORUM_HOME: path.dirname(demo.folder) }));
    return terminals.get(kiosk)!;
  };
  return { demo, terminalOf, namespace };
}

/** Returns the steps of the README's transcript: where a line is typed, the line, and what it shows. */
function readTranscript() {
  const [, transcript = ''] = /```console\n(.*?)\n```/s.exec(readFileSync(path.join(ROOT, 'README.md'), 'utf8')) ?? [];
  return transcript.split(/\n(?=\$ |kiosk \d> )/).map((step) => {
    const [typed = '', ...shown] = step.split('\n');
    return { kiosk: Number(/\d/.exec(typed)), line: typed.replace(/^(\$|kiosk \d>) /, ''), isStart: typed.startsWith('$'), shown };
  });
}

/** Removes what differs from run to run: who leads, in which slots and ballots the entries are, and the housekeeping between them. */
function normalize(lines: readonly string[]): readonly string[] {
  return lines
    .filter((line) => !INCIDENTAL.test(line) && !isNews(line) && !/housekeeping|is the leader from here on/.test(line))
    .map((line) => line.replace(/^\d+ +[\d.]+ +|(?<=(sale|from slot|, leader) )[\d-]+/g, '').replace(/ +/g, ' '));
}

it('the transcript in the README is true, and so is what it says to try next', async (context) => {
  const { demo, terminalOf, namespace } = await openMachine(context);
  const running = new Set<number>();
  const starts: Promise<unknown>[] = [];
  // Like a reader, this starts kiosks side by side in a fresh home folder, and types once they have found each other.
  const start = (kiosk: number, line = `npm run kiosk -- ${kiosk} --headless`) => {
    running.add(kiosk);
    starts.push(terminalOf(kiosk).enter(line));
  };
  const type = async (kiosk: number, line: string, hasMajority = true) => {
    await Promise.all(starts);
    await expect.poll(() => demo.status(kiosk)).toMatchObject({ majority: hasMajority, ...(hasMajority && { notSelling: null }) });
    if (hasMajority) await demo.waitForConvergence([...running]);
    if (line === 'exit') running.delete(kiosk);
    return normalize(await terminalOf(kiosk).enter(line));
  };

  const steps = readTranscript();
  expect(steps.map(({ line }) => line.split(' ')[0])).toEqual(expect.arrayContaining(['buy', 'show', 'add_kiosk', 'change', 'exit']));
  for (const { kiosk, line, isStart, shown } of steps) {
    if (isStart) start(kiosk, line);
    else expect(await type(kiosk, line), line).toEqual(normalize(shown));
    // Kiosk 1 runs throughout, so it tells all that happens to the others. Who wins an election differs from run to run.
    for (const news of splitNews(shown).filter((text) => !text.endsWith('is the leader')))
      await expect.poll(() => terminalOf(1).news).toContain(news);
  }
  await expect.poll(() => terminalOf(1).news).toContain('kiosk 4 is the leader');
  expect(terminalOf(1).news.join()).toMatch(/kiosk 3 has gone.*kiosk 3 is back/);
  await type(1, 'status');
  expect(terminalOf(1).lines.join('\n')).not.toMatch(/\{"|incarnation/);

  // The demo is on loopback, so no kiosk has opened the port of mDNS, which is 14E9 in hexadecimal.
  await namespace.run('! grep :14E9 /proc/net/udp');

  // Whoever stops waiting for a command gets its id, and can withdraw it.
  const abandoned = await terminalOf(2).enter('add_kiosk 5 4', CTRL_C);
  expect(abandoned.join(' ')).toMatch(/npm run kiosk -- 5 --headless.*outcome unknown.*--id c-.*rest of the line was not run/);
  expect(await type(2, 'change remove 5')).toEqual(['kiosk 5 is not a member; members 1 2 3 4', expect.stringContaining('retire 5')]);
  start(5);
  expect(await type(2, 'add_kiosk 4 5')).toEqual([
    'kiosk 4 is already a member; members 1 2 3 4',
    'kiosk 5 is now a member; members 1 2 3 4 5',
  ]);

  // The partition leaves the leader on the side of the two.
  await type(2, 'change leader 1');
  for (const kiosk of [1, 2]) expect(normalize(await terminalOf(kiosk).enter('unplug 3 4 5'))).toEqual(['unplugged from kiosks 3 4 5']);
  await expect.poll(() => demo.status(1)).toMatchObject({ connected: [2], majority: false });
  await expect.poll(() => demo.status(3)).toMatchObject({ connected: [4, 5], notSelling: null, leader: expect.toBeOneOf([3, 4, 5]) });
  const { committed } = await demo.status(1);
  expect(normalize(await terminalOf(3).enter('buy 1'))).toEqual([expect.stringMatching(/^sold ticket 6 /)]);
  for (const kiosk of [1, 2])
    expect((await type(kiosk, 'buy 1', false)).join(' ')).toMatch(/^nothing was sold.*unplugged from kiosk 3 4 5; .* type: plug$/);
  expect(await demo.status(1)).toMatchObject({ connected: [2], committed });
  for (const kiosk of [1, 2]) expect(normalize(await terminalOf(kiosk).enter('plug'))).toEqual(['plugged in']);
  expect((await demo.waitForConvergence([...running])).state.events[0]).toMatchObject({ remaining: 94 });
  for (const kiosk of running) expect((await demo.status(kiosk)).incidents).toBeUndefined();

  // The news leaves alone what is being typed.
  terminalOf(2).type('buy 1');
  for (const kiosk of [3, 4, 5]) await type(kiosk, 'exit');
  await expect.poll(() => terminalOf(2).news.slice(-2).join()).toMatch(/5 ha(s|ve) gone,too few are left for a majority$/);
  await expect.poll(() => terminalOf(2).lines.at(-1)).toBe('kiosk 2> buy 1');
  await expect.poll(() => demo.status(1)).toMatchObject({ connected: [2] });
  expect((await type(1, 'buy 1', false)).join(' ')).toMatch(
    /^nothing was sold: .*majority.* kiosks 3 4 5 .* npm run kiosk -- 3 --headless$/,
  );
  start(5);
  expect(await type(5, 'buy 94')).toEqual([expect.stringMatching(/^sold tickets 7-100 .*; 0 left$/)]);
  expect(await type(1, 'buy 1')).toEqual([expect.stringContaining('UCSB v UCLA is sold out')]);
});

it('a kiosk survives the end of its input, the background and, under nohup, its terminal, and the prompts end with it', async (context) => {
  const { demo, terminalOf } = await openMachine(context);
  const terminal = terminalOf(1);
  const expectRunning = () => expect.poll(() => demo.status(1)).toMatchObject({ kiosk: 1 });
  expect(await terminal.enter('npm run kiosk -- 1 --headless')).toContain('Type help for the commands.');
  expect(await terminal.enter(CTRL_D)).toEqual(['The kiosk goes on. To end it, type stop or exit.']);
  await terminal.enter(CTRL_Z);
  await terminal.enter('bg');
  // A process that reads this line in the background would be stopped.
  expect(await terminal.enter('sleep 0.2; echo typed')).toContain('typed');
  await expectRunning();
  await terminal.enter('fg');
  expect((await terminal.enter('status'))[0]).toMatch(/^kiosk 1 is /);
  expect(await terminal.enter(CTRL_C)).toContainEqual(expect.stringMatching(/^stopping/));
  expect(await terminal.enter('echo $?')).toEqual(['0']);

  // A shell repairs the terminal after a job that was killed, but a script does not.
  await terminal.enter(`sh -c 'npm run -s kiosk -- 1 --headless; stty -a | grep -o ".icanon"'`);
  await demo.ask(1, { op: 'exit' });
  await expect.poll(() => terminal.lines.at(-2)).toMatch(/ icanon$/);

  await terminal.enter('npm run -s kiosk -- 1 --headless > /dev/null 2>&1 &');
  await expectRunning();
  await terminal.enter('npm run -s client -- 1');
  expect(await terminal.enter('exit')).toContain('killed, as by a power cut');
  expect(terminal.lines.at(-1)).toBe('$ ');
  const expectGone = () => expect.poll(() => demo.status(1).catch(() => 'gone')).toBe('gone');
  await expectGone();

  // A kiosk ends with its terminal, unless it runs under nohup.
  const readLog = () => readFile(path.join(demo.dataFolder(1), 'logs', 'kiosk.log'), 'utf8');
  await terminal.enter('npm run -s kiosk -- 1 --headless');
  await terminal.close();
  await expectGone();
  await terminalOf(2).enter(`nohup npm run -s kiosk -- 1 --headless > '${tempPath('nohup.out')}' 2>&1 &`);
  await expectRunning();
  await terminalOf(2).close();
  await expect.poll(readLog).toContain('(SIGHUP); the kiosk goes on');
  await expectRunning();
});

it('without a display, npm start resets the demo, plays the story, and leaves its site to the user', async (context) => {
  if (process.platform !== 'linux') skipBecause(context, 'needs script from util-linux');
  await mkdir(tempPath('demo'));
  await mkdir(tempPath('tmp'));
  // Otherwise npm would leave its compile cache in the temporary folder.
  const env = { QUORUM_HOME: tempPath(), TMPDIR: tempPath('tmp'), NODE_DISABLE_COMPILE_CACHE: '1' };
  const terminal = new Terminal([], { ...env, DISPLAY: ':9999', WAYLAND_DISPLAY: '' });
  context.onTestFinished(() => terminal.close());
  const enter = async (line: string) => (await terminal.enter(line)).join('\n');
  expect(await enter('npm start -- --reset --yes')).toMatch(/begins afresh.*display :9999 does not answer.*the same log.*site is yours/s);
  expect(await enter('exit --help')).toMatch(/^exit/);
  expect(await enter('exit')).toMatch(/^killed/);
  expect(await enter('buy 1')).toMatch(/start it with: start 1$/);
  expect(await enter('start 1')).toMatch(/kiosk 1 has started/);
  await enter('kiosk 5');
  expect(await enter('buy 2 --timeout 60000')).toMatch(/^sold tickets 15-16/);
  expect(terminal.lines.at(-1)).toBe('kiosk 5> ');
  expect(await enter(CTRL_D)).toContain('their site is deleted');
  expect(await enter('echo $?')).toBe('0');
  expect(await readdir(tempPath(), { recursive: true })).toEqual(['tmp']);
});
