import dgram from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import type { KioskSpec } from '../../../shared/domain/site';
import { Budget } from '../../lib/budget';
import { isLoopback, listLocalIpAddresses } from './addresses';
import { encodeAnnouncement, isQuery, QUERY, readAnnouncement } from './mdnsPackets';
import type { Address, PeerAddress } from './options';
import { RefusalLog } from './refusals';

const MDNS_GROUP = '224.0.0.251';
const MDNS_PORT = 5_353;
const MDNS_TTL = 255;
const LOOPBACK = '127.0.0.1';
const QUERY_INTERVAL_MS = 15_000;
/** The shortest time between two announcements (RFC 6762, 6). Each is multicast, so it answers everybody who has asked meanwhile. */
const ANNOUNCE_INTERVAL_MS = 1_000;
/** More traffic than this from one address is logged as a flood. A packet counts as one, plus one for each `PACKET_BYTES`. */
const PACKETS_PER_SECOND = 25;
const PACKETS_BURST = 200;
const PACKET_BYTES = 1_000;
/** How many queries a search sends. Several are needed because multicast packets can be lost. */
const SEARCH_QUERIES = 4;
/** How long a search waits for answers after each query. */
const SEARCH_WAIT_MS = 750;
/** How many ports of one machine a search reports. It is limited because a machine without a site can't recognize forged answers. */
const SEARCH_RESULTS_PER_HOST = 64;

export interface DiscoveryOptions {
  readonly uid: string;
  readonly self: KioskSpec;
  /** Called with the address of a possible kiosk of this site. Whoever has had the site file can forge one. */
  readonly onFound: (address: PeerAddress) => void;
  readonly log: (line: string) => void;
}

/** Finds kiosks of this site on the same network by multicast DNS, even if the site file and the log have wrong addresses. */
export class Discovery {
  private readonly socket: MdnsSocket;
  private readonly queryTimer: NodeJS.Timeout;
  private readonly traffic = new Budget(PACKETS_PER_SECOND, PACKETS_BURST);
  private readonly refusals: RefusalLog;
  /** The addresses from which this kiosk has last sent. */
  private ownHosts: readonly string[] = [];
  private announceTimer: NodeJS.Timeout | undefined;
  private announcedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly options: DiscoveryOptions) {
    const { self, log } = options;
    this.refusals = new RefusalLog(log);
    const listHosts = () => {
      // If the site runs on a single machine, announce this kiosk on the loopback interface only.
      const hosts = isLoopback(self.host) ? [] : listLocalIpAddresses();
      this.ownHosts = hosts.length > 0 ? hosts : [LOOPBACK];
      return this.ownHosts;
    };
    this.socket = new MdnsSocket(
      listHosts,
      (packet, host) => this.onPacket(packet, host),
      (error) => log(`can't search this network for kiosks (${error.message}); only known addresses are tried`),
    );
    // This kiosk hears its own query too, and so announces itself.
    const sendQuery = () => this.socket.send(() => QUERY);
    sendQuery();
    this.queryTimer = setInterval(sendQuery, QUERY_INTERVAL_MS).unref();
  }

  close(): Promise<void> {
    clearInterval(this.queryTimer);
    clearTimeout(this.announceTimer);
    return this.socket.close();
  }

  private onPacket(packet: Buffer, host: string): void {
    // A flood is only logged. Checking a packet costs less than receiving it, and dropping packets would drop those of the kiosks too.
    if (this.traffic.balance(host) > 0) this.traffic.spend(1 + packet.length / PACKET_BYTES, host);
    else this.refusals.add(`this network is flooded with mDNS packets, for example from ${host}`, 'flood');
    if (isQuery(packet)) {
      // Everybody hears the answers, so one kiosk asks for all (RFC 6762, 7.3).
      this.queryTimer.refresh();
      this.announceSoon();
    }
    const address = readAnnouncement(packet, host, this.options.uid);
    if (address === null) return;
    // Another machine may have this kiosk's number: one that joined after the backup from which this one was restored.
    const { id, port } = this.options.self;
    if (address.kiosk !== id || address.port !== port || !this.ownHosts.includes(host)) this.options.onFound(address);
  }

  private announceSoon(): void {
    const { uid, self } = this.options;
    const announce = () => {
      this.announceTimer = undefined;
      this.announcedAt = performance.now();
      this.socket.send((host) => encodeAnnouncement(uid, { kiosk: self.id, host, port: self.port }));
    };
    this.announceTimer ??= setTimeout(announce, Math.max(0, this.announcedAt + ANNOUNCE_INTERVAL_MS - performance.now())).unref();
  }
}

/**
 * Searches the network and this machine for kiosks of any site, and calls `onFound` once for each address. The search ends after 3 seconds,
 * or when `signal` is aborted.
 */
export async function searchKiosks(signal: AbortSignal, onFound: (address: Address) => void): Promise<void> {
  const found = new Set<string>();
  const budget = new Budget(0, SEARCH_RESULTS_PER_HOST);
  const onPacket = (packet: Buffer, host: string) => {
    const port = readAnnouncement(packet, host, null)?.port;
    if (port === undefined || found.has(`${host} ${port}`) || budget.balance(host) <= 0) return;
    found.add(`${host} ${port}`);
    budget.spend(1, host);
    onFound({ host, port });
  };
  // Socket errors are ignored. The search then finds nothing, and the user is asked for the address.
  const socket = new MdnsSocket(
    () => [...listLocalIpAddresses(), LOOPBACK],
    onPacket,
    () => undefined,
  );
  for (let query = 0; query < SEARCH_QUERIES && !signal.aborted; query++) {
    socket.send(() => QUERY);
    await sleep(SEARCH_WAIT_MS, undefined, { signal }).catch(() => undefined);
  }
  await socket.close();
}

/** Returns the IP address of another machine that runs a kiosk of any site, or null if none answers within 3 seconds. It may be forged. */
export async function findOtherMachine(): Promise<string | null> {
  const search = new AbortController();
  let found: string | null = null;
  await searchKiosks(search.signal, ({ host }) => {
    if (isLoopback(host) || listLocalIpAddresses().includes(host)) return;
    found = host;
    search.abort();
  });
  return found;
}

const closedPort = new MessageChannel().port1;
closedPort.close();

/**
 * Frees a packet's memory at once, by transferring it to nobody. Left to the garbage collector, a flood of large packets would cause a full
 * collection every second, and each of those delays a sale.
 */
function free(packet: Buffer): void {
  closedPort.postMessage(null, [packet.buffer as ArrayBuffer]);
}

/** A socket on the port of mDNS, which it shares with the machine's other programs. */
class MdnsSocket {
  private readonly socket = dgram.createSocket({ type: 'udp4', reuseAddr: true });
  /** Packets are sent one at a time, because the outgoing interface is a setting of the socket. */
  private queue: Promise<unknown>;
  private isBound = false;

  /**
   * @param listHosts returns the local IPv4 addresses to use. They may change at any time
   * @param onFailure called if the port can't be bound. Nothing is then sent or received
   */
  constructor(
    private readonly listHosts: () => readonly string[],
    onPacket: (packet: Buffer, host: string) => void,
    onFailure: (error: Error) => void,
  ) {
    this.socket.on('message', (packet, { address }) => {
      onPacket(packet, address);
      if (packet.length > PACKET_BYTES) free(packet);
    });
    this.socket.on('error', () => undefined);
    this.queue = once(this.socket.bind(MDNS_PORT), 'listening').then(() => (this.isBound = true), onFailure);
  }

  /** Multicasts a packet from each local address, and listens there from now on. */
  send(encode: (host: string) => Buffer): void {
    const sendFromAll = async () => {
      // An interface may have gone, or may not support multicast.
      for (const host of this.listHosts()) await this.sendFrom(host, encode(host)).catch(() => undefined);
    };
    this.queue = this.queue.then(sendFromAll).catch(() => undefined);
  }

  close(): Promise<void> {
    this.socket.removeAllListeners('message');
    return new Promise((resolve) => this.socket.close(resolve));
  }

  private async sendFrom(host: string, packet: Buffer): Promise<void> {
    const { socket } = this;
    if (!this.isBound) return;
    socket.setMulticastTTL(MDNS_TTL);
    socket.setMulticastInterface(host);
    try {
      socket.addMembership(MDNS_GROUP, host);
    } catch {
      // The interface has joined the group already.
    }
    await new Promise((resolve) => socket.send(packet, MDNS_PORT, MDNS_GROUP, resolve));
  }
}
