import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { KioskId } from '../../shared/ballot';
import { tryParseJson } from '../json';
import { keysFolder } from '../site/keyFiles';

const DAY_MS = 24 * 60 * 60 * 1_000;
/** All backups are kept for `KEEP_ALL_MS`, the last of each day for `KEEP_DAILY_MS`, and after that the last of each week. */
const KEEP_ALL_MS = 2 * DAY_MS;
const KEEP_DAILY_MS = 14 * DAY_MS;

const goodBackupSchema = z.object({ file: z.string(), at: z.int() });
/** A backup that this kiosk has written and verified. `at` is in ms since 1970. */
export type GoodBackup = z.infer<typeof goodBackupSchema>;

const recordSchema = z.object({
  target: z.string().nullable(),
  /** In the order in which they were made, which is not that of `at` if the clock was set back. No other file is ever deleted. */
  good: z.array(goodBackupSchema),
  /** The number of closed shifts in the last good backup, or null if the target has no backup yet. */
  closedShifts: z.int().nullable(),
});
/** What a kiosk remembers of its automatic backups. */
export type BackupRecord = z.infer<typeof recordSchema>;

/** Returns the file of a kiosk's record. It is beside the keys, so that it survives a rejoin. */
export function recordFile(siteFile: string, kiosk: KioskId): string {
  return path.join(keysFolder(path.dirname(siteFile), kiosk), 'backups.json');
}

/** Reads a record. If it is missing or damaged, the kiosk has no target, and the window asks for one. */
export function readRecord(file: string): BackupRecord {
  try {
    return recordSchema.parse(tryParseJson(readFileSync(file, 'utf8')));
  } catch {
    return { target: null, good: [], closedShifts: null };
  }
}

/** Returns the backups that are no longer worth keeping. `backups` is oldest first, and its last is never among them. */
export function selectSurplus(backups: readonly GoodBackup[], now: number): readonly GoodBackup[] {
  const periodOf = ({ file, at }: GoodBackup) => {
    if (now - at < KEEP_ALL_MS) return file;
    return now - at < KEEP_DAILY_MS ? `day ${Math.floor(at / DAY_MS)}` : `week ${Math.floor(at / (7 * DAY_MS))}`;
  };
  const lastOfPeriod = new Map(backups.map((backup) => [periodOf(backup), backup]));
  return backups.filter((backup) => lastOfPeriod.get(periodOf(backup)) !== backup);
}
