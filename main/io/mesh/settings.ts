/**
 * The timing of engine.io's heartbeat, which detects dead links. It is generous enough for very slow networks. A dead leader is detected
 * sooner, by the replica's own heartbeats.
 */
export const PING_INTERVAL_MS = 2_000;
export const PING_TIMEOUT_MS = 6_000;
/** The time limit for a TLS handshake, and for an incoming connection to authenticate. */
export const CONNECT_TIMEOUT_MS = 10_000;
/**
 * The time limit for an outgoing connection to become a link, which takes four round trips. The limit doubles with each failure, so that
 * dialling eventually succeeds even on a slow network.
 */
export const DIAL_TIMEOUT_MS = 2_000;
export const DIAL_TIMEOUT_MAX_MS = 16_000;
/** The kiosk with the higher id waits this long before it dials, so that two kiosks rarely dial each other at once. */
export const HIGHER_ID_DELAY_MS = 1_000;
/** While a kiosk is being dialled, its host name is resolved again at this interval. */
export const LOOKUP_INTERVAL_MS = 1_000;
/**
 * While a kiosk is being dialled, its port is probed every `PROBE_INTERVAL_MS`, and each probe times out after `PROBE_TIMEOUT_MS`. The
 * probes detect quickly that the network is back, whereas TCP's own retries would take seconds.
 */
export const PROBE_INTERVAL_MS = 150;
export const PROBE_TIMEOUT_MS = 4_000;
/** An address that has not answered for this long gets one probe at a time. Its kiosk is probably off, and will dial when it starts. */
export const LONG_OUTAGE_MS = 30_000;
/** Once this many probes are open in all, each address gets only one at a time. */
export const PROBES_MAX = 256;
export const LISTEN_RETRY_MS = 1_000;
export const RECONNECT_MIN_MS = 200;
export const RECONNECT_MAX_MS = 2_000;
export const RECONNECT_JITTER = 0.5;
/** The delay before redialling after either side has refused the link. */
export const REFUSED_RETRY_MS = 2_000;
/** `close` waits at most this long for an unresponsive peer. The `ws` library alone would wait 30 s. */
export const CLOSE_GRACE_MS = 500;
/**
 * The maximum message size. A larger message closes the link. The limit must exceed three times `PAGE_BYTES`, because pages are measured in
 * characters, and a character may take three bytes.
 */
export const MESSAGE_BYTES_MAX = 1_000_000;
/** A link is closed if this much waits to be sent. */
export const QUEUED_BYTES_MAX = 16 * MESSAGE_BYTES_MAX;
/** Within this interval, each distinct refusal is logged only once, and at most `LOGGED_REFUSALS_MAX` refusals are logged in total. */
export const REFUSAL_LOG_INTERVAL_MS = 60_000;
export const LOGGED_REFUSALS_MAX = 100;
/** Text from a peer is truncated to this length before it is logged. */
export const PEER_TEXT_CHARS_MAX = 200;
export const HELLO_EVENT = 'hello';
/** If the dialling kiosk has the lower id, it sends this event to select the connection as the link. */
export const SELECT_LINK_EVENT = 'chosen';
export const MESSAGE_EVENT = 'm';
/** Tells a kiosk why it is refused, before the connection is closed. */
export const LINK_REFUSED_EVENT = 'turned-away';
/** The maximum number of unauthenticated connections from one group of addresses, such as all unknown ones. */
export const UNAUTHENTICATED_MAX = 64;
/** The maximum number of unauthenticated connections from a single address. */
export const UNAUTHENTICATED_PER_ADDRESS_MAX = 24;
/** An incoming connection that sends nothing for this long after it opens is closed. */
export const FIRST_BYTE_TIMEOUT_MS = 3_000;
/**
 * The processor time that the connections of one address may take until they are authenticated: per second, at once, and beyond that to
 * finish what has begun. A TLS handshake takes about two milliseconds.
 */
export const UNAUTHENTICATED_MS_PER_SECOND = 5;
export const UNAUTHENTICATED_BURST_MS = 100;
export const UNAUTHENTICATED_OVERDRAFT_MS = 150;
/** What a connection is charged for the work that can't be measured, such as accepting and closing it. */
export const CONNECTION_COST_MS = 0.5;
/** Until a connection is authenticated, each full multiple of this in one read costs a millisecond, for the garbage collector's work. */
export const BYTES_PER_MS = 8_000;
/**
 * How fast an address may use that time: per second, and at once. A step counts with at most `PACE_STEP_MAX_MS`, so that a kiosk's
 * handshake hardly ever has to wait, even on a slow machine.
 */
export const PACE_MS_PER_SECOND = 25;
export const PACE_BURST_MS = 15;
export const PACE_STEP_MAX_MS = 2;
/**
 * How much a peer may send in a TLS handshake, in clear and encrypted. A kiosk encrypts about 600 bytes. There must be no room for a
 * chain of certificates, because TLS would verify it, and the sender chooses what that costs.
 */
export const HANDSHAKE_CLEAR_BYTES_MAX = 4_096;
export const HANDSHAKE_ENCRYPTED_BYTES_MAX = 768;
/** How many of a host name's IP addresses are used. */
export const RESOLVED_ADDRESSES_MAX = 8;
/** The maximum size of an HTTP request's headers, in bytes. A kiosk sends about 400. */
export const REQUEST_HEADER_BYTES_MAX = 4_096;
/** A retired kiosk stays linked this long, so that it learns of its retirement. */
export const RETIRED_GRACE_MS = 3_000;
