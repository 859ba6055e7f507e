// The options of `list import` and `pass-list import` that stand for the window's choices. Where the window would ask, they must be given.

import { garble, isGarbled } from '../../../shared/domain/garbled';
import {
  ANY_TEXT,
  type Answers,
  type Filter,
  getAdmitting,
  getAllValues,
  isOpen,
  type RefusedValue,
} from '../../../shared/guestFiles/filters';
import { hintsAtStatus, lacksBarcodes } from '../../../shared/guestFiles/known';
import {
  formatPlace,
  type Guest,
  type Guests,
  type HeaderProposal,
  listEnds,
  listTopRows,
  proposeHeader,
  proposeSheet,
  readGuests,
  type Table,
  toLetters,
  toOneLine,
  toTable,
} from '../../../shared/guestFiles/layout';
import type { Omission } from '../../../shared/guestFiles/omissions';
import { listVisibleSheets, type Sheet } from '../../../shared/guestFiles/sheet';
import { AppError, type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { pluralize } from '../../../shared/i18n/pluralize';
import { type Options, ParseError } from '../../../shared/terminal/parsing';
import { quote } from '../../../shared/terminal/typedText';

export const CHOICE_OPTIONS = ['sheets', 'header', 'column', 'as-codes', 'admit', 'ignore'];
const SKIP_FLAG = 'skip-no-code';
const ONCE_FLAG = 'each-once';
export const CHOICE_FLAGS = [SKIP_FLAG, ONCE_FLAG];
/** How many rows, or cells of a column, a question shows. */
const SHOWN_MAX = 3;
/** How many words a question shows that may be codes. */
const SHOWN_WORDS_MAX = 40;

const OMISSION_TEXTS: Readonly<Record<Omission['kind'], (count: number) => string>> = {
  hiddenRows: (count) => pluralize(count, 'hidden or filtered row'),
  struckRows: (count) => pluralize(count, 'row that is struck through', 'rows that are struck through'),
  hiddenColumns: (count) => pluralize(count, 'hidden column'),
};

/** A refusal that an option answers. `lines` show what there is to choose from, and the option. */
export class Question extends AppError {
  constructor(
    said: LocalizedMessage,
    readonly lines: readonly string[],
  ) {
    super(said);
  }
}

/** Returns a name or a value as it is typed in an option. What a shell or the option would take for its own is written as in a URL. */
export function toTyped(text: string): string {
  if (text === '' || text === ANY_TEXT) return text === '' ? '(empty)' : '(other)';
  const encode = (character: string) => `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`;
  return text.replace(/[,;=%"'`$!\\\p{Cc}]|-(?=-)|\s(?=\s)|^\((?=empty\)|other\))/gu, encode);
}

/** Returns the position of the text that was typed, or -1. Case counts only if two texts differ in nothing else. A lost letter fits any. */
function findTyped(typed: string, texts: readonly string[]): number {
  const exact = texts.map(toTyped).indexOf(typed.trim());
  const wanted = typed.trim().toLowerCase();
  const fits = (form: string) => (isGarbled(form) ? garble(form.toLowerCase()) === garble(wanted) : form.toLowerCase() === wanted);
  const similar = texts.filter((text) => [text, toTyped(text)].some(fits));
  return exact === -1 && similar.length === 1 ? texts.indexOf(similar[0]!) : exact;
}

/** @throws ParseError if `typed` is none of the texts */
export function requireTyped(typed: string, texts: readonly string[], option: string): number {
  const position = findTyped(typed, texts);
  if (position === -1)
    throw new ParseError(`${option}: there is no ${quote(typed)}; there are: ${texts.map(toTyped).join(', ') || 'none'}`);
  return position;
}

/** Reads the sheets and the column of codes that the options name. @throws Question, AppError or ParseError */
export function chooseGuests(sheets: readonly Sheet[], options: Options): Guests {
  const names = sheets.map(({ name }) => name);
  const visible = listVisibleSheets(sheets);
  const typed = options.get('sheets')?.split(',');
  const chosen = typed?.map((name) => sheets[requireTyped(name, names, '--sheets')]!) ?? [proposeSheet(sheets) ?? []].flat();
  if (chosen.length === 0)
    throw new Question(localized('guests_choose_sheets'), [
      ...visible.map(formatSheet),
      `add, without those that don't admit: --sheets "${visible.map(({ name }) => toTyped(name)).join(',')}"`,
    ]);
  const getOption = (option: string, index: number) => {
    const parts = options.get(option)?.split(',');
    return chosen.length > 1 && parts?.length === chosen.length ? parts[index]!.trim() : options.get(option);
  };
  const tables = chosen.map((sheet, index) => chooseTable(sheet, getOption('header', index), getOption('column', index)));
  // No code is as short as `all`.
  const typedCodes = new Set(options.get('as-codes')?.split(/\s*,\s*/));
  const guests = readGuests(tables, (word) => typedCodes.has('all') || typedCodes.has(toTyped(word)));
  const { odd, repeated } = guests;
  if (odd.length > 0 && !options.has(SKIP_FLAG)) throw askAboutOdd(guests);
  if (repeated.length > 0 && !options.has(ONCE_FLAG))
    throw new Question(localized('guests_duplicate', formatPlace(repeated[0]![0]!), formatPlace(repeated[0]![1]!)), [
      `${pluralize(repeated.length, 'code is', 'codes are')} in several rows:`,
      ...repeated
        .slice(0, SHOWN_MAX)
        .map((rows) => `  rows ${rows.slice(0, SHOWN_MAX).map(formatPlace).join(', ')}: ${quote(rows[0]!.code)}`),
      `to let each admit once, unless its rows disagree about admitting, add: --${ONCE_FLAG}`,
    ]);
  return guests;
}

function askAboutOdd({ odd, words: allWords }: Guests): Question {
  const wordSet = new Set(allWords);
  const [words, others] = [odd.filter((row) => wordSet.has(row)), odd.filter((row) => !wordSet.has(row))];
  const formatRow = (row: Guest) => `  row ${formatPlace(row)}: ${quote(row.code)}`;
  return new Question(localized('guests_bad_code', formatPlace(odd[0]!)), [
    ...(others.length === 0
      ? []
      : ['these repeat the header, or are not 5 to 256 plain characters without spaces:', ...others.slice(0, SHOWN_MAX).map(formatRow)]),
    ...(words.length === 0
      ? []
      : [
          `${pluralize(words.length, 'row has', 'rows have')} no digit, unlike most:`,
          ...listEnds(words, SHOWN_WORDS_MAX).map(formatRow),
          'if these are codes, add: --as-codes all; or name those that are: --as-codes WORD,WORD',
        ]),
    `to leave out ${odd.length === 1 ? 'this row' : `all ${odd.length} such rows`}, add: --${SKIP_FLAG}`,
  ]);
}

function formatSheet(sheet: Sheet): string {
  return `  ${toTyped(sheet.name)}: ${formatCells(listTopRows(sheet)[0]!.cells)}`;
}

/** Divides a sheet at the row that `--header` or a typed column names, or else at the proposed one. `question` is set if that is a guess. */
export function chooseHeader(sheet: Sheet, proposal: HeaderProposal, typedHeader: string | undefined, typedColumn: string | undefined) {
  const top = listTopRows(sheet);
  const given = typedHeader === 'none' ? null : top.find(({ number }) => String(number) === typedHeader)?.number;
  // A header that is typed tells its row. A letter tells nothing, and may well be in some cell.
  const mayBeLetter = /^[A-Z]$/.test(typedColumn ?? '');
  const naming = top.filter(
    ({ cells }) => typedColumn !== undefined && !mayBeLetter && findTyped(typedColumn, cells.map(toOneLine)) !== -1,
  );
  const named = (naming.find(({ number }) => number === proposal.header) ?? naming[0])?.number;
  const table = toTable(sheet, given === undefined ? (named ?? proposal.header) : given);
  if (given !== undefined || (typedHeader === undefined && (named !== undefined || proposal.isSure))) return { table };
  const question = new Question(localized('guests_choose_header'), [
    ...formatTitle(sheet),
    ...top
      .filter(({ number }, index) => index < SHOWN_MAX || number <= (proposal.header ?? 0))
      .map(({ number, cells }) => `  --header ${number}  ${formatCells(cells)}`),
    'add the option of that row, or --header none',
  ]);
  return { table, question };
}

/** Returns the position of the column with this header, or else with this letter. */
export function findColumn({ names }: Table, typed: string): number | undefined {
  const byLetter = names.findIndex((_, column) => toLetters(column) === typed.toUpperCase());
  return [findTyped(typed, names), byLetter].find((column) => column !== -1);
}

function chooseTable(sheet: Sheet, typedHeader: string | undefined, typedColumn: string | undefined): Table {
  const { table, question } = chooseHeader(sheet, proposeHeader(sheet), typedHeader, typedColumn);
  const { names, rows } = table;
  const column = typedColumn === undefined ? table.column : (findColumn(table, typedColumn) ?? null);
  if (column === null)
    throw new Question(
      lacksBarcodes(names) ? localized('guests_no_barcodes') : localized('guests_choose_column', names.map(toTyped).join(', ')),
      [
        ...formatTitle(sheet),
        ...names.map(
          (name, at) => `  --column "${toTyped(name)}"  ${formatCells(rows.slice(0, SHOWN_MAX).map(({ cells }) => cells[at] ?? ''))}`,
        ),
        'add the option of the column that the scanner reads; if the header is in another row, add --header ROW',
      ],
    );
  if (question !== undefined) throw question;
  return { ...table, column };
}

function formatTitle({ name }: Sheet): string[] {
  return name === '' ? [] : [`in the sheet ${toTyped(name)}:`];
}

function formatCells(cells: readonly string[]): string {
  return cells.filter(Boolean).map(quote).join(' ');
}

/** What both imports report of the parts of a file that don't count. */
export interface LeftOutReport {
  readonly sheetsLeftOut: readonly string[];
  readonly omissions: readonly Omission[];
  readonly refused: readonly RefusedValue[];
}

export function formatLeftOut({ sheetsLeftOut, omissions, refused }: LeftOutReport): string[] {
  return [
    ...sheetsLeftOut.map((sheet) => `the sheet ${toTyped(sheet)} is left out`),
    ...omissions.map(({ kind, count, named }) => {
      const names = named.map(({ row, name }) => (row === undefined ? quote(name) : `row ${row} ${quote(name)}`));
      return `left out: ${OMISSION_TEXTS[kind](count)}: ${names.join(', ')}${count > named.length ? `, and ${count - named.length} more` : ''}`;
    }),
    ...refused.map(({ column, value, count }) => `${toTyped(column)}=${toTyped(value)} does not admit: ${count}`),
  ];
}

/** Returns the answers that `--admit` and `--ignore` give. @throws Question if a filter is still open, or ParseError */
export function chooseValues(filters: readonly Filter[], options: Options): Answers {
  const names = filters.map(({ name }) => name);
  const answers = new Map<string, ReadonlySet<string>>();
  // A script names the same columns and values for each new file, which may lack some. That admits nobody else.
  for (const typed of options.get('ignore')?.split(',') ?? []) {
    const filter = filters[findTyped(typed, names)];
    if (filter !== undefined) answers.set(filter.name, getAllValues(filter));
  }
  for (const part of options.get('admit')?.split(';') ?? []) {
    const [column = '', typed] = part.split(/=(.*)/s);
    if (typed === undefined) throw new ParseError(`--admit is COLUMN=VALUE,VALUE;COLUMN=VALUE, not ${quote(part)}`);
    const filter = filters[requireTyped(column, names, '--admit')]!;
    const values = [...getAllValues(filter)];
    const found = typed.split(',').flatMap((value) => values[findTyped(value, values)] ?? []);
    answers.set(filter.name, new Set(found.length > 0 ? found : [values[requireTyped(typed, values, '--admit')]!]));
  }
  const open = filters.filter((filter) => isOpen(filter, answers));
  if (open.length === 0) return answers;

  const mayMatter = (filter: Filter) => filter.kind !== 'other' || hintsAtStatus(filter.name, [...getAllValues(filter)]);
  const [asked, others] = [open.filter(mayMatter), open.filter((filter) => !mayMatter(filter))];
  const extend = (option: string, parts: readonly string[], separator: string) =>
    `--${option} "${[options.get(option) ?? [], parts].flat().join(separator)}"`;
  // The proposal has only values that we know to be good, so copying it admits nobody by mistake.
  const propose = (filter: Filter) => `${toTyped(filter.name)}=${[...getAdmitting(filter, answers)].map(toTyped).join(',') || 'VALUE'}`;
  const [shown, folded] = [open.filter(({ isFolded }) => !isFolded), open.filter(({ isFolded }) => isFolded)];
  const named = (shown.length > 0 ? shown : folded).map(({ name }) => name);
  throw new Question(open[0]!.problem ?? localized('guests_choose_values', named.join(', ')), [
    ...shown.map(
      ({ name, values }) => `  ${toTyped(name)}: ${values.map(({ value, count }) => `${toTyped(value)} (${count})`).join(', ')}`,
    ),
    ...(folded.length > 0 ? [`  names, or all alike or all different: ${folded.map(({ name }) => toTyped(name)).join(', ')}`] : []),
    `name the values that admit, with commas between them: ${extend('admit', asked.length > 0 ? asked.map(propose) : ['COLUMN=VALUE'], ';')}`,
    `name the columns in which every value admits: ${extend('ignore', others.length > 0 ? others.map(({ name }) => toTyped(name)) : ['COLUMN'], ',')}`,
  ]);
}
