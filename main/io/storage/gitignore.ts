import { readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { exists, TEMP_SUFFIX, writeDurably } from './files';

/**
 * This module keeps keys and sales from being committed to git by accident. Call its functions before writing such data. They all throw
 * system errors.
 */

export const GITIGNORE = '.gitignore';

/**
 * Adds any missing patterns to a folder's `.gitignore`, and keeps the existing ones. A newly created `.gitignore` also ignores itself.
 * @param patterns gitignore patterns. They apply only to the top level of the folder
 */
export async function ignoreInGit(folder: string, patterns: readonly string[]): Promise<void> {
  const file = path.join(folder, GITIGNORE);
  const isNew = !(await exists(file));
  const contents = isNew ? Buffer.from(`/${GITIGNORE}\n`) : await readFile(file);
  const rules = String(contents).split(/\r?\n/);
  const missingRules = patterns.map((pattern) => `/${pattern}`).filter((rule) => !rules.includes(rule));
  if (missingRules.length === 0 || rules.includes('/*')) return;
  const addedText = `${rules.at(-1) === '' ? '' : '\n'}${missingRules.join('\n')}\n`;
  await writeDurably(file, Buffer.concat([contents, Buffer.from(addedText)]), isNew ? undefined : (await stat(file)).mode & 0o777);
}

/**
 * Makes git ignore this program's files in a folder. If the folder holds nothing else, the whole folder is ignored.
 * @param ownNames the names of those files; a trailing `*` is a wildcard
 */
export async function ignoreFolderInGit(folder: string, ownNames: readonly string[]): Promise<void> {
  const isOwn = (name: string) =>
    [...ownNames, `${GITIGNORE}*`].some((pattern) => (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern));
  await ignoreInGit(folder, (await readdir(folder)).every(isOwn) ? ['*'] : ownNames);
}

/** Makes git ignore one file in a user's folder. Outside a repository, such as on a USB stick, it does nothing. */
export async function ignoreFileInGit(file: string): Promise<void> {
  const name = path.basename(file).replace(/[\\*?[ ]/g, '\\$&');
  if (await isInRepository(path.resolve(file, '..'))) await ignoreInGit(path.dirname(file), [name, `${name}${TEMP_SUFFIX}`]);
}

async function isInRepository(folder: string): Promise<boolean> {
  if (await exists(path.join(folder, '.git'))) return true;
  return folder !== path.dirname(folder) && isInRepository(path.dirname(folder));
}
