import type { EventEmitter } from 'node:events';
import type { TLSSocket } from 'node:tls';
import { NodeWebSocket } from 'socket.io-client';
import { tryParseJson } from '../../lib/json';
import { MESSAGE_BYTES_MAX, PING_INTERVAL_MS, PING_TIMEOUT_MS, QUEUED_BYTES_MAX } from './settings';

/** How the packets of engine.io and socket.io begin. */
const OPEN = '0';
const CLOSE = '1';
const PING = '2';
const CONNECT = '40';
const DISCONNECT = '41';
const CONNECT_ERROR = '44{';
/** An event has a name and asks for no acknowledgement. The bytes of a snapshot follow their event in a binary frame. */
const EVENT_PATTERN = /^4(2|51-)\["/;
/** The types of socket.io's packets on a link, without engine.io's prefix: disconnect, event and binary event. */
const LINK_PACKET_PATTERN = /^[125]/;

/** All kiosks have the same settings, and the ids are never used, so the peer's own versions of these two packets are not even parsed. */
const OPEN_PACKET =
  OPEN +
  JSON.stringify({
    sid: 'link',
    upgrades: [],
    pingInterval: PING_INTERVAL_MS,
    pingTimeout: PING_TIMEOUT_MS,
    maxPayload: MESSAGE_BYTES_MAX,
  });
const CONNECT_PACKET = `${CONNECT}{"sid":"link"}`;

/**
 * The WebSocket of a kiosk that dials. socket.io's client trusts its server: a malformed packet makes it throw where nobody can catch that.
 * So it gets only the packets that a kiosk sends, in their order, and anything else closes the connection.
 */
export class StrictWebSocket extends NodeWebSocket {
  private phase: 'opening' | 'greeting' | 'connected' | 'ended' = 'opening';
  private lastPingAt = Number.NEGATIVE_INFINITY;

  protected override onData(data: unknown): void {
    if (this.phase === 'ended') return;
    const packet = typeof data === 'string' ? this.check(data) : this.phase === 'connected' ? data : null;
    if (packet !== null) super.onData(packet);
    else {
      this.phase = 'ended';
      this.onError('unexpected packet', { error: Object.assign(new Error('no kiosk sends this packet'), { code: 'EPROTO' }) });
    }
  }

  /** Returns the packet to pass on, or null if no kiosk would send `text` now. */
  private check(text: string): string | null {
    if (this.phase === 'opening') {
      this.phase = 'greeting';
      return text.startsWith(OPEN) ? OPEN_PACKET : null;
    }
    if (text === CLOSE) return text;
    if (text === PING) {
      // A kiosk waits for the pong, and then for the interval. Every further ping would queue a pong.
      const isEarly = performance.now() - this.lastPingAt < PING_INTERVAL_MS / 2;
      this.lastPingAt = performance.now();
      return isEarly ? null : text;
    }
    if (this.phase === 'connected') return EVENT_PATTERN.test(text) || text === DISCONNECT ? text : null;
    if (text.startsWith(CONNECT)) {
      this.phase = 'connected';
      return CONNECT_PACKET;
    }
    if (!text.startsWith(CONNECT_ERROR)) return null;
    const refusal = tryParseJson(text.slice(CONNECT_ERROR.length - 1)) as { readonly message?: unknown } | null | undefined;
    return typeof refusal?.message === 'string' ? text : null;
  }
}

/** engine.io's connection at either end. Its types hide the WebSocket, which is `ws` in the client and `socket` in the server. */
interface Engine extends EventEmitter {
  readonly transport: { readonly socket?: EventEmitter; readonly ws?: EventEmitter };
  close(): void;
}

/**
 * Keeps a peer from filling this kiosk's memory with what it does not read, and from keeping a connection after its link has ended. Neither
 * socket.io nor the WebSocket limits its queue, and both answer some packets by themselves.
 */
export function guardConnection(
  link: { once(event: 'disconnect', listener: () => void): unknown },
  connection: object,
  tlsSocket: TLSSocket,
): void {
  const engine = connection as Engine;
  const destroy = () => tlsSocket.destroy();
  let queuedBytes = 0;
  engine.on('packetCreate', ({ data = '' }: { readonly data?: string | Buffer }) => {
    queuedBytes += data.length;
    if (queuedBytes + tlsSocket.writableLength > QUEUED_BYTES_MAX) destroy();
  });
  engine.on('flush', () => (queuedBytes = 0));
  // No kiosk asks for a second namespace, whose name socket.io would echo, or sends the WebSocket's own pings or pongs. Pongs could
  // pad the fragments of a message, each of which keeps all that was read with it in memory.
  engine.on('data', (packet: unknown) => typeof packet === 'string' && !LINK_PACKET_PATTERN.test(packet) && destroy());
  (engine.transport.ws ?? engine.transport.socket)!.on('ping', destroy).on('pong', destroy);
  link.once('disconnect', () => {
    engine.close();
    // A refusal may still be on its way.
    setTimeout(destroy, PING_TIMEOUT_MS).unref();
  });
}
