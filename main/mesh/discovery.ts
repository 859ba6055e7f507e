import type { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Bonjour } from 'bonjour-service';
import { kioskIdSchema } from '../../shared/ballot';
import { type KioskSpec, portSchema } from '../../shared/domain/site';
import { hashText } from '../hash';
import { withTimeout } from '../timeout';
import { isLoopback } from './addresses';
import type { Address, PeerAddress } from './options';

const SERVICE_TYPE = 'quorum-kiosk';
const SERVICE_NAME = `_${SERVICE_TYPE}._tcp.local`;
const SITE_HASH_LENGTH = 16;
const QUERY_INTERVAL_MS = 15_000;
const UNPUBLISH_TIMEOUT_MS = 500;
const LOOPBACK_OPTIONS = { interface: '127.0.0.1', bind: '0.0.0.0' };
/** How many queries a search sends. Several are needed because multicast packets can be lost. */
const SEARCH_QUERIES = 4;
/** How long a search waits for answers after each query. */
const SEARCH_WAIT_MS = 750;
/** The maximum number of addresses that one search reports. The limit is needed because anybody can forge mDNS answers. */
const SEARCH_RESULTS_MAX = 100;

export interface DiscoveryOptions {
  readonly uid: string;
  readonly self: KioskSpec;
  /** Called with the address of a possible kiosk of this site. mDNS is unauthenticated, so the address may be forged. */
  readonly onFound: (address: PeerAddress) => void;
  readonly log: (line: string) => void;
}

/** The part of multicast-dns, a dependency of bonjour-service, that is used here. */
interface MulticastDns extends EventEmitter {
  query(name: string, type: 'PTR'): void;
}

interface DnsResponse {
  readonly answers: readonly DnsRecord[];
  readonly additionals: readonly DnsRecord[];
}

interface DnsRecord {
  readonly type: string;
  readonly name: string;
  readonly data: unknown;
}

/** Finds kiosks of this site on the same network by multicast DNS, even if the site file and the log have wrong addresses. */
export class Discovery {
  private readonly bonjour: Bonjour;
  private readonly queryTimer: NodeJS.Timeout;
  private failed = false;

  constructor(private readonly options: DiscoveryOptions) {
    const { uid, self } = options;
    // Publish only a hash of the site's uid.
    const siteHash = hashText(uid).slice(0, SITE_HASH_LENGTH);
    const namePattern = new RegExp(`^${SERVICE_TYPE}-${siteHash}-(\\d+)\\.`);
    const onKiosk = (name: string, address: Address) => {
      const parsedId = kioskIdSchema.safeParse(Number(namePattern.exec(name)?.[1]));
      if (parsedId.success && parsedId.data !== self.id) options.onFound({ kiosk: parsedId.data, ...address });
    };
    // If the site runs on a single machine, announce this kiosk on the loopback interface only.
    const { bonjour, sendQuery } = openMdns(isLoopback(self.host), onKiosk, (error) => this.fail(error));
    this.bonjour = bonjour;
    this.bonjour.publish({
      name: `${SERVICE_TYPE}-${siteHash}-${self.id}`,
      type: SERVICE_TYPE,
      port: self.port,
      probe: false,
      disableIPv6: true,
    });
    sendQuery();
    this.queryTimer = setInterval(sendQuery, QUERY_INTERVAL_MS);
    this.queryTimer.unref();
  }

  /** Withdraws the mDNS announcement, waiting at most `UNPUBLISH_TIMEOUT_MS`. */
  close(): Promise<void> {
    clearInterval(this.queryTimer);
    if (this.failed) return Promise.resolve();
    const unpublished = new Promise<void>((resolve) => this.bonjour.unpublishAll(() => this.bonjour.destroy(() => resolve())));
    return withTimeout(unpublished, UNPUBLISH_TIMEOUT_MS, 'the announcement').catch(() => undefined);
  }

  private fail(error: Error): void {
    if (this.failed) return;
    this.failed = true;
    this.options.log(`can't search this network for kiosks (${error.message}); only known addresses are tried`);
  }
}

/**
 * Searches the network and this machine for kiosks of any site, and calls `onFound` once for each address. The search ends after 3 seconds,
 * or when `signal` is aborted.
 */
export async function searchKiosks(signal: AbortSignal, onFound: (address: Address) => void): Promise<void> {
  const found = new Set<string>();
  const onKiosk = (_name: string, address: Address) => {
    const key = `${address.host} ${address.port}`;
    if (found.has(key) || found.size >= SEARCH_RESULTS_MAX) return;
    found.add(key);
    onFound(address);
  };
  // Socket errors are ignored. The search then finds nothing, and the user is asked for the address.
  const sockets = [false, true].map((isLocal) => openMdns(isLocal, onKiosk, () => undefined));
  for (let query = 0; query < SEARCH_QUERIES && !signal.aborted; query++) {
    for (const { sendQuery } of sockets) sendQuery();
    await sleep(SEARCH_WAIT_MS, undefined, { signal }).catch(() => undefined);
  }
  for (const { bonjour } of sockets) bonjour.destroy();
}

/**
 * Opens an mDNS socket on the network or, if `isLocal`, on loopback. `onKiosk` gets the service name of each kiosk that announces itself.
 */
function openMdns(isLocal: boolean, onKiosk: (name: string, address: Address) => void, onError: (error: Error) => void) {
  const bindOptions: object = isLocal ? LOOPBACK_OPTIONS : {};
  const bonjour = new Bonjour(bindOptions, onError);
  const { mdns } = (bonjour as unknown as { readonly server: { readonly mdns: MulticastDns } }).server;
  // bonjour-service does not handle socket errors such as a port in use, and an unhandled `error` event would end the process.
  mdns.on('error', onError);
  mdns.on('response', ({ answers, additionals }: DnsResponse, { address: host }: { readonly address: string }) => {
    for (const { type, name, data } of [...answers, ...additionals]) {
      if (type !== 'SRV' || !name.endsWith(`.${SERVICE_NAME}`)) continue;
      const port = portSchema.safeParse((data as { readonly port: number }).port);
      if (port.success) onKiosk(name, { host, port: port.data });
    }
  });
  return { bonjour, sendQuery: () => mdns.query(SERVICE_NAME, 'PTR') };
}
