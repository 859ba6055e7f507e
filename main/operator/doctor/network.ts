import { lookup, Resolver } from 'node:dns/promises';
import https from 'node:https';
import net from 'node:net';
import os from 'node:os';
import type { PrinterState } from '../../../shared/api/printing';
import type { StatusResponse } from '../../../shared/commands/status';
import { certificateName, type KioskSpec, type SiteFile } from '../../../shared/domain/site';
import { findEndpoint } from '../../client/address';
import { Connection } from '../../client/connection';
import { isLoopback, listenHost } from '../../mesh/addresses';
import { describeCertificateFault, isCertificateFault } from '../../mesh/refusals';
import { CupsSpooler, type Spooler } from '../../printing';
import type { Bundle } from '../../site/load';
import { isInstalled, toolCommand } from '../../site/remedies';
import { withTimeout } from '../../timeout';
import { badCheck, type Check, goodCheck, warningCheck } from './checks';

const LOCAL_HOST = '127.0.0.1';
const PEER_TIMEOUT_MS = 3_000;
const MS_PER_SECOND = 1_000;
/** Thresholds for clock skew. It affects certificates and reports, but not sales. */
const SKEW_WARNING_S = 5;
const SKEW_BAD_S = 300;

/** Returns the status of the kiosk that uses this data folder, or null if it is not running. */
export async function fetchStatus(data: string): Promise<StatusResponse | null> {
  try {
    const connection = await Connection.open(await findEndpoint(data));
    const response = await connection.execute({ op: 'status' });
    connection.close();
    return response.ok && response.op === 'status' ? response : null;
  } catch {
    return null;
  }
}

export function checkStatus(status: StatusResponse | null, kiosk: number, siteFile: string): Check {
  if (status === null)
    return warningCheck(
      'kiosk',
      'it does not run, or was started by another user',
      isInstalled() ? 'start Quorum Kiosk from the menu' : `start it: ${toolCommand('kiosk')} ${kiosk} --site ${siteFile}`,
    );
  if (status.problem !== null) return badCheck('kiosk', `it sells nothing: ${status.problem}`);
  if (status.role === 'removed')
    return badCheck('kiosk', 'it was removed from the site', `add it again: add_kiosk ${kiosk}, at a kiosk that sells`);
  if (!status.majority)
    return badCheck(
      'kiosk',
      `it runs and reaches no majority: linked with ${status.connected.join(', ') || 'nobody'} of the members ${status.members.join(', ')}`,
      status.notSelling ?? 'start the others, or mend the network: see the peers below',
    );
  if (status.lost.includes(kiosk))
    return warningCheck('kiosk', 'it sells, but has no vote, as it lost its data', `at any kiosk that sells: change readmit ${kiosk}`);
  return goodCheck('kiosk', `it runs (${status.role}, version ${status.version}) and reaches a majority`);
}

/** Checks that the port is free or, if the kiosk is running, that the kiosk itself is listening on it. */
export async function checkPort(site: SiteFile, self: KioskSpec, bundle: Bundle | null, isRunning: boolean): Promise<Check> {
  const name = 'port';
  const { port } = self;
  const host = listenHost(site, self);
  if (isRunning && bundle !== null) {
    const result = await probe({ ...self, host: host ?? LOCAL_HOST }, bundle);
    if (result.kind === 'response' && result.commonName === certificateName(self.id)) return goodCheck(name, `${port} is this kiosk's`);
  }
  const errorCode = await new Promise<string | null>((resolve) => {
    const server = net.createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? 'unknown'));
    server.listen(port, host, () => server.close(() => resolve(null)));
  });
  if (errorCode === null) return goodCheck(name, `${port} is free`);
  if (errorCode === 'EADDRINUSE')
    return badCheck(
      name,
      `${port} is in use by another program`,
      'end that program, or give this kiosk another port in its site file; the others learn of it',
    );
  return badCheck(name, `${port} can't be listened on (${errorCode})`, 'choose a port from 1024 on in the site file');
}

/** Checks that the kiosk's host in the site file resolves to this machine. Only peers depend on it: the kiosk listens on all addresses. */
export async function checkAddress(site: SiteFile, self: KioskSpec): Promise<Check> {
  const name = 'address';
  const { host } = self;
  if (listenHost(site, self) !== undefined) return goodCheck(name, `${host}, as all kiosks of this site are on one machine`);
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

export async function checkPeer(site: SiteFile, peer: KioskSpec, bundle: Bundle): Promise<readonly Check[]> {
  const name = `kiosk ${peer.id}`;
  const address = `${peer.host}:${peer.port}`;
  const resolvedAddresses = await resolveHost(peer.host);
  if (listenHost(site, peer) === undefined && resolvedAddresses.length > 0 && resolvedAddresses.every(isLoopback))
    return [
      badCheck(name, `${peer.host} leads to this machine itself`, 'correct its host in the site file, or the hosts file of this machine'),
    ];
  const startedAt = Date.now();
  const result = await probe(peer, bundle);
  const elapsedMs = Date.now() - startedAt;
  if (result.kind === 'error') return [explainProbeError(peer, result.code)];
  if (result.commonName !== certificateName(peer.id))
    return [
      badCheck(
        name,
        `at ${address} answers ${result.commonName}`,
        `correct the address of one of them: change address ${peer.id} HOST:PORT`,
      ),
    ];
  return [goodCheck(name, `answers at ${address} in ${elapsedMs} ms`), checkClock(peer.id, result.date, (startedAt + Date.now()) / 2)];
}

function explainProbeError({ id, host, port }: KioskSpec, code: string): Check {
  const name = `kiosk ${id}`;
  const address = `${host}:${port}`;
  if (isCertificateFault(code)) {
    const remedy =
      'set the clocks of both machines; if they are right, renew the certificates where the site was made, or correct the address';
    return badCheck(name, `at ${address}: ${describeCertificateFault(code)}`, remedy);
  }
  if (code === 'ECONNREFUSED')
    return warningCheck(
      name,
      `nothing listens at ${address}`,
      `start kiosk ${id} there, or correct its address: change address ${id} HOST:PORT`,
    );
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return badCheck(name, `the name ${host} is not known here`, "correct its host in the site file, or the network's name service");
  if (code === 'ECONNRESET' || code === 'EPROTO') {
    const remedy = "is it this site's kiosk, and does it take this kiosk's certificate? Look at its log file";
    return badCheck(name, `at ${address} something hangs up at once`, remedy);
  }
  const remedy = 'is the machine on, and the cable in? One of the two firewalls must let the other kiosk in';
  return badCheck(name, `${address} does not answer (${code})`, remedy);
}

function checkClock(kiosk: number, peerTime: number, localTime: number): Check {
  const name = `clock of kiosk ${kiosk}`;
  if (Number.isNaN(peerTime)) return warningCheck(name, 'it does not tell its time', `update kiosk ${kiosk}`);
  // The Date header is truncated to whole seconds, so add half a second.
  const skewSeconds = Math.abs(peerTime + MS_PER_SECOND / 2 - localTime) / MS_PER_SECOND;
  const what = skewSeconds < 1 ? 'agrees with this one' : `${skewSeconds.toFixed(0)} s apart from this one`;
  const remedy = 'set both clocks by the network (NTP): on Debian, apt install systemd-timesyncd';
  if (skewSeconds > SKEW_BAD_S) return badCheck(name, what, remedy);
  return skewSeconds > SKEW_WARNING_S ? warningCheck(name, what, remedy) : goodCheck(name, what);
}

type ProbeResult =
  { readonly kind: 'response'; readonly commonName: string; readonly date: number } | { readonly kind: 'error'; readonly code: string };

/** Makes one HTTPS request to a kiosk, and returns the name in its certificate and its time, in ms since 1970. */
function probe({ host, port }: KioskSpec, bundle: Bundle): Promise<ProbeResult> {
  const controller = new AbortController();
  const result = new Promise<ProbeResult>((resolve) => {
    let commonName = 'nobody';
    const request = https.get(
      {
        host,
        port,
        path: '/',
        ...bundle,
        agent: false,
        signal: controller.signal,
        checkServerIdentity: (_host, certificate) => {
          commonName = String(certificate.subject?.CN);
          return undefined;
        },
      },
      (response) => {
        response.destroy();
        resolve({ kind: 'response', commonName, date: Date.parse(response.headers.date ?? '') });
      },
    );
    request.on('error', (error: NodeJS.ErrnoException) => resolve({ kind: 'error', code: error.code ?? error.message }));
  });
  return withTimeout(result, PEER_TIMEOUT_MS, host).catch(() => {
    controller.abort();
    return { kind: 'error', code: 'no answer' };
  });
}

const PRINTER_PROBLEMS: Readonly<Record<Exclude<PrinterState, 'ready' | 'untold'>, readonly [what: string, remedy: string]>> = {
  out_of_paper: ['out of paper', 'add paper; printing then continues by itself'],
  stopped: ['stopped', 'see to paper and jams, then: cupsenable NAME'],
  unreachable: ['cannot be reached', 'check that it is switched on and plugged in; it then reconnects by itself'],
  none: ['gone', 'choose another printer at the kiosk'],
};

export async function checkPrinter(spooler: Pick<Spooler, 'printers'> = new CupsSpooler()): Promise<readonly Check[]> {
  if (process.platform === 'win32') return [goodCheck('printer', "Windows tells of its printers in the kiosk's window alone")];
  const pdfAdvice = 'or go on with the PDF folder';
  const printers = await spooler.printers();
  if (printers === null)
    return [
      warningCheck(
        'printer',
        'no printing system answers here: tickets go to the PDF folder',
        `on Debian: apt install cups; if it is installed, systemctl start cups; ${pdfAdvice}`,
      ),
    ];
  if (printers.length === 0)
    return [
      warningCheck('printer', 'no printer is set up: tickets go to the PDF folder', `set it up at http://localhost:631, ${pdfAdvice}`),
    ];
  // One ready printer is enough, so if there is one, problems with the others are only warnings.
  const reportProblem = printers.some(({ state }) => isReady(state)) ? warningCheck : badCheck;
  return printers.map(({ label, name, state, detail }) => {
    if (isReady(state)) return goodCheck('printer', label);
    const [what, remedy] = PRINTER_PROBLEMS[state];
    return reportProblem('printer', `${label}: ${what}${detail === null ? '' : ` (${detail})`}`, remedy.replace('NAME', name ?? label));
  });
}

function isReady(state: PrinterState): state is 'ready' | 'untold' {
  return state === 'ready' || state === 'untold';
}
