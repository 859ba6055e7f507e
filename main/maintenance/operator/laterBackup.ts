import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { BackupComparison, FoundBackup } from '../../../shared/api/backups';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { findKey } from '../../../shared/domain/site/keys';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { withTimeout } from '../../lib/timeout';
import { listImportedSales, type Unlogged } from '../handIn';
import type { BackupHeader } from './backupFile';
import { withDriveTimeout } from './drives';
import { findBackupsIn } from './findBackups';
import { type InspectedBackup, inspectBackup } from './newSite';
import { findOtherWork } from './otherWork';
import type { OtherWork } from './restore';
import { openSource } from './source';

/** A stick may hold hundreds of long histories. Those that are not read by then count as not compared. */
const READ_TIMEOUT_MS = 60_000;

/** Where a history ends. A later generation has replaced an earlier one, however long that was. */
interface End {
  readonly generation: number;
  readonly slots: number;
  readonly offline: readonly ReserveSale[];
}

interface ReadEnd extends End {
  /** Null for a data folder. */
  readonly header: BackupHeader | null;
  readonly unlogged: Unlogged;
}

const compareLogs = (a: End, b: End) => a.generation - b.generation || a.slots - b.slots;

/**
 * Compares a backup with the others of its site by what they contain, because any date may be wrong. It tries the backup's code on those
 * that are encrypted. A backup that is reported as later has passed the audit. So has each whose offline work is in `otherWork`.
 * @param found further backups and data folders. Those in the same folder are always compared
 */
export async function compareWithOtherBackups(
  chosen: InspectedBackup,
  found: readonly FoundBackup[],
  timeoutMs = READ_TIMEOUT_MS,
): Promise<BackupComparison & { readonly otherWork?: readonly OtherWork[] }> {
  const all = new Map([...(await findBackupsIn(path.dirname(chosen.path))), ...found].map((other) => [path.resolve(other.path), other]));
  all.delete(path.resolve(chosen.path));
  const own: End = { ...chosen.audit.totals, offline: listImportedSales(chosen.offlineWork.stages) };
  const ownSales = new Set(own.offline.map(({ sale }) => sale));
  const deadline = performance.now() + timeoutMs;
  const read: { backup: FoundBackup; end: ReadEnd }[] = [];
  let uncompared = 0;
  for (const backup of await sortLargestFirst([...all.values()])) {
    const leftMs = deadline - performance.now();
    const end = leftMs <= 0 ? null : await withTimeout(readEnd(backup.path, chosen, deadline), leftMs, 'the drive').catch(() => null);
    if (end === null) uncompared += 1;
    else if (end !== 'other site') read.push({ backup, end });
  }
  // The backups of a kiosk that is cut off all end at one slot, and differ in their offline work.
  const countRecords = ({ unlogged }: ReadEnd) => unlogged.ledgers.flatMap(({ records }) => records).length + unlogged.scans.length;
  read.sort(({ end: a }, { end: b }) => compareLogs(b, a) || b.offline.length - a.offline.length || countRecords(b) - countRecords(a));
  // Nothing shows who has written a data folder, so only backups count.
  const backups = read.flatMap(({ backup, end: { header, unlogged } }) => (header === null ? [] : { backup, header, unlogged }));
  const { work, others } = await findOtherWork(chosen, backups);
  const offlineWork = { ...(others.length > 0 && { others }), ...(work.length > 0 && { otherWork: work }) };
  for (const { backup, end } of read) {
    const isTaken = work.some(({ kiosk }) => kiosk === end.header?.kiosk);
    if ((compareLogs(end, own) || Number(!isTaken && end.offline.some(({ sale }) => !ownSales.has(sale)))) <= 0) continue;
    const other = await inspectBackup(backup.path, chosen.code);
    if (!other.ok) uncompared += 1;
    else if (compareLogs(end, own) > 0 || other.value.summary.sales > chosen.summary.sales)
      return { later: { path: backup.path, name: backup.name, sales: other.value.summary.sales }, uncompared, ...offlineWork };
  }
  return { later: null, uncompared, ...offlineWork };
}

/** If time runs out, the longest histories must have been read. Data folders come first. */
async function sortLargestFirst(backups: readonly FoundBackup[]): Promise<readonly FoundBackup[]> {
  const stats = await Promise.all(backups.map((backup) => withDriveTimeout(stat(backup.path))));
  const sizes = new Map(stats.map((found, index) => [backups[index], found?.isDirectory() ? Number.MAX_SAFE_INTEGER : (found?.size ?? 0)]));
  return backups.toSorted((a, b) => sizes.get(b)! - sizes.get(a)!);
}

/**
 * Reads a history without verifying it, which would take much longer. Returns null if it can't be read to its end by `deadline`, or if the
 * chosen log has gone on without the kiosk that recovered it. Its later generation then proves nothing, because that side was probably given up.
 */
async function readEnd(name: string, chosen: InspectedBackup, deadline: number): Promise<ReadEnd | 'other site' | null> {
  const { code, summary, audit, metadata } = chosen;
  const isRevoked = ({ node }: { readonly node: number }) => (findKey(metadata.keys, node)?.state ?? 'known') !== 'known';
  const source = await openSource(name, code);
  if (!source.ok) return null;
  const { uid, header, entries } = source.value;
  let [generation, slots] = [1, 0];
  let next = await entries.next();
  for (; !next.done && uid === summary.uid && performance.now() < deadline; next = await entries.next()) {
    const { value } = next.value as AppliedEntry;
    if (value?.kind === 'recovery') generation = value.generation;
    if (value?.kind === 'recovery' && generation === audit.totals.generation + 1 && value.members.some(isRevoked)) break;
    slots += 1;
  }
  await entries.return({ kind: 'broken', what: 'not read to its end' });
  if (uid !== summary.uid) return 'other site';
  if (!next.done || next.value.kind !== 'whole') return null;
  const { unlogged } = next.value;
  return { generation, slots, offline: unlogged.sales, header, unlogged };
}
