import { once } from 'node:events';
import net from 'node:net';
import os from 'node:os';
import type { KioskId } from '../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { Budget } from '../budget';
import type { EnrolledKiosk } from '../log/snapshot';
import type { Address, PeerAddress } from './options';

interface NamedAddress extends PeerAddress {
  readonly name: string;
  /** Set if only an uncommitted command has named the address. */
  readonly isRequested?: boolean;
}

const ADDRESSES_PER_KIOSK = 4;
/** How many unverified addresses are dialled in all. */
const UNVERIFIED_ADDRESSES_MAX = 32;
/** How many kiosks that ask to be added are shown. One key can vouch for hundreds of others. */
const CALLERS_MAX = 4;
/** How many new addresses one host may announce. Each makes this kiosk dial, and may push out a true one. */
const ANNOUNCEMENTS_PER_SECOND = 0.2;
const ANNOUNCEMENTS_BURST = 16;

/**
 * The known addresses of the kiosks. They come from the site file, the log, the operator and the kiosks themselves. Any of them may be out
 * of date, so the newest few addresses of each kiosk are all dialled. For example, if all kiosks get new IP addresses, the log can't be
 * corrected until a majority has reconnected.
 */
export class AddressBook {
  /** The trusted addresses of each kiosk, newest first. */
  private readonly trustedAddresses = new Map<KioskId, readonly NamedAddress[]>();
  /** The unverified addresses of all kiosks, newest first. */
  private unverifiedAddresses: readonly PeerAddress[] = [];
  /** The vouched kiosks that have called this one, newest first. They are shown to the operator, but never dialled. */
  private callers: readonly NamedAddress[] = [];
  private readonly announcements = new Budget(ANNOUNCEMENTS_PER_SECOND, ANNOUNCEMENTS_BURST);
  private siteKiosks: readonly KioskSpec[] = [];

  /** @param onChange called when an address is added, or when a known address becomes a kiosk's newest */
  constructor(
    site: SiteFile,
    private readonly self: KioskId,
    private readonly onChange: () => void = () => undefined,
  ) {
    this.learnFromSite(site);
  }

  /** Learns addresses from a trusted source, such as the log or a kiosk's own hello. Each becomes the newest address of its kiosk. */
  learn(addresses: readonly NamedAddress[]): void {
    let hasChanged = false;
    for (const { kiosk, name, host, port, isRequested } of addresses) {
      const previous = this.trustedAddresses.get(kiosk) ?? [];
      const [newest] = previous;
      if (newest?.host === host && newest.port === port && newest.name === name && !newest.isRequested) continue;
      const others = previous.filter((other) => other.host !== host || other.port !== port);
      this.trustedAddresses.set(
        kiosk,
        [{ kiosk, name, host, port, ...(isRequested && { isRequested }) }, ...others].slice(0, ADDRESSES_PER_KIOSK),
      );
      hasChanged = true;
    }
    if (hasChanged) this.onChange();
  }

  /**
   * Learns the address in an uncommitted command. It replaces that of the previous one, because a thief could otherwise push out the true
   * addresses, and keep the kiosks apart long after he is locked out.
   */
  learnFromRequest(address: PeerAddress): void {
    const { kiosk } = address;
    const previous = this.trustedAddresses.get(kiosk) ?? [];
    if (previous[0] !== undefined && isSameAddress(previous[0], address)) return;
    const confirmed = previous.filter(({ isRequested }) => !isRequested);
    this.trustedAddresses.set(kiosk, confirmed);
    const isRequested = !confirmed.some((other) => isSameAddress(other, address));
    this.learn([{ ...address, name: previous[0]?.name ?? `Kiosk ${kiosk}`, isRequested }]);
  }

  /** Learns the addresses that have changed since the previous site file. */
  learnFromSite({ kiosks }: SiteFile): void {
    const changed = kiosks.filter(
      ({ id, host, port }) => !this.siteKiosks.some((old) => old.id === id && old.host === host && old.port === port),
    );
    this.siteKiosks = kiosks;
    this.learn(changed.map((spec) => ({ ...spec, kiosk: spec.id })));
  }

  /** Learns the addresses recorded at enrolment. Kiosks that already have an address are skipped, because the existing one is newer. */
  learnFromEnrolled(kiosks: readonly EnrolledKiosk[]): void {
    const addresses = kiosks.map(({ enrolment, ...address }) => ({ kiosk: enrolment.kiosk, ...address }));
    this.learn(addresses.filter(({ kiosk }) => !this.trustedAddresses.has(kiosk)));
  }

  /** Learns addresses from mDNS. They are unverified until the TLS handshake succeeds. */
  learnFromNetwork(addresses: readonly PeerAddress[]): void {
    for (const address of addresses)
      if (this.announcements.balance(address.host) >= 1 && this.addUnverified(address)) this.announcements.spend(1, address.host);
  }

  /**
   * Learns addresses that a peer has shared. It ignores unknown kiosks, whose addresses would otherwise be probed until the next restart.
   */
  learnFromPeer(addresses: readonly PeerAddress[]): void {
    for (const address of addresses)
      if (address.kiosk !== this.self && this.trustedAddresses.has(address.kiosk)) this.addUnverified(address);
  }

  /** Notes a vouched kiosk that has called, so that the operator can add it. */
  noteCaller({ kiosk, name, host, port }: NamedAddress): void {
    this.callers = [{ kiosk, name, host, port }, ...this.callers.filter((other) => other.kiosk !== kiosk)].slice(0, CALLERS_MAX);
  }

  /** Returns false if the address is known already. */
  private addUnverified({ kiosk, host, port }: PeerAddress): boolean {
    const address = { kiosk, host, port, isUnverified: true };
    if (this.unverifiedAddresses.some((other) => isSameAddress(other, address))) return false;
    const replaced = this.unverifiedAddresses.filter((other) => other.kiosk === kiosk)[ADDRESSES_PER_KIOSK - 1];
    this.unverifiedAddresses = [address, ...this.unverifiedAddresses.filter((other) => other !== replaced)].slice(
      0,
      UNVERIFIED_ADDRESSES_MAX,
    );
    this.onChange();
    return true;
  }

  /** Returns a kiosk's newest trusted address. */
  get(kiosk: KioskId): NamedAddress | undefined {
    return this.trustedAddresses.get(kiosk)?.[0];
  }

  /** Returns the newest address of each kiosk, ordered by id. */
  all(): readonly NamedAddress[] {
    return [...this.trustedAddresses.values()].map(([newest]) => newest!).sort((a, b) => a.kiosk - b.kiosk);
  }

  /** Returns `all()` and the other kiosks that have called, ordered by id. */
  allWithCallers(): readonly NamedAddress[] {
    return [...this.all(), ...this.callers.filter(({ kiosk }) => !this.trustedAddresses.has(kiosk))].sort((a, b) => a.kiosk - b.kiosk);
  }

  /**
   * Returns all addresses at which the other kiosks should be dialled. That of the site file is always among them. Requested and
   * superseded ones are unverified, because a thief may have planted them to use up that kiosk's budget at the listener.
   */
  peers(): readonly PeerAddress[] {
    const isMissingFrom = (list: readonly PeerAddress[]) => (address: PeerAddress) => !list.some((other) => isSameAddress(other, address));
    const listed = this.siteKiosks.map(({ id: kiosk, host, port }) => ({ kiosk, host, port }));
    const learned = [...this.trustedAddresses.values()].flatMap((addresses) => {
      const newest = addresses.find(({ isRequested }) => !isRequested);
      return addresses.map((address) =>
        address !== newest && isMissingFrom(listed)(address) ? { ...address, isUnverified: true } : address,
      );
    });
    const known = [...learned, ...listed.filter(isMissingFrom(learned))];
    return [...known.filter(({ kiosk }) => kiosk !== this.self), ...this.unverifiedAddresses.filter(isMissingFrom(known))];
  }
}

function isSameAddress(a: PeerAddress, b: PeerAddress): boolean {
  return a.kiosk === b.kiosk && a.host === b.host && a.port === b.port;
}

/** Returns `host:port`, with an IPv6 address in brackets. */
export function formatAddress({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Returns this machine's IPv4 addresses, except loopback. The list is empty if the machine has no network. */
export function listLocalIpAddresses(): readonly string[] {
  const entries = Object.values(os.networkInterfaces()).flat();
  return entries.flatMap((entry) => (entry?.family === 'IPv4' && !entry.internal ? [entry.address] : []));
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
}

/**
 * Returns the host to listen on: loopback if the whole site runs on one machine, and otherwise undefined, which means all interfaces.
 * Binding to the host name from the site file would be unreliable: the name may resolve to 127.0.1.1 locally, or the machine may not have
 * its IP address yet.
 */
export function chooseListenHost({ kiosks }: SiteFile, self: KioskSpec): string | undefined {
  return kiosks.every(({ host }) => isLoopback(host)) ? self.host : undefined;
}

/** Tests whether a port can be bound, on all interfaces if `host` is omitted. Returns the system's error, or null on success. */
export async function probePort(port: number, host?: string): Promise<NodeJS.ErrnoException | null> {
  const server = net.createServer().listen(port, host);
  const error = await once(server, 'listening').then(
    () => null,
    (listenError: NodeJS.ErrnoException) => listenError,
  );
  await new Promise((resolve) => server.close(resolve));
  return error;
}
