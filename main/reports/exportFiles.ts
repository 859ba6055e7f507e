import path from 'node:path';
import type { ExportedFile } from '../../shared/api/ipc';
import type { CsvFile } from '../../shared/api/reports';
import { appError } from '../../shared/i18n/messages';
import { createDurably, FOLDER_MODE, makeFolder } from '../storage/files';

/** The maximum number of files with the same base name. */
const SAME_NAME_FILES_MAX = 1_000;

/** Writes a CSV export. @throws Error with a message for the clerk */
export async function writeExport(folder: string, { name, text, rows }: CsvFile): Promise<ExportedFile> {
  return { file: await writeWithUniqueName(folder, name, text), rows };
}

/** Writes a file under an unused name, and returns its path. @throws Error with a message for the clerk */
export async function writeWithUniqueName(folder: string, name: string, contents: string | Uint8Array): Promise<string> {
  try {
    await makeFolder(folder, FOLDER_MODE);
    const { name: base, ext } = path.parse(path.basename(name));
    for (let copy = 1; copy <= SAME_NAME_FILES_MAX; copy += 1) {
      const file = path.join(folder, copy === 1 ? `${base}${ext}` : `${base}-${copy}${ext}`);
      if ((await createDurably(file, contents).catch(nullIfExists)) !== null) return file;
    }
  } catch (error) {
    throw appError('export_unwritable', folder, (error as NodeJS.ErrnoException).code ?? String(error));
  }
  throw appError('export_crowded', SAME_NAME_FILES_MAX, folder);
}

/** A `catch` handler that returns null if the file already exists, and rethrows any other error. */
function nullIfExists(error: NodeJS.ErrnoException): null {
  if (error.code !== 'EEXIST') throw error;
  return null;
}
