/** engine.io's heartbeat detects dead links, even on very slow networks. Leaders are judged by the replica's own heartbeats. */
export const PING_INTERVAL_MS = 2_000;
export const PING_TIMEOUT_MS = 6_000;
/** Limit for a TLS handshake, and for a connection that has not shown its certificate. */
export const CONNECT_TIMEOUT_MS = 10_000;
/** A call must become a link within this time. It grows with each failure: a slow network needs four round trips. */
export const DIAL_TIMEOUT_MS = 2_000;
export const DIAL_TIMEOUT_MAX_MS = 16_000;
/** The higher id gives the lower one this long to dial first, so that two calls seldom cross. */
export const HIGHER_WAITS_MS = 1_000;
/** While a kiosk is dialled, its name is looked up this often. */
export const LOOKUP_MS = 1_000;
/**
 * While a kiosk is dialled, its port is probed this often, and each probe waits this long. TCP's own retries would find a network that is
 * back only after seconds.
 */
export const PROBE_MS = 150;
export const PROBE_TIMEOUT_MS = 4_000;
/** A port in use is tried again after this. */
export const LISTEN_RETRY_MS = 1_000;
export const RECONNECT_MIN_MS = 200;
export const RECONNECT_MAX_MS = 2_000;
export const RECONNECT_JITTER = 0.5;
/** A refused kiosk tries again after this. */
export const REFUSED_RETRY_MS = 2_000;
/**
 * So many closed connections in a row are reported: a kiosk that just died closes one, but one that refuses our certificate closes
 * every one.
 */
export const HANG_UPS_TOLD = 3;
/** `close` waits this long for a frozen peer (ws would wait 30 s). */
export const CLOSE_GRACE_MS = 500;
/** Largest message in bytes; a larger one closes the link. Must exceed PAGE_BYTES letters of three bytes each. */
export const MESSAGE_BYTES_MAX = 1_000_000;
/** The same refusal is reported again after this; at most so many different ones in that time. */
export const REPEAT_REFUSAL_MS = 60_000;
export const REFUSALS_MAX = 100;
/** Longest quote of a peer's text in our log. */
export const QUOTE_CHARS_MAX = 200;
/** The listening side's hello. */
export const HELLO_EVENT = 'hello';
/** Sent by a dialling side with the lower id: this connection becomes the link. */
export const CHOSEN_EVENT = 'chosen';
export const MESSAGE_EVENT = 'm';
/** Tells a kiosk why it is refused, before the connection is closed. */
export const LINK_REFUSED_EVENT = 'turned-away';
/** Connections without a certificate of the site: most at once from all foreign addresses, and from one address. */
export const STRANGERS_MAX = 64;
export const STRANGERS_PER_ADDRESS = 24;
/** A connection that sends nothing is closed after this. */
export const SILENCE_MS = 3_000;
/** TLS handshakes per second for one address, after a first burst. One takes about a millisecond. */
export const HANDSHAKES_PER_SECOND = 10;
export const HANDSHAKES_BURST = 40;
/** Most addresses that the gate remembers. */
export const ADDRESSES_MAX = 1_024;
/** Largest HTTP request header in bytes; a kiosk's own has about 400. */
export const REQUEST_HEAD_BYTES = 4_096;
/** How often unfinished requests are checked for their time limit. */
export const REQUEST_CHECK_MS = 1_000;
/** A removed kiosk stays linked this long, so that it learns of its removal. */
export const REMOVED_GRACE_MS = 3_000;
