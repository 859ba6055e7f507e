// @slow: it starts programs.

import { cp, mkdir, writeFile } from 'node:fs/promises';
import http from 'node:http';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { clearNetworkSettings, listen, startCampus } from './testing/campus';

const WANTED = {
  react: { version: '1' },
  vite: { version: '1' },
  linux: { version: '1', optional: true },
  mac: { version: '1', optional: true },
};
const { react, vite, linux } = WANTED;

it.each<[string, object | null, readonly string[], boolean]>([
  ['all that this system needs', { react, vite, linux }, ['react', 'vite', 'linux'], true],
  ['no list, after an interrupted npm', null, ['react', 'vite', 'linux'], false],
  ['an empty package', { react, vite, linux }, ['react', 'vite'], false],
  ['no build tools, after NODE_ENV=production', { react, linux }, ['react', 'linux'], false],
  ['no native code, after --omit=optional', { react, vite }, ['react', 'vite'], false],
  ['an older version', { react: { version: '0' }, vite, linux }, ['react', 'vite', 'linux'], false],
])('node_modules with %s', async (_, listed, folders, isFresh) => {
  const format = (packages: object) =>
    JSON.stringify({ packages: Object.fromEntries(Object.entries(packages).map(([name, entry]) => [`node_modules/${name}`, entry])) });
  await cp(import.meta.dirname, tempPath('scripts/setup'), { recursive: true });
  await writeFile(tempPath('package-lock.json'), format(WANTED));
  for (const name of folders) {
    await mkdir(tempPath('node_modules', name), { recursive: true });
    await writeFile(tempPath('node_modules', name, 'package.json'), '{}');
  }
  if (listed !== null) await writeFile(tempPath('node_modules/.package-lock.json'), format(listed));
  const { areDependenciesFresh } = await import(tempPath('scripts/setup/dependencies.mjs'));
  expect(areDependenciesFresh()).toBe(isFresh);
});

async function install(): Promise<void> {
  await cp(import.meta.dirname, tempPath('scripts/setup'), { recursive: true });
  await (await import(tempPath('scripts/setup/dependencies.mjs'))).installDependencies();
}

it("names the remedy if npm can't write its cache", async () => {
  vi.stubEnv('npm_config_cache', `${import.meta.filename}/cache`);
  await expect(install()).rejects.toThrow('set npm_config_cache');
});

it.each([
  ['http://mia:hunter2@<host>', '(E407). Check the user and password'],
  ['http://mia:s%40cret@<host>', "name it in npm's cafile"],
  ['http://127.0.0.1:1', 'through the proxy 127.0.0.1:1 failed (ECONNREFUSED)'],
  ['http://<blocking>', "administrator to allow npm's registry"],
  ['http://mia:p@hunter2#1@<host>', 'signs encoded'],
])('stops before npm ci hangs at the proxy %s', async (proxy, remedy) => {
  const { proxyHost, mirror } = await startCampus((_, response) => response.end());
  const blocking = await listen(
    http.createServer().on('connect', (_, socket) => socket.end('HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n')),
  );
  clearNetworkSettings();
  vi.stubEnv('npm_config_cache', tempPath('cache')).stubEnv('npm_config_registry', mirror);
  vi.stubEnv('npm_config_https_proxy', proxy.replace('<host>', proxyHost).replace('<blocking>', `127.0.0.1:${blocking}`));
  await expect(install()).rejects.toThrow(remedy);
});
