import { readFile, stat } from 'node:fs/promises';
import { checkFileSize, type ImportFileKind } from '../../../shared/domain/importFiles';
import { appError } from '../../../shared/i18n/messages';

/** Returns the bytes of a file to import. @throws AppError if it is too large, unreadable, or not a regular file, such as an endless pipe */
export async function readImportFile(kind: ImportFileKind, file: string): Promise<Buffer> {
  const stats = await stat(file).catch(() => null);
  if (stats !== null) checkFileSize(kind, stats.size);
  const bytes = stats?.isFile() ? await readFile(file).catch(() => null) : null;
  if (bytes === null) throw appError('file_not_read', file);
  return bytes;
}
