import { stat } from 'node:fs/promises';
import path from 'node:path';
import { type Failure, type Result, toFailure } from '../site/load';
import { readArchive, SnapshotFolder } from '../storage';
import { isNewerData, StorageError } from '../storage/errors';
import { exists } from '../storage/files';
import { readOwner, requireFolderFormat } from '../storage/format';
import { isSetAside } from '../storage/quarantine';
import { type BackupHeader, createOpenFailure, type HistoryEnd, openBackupFile } from './backupFile';
import { readOfflineSales } from './offlineSales';

/** A marker file that exists in a data folder while a restore is writing it. The history in such a folder may be incomplete. */
export const RESTORE_MARKER_FILE = 'journal.restoring';

/** A history to verify, read from either a backup or a kiosk's data folder. The folder may belong to a running kiosk. */
export interface HistorySource {
  readonly name: string;
  /** The uid of the site that this history claims to belong to. */
  readonly uid: string;
  readonly kiosk: number;
  readonly entries: AsyncGenerator<unknown, HistoryEnd>;
  /** The backup's header, or null for a data folder. */
  readonly header: BackupHeader | null;
  readonly snapshot: { readonly slot: number; readonly hash: string } | null;
}

/** Opens a data folder or a backup. `code` is needed if the backup is encrypted. */
export async function openSource(name: string, code: string | null = null): Promise<Result<HistorySource>> {
  const stats = await stat(name).catch((error: NodeJS.ErrnoException) => error);
  if (stats instanceof Error)
    return createOpenFailure(`can't read ${name} (${stats.code ?? String(stats)}): give a kiosk's data folder or a backup`);
  if (!stats.isDirectory()) {
    const backup = await openBackupFile(name, code);
    if (!backup.ok) return backup;
    const { header, entries } = backup.value;
    return { ok: true, value: { name, uid: header.uid, kiosk: header.kiosk, header, snapshot: null, entries } };
  }
  const failure = await checkFolderFormat(name);
  if (failure !== null) return failure;
  const owner = await readOwner(name);
  if (owner === null)
    return createOpenFailure(
      `${name} is not a kiosk's data folder: look for the site's name in the user's data folder, or where --data pointed`,
    );
  if (await isUnfinished(name)) return createOpenFailure(`${name} is left from a restore that was interrupted: use the backup instead`);
  try {
    // The snapshot only serves to check the history, and may be the very thing for which the data were set aside.
    const snapshot = await new SnapshotFolder(name).readLatestManifest().catch((error: unknown) => {
      if (isSetAside(name)) return null;
      throw error;
    });
    return { ok: true, value: { name, ...owner, header: null, snapshot, entries: readFolderEntries(name, owner.uid) } };
  } catch (error) {
    return isNewerData(error) ? toFailure(error.said) : createOpenFailure((error as Error).message);
  }
}

/** Like `openSource`, but falls back to `siteCode` if `code` is null. `siteCode` decrypts the site's automatic backups. */
export async function openSourceWithSiteCode(name: string, code: string | null, siteCode: string | null): Promise<Result<HistorySource>> {
  const source = await openSource(name, code ?? siteCode);
  return source.ok || code !== null ? source : openSource(name);
}

/** Returns a failure if a data folder has another version's format. Any other fault is left to the code that reads the folder. */
export function checkFolderFormat(data: string): Promise<Failure | null> {
  return requireFolderFormat(data).then(
    () => null,
    (error: unknown) => (error instanceof StorageError ? toFailure(error.said) : null),
  );
}

/**
 * Returns the folder in which to look for the site file of a backup or a data folder. This is normally the parent of `source`. If `source`
 * is quarantined inside a kiosk's data folder, the parent of that data folder is returned.
 */
export function findSiteFolder(source: string): string {
  const parent = path.dirname(source);
  return isSetAside(source) ? path.join(parent, '..', '..') : parent;
}

/** Reports whether a restore is writing the data folder, or was interrupted while doing so. */
export function isUnfinished(data: string): Promise<boolean> {
  return exists(path.join(data, RESTORE_MARKER_FILE));
}

async function* readFolderEntries(data: string, uid: string): AsyncGenerator<unknown, HistoryEnd> {
  const end = yield* readArchive(data);
  switch (end.kind) {
    case 'end': {
      const offline = await readOfflineSales(data, uid);
      return offline.ok ? { kind: 'whole', trailer: null, offline: offline.value } : { kind: 'broken', what: offline.message };
    }
    case 'gap':
      return {
        kind: 'broken',
        what: `the history up to slot ${end.last} is not complete yet: a running kiosk fetches it from the others. Try later, or use another kiosk's`,
      };
    case 'damaged':
      return {
        kind: 'broken',
        what: `the file ${end.file} is damaged or was changed at slot ${end.slot}: a running kiosk fetches it again from the others; or use another kiosk's`,
      };
  }
}
