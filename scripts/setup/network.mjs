import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { constants, createWriteStream, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { pipeline } from 'node:stream/promises';
import { canAccess, IS_PACKAGE } from './paths.mjs';
import { resolveCommand } from './processes.mjs';
import { errorCode, errorMessage, SetupError } from './report.mjs';

/**
 * The scripts reach the network as npm does: with its settings, and through its own library, which also reads HTTPS_PROXY and NO_PROXY.
 * A URL may contain a password, so messages name only hosts.
 */

/** A download is aborted if nothing arrives for this long. */
export const STALL_TIMEOUT_MS = 30_000;
/** It is also aborted if it is not complete after this time. */
const DOWNLOAD_TIMEOUT_MS = 60 * 60 * 1000;
const REDIRECTS_MAX = 20;
const PROXY_SETTINGS = "npm's https-proxy, or HTTPS_PROXY";
const BAD_PROXY = `the proxy's address does not have the form http://[USER:PASSWORD@]HOST:PORT, with signs encoded (%23 for #). Check ${PROXY_SETTINGS}`;
export const UNKNOWN_CERTIFICATE = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/;
/** The variables that decide where a download comes from, and how. */
const NETWORK_VARIABLES = /proxy$|electron_(mirror|custom)|^NODE_(EXTRA_CA_CERTS|USE_SYSTEM_CA)$/i;

/** An `import` of these would read all their lazy exports, and so load Node's `fetch` at the start of every command. */
const [http, https] = [process.getBuiltinModule('node:http'), process.getBuiltinModule('node:https')];

/** Loads a package when it is needed, because this file is imported before node_modules exists. */
const load = createRequire(import.meta.url);

/** A download has failed, and no proxy was involved. */
export class DirectDownloadError extends SetupError {}

/** @typedef {{ host: string, proxy?: string | undefined }} Route the hosts that a request goes to and through, with their ports */

/** @type {NodeJS.ProcessEnv | undefined} */
let npmEnvironment;

/** Returns the variables that npm gives a script. The package's command may have been started without npm, and then asks it. */
function readNpmEnvironment() {
  if (!IS_PACKAGE || process.env.npm_execpath !== undefined) return process.env;
  if (npmEnvironment === undefined) {
    const options = { input: 'console.log(JSON.stringify(process.env))', timeout: STALL_TIMEOUT_MS };
    const { stdout } = spawnSync(...resolveCommand('npm', ['exec', '--offline', '--call', 'node']), options);
    const json = /^\{.*\}$/m.exec(String(stdout))?.[0];
    npmEnvironment = json === undefined ? process.env : /** @type {NodeJS.ProcessEnv} */ (JSON.parse(json));
  }
  return npmEnvironment;
}

/**
 * Returns a setting of npm. npm passes those of its command line and of every .npmrc to a script, with "" for false, and with blank lines
 * between the items of a list. It leaves a variable as the user has spelt it.
 * @param {string} name
 */
function readSetting(name) {
  const variable = `npm_config_${name}`;
  const env = readNpmEnvironment();
  const value = env[variable] ?? Object.entries(env).find(([key]) => key.toLowerCase().replaceAll('-', '_') === variable)?.[1];
  return value === 'false' || value === 'null' ? '' : value;
}

function readAgentOptions() {
  const caFile = readSetting('cafile');
  return {
    proxy: readSetting('https_proxy') || readSetting('proxy') || undefined,
    noProxy: readSetting('noproxy')?.replaceAll('\n\n', ',') || undefined,
    ca: caFile && canAccess(caFile, constants.R_OK) ? readFileSync(caFile, 'utf8') : readSetting('ca') || undefined,
    rejectUnauthorized: readSetting('strict_ssl') !== '',
    localAddress: readSetting('local_address') || undefined,
  };
}

/** Returns the host and port of npm's proxy for HTTPS, or null if it has none. This works before node_modules exists. @throws SetupError */
export function findProxyHost() {
  const proxy = readAgentOptions().proxy || process.env.https_proxy || process.env.HTTPS_PROXY;
  return proxy ? parseProxyHost(proxy) : null;
}

/** @param {string} proxy @throws SetupError also for a sign in the password that would make a part of it the host */
function parseProxyHost(proxy) {
  try {
    const { host, username, password } = new URL(proxy);
    decodeURIComponent(`${username}:${password}`);
    if (host !== '' && !/:\/\/.*[/\\?#].*@/.test(proxy)) return host;
  } catch {
    // The error would quote the password.
  }
  throw new SetupError(BAD_PROXY);
}

/** Returns a text that changes with the mirror, the proxy and the trusted certificates. */
export function hashNetworkSettings() {
  const variables = Object.entries(process.env).filter(([name, value]) => value && NETWORK_VARIABLES.test(name));
  return createHash('sha256')
    .update(JSON.stringify([readAgentOptions(), variables.sort()]))
    .digest('hex');
}

/**
 * @param {URL} url
 * @param {AbortSignal} [signal] closes the connection to a proxy that never answers
 * @returns {import('node:http').Agent & { proxy: { url?: URL }, addRequest(request: import('node:http').ClientRequest, options: object): void }}
 */
function createAgent(url, signal) {
  const { getAgent, cache } = load('@npmcli/agent');
  // An agent from the cache would have an earlier request's signal.
  cache.clear();
  try {
    return getAgent(url, { ...readAgentOptions(), keepAlive: false, signal });
  } catch {
    throw new SetupError(BAD_PROXY);
  }
}

/**
 * Returns an error of one line, with the host, the proxy and the remedy.
 * @param {Route} route
 * @param {string} cause
 */
export function toDownloadError({ host, proxy }, cause) {
  const problem = `the download from ${host}${proxy === undefined ? '' : ` through the proxy ${proxy}`} failed (${cause})`;
  if (UNKNOWN_CERTIFICATE.test(cause))
    return new SetupError(`${problem}. If your network has its own certificate, name it in npm's cafile`);
  if (proxy === undefined) return new DirectDownloadError(`${problem}. Check the network, or set HTTPS_PROXY`);
  if (/[ E]403$/.test(cause)) return new SetupError(`${problem}. Ask the network's administrator to allow ${host}`);
  return new SetupError(`${problem}. Check ${/[ E]40[17]$/.test(cause) ? 'the user and password in ' : ''}${PROXY_SETTINGS}`);
}

/**
 * Sends one GET request, and passes the response to `read`, whatever its status.
 * @template T
 * @param {URL} url
 * @param {AbortSignal} signal
 * @param {(response: import('node:http').IncomingMessage, route: Route) => Promise<T> | T} read
 * @throws SetupError from `toDownloadError`, also if `read` throws
 */
export async function request(url, signal, read) {
  const agent = createAgent(url, signal);
  const route = { host: url.host, proxy: agent.proxy.url && parseProxyHost(agent.proxy.url.href) };
  const outgoing = (url.protocol === 'https:' ? https : http).get(url, { agent, signal, headers: { 'user-agent': 'node' } });
  // After the response has begun, it reports the errors.
  outgoing.on('error', () => undefined);
  try {
    const [response] = await once(outgoing, 'response', { signal });
    // The library passes a proxy's refusal on as if the server had sent it.
    if (url.protocol === 'https:' && !response.socket.encrypted) throw new Error(`the proxy refuses with status ${response.statusCode}`);
    return await read(response, route);
  } catch (error) {
    if (errorCode(error) === 'ENOSPC' || 'path' in Object(error)) throw error;
    throw toDownloadError(route, signal.aborted ? errorMessage(signal.reason) : (errorCode(error) ?? errorMessage(error)));
  } finally {
    outgoing.destroy();
  }
}

/**
 * Downloads a file, and passes the share that has arrived to `progress`, for example "40 %". The caller must verify its checksum.
 * @param {string | URL} source
 * @param {string} file
 * @param {(text: string) => void} progress
 * @returns {Promise<Route>} where it came from, after all redirects
 * @throws SetupError if the server refuses, the connection fails, nothing arrives for `stallMs`, or the download takes over an hour
 */
export async function fetchFile(source, file, stallMs = STALL_TIMEOUT_MS, progress = () => undefined) {
  const controller = new AbortController();
  const stallTimer = setTimeout(() => controller.abort(`nothing arrived for ${stallMs / 1000} s`), stallMs);
  const totalTimer = setTimeout(() => controller.abort('it took over an hour'), DOWNLOAD_TIMEOUT_MS);
  /** @type {(url: URL, redirects: number) => Promise<Route>} */
  const follow = async (url, redirects) => {
    const next = await request(url, controller.signal, async (response, route) => {
      const { statusCode = 0, headers } = response;
      if (Math.floor(statusCode / 100) === 3 && headers.location && redirects < REDIRECTS_MAX) return new URL(headers.location, url);
      if (statusCode !== 200) throw new Error(`HTTP status ${statusCode}`);
      let bytes = 0;
      response.on('data', (chunk) => {
        stallTimer.refresh();
        bytes += chunk.length;
        progress(`${Math.floor((100 * bytes) / Number(headers['content-length'] ?? Infinity))} %`);
      });
      await pipeline(response, createWriteStream(file));
      return route;
    });
    return next instanceof URL ? follow(next, redirects + 1) : next;
  };
  try {
    return await follow(new URL(source), 0);
  } finally {
    clearTimeout(stallTimer);
    clearTimeout(totalTimer);
  }
}

/** Makes electron-builder, which has no option for it, download its tools with npm's settings too. */
export function routeBuilderDownloads() {
  // The library reads these variables when it is loaded. If electron-builder saw them, it would ignore all other settings.
  load('@npmcli/agent');
  for (const name of Object.keys(process.env)) if (/^https?_proxy$/i.test(name)) delete process.env[name];
  /** @type {(outgoing: import('node:http').ClientRequest, options: object) => void} */
  const addRequest = (outgoing, options) =>
    createAgent(new URL(`${outgoing.protocol}//${outgoing.getHeader('host')}`)).addRequest(outgoing, options);
  for (const { globalAgent } of [http, https]) Object.assign(globalAgent, { addRequest });
}
