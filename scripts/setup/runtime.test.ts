// @slow: it starts programs.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createReadStream, existsSync } from 'node:fs';
import { chmod, cp, mkdir, readdir, readFile, readlink, rename, rm, stat, symlink, utimes, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { path7za } from '7zip-bin';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TestProcess } from '../../e2e/harness/process';
import { tempPath } from '../../shared/testing/folder';
import { skipAllBecause } from '../../shared/testing/skip';
import { nightlyIt } from '../../shared/testing/slow';
import { fetchFile, hashNetworkSettings } from './network.mjs';
import { toRuntimePath, unzip } from './runtime.mjs';
import { clearNetworkSettings, startCampus } from './testing/campus';

const execute = promisify(execFile);
const nodeModules = path.resolve(import.meta.dirname, '../../node_modules');
const RELEASE_ZIP = `electron-v2.0.0-linux-${process.arch}.zip`;
const FAILURE_FILE = 'electron-2.0.0-download-failed';

skipAllBecause(process.platform === 'linux' && process.arch === 'x64' ? null : 'tested where there is a fallback: on Linux x64');

let server: Server;
let handler: RequestListener;
let requestedUrls: string[];

const electronPath = (file: string) => tempPath('node_modules/electron', file);
const cachePath = (file: string) => tempPath('cache/quorum-kiosk', file);
const recordFailure = () => writeFile(cachePath(FAILURE_FILE), `no network\n${hashNetworkSettings()}\n`);
const readVersion = () => readFile(electronPath('dist/version'), 'utf8');

/** Creates a checkout that has runtime 1.0.0 but needs 2.0.0, and a download server. */
beforeEach(async () => {
  await cp(import.meta.dirname, tempPath('scripts/setup'), { recursive: true });
  await mkdir(electronPath('dist'), { recursive: true });
  // Electron's native unzipper is missing, as it is in effect on a clean Windows.
  for (const scope of ['@electron', '@npmcli', 'yauzl']) await symlink(path.join(nodeModules, scope), tempPath('node_modules', scope));
  await writeFile(electronPath('package.json'), '{ "version": "2.0.0" }');
  await writeFile(electronPath('checksums.json'), JSON.stringify({ [RELEASE_ZIP]: '0'.repeat(64) }));
  await makeRuntime(electronPath('dist'), '1.0.0');
  await writeFile(electronPath('path.txt'), 'electron');
  await mkdir(cachePath(''), { recursive: true });
  requestedUrls = [];
  server = createServer((request, response) => {
    requestedUrls.push(request.url ?? '');
    handler(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  clearNetworkSettings();
  vi.stubEnv('npm_config_electron_mirror', mirrorUrl()).stubEnv('XDG_CACHE_HOME', tempPath('cache'));
});
afterEach(() => {
  server.closeAllConnections();
  server.close();
});

async function makeRuntime(folder: string, version: string) {
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, 'electron'), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
  await writeFile(path.join(folder, 'version'), version);
}

async function zipFolder(folder: string): Promise<string> {
  const zip = tempPath(RELEASE_ZIP);
  // 7zip-bin ships the binary without execute permission.
  const zipper = tempPath('7za');
  await cp(path7za, zipper);
  await chmod(zipper, 0o755);
  await execute(zipper, ['a', '-tzip', '-mx=0', zip, '.'], { cwd: folder });
  return zip;
}

async function publish(folder: string) {
  const zip = await zipFolder(folder);
  const hash = createHash('sha256');
  await pipeline(createReadStream(zip), hash);
  await writeFile(electronPath('checksums.json'), JSON.stringify({ [RELEASE_ZIP]: hash.digest('hex') }));
  const { size } = await stat(zip);
  // Unlike `pipe`, this closes the file even if the client hangs up right after the last byte.
  handler = (_, response) => pipeline(createReadStream(zip), response.writeHead(200, { 'content-length': size })).catch(() => undefined);
}

function mirrorUrl(): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

function start(stallMs: number, wantsFallback = false) {
  const script = `import('./scripts/setup/runtime.mjs').then(({ installRuntime }) => installRuntime(() => ${wantsFallback}, ${stallMs}))`;
  const env = { ...process.env, PATH: tempPath('bin') };
  return new TestProcess([process.execPath, '-e', script], { cwd: tempPath(), env });
}

async function setUp(stallMs = 30_000): Promise<string> {
  const { status, stderr } = await start(stallMs).finish();
  expect(status, stderr).toBe(0);
  return stderr;
}

describe('the official runtime', () => {
  it('is installed a day after a failure, and after a kill', async () => {
    await recordFailure();
    await utimes(cachePath(FAILURE_FILE), 0, 0);
    handler = (_, response) => {
      // Send more than the socket buffers hold, so that the set-up is killed only after it has begun to read.
      response.writeHead(200, { 'content-length': 1e9 }).write(Buffer.alloc(16e6), () => child.signal('SIGKILL'));
    };
    const child = start(30_000);
    expect(await child.ended).toBe('SIGKILL');
    expect(await readVersion()).toBe('1.0.0');

    await makeRuntime(tempPath('new'), '2.0.0');
    await publish(tempPath('new'));
    await setUp();
    expect(await readVersion()).toBe('2.0.0');
    expect(existsSync(cachePath(FAILURE_FILE))).toBe(false);

    // Simulate a kill between the two renames that replace the runtime. The set-up then installs it from the cache again.
    await rename(electronPath('dist'), electronPath('dist.old'));
    await setUp();
    expect(await readVersion()).toBe('2.0.0');
    expect(requestedUrls).toEqual(Array(2).fill(`/v2.0.0/${RELEASE_ZIP}`));
  });

  it.each<[string, RequestListener, string | RegExp, number?]>([
    [
      'a file with the wrong checksum, such as the page of a captive portal',
      (_, response) => response.end('<html>'),
      'the file has the wrong checksum',
    ],
    ['an error', (_, response) => response.writeHead(404).end(), 'HTTP status 404'],
    [
      'a redirect to a host that is blocked',
      ({ socket }, response) => response.writeHead(302, { location: `http://127.0.0.2:${socket.localPort}/` }).end(),
      /from 127.0.0.2:\d+ failed \(ECONNREFUSED/,
    ],
    ['a broken connection', (_, response) => response.destroy(), 'failed (ECONNRESET)'],
    ['endless redirects', (_, response) => response.writeHead(302, { location: '/' }).end(), 'HTTP status 302'],
    ['no answer', () => undefined, 'nothing arrived for 0.3 s', 300],
    ['half a file', (_, response) => response.writeHead(200).write('half'), 'nothing arrived for 0.3 s', 300],
  ])('is aborted after %s, and the old runtime stays', async (_, listener, reason, stallMs) => {
    handler = listener;
    expect(await setUp(stallMs)).toMatch(reason);
    expect(await readVersion()).toBe('1.0.0');
    expect(await readFile(cachePath(FAILURE_FILE), 'utf8')).toMatch(reason);
  });
});

it('behind a proxy, a failure names it, a corrected password is tried at once, and the checksum is verified', async () => {
  const campus = await startCampus((request, response) => handler(request, response));
  vi.stubEnv('npm_config_electron_mirror', 'https://mirror.invalid/').stubEnv('npm_config_cafile', campus.caFile);
  vi.stubEnv('HTTPS_PROXY', `http://mia:hunter2@${campus.proxyHost}`);
  const refusal = await setUp();
  expect(refusal).toContain(
    `through the proxy ${campus.proxyHost} failed (the proxy refuses with status 407). Check the user and password`,
  );
  expect(refusal + (await readFile(cachePath(FAILURE_FILE), 'utf8'))).not.toMatch(/mia:|hunter2/);
  expect(await setUp()).toBe('');

  vi.stubEnv('HTTPS_PROXY', campus.proxy);
  handler = (_, response) => response.end('<html>');
  expect(await setUp()).toContain(`through the proxy ${campus.proxyHost} failed (the file has the wrong checksum`);
  await rm(electronPath('dist'), { recursive: true });
  expect((await start(30_000).finish()).stderr).toMatch(/wrong checksum.*HTTPS_PROXY\n/);

  await makeRuntime(tempPath('new'), '2.0.0');
  await publish(tempPath('new'));
  await setUp();
  expect(await readVersion()).toBe('2.0.0');
});

it.each([
  ['echo "dyld: Symbol not found\n  built for macOS 13" >&2; exit 1', 'dyld: Symbol not found built for macOS 13'],
  ['kill -9 $$', 'SIGKILL'],
  ['exit 53', 'exit status 53'],
])('a runtime that does not start gives its own reason: %j', async (script, reason) => {
  await rm(electronPath('dist'), { recursive: true });
  await makeRuntime(tempPath('new'), `\n${script}`);
  await publish(tempPath('new'));
  expect((await start(30_000).finish()).stderr).toContain(`on this system (${reason}). It needs Debian 12, Ubuntu 22.04 or later\n`);
});

it('the official runtime needs no writable cache, and the fallback names the remedy', async () => {
  vi.stubEnv('XDG_CACHE_HOME', '/dev/null/cache');
  await rm(electronPath('dist'), { recursive: true });
  handler = (_, response) => response.writeHead(404).end();
  expect((await start(30_000, true).finish()).stderr).toContain("can't be written: set XDG_CACHE_HOME");
  await makeRuntime(tempPath('new'), '2.0.0');
  await publish(tempPath('new'));
  await setUp();
  expect(await readVersion()).toBe('2.0.0');
});

it('unpacks the links and empty folders of macOS, and files from Windows that have no mode', async () => {
  const link = Buffer.from('A');
  await writeFile(tempPath('zip'), zipSync({ Current: [link, { os: 3, attrs: 0o120755 << 16 }], A: { 'de.lproj': {} }, 'a.dll': link }));
  await unzip(tempPath('zip'), tempPath('runtime'));
  expect(await readlink(tempPath('runtime/Current'))).toBe('A');
  expect(await readdir(tempPath('runtime/Current/de.lproj'))).toEqual([]);
  expect((await stat(tempPath('runtime/a.dll'))).mode & 0o700).toBe(0o600);
});

it('a slow download is not aborted', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const pieces = [...'slowly'];
  let download: ServerResponse;
  const sendPieceLater = () => {
    vi.advanceTimersByTime(20_000);
    if (pieces.length > 0) download.write(pieces.shift());
    else download.end();
  };
  handler = (_, response) => {
    download = response;
    sendPieceLater();
  };
  await fetchFile(mirrorUrl(), tempPath('file'), 30_000, sendPieceLater);
  expect(await readFile(tempPath('file'), 'utf8')).toBe('slowly');
});

nightlyIt('the installed runtime still starts after it was zipped, downloaded and unpacked', async () => {
  await publish(path.join(nodeModules, 'electron/dist'));
  await setUp();
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  const { stdout } = await execute(electronPath('dist/electron'), ['-p', 'process.versions.electron'], { env });
  expect(stdout.trim()).toBe(await readVersion());
});

it('for a day after a failure the download is not tried again, and a new clone gets the fallback from the cache', async () => {
  await recordFailure();
  expect(await setUp()).toBe('');
  await rm(electronPath('dist'), { recursive: true });
  await makeRuntime(cachePath('electron-33.2.1-linux-x64'), '33.2.1');
  expect(await setUp()).toContain("2.0.0 can't be installed: no network.");
  expect(await readVersion()).toBe('33.2.1');
  expect(requestedUrls).toEqual([]);

  vi.stubEnv('npm_config_electron_mirror', `${mirrorUrl()}another/`);
  handler = (_, response) => response.writeHead(404).end();
  expect(await setUp()).toContain('HTTP status 404');
});

it.each([false, true])(
  'without a runtime the download is tried again at once, and the fallback is fetched only if wanted: %s',
  async (isWanted) => {
    await rm(electronPath('dist'), { recursive: true });
    await recordFailure();
    await mkdir(tempPath('bin'));
    await writeFile(tempPath('bin/npm'), `#!/bin/sh\n: > '${tempPath('fetched')}'\n`, { mode: 0o755 });
    handler = (_, response) => response.writeHead(404).end();
    const { stderr } = await start(30_000, isWanted).finish();
    expect(stderr).toContain('HTTP status 404');
    expect(/third party.*: npm run setup -- --fallback/.test(stderr)).toBe(!isWanted);
    expect(existsSync(tempPath('fetched'))).toBe(isWanted);
  },
);

it('only takes the runtime from the fallback package', async () => {
  const cypressFiles = ['resources/app/index.js', 'resources/app-update.yml', 'browser_v8_context_snapshot.bin'];
  for (const name of ['Cypress', 'LICENSE.electron.txt', 'locales/en-US.pak', ...cypressFiles]) {
    await mkdir(path.dirname(tempPath('package/Cypress', name)), { recursive: true });
    await writeFile(tempPath('package/Cypress', name), name, { mode: 0o755 });
  }
  await unzip(await zipFolder(tempPath('package')), tempPath('runtime'), toRuntimePath);
  expect((await readdir(tempPath('runtime'), { recursive: true })).sort()).toEqual(['LICENSE', 'electron', 'locales', 'locales/en-US.pak']);
  expect(await readFile(tempPath('runtime/electron'), 'utf8')).toBe('Cypress');
  expect((await stat(tempPath('runtime/electron'))).mode & 0o100).toBe(0o100);
  expect(toRuntimePath('Cypress/../../etc/passwd')).toBeNull();
});
