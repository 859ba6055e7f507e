import { readFile, stat } from 'node:fs/promises';
import { CALENDAR_BYTES_MAX, CALENDAR_MEGABYTES_MAX } from '../../shared/calendar/entry';
import { appError } from '../../shared/i18n/messages';

/** Returns the bytes of a calendar file. @throws AppError if it is too large, unreadable, or not a regular file, such as an endless pipe */
export async function readCalendarFile(file: string): Promise<Buffer> {
  const stats = await stat(file).catch(() => null);
  if (stats !== null && stats.size > CALENDAR_BYTES_MAX) throw appError('calendar_too_large', CALENDAR_MEGABYTES_MAX);
  const bytes = stats?.isFile() ? await readFile(file).catch(() => null) : null;
  if (bytes === null) throw appError('calendar_not_read', file);
  return bytes;
}
