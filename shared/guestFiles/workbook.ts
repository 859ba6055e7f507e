// Reads an xlsx file (ECMA-376, part 1, section 18) as its sender sees it. Each part is scanned once, and no tree of it is built:
// `@borgar/xlsx-convert` builds one, and takes several times the time and the memory for 100,000 codes.

import { decodeXML } from 'entities/decode';
import { unzipSync } from 'fflate';
import { getFormatFromId } from 'numfmt';
import { Parser } from 'saxen';
import { decodeText } from '../decodeText';
import { appError } from '../i18n/messages';
import {
  type CellFormat,
  type Epoch,
  formatDate,
  formatNumber,
  isWholeAndExact,
  PLAIN_FORMAT,
  toCellFormat,
  toTimeMs,
} from './cellFormats';
import { COLUMNS_MAX, type Row, type Sheet, tooLarge } from './sheet';

/** Limits that keep a small file from filling the memory. The gaps before a cell count as cells. */
const UNPACKED_BYTES_MAX = 200 * 1024 * 1024;
const CELLS_MAX = 20_000_000;
/** The highest id of a number format that a workbook need not spell out. */
const BUILT_IN_FORMAT_MAX = 58;
const NO_CELLS: readonly string[] = [];

type Attributes = Readonly<Record<string, string | undefined>>;

interface Style {
  readonly getFormat: () => CellFormat;
  readonly isStruck: boolean;
}

/** What the sheets of a workbook share. */
interface Book {
  readonly epoch: Epoch;
  readonly strings: readonly string[];
  readonly styles: readonly Style[];
  cellCount: number;
}

/** Returns all sheets. One that is a chart, a dialog or a macro has no rows. @throws AppError, or any error if the file is damaged */
export function readWorkbook(bytes: Uint8Array): Sheet[] {
  const takePart = unpack(bytes);
  const relations = listElements(takePart('xl/_rels/workbook.xml.rels'), 'Relationship');
  const toPath = ({ Target = '' }: Attributes) => (Target.startsWith('/') ? Target.slice(1) : `xl/${Target}`);
  const ofType = (type: string) => relations.filter(({ Type }) => Type?.endsWith(`/${type}`));
  const takeOptional = (type: string) => takePart(ofType(type).map(toPath)[0] ?? `xl/${type}.xml`, '<none/>');
  const workbook = takePart('xl/workbook.xml');
  const book: Book = {
    epoch: isTrue(listElements(workbook, 'workbookPr')[0]?.date1904) ? 1904 : 1900,
    strings: readStrings(takeOptional('sharedStrings')),
    styles: readStyles(takeOptional('styles')),
    cellCount: 0,
  };
  const paths = new Map(ofType('worksheet').map((relation) => [relation.Id, toPath(relation)]));
  return listElements(workbook, 'sheet').map((attributes) => {
    const { name = '', state = 'visible' } = attributes;
    const path = paths.get(Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1]);
    const sheet = path === undefined ? { rows: [] } : readSheet(takePart(path), book, state !== 'visible');
    return { name: decodeXML(name), ...sheet };
  });
}

/** Returns a function that gives each XML part once. A part is never unpacked beyond the size that it declares. */
function unpack(bytes: Uint8Array): (path: string, ifMissing?: string) => string {
  let total = 0;
  const parts = unzipSync(bytes, {
    filter({ name, size, originalSize }) {
      if (!/\.(?:xml|rels)$/.test(name)) return false;
      total += Math.max(size, originalSize);
      if (total > UNPACKED_BYTES_MAX) throw tooLarge();
      return true;
    },
  });
  return (path, ifMissing) => {
    const part = parts[path];
    delete parts[path];
    const xml = part === undefined ? ifMissing : decodeText(part);
    if (xml === undefined) throw appError('guests_not_a_table');
    return xml;
  };
}

/**
 * Calls `open` and `close` with the name of each element, without its prefix. `close` also gets the values (`v`) and texts (`t`) since
 * the last cell or shared string began, without the phonetic spellings of Japanese, and without the runs that are struck through.
 */
function scan(xml: string, open: (name: string, getAttributes: () => Attributes) => void, close = (_name: string, _text: string) => {}) {
  let [text, isInText, isSkipped] = ['', false, false];
  const toName = (tag: string) => tag.slice(tag.indexOf(':') + 1);
  const parser = new Parser();
  parser.on('openTag', (tag, getAttributes) => {
    const name = toName(tag);
    if (name === 'c' || name === 'si' || name === 'is') text = '';
    if (name === 'rPh' || (name === 'strike' && isTrue(getAttributes().val ?? '1'))) isSkipped = true;
    isInText = (name === 'v' || name === 't') && !isSkipped;
    open(name, getAttributes);
  });
  parser.on('closeTag', (tag) => {
    const name = toName(tag);
    if (name === 'rPh' || name === 'r') isSkipped = false;
    isInText = false;
    close(name, text);
  });
  parser.on('text', (more) => {
    if (isInText) text += decodeXML(more);
  });
  parser.on('cdata', (more) => {
    if (isInText) text += more;
  });
  parser.parse(xml);
}

function listElements(xml: string, wanted: string): Attributes[] {
  const found: Attributes[] = [];
  scan(xml, (name, getAttributes) => name === wanted && found.push(getAttributes()));
  return found;
}

/** Excel writes `1`, and LibreOffice `true`. */
function isTrue(attribute: string | undefined): boolean {
  return attribute === '1' || attribute === 'true';
}

/** A workbook writes a character that XML lacks as `_x000D_`. */
function toCellText(text: string): string {
  return text.replace(/_x([\da-f]{4})_/gi, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 16))).trim();
}

function readStrings(xml: string): string[] {
  const strings: string[] = [];
  scan(
    xml,
    () => {},
    (name, text) => name === 'si' && strings.push(toCellText(text)),
  );
  return strings;
}

function readStyles(xml: string): Style[] {
  const patterns = new Map<string | undefined, string>();
  const struckFonts: boolean[] = [];
  const cellStyles: Attributes[] = [];
  // Conditional formats and named styles have elements of the same names.
  let section = '';
  scan(
    xml,
    (name, getAttributes) => {
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') section = name;
      else if (section === 'numFmts' && name === 'numFmt')
        patterns.set(getAttributes().numFmtId, decodeXML(getAttributes().formatCode ?? ''));
      else if (section === 'fonts' && name === 'font') struckFonts.push(false);
      else if (section === 'fonts' && name === 'strike') struckFonts[struckFonts.length - 1] = isTrue(getAttributes().val ?? '1');
      else if (section === 'cellXfs' && name === 'xf') cellStyles.push(getAttributes());
    },
    (name) => {
      if (name === section) section = '';
    },
  );
  return cellStyles.map(({ numFmtId = '0', fontId = '0' }) => {
    const pattern = patterns.get(numFmtId) ?? (Number(numFmtId) <= BUILT_IN_FORMAT_MAX ? getFormatFromId(Number(numFmtId)) : '');
    let format: CellFormat | undefined;
    return {
      getFormat: () => (format ??= toCellFormat(pattern)),
      isStruck: struckFonts[Number(fontId)] ?? false,
    };
  });
}

function readSheet(xml: string, book: Book, isHidden: boolean): Omit<Sheet, 'name'> {
  const rows: (readonly string[])[] = [];
  const hiddenRows: Row[] = [];
  const hiddenColumns = new Set<number>();
  const struck = new Map<number, number[]>();
  const unformatted = new Map<number, string[]>();
  let row = { number: 0, cells: [] as string[], isHidden: false };
  let [cell, column]: [Attributes, number] = [{}, -1];
  const count = (cells: number) => {
    book.cellCount += Math.max(0, cells);
    if (!(book.cellCount <= CELLS_MAX)) throw tooLarge();
  };
  const open = (name: string, getAttributes: () => Attributes) => {
    if (name === 'c') {
      cell = getAttributes();
      column = cell.r === undefined ? column + 1 : toColumn(cell.r);
    } else if (name === 'row') {
      const { r, hidden, ht } = getAttributes();
      row = { number: Number(r ?? row.number + 1), cells: [], isHidden: isTrue(hidden) || Number(ht) === 0 };
      column = -1;
    } else if (name === 'col') {
      const { min, max, hidden, width } = getAttributes();
      if (!isTrue(hidden) && Number(width) !== 0) return;
      for (let at = Math.max(1, Number(min)); at <= Math.min(Number(max), COLUMNS_MAX); at += 1) hiddenColumns.add(at - 1);
    }
  };
  const addCell = (value: string) => {
    const style = book.styles[Number(cell.s ?? 0)];
    const [plain, shown = plain] = readCell(cell.t, value, style?.getFormat() ?? PLAIN_FORMAT, book);
    if (plain === '') return;
    if (row.number * column > CELLS_MAX) throw tooLarge();
    if (column >= COLUMNS_MAX) throw appError('guests_too_wide', COLUMNS_MAX);
    count(column + 1 - row.cells.length);
    while (row.cells.length < column) row.cells.push('');
    row.cells[column] = shown;
    if (style?.isStruck) ensureRow(struck, row.number).push(column);
    if (shown !== plain) ensureRow(unformatted, row.number)[column] = plain;
  };
  const addRow = ({ number, cells, isHidden }: typeof row) => {
    if (isHidden) return hiddenRows.push({ number, cells });
    count(number - rows.length - 1);
    while (rows.length < number) rows.push(NO_CELLS);
    rows[number - 1] = cells;
  };
  scan(xml, open, (name, text) => {
    if (name === 'c' && text !== '') addCell(text);
    else if (name === 'row' && row.cells.length > 0) addRow(row);
  });
  return { rows, looks: { isHidden, hiddenRows, hiddenColumns, struck, unformatted } };
}

function ensureRow<T>(byRow: Map<number, T[]>, number: number): T[] {
  return byRow.get(number) ?? byRow.set(number, []).get(number)!;
}

/** Returns the position of the column in a reference such as `AB12`, counting from 0. */
function toColumn(reference: string): number {
  let column = 0;
  for (let at = 0; reference[at]! >= 'A'; at += 1) column = column * 26 + Number.parseInt(reference[at]!, 36) - 9;
  return column - 1;
}

/** Returns a cell's text and, if its format adds zeros or text, what a spreadsheet shows. A formula's error counts as an empty cell. */
function readCell(type = 'n', value: string, { isDate, apply }: CellFormat, book: Book): [plain: string, shown?: string | undefined] {
  switch (type) {
    case 'e':
      return [''];
    case 'b':
      return [String(isTrue(value))];
    case 'd':
      return [formatDate(Date.parse(/T[\d:.]+$/.test(value) ? `${value}Z` : value))];
    case 'n': {
      const number = Number(value);
      if (Number.isNaN(number)) throw appError('guests_not_a_table');
      if (isDate) return [formatDate(toTimeMs(number, book.epoch))];
      return [formatNumber(number), isWholeAndExact(number) ? apply?.(number) : undefined];
    }
    default: {
      const text = type === 's' ? book.strings[Number(value)] : toCellText(value);
      if (text === undefined) throw appError('guests_not_a_table');
      return [text, text === '' ? text : apply?.(text)];
    }
  }
}
