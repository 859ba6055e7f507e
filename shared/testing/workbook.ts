import { strToU8, zipSync } from 'fflate';

/** A text, or the XML of a cell's attributes and value, as `numberCell` and `dateCell` return it. */
type Cell = string | { readonly xml: string };

export const numberCell = (value: string): Cell => ({ xml: `><v>${value}</v>` });
/** `time` is a local time such as `2027-10-03T19:00`. */
export const dateCell = (time: string): Cell => ({ xml: ` s="1"><v>${Date.parse(`${time}Z`) / 86_400_000 + 25_569}</v>` });

/** Returns an xlsx file. A sheet is its rows, of at most 26 cells, or the XML of its data. */
export function buildWorkbook(...sheets: readonly (readonly (readonly Cell[])[] | string)[]): Uint8Array {
  const relationships = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const forEachSheet = (format: (id: number) => string) => sheets.map((_, index) => format(index + 1)).join('');
  const formatCell = (cell: Cell, column: number, row: number) =>
    `<c r="${String.fromCharCode(65 + column)}${row}"${typeof cell === 'string' ? ` t="inlineStr"><is><t>${cell}</t></is>` : cell.xml}</c>`;
  const formatRow = (cells: readonly Cell[], index: number) =>
    `<row r="${index + 1}">${cells.map((cell, column) => formatCell(cell, column, index + 1)).join('')}</row>`;
  const parts = {
    'xl/workbook.xml': `<workbook xmlns:r="${relationships}"><sheets>${forEachSheet((id) => `<sheet name="S${id}" sheetId="${id}" r:id="r${id}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${forEachSheet((id) => `<Relationship Id="r${id}" Type="${relationships}/worksheet" Target="worksheets/sheet${id}.xml"/>`)}</Relationships>`,
    'xl/styles.xml': '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
    ...Object.fromEntries(
      sheets.map((rows, index) => [
        `xl/worksheets/sheet${index + 1}.xml`,
        `<worksheet><sheetData>${typeof rows === 'string' ? rows : rows.map(formatRow).join('')}</sheetData></worksheet>`,
      ]),
    ),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])), { level: 1 });
}
