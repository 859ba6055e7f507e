import { readdir } from 'node:fs/promises';
import { makeFolder } from '../storage/files';
import { ignoreInGit } from '../storage/gitignore';

/** Creates a site's folder. If the folder is new or empty, the site file is git-ignored too. Throws file system errors. */
export async function makeSiteFolder(folder: string, mode?: number): Promise<void> {
  await makeFolder(folder, mode);
  if ((await readdir(folder)).length === 0) await ignoreInGit(folder, ['site.json']);
}
