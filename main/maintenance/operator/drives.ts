import { lstat, opendir, readFile, stat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Drive } from '../../../shared/api/backups';
import { withTimeout } from '../../lib/timeout';

/** The time limit for one operation on a drive. A network drive can hang forever if its server is down. */
export const DRIVE_TIMEOUT_MS = 3_000;
/** How many entries of a folder are read, and how many in one piece. A drive may have millions. */
export const FOLDER_ENTRIES_MAX = 10_000;
const ENTRIES_PER_READ = 256;
/** How many entries of a media folder may be mount points. The folder itself may be a drive. */
const MOUNT_POINTS_MAX = 64;

/** Returns the folders in which the system mounts drives. */
export function mediaFolders(): readonly string[] {
  if (process.platform === 'darwin') return ['/Volumes'];
  if (process.platform === 'win32') return [];
  const user = os.userInfo().username;
  return [`/media/${user}`, `/run/media/${user}`, '/media', '/mnt'];
}

/**
 * Returns the candidate mount points: each of `folders`, their direct children, and on Windows the drive letters. Most of these paths have
 * no drive mounted.
 */
export async function listMountPoints(folders: readonly string[]): Promise<readonly string[]> {
  const listChildren = async (folder: string) => (await listFolder(folder, MOUNT_POINTS_MAX)).map((name) => path.join(folder, name));
  const children = await Promise.all(folders.map(listChildren));
  const letters = process.platform === 'win32' ? [...'DEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => `${letter}:\\`) : [];
  return [...new Set([...children.flat(), ...folders, ...letters])];
}

/**
 * Returns false if Linux's table of mounts has nothing in a media folder, and no such folder has a link that could lead to a drive. The
 * folders are then on the main disk, so a kiosk may ask this in its own process.
 */
export async function mayHaveDrives(mountTable = '/proc/self/mounts', folders = mediaFolders()): Promise<boolean> {
  const table = await readFile(mountTable, 'utf8').catch(() => null);
  if (table === null || /^\S+ \S*\/(media(\/[^/ ]+)?|mnt)(\/[^/ ]+)? /m.test(table)) return true;
  const hasLink = async (paths: readonly string[]) =>
    (await Promise.all(paths.map((file) => lstat(file).catch(() => null)))).some((stats) => stats?.isSymbolicLink());
  return (await hasLink(folders)) || hasLink(await listMountPoints(folders));
}

/** Lists the mounted drives. An empty mount point is left out, because it is a folder on the main disk. */
export async function listDrives(folders: readonly string[] = mediaFolders()): Promise<readonly Drive[]> {
  const mountPoints = await listMountPoints(folders);
  const areMounted = await Promise.all(mountPoints.map(isMounted));
  return mountPoints.filter((_, index) => areMounted[index]).map((folder) => ({ path: folder, name: formatDriveName(folder) }));
}

/** Reports whether a folder looks like the empty mount point that an unplugged drive has left behind. */
export async function isEmptyMountPoint(folder: string, folders: readonly string[] = mediaFolders()): Promise<boolean> {
  return folders.includes(path.dirname(path.resolve(folder))) && !(await isMounted(folder)) && (await listFolder(folder)).length === 0;
}

/** Returns a drive's display name: the base name of its mount point, or the whole path for a root such as `E:\`. */
export function formatDriveName(mountPoint: string): string {
  return path.basename(mountPoint) || mountPoint;
}

async function isMounted(folder: string): Promise<boolean> {
  const parent = path.dirname(folder);
  const stats = await withDriveTimeout(Promise.all([stat(folder), stat(parent)]));
  if (stats === null) return false;
  return stats[0].isDirectory() && (parent === folder || stats[0].dev !== stats[1].dev);
}

/** Returns at most `countMax` of the names in a folder, sorted, or an empty list if reading it fails or times out. */
export async function listFolder(folder: string, countMax = FOLDER_ENTRIES_MAX): Promise<readonly string[]> {
  const readNames = async () => {
    const names: string[] = [];
    for await (const { name } of await opendir(folder, { bufferSize: ENTRIES_PER_READ })) if (names.push(name) === countMax) break;
    return names.sort();
  };
  return (await withDriveTimeout(readNames())) ?? [];
}

/** Returns the result of an operation on a drive, or null if it fails or takes too long. */
export function withDriveTimeout<T>(operation: Promise<T>): Promise<T | null> {
  return withTimeout(operation, DRIVE_TIMEOUT_MS, 'the drive').catch(() => null);
}
