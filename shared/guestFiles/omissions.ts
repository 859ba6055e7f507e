// Names what an import leaves out of a workbook, because its sender has hidden it or struck it through.

import { formatPlace, type Table, toOneLine } from './layout';
import { isHiddenColumn, isStruck, type Row } from './sheet';

/** How many rows or columns of a kind are named. */
const NAMED_MAX = 20;

export interface Omission {
  readonly kind: 'hiddenRows' | 'struckRows' | 'hiddenColumns';
  readonly count: number;
  /** The first few: a column's name, or a row's place with its code or guest. */
  readonly named: readonly { readonly row?: number | string; readonly name: string }[];
}

export interface ReadTable {
  readonly table: Table;
  /** The column of codes or of guests. */
  readonly column: number;
  /** The columns that are read even if they are hidden, because somebody has chosen them, or is asked about them. */
  readonly used: readonly string[];
}

export function listOmissions(tables: readonly ReadTable[]): Omission[] {
  const nameRows = ({ table, column }: ReadTable, rows: readonly Row[]) =>
    rows.map(({ number, cells }) => ({ row: formatPlace({ number, table }), name: toOneLine(cells[column] || cells.find(Boolean) || '') }));
  const found: Record<Omission['kind'], (read: ReadTable) => Omission['named']> = {
    hiddenRows: (read) => nameRows(read, read.table.sheet.looks?.hiddenRows ?? []),
    struckRows: (read) =>
      nameRows(
        read,
        read.table.rows.filter((row) => isStruck(read.table.sheet, row, read.column)),
      ),
    hiddenColumns: ({ table: { sheet, names }, used }) =>
      names.flatMap((name, column) => (isHiddenColumn(sheet, column) && !used.includes(name) ? { name } : [])),
  };
  return (Object.keys(found) as Omission['kind'][]).flatMap((kind) => {
    const all = tables.flatMap(found[kind]);
    return all.length === 0 ? [] : { kind, count: all.length, named: all.slice(0, NAMED_MAX) };
  });
}
