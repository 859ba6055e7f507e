import type { KeyObject } from 'node:crypto';
import { Readable } from 'node:stream';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { invariant } from '../../../../shared/invariant';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import type { Value } from '../../../core/formats/values';
import { ShopState } from '../../../core/tickets';
import { ballot } from '../../../paxos/fixtures';
import { type BackupHeader, openBackupFile, writeBackupFile } from '../backupFile';

export interface BackupContents {
  header: BackupHeader;
  values: Value[];
  offline: ReserveSale[];
}

/** Writes a changed copy of a backup, with results and hashes that fit, and signs it with `key`. The copy is not encrypted. */
export async function forgeBackup(
  from: string,
  to: string,
  key: KeyObject,
  change: (backup: BackupContents) => void,
  code: string | null = null,
): Promise<void> {
  const opened = await openBackupFile(from, code);
  invariant(opened.ok, `${from} is not a backup`);
  const { header, entries } = opened.value;
  const backup: BackupContents = { header, values: [], offline: [] };
  let next = await entries.next();
  for (; !next.done; next = await entries.next()) backup.values.push((next.value as AppliedEntry).value);
  invariant(next.value.kind === 'whole', `${from} is damaged`);
  backup.offline.push(...next.value.unlogged.sales);
  change(backup);
  const shop = new ShopState();
  const forged = backup.values.map((value, index): AppliedEntry => {
    const results = shop.apply(index + 1, value);
    return { slot: index + 1, ballot: ballot(1), value, results, hash: shop.hash };
  });
  await writeBackupFile(to, backup.header, Readable.from(forged), key, null, backup.offline);
}
