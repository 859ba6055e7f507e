// What a CSV or xlsx file becomes, for a guest list and a pass list alike. The page loads this file, so it imports no parser.

import { IMPORT_FILES } from '../domain/importFiles';
import { type AppError, appError } from '../i18n/messages';

export const COLUMNS_MAX = 1_000;

export interface Row {
  /** As a spreadsheet shows it, counting from 1. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface Sheet {
  /** Empty for a CSV file. */
  readonly name: string;
  /** Rows of trimmed cells. Empty rows are kept, so that a row has the number that a spreadsheet shows. A hidden row is empty here. */
  readonly rows: readonly (readonly string[])[];
  /** Only a workbook has these. */
  readonly looks?: Looks;
}

/** How a spreadsheet shows a sheet. Columns count from 0, and the maps are by a row's number. */
export interface Looks {
  /** A hidden sheet is read only if somebody names it. */
  readonly isHidden: boolean;
  /** The rows that are hidden or filtered, and not empty. */
  readonly hiddenRows: readonly Row[];
  /** A hidden column keeps its cells, because hiding a status does not make a cancelled ticket good. */
  readonly hiddenColumns: ReadonlySet<number>;
  /** The columns in which a row is struck through. */
  readonly struck: ReadonlyMap<number, readonly number[]>;
  /** Those cells of a row that a number format has changed, as they are without it. */
  readonly unformatted: ReadonlyMap<number, readonly (string | undefined)[]>;
}

export function listVisibleSheets(sheets: readonly Sheet[]): Sheet[] {
  return sheets.filter(({ looks }) => !looks?.isHidden);
}

export function isHiddenColumn({ looks }: Sheet, column: number): boolean {
  return looks?.hiddenColumns.has(column) ?? false;
}

export function isStruck({ looks }: Sheet, { number }: Row, column: number): boolean {
  return looks?.struck.get(number)?.includes(column) ?? false;
}

/** Returns a cell without its number format: `41234` for `S0041234`. */
export function readUnformatted({ looks }: Sheet, { number, cells }: Row, column: number): string {
  return looks?.unformatted.get(number)?.[column] ?? cells[column] ?? '';
}

export function tooLarge(): AppError {
  return appError('guests_too_large', IMPORT_FILES.guests.megabytes);
}
