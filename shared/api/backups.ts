import type { KioskId } from '../ballot';
import type { UnsoldStock } from '../domain/reserves/unseen';
import type { LocalizedMessage } from '../i18n/messages';

/**
 * A source from which a site could be restored: a backup file on a drive, or an old data folder on this machine. Its contents have not been
 * verified yet.
 */
export interface FoundBackup {
  readonly path: string;
  /** The display name: a backup's file name, or a label for a data folder that includes the name of its site folder. */
  readonly name: string;
  /** The name of the drive, or null for a data folder of this machine's own kiosks. */
  readonly drive: string | null;
  /**
   * When it was written, in ms since 1970, by its name or its contents. It is null if they don't tell without the code, or if the date can't
   * be right. The file's own time is never used, because copying changes it.
   */
  readonly at: number | null;
  /** True if the backup can be opened only with the backup code. */
  readonly isEncrypted: boolean;
}

/**
 * One link in a backup's chain of trust. The chain starts with the kiosk that signed the backup, and each kiosk was enrolled by the next.
 * It ends with the kiosk that created or restored the site.
 */
export interface TrustChainLink {
  readonly kiosk: KioskId;
  readonly name: string;
  readonly isStolen: boolean;
}

/** A sale, a refund or an admission that may have happened. */
export interface UncertainChange {
  readonly kind: 'sold' | 'refunded' | 'used';
  readonly kiosk: KioskId;
  /** In ms since 1970. */
  readonly at: number;
  /** The price of the tickets. */
  readonly cents: number;
  /** The ticket numbers, by the name of their event. */
  readonly items: readonly { readonly name: string; readonly tickets: readonly number[] }[];
}

/** What a kiosk had on its disk without knowing whether a majority had it too. It is never entered into the books. */
export interface Uncertain {
  /** How many sales there are, their sum, and how many tickets were refunded and used. */
  readonly sales: number;
  readonly cents: number;
  readonly refunded: number;
  readonly used: number;
  /** Oldest first. */
  readonly changes: readonly UncertainChange[];
  /** The same in English, and all other changes, such as those to shifts. */
  readonly lines: readonly string[];
  /** How many tickets of each event a restore must freeze to cover these sales. */
  readonly unseen: readonly { readonly event: string; readonly n: number }[];
}

/** The details of a verified backup that the user must check before restoring it. */
export interface BackupSummary {
  readonly site: string;
  /** The name of the venue. It may be empty. */
  readonly place: string;
  readonly uid: string;
  readonly timeZone: string;
  readonly region: string;
  /** When the backup was written, in ms since 1970. For a data folder, this is the time of its last log entry. */
  readonly at: number;
  /**
   * The site's fingerprint, which the user compares with the emergency sheet. It is null for a data folder, which is not signed.
   */
  readonly fingerprint: string | null;
  /**
   * The chain of trust: the kiosk that signed the backup, then the kiosk that enrolled the signer, and so on. Empty if `fingerprint` is
   * null.
   */
  readonly chain: readonly TrustChainLink[];
  readonly sales: number;
  readonly currency: string;
  readonly uncertain: Uncertain | null;
  /** Names the money of its offline work that no Z report will have. It is absent if there is none. */
  readonly shiftNotes?: readonly LocalizedMessage[];
  /** True for data that were set aside, and are damaged so that their last entries may be missing. */
  readonly isDamaged: boolean;
  /** The events that have tickets left. */
  readonly events: readonly (EventTotals & UnsoldStock)[];
}

/** A backup of another kiosk, with offline work that the chosen one lacks. */
export interface OtherBackup extends Pick<FoundBackup, 'name'> {
  readonly kiosk: KioskId;
  readonly sales: number;
  /** Whether the restore enters that work. It does not if the backup fails the audit, or its kiosk is stolen or unknown. */
  readonly isTaken: boolean;
}

/** How a backup compares with the others that were found. */
export interface BackupComparison {
  /** The backup or data folder of the same site that ends last, or null if none ends after this one. */
  readonly later: (Pick<FoundBackup, 'path' | 'name'> & Pick<BackupSummary, 'sales'>) | null;
  /** How many could not be compared: they need another code, are damaged, or took too long. */
  readonly uncompared: number;
  /** It is absent if there are none. */
  readonly others?: readonly OtherBackup[];
}

/** An event's ticket counts after the whole log has been applied. */
export interface EventTotals {
  readonly id: string;
  readonly name: string;
  readonly capacity: number;
  readonly sold: number;
  /** The number of unsold tickets, including those on hold for a customer. */
  readonly remaining: number;
}

/** A mounted drive other than the system drive. */
export interface Drive {
  readonly path: string;
  readonly name: string;
}

/**
 * A warning is shown when the site's last successful backup is older than this. Backups are daily, and the extra 12 hours allow for a USB
 * stick that is unplugged for a while.
 */
export const BACKUP_STALE_MS = 36 * 60 * 60 * 1_000;

/** The details needed to restore a site from a backup. The sheet is secret, and is kept on paper, away from the kiosks and the backups. */
export interface EmergencySheet {
  /** The site's name. */
  readonly site: string;
  readonly fingerprint: string;
  readonly backupCode: string;
  /** Sets a manager's PIN once. No kiosk keeps it, so it is null except on the sheet for which it was made. */
  readonly resetCode: string | null;
  /** The date on which the sheet was created, as YYYY-MM-DD in the site's time zone. */
  readonly date: string;
}
