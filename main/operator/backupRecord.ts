import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../shared/ballot';
import { tryParseJson } from '../json';
import { keysFolder } from '../site/keyFiles';

const DAY_MS = 24 * 60 * 60 * 1_000;
/**
 * The retention policy: keep every backup of the last `KEEP_ALL_DAYS`, the last one of each of the last `KEEP_DAILY_DAYS`, and the last one
 * of each week before that. Only days with a backup are counted, so neither a long break nor a clock that jumps ahead makes the recent
 * backups look old.
 */
const KEEP_ALL_DAYS = 3;
const KEEP_DAILY_DAYS = 14;

const verifiedBackupSchema = z.object({ file: z.string(), at: z.int() });
/** A backup that this kiosk has written and verified. `at` is in ms since 1970. */
export type VerifiedBackup = z.infer<typeof verifiedBackupSchema>;

const recordSchema = z.object({
  target: z.string().nullable(),
  isOnOwnDisk: z.boolean().default(false),
  /**
   * The verified backups, in the order in which they were made. That differs from the order of `at` if the clock was set back. Only backups
   * in this list are ever deleted automatically.
   */
  good: z.array(verifiedBackupSchema),
  /**
   * The number of closed shifts in the last good backup. It is null if the target has no backup yet, or if the last one was made while the
   * kiosk was cut off, and so may lack the sales of the others.
   */
  closedShifts: z.int().nullable(),
});
/** The persistent state of a kiosk's automatic backups. */
export type BackupRecord = z.infer<typeof recordSchema>;

/** Returns the path of a kiosk's `BackupRecord`. The file is beside the keys, outside the data folder, so that it survives a rejoin. */
export function backupRecordFile(siteFile: string, kiosk: KioskId): string {
  return path.join(keysFolder(path.dirname(siteFile), kiosk), 'backups.json');
}

/** Reads a record. If it is missing or damaged, the kiosk has no target, and the window asks for one. */
export function readBackupRecord(file: string): BackupRecord {
  try {
    return recordSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
  } catch {
    return { target: null, isOnOwnDisk: false, good: [], closedShifts: null };
  }
}

/**
 * Returns the backups that are no longer worth keeping. `backups` must be in the order in which they were made. The last is always kept.
 */
export function selectObsolete(backups: readonly VerifiedBackup[]): readonly VerifiedBackup[] {
  const findDay = ({ at }: VerifiedBackup) => Math.floor(at / DAY_MS);
  const latestDays = [...new Set(backups.map(findDay).reverse())];
  const findPeriod = (backup: VerifiedBackup) => {
    const day = findDay(backup);
    const rank = latestDays.indexOf(day);
    if (rank < KEEP_ALL_DAYS) return backup.file;
    return rank < KEEP_DAILY_DAYS ? `day ${day}` : `week ${Math.floor(day / 7)}`;
  };
  const lastOfPeriod = new Map(backups.map((backup) => [findPeriod(backup), backup]));
  return backups.filter((backup) => lastOfPeriod.get(findPeriod(backup)) !== backup);
}
