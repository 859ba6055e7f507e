import path from 'node:path';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import type { AppliedEntry } from '../log/appliedEntry';
import { readKeyring, readKeys } from '../site/keyFiles';
import { buildKeyring, EMPTY_KEYRING } from '../site/keyring';
import type { KioskLocation } from '../site/load';
import { type Result, toFailure } from '../site/load';
import { readArchive, SnapshotFolder } from '../storage';
import { readOwner } from '../storage/format';
import { APP_VERSION } from '../version';
import { HistoryError, mayOverwriteWithBackup, writeBackupFile } from './backupFile';
import { readOfflineSales } from './offlineSales';
import { checkFolderFormat } from './source';

export interface WrittenBackup {
  /** The last slot in the backup, and its hash. */
  readonly slots: number;
  readonly hash: string;
  /** The number of offline sales in the backup that are not in the log yet. */
  readonly offline: number;
  /** Why the backup is not signed, or null if it is. */
  readonly unsignedReason: string | null;
}

/**
 * Writes a kiosk's history and offline sales to a file. The kiosk may be running. An existing file is only replaced if it is a backup.
 * @param code the backup code to encrypt with, or null for no encryption
 */
export async function writeBackup(
  { siteFile, site, spec: { id: kiosk }, data }: KioskLocation,
  file: string,
  code: string | null,
): Promise<Result<WrittenBackup>> {
  const { uid } = site;
  const owner = await readOwner(data);
  if (owner === null) return toFailure(`${data} is not a kiosk's data folder: add --data DIR if kiosk ${kiosk} has its data elsewhere`);
  if (owner.uid !== uid || owner.kiosk !== kiosk)
    return toFailure(
      `the data folder ${data} belongs to kiosk ${owner.kiosk} of the site with uid ${owner.uid}: --site FILE and --data DIR have to be of the same kiosk`,
    );
  const failure = await checkFolderFormat(data);
  if (failure !== null) return failure;
  const offlineSales = await readOfflineSales(data, uid);
  const notWritten = (why: string) => ({
    ...toFailure(localized('backup_failed', why)),
    message: `no backup of kiosk ${kiosk} was written: ${why}`,
  });
  if (!offlineSales.ok) return notWritten(offlineSales.message);
  const keys = readKeys(path.dirname(siteFile), kiosk);
  const saved = readKeyring(path.dirname(siteFile), kiosk);
  // A damaged keyring must not prevent a backup. The log entries in the backup contain the same keys.
  const keyring = buildKeyring(site, saved.ok ? saved.value : EMPTY_KEYRING);
  try {
    if (!(await mayOverwriteWithBackup(file))) return toFailure(`${file} exists and is not a backup: choose another name`);
    const header = { site: site.site, uid, kiosk, version: APP_VERSION, at: Date.now(), keys: keyring.keys };
    const result = await writeBackupFile(
      file,
      header,
      readFullHistory(data),
      keys.ok ? keys.value.signing : null,
      code,
      offlineSales.value,
    );
    return { ok: true, value: { ...result, unsignedReason: keys.ok ? null : keys.message } };
  } catch (error) {
    if (error instanceof HistoryError) return notWritten(error.message);
    const { code, message } = error as NodeJS.ErrnoException;
    const advice = `${file} can't be written (${code ?? message}): choose a folder that you can write to, with enough space`;
    return { ...toFailure(describeTargetError(error)), message: advice };
  }
}

/** Converts a file system error on the backup drive or folder into a message for the user. */
export function describeTargetError(error: unknown): LocalizedMessage {
  const { code = 'EIO' } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC' || code === 'EDQUOT') return localized('backup_target_full');
  if (code === 'ENOENT' || code === 'ENOTDIR') return localized('backup_target_missing');
  return localized('backup_target_unwritable', code);
}

/** Yields the entries of a data folder's history. After the last one, it throws a HistoryError if the history is incomplete. */
async function* readFullHistory(data: string): AsyncGenerator<AppliedEntry> {
  // The archive must extend at least to the snapshot's slot. Read the snapshot first, because a running kiosk may write a newer one while
  // the archive is being read.
  const snapshot = await new SnapshotFolder(data).readLatestManifest();
  let lastSlot = 0;
  const archive = readArchive(data);
  let next = await archive.next();
  for (; !next.done; next = await archive.next()) {
    lastSlot = next.value.slot;
    yield next.value;
  }
  const end = next.value;
  switch (end.kind) {
    case 'end':
      if (snapshot === null || lastSlot >= snapshot.slot) return;
      throw new HistoryError(
        `its history ends at slot ${lastSlot}, but there is a snapshot of slot ${snapshot.slot}: start the kiosk, which fetches the rest from the others, or back up another kiosk`,
      );
    case 'gap':
      throw new HistoryError(
        `its history up to slot ${end.last} is still being fetched from the other kiosks: try later, or back up another kiosk`,
      );
    case 'damaged':
      throw new HistoryError(
        `its file ${end.file} is damaged or was changed at slot ${end.slot}: start the kiosk, which fetches it from the others, or back up another kiosk`,
      );
  }
}
