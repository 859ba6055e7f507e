import path from 'node:path';
import type { Drive } from '../../../shared/api/backups';
import { appError } from '../../../shared/i18n/messages';
import { createDurably, FOLDER_MODE, makeFolder } from '../../io/storage/files';

/** The maximum number of files with the same base name. */
const SAME_NAME_FILES_MAX = 1_000;

/** Writes a file into a folder, which is made if necessary, and returns its path. @throws Error with a message for the clerk */
export async function writeToFolder(folder: string, name: string, contents: string | Uint8Array): Promise<string> {
  const file = await makeFolder(folder, FOLDER_MODE)
    .then(() => writeWithUniqueName(folder, name, contents))
    .catch((error: NodeJS.ErrnoException) => {
      throw appError('export_unwritable', folder, error.code ?? String(error));
    });
  if (file === null) throw appError('export_crowded', SAME_NAME_FILES_MAX, folder);
  return file;
}

/**
 * Writes a file to a USB stick, and returns its path once the stick can be pulled. A stick can hang, so call this only in a child process.
 * @throws Error with a message for the clerk
 */
export async function writeToDrive(drive: Drive, name: string, contents: Uint8Array): Promise<string> {
  const file = await writeWithUniqueName(drive.path, name, contents).catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'ENOSPC'
      ? appError('stick_full', drive.name)
      : appError('stick_unwritable', drive.name, error.code ?? error.message);
  });
  if (file === null) throw appError('export_crowded', SAME_NAME_FILES_MAX, drive.path);
  return file;
}

/** Writes a file under an unused name, and returns its path. Returns null if all names are taken. */
async function writeWithUniqueName(folder: string, name: string, contents: string | Uint8Array): Promise<string | null> {
  const { name: base, ext } = path.parse(path.basename(name));
  for (let copy = 1; copy <= SAME_NAME_FILES_MAX; copy += 1) {
    const file = path.join(folder, copy === 1 ? `${base}${ext}` : `${base}-${copy}${ext}`);
    if ((await createDurably(file, contents).catch(nullIfExists)) !== null) return file;
  }
  return null;
}

/** A `catch` handler that returns null if the file already exists, and rethrows any other error. */
function nullIfExists(error: NodeJS.ErrnoException): null {
  if (error.code !== 'EEXIST') throw error;
  return null;
}
