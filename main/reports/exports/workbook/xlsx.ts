import writeXlsxFile, { type Cell, type CellObject, type Feature, type FileContent } from 'write-excel-file/node';
import type { SheetFormat } from '../../../../shared/domain/sales/paper';

/**
 * A cell as it passes to the thread that writes the file. A string is text. The others are numbers, with the format that shows them as an
 * amount or a date.
 */
export type SheetCell = null | string | number | readonly [value: number, format: string];

/** Some rows of a sheet. The parts of a sheet follow each other, and the first one begins with its head. */
export interface SheetPart {
  readonly sheet: string;
  /** The paper of the site's region. The part with the head has it. */
  readonly paper?: SheetFormat;
  readonly rows: readonly { readonly cells: readonly SheetCell[]; readonly isBold?: boolean }[];
}

/** In characters. A longer text runs on into the next cell if that is empty. */
const COLUMN_WIDTH_MAX = 60;
/** Room for the padding, and for bold and wide letters. */
const COLUMN_MARGIN = 3;

/** Every spreadsheet program has this font, or one with the same widths. */
const FONT = { fontFamily: 'Arial', fontSize: 10 };
/** The numbers of the paper sizes in ECMA-376, part 1, section 18.3.1.63. */
const PAPER_SIZES: Readonly<Record<SheetFormat, number>> = { letter: 1, a4: 9 };

/** Returns the bytes of an xlsx file. This blocks its thread for as long as it takes. */
export function writeXlsx(parts: readonly SheetPart[]): Promise<Uint8Array> {
  const sheets = [...new Set(parts.map(({ sheet }) => sheet))].map((sheet) => {
    const rows = parts.flatMap((part) => (part.sheet === sheet ? part.rows : []));
    const widths: number[] = [];
    for (const { cells } of rows) for (const [index, cell] of cells.entries()) widths[index] = Math.max(widths[index] ?? 0, measure(cell));
    const isFigure = (index: number) => rows.some(({ cells }) => cells[index] != null && typeof cells[index] !== 'string');
    const head = rows[0]!.cells.map((cell, index) => toCell(cell, { fontWeight: 'bold', ...(isFigure(index) && { align: 'right' }) }));
    return {
      sheet,
      data: [head, ...rows.slice(1).map(({ cells, isBold }) => cells.map((cell) => toCell(cell, isBold ? { fontWeight: 'bold' } : null)))],
      columns: widths.map((width) => ({ width: Math.min(width + COLUMN_MARGIN, COLUMN_WIDTH_MAX) })),
      stickyRowsCount: 1,
      orientation: 'landscape' as const,
    };
  });
  return writeXlsxFile(sheets, { ...FONT, features: [setPaperSize(parts[0]?.paper ?? 'a4')] }).toBuffer();
}

/** The library has no option for this, and always says A4. */
function setPaperSize(paper: SheetFormat): Feature<FileContent | string> {
  const transformElementAttributes = (tag: string, attributes: Record<string, string | number>) =>
    tag === 'pageSetup' ? { ...attributes, paperSize: PAPER_SIZES[paper] } : attributes;
  return { files: { transform: { 'xl/worksheets/sheet{id}.xml': { transformElementAttributes } } } };
}

/** Estimates a cell's width in characters. A spreadsheet shows ### for a number that does not fit. */
function measure(cell: SheetCell): number {
  if (cell === null || typeof cell !== 'object') return String(cell ?? '').length;
  const [value, format] = cell;
  const length = format.replace(/["\\]/g, '').length;
  return format.includes('#') ? length + Math.max(0, String(Math.trunc(value)).length - 2) : length;
}

function toCell(cell: SheetCell, style: Pick<CellObject, 'fontWeight' | 'align'> | null): Cell {
  if (cell === null || cell === '') return null;
  if (typeof cell === 'object') return { value: cell[0], format: cell[1], ...style };
  // With the format for text, a cell such as 007 also stays text when somebody edits it.
  if (typeof cell === 'string' && /^\P{L}|^\p{L}+\W*\d/u.test(cell)) return { value: cell, format: '@', ...style };
  return style === null ? cell : { value: cell, ...style };
}
