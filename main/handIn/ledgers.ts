import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Refusal, Response } from '../../shared/api/responses';
import type { ImportCommand } from '../../shared/commands/import';
import type { OfflineSalesReport } from '../../shared/commands/settle';
import type { ReserveSale } from '../../shared/domain/reserves';
import type { LedgerRecord, OfflineCommand } from '../log/ledger';
import { readLedger } from '../storage';
import { deriveReserveId, type Ledger, type Tickets } from '../tickets';

/** The fields that every command has. */
export type BaseFields = Pick<ImportCommand, 'requestId' | 'kiosk' | 'clerk' | 'issued' | 'at' | 'approver'>;

/** The log's reports on the sales that were submitted, and the refusal that stopped the rest, if any. */
interface ImportOutcome {
  readonly reports: readonly OfflineSalesReport[];
  readonly refusal: Refusal | null;
}

/** How many sales are in flight at once. They share a few entries, and a clerk's sale never waits for more of them. */
const SALES_IN_FLIGHT_MAX = 100;

/** Submits a command for each item, many at a time. They may be applied in any order. */
export async function submitAll<T>(items: readonly T[], submit: (item: T) => Promise<Response>): Promise<ImportOutcome> {
  const reports: OfflineSalesReport[] = [];
  for (let start = 0; start < items.length; start += SALES_IN_FLIGHT_MAX) {
    const responses = await Promise.all(items.slice(start, start + SALES_IN_FLIGHT_MAX).map(submit));
    for (const response of responses) if (response.ok && response.op === 'import') reports.push(response);
    const refusal = responses.find((response) => !response.ok);
    if (refusal !== undefined) return { reports, refusal };
  }
  return { reports, refusal: null };
}

/** Submits a ledger's unreported shifts, then the sales that `listSales` returns, then the prints and scans of sales that the log has. */
export async function importRecords(
  ledger: Ledger,
  listSales: () => readonly ReserveSale[],
  buildBaseFields: () => BaseFields,
  submit: (command: OfflineCommand | ImportCommand) => Promise<Response>,
  engine: { readonly tickets: Tickets },
): Promise<ImportOutcome> {
  const submitCommands = async (isDue: (command: OfflineCommand) => boolean) => {
    for (const command of ledger.unreportedCommands().filter(isDue)) {
      const response = await submit(command);
      // A command, such as a scan, counts as imported even if it is refused, provided that the log has recorded the refusal.
      if (!response.ok && engine.tickets.findKnownResult(command) === null) return response;
    }
    return null;
  };
  const shiftRefusal = await submitCommands(({ op }) => op === 'shift');
  if (shiftRefusal !== null) return { reports: [], refusal: shiftRefusal };
  const { reports, refusal } = await submitAll(listSales(), (sale) =>
    submit({ op: 'import', ...buildBaseFields(), sale: ledger.toImportedSale(sale) }),
  );
  const isOfLoggedSale = (command: OfflineCommand) => command.op !== 'shift' && ledger.findUnreportedSale(command.sale ?? '') === null;
  return { reports, refusal: refusal ?? (await submitCommands(isOfLoggedSale)) };
}

/** Reports whether a ledger's header names this site. If the header is damaged, it must have a sale from one of this site's reserves. */
export function isOfSite(
  records: readonly LedgerRecord[],
  ledger: Ledger,
  { engine, files }: { readonly engine: { readonly tickets: Tickets }; readonly files: { readonly site: { readonly uid: string } } },
): boolean {
  const header = records.find((record) => record.t === 'begun');
  const isFromKnownReserve = ({ sale, kiosk }: ReserveSale) => engine.tickets.reserves.get(deriveReserveId(sale))?.kiosk === kiosk;
  return header === undefined ? ledger.unreportedSales().some(isFromKnownReserve) : header.uid === files.site.uid;
}

/** A larger file is not imported. This is enough for tens of thousands of offline sales. */
const LEDGER_BYTES_MAX = 32_000_000;

/** Reads a ledger only from a regular file of limited size, because reading a pipe or a device might never end. */
export async function readLedgerIfRegularFile(file: string) {
  const stats = path.isAbsolute(file) ? await stat(file) : null;
  return stats?.isFile() && stats.size <= LEDGER_BYTES_MAX ? readLedger(file) : null;
}
