import type { Socket } from 'node:net';
import { ADDRESSES_MAX, HANDSHAKES_BURST, HANDSHAKES_PER_SECOND, STRANGERS_MAX, STRANGERS_PER_ADDRESS } from './settings';

/** A connection that has not yet shown a certificate of the site. */
interface Stranger {
  readonly address: string;
  readonly socket: Socket;
  /** It has sent something and may start a TLS handshake. */
  speaks: boolean;
}

/** TLS handshakes that an address may start now (a token bucket up to HANDSHAKES_BURST). */
interface Allowance {
  tokens: number;
  refilledAt: number;
}

/**
 * Limits connections without a certificate ("strangers"), so that they can't block the kiosks. When all places are taken, the
 * oldest one is closed, silent ones first. Addresses where kiosks of the site are have places of their own. A TLS handshake, the
 * most expensive thing that a stranger can cause, takes a token of its address.
 */
export class ConnectionLimiter {
  private readonly strangers = new Map<string, Stranger>();
  private readonly allowances = new Map<string, Allowance>();
  private readonly site = new Set<string>();

  constructor(
    private readonly now: () => number,
    private readonly onFlood: (address: string) => void,
  ) {}

  /** Number of strangers. */
  get size(): number {
    return this.strangers.size;
  }

  /** Reserves places for an address of the site. */
  reserve(address: string): void {
    const known = plain(address);
    this.site.delete(known);
    forgetOldest(this.site);
    this.site.add(known);
  }

  /** Gives a new connection a place. */
  admit(socket: Socket): void {
    const name = connectionKey(socket);
    const address = peerAddress(socket);
    const all = [...this.strangers.values()];
    const alike = all.filter((other) => other.address === address);
    if (alike.length >= STRANGERS_PER_ADDRESS) this.makeRoom(alike);
    else if (!this.site.has(address)) {
      const foreign = all.filter((other) => !this.site.has(other.address));
      if (foreign.length >= STRANGERS_MAX) this.makeRoom(foreign);
    }
    this.strangers.set(name, { address, socket, speaks: false });
    socket.once('close', () => this.strangers.delete(name));
  }

  /** The connection has sent its first bytes. Returns whether it may start a handshake; if not, it is closed. */
  speaks(socket: Socket): boolean {
    const stranger = this.strangers.get(connectionKey(socket));
    if (stranger === undefined) return false;
    const allowance = this.findAllowance(stranger.address);
    if (allowance.tokens < 1) {
      this.onFlood(stranger.address);
      socket.destroy();
      return false;
    }
    allowance.tokens -= 1;
    stranger.speaks = true;
    return true;
  }

  /** The connection belongs to a kiosk of this site: frees its place and returns its token. The socket may be the TLS socket. */
  proved(socket: Socket): void {
    const address = peerAddress(socket);
    this.reserve(address);
    const allowance = this.findAllowance(address);
    allowance.tokens = Math.min(HANDSHAKES_BURST, allowance.tokens + 1);
    this.strangers.delete(connectionKey(socket));
  }

  /** Whether it has not yet shown a certificate of the site. */
  isStranger(socket: Socket): boolean {
    return this.strangers.has(connectionKey(socket));
  }

  private makeRoom(strangers: readonly Stranger[]): void {
    const oldest = strangers.find(({ speaks }) => !speaks) ?? strangers[0]!;
    this.onFlood(oldest.address);
    this.strangers.delete(connectionKey(oldest.socket));
    oldest.socket.destroy();
  }

  private findAllowance(address: string): Allowance {
    const now = this.now();
    const known = this.allowances.get(address);
    if (known !== undefined) {
      known.tokens = Math.min(HANDSHAKES_BURST, known.tokens + ((now - known.refilledAt) / 1_000) * HANDSHAKES_PER_SECOND);
      known.refilledAt = now;
      return known;
    }
    const fresh: Allowance = { tokens: HANDSHAKES_BURST, refilledAt: now };
    forgetOldest(this.allowances);
    this.allowances.set(address, fresh);
    return fresh;
  }
}

function forgetOldest(addresses: Map<string, unknown> | Set<string>): void {
  const [oldest] = addresses.keys();
  if (oldest !== undefined && addresses.size >= ADDRESSES_MAX) addresses.delete(oldest);
}

/** Returns the IP address of the other end of a connection. */
export function peerAddress({ remoteAddress }: Socket): string {
  return plain(remoteAddress ?? 'unknown');
}

/** Dual-stack sockets write IPv4 addresses as ::ffff:10.0.0.1. */
function plain(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

/** The same for a TCP socket and for the TLS socket over it. */
function connectionKey(socket: Socket): string {
  return `${peerAddress(socket)} ${socket.remotePort ?? 0}`;
}
