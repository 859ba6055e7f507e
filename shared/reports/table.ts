import type { EventTimes } from '../domain/events/eventTimes';
import type { Catalogue } from '../i18n/catalogue';

/** A value that each output writes in its own way. A string is always text, whatever it looks like. Times are in ms since 1970. */
export type Cell =
  | null
  | string
  | number
  | { readonly cents: number }
  | { readonly at: number }
  | { readonly day: number }
  | { readonly hour: number }
  | { readonly startOf: EventTimes };

/** False stands for a text that is left out. */
export type Phrase = string | false;

export interface Column<Row> {
  readonly label: string;
  /**
   * Where the screen has it, because that is too narrow for all columns: in the row's `name`, as a `note` below that, as a `figure` in a
   * column of its own, or `below` the figure before it. Paper has a `below` in the same place.
   */
  readonly place: 'name' | 'note' | 'figure' | 'below';
  cell(row: Row): Cell;
  /** Says the value without the help of the label, such as "approved by Ann". By default, the value stands alone. */
  phrase?(row: Row): Phrase;
  /** Set if the table ends with this column's total. */
  readonly isSummed?: true;
  /** Set if zero is shown as a dash, so that the other figures catch the eye. */
  readonly isSparse?: true;
  /** Stresses a figure that is not zero, and shows its sign. */
  readonly tone?: 'bad' | 'warn';
  /** Its column in the CSV file, if the table has a `csv`. */
  readonly csv?: keyof Catalogue['csv']['columns'];
}

/** A table of a report. The screen, the PDF and the workbook all lay it out from this. */
export interface ReportTable<Row = unknown> {
  readonly title: string;
  readonly rows: readonly Row[];
  /** The names and notes come first. */
  readonly columns: readonly Column<Row>[];
  /** Remarks on a row. They are the last column of its sheet. */
  notes?(row: Row): readonly Phrase[];
  /** Says whether a row adds up others. */
  isSum?(row: Row): boolean;
  readonly hint?: string;
  /** Set if the figures need a wide page. */
  readonly isWide?: true;
  /** Set if only the files for a spreadsheet have it. */
  readonly isUnprinted?: boolean;
  /** Its name in the CSV file. Without one, `main/reports/exports/exports.ts` has the same rows under the columns that they always had. */
  readonly csv?: string;
}

/** Checks a table's functions against the type of its rows. */
export function defineTable<Row>(rows: readonly Row[], table: Omit<ReportTable<NoInfer<Row>>, 'rows'>): ReportTable<Row> {
  return { ...table, rows };
}

/** Returns the number or the cents in a cell, and 0 for any other. */
export function toFigure(cell: Cell): number {
  return typeof cell === 'number' ? cell : typeof cell === 'object' && cell !== null && 'cents' in cell ? cell.cents : 0;
}

/** Returns the total of each column. Returns null if the table has none, or if they would only repeat a single row. */
export function sumColumns({ rows, columns }: ReportTable): Cell[] | null {
  if (rows.length < 2 || !columns.some(({ isSummed }) => isSummed)) return null;
  return columns.map((column) => {
    const cells = column.isSummed ? rows.map((row) => column.cell(row)).filter((cell) => cell !== null && cell !== '') : [];
    const total = cells.reduce<number>((sum, cell) => sum + toFigure(cell), 0);
    return cells.length === 0 ? null : typeof cells[0] === 'number' ? total : { cents: total };
  });
}
