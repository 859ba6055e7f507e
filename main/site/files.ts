import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { FOLDER_MODE, makeFolder, TEMP_SUFFIX, writeDurably } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';

export async function readIfExists(file: string): Promise<string | null> {
  return readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null;
    throw error;
  });
}

/** Creates a site's folder. If the folder is new or empty, the site file is git-ignored too. Throws file system errors. */
export async function makeSiteFolder(folder: string, mode?: number): Promise<void> {
  await makeFolder(folder, mode);
  if ((await readdir(folder)).length === 0) await ignoreInGit(folder, ['site.json']);
}

/**
 * Writes a private key into a bundle or the authority's folder. Only the owner can read it, and a .gitignore keeps it out of git.
 * @throws the system's error
 */
export async function writeKey(file: string, pem: string): Promise<void> {
  const folder = path.dirname(file);
  await makeFolder(folder, FOLDER_MODE);
  await ignoreInGit(folder, ['*.key', '*.crt', 'issued.txt', `*${TEMP_SUFFIX}`]);
  await writeDurably(file, pem);
}
