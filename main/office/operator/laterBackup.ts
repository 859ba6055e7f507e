import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { BackupComparison, FoundBackup } from '../../../shared/api/backups';
import { findKey } from '../../../shared/domain/keys';
import type { ReserveSale } from '../../../shared/domain/reserves';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { withTimeout } from '../../lib/timeout';
import { listImportedSales } from '../handIn';
import { withDriveTimeout } from './drives';
import { findBackupsIn } from './findBackups';
import { type InspectedBackup, inspectBackup } from './newSite';
import { openSource } from './source';

/** A stick may hold hundreds of long histories. Those that are not read by then count as not compared. */
const READ_TIMEOUT_MS = 60_000;

/** Where a history ends. A later generation has replaced an earlier one, however long that was. */
interface End {
  readonly generation: number;
  readonly slots: number;
  readonly offline: readonly ReserveSale[];
}

const compareLogs = (a: End, b: End) => a.generation - b.generation || a.slots - b.slots;

/**
 * Compares a backup with the others of its site by what they contain, because any date may be wrong. It tries the backup's code on those
 * that are encrypted. A backup that is reported as later has passed the audit.
 * @param found further backups and data folders. Those in the same folder are always compared
 */
export async function compareWithOtherBackups(
  chosen: InspectedBackup,
  found: readonly FoundBackup[],
  timeoutMs = READ_TIMEOUT_MS,
): Promise<BackupComparison> {
  const all = new Map([...(await findBackupsIn(path.dirname(chosen.path))), ...found].map((other) => [path.resolve(other.path), other]));
  all.delete(path.resolve(chosen.path));
  const own: End = { ...chosen.audit.totals, offline: listImportedSales(chosen.offlineWork.stages) };
  const ownSales = new Set(own.offline.map(({ sale }) => sale));
  const deadline = performance.now() + timeoutMs;
  const candidates: { backup: FoundBackup; end: End }[] = [];
  let uncompared = 0;
  for (const backup of await sortLargestFirst([...all.values()])) {
    const leftMs = deadline - performance.now();
    const end = leftMs <= 0 ? null : await withTimeout(readEnd(backup.path, chosen, deadline), leftMs, 'the drive').catch(() => null);
    if (end === null) uncompared += 1;
    // The backups of a kiosk that is cut off all end at one slot, and differ in their offline sales.
    else if (end !== 'other site' && (compareLogs(end, own) || Number(end.offline.some(({ sale }) => !ownSales.has(sale)))) > 0)
      candidates.push({ backup, end });
  }
  candidates.sort((a, b) => compareLogs(b.end, a.end) || b.end.offline.length - a.end.offline.length);
  for (const { backup, end } of candidates) {
    const other = await inspectBackup(backup.path, chosen.code);
    if (!other.ok) uncompared += 1;
    else if (compareLogs(end, own) > 0 || other.value.summary.sales > chosen.summary.sales)
      return { later: { path: backup.path, name: backup.name, sales: other.value.summary.sales }, uncompared };
  }
  return { later: null, uncompared };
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
async function readEnd(name: string, chosen: InspectedBackup, deadline: number): Promise<End | 'other site' | null> {
  const { code, summary, audit, metadata } = chosen;
  const isRevoked = ({ node }: { readonly node: number }) => (findKey(metadata.keys, node)?.state ?? 'known') !== 'known';
  const source = await openSource(name, code);
  if (!source.ok) return null;
  const { uid, entries } = source.value;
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
  return next.done && next.value.kind === 'whole' ? { generation, slots, offline: next.value.unlogged.sales } : null;
}
