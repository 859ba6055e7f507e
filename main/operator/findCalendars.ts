import { lstat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { CalendarFile } from '../../shared/calendar/entry';
import { formatDriveName, listFolder, listMountPoints, mediaFolders, withDriveTimeout } from './drives';

/** The maximum number of calendars that are listed. */
const FILES_MAX = 50;
/** The maximum number of calendars in one folder that are examined. */
const CANDIDATES_MAX = 200;

/** Finds the `.ics` files in the top folder of each plugged-in drive and in Downloads, newest first. Symlinks are skipped. */
export async function findCalendars(media = mediaFolders(), downloads = path.join(os.homedir(), 'Downloads')): Promise<CalendarFile[]> {
  const findIn = async (folder: string) => {
    // Skip hidden files, such as the `._` files in which macOS stores file attributes on a USB stick.
    const names = (await listFolder(folder)).filter((name) => /^[^.].*\.(ics|ical)$/i.test(name));
    const files: CalendarFile[] = [];
    // Examine one file at a time, because the journal's writes wait for the same few threads.
    for (const name of names.slice(0, CANDIDATES_MAX)) {
      const file = path.join(folder, name);
      const stats = await withDriveTimeout(lstat(file).catch(() => undefined));
      if (stats === null) break;
      if (stats?.isFile()) files.push({ path: file, name, folder: formatDriveName(folder), modifiedAt: Math.round(stats.mtimeMs) });
    }
    return files;
  };
  const found = await Promise.all([...(await listMountPoints(media)), downloads].map(findIn));
  return found
    .flat()
    .sort((a, b) => b.modifiedAt - a.modifiedAt)
    .slice(0, FILES_MAX);
}
