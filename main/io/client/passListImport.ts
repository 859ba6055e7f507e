import type { Refusal } from '../../../shared/api/responses';
import type { PassListPreview, PassListResponse } from '../../../shared/commands/sales/passList';
import { toLooseNameKey } from '../../../shared/domain/names';
import type { Reduction } from '../../../shared/domain/sales/passList';
import { isSameName } from '../../../shared/domain/sales/passNames';
import {
  chooseColumns,
  mayLackGuest,
  ONE_EACH,
  PASS_COLUMNS,
  type PassColumn,
  type PassTable,
  proposePassHeader,
  proposePassSheet,
  toPassTable,
} from '../../../shared/guestFiles/passColumns';
import { listPassFilters, readPassRows, rethrowForPasses, selectPasses } from '../../../shared/guestFiles/passes';
import { listVisibleSheets, type Sheet } from '../../../shared/guestFiles/sheet';
import { readSheets } from '../../../shared/guestFiles/tables';
import { NO_SITE } from '../../../shared/i18n/formatters';
import { appError } from '../../../shared/i18n/messages';
import { parseCategoryId, parseEventId } from '../../../shared/terminal/events/arguments';
import { ParseError, parseOptional, parseRequestOptions } from '../../../shared/terminal/parsing';
import { passListPreviewWords, passListWords } from '../../../shared/terminal/sales/passList';
import { quote } from '../../../shared/terminal/typedText';
import type { Line } from '../../../shared/terminal/words';
import { resolveUserPath } from '../site/folders';
import { readImportFile } from '../storage/importFile';
import { formatResponse } from './format';
import { type Execute, type ImportArguments, parseImportArguments, toImportRefusal } from './importArguments';
import { chooseHeader, chooseValues, findColumn, formatLeftOut, type LeftOutReport, Question, requireTyped } from './listChoices';

const TEXT_OPTIONS = ['refund', 'sheet', ...PASS_COLUMNS, 'admit', 'ignore'];
const OPTIONS = ['event', 'price', 'dry-run', 'header', 'plus-guest', ...TEXT_OPTIONS, 'clerk'];
/** The options that answer a refusal. */
const ADVICE: Readonly<Record<string, string>> = {
  passes_choose_sheet: 'add: --sheet NAME',
  passes_choose_columns: 'add: --guest COLUMN --count COLUMN, and --host COLUMN if there is one; --count none gives each guest one ticket',
  passes_choose_price: 'add: --price CATEGORY',
};

const PLUS_GUEST_TEXTS = {
  yes: 'each count is taken plus the guest; if it includes the guest, add: --plus-guest no',
  no: 'each count is taken to include the guest; for the count plus the guest, add: --plus-guest yes',
};

interface PassListReport extends LeftOutReport {
  readonly op: 'pass-list';
  readonly dryRun: boolean;
  /** The names of the columns that were read. Without `count`, each guest gets one ticket. */
  readonly columns: Readonly<Partial<Record<PassColumn, string>>>;
  /** Whether each guest gets a ticket beside those of the count. Missing if the header leaves no doubt that they don't. */
  readonly plusGuest?: boolean;
  readonly preview: PassListPreview;
  /** How many guests have surplus tickets that `--refund` does not name. */
  readonly notRefunded: number;
}

/** The result of `pass-list import`. Unless it is a dry run, it also has the fields of the response to `pass-list`. A `question` has lines for people. */
export type PassListImportResponse =
  | ({ readonly ok: true } & PassListReport & Partial<PassListResponse>)
  | (Refusal & Partial<PassListReport> & { readonly question?: readonly string[] });

/** Runs `pass-list import` with the arguments in `text`. The client reads the file, and sends its guests. */
export async function importPasses(text: Line, execute: Execute): Promise<PassListImportResponse> {
  try {
    return await runImport(parseImportArguments(text, OPTIONS, ['dry-run'], TEXT_OPTIONS), execute);
  } catch (error) {
    return { ...toImportRefusal('pass-list', error), ...(error instanceof Question && { question: error.lines }) };
  }
}

async function runImport({ file, options }: ImportArguments, execute: Execute): Promise<PassListImportResponse> {
  if (file === '') throw new ParseError('say which file: pass-list import <file>');
  const { clerk } = parseRequestOptions(options);
  const target = {
    event: parseOptional(options.get('event'), parseEventId),
    category: parseOptional(options.get('price'), parseCategoryId),
  };
  const sheets = await readSheets(await readImportFile('passes', resolveUserPath(file))).catch(rethrowForPasses);
  const rows = readPassRows(chooseTable(sheets, options));
  let filters = listPassFilters(rows);
  if (filters.some(({ kind }) => kind === 'date')) {
    // Only the kiosk knows which event is meant, and its name.
    const game = await execute({ op: 'pass-list-preview', ...target, passes: [{ guest: 'nobody', n: 0 }] });
    if (!game.ok || game.op !== 'pass-list-preview') return { ...(game as Refusal), op: 'pass-list' };
    filters = listPassFilters(rows, [game.event, game.eventName]);
  }
  const { passes, ...leftOut } = selectPasses(rows, filters, chooseValues(filters, options));
  const preview = await execute({ op: 'pass-list-preview', ...target, passes });
  if (!preview.ok || preview.op !== 'pass-list-preview') return { ...(preview as Refusal), op: 'pass-list' };

  const refundable = preview.reductions.filter(({ surplus }) => surplus.length > 0);
  const ticked = chooseRefunds(refundable, options.get('refund'), passes);
  const columns = Object.fromEntries(PASS_COLUMNS.map((column) => [column, rows.table.names[rows.columns[column] ?? -1]]));
  const plus = (rows.plusGuest || mayLackGuest(rows)) && { plusGuest: rows.plusGuest };
  const sheetsLeftOut = sheets.filter((sheet) => sheet !== rows.table.sheet).map(({ name }) => name);
  const dryRun = options.has('dry-run');
  const notRefunded = refundable.length - ticked.length;
  const report = { op: 'pass-list', dryRun, columns, ...plus, sheetsLeftOut, ...leftOut, preview, notRefunded } as const;
  if (dryRun) return { ok: true, ...report };
  const { event, category } = preview;
  const response = await execute({ op: 'pass-list', event, category, passes, refunds: ticked.flatMap(({ surplus }) => surplus), clerk });
  if (response.ok || response.reason !== 'unreachable') return { ...(response as PassListResponse | Refusal), ...report };
  const message = `${response.message}: a part of the list may be imported; import it again, at any kiosk, which adds only what is missing`;
  return { ...response, reason: 'timeout', message, ...report };
}

function chooseTable(sheets: readonly Sheet[], options: ImportArguments['options']): PassTable {
  const names = sheets.map(({ name }) => name);
  const sheet = parseOptional(options.get('sheet'), (typed) => sheets[requireTyped(typed, names, '--sheet')]) ?? proposePassSheet(sheets);
  if (sheet === null) {
    const visible = listVisibleSheets(sheets).map(({ name }) => name);
    throw appError('passes_choose_sheet', visible.join(', '));
  }
  const { table: divided, question } = chooseHeader(sheet, proposePassHeader(sheet), options.get('header'), options.get('guest'));
  const proposal = toPassTable(divided);
  const { table } = proposal;
  const typedColumns = PASS_COLUMNS.flatMap((column) => {
    const typed = options.get(column);
    if (typed === undefined) return [];
    const isOneEach = column === 'count' && typed === 'none';
    return [[column, isOneEach ? ONE_EACH : (findColumn(table, typed) ?? requireTyped(typed, table.names, `--${column}`))]];
  });
  const chosen = chooseColumns(proposal, Object.fromEntries(typedColumns));
  if (question !== undefined && (chosen.columns.guest !== null || options.has('header'))) throw question;
  const plusGuest = options.get('plus-guest');
  if (plusGuest !== undefined && plusGuest !== 'yes' && plusGuest !== 'no') throw new ParseError('--plus-guest is yes or no');
  return plusGuest === undefined || chosen.columns.count === ONE_EACH ? chosen : { ...chosen, plusGuest: plusGuest === 'yes' };
}

/** Returns the guests that `--refund` names. A name that is nowhere is refused, because a typing error would keep a ticket valid. */
function chooseRefunds(reductions: readonly Reduction[], typed: string | undefined, listed: readonly { readonly guest: string }[]) {
  if (typed === undefined || typed === 'all') return typed === undefined ? [] : reductions;
  const names = typed.split(';');
  const unknown = names.find((name) => ![...reductions, ...listed].some(({ guest }) => isSameName(guest, name)));
  if (unknown !== undefined) throw new ParseError(`--refund: ${quote(unknown.trim())} has no tickets to refund; --dry-run shows who has`);
  // "Lee Martin" does not stand for "Martin Lee" too.
  const meant = names.flatMap((name) => {
    const isExact = ({ guest }: { readonly guest: string }) => toLooseNameKey(guest) === toLooseNameKey(name);
    return reductions.filter([...reductions, ...listed].some(isExact) ? isExact : ({ guest }) => isSameName(guest, name));
  });
  return reductions.filter((reduction) => meant.includes(reduction));
}

/** Formats the result of an import as text: what was read, what it changes, and the outcome. */
export function formatPassListImport(response: PassListImportResponse): string {
  const { columns, plusGuest, preview, sheetsLeftOut = [], omissions = [], refused = [], notRefunded = 0 } = response;
  const outcome = !response.ok
    ? [formatResponse(response, NO_SITE), response.question ?? ADVICE[response.said?.code ?? ''] ?? []].flat()
    : [response.dryRun ? 'dry run, nothing was changed' : passListWords.formatResponse(response as PassListResponse)];
  if (columns === undefined || preview === undefined) return outcome.join('\n');
  const counts = columns.count === undefined ? 'with one ticket each' : `the counts from ${columns.count}`;
  return [
    `read the guests from ${columns.guest}, ${counts}, and ${columns.host ? `the hosts from ${columns.host}` : 'no hosts'}`,
    ...(plusGuest === undefined ? [] : [PLUS_GUEST_TEXTS[plusGuest ? 'yes' : 'no']]),
    ...formatLeftOut({ sheetsLeftOut, omissions, refused }),
    passListPreviewWords.formatResponse(preview),
    'these names stay in the log for good',
    ...outcome,
    ...(notRefunded > 0 ? ['fewer and missing tickets stay valid, unless you add: --refund all, or --refund "GUEST;GUEST"'] : []),
  ].join('\n');
}
