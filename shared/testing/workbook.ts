import { strToU8, zipSync } from 'fflate';

/** A text, or the XML of a cell's attributes and value, as `numberCell` and `dateCell` return it. */
type Cell = string | { readonly xml: string };

export const numberCell = (value: string): Cell => ({ xml: `><v>${value}</v>` });
/** `time` is a local time such as `2027-10-03T19:00`. */
export const dateCell = (time: string): Cell => ({ xml: ` s="1"><v>${Date.parse(`${time}Z`) / 86_400_000 + 25_569}</v>` });

/** A number or a text with one of the `formats` of a workbook, by its position. */
export const formattedCell = (value: number | string, format = 0): Cell => ({
  xml: ` s="${format + 3}"${typeof value === 'number' ? `><v>${value}</v>` : ` t="inlineStr"><is><t>${value}</t></is>`}`,
});
export const struckCell = (text: string): Cell => ({ xml: ` s="2" t="inlineStr"><is><t>${text}</t></is>` });

/** How a workbook is shown. Rows, columns and sheets count from 1, and the rows and columns are those of each sheet. */
export interface WorkbookLooks {
  readonly formats?: readonly string[];
  readonly hiddenRows?: readonly number[];
  readonly hiddenColumns?: readonly number[];
  readonly hiddenSheets?: readonly number[];
  readonly date1904?: string;
  /** Excel writes `1`, and LibreOffice `true`. */
  readonly yes?: '1' | 'true';
}

type TestSheet = readonly (readonly Cell[])[] | string;

/** Returns an xlsx file. A sheet is its rows, of at most 26 cells, or the XML of its data. */
export function buildWorkbook(...sheets: readonly TestSheet[]): Uint8Array {
  return buildShownWorkbook({}, ...sheets);
}

export function buildShownWorkbook(looks: WorkbookLooks, ...sheets: readonly TestSheet[]): Uint8Array {
  const { formats = [], hiddenRows = [], hiddenColumns = [], hiddenSheets = [], date1904 = 'false', yes = '1' } = looks;
  const relationships = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const forEachSheet = (format: (id: number) => string) => sheets.map((_, index) => format(index + 1)).join('');
  const formatCell = (cell: Cell, column: number, row: number) =>
    `<c r="${String.fromCharCode(65 + column)}${row}"${typeof cell === 'string' ? ` t="inlineStr"><is><t>${cell}</t></is>` : cell.xml}</c>`;
  const formatRow = (cells: readonly Cell[], index: number) =>
    `<row r="${index + 1}"${hiddenRows.includes(index + 1) ? ` hidden="${yes}"` : ''}>${cells.map((cell, column) => formatCell(cell, column, index + 1)).join('')}</row>`;
  const parts = {
    'xl/workbook.xml': `<workbook xmlns:r="${relationships}"><workbookPr date1904="${date1904}"/><sheets>${forEachSheet((id) => `<sheet name="S${id}" sheetId="${id}" state="${hiddenSheets.includes(id) ? 'hidden' : 'visible'}" r:id="r${id}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${forEachSheet((id) => `<Relationship Id="r${id}" Type="${relationships}/worksheet" Target="worksheets/sheet${id}.xml"/>`)}</Relationships>`,
    'xl/styles.xml': `<styleSheet><numFmts>${formats.map((code, at) => `<numFmt numFmtId="${164 + at}" formatCode="${code.replaceAll('"', '&quot;')}"/>`).join('')}</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/><xf fontId="1"/>${formats.map((_, at) => `<xf numFmtId="${164 + at}"/>`).join('')}</cellXfs></styleSheet>`,
    ...Object.fromEntries(
      sheets.map((rows, index) => [
        `xl/worksheets/sheet${index + 1}.xml`,
        `<worksheet><cols>${hiddenColumns.map((at) => `<col min="${at}" max="${at}" hidden="${yes}"/>`).join('')}</cols><sheetData>${typeof rows === 'string' ? rows : rows.map(formatRow).join('')}</sheetData></worksheet>`,
      ]),
    ),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])), { level: 1 });
}
