import os from 'node:os';
import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import type { EnrolledKiosk } from '../log/snapshot';
import type { Member, Value } from '../log/values';
import type { PeerAddress } from './options';

interface NamedAddress extends PeerAddress {
  readonly name: string;
}

const ADDRESSES_PER_KIOSK = 4;

/**
 * The known addresses of the kiosks, from the site file, the log, the operator and the kiosks themselves. Any of them may be out of
 * date (after all kiosks have moved, the log is wrong until there is a majority), so the newest few are all tried.
 */
export class AddressBook {
  /** The trusted addresses of each kiosk, newest first. */
  private readonly trustedAddresses = new Map<KioskId, readonly NamedAddress[]>();
  private readonly unverifiedAddresses = new Map<KioskId, readonly PeerAddress[]>();
  private siteKiosks: readonly KioskSpec[] = [];

  constructor(
    site: SiteFile,
    private readonly self: KioskId,
  ) {
    this.learnFromSite(site);
  }

  /** Learns the addresses that have changed since the previous site file. Returns whether any of them is new. */
  learnFromSite({ kiosks }: SiteFile): boolean {
    const previous = this.siteKiosks;
    this.siteKiosks = kiosks;
    return kiosks
      .filter(({ id, host, port }) => !previous.some((old) => old.id === id && old.host === host && old.port === port))
      .reduce((changed, { id, name, host, port }) => this.learn({ kiosk: id, name, host, port }) || changed, false);
  }

  learnFromLog(value: Value): boolean {
    return (value.kind === 'founding' || value.kind === 'configuration') && this.learnFromMembers(value.members);
  }

  learnFromMembers(members: readonly Member[]): boolean {
    return members.reduce((changed, member) => this.learn(member) || changed, false);
  }

  /**
   * Learns the addresses that kiosks had when they were enrolled. Kiosks that already have an address are skipped, because theirs is newer.
   */
  learnFromEnrolled(kiosks: readonly EnrolledKiosk[]): boolean {
    return kiosks
      .filter(({ enrolment }) => !this.trustedAddresses.has(enrolment.kiosk))
      .reduce((changed, { enrolment, ...address }) => this.learn({ kiosk: enrolment.kiosk, ...address }) || changed, false);
  }

  /** Learns an address from mDNS or from another kiosk. It is unverified until the TLS handshake succeeds. */
  learnFromNetwork(address: PeerAddress): boolean {
    const { kiosk, host, port } = address;
    const previous = this.unverifiedAddresses.get(kiosk) ?? [];
    if (previous.some((other) => isSameAddress(other, address))) return false;
    this.unverifiedAddresses.set(kiosk, [{ kiosk, host, port, isUnverified: true }, ...previous].slice(0, ADDRESSES_PER_KIOSK));
    return true;
  }

  /**
   * Learns addresses that a peer has shared. Addresses of unknown kiosks are ignored, because each would otherwise be probed until the next
   * restart.
   */
  learnFromPeer(addresses: readonly PeerAddress[]): boolean {
    return addresses.filter((address) => this.trustedAddresses.has(address.kiosk) && this.learnFromNetwork(address)).length > 0;
  }

  learnFromCommand(command: Command): boolean {
    if (command.op !== 'change' || (command.change.kind !== 'add' && command.change.kind !== 'address')) return false;
    const { kiosk, host, port } = command.change;
    if (host === undefined || port === undefined) return false;
    return this.learn({ kiosk, name: this.get(kiosk)?.name ?? `Kiosk ${kiosk}`, host, port });
  }

  get(kiosk: KioskId): NamedAddress | undefined {
    return this.trustedAddresses.get(kiosk)?.[0];
  }

  /** Returns the newest address of each kiosk, ordered by id. */
  all(): readonly NamedAddress[] {
    return [...this.trustedAddresses.values()].map(([newest]) => newest!).sort((a, b) => a.kiosk - b.kiosk);
  }

  peers(): readonly PeerAddress[] {
    const trustedAddresses = [...this.trustedAddresses.values()].flat();
    const unverifiedAddresses = [...this.unverifiedAddresses.values()]
      .flat()
      .filter((address) => !trustedAddresses.some((other) => isSameAddress(other, address)));
    return [...trustedAddresses, ...unverifiedAddresses].filter(({ kiosk }) => kiosk !== this.self);
  }

  /** Makes an address from a trusted source the kiosk's newest. Returns whether that has changed anything. */
  learn({ kiosk, name, host, port }: NamedAddress): boolean {
    const previous = this.trustedAddresses.get(kiosk) ?? [];
    const [newest] = previous;
    if (newest?.host === host && newest.port === port && newest.name === name) return false;
    const others = previous.filter((other) => other.host !== host || other.port !== port);
    this.trustedAddresses.set(kiosk, [{ kiosk, name, host, port }, ...others].slice(0, ADDRESSES_PER_KIOSK));
    return true;
  }
}

function isSameAddress(a: PeerAddress, b: PeerAddress): boolean {
  return a.kiosk === b.kiosk && a.host === b.host && a.port === b.port;
}

/** Returns `host:port`, with an IPv6 address in brackets. */
export function formatAddress({ host, port }: Pick<PeerAddress, 'host' | 'port'>): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Returns this machine's IPv4 addresses, except loopback. The list is empty if it has no network. */
export function listOwnHosts(): readonly string[] {
  const entries = Object.values(os.networkInterfaces()).flat();
  return entries.flatMap((entry) => (entry?.family === 'IPv4' && !entry.internal ? [entry.address] : []));
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
}

/**
 * Returns the address to listen on: loopback if the whole site is on one machine, and otherwise undefined, meaning all interfaces. The host
 * in the site file is unsuitable, because this machine may resolve its own name to 127.0.1.1, or get its address only later.
 */
export function listenHost({ kiosks }: SiteFile, self: KioskSpec): string | undefined {
  return kiosks.every(({ host }) => isLoopback(host)) ? self.host : undefined;
}
