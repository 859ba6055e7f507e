import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import path from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { devDependencies, version } from '../../package.json';
import { findOwnCommand } from '../../scripts/setup/names.mjs';
import { listen } from '../../scripts/setup/testing/campus';
import { DEPTH, moreAtNight } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { skipAllBecause } from '../../shared/testing/skip';
import { Hosts } from '../harness/hosts';
import { type Command, execOutput, ROOT, TestProcess } from '../harness/process';
import { TemporaryUser } from '../packages/user';
import { copySources, expectStory, REMOVAL_TIMEOUT_MS, readRegistryEnvironment, whyNoStranger } from './stranger';

/** The npm package, as a new user installs it. Most of the time goes to npm, so only the nightly run installs it more than once. */

const INSTALL = { timeout: 1_200_000 };
const TARBALL = `quorum-kiosk-${version}.tgz`;
const COMMIT = 'git init -q && git add -A && git -c user.name=test -c user.email=test@quorum-kiosk.invalid commit -qm Test';

skipAllBecause(whyNoStranger());

let user: TemporaryUser;
let environment: NodeJS.ProcessEnv;
const inHome = (...names: string[]) => path.join(user.home, ...names);

interface Place {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly host?: Command;
}

function start([program = '', ...args]: Command, { cwd = user.home, env = {}, host = [] }: Place = {}): TestProcess {
  return new TestProcess([...host, ...user.wrapCommand(program, args)], { cwd, env: { ...environment, ...env } });
}

/** Runs a command as the user, and returns all its output. */
async function run(command: Command, place?: Place, expectedStatus = 0): Promise<string> {
  const { status, stdout, stderr } = await start(command, place).finish();
  expect(status, stderr + stdout).toBe(expectedStatus);
  return stderr + stdout;
}

async function makeEmptyFolder(name: string): Promise<Place> {
  await run(['mkdir', name]);
  return { cwd: inHome(name) };
}

async function createClone(): Promise<void> {
  await copySources(inHome('clone'));
  await user.chown(inHome('clone'));
  await run(['sh', '-c', COMMIT], { cwd: inHome('clone') });
}

beforeAll(async () => {
  if (whyNoStranger() !== null) return;
  user = await TemporaryUser.create();
  environment = {
    ...(await readRegistryEnvironment()),
    PATH: `${path.dirname(process.execPath)}:/usr/bin:/usr/sbin`,
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    npm_config_yes: 'true',
    npm_config_update_notifier: 'false',
  };
  // The checkout is built, and other tests are using that build.
  await execOutput('npm', 'pack', ROOT, '--ignore-scripts', '--pack-destination', user.home);
  await user.chown(user.home);
  await run(['npm', 'install', '--global', '--prefix', inHome('global'), `./${TARBALL}`]);
  if (DEPTH === 'nightly') await createClone();
  await execOutput('chown', '-R', 'root:root', inHome('global'));
}, INSTALL.timeout);
afterAll(() => user?.remove(), REMOVAL_TIMEOUT_MS);

it('the tarball has no tests, sources or tools', async () => {
  const files = (await execOutput('tar', '-tzf', inHome(TARBALL))).trim().split('\n');
  expect(files).toContain('package/out/main/licences.md');
  const unwanted = /^package\/(\.|e2e|main|shared|renderer)|\.(tsx?|map)$|\/(test|testing|dist|nemesis|bench|fuzz|simulate)[./]/;
  expect(files.filter((file) => unwanted.test(file))).toEqual([]);
});

/** Checks that the installed `command` has all of the operator's programs, and that their help calls it `name`. */
async function expectPrograms(command: string, name: string, place?: Place): Promise<void> {
  const help = await run([command, '--help'], place);
  expect(help).toMatch(new RegExp(`^Usage: ${name} `));
  // The package's list of the operator's programs is written by hand.
  const programs = (await execOutput(process.execPath, path.join(ROOT, 'out/main/cli.js'), '--help')).match(/(?<=^ {2})(?!help)[a-z]+/gm)!;
  for (const program of programs) {
    const text = await run([command, program, '--help'], place);
    expect(text).toContain(`Usage: ${name} ${program} `);
    expect(text).not.toMatch(/npm (run|start)/);
    expect(help).toContain(program);
  }
}

it('the installed command plays the story, and has all programs', INSTALL, async () => {
  const command = inHome('global/bin/quorum-kiosk');
  await expectStory(user, [command], user.home, environment);
  await expectPrograms(command, 'quorum-kiosk');
});

it('the advice names npx if npm has installed the package in a project, or for npx', async () => {
  const root = tempPath('node_modules', 'quorum-kiosk');
  await mkdir(tempPath('node_modules', '.bin'), { recursive: true });
  expect(findOwnCommand(root)).toBe('npx quorum-kiosk');
  await writeFile(tempPath('package.json'), JSON.stringify({ _npx: { packages: [`../${TARBALL}`] } }));
  expect(findOwnCommand(root)).toBe(`npx ../${TARBALL}`);
  await writeFile(tempPath('package.json'), JSON.stringify({ _npx: { packages: [`git+file://${inHome('clone')}`] } }));
  expect(findOwnCommand(root)).toBe(readGitCommand('npx', 'clone').join(' '));
});

/** Returns the place in which the user has this major version of npm. */
async function withNpm(major: number, name: string): Promise<Place> {
  const prefix = inHome(`npm-${major}`);
  if (!existsSync(prefix)) await run(['npm', 'install', '--prefix', prefix, `npm@${major}`]);
  return { ...(await makeEmptyFolder(`${name}, npm ${major}`)), env: { PATH: `${prefix}/node_modules/.bin:${environment.PATH}` } };
}

/** Returns the manual's command for a Git URL that begins with these words. */
function readGitCommand(words: string, folder: string): string[] {
  const [, command] = new RegExp(`\`(${words} [^\`]*git\\+URL)\``).exec(readFileSync(path.join(ROOT, 'docs/npm.md'), 'utf8'))!;
  return command!.split(' ').map((word) => word.replace('URL', `file://${inHome(folder)}`));
}

it.each([11, 12])("npm %d takes a Git URL in each of the manual's commands", INSTALL, async (major) => {
  // The program itself takes minutes to build, so only the nightly run does that.
  const repository = await makeEmptyFolder(`small-${major}`);
  await writeFile(path.join(repository.cwd!, 'package.json'), JSON.stringify({ name: 'small', version: '1.0.0', bin: 'small.js' }));
  await writeFile(path.join(repository.cwd!, 'small.js'), '#!/usr/bin/env node\nconsole.log("it runs");');
  await run(['sh', '-c', COMMIT], repository);
  const place = await withNpm(major, 'small');
  expect(await run(['npm', '--version'], place)).toMatch(new RegExp(`^${major}\\.`));
  expect(await run(readGitCommand('npm pack', `small-${major}`), place)).toContain('small-1.0.0.tgz');
  expect(await run(readGitCommand('npx', `small-${major}`), place)).toContain('it runs');
  await run(readGitCommand('npm install', `small-${major}`), place);
  expect(existsSync(path.join(place.cwd!, 'node_modules/.bin/small'))).toBe(true);
});

type Source = [name: string, getCommand: (words: string) => string[]];
const SOURCES = moreAtNight<Source>(
  [],
  [
    ['a tarball', (words) => [...words.split(' '), `../${TARBALL}`]],
    ['a Git URL', (words) => readGitCommand(words, 'clone')],
  ],
);

it.each(SOURCES)('npx plays the story from %s, and names the same command in its advice', INSTALL, async (name, getCommand) => {
  const place = await withNpm(12, `npx of ${name}`);
  await expectStory(user, getCommand('npx'), place.cwd!, { ...environment, ...place.env });
  expect(await run([...getCommand('npx'), 'doctor', '--fast'], place, 2)).toContain(`see ${getCommand('npx').join(' ')} doctor --help`);
});

it.each(SOURCES)('npm install of %s gives the command', INSTALL, async (name, getCommand) => {
  const place = await withNpm(12, `project für Gäste of ${name}`);
  await run(getCommand('npm install'), place);
  await expectStory(user, ['npx', '--no', 'quorum-kiosk'], place.cwd!, environment);
  await expectPrograms(path.join(place.cwd!, 'node_modules/.bin/quorum-kiosk'), 'npx quorum-kiosk', place);
});

/** Offers an Electron to the package in `folder`, through a proxy in the user's npm settings. It is a script that runs this checkout's. */
async function offerElectron(folder: string): Promise<NodeJS.ProcessEnv> {
  const folders = [path.join(ROOT, 'node_modules/electron/dist'), inHome('electron')];
  // Links spare the disk a copy, which can hold up the writes of other tests.
  await execOutput('cp', '-alT', ...folders).catch(() => execOutput('cp', '-aT', '--remove-destination', ...folders));
  const script = strToU8(`#!/bin/sh\nexec ${inHome('electron/electron')} "$@"\n`);
  const zip = zipSync({ electron: [script, { os: 3, attrs: 0o100755 << 16 }], version: strToU8(devDependencies.electron) });
  const checksumsFile = path.join(folder, 'out/main/electron-checksums.json');
  const name = `electron-v${devDependencies.electron}-linux-${process.arch}.zip`;
  expect(JSON.parse(await readFile(checksumsFile, 'utf8'))).toHaveProperty([name]);
  await writeFile(checksumsFile, JSON.stringify({ [name]: createHash('sha256').update(zip).digest('hex') }));
  // Only the proxy knows this mirror, and only npm knows the proxy.
  const proxy = await listen(createServer((_, response) => response.end(zip)));
  await writeFile(inHome('proxy.npmrc'), `proxy=http://127.0.0.1:${proxy}\n`);
  return { ELECTRON_MIRROR: 'http://mirror.invalid/', npm_config_userconfig: inHome('proxy.npmrc') };
}

it(
  'installed for all users, the tarball fetches Electron, and --join makes the machine a kiosk as with the .deb',
  INSTALL,
  async (context) => {
    const command = inHome('global/bin/quorum-kiosk');
    await run([command, 'setup'], { env: await offerElectron(inHome('global/lib/node_modules/quorum-kiosk')) });
    expect(existsSync(inHome(`.cache/quorum-kiosk/runtime-${devDependencies.electron}/dist/electron`))).toBe(true);

    const hosts = await Hosts.open([1, 2]);
    if (typeof hosts === 'string') throw new Error(hosts);
    context.onTestFinished(() => hosts.close());
    const onHost = (id: number, env = {}) => ({ host: hosts.on(id), env: { QUORUM_HOME: inHome(`machine ${id}`), ...env } });
    const site = ['--site', inHome('site/site.json')];
    await run([
      command,
      'site',
      'create',
      'site',
      '--site',
      'hall',
      '--kiosks',
      '1',
      '--host',
      hosts.address(1),
      '--event',
      'match=100:1200',
    ]);
    const first = await start([command, 'kiosk', ...site, '--headless'], onHost(1)).waitUntilReady();
    const invite = async () =>
      JSON.parse((await start([command, 'client', ...site, '--json', 'invite'], onHost(1)).finish()).stdout || '{}').code;
    await expect.poll(async () => writeFile(inHome('code'), await invite()).then(() => true)).toBe(true);

    const join = [command, '--join', hosts.address(1), '--code-file', inHome('code'), '--start-at-login'];
    expect(await run(join, onHost(2), 1)).toContain('--start-at-login needs a window. There is none, because there is no display');
    const desktop = onHost(2, { DISPLAY: await user.startDisplay() });
    const joined = await start(join, desktop).waitUntilReady();
    expect(await readFile(inHome('.config/autostart/quorum-kiosk.desktop'), 'utf8')).toMatch(/^Exec=.*node' '.*quorum-kiosk\.mjs'"$/m);
    const buy = async (id: string) => (await start([command, 'client', 'buy', '1', '--id', id], onHost(2)).finish()).stdout;
    await expect.poll(() => buy('first')).toContain('ticket 1 ');
    expect(await joined.end('SIGTERM')).toBe(0);
    expect(await run([command, 'client', 'status'], onHost(2), 3)).toMatch(/: quorum-kiosk$/m);

    const restarted = await start([command], desktop).waitUntilReady();
    await expect.poll(() => buy('second')).toContain('ticket 2 ');
    for (const kiosk of [restarted, first]) expect(await kiosk.end('SIGTERM')).toBe(0);
  },
);
