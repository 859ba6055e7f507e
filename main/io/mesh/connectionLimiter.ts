import type { Socket } from 'node:net';
import { type AddressGroup, createWorkBudget, Meter } from './meter';
import { CONNECT_TIMEOUT_MS, FIRST_BYTE_TIMEOUT_MS, UNAUTHENTICATED_MAX, UNAUTHENTICATED_PER_ADDRESS_MAX } from './settings';

const LOCAL_KIOSKS_MAX = 9;

/** A connection whose peer has not yet proved that it belongs to the site. */
interface PendingConnection {
  readonly address: string;
  readonly group: AddressGroup;
  readonly socket: Socket;
  /** Closes the connection if it sends nothing, or does not authenticate in time. */
  timer: NodeJS.Timeout;
  /** Null until the peer has sent something. */
  meter: Meter | null;
}

/**
 * Limits the number, the lifetime and the processor time of unauthenticated connections, so that a flood neither slows the kiosk nor locks
 * out the site's other kiosks. Each limit applies to an address and to its group. When there are too many connections, the oldest idle one
 * is evicted, or the oldest of all if none is idle.
 */
export class ConnectionLimiter {
  private readonly connections = new Map<Socket, PendingConnection>();
  private readonly remoteBudget = createWorkBudget();
  /** All kiosks on this machine have one address, and those that are refused must not use up the share of the others. */
  private readonly localBudget = createWorkBudget(LOCAL_KIOSKS_MAX);

  constructor(
    private readonly onFlood: (address: string) => void,
    private readonly findGroup: (address: string) => AddressGroup = () => 'unknown',
  ) {}

  get size(): number {
    return this.connections.size;
  }

  /**
   * Takes charge of a new connection. If that exceeds a limit, an older connection is closed.
   * @param serve called once there is something to read, unless the budget is used up. It must do all later work through the meter
   */
  admit(socket: Socket, serve: (meter: Meter) => void): void {
    const address = peerAddress(socket);
    const group = this.findGroup(address);
    const meter = new Meter(address === '127.0.0.1' || address === '::1' ? this.localBudget : this.remoteBudget, address, group);
    // Most connections of a flood end here, before anything is read.
    if (meter.isExhausted) {
      this.onFlood(address);
      socket.destroy();
      return;
    }
    const pendingConnections = [...this.connections.values()];
    const sameAddress = pendingConnections.filter((other) => other.address === address);
    const sameGroup = pendingConnections.filter((other) => other.group === group);
    if (sameAddress.length >= UNAUTHENTICATED_PER_ADDRESS_MAX) this.evictOldest(sameAddress);
    else if (sameGroup.length >= UNAUTHENTICATED_MAX) this.evictOldest(sameGroup);
    const close = () => socket.destroy();
    const connection: PendingConnection = { address, group, socket, timer: setTimeout(close, FIRST_BYTE_TIMEOUT_MS), meter: null };
    this.connections.set(socket, connection);
    socket.on('error', close).once('close', () => {
      clearTimeout(connection.timer);
      this.connections.delete(socket);
    });
    socket.once('readable', () => {
      // `readable` also fires, with no data, when the peer closes the connection without sending anything.
      if (socket.readableLength === 0) return close();
      clearTimeout(connection.timer);
      connection.timer = setTimeout(close, CONNECT_TIMEOUT_MS);
      connection.meter = meter;
      meter.chargeBytes(socket.readableLength);
      serveInTurn();
    });
    const serveInTurn = () => {
      if (socket.destroyed) return;
      if (meter.pauseMs > 0) return void setTimeout(serveInTurn, meter.pauseMs).unref();
      if (meter.open() && meter.run(() => serve(meter))) return;
      this.onFlood(address);
      close();
    };
  }

  /** Lifts all limits from a connection, and refunds its cost. `socket` is the one that was passed to `admit`. */
  markAuthenticated(socket: Socket): void {
    const connection = this.connections.get(socket);
    clearTimeout(connection?.timer);
    connection?.meter?.onAuthenticated();
    this.connections.delete(socket);
  }

  private evictOldest(connections: readonly PendingConnection[]): void {
    const oldest = connections.find(({ meter }) => meter === null) ?? connections[0]!;
    this.onFlood(oldest.address);
    this.connections.delete(oldest.socket);
    oldest.socket.destroy();
  }
}

/** Returns the IP address of a connection's other end, or `unknown` if the connection was closed too early to tell. */
export function peerAddress({ remoteAddress }: Socket): string {
  // A dual-stack socket reports an IPv4 address with a prefix, as in ::ffff:10.0.0.1.
  return remoteAddress?.replace(/^::ffff:(?=\d+\.)/i, '') ?? 'unknown';
}
