import { NodeWebSocket } from 'socket.io-client';
import { tryParseJson } from '../json';
import { MESSAGE_BYTES_MAX, PING_INTERVAL_MS, PING_TIMEOUT_MS } from './settings';

/** How the packets of engine.io and socket.io begin. */
const OPEN = '0';
const CLOSE = '1';
const PING = '2';
const CONNECT = '40';
const DISCONNECT = '41';
const CONNECT_ERROR = '44{';
/** An event has a name and asks for no acknowledgement. The bytes of a snapshot follow their event in a binary frame. */
const EVENT_PATTERN = /^4(2|51-)\["/;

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
    if (text === PING || text === CLOSE) return text;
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
