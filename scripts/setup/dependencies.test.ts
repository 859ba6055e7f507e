import { cp, mkdir, writeFile } from 'node:fs/promises';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { clearNetworkSettings, startCampus } from './testing/campus';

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

it("names the remedy if npm can't write its cache, or if the proxy refuses the password", async () => {
  await cp(import.meta.dirname, tempPath('scripts/setup'), { recursive: true });
  const { installDependencies } = await import(tempPath('scripts/setup/dependencies.mjs'));
  const { proxyHost, mirror, caFile } = await startCampus((_, response) => response.end());
  clearNetworkSettings();
  vi.stubEnv('npm_config_cache', `${caFile}/cache`).stubEnv('npm_config_registry', mirror);
  await expect(installDependencies()).rejects.toThrow('set npm_config_cache');
  vi.stubEnv('npm_config_cache', tempPath('cache')).stubEnv('npm_config_https_proxy', `http://mia:hunter2@${proxyHost}`);
  await expect(installDependencies()).rejects.toThrow(`The proxy ${proxyHost} refuses npm.`);
});
