// The rule of every list with ticks: a tap toggles the rows that its control stands for, and leaves all others as they are.

import { messages } from '../messages';
import { Button } from './Button';

export interface Tick {
  readonly checked: boolean;
  readonly onChecked: (checked: boolean) => void;
}

/** Returns the props of the control for one row, or for all. It is checked only if each of its rows is. */
export type Ticks<Row> = (rows: readonly Row[]) => Tick;

export function bindTicks<Row>(isTicked: (row: Row) => boolean, onTick: (rows: readonly Row[], checked: boolean) => void): Ticks<Row> {
  return (rows) => ({ checked: rows.length > 0 && rows.every(isTicked), onChecked: (checked) => onTick(rows, checked) });
}

/** Like `bindTicks`, for a form that keeps a list of its ticked rows. */
export function bindTickedRows<Row>(ticked: Iterable<Row>, onChange: (ticked: Row[]) => void): Ticks<Row> {
  const old = new Set(ticked);
  return bindTicks(
    (row) => old.has(row),
    (rows, checked) => {
      const next = new Set(old);
      for (const row of rows) next[checked ? 'add' : 'delete'](row);
      onChange([...next]);
    },
  );
}

/** Ticks all of `rows`, or unticks them if they all are ticked. */
export function AllButton<Row>({ ticks, rows }: { ticks: Ticks<Row>; rows: readonly Row[] }) {
  const { checked, onChecked } = ticks(rows);
  return (
    <Button disabled={rows.length === 0} onClick={() => onChecked(!checked)}>
      {checked ? messages.calendar.selectNone : messages.calendar.selectAll(rows.length)}
    </Button>
  );
}
