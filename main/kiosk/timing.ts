/** A buy that can't leave this kiosk is refused after this long without a leader. The documented limit is 1 s. */
export const NO_MAJORITY_MS = 900;
/** A `show` waits at most this long for its confirmation; without a leader, NO_MAJORITY_MS. */
export const CONFIRM_MS = 5_000;
/** How often open requests are checked and the ages on the screen updated; also on a quiet site. */
export const HOUSEKEEPING_MS = 100;
export const QUIET_HOUSEKEEPING_MS = 1_000;
/** Screens get a new view at most this often, apart from urgent changes. Nobody reads a number that changes faster. */
export const VIEW_MS = 500;
/** The view after an urgent one comes sooner. It shows what the other kiosks have reported with their next heartbeat. */
export const FOLLOW_UP_VIEW_MS = 150;
/** Slots, or commands, between two snapshots: the most that a restart has to replay. */
export const SNAPSHOT_SLOTS = 4_096;
export const SNAPSHOT_COMMANDS = 16_384;
/** Slots below the snapshot that stay in memory, for kiosks that are a little behind. */
export const KEPT_SLOTS = 512;
/** One batch that the disks are writing, and the next one. */
export const BATCHES_IN_FLIGHT = 2;
/** If this many commands arrive in one turn of the event loop, the kiosk waits a turn for more. */
export const CROWD = 2;
/** With this many, it waits no longer. */
export const CROWD_MAX = 256;
/** If a write takes this long, the kiosk stops selling and says so, until the disk answers. */
export const DISK_SILENT_MS = 800;
/** If writing any other file takes this long, the kiosk warns of it. */
export const WRITE_STALLED_MS = 5_000;
/** A data folder that is not open after this time is reported. With a million sales it takes two seconds. */
export const OPENING_MS = 10_000;
/** A kiosk with another log counts as running for this long after it was last heard. */
export const HELD_BACK_MS = 15_000;
/** A fence stays for at least this long after its cause was last seen. A kiosk that refuses a link repeats that every two seconds. */
export const FENCE_MS = 5_000;
/** A site that has been open this long continues to sell when it meets a kiosk that was recovered meanwhile. */
export const JUST_OPENED_MS = 10_000;
/** `stop` waits at most this long for the hand-over of leadership. */
export const HAND_OVER_MS = 2_000;
/** Before the hand-over, `stop` waits at most this long for pages that are being printed. */
export const STOP_PRINTING_MS = 4_000;
/** This long after `stop`, the kiosk exits without waiting for anything else. */
export const STOP_MS = 8_000;
/** This long after `stop`, a process that has not managed to exit is killed. The documented limit is 10 s. */
export const STOP_KILL_MS = 9_000;
/** A starting kiosk waits at most this long for its earlier process to end. */
export const ENDING_MS = 5_000;
/** Time for the answer of `exit` to reach the client. */
export const EXIT_MS = 20;
/** A starting kiosk may be without links for this long before it says so. */
export const STARTING_MS = 1_000;
/** How often the site file, the certificate and the links with removed kiosks are checked. */
export const UPKEEP_MS = 2_000;
/** The search of the local network starts this much later, since other things are more urgent. */
export const NEARBY_AFTER_MS = 500;
/** A linked kiosk that was heard within this time runs, however seldom a quiet site speaks. */
export const ALIVE_MS = 3_000;
