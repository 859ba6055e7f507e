// Reads the guests of a pass list from its table. A row that is not understood refuses the whole file, so that nobody is left out unseen.

import { CUSTOMER_NAME_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../constants';
import { isGarbled } from '../domain/garbled';
import { toLooseNameKey } from '../domain/names';
import { PASSES_MAX, type Pass } from '../domain/sales/passList';
import { findTwiceListed } from '../domain/sales/passNames';
import { AppError, appError } from '../i18n/messages';
import { type Answers, checkTicked, countRefused, createValueCheck, type Filter, listColumnFilters, type RefusedValue } from './filters';
import { isGameHeader } from './known';
import { listCountingRows, type TableRow, toOneLine } from './layout';
import { listOmissions, type Omission } from './omissions';
import { ONE_EACH, type PassTable, readCount } from './passColumns';
import { isStruck, type Row } from './sheet';

const TOTAL_KEYS = 'total, totals, sum, grand total, total tickets, Summe, Gesamt, insgesamt, Gesamtsumme'.split(', ').map(toLooseNameKey);
const TOTAL_PATTERN = /\btotal\b|summe\b|gesamt/i;
/** `Nora +2`, `Nora plus guest`, `Nora (3)`, `3x Nora`, `Nora x3`, or a number alone. */
const COUNT_IN_NAME_PATTERN = /\+|\bplus\b|\(\d+\)|\b\d+ ?[x×] | [x×] ?\d+$|^\d+$/i;
const SHOWN_LENGTH = 30;

interface PassRow extends TableRow {
  readonly guest: string;
  readonly host: string;
  /** NaN if the row has no count that we can read. */
  readonly n: number;
}

/** A table whose columns are chosen, with its rows of guests. */
export interface PassRows extends PassTable {
  readonly rows: readonly PassRow[];
  /** The column that says whether a row is struck through. */
  readonly nameColumn: number;
}

export interface PassSelection {
  readonly passes: Pass[];
  readonly refused: readonly RefusedValue[];
  readonly omissions: readonly Omission[];
}

/** Returns the rows of guests, without a total or a repeated header. @throws AppError if there is none, or a column must be chosen */
export function readPassRows(passTable: PassTable): PassRows {
  const { table, columns, joined, plusGuest } = passTable;
  const { sheet, header, names } = table;
  const { guest: guestColumn, count: countColumn } = columns;
  const chosen = Object.values(columns).filter((column) => column !== null);
  if (guestColumn === null || countColumn === null || new Set(chosen).size < chosen.length)
    throw appError('passes_choose_columns', names.map(shorten).join(', '));
  const nameColumn = guestColumn === joined?.whole ? joined.last : guestColumn;
  const headerColumn = countColumn === ONE_EACH ? nameColumn : countColumn;
  const headerCell = sheet.rows[(header ?? 0) - 1]?.[headerColumn];
  const addUp = (some: readonly Row[]) => some.reduce((sum, row) => sum + (readCount(sheet, row, countColumn) || 0), 0);
  // A spreadsheet's sum includes the rows that are hidden or struck through.
  const unseen = addUp([...(sheet.looks?.hiddenRows ?? []), ...table.rows.filter((row) => isStruck(sheet, row, nameColumn))]);
  const rows: PassRow[] = [];
  let total = 0;
  for (const row of listCountingRows(table, nameColumn)) {
    const { cells } = row;
    const [guest = '', count = '', host = ''] = [guestColumn, countColumn, columns.host].map((at) =>
      toOneLine(cells[at ?? -1] ?? '').trim(),
    );
    const counted = readCount(sheet, row, countColumn);
    // A player who has asked for no tickets may still have a row.
    if (guest === '' && (count === '' || counted === 0)) continue;
    if (headerCell && cells[headerColumn] === headerCell && Number.isNaN(counted)) continue;
    const isNamedTotal = guest === '' ? cells.some(isTotalLabel) : host === '' && isTotalLabel(guest);
    // "Total comps" is no guest, but "Total Fitness" may be one, so any other wording counts only if the row adds up those above it.
    const mayBeTotal = TOTAL_PATTERN.test(guest) || (guest === '' && host === '' && row === table.rows.at(-1));
    const addsUp = countColumn === ONE_EACH ? /\d/.test(guest) : counted === total || counted === total + unseen;
    if (isNamedTotal || (mayBeTotal && addsUp)) continue;
    const n = countColumn === ONE_EACH ? 1 : plusGuest ? (/^[-–]?$/.test(count) ? 0 : counted) + 1 : counted;
    rows.push({ ...row, table, guest, host, n });
    total += counted || 0;
  }
  if (rows.length === 0) throw appError('passes_empty');
  return { ...passTable, rows, nameColumn };
}

/**
 * Returns a filter for each column that may decide who gets comps. There is none for a column that is unlike a status, such as one of
 * addresses, because the preview shows each guest by name.
 * @param game the names of the event, if it is known. Only a value that is one of them is proposed in a column of games
 */
export function listPassFilters({ table, columns, joined, rows }: PassRows, game: readonly string[] = []): Filter[] {
  const taken = [...Object.values(columns), ...Object.values(joined ?? {})];
  const keys = game.map(toLooseNameKey);
  const getMeaning = (value: string) => (keys.includes(toLooseNameKey(value)) ? ('admits' as const) : undefined);
  return listColumnFilters({
    shop: null,
    tables: [table],
    rows,
    isTaken: (_, position) => taken.includes(position),
    readGames: (name) => (isGameHeader(name) ? { getMeaning } : undefined),
  }).filter(({ isFolded }) => !isFolded);
}

/** Returns the guests whose values admit, and what is left out. @throws AppError with the first of their rows that is wrong */
export function selectPasses(passRows: PassRows, filters: readonly Filter[], answers: Answers): PassSelection {
  const { table, columns, joined, rows, nameColumn } = passRows;
  for (const filter of filters) checkTicked(filter, answers);
  const findObjection = createValueCheck(filters, answers);
  const objections = rows.flatMap((row) => findObjection(row) ?? []);
  const admitted = rows.filter((row) => findObjection(row) === undefined);
  if (admitted.length === 0) throw appError('passes_none_valid');
  if (admitted.length > PASSES_MAX) throw appError('passes_too_many', PASSES_MAX);
  for (const row of admitted) checkRow(row, columns.count!);
  // A guest may have a row for each game. But one who has both confirmed and declined this game must not get comps unseen.
  const cancelling = objections.flatMap(({ row, filter }) => (filter.kind === 'status' ? row : []));
  const isAdmitted = new Set(admitted);
  const [first, second] = findTwiceListed([...admitted, ...cancelling], (row) => isAdmitted.has(row))?.toSorted(byNumber) ?? [];
  if (first !== undefined) throw appError('passes_twice', first.number, second!.number, first.guest);
  const used = [...Object.values(columns), ...Object.values(joined ?? {})].flatMap((column) => table.names[column ?? -1] ?? []);
  return {
    passes: admitted.map(({ guest, host, n }) => ({ guest, ...(toLooseNameKey(host) !== '' && { host }), n })),
    refused: countRefused(filters, objections),
    omissions: listOmissions([{ table, column: nameColumn, used: [...used, ...filters.map(({ name }) => name)] }]),
  };
}

function byNumber(a: Row, b: Row): number {
  return a.number - b.number;
}

function checkRow({ number, cells, guest, host, n }: PassRow, countColumn: number): void {
  if (toLooseNameKey(guest) === '') throw appError('passes_no_guest', number);
  for (const name of [guest, host]) {
    if (isGarbled(name)) throw appError('passes_not_utf8', number);
    if (name.length > CUSTOMER_NAME_LENGTH_MAX) throw appError('passes_long_name', number, CUSTOMER_NAME_LENGTH_MAX);
  }
  if (countColumn === ONE_EACH && COUNT_IN_NAME_PATTERN.test(guest)) throw appError('passes_count_in_name', number, guest);
  if (!(n <= MAX_TICKETS_PER_BUY))
    throw appError('passes_bad_count', number, shorten(guest), shorten(toOneLine(cells[countColumn] ?? '')), MAX_TICKETS_PER_BUY);
}

function isTotalLabel(cell: string): boolean {
  return TOTAL_KEYS.includes(toLooseNameKey(cell));
}

function shorten(cell: string): string {
  return cell.length > SHOWN_LENGTH ? `${cell.slice(0, SHOWN_LENGTH)}…` : cell;
}

/** Throws an error of `readSheets` again, but without the advice that only fits a file of codes. */
export function rethrowForPasses(error: unknown): never {
  const code = error instanceof AppError ? error.said.code : null;
  if (code === 'guests_no_codes') throw appError('passes_empty');
  throw code === 'guests_too_large' || code === 'guests_too_wide' ? appError('passes_too_many_cells') : error;
}
