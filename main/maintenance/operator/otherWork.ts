/** A kiosk that was cut off has its offline work only in its own backups. A restore takes that too, whichever backup it starts from. */
import type { FoundBackup, OtherBackup } from '../../../shared/api/backups';
import type { KioskId } from '../../../shared/ballot';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { findKey } from '../../../shared/domain/site/keys';
import { deriveReserveId, listEventNumbers } from '../../core/tickets';
import { type HandedInLedger, listImportedSales, NOTHING_UNLOGGED, planLedgers, toLedgers, type Unlogged } from '../handIn';
import type { BackupHeader } from './backupFile';
import { type InspectedBackup, inspectBackup } from './newSite';
import type { OtherWork } from './restore';
import { NO_TRUST_ANCHOR } from './trustAnchor';

/** A backup of the same site that was read to its end, but is not verified. */
export interface ReadBackup {
  readonly backup: FoundBackup;
  readonly header: BackupHeader;
  readonly unlogged: Unlogged;
}

/**
 * Finds the offline work that `chosen` lacks in each other kiosk's newest backup that has any. If that one fails the audit, the one before it counts.
 * @param backups newest first
 * @returns the work to enter, and what to tell the operator about each backup that has any
 */
export async function findOtherWork(
  chosen: InspectedBackup,
  backups: readonly ReadBackup[],
): Promise<{ readonly work: OtherWork[]; readonly others: OtherBackup[] }> {
  const { shop, keys, code, summary } = chosen;
  const { uid } = summary;
  const [work, others]: [OtherWork[], OtherBackup[]] = [[], []];
  // Any backup may tell of a theft. A false word only leaves work to be imported by hand.
  const isStolen = (kiosk: KioskId) =>
    [keys, ...backups.map(({ header }) => header.keys)].some((list) => findKey(list, kiosk)?.state === 'stolen');
  const done = new Set([chosen.kiosk]);
  for (const { backup, header, unlogged } of backups) {
    const { kiosk } = header;
    if (done.has(kiosk)) continue;
    const plan = (ledgers: readonly HandedInLedger[]) => planLedgers(shop, { ledgers, kiosk, uid, isOwnLog: true }).stages;
    const stages = plan(toLedgers(backup.path, uid, unlogged));
    if (stages.flat().length === 0) continue;
    const state = isStolen(kiosk) ? 'stolen' : findKey(keys, kiosk)?.state;
    const other = state && state !== 'stolen' ? await inspectBackup(backup.path, code, { ...NO_TRUST_ANCHOR, uid, keys }) : null;
    if (other?.ok && other.value.kiosk === kiosk) {
      const { audit, unlogged: verified } = other.value;
      const ledgers = toLedgers(backup.path, uid, state === 'known' ? verified : keepReserveSales(chosen, kiosk, verified));
      work.push({ kiosk, ledgers, end: { slot: audit.totals.slots, hash: audit.totals.hash } });
      others.push({ kiosk, name: backup.name, sales: listImportedSales(plan(ledgers)).length, isTaken: true });
      done.add(kiosk);
    } else if (!others.some((earlier) => earlier.kiosk === kiosk))
      others.push({ kiosk, name: backup.name, sales: listImportedSales(stages).length, isTaken: false });
  }
  return { work, others };
}

/** Whoever has the disk of a kiosk that has left can sign a backup. As at the gate, it is believed only for the numbers of its reserve. */
function keepReserveSales({ shop }: InspectedBackup, kiosk: KioskId, { sales }: Unlogged): Unlogged {
  const isOfReserve = ({ sale, items }: ReserveSale) => {
    const reserve = shop.reserves.get(deriveReserveId(sale));
    return (
      reserve?.kiosk === kiosk && items.every(({ event, tickets }) => tickets.every((n) => listEventNumbers(reserve, event).includes(n)))
    );
  };
  return { ...NOTHING_UNLOGGED, sales: sales.filter(isOfReserve).map(({ gaveUp: _, ...sale }) => sale) };
}
