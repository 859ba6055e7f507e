import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { describe, expect, it, vi } from 'vitest';
import { ConnectionLimiter } from './connectionLimiter';
import {
  HANDSHAKES_BURST,
  HANDSHAKES_PER_SECOND,
  TRACKED_ADDRESSES_MAX,
  UNAUTHENTICATED_MAX,
  UNAUTHENTICATED_PER_ADDRESS_MAX,
} from './settings';

let lastPort = 1_000;

class FakeSocket extends EventEmitter {
  readonly remotePort = ++lastPort;
  destroyed = false;
  constructor(readonly remoteAddress: string) {
    super();
  }
  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
}

function createLimiter() {
  vi.useFakeTimers();
  const floodingAddresses: string[] = [];
  const limiter = new ConnectionLimiter((address) => floodingAddresses.push(address));
  const connect = (address = '10.0.0.1') => {
    const socket = new FakeSocket(address);
    limiter.admit(socket as unknown as Socket);
    return socket;
  };
  const startHandshake = (socket: FakeSocket) => limiter.startHandshake(socket as unknown as Socket);
  return { limiter, floodingAddresses, connect, startHandshake };
}

describe('the connection limiter', () => {
  it('closes the oldest stranger for a new one, silent ones first', () => {
    const { limiter, floodingAddresses, connect, startHandshake } = createLimiter();
    const sockets = Array.from({ length: UNAUTHENTICATED_PER_ADDRESS_MAX }, () => connect());
    expect(startHandshake(sockets[0]!)).toBe(true);
    connect();
    connect();
    expect(sockets.map(({ destroyed }) => destroyed).indexOf(false)).toBe(0);
    expect(sockets.filter(({ destroyed }) => destroyed)).toEqual([sockets[1], sockets[2]]);
    expect(floodingAddresses).toEqual(['10.0.0.1', '10.0.0.1']);
    expect(connect('10.0.0.2').destroyed).toBe(false);
    expect(limiter.size).toBe(UNAUTHENTICATED_PER_ADDRESS_MAX + 1);
  });

  it('limits the handshakes per second of one address after a burst; silent connections cost none', () => {
    const { connect, startHandshake } = createLimiter();
    for (let attempt = 0; attempt < 5 * HANDSHAKES_BURST; attempt += 1) connect().destroy();
    const countAllowedHandshakes = () => {
      // The loop is bounded, so that the test fails instead of hanging if the limiter never refuses.
      const results = Array.from({ length: 2 * HANDSHAKES_BURST }, () => {
        const socket = connect();
        const isAllowed = startHandshake(socket);
        expect(socket.destroyed).toBe(!isAllowed);
        socket.destroy();
        return isAllowed;
      });
      return results.filter((isAllowed) => isAllowed).length;
    };
    expect(countAllowedHandshakes()).toBe(HANDSHAKES_BURST);
    vi.advanceTimersByTime(1_000);
    expect(countAllowedHandshakes()).toBe(HANDSHAKES_PER_SECOND);
    vi.advanceTimersByTime(1_000_000);
    expect(countAllowedHandshakes()).toBe(HANDSHAKES_BURST);
  });

  it('reserves places for addresses of the site that strangers cannot take', () => {
    const { limiter, connect, startHandshake } = createLimiter();
    limiter.addKioskAddress('10.0.0.1');
    // A dual-stack socket reports an IPv4 address in this form.
    const kioskSocket = connect('::ffff:10.0.0.1');
    expect(startHandshake(kioskSocket)).toBe(true);
    const floodSockets = Array.from({ length: 3 * UNAUTHENTICATED_MAX }, (_, index) => connect(`10.0.1.${index}`));
    for (const floodSocket of floodSockets) if (!floodSocket.destroyed) startHandshake(floodSocket);
    for (let index = 0; index < UNAUTHENTICATED_MAX; index += 1) startHandshake(connect(`10.0.2.${index}`));
    expect(kioskSocket.destroyed).toBe(false);
    expect(limiter.size).toBe(UNAUTHENTICATED_MAX + 1);
    limiter.markAuthenticated(kioskSocket as unknown as Socket);
    expect(limiter.size).toBe(UNAUTHENTICATED_MAX);
  });

  it('lets an authenticated kiosk call again at once, any number of times', () => {
    const { limiter, connect, startHandshake } = createLimiter();
    for (let attempt = 0; attempt < 5 * HANDSHAKES_BURST; attempt += 1) {
      const socket = connect();
      expect(startHandshake(socket)).toBe(true);
      limiter.markAuthenticated(socket as unknown as Socket);
      socket.destroy();
    }
  });

  it('remembers a bounded number of addresses', () => {
    const { limiter, connect, startHandshake } = createLimiter();
    for (let index = 0; index < 4 * TRACKED_ADDRESSES_MAX; index += 1) {
      const socket = connect(`10.${index >> 16}.${(index >> 8) & 255}.${index & 255}`);
      startHandshake(socket);
      limiter.markAuthenticated(socket as unknown as Socket);
    }
    const { buckets, kioskAddresses } = limiter as unknown as Record<'buckets' | 'kioskAddresses', { readonly size: number }>;
    expect([buckets.size, kioskAddresses.size, limiter.size]).toEqual([TRACKED_ADDRESSES_MAX, TRACKED_ADDRESSES_MAX, 0]);
  });
});
