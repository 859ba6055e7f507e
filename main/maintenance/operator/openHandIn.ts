import { stat } from 'node:fs/promises';
import path from 'node:path';
import { findKey } from '../../../shared/domain/site/keys';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { StorageError } from '../../io/storage';
import { readOwner } from '../../io/storage/format';
import { type HandIn, parseHandIn, readHandIn, readLedgerHandIn, Trail, toHandIn } from '../handIn';
import { isBackupSignedBy } from './backupFile';
import { HistoryVerifier, type InvalidEntry } from './historyVerifier';
import { type HistorySource, openSourceWithSiteCode } from './source';

/**
 * Reads the hand-in of a data folder, a backup or a ledger, and changes nothing. A backup must be whole, and a signature must fit.
 * But it needs none, because the other two have none: whoever imports data trusts them.
 * @param code the code of an encrypted backup. If it is null, `siteCode` is tried
 * @returns the hand-in, or why there is none
 */
export async function openHandIn(file: string, code: string | null, siteCode: string | null): Promise<HandIn | LocalizedMessage> {
  const unreadable = localized('nothing_to_import', file);
  try {
    // Reading a pipe or a device might never end.
    const stats = path.isAbsolute(file) ? await stat(file) : null;
    if (!stats?.isDirectory() && !stats?.isFile()) return unreadable;
    const handIn = stats.isDirectory() ? await readHandIn(file) : await readFileHandIn(file, code, siteCode);
    if (handIn !== null && 'code' in handIn) return handIn;
    // Reading has checked each sale already, and that is most of the work.
    const rest = handIn && (await parseHandIn({ ...handIn, log: handIn.log && { ...handIn.log, sales: [] } }));
    if (handIn === null || rest === null) return unreadable;
    const log = rest.log && { ...rest.log, sales: handIn.log!.sales };
    return { ...rest, log, kiosk: stats.isDirectory() ? (await readOwner(file))?.kiosk : handIn.kiosk };
  } catch (error) {
    return (error instanceof StorageError ? error.said : undefined) ?? unreadable;
  }
}

async function readFileHandIn(file: string, code: string | null, siteCode: string | null): Promise<HandIn | LocalizedMessage | null> {
  const backup = await openSourceWithSiteCode(file, code, siteCode);
  if (backup.ok) return readBackup(backup.value);
  if (backup.said?.code === 'backup_code_wrong') return localized('import_needs_code', file);
  return backup.said === undefined || backup.said.code === 'backup_unreadable' ? readLedgerHandIn(file) : backup.said;
}

async function readBackup({ name, uid, kiosk, header, entries, gaps }: HistorySource): Promise<HandIn | LocalizedMessage | null> {
  const verifier = new HistoryVerifier();
  const trail = new Trail();
  let next = await entries.next();
  let finding: InvalidEntry | null = null;
  for (; !next.done; next = await entries.next()) {
    finding = verifier.verify(next.value);
    if (finding !== null) break;
    trail.add(next.value as AppliedEntry);
  }
  if (next.done) {
    if (next.value.kind !== 'whole') return localized('backup_not_verified', next.value.what);
    const { trailer, unlogged } = next.value;
    const key = findKey(header!.keys, kiosk)?.enrolment.signing;
    if (key !== undefined && trailer?.signature && !isBackupSignedBy(uid, trailer, key))
      return localized('backup_not_verified', 'its signature does not fit');
    const handIn = await toHandIn(uid, verifier.shop, header!.keys, unlogged, name, trail);
    if (gaps.length > 0) handIn.unread.push(name);
    return { ...handIn, kiosk };
  }
  await entries.return({ kind: 'broken', what: '' });
  return finding?.isNewer ? localized('data_newer', name) : null;
}
