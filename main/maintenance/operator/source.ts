import { stat } from 'node:fs/promises';
import path from 'node:path';
import { readHistory, readStoredLog, type StoredHistory } from '../../io/history/dataFolder';
import { type Result, toFailure } from '../../io/site/load';
import { StorageError } from '../../io/storage/errors';
import { exists } from '../../io/storage/files';
import { readOwner } from '../../io/storage/format';
import { isSetAside, SET_ASIDE_FOLDER } from '../../io/storage/setAside';
import type { Unlogged } from '../handIn';
import { type BackupHeader, createOpenFailure, type HistoryEnd, openBackupFile, type VerifiedLines } from './backupFile';
import type { HistoryVerifier } from './historyVerifier';
import { readOfflineWork } from './offlineWork';

/** A marker file that exists in a data folder while a restore is writing it. The history in such a folder may be incomplete. */
export const RESTORE_MARKER_FILE = 'journal.restoring';

const OTHER_SOURCE = "Otherwise use another kiosk's data or a backup. If you restore from those, import this folder afterwards";
const DAMAGE_REMEDY = `Use another kiosk's data or a backup. If you restore from those, import this folder afterwards. If it is the only copy, move this whole folder into one named ${SET_ASIDE_FOLDER}, where its intact part counts`;

/** A history to verify, read from either a backup or a kiosk's data folder. The folder may belong to a running kiosk. */
export interface HistorySource {
  readonly name: string;
  /** The uid of the site that this history claims to belong to. */
  readonly uid: string;
  readonly kiosk: number;
  readonly entries: AsyncGenerator<unknown, HistoryEnd>;
  /** Set if the entries are verified already. `entries` then has only their end. */
  readonly verifier?: HistoryVerifier | undefined;
  /** The backup's header, or null for a data folder. */
  readonly header: BackupHeader | null;
  readonly snapshot: StoredHistory['snapshot'];
  /** What an intact data folder has beside its entries. A backup tells that only at its end. */
  readonly unlogged?: Unlogged | undefined;
  /** What the operator should know about where the entries come from. */
  readonly notes: readonly string[];
  /** Why its last sales may be missing. A backup keeps the gaps of its folder. */
  readonly gaps: readonly string[];
}

/**
 * Opens a data folder or a backup. `code` is needed if the backup is encrypted.
 * @param isForBackup accepts damage that has cost no entry, because a failing disk needs its backup most
 */
export async function openSource(name: string, code: string | null = null, isForBackup = false): Promise<Result<HistorySource>> {
  const stats = await stat(name).catch((error: NodeJS.ErrnoException) => error);
  if (stats instanceof Error)
    return createOpenFailure(`can't read ${name} (${stats.code ?? String(stats)}): give a kiosk's data folder or a backup`);
  if (!stats.isDirectory()) return openBackup(name, code);
  try {
    return await openFolder(name, isForBackup);
  } catch (error) {
    if (error instanceof StorageError) return toFailure(error.said);
    const { code, message } = error as NodeJS.ErrnoException;
    return createOpenFailure(`can't read ${name} (${code ?? message}): check the disk, and that this user may read the folder`);
  }
}

/** @param verified see `openBackupFile` */
export async function openBackup(name: string, code: string | null, verified?: VerifiedLines): Promise<Result<HistorySource>> {
  const backup = await openBackupFile(name, code, verified);
  if (!backup.ok) return backup;
  const { header, entries } = backup.value;
  const { uid, kiosk, gaps = [] } = header;
  return { ok: true, value: { name, uid, kiosk, header, snapshot: null, entries, verifier: verified?.verifier, notes: [], gaps } };
}

/** @throws StorageError if the folder has another version's format, or the system's error */
async function openFolder(name: string, isForBackup: boolean): Promise<Result<HistorySource>> {
  const { uid, shop, history, undecided, damage, isWhole, unread } = await readStoredLog(name);
  const owner = await readOwner(name);
  if (owner === null)
    return createOpenFailure(
      `${name} is not a kiosk's data folder: look for the site's name in the user's data folder, or where --data pointed`,
    );
  if (await isUnfinished(name)) return createOpenFailure(`${name} is left from a restore that was interrupted: use the backup instead`);
  const offline = await readOfflineWork(name, uid, shop, owner.kiosk);
  // Damage is the very reason why data are set aside, and they may be the only copy.
  const problem = damage === null || isSetAside(history.folder) || (isForBackup && isWhole) ? null : `${damage}. ${DAMAGE_REMEDY}`;
  const end: HistoryEnd = !offline.ok
    ? { kind: 'broken', what: offline.message }
    : problem !== null
      ? { kind: 'broken', what: problem }
      : { kind: 'whole', trailer: null, unlogged: { ...offline.value, undecided } };
  const gaps = problem === null ? unread.map((other) => other.damage) : [];
  for (const { id, kiosk, incarnation } of shop.reserves.open) {
    if (!offline.ok || kiosk !== owner.kiosk) continue;
    const { damaged, hasLedger, current } = offline.value;
    if (current?.mayBeMissingSales(id)) gaps.push(`the ledger has lost records of reserve ${id}`);
    else if (current === null || !shop.isMember(incarnation)) gaps.push(...damaged.map((file) => `${file} is damaged`));
    if (!hasLedger) gaps.push(`kiosk ${kiosk} holds reserve ${id}, but its ledger is gone`);
  }
  const notes = [
    ...(history.folder === name ? [] : [`the log is read from ${history.folder}, because the kiosk has not loaded as much again`]),
    ...(problem === null && isWhole && damage !== null ? [`${damage}; no entry is lost`] : []),
  ];
  const entries = readFolderEntries(history, end);
  const unlogged = end.kind === 'whole' ? end.unlogged : undefined;
  return {
    ok: true,
    value: { name, uid, kiosk: owner.kiosk, header: null, snapshot: history.snapshot, entries, notes, gaps, unlogged },
  };
}

/** Returns what the operator should know about a source. */
export function listNotes({ notes, gaps }: HistorySource): readonly string[] {
  return [...notes, ...gaps.map((gap) => `the last sales may be missing, because ${gap}`)];
}

/** Like `openSource`, but falls back to `siteCode` if `code` is null. `siteCode` decrypts the site's automatic backups. */
export async function openSourceWithSiteCode(name: string, code: string | null, siteCode: string | null): Promise<Result<HistorySource>> {
  const source = await openSource(name, code ?? siteCode);
  return source.ok || code !== null ? source : openSource(name);
}

/**
 * Returns the folder in which to look for the site file of a backup or a data folder. This is normally the parent of `source`. If `source`
 * is set aside inside a kiosk's data folder, the parent of that data folder is returned.
 */
export function findSiteFolder(source: string): string {
  const parent = path.dirname(source);
  return isSetAside(source) ? path.join(parent, '..', '..') : parent;
}

/** Reports whether a restore is writing the data folder, or was interrupted while doing so. */
export function isUnfinished(data: string): Promise<boolean> {
  return exists(path.join(data, RESTORE_MARKER_FILE));
}

async function* readFolderEntries(history: StoredHistory, end: HistoryEnd): AsyncGenerator<unknown, HistoryEnd> {
  const why = yield* readHistory(history);
  return why === null ? end : { kind: 'broken', what: `${why}. ${OTHER_SOURCE}` };
}
