// The first choices of an import: the sheets, the header of each, and for a guest list its column of codes.

import { isGarbled } from '../domain/garbled';
import { foldCode, LIST_CODE_PATTERN, normalizeCode, removeNumberSign } from '../domain/gate/listCodes';
import { groupBy } from '../domain/groupBy';
import { appError } from '../i18n/messages';
import { findShop, type Shop } from './known';
import { isHiddenColumn, isStruck, listVisibleSheets, type Row, readUnformatted, type Sheet } from './sheet';

/** The header is among this many first rows that are not empty. */
const TOP_ROWS = 30;
/** A row that has less than this share of the cells of the fullest row is taken for a title. */
const HEADER_WIDTH_SHARE = 0.75;
/** How a spreadsheet shows a number: without its last digits, with a decimal place, or in groups of three. */
const RUINED_PATTERN = /^(?:\d+(?:[.,]\d+)?E\+\d+|\d{5,}[.,]0|\d{1,3}(?:[.,]\d{3}){2,})$/i;
/** A spreadsheet replaces the digits after the 15th with zeros. */
const EXACT_DIGITS = 15;
/** So many zeros are no coincidence. */
const RUINED_ZEROS_MIN = 4;

/** A sheet, divided at its header. */
export interface Table {
  readonly sheet: Sheet;
  /** The number of the header's row, or null if there is none. */
  readonly header: number | null;
  /** For each column, its header or else its letter. No two are the same. */
  readonly names: readonly string[];
  /** The rows below the header that are not empty. */
  readonly rows: readonly Row[];
  readonly shop: Shop | null;
  /** The position of the column of codes, counting from 0, or null if it must be asked for. */
  readonly column: number | null;
}

export interface TableRow extends Row {
  readonly table: Table;
}

export interface Guest extends TableRow {
  readonly code: string;
}

/** The rows of the chosen tables, by what they have in the column of codes. */
export interface Guests {
  readonly tables: readonly Table[];
  /** The ticket shop that has exported the file, or null for any other file. */
  readonly shop: Shop | null;
  readonly withCode: readonly Guest[];
  /** Rows such as a total, whose cell is no code. They never admit, and somebody must agree to that. */
  readonly odd: readonly Guest[];
  /** Rows whose cell could be a code, but looks like a word among the others. They are `odd` until somebody says that they are codes. */
  readonly words: readonly Guest[];
  /** The rows of each code that is in several. It may be the wrong column, so somebody must agree that each code admits once. */
  readonly repeated: readonly (readonly Guest[])[];
  readonly blankCount: number;
}

function listRows({ rows }: Sheet, countMax = Number.POSITIVE_INFINITY): Row[] {
  const found: Row[] = [];
  for (const [index, cells] of rows.entries()) if (cells.some(Boolean) && found.push({ number: index + 1, cells }) === countMax) break;
  return found;
}

/** Returns the rows that can be chosen as the header. */
export function listTopRows(sheet: Sheet): Row[] {
  return listRows(sheet, TOP_ROWS);
}

function findShopHeader(rows: readonly Row[]): Row | undefined {
  return rows.find((_, index) => findShop(rows.slice(index)) !== null);
}

/**
 * Returns the only visible sheet, or the only one that is known. Otherwise null.
 * @param isKnown by default, whether a shop is known by the sheet: pretix has orders and fees beside its tickets
 */
export function proposeSheet(
  sheets: readonly Sheet[],
  isKnown = (sheet: Sheet) => findShopHeader(listTopRows(sheet)) !== undefined,
): Sheet | null {
  const visible = listVisibleSheets(sheets);
  const candidates = visible.length === 1 ? visible : visible.filter(isKnown);
  return candidates.length === 1 ? candidates[0]! : null;
}

/** The number of the row that looks like the header, or null. Unless it `isSure`, a person must see it before it counts. */
export interface HeaderProposal {
  readonly header: number | null;
  readonly isSure: boolean;
}

export function proposeHeader(sheet: Sheet): HeaderProposal {
  const rows = listTopRows(sheet);
  const ofShop = findShopHeader(rows);
  if (ofShop !== undefined) return { header: ofShop.number, isSure: true };
  const widths = rows.map(({ cells }) => cells.filter(Boolean).length);
  const top = widths.findIndex((width) => width >= HEADER_WIDTH_SHARE * Math.max(...widths));
  const { number, cells } = rows[top]!;
  const below = rows.slice(top + 1).filter((row) => row.cells.join() !== cells.join());
  const columns = cells.map((cell, column) => ({ cell, others: below.flatMap((row) => row.cells[column] || []) }));
  const toMask = (cell: string) => cell.replace(/[A-Z]/g, 'A').replace(/[a-z]/g, 'a').replace(/\d/g, '9');
  const hasWord = columns.some(({ cell, others }) => cell !== '' && createWordTest(others)(cell));
  const withDigits = columns.filter(({ cell }) => hasDigit(cell));
  const likeOthers = withDigits.filter(({ cell, others }) => others.map(toMask).includes(toMask(cell)));
  if (hasWord || 2 * likeOthers.length <= withDigits.length)
    return { header: number, isSure: top === 0 && hasWord && withDigits.length === 0 };
  return { header: rows[top - 1]?.number ?? null, isSure: top === 0 && likeOthers.length === withDigits.length };
}

/** Divides a sheet at this row. The column of codes is proposed only for a shop's export, or if no other is visible. */
export function toTable(sheet: Sheet, header: number | null): Table {
  const headers = header === null ? [] : (sheet.rows[header - 1] ?? []).map(toOneLine);
  const rows = listRows(sheet).filter(({ number }) => number > (header ?? 0));
  const filled = new Set<number>();
  for (const { cells } of rows) for (const [column, cell] of cells.entries()) if (cell !== '') filled.add(column);
  const width = Math.max(headers.findLastIndex(Boolean), ...filled) + 1;
  const plainNames = Array.from({ length: width }, (_, column) => headers[column] || toLetters(column));
  const visible = [...plainNames.keys()].filter((column) => (headers[column] || filled.has(column)) && !isHiddenColumn(sheet, column));
  const findNamed = (name: string) => visible.find((column) => plainNames[column] === name) ?? plainNames.indexOf(name);
  const names = plainNames.map((name, column) => (findNamed(name) === column ? name : `${name} (${toLetters(column)})`));
  const known = findShop([{ cells: headers }, ...rows.slice(0, TOP_ROWS)]);
  return { sheet, header, names, rows, shop: known?.shop ?? null, column: known?.column ?? (visible.length === 1 ? visible[0]! : null) };
}

/**
 * Reads the column of codes, which each table must have.
 * @param isCode whether somebody has said of a word that it is a code
 * @throws AppError if one of the tables has no codes, or garbled or ruined ones
 */
export function readGuests(tables: readonly Table[], isCode = (_word: string) => false): Guests {
  const parts = tables.map((table) => {
    const rows = listCountingRows(table, table.column!);
    const guests = rows
      .map((row) => ({ number: row.number, cells: row.cells, table, code: readCode(table, row) }))
      .filter(({ code }) => code !== '');
    const garbled = guests.find(({ code }) => isGarbled(code));
    if (garbled !== undefined) throw appError('guests_code_not_utf8', formatPlace(garbled));
    checkForRuin(guests);
    const isWord = createWordTest(guests.map(({ code }) => code));
    const mayBeCode = (code: string) => LIST_CODE_PATTERN.test(code) && code !== table.names[table.column!];
    const hasCode = ({ code }: Guest) => mayBeCode(code) && (!isWord(code) || isCode(code));
    const withCode = guests.filter(hasCode);
    if (withCode.length === 0) throw appError('guests_empty_column', table.names[table.column!] ?? '');
    const words = guests.filter(({ code }) => mayBeCode(code) && isWord(code));
    return { withCode, words, odd: guests.filter((guest) => !hasCode(guest)), blankCount: rows.length - guests.length };
  });
  const withCode = parts.flatMap((part) => part.withCode);
  return {
    tables,
    shop: tables.every(({ shop }) => shop === tables[0]!.shop) ? tables[0]!.shop : null,
    withCode,
    odd: parts.flatMap(({ odd }) => odd),
    words: parts.flatMap(({ words }) => words),
    repeated: groupBy(withCode, ({ code }) => foldCode(code)).filter((rows) => rows.length > 1),
    blankCount: parts.reduce((sum, { blankCount }) => sum + blankCount, 0),
  };
}

/** A format that adds spaces, as in `0000 0000`, is for the eye, and no scanner types it. */
function readCode({ sheet, column }: Table, row: Row): string {
  const cell = row.cells[column!] ?? '';
  return removeNumberSign(LIST_CODE_PATTERN.test(cell) ? cell : readUnformatted(sheet, row, column!));
}

/** Returns the rows whose code or guest, which is in this column, is not struck through. @throws AppError if the sender sees no such row */
export function listCountingRows({ sheet, rows }: Table, column: number): Row[] {
  const counting = rows.filter((row) => !isStruck(sheet, row, column));
  if (counting.length === 0 && (rows.length > 0 || sheet.looks?.hiddenRows.length)) throw appError('guests_all_hidden');
  return counting;
}

/** Returns the rows to show of many: the first ones, and the last ones, where a total would be. */
export function listEnds(rows: readonly Guest[], countMax: number): readonly Guest[] {
  return rows.filter((_, index) => index < countMax / 2 || index >= rows.length - countMax / 2);
}

/** Returns a row's number and, in a workbook, its sheet. */
export function formatPlace({ number, table: { sheet } }: Pick<TableRow, 'number' | 'table'>): number | string {
  return sheet.name === '' ? number : `${number} (${sheet.name})`;
}

export function toLetters(column: number): string {
  return (column < 26 ? '' : toLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));
}

export function toOneLine(cell: string): string {
  return cell.replace(/[\s\p{Cc}]+/gu, ' ');
}

function hasDigit(cell: string): boolean {
  return /\d/.test(cell);
}

/** Returns a test for a word among codes: half of the cells have digits, and it has none, and neither the length nor the case of one. */
function createWordTest(cells: readonly string[]): (cell: string) => boolean {
  const toKind = (cell: string) => `${cell.length} ${/[a-z]/.test(cell)} ${/[A-Z]/.test(cell)}`;
  const withDigits = cells.filter(hasDigit);
  const kinds = new Set(withDigits.map(toKind));
  const areCodes = withDigits.length > 0 && 2 * withDigits.length >= cells.length;
  return (cell) => areCodes && !hasDigit(cell) && !kinds.has(toKind(cell));
}

/** @throws AppError if a spreadsheet has taken the codes for numbers, and rounded them */
function checkForRuin(guests: readonly Guest[]): void {
  const long = guests.filter(({ code }) => /^\d+$/.test(code) && normalizeCode(code).length > EXACT_DIGITS);
  const getTail = ({ code }: Guest) => normalizeCode(code).slice(EXACT_DIGITS);
  // Rows that were added later may be whole.
  const rounded = long.filter((guest) => !/[1-9]/.test(getTail(guest)));
  const areRounded = rounded.map(getTail).join('').length >= RUINED_ZEROS_MIN && 2 * rounded.length > long.length;
  const ruined = guests.find(({ code }) => RUINED_PATTERN.test(code)) ?? (areRounded ? rounded[0] : undefined);
  if (ruined !== undefined) throw appError('guests_ruined', formatPlace(ruined));
}
