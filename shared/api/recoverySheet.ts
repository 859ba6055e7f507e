/** The details needed to restore a site from a backup. The sheet is secret, and is kept on paper, away from the kiosks and the backups. */
export interface RecoverySheet {
  /** The site's name. */
  readonly site: string;
  readonly fingerprint: string;
  readonly backupCode: string;
  /** The day on which the sheet was made, as YYYY-MM-DD at the site. */
  readonly date: string;
}
