import path from 'node:path';
import type { KioskId } from '../../../shared/ballot';
import { Ledger, ShopState } from '../../core/tickets';
import { listLedgers } from '../../io/history/dataFolder';
import { type Result, toFailure } from '../../io/site/load';
import { nullIfNoSuchPath } from '../../io/storage/files';
import { LEDGER_FILE, readLedger } from '../../io/storage/ledgerFile';
import { isSetAside, SET_ASIDE_FOLDER } from '../../io/storage/setAside';
import { type HandedInLedger, isOfSite, listImportedSales, planLedgers, toHandedInLedger, type Unlogged } from '../handIn';

/**
 * Reads the offline work in a data folder that a log lacks. The intact parts of set-aside ledgers are included. The kiosk may be running.
 * @returns it, with the set-aside ledgers that are damaged, whether there is a ledger at all, and the one in use.
 * Or an error if the current ledger is damaged or any ledger can't be read or is beyond the bounds
 */
export async function readOfflineWork(
  data: string,
  uid: string,
  shop = new ShopState(),
  kiosk?: KioskId,
): Promise<
  Result<
    Omit<Unlogged, 'undecided'> & { readonly damaged: readonly string[]; readonly hasLedger: boolean; readonly current: Ledger | null }
  >
> {
  const damaged: string[] = [];
  let hasLedger = false;
  let current: Ledger | null = null;
  const ledgers: HandedInLedger[] = [];
  try {
    for (const file of await listLedgers(data)) {
      const contents = await readLedger(file).catch(nullIfNoSuchPath);
      if (contents === null) continue;
      const { records, tail } = contents;
      if (tail === 'damaged' && file === path.join(data, LEDGER_FILE) && !isSetAside(data))
        return toFailure(
          `${file} is damaged, so offline sales may be missing: stop the kiosk and move that file into a new folder under ${path.join(data, SET_ASIDE_FOLDER)}, where its intact part still counts`,
        );
      if (tail === 'damaged') damaged.push(file);
      ledgers.push(toHandedInLedger(file, contents, shop));
      if (!isOfSite(records, shop, uid)) continue;
      hasLedger = true;
      if (file === path.join(data, LEDGER_FILE) && tail !== 'damaged') current = new Ledger(() => shop, records);
    }
  } catch (error) {
    return toFailure(`the offline sales in ${data} can't be read: ${(error as Error).message}`);
  }
  const { stages, lost } = planLedgers(shop, { ledgers, kiosk, uid, isOwnLog: true });
  const sales = [...new Set(listImportedSales([...stages, lost]))];
  const planned = new Set(stages.flat());
  const records = ledgers.flatMap((ledger) => ledger.records).filter((record) => record.t === 'command');
  const scans = records.flatMap(({ t, command, result }) => (command.op === 'admit' && planned.has(command) ? { t, command, result } : []));
  return { ok: true, value: { ledgers, sales, scans, damaged, hasLedger, current } };
}
