import { randomInt } from 'node:crypto';
import dgram from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import type { KioskId } from '../../../shared/ballot';
import type { KioskSpec } from '../../../shared/domain/site/site';
import { Budget } from '../../lib/budget';
import { isLoopback, listLocalIpAddresses } from './addresses';
import {
  encodeAnnouncement,
  encodeInstance,
  encodeQuery,
  encodeText,
  hasKnownAnswers,
  isQuery,
  QUERY,
  readAnnouncement,
} from './mdnsPackets';
import type { Address, PeerAddress } from './options';
import { RefusalLog } from './refusals';

const MDNS_GROUP = '224.0.0.251';
const MDNS_PORT = 5_353;
const MDNS_TTL = 255;
const LOOPBACK = '127.0.0.1';
/** The first query waits for a random time, and each interval between two queries is twice the last, up to an hour (RFC 6762, 5.2). */
const FIRST_QUERY_DELAY_MS = { min: 20, max: 120 };
const QUERY_INTERVAL_MS = { first: 1_000, max: 3_600_000 };
/** How often this machine's addresses are read. Node has no event for a change. */
const HOSTS_POLL_MS = 5_000;
/** The shortest time between two announcements (RFC 6762, 6). Each is multicast, so it answers everybody who has asked meanwhile. */
const ANNOUNCE_INTERVAL_MS = 1_000;
/** More traffic than this from one address is logged as a flood. A packet counts as one, plus one for each `PACKET_BYTES`. */
const PACKETS_PER_SECOND = 25;
const PACKETS_BURST = 200;
const PACKET_BYTES = 1_000;
/** How long a search waits for answers after each of its queries. Several are needed because multicast packets can be lost. */
const SEARCH_WAITS_MS = [QUERY_INTERVAL_MS.first, 2 * QUERY_INTERVAL_MS.first, 250];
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
  private readonly hostsTimer: NodeJS.Timeout;
  private readonly traffic = new Budget(PACKETS_PER_SECOND, PACKETS_BURST);
  private readonly refusals: RefusalLog;
  /** The addresses from which this kiosk sends, and the name that it announces at each. */
  private ownHosts: readonly string[] = [];
  private ownInstances: readonly Buffer[] = [];
  /** The last announcement of each other kiosk, with its `performance.now` time. */
  private readonly heard = new Map<KioskId, { readonly instance: Buffer; readonly at: number }>();
  private queryTimer: NodeJS.Timeout | undefined;
  private announceTimer: NodeJS.Timeout | undefined;
  private announcedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly options: DiscoveryOptions) {
    const { log } = options;
    this.refusals = new RefusalLog(log);
    this.socket = new MdnsSocket(
      () => this.ownHosts,
      (packet, host) => this.onPacket(packet, host),
      (error) => log(`can't search this network for kiosks (${error.message}); only known addresses are tried`),
    );
    this.checkHosts();
    this.hostsTimer = setInterval(() => this.checkHosts(), HOSTS_POLL_MS).unref();
  }

  close(): Promise<void> {
    clearInterval(this.hostsTimer);
    clearTimeout(this.queryTimer);
    clearTimeout(this.announceTimer);
    return this.socket.close();
  }

  /** Begins a series of queries if this machine's addresses have changed, as they do when its cable is plugged in. */
  private checkHosts(): void {
    const { uid, self } = this.options;
    const external = isLoopback(self.host) ? [] : listLocalIpAddresses();
    const hosts = external.length > 0 ? external : [LOOPBACK];
    if (hosts.join() === this.ownHosts.join()) return;
    this.ownHosts = hosts;
    this.ownInstances = hosts.map((host) => encodeInstance(uid, { kiosk: self.id, host, port: self.port }));
    this.heard.clear();
    this.scheduleQuery(randomInt(FIRST_QUERY_DELAY_MS.min, FIRST_QUERY_DELAY_MS.max), QUERY_INTERVAL_MS.first);
  }

  private scheduleQuery(delayMs: number, nextDelayMs: number): void {
    const query = () => {
      const known = [...this.heard.values()].map(({ instance, at }) => ({ instance, ageMs: performance.now() - at }));
      // This kiosk hears its own query too, and so announces itself.
      this.socket.send(() => encodeQuery(known));
      this.scheduleQuery(nextDelayMs, Math.min(2 * nextDelayMs, QUERY_INTERVAL_MS.max));
    };
    clearTimeout(this.queryTimer);
    this.queryTimer = setTimeout(query, delayMs).unref();
  }

  private onPacket(packet: Buffer, host: string): void {
    // A flood is only logged. Checking a packet costs less than receiving it, and dropping packets would drop those of the kiosks too.
    if (this.traffic.balance(host) > 0) this.traffic.spend(1 + packet.length / PACKET_BYTES, host);
    else this.refusals.add(`this network is flooded with mDNS packets, for example from ${host}`, 'flood');
    if (isQuery(packet)) {
      // Everybody hears the answers, so one kiosk asks for all, unless it leaves some out (RFC 6762, 7.3).
      if (!hasKnownAnswers(packet)) this.queryTimer?.refresh();
      if (!this.ownInstances.every((instance) => packet.includes(instance))) this.announceSoon();
    }
    const { uid, self, onFound } = this.options;
    const address = readAnnouncement(packet, host, uid);
    // Another machine may have this kiosk's number: one that joined after the backup from which this one was restored.
    if (address === null || (address.kiosk === self.id && address.port === self.port && this.ownHosts.includes(host))) return;
    this.heard.set(address.kiosk, { instance: encodeInstance(uid, address), at: performance.now() });
    onFound(address);
  }

  private announceSoon(): void {
    const { uid, self } = this.options;
    const announce = () => {
      this.announceTimer = undefined;
      this.announcedAt = performance.now();
      for (const encode of [encodeAnnouncement, encodeText])
        this.socket.send((host) => encode(uid, { kiosk: self.id, host, port: self.port }));
    };
    this.announceTimer ??= setTimeout(announce, Math.max(0, this.announcedAt + ANNOUNCE_INTERVAL_MS - performance.now())).unref();
  }
}

/**
 * Searches the network and this machine for kiosks of any site, and calls `onFound` once for each address. The search ends after about 3
 * seconds, or when `signal` is aborted.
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
  for (const waitMs of SEARCH_WAITS_MS) {
    if (signal.aborted) break;
    socket.send(() => QUERY);
    await sleep(waitMs, undefined, { signal }).catch(() => undefined);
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
