/** How often new warnings are logged and missing history is requested. */
export const HOUSEKEEPING_MS = 500;
/** A snapshot is taken after this many slots or commands, whichever comes first. That bounds what a restart has to replay. */
export const SNAPSHOT_SLOTS = 4_096;
export const SNAPSHOT_COMMANDS = 8_192;
/** How many slots below the snapshot stay in memory, so that a kiosk that is slightly behind can catch up without the snapshot. */
export const KEPT_SLOTS = 512;
/** How many batches may be in flight at once. With two, the next batch is proposed while the disks are writing the previous one. */
export const BATCHES_IN_FLIGHT = 2;
/** A warning is logged if opening the data folder takes longer than this. With a million sales it takes about two seconds. */
export const OPEN_WARNING_MS = 10_000;
/** `stop` waits at most this long for the kiosk's offline reserve to be returned to the site. */
export const RESERVE_RETURN_TIMEOUT_MS = 1_500;
/** `stop` waits at most this long for the hand-over of leadership. */
export const HAND_OVER_MS = 2_000;
export const STOP_POLL_MS = 20;
/** Before the hand-over, `stop` waits at most this long for pages that are being printed, and for a backup that is due. */
export const STOP_WORK_MS = 4_000;
/** This long after `stop`, the kiosk exits without waiting for anything else. */
export const STOP_TIMEOUT_MS = 8_000;
/** This long after `stop`, a process that has not managed to exit is killed. The documented limit is 10 s. */
export const STOP_KILL_MS = 9_000;
/** A starting kiosk waits at most this long for its earlier process to end. */
export const LOCK_WAIT_MS = 5_000;
export const LOCK_POLL_MS = 100;
/** How often the kiosk updates its report, looks for a backup that is due, and checks the site's files and its links. */
export const RELOAD_INTERVAL_MS = 2_000;
/**
 * The earliest plausible time, in ms since 1970. Kiosks refuse to sell if the site's clock shows an earlier time, because such a clock was
 * never set or has an empty battery.
 */
export const EARLIEST_TIME = Date.UTC(2025, 0, 1);
