import type { Socket } from 'node:net';
import { ADDRESSES_MAX, HANDSHAKES_BURST, HANDSHAKES_PER_SECOND, STRANGERS_MAX, STRANGERS_PER_ADDRESS } from './settings';

/** A connection that has not presented a site certificate yet. */
interface Stranger {
  readonly address: string;
  readonly socket: Socket;
  speaks: boolean;
}

interface Allowance {
  tokens: number;
  refilledAt: number;
}

/**
 * Limits unauthenticated connections, so that a flood can't lock out the kiosks. At the limit the oldest connection is evicted, idle ones
 * first. The addresses of known kiosks have a separate quota. TLS handshakes are expensive, so they are also rate-limited per address.
 */
export class ConnectionLimiter {
  private readonly strangers = new Map<string, Stranger>();
  private readonly allowances = new Map<string, Allowance>();
  private readonly site = new Set<string>();

  constructor(
    private readonly now: () => number,
    private readonly onFlood: (address: string) => void,
  ) {}

  get size(): number {
    return this.strangers.size;
  }

  /** Exempts a kiosk's address from the limit that all unknown addresses share. */
  reserve(address: string): void {
    const normalized = plain(address);
this.site.delete(normalized);
forgetOldest(this.site);
this.site.add(normalized);
  }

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

  /** Takes a token for a TLS handshake. If there is none, it closes the connection and returns false. */
  startHandshake(socket: Socket): boolean {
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

  /** Stops counting a connection that has presented a valid certificate, and refunds its token. Accepts the TCP or the TLS socket. */
  proved(socket: Socket): void {
    const address = peerAddress(socket);
    this.reserve(address);
    const allowance = this.findAllowance(address);
    allowance.tokens = Math.min(HANDSHAKES_BURST, allowance.tokens + 1);
    this.strangers.delete(connectionKey(socket));
  }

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

export function peerAddress({ remoteAddress }: Socket): string {
  return plain(remoteAddress ?? 'unknown');
}

/** Dual-stack sockets write IPv4 addresses as ::ffff:10.0.0.1. */
function plain(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

/** Returns a key that is the same for a TCP socket and for the TLS socket that wraps it. */
function connectionKey(socket: Socket): string {
  return `${peerAddress(socket)} ${socket.remotePort ?? 0}`;
}
