/** Milliseconds. */
export type Millis = number;

/** Alpha. */
export const ALPHA = 16;
/** Hash. */
export const HASH_INTERVAL = 64;
/** A clock that is further than this from the median of the members' clocks is wrong. */
export const CLOCK_OFF_MS: Millis = 60_000;
/** Time between ticks, and on a quiet site. */
export const TICK_MS: Millis = 25;
export const IDLE_TICK_MS: Millis = 250;
/** Time between heartbeat rounds, and on a quiet site. */
export const HEARTBEAT_MS: Millis = 75;
export const IDLE_HEARTBEAT_MS: Millis = 750;
/** A site is quiet after nobody has used it for this long. */
export const IDLE_AFTER_MS: Millis = 60_000;
/** Most heartbeat rounds on their way to a peer at a time. A slow network gets fewer rounds. */
export const ROUNDS_IN_FLIGHT = 8;
/**
 * A peer is reached if it has answered a round that began within this time. On a slow network: within twice its usual answer time
 * plus five rounds, since lost packets are sent again.
 */
export const REACH_MS: Millis = 450;
export const REACH_ROUNDS = 5;
/**
 * A leader is suspected after this long without an answer: eight times the worst stall measured on a loaded machine (28 ms). On a
 * slow network, or a quiet site: after twice its usual answer time plus this many rounds.
 */
export const SUSPECT_MS: Millis = 240;
export const SUSPECT_ROUNDS = 2.5;
/** An answer that takes longer than this is ignored. */
export const TRIP_MAX_MS: Millis = 5_000;
/** Late answers count only after this many gaps in a row: before, the link may just have been cut. */
export const SLOW_GAPS = 3;
/** A kiosk whose tick comes later than this many intervals stalled itself. Its silent peers may be fine. */
export const STALL_TICKS = 2;
/** A stalled kiosk gives a peer more time at most this often. Otherwise one that always stalls would never replace its leader. */
export const EXTENSIONS_MAX = 3;
/** Candidates wait this long for each kiosk that ranks before them, so that two do not compete. */
export const DEFER_MS: Millis = 100;
/** An unanswered Accept or Prepare is sent again after this. */
export const RESEND_MS: Millis = 150;
/** Bulk data are fetched in pieces: at least this many bytes, at most what arrives within this time. */
export const CHUNK_BYTES = 16 * 1024;
export const CHUNK_MS: Millis = 150;
/** A forwarded command that is not applied is forwarded again after this; the wait doubles each time up to the maximum. */
export const FORWARD_RETRY_MS: Millis = 500;
export const FORWARD_RETRY_MAX_MS: Millis = 8_000;
/** Most commands in one forward message; even long ones stay far below a page. */
export const FORWARD_COMMANDS_MAX = 16;
/** An old snapshot is kept this long after its last request, so that an interrupted transfer can continue. */
export const SNAPSHOT_PINNED_MS: Millis = 10 * 60_000;
/** How often the votes heard from peers are written to the journal. */
export const SAVE_VOTES_MS: Millis = 1_000;
/** A leader whose disk takes longer than this for one write hands over. */
export const SLOW_DISK_MS: Millis = 1_000;
/** If the successor has not taken over after this, the leader continues. */
export const HAND_OVER_MS: Millis = 300;
/** A campaign fails after this, on a slow network four round trips later. */
export const CAMPAIGN_MS: Millis = 1_500;
/** After a failed campaign a kiosk waits a random time up to this before the next; the limit doubles each time. */
export const BACK_OFF_MS: Millis = 250;
export const BACK_OFF_MAX_MS: Millis = 4_000;
/** A kiosk can become a member once it is at most this many slots behind. */
export const JOIN_LAG_SLOTS = 64;
/** A kiosk that is further behind than this sells nothing: its clerks would wait until it has caught up. */
export const PROPOSE_LAG_SLOTS = 512;
/** Most commands in one batch, and their estimated size. */
export const BATCH_COMMANDS_MAX = 256;
export const BATCH_BYTES_MAX = 64 * 1024;
/** Most log entries in one page, besides the limit in bytes. */
export const PAGE_ENTRIES_MAX = 512;
/** Rounds that kiosks with different state hashes get to find out which has the majority. */
export const DIVERGENCE_ROUNDS = 3;
