import { type ReactNode, useState } from 'react';
import { type Cell, type Column, type Phrase, type ReportTable, sumColumns, toFigure } from '../../shared/reports/table';
import { NONE, type ReportText } from '../../shared/reports/text';
import { describeEventDate, formatHour } from '../ui/format';
import { Pager } from '../ui/Pager';
import { Noted, Phrases, Sum, Table, type TableProps } from '../ui/Table';

/** The thousands of rows of ten seasons would hold up the page for so long that it counts as hung. */
const ROWS_PER_PAGE = 100;

interface Props {
  readonly table: ReportTable;
  readonly text: ReportText;
}

export function formatCell(cell: Cell, text: ReportText): string {
  if (cell === null || typeof cell === 'string') return cell ?? '';
  if (typeof cell === 'number') return text.number(cell);
  if ('cents' in cell) return text.money(cell.cents);
  if ('at' in cell) return text.time(cell.at);
  if ('day' in cell) return text.day(cell.day);
  return 'hour' in cell ? formatHour(cell.hour, text.timeZone) : describeEventDate(cell.startOf, text.timeZone);
}

/** On paper, an event has only its day, which leaves room for its name. */
function formatBriefly(cell: Cell, text: ReportText): string {
  const event = typeof cell === 'object' && cell !== null && 'startOf' in cell ? cell.startOf : undefined;
  return event?.starts === undefined || event.postponed ? formatCell(cell, text) : text.day(Date.parse(event.starts));
}

function toPhrase(column: Column<unknown>, row: unknown, text: ReportText): Phrase {
  return column.phrase?.(row) ?? formatCell(column.cell(row), text);
}

function renderFigure({ isSparse, tone }: Column<unknown>, cell: Cell, text: ReportText): ReactNode {
  if (cell === null || (isSparse && toFigure(cell) === 0)) return NONE;
  const figure = formatCell(cell, text);
  return tone === undefined ? figure : <strong className={`text-${tone}`}>{toFigure(cell) > 0 ? `+${figure}` : figure}</strong>;
}

/** Returns the figures of a row, each with what stands below it. */
function renderFigures({ table: { columns }, text }: Props, row: unknown): ReactNode[] {
  return columns.flatMap((column, index) => {
    if (column.place !== 'figure') return [];
    const [figure, next] = [renderFigure(column, column.cell(row), text), columns[index + 1]];
    return next?.place === 'below' ? (
      <Noted key={column.label} notes={[toPhrase(next, row, text)]}>
        {figure}
      </Noted>
    ) : (
      figure
    );
  });
}

/** Returns the figures of the row of totals, or null if there is none. */
function renderTotals({ table, text }: Props): ReactNode[] | null {
  const totals = sumColumns(table);
  return (
    totals &&
    table.columns.flatMap((column, index) =>
      column.place !== 'figure' ? [] : [column.isSummed ? <Sum key={column.label}>{renderFigure(column, totals[index]!, text)}</Sum> : ''],
    )
  );
}

/** Lays out one page of a table for the screen, where its names and notes share the first column. The totals are those of all pages. */
function toScreenTable(table: ReportTable, text: ReportText, page = 0): TableProps {
  const { title, columns, hint, isWide } = table;
  const listPhrases = (place: 'name' | 'note', row: unknown) =>
    columns.flatMap((column) => (column.place === place && toPhrase(column, row, text)) || []);
  const rows: ReactNode[][] = table.rows.slice(page * ROWS_PER_PAGE, (page + 1) * ROWS_PER_PAGE).map((row) => {
    const names = listPhrases('name', row);
    return [
      <Noted key="name" notes={[...listPhrases('note', row), ...(table.notes?.(row) ?? [])]}>
        {names.length === 1 ? names[0] : <Phrases phrases={names} />}
      </Noted>,
      ...renderFigures({ table, text }, row),
    ];
  });
  const totals = renderTotals({ table, text });
  return {
    title,
    columns: columns.flatMap(({ place, label }) => (place === 'figure' ? label : [])),
    rows: totals === null ? rows : [...rows, [<Sum key="name">{text.messages.common.total}</Sum>, ...totals]],
    hint,
    ...(isWide && { wide: true }),
  };
}

export function ScreenTable({ table, text }: Props) {
  const [chosenPage, setPage] = useState(0);
  const count = Math.ceil(table.rows.length / ROWS_PER_PAGE);
  // Another period may have fewer pages.
  const page = chosenPage < count ? chosenPage : 0;
  return (
    <Table {...toScreenTable(table, text, page)}>
      <Pager page={page} count={count} onPage={setPage} />
    </Table>
  );
}

/** Lays out a table for the PDF, with the columns of its sheet. A row's notes have a line of their own. */
export function PaperTable({ table, text }: Props) {
  const names = table.columns.filter(({ place }) => place === 'name' || place === 'note');
  const figures = table.columns.filter(({ place }) => place === 'figure');
  const totals = renderTotals({ table, text });
  const renderCells = (cells: ReactNode[]) => figures.map(({ label }, index) => <td key={label}>{cells[index]}</td>);
  return (
    <section className="report-table" data-table={table.title} data-wide={table.isWide}>
      <table>
        <thead>
          <tr>
            <th colSpan={names.length + figures.length} className="report-table-title">
              {table.title}
            </th>
          </tr>
          <tr>
            {[...names, ...figures].map(({ label, place }) => (
              <th key={label} scope="col" data-place={place}>
                {label}
              </th>
            ))}
          </tr>
        </thead>
        {table.rows.map((row, index) => {
          const notes = table.notes?.(row).filter(Boolean) ?? [];
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can be the same
            <tbody key={index} data-sum={table.isSum?.(row)}>
              <tr>
                {names.map((column) => (
                  <td key={column.label} data-place="name" data-text={typeof column.cell(row) === 'string'}>
                    {formatBriefly(column.cell(row), text)}
                  </td>
                ))}
                {renderCells(renderFigures({ table, text }, row))}
              </tr>
              {notes.length > 0 && (
                <tr>
                  <td colSpan={names.length + figures.length} data-place="notes" className="note">
                    <Phrases phrases={notes} />
                  </td>
                </tr>
              )}
            </tbody>
          );
        })}
        {totals !== null && (
          <tbody data-sum>
            <tr>
              <td colSpan={names.length} data-place="name">
                {text.messages.common.total}
              </td>
              {renderCells(totals)}
            </tr>
          </tbody>
        )}
      </table>
      {table.hint && <p className="note">{table.hint}</p>}
    </section>
  );
}
