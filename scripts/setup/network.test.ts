// @slow: it starts programs.

import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import net from 'node:net';
import { zipSync } from 'fflate';
import { beforeEach, expect, it, vi } from 'vitest';
import { TestProcess } from '../../e2e/harness/process';
import { tempPath } from '../../shared/testing/folder';
import { chooseTargets, whyUnbuildable } from '../dist/targets.mjs';
import { fetchFile, hashNetworkSettings } from './network.mjs';
import { ROOT } from './paths.mjs';
import { resolveCommand } from './processes.mjs';
import { clearNetworkSettings, listen, startCampus } from './testing/campus';

const IMPORT = `const network = await import(${JSON.stringify(new URL('network.mjs', import.meta.url))});`;
const DEAD_PROXY = 'http://127.0.0.1:1';
const BODY = zipSync({ tool: Buffer.from('the tool') });

let campus: Awaited<ReturnType<typeof startCampus>>;

beforeEach(async () => {
  clearNetworkSettings();
  campus = await startCampus(({ url }, response) =>
    url?.startsWith('/away') ? response.writeHead(302, { location: 'https://mirror.invalid/' }).end() : response.end(BODY),
  );
});

const runScript = (script: string) =>
  new TestProcess([process.execPath, '--input-type=module', '-e', IMPORT + script], { cwd: ROOT }).finish();

/** A setting is a line of .npmrc, a flag, or a variable (with $). */
it.each([
  ['proxy', '$HTTPS_PROXY=<proxy> cafile=<file>'],
  ['proxy', '$https_proxy=<proxy> $NODE_EXTRA_CA_CERTS=<file> proxy=false'],
  ['proxy', `https-proxy=<proxy> proxy=${DEAD_PROXY} $HTTPS_PROXY=${DEAD_PROXY} ca[]=<cert>`],
  ['proxy', 'proxy=<proxy> strict-ssl=false noproxy=example.org'],
  ['proxy', '$NPM_CONFIG_HTTPS_PROXY=<proxy> $NPM_CONFIG_STRICT_SSL=false'],
  ['proxy', `--https-proxy=<proxy> $NPM_CONFIG_HTTPS_PROXY=${DEAD_PROXY} --cafile=<file>`],
  ['direct', '$HTTP_PROXY=<proxy> cafile=<file>'],
  ['direct', 'https-proxy=<proxy> $NO_PROXY=example.org,.localhost cafile=<file>'],
  ['direct', '$HTTPS_PROXY=<proxy> noproxy[]=example.org noproxy[]=localhost cafile=<file>'],
  ['fails', 'https-proxy=<proxy>'],
])('a download takes the same way as npm itself (%s): %s', async (way, text) => {
  const fill = (setting: string) =>
    setting.replace('<proxy>', campus.proxy).replace('<file>', campus.caFile).replace('<cert>', JSON.stringify(campus.cert));
  const settings = text.split(' ').map(fill);
  for (const [name = '', value] of settings.map((setting) => setting.split('=')))
    if (name.startsWith('$')) vi.stubEnv(name.slice(1), value);
  await writeFile(tempPath('npmrc'), settings.filter((setting) => /^\w/.test(setting)).join('\n'));
  await writeFile(tempPath('package.json'), JSON.stringify({ scripts: { get: 'node get.mjs' } }));
  await writeFile(tempPath('get.mjs'), `${IMPORT} await network.fetchFile('${campus.mirror}', 'file');`);
  const ownFiles = ['--userconfig=npmrc', '--globalconfig=none', '--cache=cache'];
  const flags = [
    ...ownFiles,
    `--registry=${campus.mirror}`,
    '--fetch-retries=0',
    '--no-update-notifier',
    ...settings.filter((setting) => setting.startsWith('--')),
  ];
  for (const args of [['ping'], ['run', 'get']]) {
    const { status, stderr } = await new TestProcess(resolveCommand('npm', [...args, ...flags]).flat(), { cwd: tempPath() }).finish();
    const taken = campus.proxied.splice(0).length > 0 ? 'proxy' : 'direct';
    expect(status === 0 ? taken : 'fails', `npm ${args}: ${stderr}`).toBe(way);
  }
});

it('chooses the way anew after a redirect, and sends plain HTTP through the proxy too', async () => {
  vi.stubEnv('npm_config_proxy', campus.proxy).stubEnv('npm_config_noproxy', 'localhost').stubEnv('npm_config_cafile', campus.caFile);
  for (const url of [`${campus.mirror}away`, 'http://mirror.invalid/']) await fetchFile(url, tempPath('file'));
  expect(campus.proxied).toEqual(['mirror.invalid:443', 'http://mirror.invalid/']);
});

it.each([
  ['http://mia:hunter2@127.0.0.1:1', 'through the proxy 127.0.0.1:1 failed (ECONNREFUSED)'],
  ['socks5h://mia:hunter2@127.0.0.1:1', 'through the proxy 127.0.0.1:1 failed'],
  ['http://mia:hunter2@<host>', 'Check the user and password'],
  ['http://mia:s%40cret@<host>', "name it in npm's cafile"],
  ['mia:hunter2@<host>', 'does not have the form'],
  ...['hunter2%', 'hunter2%ab', 'hunter2#', 'p@hunter2#1', '1234#x', '12/x', 'p@hunter2?'].map((password) => [
    `http://mia:${password}@<host>`,
    'signs encoded',
  ]),
])('explains a failure with the proxy %s, without any user or password', async (proxy, reason) => {
  vi.stubEnv('npm_config_https_proxy', proxy.replace('<host>', campus.proxyHost));
  const message = await fetchFile('https://mia:hunter2@mirror.invalid/', tempPath('file')).catch(String);
  expect(message).toContain(reason);
  expect(message).not.toMatch(/mia|hunter2|cret|\n/);
});

it('gives up on a proxy that never answers, and lets the process end', async () => {
  const host = `127.0.0.1:${await listen(net.createServer())}`;
  vi.stubEnv('HTTPS_PROXY', `http://${host}`);
  const { status, stdout } = await runScript("await network.fetchFile('https://mirror.invalid/', '', 300).catch(console.log)");
  expect([status, stdout]).toEqual([0, expect.stringContaining(`the proxy ${host} failed (nothing arrived for 0.3 s)`)]);
});

it('notices every change of a setting', async () => {
  const hashes = new Set([hashNetworkSettings()]);
  const settings = ['https_proxy', 'proxy', 'noproxy', 'ca', 'cafile', 'local_address', 'electron_mirror'].map(
    (name) => `npm_config_${name}`,
  );
  const names = [...settings, 'HTTPS_PROXY', 'http_proxy', 'NO_PROXY', 'NODE_EXTRA_CA_CERTS', 'ELECTRON_MIRROR', 'ELECTRON_CUSTOM_DIR'];
  const changes = [
    ...names.map((name) => () => vi.stubEnv(name, campus.caFile)),
    () => vi.stubEnv('npm_config_strict_ssl', ''),
    () => writeFile(campus.caFile, 'renewed'),
  ];
  for (const change of changes) {
    await change();
    hashes.add(hashNetworkSettings());
  }
  expect(hashes.size).toBe(changes.length + 1);
});

it("npm run dist looks for electron-builder's tools through the proxy, and downloads them with npm's settings", async () => {
  const [target] = chooseTargets(['AppImage'], 'linux');
  vi.stubEnv('npm_config_https_proxy', `http://${campus.proxyHost}`).stubEnv('npm_config_cafile', campus.caFile);
  expect(await whyUnbuildable(target!)).toContain(`through the proxy ${campus.proxyHost} failed`);
  vi.stubEnv('npm_config_https_proxy', campus.proxy);
  expect(await whyUnbuildable(target!)).toBeNull();

  campus.proxied.length = 0;
  vi.stubEnv('HTTPS_PROXY', DEAD_PROXY).stubEnv('NO_PROXY', 'localhost').stubEnv('ELECTRON_BUILDER_CACHE', tempPath('cache'));
  vi.stubEnv('ELECTRON_BUILDER_BINARIES_MIRROR', campus.mirror);
  const checksums = { 'tool.zip': createHash('sha256').update(BODY).digest('hex') };
  const { status, stdout, stderr } = await runScript(`network.routeBuilderDownloads();
    const { downloadBuilderToolset } = await import('app-builder-lib/out/util/electronGet.js');
    const folder = await downloadBuilderToolset(${JSON.stringify({ releaseName: 'away', filenameWithExt: 'tool.zip', checksums })});
    console.log(fs.readFileSync(folder + '/tool', 'utf8'));`);
  expect([status, stdout, campus.proxied], stderr).toEqual([0, expect.stringContaining('the tool'), ['mirror.invalid:443']]);
});
