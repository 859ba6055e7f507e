import type { Refusal } from '../../shared/api/responses';
import { LIST_SETTINGS_OPTIONS, type ListPreview, listPreview, parseListSettings } from '../../shared/commands/list';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS } from '../../shared/commands/parsing';
import type { Line } from '../../shared/commands/words';
import { LIST_NAME_LENGTH_MAX } from '../../shared/constants';
import { listEventIds } from '../../shared/domain/listEvents';
import { listNameSchema } from '../../shared/domain/lists';
import { type GuestFile, type Selection, type Shop, selectCodes } from '../../shared/guestFiles/guestFile';
import { readGuestFile } from '../../shared/guestFiles/read';
import { NO_SITE, type TimeFormat } from '../../shared/i18n/formatters';
import { appError } from '../../shared/i18n/messages';
import { resolveUserPath } from '../site/folders';
import { readImportFile } from '../storage/importFile';
import { formatResponse } from './format';
import { type Execute, type ImportArguments, parseImportArguments, toImportRefusal } from './importArguments';

const FLAGS = ['dry-run', 'yes'];
const OPTIONS = ['name', ...LIST_SETTINGS_OPTIONS, 'column', ...FLAGS, ...REQUEST_OPTIONS];
const LEFT_OUT_TEXTS = { cancelled: 'cancelled', unpaid: 'not paid', blank: 'without a code', otherDates: 'for other dates' } as const;

interface ListImportReport {
  readonly op: 'list';
  readonly dryRun: boolean;
  /** `column` is the name of the column of codes. */
  readonly file: { readonly shop: Shop | null; readonly column: string; readonly leftOut: Selection['leftOut'] };
  readonly preview: ListPreview;
}

/** The result of `list import`. Unless it is a dry run, it also has the fields of the response to `list`. */
export type ListImportResponse = ({ readonly ok: true } & ListImportReport) | (Refusal & Partial<ListImportReport>);

/** Runs `list import` with the arguments in `text`. The client reads the file, and sends only its codes. */
export async function importList(text: Line, execute: Execute): Promise<ListImportResponse> {
  try {
    return await runImport(parseImportArguments(text, OPTIONS, FLAGS, ['name', 'column']), execute);
  } catch (error) {
    return toImportRefusal('list', error);
  }
}

async function runImport({ file: path, options }: ImportArguments, execute: Execute): Promise<ListImportResponse> {
  const name = listNameSchema.safeParse(options.get('name')).data;
  if (path === '' || name === undefined)
    throw new ParseError(`say which file, and which list in at most ${LIST_NAME_LENGTH_MAX} characters: list import <file> --name NAME`);
  const requestOptions = parseRequestOptions(options);
  const settings = parseListSettings(options);
  const bytes = await readImportFile('guests', resolveUserPath(path));
  const site = await execute({ op: 'status' });
  if (!site.ok || site.op !== 'status') return { ...(site as Refusal), op: 'list' };
  const file = await readGuestFile(bytes, site.region, options.get('column'));
  const selection = file.choice.date === null ? selectCodes(file, [], site) : await selectDate(file, name, settings.events, site, execute);
  if ('ok' in selection) return { ...selection, op: 'list' };
  const { codes, leftOut } = selection;
  const fields = { name, ...settings, codes, isPresale: file.shop !== null };
  const preview = await execute({ op: 'list-preview', ...fields });
  if (!preview.ok || preview.op !== 'list-preview') return { ...(preview as Refusal), op: 'list' };
  const column = file.columns[file.choice.code!]!.name;
  const report = { op: 'list', dryRun: options.has('dry-run'), file: { shop: file.shop, column, leftOut }, preview } as const;
  if (report.dryRun) return { ok: true, ...report };
  const response = await execute({ op: 'list', action: { kind: 'import', ...fields, confirmed: options.has('yes') }, ...requestOptions });
  return { ...response, ...report };
}

/** Returns the codes of a series that are for the given events, or else for those that the list has. */
async function selectDate(
  file: GuestFile,
  name: string,
  given: readonly string[] | undefined,
  site: TimeFormat,
  execute: Execute,
): Promise<Selection | Refusal> {
  const [shown, all] = await Promise.all([execute({ op: 'show', last: 1 }), execute({ op: 'lists' })]);
  if (!shown.ok || shown.op !== 'show') return shown as Refusal;
  if (!all.ok || all.op !== 'lists') return all as Refusal;
  const list = all.lists.find((other) => other.name.toLowerCase() === name.toLowerCase());
  const ids = given ?? (list && listEventIds(list));
  if (ids === undefined) throw appError('list_needs_events', name);
  const events = ids.map((id) => {
    const event = shown.state.events.find((other) => other.id === id);
    if (event === undefined) throw new ParseError(`there is no event ${id}; show --all has their ids`);
    return event;
  });
  return selectCodes(file, events, site);
}

/** Formats the result of an import as text: what was read, what it changes, and the outcome. */
export function formatListImport(response: ListImportResponse): string {
  const { file, preview, dryRun } = response;
  const outcome = response.ok ? (dryRun ? 'dry run, nothing was changed' : 'imported') : formatResponse(response, NO_SITE);
  if (file === undefined || preview === undefined) return outcome;
  const leftOut = Object.entries(LEFT_OUT_TEXTS).flatMap(([reason, text]) => {
    const count = file.leftOut[reason as keyof typeof LEFT_OUT_TEXTS];
    return count === 0 ? [] : `${count} ${text}`;
  });
  const needsYes = response.ok ? dryRun && preview.isLargeRemoval : response.said?.code === 'list_large_removal';
  return [
    `read the column ${file.column}${file.shop === null ? '' : ` of an export of ${file.shop}`}`,
    ...(leftOut.length === 0 ? [] : [`left out: ${leftOut.join(', ')}`]),
    listPreview.formatResponse(preview),
    `it admits to ${preview.events.join(', ')}, and ${preview.takesPlaces ? 'takes places' : 'is only counted'}`,
    outcome,
    ...(needsYes ? ['--yes confirms the removal'] : []),
  ].join('\n');
}
