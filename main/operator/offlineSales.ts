import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { MAX_SALES_PER_SETTLE, possibleSaleSchema, type ReserveSale } from '../../shared/domain/reserves';
import { isOfSite, listLedgers, type Unlogged } from '../handIn';
import type { ScanRecord } from '../log/ledger';
import type { Value } from '../log/values';
import { type Result, toFailure } from '../site/load';
import { impossibleDataError } from '../storage/errors';
import { nullIfNoSuchPath } from '../storage/files';
import { LEDGER_FILE, readLedger } from '../storage/ledgerFile';
import { isSetAside, QUARANTINE_FOLDER } from '../storage/quarantine';
import { Ledger, Tickets } from '../tickets';

export type OfflineWork = Pick<Unlogged, 'sales' | 'scans'>;

/**
 * Reads the offline sales and scans in a data folder that a log lacks. The sales have their latest print status. The intact parts of
 * quarantined ledgers are included. This function only reads, so the kiosk may be running.
 * @returns them, with the quarantined ledgers that are damaged, whether there is a ledger at all, and the one in use.
 * Or an error if the current ledger is damaged or any ledger can't be read or is beyond the bounds
 */
export async function readOfflineWork(
  data: string,
  uid: string,
  tickets = new Tickets(),
): Promise<Result<OfflineWork & { readonly damaged: readonly string[]; readonly hasLedger: boolean; readonly current: Ledger | null }>> {
  const damaged: string[] = [];
  let hasLedger = false;
  let current: Ledger | null = null;
  const sales = new Map<string, ReserveSale>();
  const scans = new Map<string, ScanRecord>();
  try {
    for (const file of await listLedgers(data)) {
      const { records = [], tail } = (await readLedger(file).catch(nullIfNoSuchPath)) ?? {};
      if (tail === 'damaged' && file === path.join(data, LEDGER_FILE) && !isSetAside(data))
        return toFailure(
          `${file} is damaged, so offline sales may be missing: stop the kiosk and move that file into a new folder under ${path.join(data, QUARANTINE_FOLDER)}, where its intact part still counts`,
        );
      if (tail === 'damaged') damaged.push(file);
      const ledger = new Ledger(() => tickets, records);
      if (!isOfSite(records, ledger, { engine: { tickets }, files: { site: { uid } } })) continue;
      hasLedger = true;
      if (file === path.join(data, LEDGER_FILE) && tail !== 'damaged') current = ledger;
      for (const sale of ledger.unreportedSales()) {
        const { error } = possibleSaleSchema.safeParse(sale);
        if (error !== undefined) throw impossibleDataError(file, error);
        sales.set(`${sale.sale} ${sale.secret}`, ledger.toImportedSale(sale));
      }
      for (const record of records)
        if (record.t === 'command' && record.command.op === 'admit' && tickets.findKnownResult(record.command) === null)
          scans.set(record.command.requestId, { ...record, command: record.command });
    }
  } catch (error) {
    return toFailure(`the offline sales in ${data} can't be read: ${(error as Error).message}`);
  }
  return { ok: true, value: { sales: [...sales.values()], scans: [...scans.values()], damaged, hasLedger, current } };
}

/** Returns the offline sales that the log does not contain yet. */
export function filterUnreported(tickets: Tickets, sales: readonly ReserveSale[]): readonly ReserveSale[] {
  return sales.filter((sale) => tickets.sales.findReported(sale) === null);
}

/**
 * Returns the batches of commands that add the unreported sales to the log, and then the scans.
 * @param importedBy the kiosk that enters them
 */
export function planImports(tickets: Tickets, { sales, scans }: OfflineWork, importedBy?: KioskId): readonly Value[] {
  const issued = tickets.applied;
  // They were made after the log's last entry. The log would take them for misdated if its time stood still.
  const times = [...sales, ...scans.map(({ command }) => command)].map(({ at }) => Math.min(at, Date.now()));
  const at = times.reduce((a, b) => Math.max(a, b), tickets.now);
  const commands = [
    ...filterUnreported(tickets, sales).map(
      (sale, index) =>
        ({ op: 'import', requestId: `restore-${issued}:${index + 1}`, kiosk: sale.kiosk, clerk: 'operator', issued, at, sale }) as const,
    ),
    ...scans.map(({ command }) => ({ ...command, importedBy: importedBy ?? command.kiosk })),
  ];
  const values: Value[] = [];
  while (commands.length > 0) values.push({ kind: 'batch', at, commands: commands.splice(0, MAX_SALES_PER_SETTLE) });
  return values;
}
