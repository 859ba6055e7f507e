import path from 'node:path';
import { MAX_SALES_PER_SETTLE, possibleSaleSchema, type ReserveSale } from '../../shared/domain/reserves';
import type { Value } from '../log/values';
import { type Result, toFailure } from '../site/load';
import { impossibleDataError } from '../storage/errors';
import { nullIfNoSuchPath } from '../storage/files';
import { LEDGER_FILE, listQuarantinedLedgers, readLedger } from '../storage/ledgerFile';
import { isSetAside, QUARANTINE_FOLDER } from '../storage/quarantine';
import { Ledger, Tickets } from '../tickets';

/**
 * Reads all offline sales in a data folder, with their latest print status, whether or not they have been reported to the log. The intact
 * parts of quarantined ledgers are included. This function only reads, so the kiosk may be running.
 * @returns the sales, or an error if the current ledger is damaged or any ledger can't be read or is beyond the bounds
 */
export async function readOfflineSales(data: string, uid: string): Promise<Result<readonly ReserveSale[]>> {
  const emptyLog = new Tickets();
  const sales = new Map<string, ReserveSale>();
  try {
    const currentFile = path.join(data, LEDGER_FILE);
    for (const file of [...(await listQuarantinedLedgers(data)), currentFile]) {
      const { records = [], tail } = (await readLedger(file).catch(nullIfNoSuchPath)) ?? {};
      if (tail === 'damaged' && file === currentFile && !isSetAside(data))
        return toFailure(
          `${file} is damaged, so offline sales may be missing: stop the kiosk and move that file into a new folder under ${path.join(data, QUARANTINE_FOLDER)}, where its intact part still counts`,
        );
      if (records[0]?.t !== 'begun' || records[0].uid !== uid) continue;
      const ledger = new Ledger(() => emptyLog, records);
      for (const sale of ledger.unreportedSales()) {
        const { error } = possibleSaleSchema.safeParse(sale);
        if (error !== undefined) throw impossibleDataError(file, error);
        sales.set(`${sale.sale} ${sale.secret}`, ledger.toImportedSale(sale));
      }
    }
  } catch (error) {
    return toFailure(`the offline sales in ${data} can't be read: ${(error as Error).message}`);
  }
  return { ok: true, value: [...sales.values()] };
}

/** Returns the offline sales that the log does not contain yet. */
export function filterUnreported(tickets: Tickets, sales: readonly ReserveSale[]): readonly ReserveSale[] {
  return sales.filter((sale) => tickets.sales.findReported(sale) === null);
}

/** Returns the batches of import commands that add the unreported sales to the log. */
export function planImports(tickets: Tickets, sales: readonly ReserveSale[]): readonly Value[] {
  const issued = tickets.applied;
  // The sales were made after the log's last entry. The log would take them for misdated if its time stood still.
  const at = sales.reduce((latest, sale) => Math.max(latest, Math.min(sale.at, Date.now())), tickets.now);
  const commands = filterUnreported(tickets, sales).map(
    (sale, index) =>
      ({ op: 'import', requestId: `restore-${issued}:${index + 1}`, kiosk: sale.kiosk, clerk: 'operator', issued, at, sale }) as const,
  );
  const values: Value[] = [];
  while (commands.length > 0) values.push({ kind: 'batch', at, commands: commands.splice(0, MAX_SALES_PER_SETTLE) });
  return values;
}
