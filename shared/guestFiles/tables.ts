// Turns the bytes of a CSV or xlsx file into tables of text. A library's error may quote a cell, so none is passed on.

import { strFromU8, unzipSync, zipSync } from 'fflate';
import Papa from 'papaparse';
import readXlsxFile from 'read-excel-file/universal';
import { SECOND_MS } from '../constants';
import { checkFileSize, IMPORT_FILES } from '../domain/importFiles';
import { AppError, appError } from '../i18n/messages';

/** Rows of trimmed cells. Empty rows are kept, so that a row has the number that a spreadsheet shows. */
export type Table = readonly (readonly string[])[];

/** Limits that keep a small file from filling the memory. */
const UNPACKED_BYTES_MAX = 200 * 1024 * 1024;
const CELLS_MAX = 20_000_000;
const CSV_ROWS_MAX = 1_000_000;
const COLUMNS_MAX = 1_000;
/** A spreadsheet keeps 15 digits of a number. */
const FIRST_INEXACT_NUMBER = 1e15;
/** If the first line has equally many of two delimiters, the earlier one is taken. */
const DELIMITERS = ['\t', ';', ','];

/** Returns the table of a CSV file, or one for each sheet of an xlsx file. @throws AppError */
export async function readTables(bytes: Uint8Array): Promise<Table[]> {
  checkFileSize('guests', bytes.length);
  const isZip = strFromU8(bytes.subarray(0, 4), true) === 'PK\x03\x04';
  const tables = isZip ? await readSheets(bytes) : [readCsv(decode(bytes))];
  if (tables.some((rows) => rows.some(({ length }) => length > COLUMNS_MAX))) throw appError('guests_not_a_table');
  return tables;
}

/** Excel saves "Unicode text" as UTF-16 with a byte order mark, and "CSV" in the system's code page. */
function decode(bytes: Uint8Array): string {
  const mark = strFromU8(bytes.subarray(0, 2), true);
  if (mark === '\xff\xfe' || mark === '\xfe\xff') return new TextDecoder(mark === '\xff\xfe' ? 'utf-16le' : 'utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

function readCsv(text: string): Table {
  const start = text.trimStart();
  if (text.includes('\0') || /^(?:<|%PDF|\{|BEGIN:)/.test(start)) throw appError('guests_not_a_table');
  // The library's own guess fails for a single column, and for a short file.
  const firstLine = /^.*/.exec(start)![0].replace(/"[^"]*"/g, '');
  const [delimiter] = DELIMITERS.toSorted((a, b) => firstLine.split(b).length - firstLine.split(a).length);
  const { data, errors } = Papa.parse<string[]>(text.replace(/\r\n?/g, '\n'), {
    delimiter: delimiter!,
    newline: '\n',
    preview: CSV_ROWS_MAX,
  });
  if (data.length >= CSV_ROWS_MAX) throw tooLarge();
  if (errors[0] !== undefined) throw appError('guests_damaged', (errors[0].row ?? 0) + 1);
  // Exporters write `'=abc` to keep a spreadsheet from running a cell as a formula, and `="012"` to keep it from making a number of it.
  return data.map((row) => row.map((cell) => cell.trim().replace(/^'(?=[=+@-])|^="(.*)"$/, '$1')));
}

async function readSheets(bytes: Uint8Array): Promise<Table[]> {
  try {
    // The library would unpack without a limit, and in workers that the page's content security policy forbids. So it gets the parts stored.
    const sheets = await readXlsxFile(zipSync(unpack(bytes), { level: 0 }), { parseNumber: formatNumber });
    // A date has no time zone, and comes as if it were in UTC.
    return sheets.map(({ data }) => data.map((row) => row.map((cell) => (cell instanceof Date ? formatDate(cell) : String(cell ?? '')))));
  } catch (error) {
    throw error instanceof AppError ? error : appError('guests_not_a_table');
  }
}

/** Returns the XML parts of a workbook. A part is never unpacked beyond the size that it declares. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> {
  let total = 0;
  const parts = unzipSync(bytes, {
    filter({ name, size, originalSize }) {
      if (!/\.(?:xml|rels)$/.test(name)) return false;
      total += Math.max(size, originalSize);
      if (total > UNPACKED_BYTES_MAX) throw tooLarge();
      return true;
    },
  });
  const cellCount = Object.values(parts).reduce((sum, part) => sum + countCells(strFromU8(part)), 0);
  if (Number.isNaN(cellCount) || cellCount > CELLS_MAX) throw tooLarge();
  return parts;
}

/** Returns how many cells a sheet spans. The library fills every gap, so one cell in the far corner would be enough to exhaust the memory. */
function countCells(xml: string): number {
  let [rows, columns] = [0, 1];
  for (const [, tag, letters = '', number = '0'] of xml.matchAll(/<(?:\w+:)?(row|c)\b(?:[^<>]*?\sr\s*=\s*["']([A-Z]*)([^"']*))?/g)) {
    rows = Math.max(tag === 'row' ? rows + 1 : rows, Number(number));
    const column = [...letters].reduce((sum, letter) => sum * 26 + Number.parseInt(letter, 36) - 9, 0);
    columns = Math.max(columns, column);
  }
  return rows * columns;
}

/** A number that may have lost digits is written as a spreadsheet shows it, which marks it as ruined. */
function formatNumber(text: string): string {
  const number = Number(text);
  return number >= FIRST_INEXACT_NUMBER ? number.toExponential() : String(number);
}

/** Rounds to the second, because a spreadsheet stores a time as a fraction of a day. */
function formatDate(date: Date): string {
  return new Date(date.getTime() + SECOND_MS / 2).toJSON() ?? '';
}

function tooLarge(): AppError {
  return appError('guests_too_large', IMPORT_FILES.guests.megabytes);
}
