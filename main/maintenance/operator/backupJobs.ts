import { access, constants, mkdir, readdir, readFile, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import type { Drive } from '../../../shared/api/backups';
import type { KioskId } from '../../../shared/ballot';
import { describeError, type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { readKeys } from '../../io/site/keyFiles';
import { buildKeyring } from '../../io/site/keyring';
import { type KioskLocation, locateKiosk, type Result, toFailure } from '../../io/site/load';
import { TEMP_SUFFIX, writeDurably } from '../../io/storage/files';
import { runTask } from '../../lib/tasks';
import { writeToDrive } from '../../reports/exports/exportFiles';
import { auditOne, isVerified } from './audit';
import { describeTargetError, writeBackup } from './backup';
import { BACKUP_EXTENSION, BACKUPS_FOLDER, FILE_TIME_PATTERN } from './backupFile';
import { backupRecordFile, readBackupRecord, selectObsolete, type VerifiedBackup } from './backupRecord';
import { isEmptyMountPoint, listDrives } from './drives';
import { openBackup } from './source';
import { NO_TRUST_ANCHOR } from './trustAnchor';

/**
 * The operations on drives. A kiosk runs them in a child process, because a hung drive would block the I/O threads that the
 * journal needs, and because verifying a long history takes minutes.
 */
export const BACKUP_JOBS = {
  drives: async (_: null) => ({ ok: true, value: await listDrives() }) as const,
  prepare: prepareTarget,
  probe: probeTarget,
  backUp,
  copy: copyToDrive,
};
export type BackupJobs = typeof BACKUP_JOBS;

/** Copies an export to a USB stick. The result is the path of the copy. */
async function copyToDrive({ file, drive, name }: { file: string; drive: Drive; name: string }): Promise<Result<string>> {
  try {
    return { ok: true, value: await writeToDrive(drive, name, await readFile(file)) };
  } catch (error) {
    return toFailure(describeError(error));
  }
}

/**
 * Creates the backups folder in `target`, and checks that it is writable. In the result, `isOnOwnDisk` is true if the target is on the same
 * file system as the kiosk's data folder.
 *
 * Only this function creates the backups folder. If a USB stick is unplugged later, backups therefore fail instead of being written to the
 * empty mount point on the main disk.
 */
async function prepareTarget({ target, data }: Pick<BackupParams, 'target' | 'data'>): Promise<Result<{ readonly isOnOwnDisk: boolean }>> {
  if (!path.isAbsolute(target) || (await isEmptyMountPoint(target))) return toFailure(localized('backup_folder_unknown', target));
  const folder = path.join(target, BACKUPS_FOLDER);
  try {
    await mkdir(folder).catch((error: NodeJS.ErrnoException) => (error.code === 'EEXIST' ? null : Promise.reject(error)));
    await writeProbe(folder);
    return { ok: true, value: { isOnOwnDisk: (await stat(folder)).dev === (await stat(data)).dev } };
  } catch (error) {
    const said = describeTargetError(error);
    return toFailure(said.code === 'backup_target_missing' ? localized('backup_folder_unknown', target) : said);
  }
}

/**
 * Checks that the backups folder in `target` is writable. A full drive passes, because `backUp` deletes old backups to make room. With
 * `onlyLooks` it writes nothing, so that frequent checks don't wear the drive.
 */
async function probeTarget({ target, onlyLooks }: { readonly target: string; readonly onlyLooks?: true }): Promise<Result<null>> {
  const folder = path.join(target, BACKUPS_FOLDER);
  const problem = await (onlyLooks ? access(folder, constants.W_OK) : writeProbe(folder)).then(() => null, describeTargetError);
  return problem === null || problem.code === 'backup_target_full' ? { ok: true, value: null } : toFailure(problem);
}

/** Creates and deletes an empty file in a folder. @throws a system error if that fails */
async function writeProbe(folder: string): Promise<void> {
  const probe = path.join(folder, `probe-${process.pid}`);
  await writeDurably(probe, '');
  await rm(probe);
}

export interface BackupParams {
  /** The path of the site file. */
  readonly site: string;
  readonly kiosk: KioskId;
  /** The kiosk's data folder. */
  readonly data: string;
  /** The drive or folder that a manager has chosen. The backups go to `BACKUPS_FOLDER` in it. */
  readonly target: string;
  /** The time of the backup, in ms since 1970 by the kiosk's clock. */
  readonly now: number;
}

export interface BackupOutcome {
  /** The new backup, or the error that prevented it. */
  readonly made: Result<VerifiedBackup>;
  /** The paths of the earlier backups that were deleted. */
  readonly removed: readonly string[];
  /** Why an earlier backup could not be deleted. The next backup tries again. */
  readonly removalError?: string | undefined;
}

/** Returns the name for a kiosk's backup that is made at `now`, in ms since 1970. */
export function nameBackup({ site, spec }: KioskLocation, now: number): string {
  return `${site.site}-${new Date(now).toISOString().replace(/[:.]/g, '-')}-kiosk-${spec.id}${BACKUP_EXTENSION}`;
}

/**
 * Writes a backup, verifies it, and deletes earlier ones that are no longer needed. If the target is full, the oldest backups are deleted
 * to make room, but the newest is always kept.
 */
async function backUp(params: BackupParams): Promise<Result<BackupOutcome>> {
  const { kiosk, target, now } = params;
  const location = await locateKiosk(kiosk, params);
  if (!location.ok) return location;
  const folder = path.join(target, BACKUPS_FOLDER);
  const name = nameBackup(location.value, now);
  const file = path.join(folder, name);
  const removed: string[] = [];
  const remove = (backup: VerifiedBackup) => rm(backup.file, { force: true }).then(() => removed.push(backup.file));
  try {
    const names = await readdir(folder);
    // Delete the temporary files of interrupted attempts. Match the whole name and not just its prefix, because sites with similar ids,
    // such as `arena` and `arena-north`, may share this folder.
    const isLeftover = (other: string) => other.replace(FILE_TIME_PATTERN, '') === name.replace(FILE_TIME_PATTERN, '') + TEMP_SUFFIX;
    for (const leftover of names.filter(isLeftover)) await rm(path.join(folder, leftover));
    // Ignore recorded backups that are not in this folder. Otherwise a backup on another USB stick could count as the newest, and the only
    // backup on this stick could be deleted.
    const files = new Set(names.map((other) => path.join(folder, other)));
    const earlier = readBackupRecord(backupRecordFile(params.site, kiosk)).good.filter((backup) => files.has(backup.file));
    let problem = await writeAndVerify(location.value, file);
    while (problem?.code === 'backup_target_full' && earlier.length > 1) {
      await remove(earlier.shift()!);
      problem = await writeAndVerify(location.value, file);
    }
    if (problem !== null) return { ok: true, value: { made: toFailure(problem), removed } };
    const backup = { file, at: now };
    const removals = await Promise.allSettled(selectObsolete([...earlier, backup]).map(remove));
    const removalError: string | undefined = removals.find((step) => step.status === 'rejected')?.reason.message;
    return { ok: true, value: { made: { ok: true, value: backup }, removed, removalError } };
  } catch (error) {
    return { ok: true, value: { made: toFailure(describeTargetError(error)), removed } };
  }
}

/**
 * Writes an encrypted backup, reads all of it back, and audits it as a restore would. Its entries are replayed only once, while they are
 * written. Returns an error message, or null on success.
 */
async function writeAndVerify(location: KioskLocation, file: string): Promise<LocalizedMessage | null> {
  const siteFolder = path.dirname(location.siteFile);
  const keys = readKeys(siteFolder, location.spec.id);
  if (!keys.ok) return keys.said;
  const written = await runTask('backup', () => writeBackup(location, file, keys.value.backupCode));
  if (!written.ok) return written.said;
  const source = await openBackup(file, keys.value.backupCode, written.value.lines);
  // The site file pins this kiosk's key. The keyring is left out, because a retired kiosk must still back up its unreported sales.
  const anchor = { ...NO_TRUST_ANCHOR, uid: location.site.uid, keys: buildKeyring(location.site).keys };
  const audit = source.ok ? (await runTask('verify', () => auditOne(source.value, anchor))).result : null;
  if (audit !== null && isVerified(audit) && audit.totals.hash === written.value.hash) return null;
  await rm(file, { force: true });
  return localized('backup_read_back_wrong');
}
