import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Response } from '../../../shared/api/responses';
import type { ImportRequest } from '../../../shared/commands/import';
import type { Report } from '../../../shared/commands/settle';
import type { WriteOffRequest } from '../../../shared/commands/writeOff';
import type { ReserveSale } from '../../../shared/domain/reserves';
import { messageFields } from '../../../shared/i18n/messages';
import { readLedger } from '../../storage';
import { Ledger, reserveOfSale } from '../../tickets';
import { type HandlerDeps, refusing, type Submitter } from './submitter';

/** Frees nothing while the kiosk that holds the reserve is known to run. */
export async function writeOff(
  request: WriteOffRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const { op, reserve: id, soldUpTo, timeoutMs } = request;
  const base = submitter.base(request, approver);
  const reserve = deps.engine.tickets.reserves.get(id);
  if (soldUpTo !== 'stolen' && reserve !== undefined && deps.engine.escrow.reaches(reserve))
    return refusing(op, base.requestId)('not_allowed', messageFields('holder_runs', reserve.kiosk));
  return submitter.submit({ op, ...base, reserve: id, soldUpTo }, timeoutMs);
}

/** Enters what a ledger has and the log does not, one record at a time. After a failure, the same request enters the rest. */
export async function importLedger(
  request: ImportRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const { op, file, clerk, timeoutMs, id: requestId = submitter.newId() } = request;
  const { engine, files } = deps;
  const refuse = refusing(op, requestId);
  const read = await readIfFile(file).catch(() => null);
  const ledger = new Ledger(() => engine.tickets, read?.records ?? []);
  const begun = read?.records.find((record) => record.t === 'begun');
  // If the record with the site's id is damaged, the reserve of a sale has to show that the ledger is from this site.
  const isLent = ({ sale, kiosk }: ReserveSale) => engine.tickets.reserves.get(reserveOfSale(sale))?.kiosk === kiosk;
  if (read === null || !(begun === undefined ? ledger.unreported().some(isLent) : begun.uid === files.site.uid))
    return refuse('bad_request', messageFields('no_ledger', file));

  const commands = (ops: readonly string[]) => ledger.unreportedCommands().filter((command) => ops.includes(command.op));
  const steps = [
    () => commands(['shift']),
    () => ledger.unreported().map((sale) => ({ op, ...submitter.base({ clerk }, approver), sale: ledger.standalone(sale) })),
    () => commands(['print', 'confirm', 'admit']),
  ];
  const reports: Report[] = [];
  for (const step of steps) {
    for (const command of step()) {
      const response = await submitter.submit(command, timeoutMs);
      // The log may refuse a scan, for example. That is recorded too.
      if (!response.ok && (command.op === op || engine.tickets.knownResult(command) === null)) return { ...response, op, requestId };
      if (response.ok && response.op === op) reports.push(response);
    }
  }
  const sales = reports.flatMap((report) => report.sales);
  if (read.missing.length > 0)
    return refuse(
      'not_allowed',
      messageFields('ledger_in_part', file, sales.length, read.missing.join(', '), ledger.missingSales().join(', ')),
    );
  return { ok: true, op, requestId, sales, notes: reports.flatMap(({ notes }) => notes), slot: engine.tickets.applied };
}

/** A pipe or a device could be read for ever. */
async function readIfFile(file: string) {
  return path.isAbsolute(file) && (await stat(file)).isFile() ? readLedger(file) : null;
}
