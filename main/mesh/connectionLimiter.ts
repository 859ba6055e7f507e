import type { Socket } from 'node:net';
import {
  HANDSHAKES_BURST,
  HANDSHAKES_PER_SECOND,
  TRACKED_ADDRESSES_MAX,
  UNAUTHENTICATED_MAX,
  UNAUTHENTICATED_PER_ADDRESS_MAX,
} from './settings';

/** A connection whose peer has not yet proved that it belongs to the site. */
interface PendingConnection {
  readonly address: string;
  readonly socket: Socket;
  hasSentData: boolean;
}

interface TokenBucket {
  tokens: number;
  refilledAt: number;
}

/**
 * Limits unauthenticated connections, so that a flood can't lock out the site's kiosks. When a limit is reached, the oldest idle connection
 * is evicted, or the oldest of all if none is idle. The addresses of known kiosks have a separate quota. TLS handshakes are expensive, so
 * they are also rate-limited per address.
 */
export class ConnectionLimiter {
  private readonly connections = new Map<string, PendingConnection>();
  private readonly buckets = new Map<string, TokenBucket>();
  /** The IP addresses that are known to belong to the site's kiosks. */
  private readonly kioskAddresses = new Set<string>();

  constructor(private readonly onFlood: (address: string) => void) {}

  get size(): number {
    return this.connections.size;
  }

  /** Exempts a kiosk's address from the limit that all unknown addresses share. */
  addKioskAddress(address: string): void {
    const normalized = normalizeAddress(address);
    this.kioskAddresses.delete(normalized);
    dropOldestIfFull(this.kioskAddresses);
    this.kioskAddresses.add(normalized);
  }

  /** Starts counting a new connection. If that exceeds a limit, an older connection is closed. */
  admit(socket: Socket): void {
    const key = connectionKey(socket);
    const address = peerAddress(socket);
    const pendingConnections = [...this.connections.values()];
    const sameAddress = pendingConnections.filter((other) => other.address === address);
    if (sameAddress.length >= UNAUTHENTICATED_PER_ADDRESS_MAX) this.evictOldest(sameAddress);
    else if (!this.kioskAddresses.has(address)) {
      const unknownOrigin = pendingConnections.filter((other) => !this.kioskAddresses.has(other.address));
      if (unknownOrigin.length >= UNAUTHENTICATED_MAX) this.evictOldest(unknownOrigin);
    }
    this.connections.set(key, { address, socket, hasSentData: false });
    socket.once('close', () => this.connections.delete(key));
  }

  /** Applies the per-address rate limit to a new TLS handshake. If the limit is exceeded, it closes the connection and returns false. */
  startHandshake(socket: Socket): boolean {
    const connection = this.connections.get(connectionKey(socket));
    if (connection === undefined) return false;
    const bucket = this.refillBucket(connection.address);
    if (bucket.tokens < 1) {
      this.onFlood(connection.address);
      socket.destroy();
      return false;
    }
    bucket.tokens -= 1;
    connection.hasSentData = true;
    return true;
  }

  /**
   * Marks a connection as authenticated: it no longer counts against the limits, and its handshake token is refunded. `socket` may be the
   * TCP or the TLS socket.
   */
  markAuthenticated(socket: Socket): void {
    const address = peerAddress(socket);
    this.addKioskAddress(address);
    const bucket = this.refillBucket(address);
    bucket.tokens = Math.min(HANDSHAKES_BURST, bucket.tokens + 1);
    this.connections.delete(connectionKey(socket));
  }

  isUnauthenticated(socket: Socket): boolean {
    return this.connections.has(connectionKey(socket));
  }

  private evictOldest(connections: readonly PendingConnection[]): void {
    const oldest = connections.find(({ hasSentData }) => !hasSentData) ?? connections[0]!;
    this.onFlood(oldest.address);
    this.connections.delete(connectionKey(oldest.socket));
    oldest.socket.destroy();
  }

  private refillBucket(address: string): TokenBucket {
    const now = performance.now();
    const existing = this.buckets.get(address);
    if (existing !== undefined) {
      existing.tokens = Math.min(HANDSHAKES_BURST, existing.tokens + ((now - existing.refilledAt) / 1_000) * HANDSHAKES_PER_SECOND);
      existing.refilledAt = now;
      return existing;
    }
    const newBucket: TokenBucket = { tokens: HANDSHAKES_BURST, refilledAt: now };
    dropOldestIfFull(this.buckets);
    this.buckets.set(address, newBucket);
    return newBucket;
  }
}

function dropOldestIfFull(addresses: Map<string, unknown> | Set<string>): void {
  const [oldest] = addresses.keys();
  if (oldest !== undefined && addresses.size >= TRACKED_ADDRESSES_MAX) addresses.delete(oldest);
}

/** Returns the IP address of a connection's other end, or `unknown` if the connection was closed too early to tell. */
export function peerAddress({ remoteAddress }: Socket): string {
  return normalizeAddress(remoteAddress ?? 'unknown');
}

/** Removes the prefix that dual-stack sockets add to an IPv4 address, as in ::ffff:10.0.0.1. */
function normalizeAddress(address: string): string {
  return address.replace(/^::ffff:(?=\d+\.)/i, '');
}

/** Returns a key that is the same for a TCP socket and for the TLS socket that wraps it. */
function connectionKey(socket: Socket): string {
  return `${peerAddress(socket)} ${socket.remotePort ?? 0}`;
}
