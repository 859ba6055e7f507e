import { lookup, Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import https from 'node:https';
import os from 'node:os';
import type { Refusal } from '../../../../shared/api/responses';
import type { StatusResponse } from '../../../../shared/commands/site/status';
import type { Check } from '../../../../shared/domain/site/findings';
import type { KioskSpec, SiteFile } from '../../../../shared/domain/site/site';
import { findEndpoint } from '../../../io/client/address';
import { Connection } from '../../../io/client/connection';
import { chooseListenHost, isLoopback, probePort } from '../../../io/mesh/addresses';
import { checkKey } from '../../../io/mesh/admission';
import { connectTls, createAgent } from '../../../io/mesh/tls';
import { isInstalled, packageCommand, toolCommand } from '../../../io/site/remedies';
import type { LoadedSiteFiles } from '../../../io/site/siteFiles';
import { withTimeout } from '../../../lib/timeout';
import { badCheck, goodCheck, warningCheck } from './localChecks';

const LOCAL_HOST = '127.0.0.1';
const PEER_TIMEOUT_MS = 3_000;
/** A packet that is lost while connecting is sent again after this time. */
const PEER_SLOW_MS = 1_000;

type Keys = Pick<LoadedSiteFiles, 'keys' | 'keyring'>;

/** Returns the answer to `status` of the kiosk that uses this data folder, or null if it is not running. */
export async function fetchStatus(data: string): Promise<StatusResponse | Refusal | null> {
  const connection = await findEndpoint(data)
    .then(Connection.open)
    .catch(() => null);
  const response = await connection?.execute({ op: 'status', checks: true });
  connection?.close();
  return (response as StatusResponse | Refusal | undefined) ?? null;
}

/** Checks that the kiosk is running and can sell. `status` is the result of `fetchStatus`. */
export function checkStatus(status: StatusResponse | Refusal | null, kiosk: number, siteFile: string): Check {
  if (status === null)
    return warningCheck(
      'kiosk',
      'it does not run, or was started by another user, so its links, clock, free space, printer and backups are not checked',
      isInstalled()
        ? packageCommand() === undefined
          ? 'start Quorum Kiosk from the menu'
          : `start it: ${toolCommand('kiosk')}`
        : `start it: ${toolCommand('kiosk')} ${kiosk} --site ${siteFile}`,
    );
  if (!status.ok) return badCheck('kiosk', `it runs, but gives no status (${status.message})`, 'end it, and start it again');
  if (status.notSelling !== null) return badCheck('kiosk', 'it runs, but is not selling with the others', status.notSelling);
  return goodCheck('kiosk', `it runs (${status.role}, version ${status.version}) and sells`);
}

/** Checks that the port is free or, if the kiosk is running, that the kiosk itself is listening on it. */
export async function checkPort(site: SiteFile, self: KioskSpec, keys: Keys | null, isRunning: boolean): Promise<Check> {
  const name = 'port';
  const { port } = self;
  const host = chooseListenHost(site, self);
  if (isRunning && keys !== null) {
    const result = await probe({ ...self, host: host ?? LOCAL_HOST }, keys);
    if (result.kind === 'response') return goodCheck(name, `${port} is this kiosk's`);
  }
  const error = await probePort(port, host);
  if (error === null) return goodCheck(name, `${port} is free`);
  if (error.code === 'EADDRINUSE')
    return badCheck(
      name,
      `${port} is in use by another program`,
      'end that program, or give this kiosk another port in its site file; the others learn of it',
    );
  return badCheck(name, `${port} can't be listened on (${error.code ?? 'unknown'})`, 'choose a port from 1024 on in the site file');
}

/**
 * Checks that the kiosk's host in the site file resolves to this machine. The other kiosks need that host to reach it. The kiosk itself
 * listens on all interfaces.
 */
export async function checkAddress(site: SiteFile, self: KioskSpec): Promise<Check> {
  const name = 'address';
  const { host } = self;
  if (chooseListenHost(site, self) !== undefined) return goodCheck(name, `${host}, as all kiosks of this site are on one machine`);
  const localAddresses = Object.values(os.networkInterfaces()).flatMap((addresses) =>
    (addresses ?? []).filter(({ internal, scopeid }) => !internal && !scopeid).map(({ address }) => address),
  );
  if (localAddresses.length === 0) return badCheck(name, 'this machine has no network address now', 'plug the cable in, or join the Wi-Fi');
  const remedy = `put an address of this machine into the site file (${localAddresses.join(' or ')}), or correct the name service`;
  if (isLoopback(host)) return badCheck(name, `others can't reach this kiosk at ${host}`, remedy);
  const resolvedAddresses = await resolveHost(host);
  // Debian maps the machine's own name to a loopback address. In that case, query DNS to see the address that other kiosks get.
  const externalAddresses = resolvedAddresses.length > 0 && resolvedAddresses.every(isLoopback) ? await queryDns(host) : resolvedAddresses;
  if (externalAddresses.some((address) => localAddresses.includes(address))) return goodCheck(name, `${host} leads to this machine`);
  if (externalAddresses.length > 0)
    return badCheck(
      name,
      `the site file says ${host}${externalAddresses.includes(host) ? '' : ` (${externalAddresses.join(', ')})`}, and this machine is ${localAddresses.join(', ')}`,
      remedy,
    );
  return warningCheck(name, `no name service knows ${host}`, `the others need it in their hosts files; or ${remedy}`);
}

function queryDns(host: string): Promise<readonly string[]> {
  const resolver = new Resolver();
  return withTimeout(resolver.resolve4(host), PEER_TIMEOUT_MS, host)
    .catch(() => [])
    .finally(() => resolver.cancel());
}

async function resolveHost(host: string): Promise<readonly string[]> {
  return (await withTimeout(lookup(host, { all: true }), PEER_TIMEOUT_MS, host).catch(() => [])).map(({ address }) => address);
}

/** Checks that another kiosk is reachable. */
export async function checkPeer(site: SiteFile, peer: KioskSpec, keys: Keys): Promise<Check> {
  const name = `kiosk ${peer.id}`;
  const address = `${peer.host}:${peer.port}`;
  const resolvedAddresses = await resolveHost(peer.host);
  if (chooseListenHost(site, peer) === undefined && resolvedAddresses.length > 0 && resolvedAddresses.every(isLoopback))
    return badCheck(
      name,
      `${peer.host} leads to this machine itself`,
      'correct its host in the site file, or the hosts file of this machine',
    );
  const startedAt = Date.now();
  const result = await probe(peer, keys);
  const elapsedMs = Date.now() - startedAt;
  if (result.kind === 'error') return explainProbeError(peer, result.code);
  if (result.kind === 'wrong-peer')
    return badCheck(name, `at ${address}: ${result.why}`, `if the address is wrong, correct it: change address ${peer.id} HOST:PORT`);
  const what = `answers at ${address} in ${elapsedMs} ms`;
  return elapsedMs < PEER_SLOW_MS ? goodCheck(name, what) : warningCheck(name, `${what}, which is slow`, 'check the cables or the Wi-Fi');
}

function explainProbeError({ id, host, port }: KioskSpec, code: string): Check {
  const name = `kiosk ${id}`;
  const address = `${host}:${port}`;
  if (code === 'ECONNREFUSED')
    return warningCheck(
      name,
      `nothing listens at ${address}`,
      `start kiosk ${id} there, or correct its address: change address ${id} HOST:PORT`,
    );
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return badCheck(name, `the name ${host} is not known here`, "correct its host in the site file, or the network's name service");
  if (code === 'ECONNRESET' || code === 'EPIPE' || code === 'EPROTO' || code.startsWith('ERR_SSL')) {
    const remedy = "is it this site's kiosk, and does it know this kiosk's key? Look at its log file";
    return badCheck(name, `at ${address} something hangs up at once`, remedy);
  }
  const remedy = 'is the machine on, and the cable in? One of the two firewalls must let the other kiosk in';
  return badCheck(name, `${address} does not answer (${code})`, remedy);
}

type ProbeResult =
  { readonly kind: 'response' } | { readonly kind: 'wrong-peer'; readonly why: string } | { readonly kind: 'error'; readonly code: string };

/**
 * Connects to a kiosk in the same way as the mesh, and sends a request, which it answers only if it accepts our key. The request is sent
 * only if the peer presents the expected kiosk's key.
 */
async function probe({ id, host, port }: KioskSpec, { keys, keyring }: Keys): Promise<ProbeResult> {
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(() => controller.abort(), PEER_TIMEOUT_MS);
  try {
    const { socket, peer } = await connectTls({ host, port, keys, signal });
    const key = checkKey({ keyring }, peer);
    if (!key.ok) return { kind: 'wrong-peer', why: key.message };
    if (key.kiosk !== id) return { kind: 'wrong-peer', why: `kiosk ${key.kiosk} answers` };
    const request = https.get({ host, port, agent: createAgent(socket) }).on('error', () => undefined);
    const [response] = (await once(request, 'response', { signal })) as [IncomingMessage];
    response.destroy();
    return { kind: 'response' };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { kind: 'error', code: signal.aborted ? 'no answer' : (code ?? message) };
  } finally {
    clearTimeout(timer);
    controller.abort();
  }
}
