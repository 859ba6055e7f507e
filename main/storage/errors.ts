import { AppError, type FileOperation, type LocalizedMessage, localized } from '../../shared/i18n/messages';

export type StorageFault = 'locked' | 'foreign' | 'damaged' | 'newer' | 'io';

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

/** Returns the error for an intact file that a newer version wrote. The votes in such a file still count, so it must not be quarantined. */
export function newerFormatError(file: string): StorageError {
  return new StorageError('newer', localized('data_newer', file));
}

/** Wraps a system error in a StorageError whose message names the error code, the file and a remedy. */
export function ioError(operation: FileOperation, file: string, error: unknown): StorageError {
  if (error instanceof StorageError) return error;
  const { code, message } = error as NodeJS.ErrnoException;
  return new StorageError('io', localized('file_failed', operation, file, code ?? message));
}
