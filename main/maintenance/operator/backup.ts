import path from 'node:path';
import type { Uncertain } from '../../../shared/api/backups';
import type { MoneyFormat } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { readKeyring, readKeys } from '../../io/site/keyFiles';
import { buildKeyring, EMPTY_KEYRING } from '../../io/site/keyring';
import type { KioskLocation } from '../../io/site/load';
import { type Result, toFailure } from '../../io/site/load';
import { readOwner } from '../../io/storage/format';
import { APP_VERSION } from '../../lib/version';
import { findUncertain, type HandedInLedger, NOTHING_UNLOGGED, planLedgers } from '../handIn';
import { type HistoryEnd, HistoryError, mayOverwriteWithBackup, type VerifiedLines, writeBackupFile } from './backupFile';
import { type HistorySource, listNotes, openSource } from './source';

export interface WrittenBackup {
  /** The last slot in the backup, and its hash. */
  readonly slots: number;
  readonly hash: string;
  readonly lines: VerifiedLines;
  /** The numbers of offline sales and scans in the backup that are not in the log yet. */
  readonly offline: number;
  readonly scans: number;
  readonly uncertain: Uncertain | null;
  /** How the site writes amounts. */
  readonly site: MoneyFormat;
  readonly notes: readonly string[];
  /** Why the backup is not signed, or null if it is. */
  readonly unsignedReason: string | null;
}

/**
 * Writes a kiosk's history, its offline work and what may have happened to a file. The kiosk may be running. An existing file is only replaced if it is a backup.
 * @param code the backup code to encrypt with
 */
export async function writeBackup(
  { siteFile, site, spec: { id: kiosk }, data }: KioskLocation,
  file: string,
  code: string,
): Promise<Result<WrittenBackup>> {
  const { uid } = site;
  const owner = await readOwner(data);
  if (owner === null) return toFailure(`${data} is not a kiosk's data folder: add --data DIR if kiosk ${kiosk} has its data elsewhere`);
  if (owner.uid !== uid || owner.kiosk !== kiosk)
    return toFailure(
      `the data folder ${data} belongs to kiosk ${owner.kiosk} of the site with uid ${owner.uid}: --site FILE and --data DIR have to be of the same kiosk`,
    );
  const source = await openSource(data, null, true);
  if (!source.ok) return source;
  const { unlogged = NOTHING_UNLOGGED, gaps } = source.value;
  const { ledgers, sales, scans, undecided } = unlogged;
  // Another site's secrets stay out of a backup, and so does old damage. If that still matters, it is among the gaps.
  const hasOwnWork = ({ records }: HandedInLedger) =>
    records.some(({ t }) => t !== 'begun') && records.every((record) => record.t !== 'begun' || record.uid === uid);
  const keys = readKeys(path.dirname(siteFile), kiosk);
  const saved = readKeyring(path.dirname(siteFile), kiosk);
  // A damaged keyring must not prevent a backup. The log entries in the backup contain the same keys.
  const keyring = buildKeyring(site, saved.ok ? saved.value : EMPTY_KEYRING);
  try {
    if (!(await mayOverwriteWithBackup(file))) return toFailure(`${file} exists and is not a backup: choose another name`);
    const header = {
      site: site.site,
      uid,
      kiosk,
      version: APP_VERSION,
      at: Date.now(),
      keys: keyring.keys,
      ledgers: ledgers.filter(hasOwnWork),
      scans,
      undecided,
      gaps,
    };
    const result = await writeBackupFile(file, header, readFullHistory(source.value), keys.ok ? keys.value.signing : null, code, sales);
    const { shop } = result.lines.verifier;
    const uncertain = await findUncertain(uid, shop, unlogged);
    const { warnings } = planLedgers(shop, { ledgers, kiosk, uid, isOwnLog: true });
    const notes = [...listNotes(source.value), ...warnings.map((warning) => toEnglish(warning))];
    const unsignedReason = keys.ok ? null : keys.message;
    return { ok: true, value: { ...result, scans: scans.length, uncertain, site: shop.venueSettings!, notes, unsignedReason } };
  } catch (error) {
    if (error instanceof HistoryError)
      return {
        ...toFailure(localized('backup_failed', error.message)),
        message: `no backup of kiosk ${kiosk} was written: ${error.message}`,
      };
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
async function* readFullHistory({ entries }: HistorySource): AsyncGenerator<AppliedEntry> {
  const end = yield* entries as AsyncGenerator<AppliedEntry, HistoryEnd>;
  if (end.kind === 'broken') throw new HistoryError(end.what);
}
