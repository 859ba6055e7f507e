import { createHash } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import { Bonjour } from 'bonjour-service';
import { kioskIdSchema } from '../../shared/ballot';
import type { KioskSpec } from '../../shared/domain/site';
import { withTimeout } from '../timeout';
import { isLoopback } from './addresses';
import type { PeerAddress } from './index';

const SERVICE_TYPE = 'quorum-kiosk';
const SITE_HASH_LENGTH = 16;
const QUERY_INTERVAL_MS = 15_000;
const UNPUBLISH_TIMEOUT_MS = 500;
const LOOPBACK = '127.0.0.1';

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
    const siteHash = createHash('sha256').update(uid).digest('hex').slice(0, SITE_HASH_LENGTH);
    const namePattern = new RegExp(`^${SERVICE_TYPE}-${siteHash}-(\\d+)\\._${SERVICE_TYPE}\\._tcp\\.local$`);
    // A site on one machine is announced only on that machine.
    const bindOptions: object = isLoopback(self.host) ? { interface: LOOPBACK, bind: '0.0.0.0' } : {};
    this.bonjour = new Bonjour(bindOptions, (error: Error) => this.fail(error));
    const { mdns } = (this.bonjour as unknown as { readonly server: { readonly mdns: MulticastDns } }).server;
    // bonjour-service does not handle socket errors such as a port in use, and an unhandled `error` event would end the process.
    mdns.on('error', (error: Error) => this.fail(error));
    mdns.on('response', ({ answers, additionals }: DnsResponse, { address }: { readonly address: string }) => {
      for (const { type, name, data } of [...answers, ...additionals]) {
        const parsedId = kioskIdSchema.safeParse(Number(namePattern.exec(name)?.[1]));
        if (type !== 'SRV' || !parsedId.success || parsedId.data === self.id) continue;
        options.onFound({ kiosk: parsedId.data, host: address, port: (data as { readonly port: number }).port });
      }
    });
    this.bonjour.publish({
      name: `${SERVICE_TYPE}-${siteHash}-${self.id}`,
      type: SERVICE_TYPE,
      port: self.port,
      probe: false,
      disableIPv6: true,
    });
    const sendQuery = () => mdns.query(`_${SERVICE_TYPE}._tcp.local`, 'PTR');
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
