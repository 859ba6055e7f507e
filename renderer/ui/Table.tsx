import type { ReactNode } from 'react';

interface TableProps {
  readonly title: string;
  readonly columns: readonly string[];
  /** Each row begins with its name, which is followed by a value for each of the `columns`. */
  readonly rows: readonly (readonly ReactNode[])[];
  readonly hint?: string;
}

/** A table of figures. It is not shown if it has no rows. */
export function Table({ title, columns, rows, hint }: TableProps) {
  if (rows.length === 0) return null;
  return (
    <section className="card breakdown">
      <table className="figures numeric">
        <caption className="visually-hidden">{title}</caption>
        <thead>
          <tr>
            {[title, ...columns].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, ...values], index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can have the same name
            <tr key={index}>
              <th scope="row">{name}</th>
              {columns.map((column, at) => (
                <td key={column}>{values[at]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {hint !== undefined && <p className="note">{hint}</p>}
    </section>
  );
}

/** A cell's content, with a line of notes below it. */
export function Noted({ notes, children }: { notes: readonly (string | false)[]; children: string }) {
  return (
    <span className="flex-column">
      {children}
      {notes.some(Boolean) && <span className="note">{notes.filter(Boolean).join(' · ')}</span>}
    </span>
  );
}
