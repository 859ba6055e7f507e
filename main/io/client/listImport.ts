import type { Refusal, Response } from '../../../shared/api/responses';
import type { ListPreview } from '../../../shared/commands/gate/list.format';
import { LIST_NAME_LENGTH_MAX } from '../../../shared/constants';
import type { EventState } from '../../../shared/domain/events/events';
import { listEventIds } from '../../../shared/domain/gate/listEvents';
import { listNameSchema } from '../../../shared/domain/gate/lists';
import {
  DISAGREEMENTS_SHOWN,
  findDateColumn,
  type LeftOut,
  listFilters,
  type Selection,
  selectCodes,
} from '../../../shared/guestFiles/filters';
import type { Shop } from '../../../shared/guestFiles/known';
import { readSheets } from '../../../shared/guestFiles/tables';
import { NO_SITE } from '../../../shared/i18n/formatters';
import { appError } from '../../../shared/i18n/messages';
import { pluralize } from '../../../shared/i18n/pluralize';
import { LIST_SETTINGS_OPTIONS, listPreviewWords, parseListSettings } from '../../../shared/terminal/gate/list';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS } from '../../../shared/terminal/parsing';
import { findById } from '../../../shared/terminal/typedText';
import type { Line } from '../../../shared/terminal/words';
import { resolveUserPath } from '../site/folders';
import { readImportFile } from '../storage/importFile';
import { addEarlierAttempt, formatResponse } from './format';
import { type Execute, type ImportArguments, parseImportArguments, toImportRefusal } from './importArguments';
import { CHOICE_FLAGS, CHOICE_OPTIONS, chooseGuests, chooseValues, formatLeftOut, Question, toTyped } from './listChoices';

const FLAGS = [...CHOICE_FLAGS, 'dry-run', 'yes', 'keep-both'];
const OPTIONS = ['name', ...LIST_SETTINGS_OPTIONS, ...CHOICE_OPTIONS, ...FLAGS, ...REQUEST_OPTIONS];
const LEFT_OUT_TEXTS: Readonly<Record<keyof LeftOut, string>> = {
  cancelled: 'cancelled',
  unpaid: 'not paid',
  blank: 'without a code',
  otherDates: 'for other dates',
  other: 'with a value that does not admit',
  odd: 'with something else than a code',
  aboveHeader: 'above the header',
  repeated: 'with a code that admits already',
  overruled: 'with a code that another row refuses',
};
const SAMPLE_COUNT = 3;

interface ListImportReport {
  readonly op: 'list';
  readonly dryRun: boolean;
  /** This and `preview` are missing from a repeat that the list, as it is now, would refuse. */
  readonly file?: Omit<Selection, 'codes' | 'unformatted'> & {
    readonly shop: Shop | null;
    /** The name of the column of codes, in the first sheet that is read. */
    readonly column: string;
    /** The first few codes. */
    readonly sample: readonly string[];
    readonly sheetsLeftOut: readonly string[];
    /** How many `disagreements` there are. */
    readonly contradicted: number;
  };
  readonly preview?: ListPreview;
}

/** The result of `list import`. Unless it is a dry run, it also has the fields of the response to `list`. A `question` has lines for people. */
export type ListImportResponse =
  ({ readonly ok: true } & ListImportReport) | (Refusal & Partial<ListImportReport> & { readonly question?: readonly string[] });

/** Runs `list import` with the arguments in `text`. The client reads the file, and sends only its codes. */
export async function importList(text: Line, execute: Execute): Promise<ListImportResponse> {
  try {
    return await runImport(
      parseImportArguments(text, OPTIONS, FLAGS, ['name', 'column', 'sheets', 'as-codes', 'admit', 'ignore']),
      execute,
    );
  } catch (error) {
    return { ...toImportRefusal('list', error), ...(error instanceof Question && { question: error.lines }) };
  }
}

async function runImport({ file: path, options }: ImportArguments, execute: Execute): Promise<ListImportResponse> {
  const name = listNameSchema.safeParse(options.get('name')).data;
  if (path === '' || name === undefined)
    throw new ParseError(`say which file, and which list in at most ${LIST_NAME_LENGTH_MAX} characters: list import <file> --name NAME`);
  const requestOptions = parseRequestOptions(options);
  const toRefusal = (response: Response) => ({ ...(addEarlierAttempt(response, requestOptions.id) as Refusal), op: 'list' }) as const;
  const settings = parseListSettings(options);
  const bytes = await readImportFile('guests', resolveUserPath(path));
  const site = await execute({ op: 'status' });
  if (!site.ok || site.op !== 'status') return toRefusal(site);
  const sheets = await readSheets(bytes);
  const guests = chooseGuests(sheets, options);
  const events = findDateColumn(guests) === undefined ? [] : await fetchEvents(name, settings.events, execute);
  if ('ok' in events) return toRefusal(events);
  const filters = listFilters(guests, events, site);
  const { codes, unformatted, ...selection } = selectCodes(guests, filters, chooseValues(filters, options));
  const { shop, tables } = guests;
  const allCodes = { codes, ...(unformatted && { unformatted }) };
  const fields = { name, ...settings, ...allCodes, isPresale: shop !== null, ...(options.has('keep-both') && { keepsBoth: true }) };
  const preview = await execute({ op: 'list-preview', ...fields });
  const dryRun = options.has('dry-run');
  const send = () => execute({ op: 'list', action: { kind: 'import', ...fields, confirmed: options.has('yes') }, ...requestOptions });
  if (!preview.ok || preview.op !== 'list-preview') {
    // The preview does not know of an earlier attempt. If there was none, the import is refused for the same reason.
    const response = dryRun || requestOptions.id === undefined ? preview : await send();
    return response.ok ? { ...response, op: 'list', dryRun } : toRefusal(response);
  }
  const column = tables[0]!.names[tables[0]!.column!]!;
  const sheetsLeftOut = sheets.filter((sheet) => tables.every((table) => table.sheet !== sheet)).map((sheet) => sheet.name);
  const contradicted = selection.disagreements.length;
  const file = { shop, column, ...selection, contradicted, sample: codes.slice(0, SAMPLE_COUNT), sheetsLeftOut };
  const report = { op: 'list', dryRun, file, preview } as const;
  if (dryRun) return { ok: true, ...report };
  const response = await send();
  if (!response.ok || response.op !== 'list') return { ...toRefusal(response), ...report };
  // A repeat reports what its first attempt has changed.
  return { ...response, ...report, preview: { ...preview, added: response.added, removed: response.removed } };
}

/** Returns the given events, or else those that the list has. */
async function fetchEvents(name: string, given: readonly string[] | undefined, execute: Execute): Promise<EventState[] | Refusal> {
  const [shown, all] = await Promise.all([execute({ op: 'show', last: 1 }), execute({ op: 'lists' })]);
  if (!shown.ok || shown.op !== 'show') return shown as Refusal;
  if (!all.ok || all.op !== 'lists') return all as Refusal;
  const list = all.lists.find((other) => other.name.toLowerCase() === name.toLowerCase());
  const ids = given ?? (list && listEventIds(list));
  if (ids === undefined) throw appError('list_needs_events', name);
  return ids.map((id) => {
    const event = findById(shown.state.events, id);
    if (event === undefined) throw new ParseError(`there is no event ${id}; show --all has their ids`);
    return event;
  });
}

/** Formats the result of an import as text: what was read, what it changes, and the outcome. */
export function formatListImport(response: ListImportResponse): string {
  const { file, preview, dryRun } = response;
  const outcome = response.ok ? (dryRun ? 'dry run, nothing was changed' : 'imported') : formatResponse(response, NO_SITE);
  if (!response.ok && response.said?.code === 'list_newer_export')
    return `${outcome}\n--name ${toTyped(String(response.said.values[0]))} imports it again; --keep-both is for a list of other guests`;
  if (file === undefined || preview === undefined) return [outcome, ...((response.ok ? undefined : response.question) ?? [])].join('\n');
  const leftOut = Object.entries(LEFT_OUT_TEXTS).flatMap(([reason, text]) => {
    const count = file.leftOut[reason as keyof LeftOut];
    return count === 0 ? [] : `${count} ${text}`;
  });
  const admitsAgain = Boolean(preview.replaces?.used);
  const isUnconfirmed = !response.ok && ['list_large_removal', 'list_admits_again'].includes(response.said?.code ?? '');
  const needsYes = response.ok ? dryRun && (preview.isLargeRemoval || admitsAgain) : isUnconfirmed;
  return [
    `read the column ${file.column}${file.shop === null ? '' : ` of an export of ${file.shop}`}`,
    `its first codes: ${file.sample.join(' ')}`,
    ...formatLeftOut(file),
    ...(file.contradicted === 0
      ? []
      : [
          `warning: ${pluralize(file.contradicted, 'code does not admit, because its', 'codes do not admit, because their')} rows disagree`,
        ]),
    ...file.disagreements
      .slice(0, DISAGREEMENTS_SHOWN)
      .map(
        ({ code, admittingRow, refusingRow, column, value }) =>
          `  ${code}: row ${admittingRow} would admit, but row ${refusingRow} has ${toTyped(column)}=${toTyped(value)}`,
      ),
    ...(leftOut.length === 0 ? [] : [`left out: ${leftOut.join(', ')}`]),
    listPreviewWords.formatResponse(preview),
    `it admits to ${preview.events.join(', ')}, and ${preview.takesPlaces ? 'takes places' : 'is only counted'}`,
    outcome,
    ...(needsYes ? [`--yes confirms the ${admitsAgain ? 'replacement' : 'removal'}`] : []),
  ].join('\n');
}
