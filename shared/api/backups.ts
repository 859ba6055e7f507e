import type { KioskId } from '../ballot';

/** A backup on a drive, or an old data folder of this machine, before it is opened. */
export interface FoundBackup {
  readonly path: string;
  /** The name of the file, or of the site's folder and the data folder. */
  readonly name: string;
  /** The name of the drive, or null for a data folder. */
  readonly drive: string | null;
  /** When it was last written, in ms since 1970. */
  readonly at: number;
  /** Whether it takes the backup code to open it. */
  readonly isEncrypted: boolean;
}

/** A kiosk in the chain that leads from a backup's signer to the root of the site. */
export interface ChainKiosk {
  readonly kiosk: KioskId;
  readonly name: string;
  readonly isStolen: boolean;
}

/** What a person must see of a verified backup before it is restored. */
export interface BackupSummary {
  readonly site: string;
  readonly uid: string;
  readonly timeZone: string;
  /** When the backup was written, or for a data folder the time of its last entry, in ms since 1970. */
  readonly at: number;
  /** To be compared with the recovery sheet. It is null for a data folder, which is not signed, and for a backup of version 0.1.0. */
  readonly fingerprint: string | null;
  /** The kiosk that signed the backup, then the one that enrolled it, and so on. It is empty if `fingerprint` is null. */
  readonly chain: readonly ChainKiosk[];
  readonly sales: number;
  /** The events that have tickets left. With `downward`, the highest number is sold first, so the lowest that was seen counts. */
  readonly events: readonly {
    readonly id: string;
    readonly name: string;
    readonly capacity: number;
    readonly sold: number;
    readonly remaining: number;
    readonly downward: boolean;
  }[];
}

/** A mounted drive other than the system's. */
export interface Drive {
  readonly path: string;
  readonly name: string;
}

/** A site's last good backup is old after this long. One is due every day, so a few hours without the stick are not a reason to warn. */
export const BACKUP_OLD_MS = 36 * 60 * 60 * 1_000;
