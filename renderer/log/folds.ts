import type { LogEntryView } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import type { LogWindow } from './logWindow';
import type { Range } from './useLogFilter';

/**
 * The runs of consecutive no-ops in the log, newest first. Each run is collapsed into one row, because every membership change is followed
 * by many no-ops (`ALPHA` of them).
 */
export type Folds = readonly Range[];

/** Returns `folds` extended by the no-ops in `entries`, with adjacent runs merged. */
export function addNoOps(folds: Folds, entries: readonly Pick<LogEntryView, 'slot' | 'kind'>[]): Folds {
  const newRanges = entries.filter(({ kind }) => kind === 'no-op').map(({ slot }) => ({ from: slot, to: slot }));
  const merged: { from: Slot; to: Slot }[] = [];
  for (const { from, to } of [...folds, ...newRanges].sort((a, b) => b.to - a.to)) {
    const previous = merged.at(-1);
    if (previous !== undefined && to >= previous.from - 1) previous.from = Math.min(previous.from, from);
    else merged.push({ from, to });
  }
  return merged;
}

/** A mapping between log slots and the rows of a list, newest first. */
export interface Rows {
  readonly count: number;
  slotsAt(row: number): Range;
  /** Returns the row of this slot or, if the slot is not listed, the row of the next older one. */
  rowAt(slot: Slot): number;
}

/** Returns the rows for a section of the log, with each run of no-ops collapsed into one row. */
export function foldedRows({ newest, oldest }: LogWindow, folds: Folds): Rows {
  const visibleFolds = folds
    .map(({ from, to }) => ({ from: Math.max(from, oldest), to: Math.min(to, newest) }))
    .filter(({ from, to }) => from < to);
  const rowAt = (slot: Slot) => visibleFolds.reduce((row, { from, to }) => row - Math.max(0, to - Math.max(from, slot)), newest - slot);
  const slotsAt = (row: number) => {
    let slot = newest - row;
    for (const fold of visibleFolds) {
      if (slot === fold.to) return fold;
      if (slot < fold.to) slot -= fold.to - fold.from;
    }
    return { from: slot, to: slot };
  };
  return { count: rowAt(oldest) + 1, slotsAt, rowAt };
}

/** Returns one row per slot. `slots` must be in descending order. */
export function listedRows(slots: readonly Slot[]): Rows {
  return {
    count: slots.length,
    slotsAt: (row) => ({ from: slots[row] ?? 0, to: slots[row] ?? 0 }),
    rowAt: (slot) => slots.findLastIndex((other) => other > slot) + 1,
  };
}
