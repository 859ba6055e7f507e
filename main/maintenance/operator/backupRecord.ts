import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { DAY_MS } from '../../../shared/constants';
import { keysFolder } from '../../io/site/keyFiles';
import { tryParseJson } from '../../lib/json';

/**
 * The retention policy. It keeps all backups for `KEEP_ALL_DAYS` days, then one per day until they are `KEEP_DAILY_DAYS` days old, and then
 * one per week. Days without a backup are not counted, so recent backups survive a long break or a clock that jumps ahead.
 */
const KEEP_ALL_DAYS = 3;
const KEEP_DAILY_DAYS = 14;

const verifiedBackupSchema = z.object({ file: z.string(), at: z.int() });
/** A backup that this kiosk has written and verified. `at` is in ms since 1970. */
export type VerifiedBackup = z.infer<typeof verifiedBackupSchema>;

export const recordSchema = z.object({
  target: z.string().nullable(),
  isOnOwnDisk: z.boolean(),
  /**
   * The verified backups, in order of creation. They are not necessarily sorted by `at`, because the clock can be set back. Only backups in
   * this list are ever deleted automatically.
   */
  good: z.array(verifiedBackupSchema),
  /**
   * The number of closed shifts and epochs in the last verified backup. Null if the target has no backup yet, or if the last backup was
   * made offline and so might lack the other kiosks' sales.
   */
  milestones: z.int().nullable(),
  /** The number of stolen kiosks that the last verified backup knows of. */
  thefts: z.int(),
});
/** The persistent state of a kiosk's automatic backups. */
export type BackupRecord = z.infer<typeof recordSchema>;

/** Returns the path of a kiosk's `BackupRecord`. The file is beside the keys, outside the data folder, so that it outlasts lost data. */
export function backupRecordFile(siteFile: string, kiosk: KioskId): string {
  return path.join(keysFolder(path.dirname(siteFile), kiosk), 'backups.json');
}

/** Reads a `BackupRecord`. If the file is missing or damaged, it returns a record without a target, and the window then asks for one. */
export function readBackupRecord(file: string, log?: (line: string) => void): BackupRecord {
  try {
    return recordSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
  } catch (error) {
    const { code = 'damaged' } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') log?.(`${file} can't be read (${code}), so no backups are made until a target is chosen`);
    return { target: null, isOnOwnDisk: false, good: [], milestones: null, thefts: 0 };
  }
}

/** Returns the backups to delete under the retention policy. The newest is always kept. `backups` must be in order of creation. */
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
