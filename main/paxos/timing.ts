/** A duration, or a reading of the monotonic clock, in milliseconds. */
export type Millis = number;

/**
 * The pipeline window. A leader proposes at most this many slots beyond the last applied one, and a configuration chosen in slot i
 * governs from slot i + ALPHA (Lamport, "Paxos Made Simple", section 3). Existing logs depend on this value, so it must never change.
 */
export const ALPHA = 16;
/** The normal interval between ticks. Timeouts are checked once per tick, so this is also their resolution. */
export const TICK_MS: Millis = 50;
/** The interval between ticks while the cluster is idle. */
export const IDLE_TICK_MS: Millis = 250;
/**
 * The normal interval between heartbeat rounds. A shorter interval would detect a hung leader sooner, but would cost more: at one command
 * per second, heartbeats are already most of a replica's work. A crashed leader is detected at once in any case, because its links close.
 */
export const HEARTBEAT_MS: Millis = 200;
/** The interval between heartbeat rounds while the cluster is idle. */
export const IDLE_HEARTBEAT_MS: Millis = 750;
/** After this long without activity the cluster is idle, and slows down to save power and traffic. */
export const IDLE_AFTER_MS: Millis = 60_000;
/** The maximum number of unanswered pings to one peer. To stay within this limit, a peer on a slow link is pinged less often. */
export const PINGS_IN_FLIGHT_MAX = 4;
/**
 * The reachability timeout, in heartbeat intervals. A peer counts as unreachable if it has not responded for this many intervals plus twice
 * its usual response time. The timeout is long enough to allow for retransmitted packets.
 */
export const REACHABILITY_TIMEOUT_INTERVALS = 2.75;
/**
 * The election timeout, in heartbeat intervals. A leader is suspected if it has not responded for this many intervals plus twice its usual
 * response time. A lower value shortens a failover but risks needless elections.
 */
export const ELECTION_TIMEOUT_INTERVALS = 2;
/** The longest round-trip time that is accepted. A heartbeat response that takes longer is ignored. */
export const ROUND_TRIP_MAX_MS: Millis = 5_000;
/**
 * After this many gaps in a row in a peer's responses, the link counts as slow, and late responses are included in the round-trip estimate.
 * Until then, each gap is treated as an outage and ignored; see `RoundTrip`.
 */
export const SLOW_LINK_GAP_COUNT = 3;
/** If two ticks are more than this many intervals apart, this node assumes that it was paused, and excuses its peers' silence. */
export const PAUSE_THRESHOLD_TICKS = 2;
/**
 * How many times in a row this node may extend a peer's timeout to make up for its own pauses. Without a limit, a node that keeps pausing
 * would never replace a dead leader.
 */
export const TIMEOUT_EXTENSIONS_MAX = 3;
/** A node delays its campaign by this much for each higher-ranked peer, so that usually only one node campaigns. */
export const CAMPAIGN_STAGGER_MS: Millis = 100;
/** A Prepare, an Accept or a barrier is resent after this long without a response. */
export const RESEND_MS: Millis = 150;
/** The interval between resends of an Accept doubles, up to this. */
export const RESEND_MAX_MS: Millis = 1_000;
/** The smallest chunk size in a bulk transfer; see `ChunkSizer`. */
export const CHUNK_BYTES_MIN = 16 * 1024;
/** The target time for transferring one chunk. */
export const CHUNK_TARGET_MS: Millis = 150;
/** An old snapshot is kept for this long after the last request for it, so that an interrupted transfer can resume. */
export const SNAPSHOT_RETENTION_MS: Millis = 10 * 60_000;
/** A peer whose snapshot was unusable, or that has sent no chunk for this long, is not asked for one again for this long. */
export const SNAPSHOT_RETRY_MS: Millis = 10_000;
/** The votes observed from peers are journaled at most this often. */
export const SAVE_VOTES_INTERVAL_MS: Millis = 1_000;
/** The log is stalled if a node has waited this long for any commit. On a slow disk, a command may wait for two such writes. */
export const STALL_MS: Millis = 750;
/** How many round trips are added to STALL_MS. A command from a follower needs up to two, and the rest allows for jitter. */
export const STALL_ROUND_TRIPS = 2.5;
/** A disk counts as slow if a journal write takes longer than this. */
export const SLOW_DISK_MS: Millis = 500;
/** A disk that is slow time after time is measured again after this long without a write; less often while the cluster is idle. */
export const PROBE_PAUSE_MS: Millis = 1_000;
export const IDLE_PROBE_PAUSE_MS: Millis = 60_000;
/** No disk is expected to take longer than this for a write, however long the previous one took. */
export const USUAL_WRITE_MAX_MS: Millis = 5_000;
/** One node is clearly slower than another if its delay exceeds SLOW_MS plus SLOWER_FACTOR times the other's; see `compareFitness`. */
export const SLOW_MS: Millis = 120;
export const SLOWER_FACTOR = 4;
/** For this long after its disk or processor was slow, a node does not count as fast; see `compareFitness`. */
export const SLOW_MEMORY_MS: Millis = 10_000;
/** A leader hands over once another member has been fitter for this long. */
export const UNFIT_LEADER_MS: Millis = 500;
/** A link is reported as slow if its average round trip exceeds SLOW_LINK_MS, and for SLOW_LINK_MEMORY_MS afterwards. */
export const SLOW_LINK_MS: Millis = 80;
export const SLOW_LINK_MEMORY_MS: Millis = 10_000;
/** While the pipeline is full, new commands wait at most this long to share a batch. */
export const BATCH_WAIT_MS: Millis = 50;
/** The pipeline holds one more batch for each such time in a round trip to a majority. */
export const BATCH_SPACING_MS: Millis = 5;
/** A leader abandons a transfer of leadership if the target has not taken over within this time plus twice the usual response time. */
export const HAND_OVER_TIMEOUT_MS: Millis = 300;
/** A campaign fails if phase 1 makes no progress for this time plus four times the usual response time. */
export const CAMPAIGN_TIMEOUT_MS: Millis = 1_500;
/** The initial upper bound of the random backoff after a failed campaign. It doubles with each failure, up to `CAMPAIGN_BACKOFF_MAX_MS`. */
export const CAMPAIGN_BACKOFF_MS: Millis = 250;
export const CAMPAIGN_BACKOFF_MAX_MS: Millis = 4_000;
/** A node counts as lagging if it is more than this many slots behind the leader. */
export const LAG_SLOTS_MAX = 512;
/** The maximum number of log entries in one page. Pages are also limited by their size in bytes. */
export const PAGE_ENTRIES_MAX = 512;
