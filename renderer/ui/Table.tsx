import { Fragment, type ReactNode, use } from 'react';
import { IsPaper } from './paper';

export interface TableProps {
  readonly title: string;
  readonly columns: readonly string[];
  /** Each row begins with its name, which is followed by a value for each of the `columns`. */
  readonly rows: readonly (readonly ReactNode[])[];
  readonly hint?: ReactNode;
  /** Set if the columns need a wide page. On a narrower one, each row has its labelled figures below its name. */
  readonly wide?: true;
  readonly className?: string;
  /** Stands below the rows, such as a `Pager`. */
  readonly children?: ReactNode;
}

/** A table of figures. It is not shown if it has no rows. */
export function Table({ title, columns, rows, hint, wide, className = '', children }: TableProps) {
  if (rows.length === 0) return null;
  const isPaper = use(IsPaper);
  const note = hint && <p className="note">{hint}</p>;
  return (
    <section className={isPaper ? className : `card breakdown ${className}`} data-table={title} data-wide={wide}>
      <table className={isPaper ? undefined : 'figures numeric'}>
        {!isPaper && <caption className="visually-hidden">{title}</caption>}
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
                <td key={column} data-label={column}>
                  {values[at]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {children}
      {note}
    </section>
  );
}

/** A line of values, each below its label. */
export function Facts({ facts }: { facts: readonly (readonly [label: string, value: ReactNode])[] }) {
  return (
    <dl className="facts cluster">
      {facts.map(([label, value]) => (
        <div key={label}>
          <dt className="label">{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export interface Tile {
  readonly label: string;
  readonly value: string;
  readonly tone?: 'good' | 'warn' | 'bad' | undefined;
  readonly note?: string | false;
  readonly warning?: string | false;
}

/** The main figures of a page, in large type. */
export function Tiles({ tiles }: { tiles: readonly Tile[] }) {
  if (tiles.length === 0) return null;
  return (
    <ul className="tiles">
      {tiles.map(({ label, value, tone, note, warning }) => (
        <li key={label} className="card tile flex-column">
          <span className="label">{label}</span>
          <strong className={tone && `text-${tone}`}>{value}</strong>
          {note && <span className="note">{note}</span>}
          {warning && <span className="text-warn semibold">{warning}</span>}
        </li>
      ))}
    </ul>
  );
}

/** The name or a figure of a row that adds up others. */
export function Sum({ children }: { children: ReactNode }) {
  return <strong className="sum">{children}</strong>;
}

/** A cell's content, with a line of notes below it. */
export function Noted({ notes, children }: { notes: readonly (string | false)[]; children: ReactNode }) {
  return (
    <span className="flex-column">
      <span>{children}</span>
      {notes.some(Boolean) && (
        <span className="note">
          <Phrases phrases={notes} />
        </span>
      )}
    </span>
  );
}

/** Like `joinFacts`, but a line breaks within a phrase only if that is longer than the line. */
export function Phrases({ phrases }: { phrases: readonly (string | false)[] }) {
  return phrases.filter(Boolean).map((phrase, index, all) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the phrases have no state, and two of them can be the same
    <Fragment key={index}>
      {index > 0 && ' '}
      <span className="phrase">{index < all.length - 1 ? `${phrase} ·` : phrase}</span>
    </Fragment>
  ));
}
