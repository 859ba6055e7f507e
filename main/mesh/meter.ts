import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { Budget, measureMs, startStopwatch } from '../budget';
import {
  CONNECTION_COST_MS,
  HANDSHAKE_BYTES_MAX,
  THROTTLED_SHARE_FACTOR,
  UNAUTHENTICATED_BURST_MS,
  UNAUTHENTICATED_MS_PER_SECOND,
  UNAUTHENTICATED_OVERDRAFT_MS,
} from './settings';

/** The account that all throttled links share. */
const THROTTLED = 'throttled';
/** The header of a TLS record ends with the length of the rest. */
const RECORD_HEADER_BYTES = 5;
const RECORD_LENGTH_OFFSET = 3;

/**
 * The addresses that share a budget: those of one kiosk, according to the site file, the log or a link; all that were only heard of, as by
 * mDNS; and all others. A flood in one group leaves the other groups alone.
 */
export type AddressGroup = `kiosk ${number}` | 'unverified' | 'unknown';

/** Returns a budget of processor time for `Meter`, in milliseconds. */
export function createWorkBudget(factor = 1): Budget {
  return new Budget(factor * UNAUTHENTICATED_MS_PER_SECOND, factor * UNAUTHENTICATED_BURST_MS);
}

/**
 * Charges a budget with the processor time that one connection takes until its peer is authenticated. Counting handshakes would not be
 * enough, because the peer's certificates decide what one costs.
 */
export class Meter {
  /** Null once the peer is authenticated. */
  private spentMs: number | null = 0;
  /** Whether an authenticated peer gets only a small share of the thread's time. */
  private isThrottled: () => boolean = () => false;

  private constructor(
    private readonly budget: Budget,
    private readonly source: string,
    private readonly group: AddressGroup,
  ) {}

  /** Returns the meter for a new connection, or null if the budget is used up. */
  static open(budget: Budget, source: string, group: AddressGroup): Meter | null {
    if (budget.balance(source, group) <= 0) return null;
    const meter = new Meter(budget, source, group);
    meter.charge(CONNECTION_COST_MS);
    return meter;
  }

  /**
   * Does a piece of work for the connection, or returns false if it has to be closed instead. A connection may overdraw the budget,
   * because otherwise none would get through a flood.
   */
  run(work: () => void): boolean {
    if (this.spentMs === null) work();
    else if (this.budget.balance(this.source, this.group) < -UNAUTHENTICATED_OVERDRAFT_MS) return false;
    else this.charge(measureMs(work));
    return true;
  }

  /** Charges nothing from now on. The cost so far is refunded, except to a throttled peer, which could otherwise link again and again. */
  onAuthenticated(isThrottled = this.isThrottled): void {
    this.isThrottled = isThrottled;
    if (!isThrottled()) this.charge(-(this.spentMs ?? 0));
    this.spentMs = null;
  }

  /** Returns null unless the peer is throttled. Otherwise call the result after the work: it says for how many ms the link has to pause. */
  startThrottledWork(): (() => number) | null {
    if (!this.isThrottled()) return null;
    const readMs = startStopwatch();
    return () => {
      this.budget.spend(readMs() / THROTTLED_SHARE_FACTOR, THROTTLED, THROTTLED);
      return (-1_000 * this.budget.balance(THROTTLED, THROTTLED)) / UNAUTHENTICATED_MS_PER_SECOND;
    };
  }

  private charge(ms: number): void {
    if (this.spentMs === null) return;
    this.spentMs += ms;
    this.budget.spend(ms, this.source, this.group);
  }
}

/**
 * Starts TLS on a connected socket, and closes it if the handshake exceeds `HANDSHAKE_BYTES_MAX` or the meter refuses further work.
 * @param createTlsSocket creates the client's or the server's end on the stream that it is given
 */
export function startMeteredTls(socket: Socket, meter: Meter | undefined, createTlsSocket: (stream: Duplex) => TLSSocket): TLSSocket {
  const stream = new MeteredStream(socket, meter);
  const tlsSocket = createTlsSocket(stream);
  // A server's socket would swallow an error of the stream.
  stream.on('error', (error) => tlsSocket.destroy(error));
  tlsSocket.allowHalfOpen = false;
  tlsSocket.on('error', () => tlsSocket.destroy()).once('secure', () => (stream.bytesLeft = Number.POSITIVE_INFINITY));
  return Object.defineProperties(tlsSocket, { remoteAddress: { value: socket.remoteAddress }, remotePort: { value: socket.remotePort } });
}

/** Stands between a socket and TLS. Given the socket itself, TLS would read from it unseen, and verify up to 100 KB of certificates. */
class MeteredStream extends Duplex {
  bytesLeft = HANDSHAKE_BYTES_MAX;
  /** What has been received but not yet handed to TLS. */
  private received: Buffer = Buffer.alloc(0);
  private isWanted = true;
  private isDeliveryQueued = false;

  constructor(
    private readonly socket: Socket,
    private readonly meter: Meter | undefined,
  ) {
    super();
    socket.allowHalfOpen = true;
    socket.on('data', (chunk) => {
      this.received = this.received.length === 0 ? chunk : Buffer.concat([this.received, chunk]);
      if (!this.isDeliveryQueued) this.deliverRecord();
    });
    socket.on('end', () => this.queueDelivery());
    socket.on('error', (error) => this.destroy(error));
    socket.on('close', () => this.destroy());
  }

  /** TLS, and whatever reads from it, does its work inside the `data` event. */
  override emit(event: string, ...args: unknown[]): boolean {
    if (event !== 'data' || this.meter === undefined) return super.emit(event, ...args);
    if (!this.meter.run(() => super.emit(event, ...args))) this.destroy();
    return true;
  }

  /**
   * Hands TLS one record at a time, as a socket does. socket.io needs the turns in between: it would drop a message that it reads together
   * with the end of the connection.
   */
  private deliverRecord(): void {
    const { received, socket } = this;
    if (this.destroyed) return;
    if (!this.isWanted) return void socket.pause();
    const length = RECORD_HEADER_BYTES + (received.length < RECORD_HEADER_BYTES ? 0 : received.readUInt16BE(RECORD_LENGTH_OFFSET));
    if (length > this.bytesLeft)
      this.destroy(Object.assign(new Error('no TLS handshake of a kiosk'), { code: 'ERR_SSL_PACKET_LENGTH_TOO_LONG' }));
    else if (length <= received.length) {
      this.received = received.subarray(length);
      this.bytesLeft -= length;
      this.queueDelivery();
      this.isWanted = this.push(received.subarray(0, length));
    } else if (socket.readableEnded) this.push(null);
    else socket.resume();
  }

  private queueDelivery(): void {
    if (this.isDeliveryQueued) return;
    this.isDeliveryQueued = true;
    const getPauseMs = this.meter?.startThrottledWork();
    const deliver = () => {
      this.isDeliveryQueued = false;
      this.deliverRecord();
    };
    const deliverOrPause = () => {
      const pauseMs = getPauseMs?.() ?? 0;
      if (pauseMs <= 0) return deliver();
      this.socket.pause();
      setTimeout(deliver, pauseMs).unref();
    };
    // A microtask that a tick has queued runs after all ticks, including those that they queue.
    process.nextTick(queueMicrotask, deliverOrPause);
  }

  override _read(): void {
    if (!this.isWanted) this.queueDelivery();
    this.isWanted = true;
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: (error?: Error | null) => void): void {
    this.socket.write(chunks.length === 1 ? chunks[0]!.chunk : Buffer.concat(chunks.map(({ chunk }) => chunk)), done);
  }

  override _final(done: () => void): void {
    this.socket.end(done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.socket.destroy();
    done(error);
  }
}
