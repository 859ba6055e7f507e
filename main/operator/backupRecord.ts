import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../shared/ballot';
import { tryParseJson } from '../json';
import { keysFolder } from '../site/keyFiles';

const DAY_MS = 24 * 60 * 60 * 1_000;
/**
 * The retention policy: keep every backup for `KEEP_ALL_MS`, then the last one of each day until it is `KEEP_DAILY_MS` old, and after that
 * the last one of each week.
 */
const KEEP_ALL_MS = 2 * DAY_MS;
const KEEP_DAILY_MS = 14 * DAY_MS;

const goodBackupSchema = z.object({ file: z.string(), at: z.int() });
/** A backup that this kiosk has written and verified. `at` is in ms since 1970. */
export type GoodBackup = z.infer<typeof goodBackupSchema>;

const recordSchema = z.object({
  target: z.string().nullable(),
  isOnOwnDisk: z.boolean().default(false),
  /**
   * The verified backups, in the order in which they were made. That differs from the order of `at` if the clock was set back. Only backups
   * in this list are ever deleted as surplus.
   */
  good: z.array(goodBackupSchema),
  /** The number of closed shifts in the last good backup, or null if the target has no backup yet. */
  closedShifts: z.int().nullable(),
});
/** What a kiosk remembers of its automatic backups. */
export type BackupRecord = z.infer<typeof recordSchema>;

/** Returns the path of a kiosk's `BackupRecord`. The file is beside the keys, outside the data folder, so that it survives a rejoin. */
export function recordFile(siteFile: string, kiosk: KioskId): string {
  return path.join(keysFolder(path.dirname(siteFile), kiosk), 'backups.json');
}

/** Reads a record. If it is missing or damaged, the kiosk has no target, and the window asks for one. */
export function readRecord(file: string): BackupRecord {
  try {
    return recordSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
  } catch {
    return { target: null, isOnOwnDisk: false, good: [], closedShifts: null };
  }
}

/** Returns the backups that are no longer worth keeping. `backups` must be ordered oldest first. The newest one is always kept. */
export function selectSurplus(backups: readonly GoodBackup[], now: number): readonly GoodBackup[] {
  const findPeriod = ({ file, at }: GoodBackup) => {
    if (now - at < KEEP_ALL_MS) return file;
    return now - at < KEEP_DAILY_MS ? `day ${Math.floor(at / DAY_MS)}` : `week ${Math.floor(at / (7 * DAY_MS))}`;
  };
  const lastOfPeriod = new Map(backups.map((backup) => [findPeriod(backup), backup]));
  return backups.filter((backup) => lastOfPeriod.get(findPeriod(backup)) !== backup);
}
