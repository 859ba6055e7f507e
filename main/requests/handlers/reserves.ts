import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import type { ImportCommand, ImportRequest } from '../../../shared/commands/import';
import type { OfflineSalesReport } from '../../../shared/commands/settle';
import type { WriteOffRequest } from '../../../shared/commands/writeOff';
import type { ReserveSale } from '../../../shared/domain/reserves';
import { messageFields } from '../../../shared/i18n/messages';
import type { LedgerRecord, OfflineCommand } from '../../log/ledger';
import { listMountPoints, mediaFolders, withDriveTimeout } from '../../operator/drives';
import { readLedger } from '../../storage';
import { StorageError } from '../../storage/errors';
import { LEDGER_FILE } from '../../storage/ledgerFile';
import { deriveReserveId, findSignerStanding, Ledger, listReserveNumbers, parseSaleSlot } from '../../tickets';
import type { Submitter } from '../outbox';
import { type CommandBase, type HandlerDeps, refusalFactory } from './handler';

/** Writes off a kiosk's offline ticket reserve. This is refused while that kiosk is reachable, unless it is reported stolen. */
export function buildWriteOff({ op, reserve: id, soldUpTo }: WriteOffRequest, base: CommandBase, deps: HandlerDeps): Command | Refusal {
  const reserve = deps.engine.tickets.reserves.get(id);
  if (soldUpTo !== 'stolen' && reserve !== undefined && deps.engine.escrow.recalls.isHolderReachable(reserve))
    return refusalFactory(op, base.requestId)('not_allowed', messageFields('holder_runs', reserve.kiosk));
  return { op, ...base, reserve: id, soldUpTo };
}

/**
 * Imports a kiosk's offline ledger file by submitting the records that the log lacks, one at a time. After a failure, repeating the request
 * imports the rest.
 */
export async function handleImport(request: ImportRequest, base: CommandBase, submitter: Submitter, deps: HandlerDeps): Promise<Response> {
  const { op, file, timeoutMs } = request;
  const { requestId, clerk, approver } = base;
  const { engine } = deps;
  const refuse = refusalFactory(op, requestId);
  const contents = await readLedgerIfRegularFile(file).catch((error: unknown) => (error instanceof StorageError ? error : null));
  if (contents instanceof StorageError) return refuse('bad_request', { message: contents.message, said: contents.said });
  const ledger = new Ledger(() => engine.tickets, contents?.records ?? []);
  if (contents === null || !isOfSite(contents.records, ledger, deps)) return refuse('bad_request', messageFields('no_ledger', file));
  for (const sale of ledger.unreportedSales())
    if (await isInvented(sale, deps)) return refuse('not_allowed', messageFields('ledger_invented', file, sale.sale, sale.kiosk));
  const { reports, refusal } = await importRecords(
    ledger,
    () => ledger.unreportedSales(),
    () => submitter.buildBaseFields({ clerk }, approver),
    (command) => submitter.submit(command.op === 'import' ? command : { ...command, importedBy: deps.self.id }, timeoutMs),
    engine,
  );
  if (refusal !== null) return { ...refusal, op, requestId };
  const sales = reports.flatMap((report) => report.sales);
  if (contents.missing.length > 0)
    return refuse(
      'not_allowed',
      messageFields('ledger_in_part', file, sales.length, contents.missing.join(', '), ledger.missingSales().join(', ')),
    );
  return { ok: true, op, requestId, sales, notes: reports.flatMap(({ notes }) => notes), slot: engine.tickets.applied };
}

/** Reports whether a ledger's header names this site. If the header is damaged, it must have a sale from one of this site's reserves. */
export function isOfSite(
  records: readonly LedgerRecord[],
  ledger: Ledger,
  { engine, files }: Pick<HandlerDeps, 'engine' | 'files'>,
): boolean {
  const header = records.find((record) => record.t === 'begun');
  const isFromKnownReserve = ({ sale, kiosk }: ReserveSale) => engine.tickets.reserves.get(deriveReserveId(sale))?.kiosk === kiosk;
  return header === undefined ? ledger.unreportedSales().some(isFromKnownReserve) : header.uid === files.site.uid;
}

/**
 * Submits a ledger's unreported shifts, then the sales that `listSales` returns, then the prints and scans of sales that the log has.
 * @returns the log's reports on the sales, and the refusal that stopped the import, if any
 */
export async function importRecords(
  ledger: Ledger,
  listSales: () => readonly ReserveSale[],
  buildBaseFields: () => CommandBase,
  submit: (command: OfflineCommand | ImportCommand) => Promise<Response>,
  engine: HandlerDeps['engine'],
): Promise<{ readonly reports: readonly OfflineSalesReport[]; readonly refusal: Refusal | null }> {
  const steps = [
    () => ledger.unreportedCommands().filter(({ op }) => op === 'shift'),
    () => listSales().map((sale): ImportCommand => ({ op: 'import', ...buildBaseFields(), sale: ledger.toImportedSale(sale) })),
    () => ledger.unreportedCommands().filter((command) => command.op !== 'shift' && ledger.findUnreportedSale(command.sale) === null),
  ];
  const reports: OfflineSalesReport[] = [];
  for (const step of steps) {
    for (const command of step()) {
      const response = await submit(command);
      // Other commands, such as ticket scans, count as imported even if they are refused, provided that the log has recorded the refusal.
      if (!response.ok && (command.op === 'import' || engine.tickets.findKnownResult(command) === null))
        return { reports, refusal: response };
      if (response.ok && response.op === 'import') reports.push(response);
    }
  }
  return { reports, refusal: null };
}

/**
 * Reports whether a retired or stolen kiosk can't have made an offline sale, because the numbers were not lent to it, or its reserve is
 * settled. Importing such a sale would let whoever has that kiosk's disk sign valid tickets.
 */
async function isInvented({ sale, kiosk, items }: ReserveSale, { engine, history }: HandlerDeps): Promise<boolean> {
  const { tickets } = engine;
  const [id, slot] = [deriveReserveId(sale), parseSaleSlot(sale)];
  const mayBeLostInRecovery = tickets.memberships.some((entry) => entry.kind === 'recovery' && entry.slot <= slot);
  if (findSignerStanding(tickets, kiosk) === 'trusted' || mayBeLostInRecovery) return false;
  const reserve = tickets.reserves.get(id);
  if (reserve?.kiosk !== kiosk) return true;
  // A write-off may have freed numbers that were sold. Only the history still has those.
  const [entry] = await history.range(slot, slot);
  const loans = entry?.commands.flatMap(({ op, result }) => (op === 'lend' && result.ok ? [result] : [])) ?? [];
  const lent = loans.find((loan) => loan.reserve === id)?.lent ?? listReserveNumbers(reserve);
  const wasLent = (event: string, number: number) => lent.some((item) => item.event === event && item.tickets.includes(number));
  return !items.every(({ event, tickets: numbers }) => numbers.every((number) => wasLent(event, number)));
}

/** Returns the paths of the ledger files in the root folders of the connected drives. */
export async function findLedgers(folders = mediaFolders()): Promise<readonly string[]> {
  const files = (await listMountPoints(folders)).map((drive) => path.join(drive, LEDGER_FILE));
  const stats = await Promise.all(files.map((file) => withDriveTimeout(stat(file))));
  return files.filter((_, index) => stats[index]?.isFile());
}

/** A larger file is not imported. This is enough for tens of thousands of offline sales. */
const LEDGER_BYTES_MAX = 32_000_000;

/** Reads a ledger only from a regular file of limited size, because reading a pipe or a device might never end. */
export async function readLedgerIfRegularFile(file: string) {
  const stats = path.isAbsolute(file) ? await stat(file) : null;
  return stats?.isFile() && stats.size <= LEDGER_BYTES_MAX ? readLedger(file) : null;
}
