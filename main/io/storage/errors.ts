import type { z } from 'zod';
import { DATA_FORMAT } from '../../../shared/constants';
import { describeIssue } from '../../../shared/domain/site/site';
import { AppError, type FileOperation, type LocalizedMessage, localized } from '../../../shared/i18n/messages';

export type StorageFault = 'locked' | 'foreign' | 'damaged' | 'format' | 'io';

/** A storage failure. Its message is a single sentence, including one remedy, that a clerk can read out over the phone. */
export class StorageError extends AppError {
  override readonly name = 'StorageError';

  constructor(
    readonly fault: StorageFault,
    what: string | LocalizedMessage,
  ) {
    super(typeof what === 'string' ? localized('unexpected', what) : what);
  }
}

/** Returns the error for an intact file that a newer version wrote. The votes in such a file still count, so it must not be set aside. */
export function newerFormatError(file: string): StorageError {
  return new StorageError('format', localized('data_newer', file));
}

export function isNewerData(error: unknown): error is StorageError {
  return error instanceof StorageError && error.said.code === 'data_newer';
}

/** Returns the error for an intact file with a value that no kiosk may write. It counts as damage. */
export function impossibleDataError(file: string, error: z.ZodError): StorageError {
  return new StorageError('damaged', localized('data_impossible', file, describeIssue(error.issues[0]!)));
}

/** Reports whether a value has a field or a kind that its schema lacks, as a newer version's may. Any other fault breaks a limit. */
export function hasUnknownParts({ issues }: z.ZodError): boolean {
  return issues.some(({ code }) => code === 'unrecognized_keys' || code === 'invalid_union' || code === 'invalid_value');
}

/** Returns the error for an intact record that its schema does not accept. */
export function schemaError(file: string, error: z.ZodError): StorageError {
  return hasUnknownParts(error) ? newerFormatError(file) : impossibleDataError(file, error);
}

/** Returns why data that are marked with this format can't be read, or null if they can. A missing format counts as an older one. */
export function checkFormat(file: string, format: unknown): LocalizedMessage | null {
  return format === DATA_FORMAT ? null : localized(Number(format) > DATA_FORMAT ? 'data_newer' : 'data_older', file);
}

/** Like `checkFormat`, but throws. @throws StorageError */
export function requireFormat(file: string, format: unknown): void {
  const refusal = checkFormat(file, format);
  if (refusal !== null) throw new StorageError('format', refusal);
}

/** Reports whether a write has failed because its file or folder was deleted. */
export function isMissingFile(error: StorageError): boolean {
  return error.said.code === 'file_failed' && error.said.values[2] === 'ENOENT';
}

/** Wraps a system error in a StorageError whose message names the error code, the file and a remedy. */
export function ioError(operation: FileOperation, file: string, error: unknown): StorageError {
  if (error instanceof StorageError) return error;
  const { code, message } = error as NodeJS.ErrnoException;
  return new StorageError('io', localized('file_failed', operation, file, code ?? message));
}
