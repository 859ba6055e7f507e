import type { KioskId } from '../ballot';

/**
 * Something that a site can be restored from: a backup file on a drive, or an old data folder on this machine. It has not been opened yet.
 */
export interface FoundBackup {
  readonly path: string;
  /** The name of the backup file or, for a data folder, the names of the site's folder and of the data folder. */
  readonly name: string;
  /** The name of the drive, or null for a data folder. */
  readonly drive: string | null;
  /** When it was last written, in ms since 1970. */
  readonly at: number;
  /** True if the backup code is needed to open it. */
  readonly isEncrypted: boolean;
}

/**
 * A kiosk in a backup's chain of enrolments. The chain leads from the kiosk that signed the backup to the kiosk that created or restored
 * the site.
 */
export interface ChainKiosk {
  readonly kiosk: KioskId;
  readonly name: string;
  readonly isStolen: boolean;
}

/** The details of a verified backup that the user must check before restoring it. */
export interface BackupSummary {
  readonly site: string;
  /** The name of the venue. It may be empty. */
  readonly place: string;
  readonly uid: string;
  readonly timeZone: string;
  /** When the backup was written or, for a data folder, the time of its last log entry, in ms since 1970. */
  readonly at: number;
  /**
   * The site's fingerprint, which the user compares with the recovery sheet. It is null for a data folder, which is not signed, and for
   * a backup from version 0.1.0.
   */
  readonly fingerprint: string | null;
  /** The kiosk that signed the backup, then the one that enrolled it, and so on. It is empty if `fingerprint` is null. */
  readonly chain: readonly ChainKiosk[];
  readonly sales: number;
  /** The events that have tickets left. */
  readonly events: readonly EventTotals[];
}

/** The ticket counts of an event at the end of a history. */
export interface EventTotals {
  readonly id: string;
  readonly name: string;
  readonly capacity: number;
  readonly sold: number;
  /** The tickets that are not sold, including those on hold for somebody. */
  readonly remaining: number;
  /** True if the event is sold from the highest number down, so that its most recent ticket is the one with the lowest number. */
  readonly downward: boolean;
}

/** A mounted drive other than the system drive. */
export interface Drive {
  readonly path: string;
  readonly name: string;
}

/**
 * The age at which a site's last good backup causes a warning. Backups are daily, and the extra hours allow for a USB stick that is
 * unplugged for a while.
 */
export const BACKUP_OLD_MS = 36 * 60 * 60 * 1_000;

/** The details needed to restore a site from a backup. The sheet is secret, and is kept on paper, away from the kiosks and the backups. */
export interface RecoverySheet {
  /** The site's name. */
  readonly site: string;
  readonly fingerprint: string;
  readonly backupCode: string;
  /** The day on which the sheet was made, as YYYY-MM-DD at the site. */
  readonly date: string;
}
