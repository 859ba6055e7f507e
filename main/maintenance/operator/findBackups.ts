import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { FoundBackup } from '../../../shared/api/backups';
import { isPossibleTime } from '../../../shared/clocks';
import { DAY_MS } from '../../../shared/constants';
import { peekAtLog } from '../../io/history/dataFolder';
import { appHomeFolder } from '../../io/site/folders';
import { readOwner } from '../../io/storage/format';
import { SET_ASIDE_FOLDER } from '../../io/storage/setAside';
import { BACKUP_EXTENSION, BACKUPS_FOLDER, parseFileTime, readPlainHeader } from './backupFile';
import { formatDriveName, listFolder, listMountPoints, mediaFolders, withDriveTimeout } from './drives';
import { isEncryptedFile } from './encryptedFile';
import { findSiteFolder, isUnfinished } from './source';

/** The maximum number of backups that are listed per folder. */
const FILES_MAX = 300;
/** The maximum depth of a data folder below the home folder: 2 for `site/kiosk-1`, and 3 for `_former/site-1/kiosk-1`. */
const DATA_FOLDER_DEPTH = 3;

/**
 * Lists the backups on all drives and the old data folders on this machine, newest first, and then those without a date. A site can be
 * restored from any of them. Unreadable files and folders are skipped.
 */
export async function findBackups(
  home: string = appHomeFolder(),
  media: readonly string[] = mediaFolders(),
): Promise<readonly FoundBackup[]> {
  const onDrives = (await listMountPoints(media)).map((mountPoint) => findBackupsIn(mountPoint, formatDriveName(mountPoint)));
  const found = (await Promise.all([...onDrives, findDataFolders(home, DATA_FOLDER_DEPTH, null)])).flat();
  return found.sort(byNewestFirst);
}

/**
 * Finds the backups in the folder `place` and in its `BACKUPS_FOLDER`, newest first. `place` may itself be a backup file, a data folder, or
 * a site's folder with data folders in it.
 */
export async function findBackupsIn(place: string, drive: string = formatDriveName(place)): Promise<readonly FoundBackup[]> {
  const listBackups = async (folder: string) =>
    (await listFolder(folder))
      // Skip the hidden `._` files, in which macOS stores file attributes on a USB stick.
      .filter((name) => name.endsWith(BACKUP_EXTENSION) && !name.startsWith('._'))
      .sort()
      .slice(-FILES_MAX)
      .reverse()
      .map((name) => path.join(folder, name));
  const files = [place, ...(await Promise.all([place, path.join(place, BACKUPS_FOLDER)].map(listBackups))).flat()];
  const found = await Promise.all(
    [findDataFolders(place, 1, drive), ...files.map((file) => describeFile(file, drive))].map(withDriveTimeout),
  );
  return found.flatMap((backups) => backups ?? []).sort(byNewestFirst);
}

function byNewestFirst(a: FoundBackup, b: FoundBackup): number {
  return (b.at ?? 0) - (a.at ?? 0);
}

/** Returns null for a time that only a wrong clock can have written. A day is allowed for a wrong time zone. */
function toBelievableTime(at: number | null): number | null {
  const now = Date.now();
  return at === null || !isPossibleTime(at) || (isPossibleTime(now) && at > now + DAY_MS) ? null : at;
}

async function describeFile(file: string, drive: string): Promise<readonly FoundBackup[]> {
  const stats = await stat(file);
  if (!stats.isFile() || stats.size === 0) return [];
  const [name, isEncrypted] = [path.basename(file), await isEncryptedFile(file)];
  const header = isEncrypted ? null : await readPlainHeader(file);
  return [{ path: file, name, drive, at: toBelievableTime(header?.at ?? parseFileTime(name)), isEncrypted }];
}

/** Finds the data folders at most `depth` levels below `folder`. Data that a kiosk has set aside are included. */
async function findDataFolders(folder: string, depth: number, drive: string | null): Promise<readonly FoundBackup[]> {
  const setAsideFolder = path.join(folder, SET_ASIDE_FOLDER);
  const candidates = [folder, ...(await listFolder(setAsideFolder)).map((name) => path.join(setAsideFolder, name))];
  const names = depth === 0 || (await readOwner(folder)) !== null ? [] : await listFolder(folder);
  const below = names.filter((name) => name !== SET_ASIDE_FOLDER).map((name) => findDataFolders(path.join(folder, name), depth - 1, drive));
  return (await Promise.all([...candidates.map((candidate) => describeDataFolder(candidate, drive)), ...below])).flat();
}

async function describeDataFolder(folder: string, drive: string | null): Promise<readonly FoundBackup[]> {
  if ((await readOwner(folder)) === null || (await isUnfinished(folder))) return [];
  const log = await peekAtLog(folder).catch(() => ({ at: null }));
  if (log === null) return [];
  const at = toBelievableTime(log.at);
  return [{ path: folder, name: path.relative(path.dirname(findSiteFolder(folder)), folder), drive, at, isEncrypted: false }];
}
