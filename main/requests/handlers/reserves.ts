import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Answer } from '../../../shared/api/responses';
import type { ImportRequest } from '../../../shared/commands/import';
import type { Report } from '../../../shared/commands/settle';
import type { WriteOffRequest } from '../../../shared/commands/writeOff';
import { say } from '../../../shared/i18n/messages';
import { readLedger } from '../../storage';
import { Ledger } from '../../tickets';
import type { KioskParts } from './deps';
import { refusing } from './responses';
import type { Submitter } from './submitter';

/** Frees nothing while the kiosk that holds the reserve is known to run. */
export async function writeOff(
  request: WriteOffRequest,
  approver: string | undefined,
  submitter: Submitter,
  parts: KioskParts,
): Promise<Answer> {
  const { op, reserve: id, soldUpTo, timeoutMs } = request;
  const base = submitter.base(request, approver);
  const reserve = parts.tickets().reserves.get(id);
  if (soldUpTo !== 'stolen' && reserve !== undefined && parts.escrow.reaches(reserve))
    return refusing(op, base.requestId)('not_allowed', say('holder_runs', reserve.kiosk));
  return submitter.submit({ op, ...base, reserve: id, soldUpTo }, timeoutMs);
}

/** Enters the unreported sales of a ledger one by one. After a failure, the same request enters the rest. */
export async function importLedger(
  request: ImportRequest,
  approver: string | undefined,
  submitter: Submitter,
  parts: KioskParts,
): Promise<Answer> {
  const { op, file, clerk, timeoutMs, id: requestId = submitter.newId() } = request;
  const refuse = refusing(op, requestId);
  const read = await readIfFile(file).catch(() => null);
  const first = read?.records[0];
  if (read === null || first?.t !== 'begun' || first.uid !== parts.uid) return refuse('bad_request', say('no_ledger', file));
  const reports: Report[] = [];
  for (const sale of new Ledger(parts.tickets, read.records).unreported()) {
    const answer = await submitter.submit({ op, ...submitter.base({ clerk }, approver), sale }, timeoutMs);
    if (!answer.ok) return { ...answer, requestId };
    if (answer.op === op) reports.push(answer);
  }
  const sales = reports.flatMap((report) => report.sales);
  if (read.tail === 'damaged') return refuse('not_allowed', say('ledger_in_part', file, sales.length));
  return { ok: true, op, requestId, sales, notes: reports.flatMap(({ notes }) => notes), slot: parts.tickets().applied };
}

/** A pipe or a device could be read for ever. */
async function readIfFile(file: string) {
  return path.isAbsolute(file) && (await stat(file)).isFile() ? readLedger(file) : null;
}
