// Turns the bytes of a CSV or xlsx file into sheets of text, in a web worker or in the client, never in the kiosk's thread.
// A library's error may quote a cell, so none is passed on.

import Papa from 'papaparse';
import { decodeText } from '../decodeText';
import { checkFileSize } from '../domain/importFiles';
import { AppError, appError } from '../i18n/messages';
import { COLUMNS_MAX, listVisibleSheets, type Sheet, tooLarge } from './sheet';
import { readWorkbook } from './workbook';

const CSV_ROWS_MAX = 1_000_000;
/** If two delimiters fit equally well, the earlier one is taken. */
const DELIMITERS = ['\t', ';', ',', '|'];
const DELIMITER_SAMPLE_ROWS = 100;
/** A first line that tells Excel the delimiter. It is no row. */
const DELIMITER_LINE_PATTERN = /^"?sep=([^"\n])"?[\t;, ]*\n/i;

/** Returns the one sheet of a CSV file, or those of an xlsx file that are not empty. @throws AppError, also if there is none */
export async function readSheets(bytes: Uint8Array): Promise<Sheet[]> {
  checkFileSize('guests', bytes.length);
  const isZip = String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04';
  const all: Sheet[] = isZip ? readXlsx(bytes) : [{ name: '', rows: readCsv(decodeText(bytes).replace(/\r\n?/g, '\n')) }];
  if (all.some(({ rows }) => rows.some(({ length }) => length > COLUMNS_MAX))) throw appError('guests_too_wide', COLUMNS_MAX);
  const sheets = all.filter(({ rows }) => rows.some((row) => row.some(Boolean)));
  if (listVisibleSheets(sheets).length > 0) return sheets;
  throw appError(sheets.length > 0 || all.some(({ looks }) => looks?.hiddenRows.length) ? 'guests_all_hidden' : 'guests_no_codes');
}

function readCsv(text: string): Sheet['rows'] {
  if (text.includes('\0') || /^(?:<|%PDF|\{|BEGIN:)/.test(text.trimStart())) throw appError('guests_not_a_table');
  const [delimiterLine = '', delimiter = findDelimiter(text)] = DELIMITER_LINE_PATTERN.exec(text) ?? [];
  const { data, errors } = Papa.parse<string[]>(text.slice(delimiterLine.length), {
    delimiter,
    newline: '\n',
    preview: CSV_ROWS_MAX,
  });
  if (data.length >= CSV_ROWS_MAX) throw tooLarge();
  if (errors[0] !== undefined) throw appError('guests_damaged', (errors[0].row ?? 0) + 1);
  // Exporters write `'=abc` to keep a spreadsheet from running a cell as a formula, and `="012"` to keep it from making a number of it.
  return data.map((row) => row.map((cell) => cell.trim().replace(/^'(?=[=+@-])|^="(.*)"$/, '$1')));
}

/** Returns the delimiter that gives the most rows of one width. The library's own guess fails for a single column, and for a short file. */
function findDelimiter(text: string): string {
  const [best] = DELIMITERS.map((delimiter) => {
    const { data } = Papa.parse<string[]>(text, { delimiter, newline: '\n', preview: DELIMITER_SAMPLE_ROWS });
    const split = data.filter(({ length }) => length > 1);
    // A code may contain a bar, so it counts only if a row looks like a header.
    if (delimiter === '|' && split.every((row) => /\d{4}/.test(row.join()))) return { delimiter, fit: 0 };
    // A comma before a space may be part of a name.
    const weigh = (row: string[]) => (row.slice(1).every((cell) => cell.startsWith(' ')) ? 0.5 : 1);
    // A spreadsheet whose delimiter is the semicolon writes `Quill, Nora` without quotes, below a header that has no comma.
    const isName = (row: string[]) => weigh(row) < 1 && !/\d/.test(row.join());
    if (delimiter === ',' && data.find((row) => row.some(Boolean))?.length === 1 && split.every(isName)) return { delimiter, fit: 0 };
    const fits = split.map(({ length }) => split.reduce((sum, row) => sum + (row.length === length ? weigh(row) : 0), 0));
    return { delimiter, fit: Math.max(0, ...fits) };
  }).sort((a, b) => b.fit - a.fit);
  return best!.delimiter;
}

function readXlsx(bytes: Uint8Array): Sheet[] {
  try {
    return readWorkbook(bytes);
  } catch (error) {
    throw error instanceof AppError ? error : appError('guests_not_a_table');
  }
}
