/** engine.io's heartbeat detects dead links, even on very slow networks. Leaders are judged by the replica's own heartbeats. */
export const PING_INTERVAL_MS = 2_000;
export const PING_TIMEOUT_MS = 6_000;
/** Limit for a TLS handshake, and for a connection that has not shown its certificate. */
export const CONNECT_TIMEOUT_MS = 10_000;
/** The time limit for a connection to become a link. It doubles with each failure, because a slow network needs four round trips. */
export const DIAL_TIMEOUT_MS = 2_000;
export const DIAL_TIMEOUT_MAX_MS = 16_000;
/** The kiosk with the higher id waits this long before it dials, so that two kiosks rarely dial each other at once. */
export const HIGHER_ID_DELAY_MS = 1_000;
/** While a kiosk is dialled, its name is looked up this often. */
export const LOOKUP_MS = 1_000;
/**
 * While a kiosk is dialled, its port is probed this often, and each probe waits this long. TCP's own retries would find a network that is
 * back only after seconds.
 */
export const PROBE_MS = 150;
export const PROBE_TIMEOUT_MS = 4_000;
export const LISTEN_RETRY_MS = 1_000;
export const RECONNECT_MIN_MS = 200;
export const RECONNECT_MAX_MS = 2_000;
export const RECONNECT_JITTER = 0.5;
export const REFUSED_RETRY_MS = 2_000;
/** This many consecutive hang-ups are logged. A single one may be a crash, but a peer that rejects our certificate hangs up every time. */
export const HANG_UPS_BEFORE_LOG = 3;
/** `close` waits this long for a frozen peer (ws would wait 30 s). */
export const CLOSE_GRACE_MS = 500;
/** The maximum message size. A larger message closes the link. It must exceed `PAGE_BYTES` characters of three bytes each. */
export const MESSAGE_BYTES_MAX = 1_000_000;
/** A refusal is logged at most once per interval, and at most `REFUSALS_MAX` different ones are logged in it. */
export const REPEAT_REFUSAL_MS = 60_000;
export const REFUSALS_MAX = 100;
export const QUOTE_CHARS_MAX = 200;
export const HELLO_EVENT = 'hello';
/** Sent by a dialer with the lower id to select this connection as the link. */
export const CHOSEN_EVENT = 'chosen';
export const MESSAGE_EVENT = 'm';
/** Tells a kiosk why it is refused, before the connection is closed. */
export const LINK_REFUSED_EVENT = 'turned-away';
/** The limits on unauthenticated connections: from all unknown addresses together, and from any one address. */
export const UNAUTHENTICATED_MAX = 64;
export const UNAUTHENTICATED_PER_ADDRESS = 24;
/** A connection that sends nothing is closed after this. */
export const SILENCE_MS = 3_000;
/** TLS handshakes per second for one address, after a first burst. One takes about a millisecond. */
export const HANDSHAKES_PER_SECOND = 10;
export const HANDSHAKES_BURST = 40;
/** The maximum number of addresses that the connection limiter tracks. */
export const ADDRESSES_MAX = 1_024;
/** Largest HTTP request header in bytes; a kiosk's own has about 400. */
export const REQUEST_HEAD_BYTES = 4_096;
/** How often unfinished requests are checked for their time limit. */
export const REQUEST_CHECK_MS = 1_000;
/** A removed kiosk stays linked this long, so that it learns of its removal. */
export const REMOVED_GRACE_MS = 3_000;
