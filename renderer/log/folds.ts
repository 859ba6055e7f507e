import type { LogEntryView } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import type { LogWindow } from './logWindow';
import type { Range } from './useLogFilter';

/** Runs of no-ops, newest first. Each takes one row of the list: a membership change alone is followed by ALPHA no-ops. */
export type Folds = readonly Range[];

/** Adds the no-ops among these entries. Runs that touch become one. */
export function addNoOps(folds: Folds, entries: readonly Pick<LogEntryView, 'slot' | 'kind'>[]): Folds {
  const found = entries.filter(({ kind }) => kind === 'no-op').map(({ slot }) => ({ from: slot, to: slot }));
  const merged: { from: Slot; to: Slot }[] = [];
  for (const { from, to } of [...folds, ...found].sort((a, b) => b.to - a.to)) {
    const above = merged.at(-1);
    if (above !== undefined && to >= above.from - 1) above.from = Math.min(above.from, from);
    else merged.push({ from, to });
  }
  return merged;
}

/** Which slots are in which row of a list, newest first. */
export interface Rows {
  readonly count: number;
  slotsAt(row: number): Range;
  /** The row of this slot, or of the next older one in the list. */
  rowAt(slot: Slot): number;
}

/** A section of the log with its no-ops folded. */
export function foldedRows({ newest, oldest }: LogWindow, folds: Folds): Rows {
  const inside = folds
    .map(({ from, to }) => ({ from: Math.max(from, oldest), to: Math.min(to, newest) }))
    .filter(({ from, to }) => from < to);
  const rowAt = (slot: Slot) => inside.reduce((row, { from, to }) => row - Math.max(0, to - Math.max(from, slot)), newest - slot);
  const slotsAt = (row: number) => {
    let slot = newest - row;
    for (const fold of inside) {
      if (slot === fold.to) return fold;
      if (slot < fold.to) slot -= fold.to - fold.from;
    }
    return { from: slot, to: slot };
  };
  return { count: rowAt(oldest) + 1, slotsAt, rowAt };
}

/** A row for each of these slots, which are newest first. */
export function listedRows(slots: readonly Slot[]): Rows {
  return {
    count: slots.length,
    slotsAt: (row) => ({ from: slots[row] ?? 0, to: slots[row] ?? 0 }),
    rowAt: (slot) => slots.findLastIndex((other) => other > slot) + 1,
  };
}
