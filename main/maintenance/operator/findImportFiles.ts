import { lstat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { IMPORT_FILES, type ImportFile, type ImportFileKind } from '../../../shared/domain/importFiles';
import { formatDriveName, listFolder, listMountPoints, mediaFolders, withDriveTimeout } from './drives';

/** The maximum number of files that are listed. */
const FILES_MAX = 50;
/** The maximum number of files in one folder that are examined. */
const CANDIDATES_MAX = 200;

/** Finds the files of one kind in the top folder of each plugged-in drive and in Downloads, newest first. Symlinks are skipped. */
export async function findImportFiles(
  kind: ImportFileKind,
  media = mediaFolders(),
  downloads = path.join(os.homedir(), 'Downloads'),
  otherFolders: readonly string[] = [],
): Promise<ImportFile[]> {
  const { extensions } = IMPORT_FILES[kind];
  const findIn = async (folder: string) => {
    // Skip hidden files, such as the `._` files in which macOS stores file attributes on a USB stick, and Excel's `~$` locks.
    const names = (await listFolder(folder)).filter(
      (name) => !/^[.~]/.test(name) && extensions.some((extension) => name.toLowerCase().endsWith(extension)),
    );
    const files: ImportFile[] = [];
    // Examine one file at a time, because the journal's writes wait for the same few threads.
    for (const name of names.slice(0, CANDIDATES_MAX)) {
      const file = path.join(folder, name);
      const stats = await withDriveTimeout(lstat(file).catch(() => undefined));
      if (stats === null) break;
      if (stats?.isFile()) files.push({ path: file, name, folder: formatDriveName(folder), modifiedAt: Math.round(stats.mtimeMs) });
    }
    return files;
  };
  const found = await Promise.all([...(await listMountPoints(media)), downloads, ...otherFolders].map(findIn));
  return found
    .flat()
    .sort((a, b) => b.modifiedAt - a.modifiedAt)
    .slice(0, FILES_MAX);
}
