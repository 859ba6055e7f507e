import { existsSync } from 'node:fs';
import path from 'node:path';
import { run } from './command.mjs';
import { makeUserFolder } from './folders.mjs';
import { ROOT, readJson } from './paths.mjs';
import { errorMessage, SetupError, step } from './report.mjs';

/** @typedef {Record<string, { version: string, optional?: boolean }>} Packages by their folders */

/** Every command asks this file whether the dependencies are fresh, and should not wait for Node's `https` to load. */
const loadNetwork = () => import('./network.mjs');

/**
 * Reports whether node_modules has what the lock file names, whoever has installed it. npm writes its list of installed packages last. An
 * npm that was interrupted may leave an old list, and one that was told to omit packages lists too few.
 */
export function areDependenciesFresh() {
  try {
    /** @type {Packages} */
    const { '': _, ...wanted } = readJson(path.join(ROOT, 'package-lock.json')).packages;
    /** @type {Packages} */
    const listed = readJson(path.join(ROOT, 'node_modules', '.package-lock.json')).packages;
    /** @param {[string, Packages[string]]} entry */
    const isThere = ([folder, { version }]) => listed[folder]?.version === version && existsSync(`${ROOT}/${folder}/package.json`);
    // The tools' native code is in optional packages, of which each system gets only its own.
    const required = Object.entries(wanted).filter(([folder, { optional }]) => !optional || folder in listed);
    return required.every(isThere) && required.some(([, { optional }]) => optional);
  } catch {
    return false;
  }
}

export async function installDependencies() {
  if (areDependenciesFresh()) return;
  // npm would advise sudo.
  if (process.env.npm_config_cache) makeUserFolder(process.env.npm_config_cache, 'npm_config_cache');
  const proxy = (await loadNetwork()).findProxyHost();
  await step(`dependencies (npm ci${proxy === null ? '' : `, with the proxy ${proxy}`}; half a minute or more)`, async () => {
    if (proxy !== null) await checkProxy(proxy);
    // No dependency has a script that may run, and our own `prepare` would only do the next step's work. `npm pack` may pass a dry run on.
    const options = ['--ignore-scripts', '--no-dry-run', '--include=dev', '--include=optional'];
    await run('npm', ['ci', ...options, '--loglevel=error', '--no-audit', '--no-fund', '--no-update-notifier'], { cwd: ROOT });
    // npm 10.8 may report success after its connections have failed.
    if (!areDependenciesFresh())
      throw new SetupError('npm ci ended, but packages are missing. Check the network with npm ping, and try again.');
  });
}

/** `npm ci` hangs, or retries for minutes, if it can't pass the proxy. Other failures may be passing. @param {string} proxy */
async function checkProxy(proxy) {
  const { STALL_TIMEOUT_MS, toDownloadError, UNKNOWN_CERTIFICATE } = await loadNetwork();
  // A registry may lack `ping`.
  const args = ['view', 'yauzl', 'version', '--loglevel=error', '--fetch-retries=0', '--no-update-notifier'];
  const output = await run('npm', args, { cwd: ROOT, timeoutMs: STALL_TIMEOUT_MS }).catch(errorMessage);
  const code = /\bcode:? '?([A-Z]\w+)/.exec(output)?.[1] ?? '';
  if (/^E(40[137]|CONNREFUSED|NOTFOUND|AI_AGAIN)$/.test(code) || UNKNOWN_CERTIFICATE.test(code))
    throw toDownloadError({ host: "npm's registry", proxy }, code);
}
