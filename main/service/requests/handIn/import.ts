import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { FoundBackup } from '../../../../shared/api/backups';
import { type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import { type ImportRequest, RESPONSE_SALES_MAX } from '../../../../shared/commands/handIn/import.format';
import { findUnknownChange } from '../../../../shared/commands/site/invite';
import { messageFields, toEnglish, toMessageFields } from '../../../../shared/i18n/messages';
import { formatImportLine, formatQuestion } from '../../../../shared/terminal/handIn/import';
import { formatUncertain } from '../../../../shared/terminal/handIn/summary';
import { LEDGER_FILE } from '../../../io/storage/ledgerFile';
import { runTask } from '../../../lib/tasks';
import {
  type Answer,
  enterHandIn,
  type HandIn,
  type HandInReport,
  type HandInStop,
  hasDataOfSite,
  summarizeHandIn,
} from '../../../maintenance/handIn';
import { BACKUP_EXTENSION } from '../../../maintenance/operator/backupFile';
import { formatDriveName, listMountPoints, mediaFolders, withDriveTimeout } from '../../../maintenance/operator/drives';
import { readCodeFile } from '../../../maintenance/operator/encryptedFile';
import { findBackupsIn } from '../../../maintenance/operator/findBackups';
import { openHandIn } from '../../../maintenance/operator/openHandIn';
import type { Author, HandlerDeps } from '../handler';
import { sendStolen } from '../site/roster';

const BACKUPS_PER_KIND = 5;

/**
 * Enters a hand-in in the name of the manager who has accepted it; see `enterHandIn`.
 * @param timeoutMs the time limit of each command
 */
export function acceptHandIn(
  handIn: HandIn,
  answer: Answer,
  author: Author,
  deps: HandlerDeps,
  timeoutMs?: number,
): Promise<HandInReport | HandInStop> {
  const buildBaseFields = () => deps.submitter.buildBaseFields(author, author.approver);
  return runTask('enter', () =>
    enterHandIn(handIn, answer, deps, buildBaseFields, async (command) =>
      command.op === 'stolen' ? (await sendStolen(command, deps, { timeoutMs })).response : deps.submitter.submit(command, timeoutMs),
    ),
  );
}

/** Enters the hand-in that a data folder, a backup or a ledger holds. After a failure, repeating the request enters the rest. */
export async function handleImport(request: ImportRequest, base: CommandBase, deps: HandlerDeps): Promise<Response> {
  const { op, file, codeFile, timeoutMs } = request;
  const { requestId } = base;
  const refuse = refusalFactory(op, requestId);
  const code = codeFile === undefined ? ({ ok: true, value: request.code ?? null } as const) : await readCodeFile(codeFile, false);
  if (!code.ok) return refuse('bad_request', toMessageFields(code.said));
  const handIn = await runTask('handIn', () => openHandIn(file, code.value, deps.files.keys.backupCode));
  if ('code' in handIn) return refuse('bad_request', toMessageFields(handIn));
  if (!hasDataOfSite(handIn, deps)) return refuse('bad_request', messageFields('nothing_to_import', file));
  const { answer } = request;
  const choice = { without: request.without, with: request.with };
  const [named] = [...(choice.without ?? []), ...(choice.with ?? [])];
  const unknown = named !== undefined && answer === 'accept' ? findUnknownChange(await summarizeHandIn(handIn, deps), choice) : named;
  if (unknown !== undefined) return refuse('bad_request', messageFields('unknown_change', unknown));
  const report = await acceptHandIn(
    handIn,
    answer === undefined ? 'unanswered' : answer === 'accept' ? choice : 'declined',
    base,
    deps,
    timeoutMs,
  );
  if (!report.ok) return explainStop(report, { ...request, id: requestId });
  const { warnings, lost: _, ...outcome } = report;
  if (warnings[0] === undefined) {
    if (outcome.asking === undefined && !outcome.awaitsUpdate) await deps.incidents.onImported(file);
    return { ...outcome, ...shorten(outcome), op, requestId, slot: deps.engine.shop.applied };
  }
  const refusal = refuse('not_allowed', toMessageFields(warnings[0]));
  const { sales, differences, uncertain, shiftNotes, reserveNotes, asking } = outcome;
  const lines = [
    `${refusal.message}. New sales: ${sales.length}; see ${differences}`,
    ...[...(reserveNotes ?? []), ...(shiftNotes ?? [])].map(toEnglish),
    ...(uncertain ? [formatUncertain(uncertain, deps.engine.shop.venueSettings!)] : []),
    ...formatQuestion(asking),
  ];
  return {
    ...refusal,
    message: lines.join('\n'),
    ...(uncertain && { uncertain }),
    ...(shiftNotes && { shiftNotes }),
    ...(reserveNotes && { reserveNotes }),
    ...(asking && { asking }),
  };
}

/** The refusal is that of one step, whose id and advice mean nothing to the user: the data are on this machine, and a part may be in. */
function explainStop({ imported, ...refusal }: HandInStop, request: ImportRequest & { readonly id: string }): Refusal {
  const refuse = refusalFactory(request.op, request.id);
  if (refusal.reason !== 'timeout' && refusal.reason !== 'no_majority')
    return { ...refusal, op: request.op, requestId: request.id, imported };
  const { message, said } = messageFields('import_stopped', imported.entered, imported.sales);
  return { ...refuse(refusal.reason, { message: `${message}: ${formatImportLine(request)}`, said }), imported };
}

/** The notes about tickets that were sold twice stay, because the response counts them. */
function shorten({ sales, notes }: Pick<HandInReport, 'sales' | 'notes'>) {
  const unlisted = sales.length - RESPONSE_SALES_MAX;
  if (unlisted <= 0) return {};
  return {
    unlisted,
    sales: sales.slice(0, RESPONSE_SALES_MAX),
    notes: notes.filter(({ kind }, index) => index < RESPONSE_SALES_MAX || kind === 'sold_twice'),
  };
}

/**
 * Lists what can be imported from the connected drives: a ledger at the top, the data folders, and each drive's newest few backups, with and
 * without a date, because a wrong clock may have put the newest behind another. Importing several is harmless.
 */
export async function findImports(folders = mediaFolders()): Promise<readonly FoundBackup[]> {
  const search = async (mountPoint: string) => {
    const file = path.join(mountPoint, LEDGER_FILE);
    const [stats, found] = await Promise.all([withDriveTimeout(stat(file)), findBackupsIn(mountPoint)]);
    const isBackup = ({ name }: FoundBackup) => name.endsWith(BACKUP_EXTENSION);
    const drive = formatDriveName(mountPoint);
    const ledgers = stats?.isFile() ? [{ path: file, name: LEDGER_FILE, drive, at: null, isEncrypted: false }] : [];
    const backups = found.filter(isBackup);
    const dated = backups.filter(({ at }) => at !== null).slice(0, BACKUPS_PER_KIND);
    const undated = backups.filter(({ at }) => at === null).slice(0, BACKUPS_PER_KIND);
    return [...found.filter((other) => !isBackup(other)), ...dated, ...undated, ...ledgers];
  };
  return (await Promise.all((await listMountPoints(folders)).map(search))).flat();
}
