import { once } from 'node:events';
import net from 'node:net';
import os from 'node:os';
import type { KioskId } from '../../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../../shared/domain/site/site';
import { Budget } from '../../lib/budget';
import type { Keyring } from '../site/keyring';
import type { Address, PeerAddress } from './options';

/**
 * Where a kiosk's address comes from: its last link, the site file, its enrolment, a command entered at this kiosk, its own hello, or the
 * log's members. The order is that of proof. A member can change any other member's address, so a thief may have written the last.
 */
const SOURCES = ['link', 'site', 'enrolment', 'operator', 'hello', 'log'] as const;
type Source = (typeof SOURCES)[number];

interface NamedAddress extends PeerAddress {
  readonly name: string;
}

/** How many unverified addresses are dialled, for one kiosk and in all. */
const UNVERIFIED_PER_KIOSK_MAX = 4;
const UNVERIFIED_ADDRESSES_MAX = 32;
/** How many new addresses one host may announce. Each makes this kiosk dial, and may push out a true one. */
const ANNOUNCEMENTS_PER_SECOND = 0.2;
const ANNOUNCEMENTS_BURST = 16;

/**
 * The known addresses of the kiosks. Any of them may be out of date or false, so a kiosk has one for each of `SOURCES`, which only that
 * source can replace, and a few unverified ones. All are dialled. For example, if all kiosks get new IP addresses, the log can't be
 * corrected until a majority has reconnected.
 */
export class AddressBook {
  /** The addresses of each kiosk, newest first. */
  private readonly addresses = new Map<KioskId, readonly (NamedAddress & { readonly source: Source })[]>();
  /** What mDNS and other kiosks say about all kiosks, newest first. */
  private unverifiedAddresses: readonly PeerAddress[] = [];
  private readonly announcements = new Budget(ANNOUNCEMENTS_PER_SECOND, ANNOUNCEMENTS_BURST);

  /** @param onChange called when the result of `peers` may have changed */
  constructor(
    site: SiteFile,
    private readonly self: KioskId,
    private readonly onChange: () => void = () => undefined,
  ) {
    this.learnFromSite(site);
  }

  /** Makes each address the newest of its kiosk, in place of the one that this source gave before. */
  learn(source: Source, addresses: readonly NamedAddress[]): void {
    for (const { kiosk, name, host, port } of addresses) {
      const others = (this.addresses.get(kiosk) ?? []).filter((other) => other.source !== source);
      const address = { kiosk, name, host, port, source };
      // An enrolment is older than whatever else is known.
      this.addresses.set(kiosk, source === 'enrolment' ? [...others, address] : [address, ...others]);
    }
    this.onChange();
  }

  /** Learns the address in a command. The returned function takes it back, and restores that of an earlier command. */
  learnFromOperator(address: PeerAddress): () => void {
    const { kiosk } = address;
    const before = this.addresses.get(kiosk) ?? [];
    this.learn('operator', [{ ...address, name: before[0]?.name ?? `Kiosk ${kiosk}` }]);
    const [typed] = this.addresses.get(kiosk)!;
    return () => {
      const now = this.addresses.get(kiosk) ?? [];
      if (!now.includes(typed!)) return;
      const newer = now.filter((other) => other !== typed && !before.includes(other));
      // An earlier attempt of the same command may have left this very address.
      const isKept = (old: (typeof before)[number]) => (old.source === 'operator' ? !isSameAddress(old, address) : now.includes(old));
      const restored = [...newer, ...before.filter(isKept)];
      if (restored.length > 0) this.addresses.set(kiosk, restored);
      else this.addresses.delete(kiosk);
      this.onChange();
    };
  }

  /** Learns the IP address of a new link, and the address that the kiosk gives in its hello. */
  learnFromLink(hello: NamedAddress, ipAddress: string): void {
    this.learn('link', [{ ...hello, host: ipAddress }]);
    this.learn('hello', [hello]);
  }

  /** Learns the addresses that have changed since the previous site file. */
  learnFromSite({ kiosks }: SiteFile): void {
    const isKnown = (address: PeerAddress) =>
      this.addresses.get(address.kiosk)?.some((old) => old.source === 'site' && isSameAddress(old, address));
    const listed = kiosks.map((spec) => ({ ...spec, kiosk: spec.id }));
    this.learn(
      'site',
      listed.filter((address) => !isKnown(address)),
    );
  }

  /** Learns an address from mDNS. */
  learnFromNetwork(address: PeerAddress): void {
    if (this.announcements.balance(address.host) >= 1 && this.addUnverified(address)) this.announcements.spend(1, address.host);
  }

  /**
   * Learns addresses that a peer has shared. It ignores unknown kiosks, whose addresses would otherwise be probed until the next restart.
   */
  learnFromPeer(addresses: readonly PeerAddress[]): void {
    for (const address of addresses) if (address.kiosk !== this.self && this.addresses.has(address.kiosk)) this.addUnverified(address);
  }

  /** Adds an address that is dialled, but not shown. Returns false if it is known already. */
  addUnverified({ kiosk, host, port }: PeerAddress): boolean {
    const address = { kiosk, host, port, isUnverified: true };
    // The addresses of a large site would otherwise fill the list, and push out those of the kiosks that have moved.
    if ([...(this.addresses.get(kiosk) ?? []), ...this.unverifiedAddresses].some((other) => isSameAddress(other, address))) return false;
    const replaced = this.unverifiedAddresses.filter((other) => other.kiosk === kiosk)[UNVERIFIED_PER_KIOSK_MAX - 1];
    this.unverifiedAddresses = [address, ...this.unverifiedAddresses.filter((other) => other !== replaced)].slice(
      0,
      UNVERIFIED_ADDRESSES_MAX,
    );
    this.onChange();
    return true;
  }

  /** Returns a kiosk's newest address. */
  get(kiosk: KioskId): NamedAddress | undefined {
    return this.addresses.get(kiosk)?.[0];
  }

  /** Returns the newest address of each kiosk, ordered by id. */
  all(): readonly NamedAddress[] {
    return [...this.addresses.values()].map(([newest]) => newest!).sort((a, b) => a.kiosk - b.kiosk);
  }

  /** Returns the addresses at which the other kiosks should be dialled, best proof first. An address may occur more than once. */
  peers(keyring: Keyring): readonly PeerAddress[] {
    // A kiosk that was left behind is dialled to see whether its log has a leader.
    const isWanted = (kiosk: KioskId) => kiosk !== this.self && ['known', 'left_behind'].includes(keyring.stateOf(kiosk));
    const known = [...this.addresses.values()]
      .flat()
      .filter(({ kiosk }) => isWanted(kiosk))
      .sort((a, b) => SOURCES.indexOf(a.source) - SOURCES.indexOf(b.source));
    return [...known, ...this.unverifiedAddresses];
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
