import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { describe, expect, it, vi } from 'vitest';
import { ConnectionLimiter } from './connectionLimiter';
import { type AddressGroup, Meter } from './meter';
import {
  CONNECT_TIMEOUT_MS,
  CONNECTION_COST_MS,
  FIRST_BYTE_TIMEOUT_MS,
  PACE_BURST_MS,
  UNAUTHENTICATED_BURST_MS,
  UNAUTHENTICATED_MAX,
  UNAUTHENTICATED_OVERDRAFT_MS,
  UNAUTHENTICATED_PER_ADDRESS_MAX,
} from './settings';

let lastPort = 1_000;

class FakeSocket extends EventEmitter {
  readonly remotePort = ++lastPort;
  readableLength = 1;
  destroyed = false;
  meter: Meter | null = null;
  constructor(readonly remoteAddress: string) {
    super();
  }
  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
  /** Sends the first bytes, and reports whether the connection is served. */
  speak(): boolean {
    this.emit('readable');
    return this.meter !== null;
  }
  /** Causes work that takes this long, and reports whether it was done. The clock is set back, so that the budget does not grow. */
  work(ms: number): boolean {
    const now = vi.spyOn(performance, 'now');
    const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1_000 * ms, system: 0 });
    const isDone = this.meter!.run(() => void now.mockReturnValueOnce(Number.POSITIVE_INFINITY));
    for (const spy of [now, usage]) spy.mockRestore();
    return isDone;
  }
}

function createLimiter({ isPaced = false, groups = {} }: { isPaced?: boolean; groups?: Record<string, AddressGroup> } = {}) {
  vi.useFakeTimers();
  if (!isPaced) vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
  const floodingAddresses: string[] = [];
  const limiter = new ConnectionLimiter(
    (address) => floodingAddresses.push(address),
    (address) => groups[address] ?? 'unknown',
  );
  const connect = (address = '10.0.0.1') => {
    const socket = new FakeSocket(address);
    limiter.admit(socket as unknown as Socket, (meter) => (socket.meter = meter));
    return socket;
  };
  const authenticate = (socket: FakeSocket) => limiter.markAuthenticated(socket as unknown as Socket);
  return { limiter, floodingAddresses, connect, authenticate };
}

describe('the connection limiter', () => {
  it('closes the oldest stranger for a new one, silent ones first', () => {
    const { limiter, floodingAddresses, connect } = createLimiter();
    const sockets = Array.from({ length: UNAUTHENTICATED_PER_ADDRESS_MAX }, () => connect());
    expect(sockets[0]!.speak()).toBe(true);
    connect();
    connect();
    expect(sockets.filter(({ destroyed }) => destroyed)).toEqual([sockets[1], sockets[2]]);
    expect(floodingAddresses).toEqual(['10.0.0.1', '10.0.0.1']);
    expect(connect('10.0.0.2').destroyed).toBe(false);
    expect(limiter.size).toBe(UNAUTHENTICATED_PER_ADDRESS_MAX + 1);
  });

  it('closes a connection that stays silent, or does not authenticate', () => {
    const { connect, authenticate } = createLimiter();
    const [silent, slow, kiosk] = [connect(), connect(), connect()];
    for (const socket of [slow, kiosk]) socket.speak();
    authenticate(kiosk);
    vi.advanceTimersByTime(FIRST_BYTE_TIMEOUT_MS);
    expect([silent.destroyed, slow.destroyed]).toEqual([true, false]);
    vi.advanceTimersByTime(CONNECT_TIMEOUT_MS);
    expect([slow.destroyed, kiosk.destroyed]).toEqual([true, false]);
  });

  it.each([0, 2, 50])('serves an address until its budget is used up, if a handshake takes %i ms; silent connections are free', (ms) => {
    const { connect } = createLimiter();
    for (let attempt = 0; attempt < 1_000; attempt += 1) connect().destroy();
    const results = Array.from({ length: 1_000 }, () => {
      const socket = connect();
      const isServed = socket.speak() && socket.work(ms);
      expect(socket.destroyed).toBe(!isServed);
      socket.destroy();
      return isServed;
    });
    expect(results.filter(Boolean)).toHaveLength(Math.ceil(UNAUTHENTICATED_BURST_MS / (ms + CONNECTION_COST_MS)));
  });

  it('spreads a burst over time, and lets a kiosk pass it', () => {
    const { connect } = createLimiter({ isPaced: true, groups: { '10.0.0.1': 'gate-2:7402' } });
    const sockets = Array.from({ length: UNAUTHENTICATED_MAX }, (_, index) => connect(`10.1.0.${index}`));
    const countServed = () => sockets.filter(({ meter }) => meter !== null).length;
    for (const socket of sockets) socket.speak();
    expect(countServed() * CONNECTION_COST_MS).toBeLessThan(2 * PACE_BURST_MS);
    expect(sockets.some(({ destroyed }) => destroyed)).toBe(false);
    expect(connect('10.0.0.1').speak()).toBe(true);
    vi.advanceTimersByTime(1_000);
    expect(countServed()).toBe(sockets.length);
  });

  it('reads little from a flood of connections that send much, even if none of them gets a turn', () => {
    const { connect } = createLimiter();
    vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(1_000);
    let bytes = 0;
    for (let index = 0; index < 1_000; index += 1) {
      const socket = connect(`10.1.${index >> 8}.${index & 255}`);
      if (socket.destroyed) continue;
      socket.readableLength = 65_536;
      bytes += socket.readableLength;
      socket.speak();
    }
    expect(bytes).toBeLessThan(2_000_000);
  });

  it('lets connections finish on credit, but not without end', () => {
    const { connect } = createLimiter();
    const [first, second] = [connect(), connect()];
    for (const socket of [first, second]) socket.speak();
    first.work(UNAUTHENTICATED_BURST_MS);
    expect([connect().speak(), second.work(UNAUTHENTICATED_OVERDRAFT_MS), first.work(0)]).toEqual([false, true, false]);
  });

  it.each(['gate-2:7402', 'unverified'] as const)('keeps places and time for the group "%s" that strangers cannot take', (group) => {
    const { limiter, connect } = createLimiter({ groups: { '10.0.0.1': group } });
    // A dual-stack socket reports an IPv4 address in this form.
    const kiosk = connect('::ffff:10.0.0.1');
    for (let index = 0; index < 2 * UNAUTHENTICATED_MAX; index += 1) connect(`10.2.0.${index}`);
    expect(limiter.size).toBe(UNAUTHENTICATED_MAX + 1);
    const flood = Array.from({ length: 1_000 }, (_, index) => {
      const socket = connect(`10.1.${index >> 8}.${index & 255}`);
      return socket.speak() && socket.work(1);
    });
    expect(flood.filter(Boolean).length).toBeLessThan(2 * UNAUTHENTICATED_BURST_MS);
    expect([connect('10.3.0.1').destroyed, kiosk.speak(), kiosk.destroyed]).toEqual([true, true, false]);
  });

  it('lets an authenticated kiosk call again at once, any number of times, and work without limit', () => {
    const { connect, authenticate } = createLimiter();
    for (let attempt = 0; attempt < 10; attempt += 1) {
      const socket = connect();
      expect(socket.speak() && socket.work(UNAUTHENTICATED_BURST_MS)).toBe(true);
      authenticate(socket);
      expect([socket.work(1_000), socket.work(1_000)]).toEqual([true, true]);
    }
  });
});

it('lifts the limits from one connection, and not from another with the same address and port', () => {
  const { connect, authenticate } = createLimiter();
  const first = connect();
  lastPort -= 1;
  const twin = connect();
  authenticate(first);
  vi.advanceTimersByTime(CONNECT_TIMEOUT_MS);
  expect([first.destroyed, twin.destroyed]).toEqual([false, true]);
});
