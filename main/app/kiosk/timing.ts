/** How often the kiosk logs new warnings and requests missing history. */
export const HOUSEKEEPING_INTERVAL_MS = 500;
/** A snapshot is taken after this many slots or `SNAPSHOT_INTERVAL_COMMANDS` commands. That limits how much a restart has to replay. */
export const SNAPSHOT_INTERVAL_SLOTS = 4_096;
export const SNAPSHOT_INTERVAL_COMMANDS = 8_192;
/**
 * How many log entries are kept in memory after a snapshot covers them. A peer that is slightly behind can catch up from these entries
 * instead of fetching the snapshot.
 */
export const KEPT_SLOTS = 512;
/** How many batches may be in flight at once. With two, the next batch is proposed while the disks are writing the previous one. */
export const BATCHES_IN_FLIGHT = 2;
/** A warning is logged if opening the data folder takes longer than this. With a million sales it takes about two seconds. */
export const SLOW_OPEN_WARNING_MS = 10_000;
/** `stop` waits at most this long for the kiosk's offline reserve to be returned to the site. */
export const RESERVE_RETURN_TIMEOUT_MS = 1_500;
/** `stop` waits at most this long for the hand-over of leadership. */
export const HAND_OVER_TIMEOUT_MS = 2_000;
/** How long a stopping kiosk waits for its disk to save the commit index. */
export const LAST_WRITE_TIMEOUT_MS = 1_000;
export const STOP_POLL_MS = 20;
/** How long `stop` waits for printing to finish, before it hands over leadership. */
export const FINISH_WORK_TIMEOUT_MS = 4_000;
/** How long `stop` waits for a due backup. The kiosk hands over and closes its links meanwhile. */
export const FINISH_BACKUP_TIMEOUT_MS = 7_000;
/** The time limit for a graceful shutdown. When it expires, the kiosk exits without waiting for anything else. */
export const STOP_TIMEOUT_MS = 8_000;
/** The process is killed if it is still running this long after `stop`. The docs promise that it ends within 10 s. */
export const KILL_AFTER_STOP_MS = 9_000;
/** How long a starting kiosk waits for a previous process to release the lock on the data folder. */
export const LOCK_WAIT_MS = 5_000;
export const LOCK_POLL_MS = 100;
/** The interval of the kiosk's periodic tasks: sending its status report, starting due backups, and checking its site files and links. */
export const PERIODIC_TASKS_INTERVAL_MS = 2_000;
