import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Response } from '../../../shared/api/responses';
import type { ImportRequest } from '../../../shared/commands/import';
import type { Report } from '../../../shared/commands/settle';
import type { WriteOffRequest } from '../../../shared/commands/writeOff';
import { messageFields } from '../../../shared/i18n/messages';
import { readLedger } from '../../storage';
import { Ledger } from '../../tickets';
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

/** Enters the unreported sales of a ledger one by one. After a failure, the same request enters the rest. */
export async function importLedger(
  request: ImportRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const { op, file, clerk, timeoutMs, id: requestId = submitter.newId() } = request;
  const refuse = refusing(op, requestId);
  const read = await readIfFile(file).catch(() => null);
  const first = read?.records[0];
  if (read === null || first?.t !== 'begun' || first.uid !== deps.files.site.uid)
    return refuse('bad_request', messageFields('no_ledger', file));
  const reports: Report[] = [];
  for (const sale of new Ledger(() => deps.engine.tickets, read.records).unreported()) {
    const response = await submitter.submit({ op, ...submitter.base({ clerk }, approver), sale }, timeoutMs);
    if (!response.ok) return { ...response, requestId };
    if (response.op === op) reports.push(response);
  }
  const sales = reports.flatMap((report) => report.sales);
  if (read.tail === 'damaged') return refuse('not_allowed', messageFields('ledger_in_part', file, sales.length));
  return { ok: true, op, requestId, sales, notes: reports.flatMap(({ notes }) => notes), slot: deps.engine.tickets.applied };
}

/** A pipe or a device could be read for ever. */
async function readIfFile(file: string) {
  return path.isAbsolute(file) && (await stat(file)).isFile() ? readLedger(file) : null;
}
