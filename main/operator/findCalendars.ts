import { lstat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { CalendarFile } from '../../shared/calendar/entry';
import { formatDriveName, listFolder, listMountPoints, mediaFolders, withDriveTimeout } from './drives';

/** The maximum number of calendars that are listed. */
const FILES_MAX = 50;

/** Finds the `.ics` files in the top folder of each plugged-in drive and in Downloads, newest first. Symlinks are skipped. */
export async function findCalendars(media = mediaFolders(), downloads = path.join(os.homedir(), 'Downloads')): Promise<CalendarFile[]> {
  const findIn = async (folder: string) => {
    // Skip hidden files, such as the `._` files in which macOS stores file attributes on a USB stick.
    const names = (await listFolder(folder)).filter((name) => /^[^.].*\.(ics|ical)$/i.test(name));
    const stats = await Promise.all(names.map((name) => withDriveTimeout(lstat(path.join(folder, name)))));
    return names.flatMap((name, index) =>
      stats[index]?.isFile()
        ? { path: path.join(folder, name), name, folder: formatDriveName(folder), modifiedAt: Math.round(stats[index].mtimeMs) }
        : [],
    );
  };
  const found = await Promise.all([...(await listMountPoints(media)), downloads].map(findIn));
  return found
    .flat()
    .sort((a, b) => b.modifiedAt - a.modifiedAt)
    .slice(0, FILES_MAX);
}
