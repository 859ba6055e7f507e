import { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { type Enrolment, enrolmentSchema } from '../../shared/domain/enrolment';
import { tryParseJson } from '../json';
import { hashLinkKey } from '../site/keys';
import type { Meter } from './meter';
import { CHAIN_LENGTH_MAX, CHAIN_RECORD_BYTES_MAX, HANDSHAKE_CLEAR_BYTES_MAX, HANDSHAKE_ENCRYPTED_BYTES_MAX } from './settings';

/** The header of a TLS record has its type, a version and the length of the rest. */
const RECORD_HEADER_BYTES = 5;
const RECORD_LENGTH_OFFSET = 3;
const HANDSHAKE_RECORD = 22;
const ENCRYPTED_RECORD = 23;
/**
 * Our own record, which goes before the handshake and has the sender's chain of enrolments as JSON. In the certificate, a chain would need
 * room that a stranger could fill with certificates that are costly to verify. Any other TLS program answers this record with an alert.
 */
const CHAIN_RECORD = 81;
const chainSchema = z.array(enrolmentSchema).max(CHAIN_LENGTH_MAX);

/** Who is at the other end of a connection. The handshake proves that the peer owns the link key, but `chain` is not verified yet. */
export interface PeerKey {
  readonly link: string;
  /** The peer's enrolment, that of its signer, and so on. */
  readonly chain: readonly Enrolment[];
}

export interface MeteredTls {
  readonly socket: TLSSocket;
  /** Returns the peer's key, or null if it has presented no usable certificate. Call it after the handshake. It never throws. */
  readPeerKey(): PeerKey | null;
  /** Closes the connection if the peer sends more than this many further bytes. Call it after the handshake. */
  limitBytes(bytes: number): void;
}

/** Reports whether a kiosk, or a machine that wants to join, may begin a connection with this byte. */
export function isFirstByteOfKiosk(byte: number | undefined): boolean {
  return byte === CHAIN_RECORD || byte === HANDSHAKE_RECORD;
}

/** Returns the record with the newest `CHAIN_LENGTH_MAX` enrolments of a chain. */
export function encodeChainRecord(chain: readonly Enrolment[]): Buffer {
  const json = Buffer.from(JSON.stringify(chain.slice(0, CHAIN_LENGTH_MAX)));
  return Buffer.concat([Buffer.of(CHAIN_RECORD, 3, 3, json.length >> 8, json.length & 255), json]);
}

/**
 * Starts TLS on a connected socket, and closes it if the handshake is larger than a kiosk's or the meter refuses further work.
 * @param createTlsSocket creates the client's or the server's end on the stream that it is given
 * @param onChain called if the peer sends a chain of enrolments, before TLS has answered
 */
export function startMeteredTls(
  socket: Socket,
  meter: Meter | undefined,
  createTlsSocket: (stream: Duplex) => TLSSocket,
  onChain?: () => void,
): MeteredTls {
  const stream = new MeteredStream(socket, meter, onChain);
  const tlsSocket = createTlsSocket(stream);
  // A server's socket would swallow an error of the stream.
  stream.on('error', (error) => tlsSocket.destroy(error));
  tlsSocket.allowHalfOpen = false;
  const limitBytes = (bytes: number) => {
    stream.bytesLeft.encrypted = bytes;
  };
  tlsSocket.on('error', () => tlsSocket.destroy()).prependOnceListener('secure', () => limitBytes(Number.POSITIVE_INFINITY));
  Object.defineProperties(tlsSocket, { remoteAddress: { value: socket.remoteAddress }, remotePort: { value: socket.remotePort } });
  return { socket: tlsSocket, readPeerKey: () => readPeerKey(tlsSocket, stream.chainJson), limitBytes };
}

function readPeerKey(socket: TLSSocket, chainJson: string): PeerKey | null {
  if (socket.isSessionReused()) return null;
  try {
    const { publicKey } = new X509Certificate(socket.getPeerCertificate().raw);
    return { link: hashLinkKey(publicKey), chain: chainSchema.safeParse(tryParseJson(chainJson)).data ?? [] };
  } catch {
    return null;
  }
}

/** Stands between a socket and TLS. Given the socket itself, TLS would read from it unseen, and verify up to 100 KB of certificates. */
class MeteredStream extends Duplex {
  /** How much the peer may still send of each kind of record. Certificates are encrypted. */
  readonly bytesLeft = { chain: CHAIN_RECORD_BYTES_MAX, clear: HANDSHAKE_CLEAR_BYTES_MAX, encrypted: HANDSHAKE_ENCRYPTED_BYTES_MAX };
  chainJson = '';
  /** What has been received but not yet handed to TLS. */
  private received: Buffer = Buffer.alloc(0);
  private isWanted = true;
  private isDeliveryQueued = false;

  constructor(
    private readonly socket: Socket,
    private readonly meter: Meter | undefined,
    private readonly onChain: (() => void) | undefined,
  ) {
    super();
    socket.allowHalfOpen = true;
    socket.on('data', (chunk) => {
      meter?.chargeBytes(chunk.length);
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
    const { received, socket, bytesLeft } = this;
    this.isDeliveryQueued = false;
    if (this.destroyed) return;
    if (!this.isWanted) return void socket.pause();
    if (received.length < RECORD_HEADER_BYTES) return void this.readMore();
    const kind = received[0] === ENCRYPTED_RECORD ? 'encrypted' : received[0] === CHAIN_RECORD ? 'chain' : 'clear';
    const length = RECORD_HEADER_BYTES + received.readUInt16BE(RECORD_LENGTH_OFFSET);
    if (length > bytesLeft[kind])
      return void this.destroy(Object.assign(new Error('no TLS handshake of a kiosk'), { code: 'ERR_SSL_PACKET_LENGTH_TOO_LONG' }));
    if (length > received.length) return void this.readMore();
    const pauseMs = this.meter?.pauseMs ?? 0;
    if (pauseMs > 0) return void this.pauseDelivery(pauseMs);
    this.received = received.subarray(length);
    bytesLeft[kind] -= length;
    // Only the first record may be a chain.
    bytesLeft.chain = 0;
    this.queueDelivery();
    if (kind !== 'chain') this.isWanted = this.push(received.subarray(0, length));
    else {
      this.chainJson = received.toString('utf8', RECORD_HEADER_BYTES, length);
      this.onChain?.();
    }
  }

  private readMore(): void {
    if (this.socket.readableEnded) this.push(null);
    else this.socket.resume();
  }

  private pauseDelivery(ms: number): void {
    this.isDeliveryQueued = true;
    this.socket.pause();
    setTimeout(() => this.deliverRecord(), ms).unref();
  }

  private queueDelivery(): void {
    if (this.isDeliveryQueued) return;
    this.isDeliveryQueued = true;
    const chargeWork = this.meter?.startThrottledWork();
    // A microtask that a tick has queued runs after all ticks, including those that they queue.
    process.nextTick(queueMicrotask, () => {
      chargeWork?.();
      this.deliverRecord();
    });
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
