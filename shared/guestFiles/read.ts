// Reads a guest list's file. It runs in a web worker or in the client, never in the kiosk's thread. An error names a row, but never a cell.

import { normalizeCode } from '../domain/listCodes';
import { AppError, appError } from '../i18n/messages';
import { createColumnDateReader, findLayout, hasCells, isCode, type Layout, RUINED_PATTERN } from './columns';
import type { ColumnChoice, DateRows, GuestFile } from './guestFile';
import { readTables, type Table } from './tables';

/** What shops and registrars call a row that admits nobody, in English, German, French, Spanish, Italian and Dutch. */
const CANCELLED_PATTERN =
  /cancel|refund|expired|deleted|transferred|not.attending|released|invalid|void|inactive|withdrawn|graduated|suspended|not.enrolled|nicht teil|storn|erstatt|abgelaufen|inaktiv|exmatrik|annul|expir|caduc|scadut|verlopen/i;
const UNPAID_PATTERN =
  /^(?:no|nein|non|nee|false)$|pending|unpaid|not.paid|awaiting|to.be.paid|ausstehend|unbezahlt|nicht bezahlt|attente|pendiente|attesa|sospeso|openstaand|afwachting/i;
/** A spreadsheet replaces the digits after the 15th with zeros. */
const EXACT_DIGITS = 15;
/** So many zeros are no coincidence. */
const RUINED_ZEROS_MIN = 4;

/**
 * Returns the codes in a CSV or xlsx file.
 * @param region the site's region, which decides what a date such as 03/10/2027 means if the file does not
 * @param chosen replaces the columns that would be read. A column of codes may also be given by its name.
 * @throws AppError if no choice of columns can help
 */
export async function readGuestFile(bytes: Uint8Array, region: string, chosen?: ColumnChoice | string): Promise<GuestFile> {
  const sheets = (await readTables(bytes)).map((table) => ({ table, ...findLayout(table, region) }));
  // pretix has the tickets on its second sheet, after the orders.
  const sheet = sheets.find(({ shop }) => shop !== null) ?? sheets.find(({ columns }) => columns.some(({ hasCodes }) => hasCodes));
  if (sheet === undefined) throw appError('guests_no_codes');
  const { table, shop, columns } = sheet;
  const findColumn = (name: string) => columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
  const choice = typeof chosen === 'string' ? { ...sheet.choice, code: findColumn(chosen) } : (chosen ?? sheet.choice);
  try {
    return { shop, columns, choice, dates: readRows(table, { ...sheet, choice }, region), problem: null };
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return { shop, columns, choice, dates: [], problem: error.said };
  }
}

function readRows(table: Table, { columns, choice: { code, status, date }, firstRow }: Layout, region: string): DateRows[] {
  if (code === null || !columns[code]?.hasCodes)
    throw appError('guests_choose_column', columns.flatMap(({ name, hasCodes }) => (hasCodes ? name : [])).join(', '));
  const rows = table.flatMap((cells, position) => {
    const read = (column: number | null) => (column === null ? '' : (cells[column] ?? ''));
    return position < firstRow || !hasCells(cells)
      ? []
      : { number: position + 1, code: read(code), status: read(status), date: read(date) };
  });
  checkForRuin(rows);
  const dateCells = [...new Set(rows.map((row) => row.date))];
  const readDate = date === null ? () => '' : createColumnDateReader(columns[date]?.name ?? '', dateCells, region);
  const dateOfCell = new Map(dateCells.map((cell) => [cell, readDate(cell)]));
  const areNumbers = 2 * rows.filter((row) => /^\d+$/.test(row.code)).length > rows.length;
  const dates = new Map<string, ReturnType<typeof createRows>>();
  for (const row of rows) {
    const key = dateOfCell.get(row.date)!;
    if (key === null && row.code === '') continue;
    if (key === null) throw appError('guests_bad_date', row.number);
    const { codes, leftOut, rowOfCode } = dates.get(key) ?? dates.set(key, createRows()).get(key)!;
    if (CANCELLED_PATTERN.test(row.status)) leftOut.cancelled += 1;
    else if (UNPAID_PATTERN.test(row.status)) leftOut.unpaid += 1;
    else if (row.code === '') leftOut.blank += 1;
    else {
      if (!isCode(row.code) || (areNumbers && !/\d/.test(row.code))) throw appError('guests_bad_code', row.number);
      const earlier = rowOfCode.get(normalizeCode(row.code));
      if (earlier !== undefined) throw appError('guests_duplicate', earlier, row.number);
      rowOfCode.set(normalizeCode(row.code), row.number);
      codes.push(row.code);
    }
  }
  return [...dates].map(([key, { codes, leftOut }]) => ({ date: key, codes, leftOut }));
}

function createRows() {
  return { codes: [] as string[], leftOut: { cancelled: 0, unpaid: 0, blank: 0 }, rowOfCode: new Map<string, number>() };
}

/** @throws AppError if a spreadsheet has taken the codes for numbers, and rounded them */
function checkForRuin(rows: readonly { readonly number: number; readonly code: string }[]): void {
  const long = rows.filter(({ code }) => /^\d+$/.test(code) && normalizeCode(code).length > EXACT_DIGITS);
  const getTail = ({ code }: (typeof long)[number]) => normalizeCode(code).slice(EXACT_DIGITS);
  // Rows that were added later may be whole.
  const rounded = long.filter((row) => !/[1-9]/.test(getTail(row)));
  const areRounded = rounded.map(getTail).join('').length >= RUINED_ZEROS_MIN && 2 * rounded.length > long.length;
  const ruined = rows.find(({ code }) => RUINED_PATTERN.test(code)) ?? (areRounded ? rounded[0] : undefined);
  if (ruined !== undefined) throw appError('guests_ruined', ruined.number);
}
