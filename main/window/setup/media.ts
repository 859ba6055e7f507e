import { readdir, readFile, stat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { PROVISIONING_MAX_LENGTH, type ProvisioningFileInfo } from '../../../shared/api/assistant';
import { AppError } from '../../../shared/i18n/messages';
import { PROVISIONING_EXTENSION, readProvisioningHeader } from '../../site/provisioning';
import { withTimeout } from '../../timeout';

/** At most this many files are read in each folder. Others can be opened with the system's file dialog. */
const FILES_MAX = 300;
/** Time limit for reading a folder or a file on a drive. A network drive without its server never responds. */
export const MEDIA_TIMEOUT_MS = 3_000;

export function mediaFolders(platform: NodeJS.Platform = process.platform, user: string = os.userInfo().username): readonly string[] {
  if (platform === 'darwin') return ['/Volumes'];
  if (platform === 'win32') return [];
  return [`/media/${user}`, `/run/media/${user}`, '/media', '/mnt'];
}

function driveRoots(platform: NodeJS.Platform = process.platform): readonly string[] {
  return platform === 'win32' ? [...'DEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => `${letter}:\\`) : [];
}

/** Finds the provisioning files on each USB stick, at the top or in a folder `provisioning`. Unreadable files are skipped. */
export async function findProvisioningFiles(folders: readonly string[] = mediaFolders()): Promise<readonly ProvisioningFileInfo[]> {
  const mountPoints = await Promise.all(folders.map(async (folder) => (await listFolder(folder)).map((name) => path.join(folder, name))));
  const roots = [...folders, ...mountPoints.flat(), ...driveRoots()];
  const files = await Promise.all(roots.flatMap((root) => [filesIn(root), filesIn(path.join(root, 'provisioning'))]));
  const filesByText = new Map(files.flat().map((file) => [file.text, file]));
  return [...filesByText.values()].sort((a, b) => a.site.localeCompare(b.site) || a.kiosk - b.kiosk);
}

/** Parses the header of a provisioning file, which names its kiosk. Throws an AppError if the header is invalid. */
export function parseFoundFile(text: string): ProvisioningFileInfo {
  const header = readProvisioningHeader(text);
  if (!header.ok) throw new AppError(header.said);
  const { site, kiosk, name } = header.value;
  return { site, kiosk, name, text };
}

async function filesIn(folder: string): Promise<ProvisioningFileInfo[]> {
  const files = (await listFolder(folder)).filter((name) => name.endsWith(PROVISIONING_EXTENSION)).slice(0, FILES_MAX);
  const results = await Promise.all(
    files.map(async (name) => {
      const file = path.join(folder, name);
      try {
        const stats = await withTimeout(stat(file), MEDIA_TIMEOUT_MS, file);
        if (!stats.isFile() || stats.size > PROVISIONING_MAX_LENGTH) return [];
        return [parseFoundFile(await withTimeout(readFile(file, 'utf8'), MEDIA_TIMEOUT_MS, file))];
      } catch {
        return [];
      }
    }),
  );
  return results.flat();
}

function listFolder(folder: string): Promise<string[]> {
  return withTimeout(readdir(folder), MEDIA_TIMEOUT_MS, folder).catch(() => []);
}
