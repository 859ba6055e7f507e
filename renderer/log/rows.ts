// Decides which slots of the log the list shows, and which of them share a row.

import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import type { SlotRange } from './useLogFilter';

/** Browsers limit a scrolling area to 2^25 px, so a long log is shown in sections of this many rows. */
export const SECTION_ROWS_MAX = 400_000;

/** The slots in the scrolling list, from `newest` down to `oldest`. */
interface LogSection {
  readonly newest: Slot;
  readonly oldest: Slot;
}

/**
 * Returns the section of the log to display. It ends at the slot `anchor`, or at the last applied slot if `anchor` is null. For an empty
 * log, `newest` is 0 and `oldest` is 1.
 */
export function findLogSection(firstSlot: Slot, applied: Slot, anchor: Slot | null): LogSection {
  const newest = Math.min(anchor ?? applied, applied);
  return { newest, oldest: Math.max(firstSlot, newest - SECTION_ROWS_MAX + 1) };
}

/** Returns an anchor for `findLogSection` such that the listed section contains `slot`. The current anchor is kept if possible. */
export function findAnchor(slot: Slot, firstSlot: Slot, applied: Slot, anchor: Slot | null): Slot | null {
  const { newest, oldest } = findLogSection(firstSlot, applied, anchor);
  if (slot >= oldest && slot <= newest) return anchor;
  const next = slot + SECTION_ROWS_MAX / 2;
  return next >= applied ? null : next;
}

export const NO_OPS = 'no-ops';

/** A range of consecutive slots that is collapsed into one row. */
interface Fold extends SlotRange {
  /** Identifies what the slots have in common. It is `NO_OPS` for no-ops. For print entries, it combines the sale, kiosk and clerk. */
  readonly group: string;
}

/**
 * The collapsed ranges of the log, newest first. Collapsing keeps routine entries from flooding the list: a membership change is followed
 * by up to `ALPHA` no-ops, and a sale by several `print` and `confirm` entries.
 */
export type Folds = readonly Fold[];

type FoldableEntry = Pick<LogEntryView, 'slot' | 'kind' | 'commands'>;

/**
 * Returns the grouping key for a command that prints or confirms original tickets. Returns null for any other command, so that refusals,
 * copies, receipts and failed prints are never collapsed.
 */
function findPrintGroup(command: LoggedCommand): string | null {
  if (command.op !== 'print' && command.op !== 'confirm') return null;
  if (!command.result.ok || command.result.duplicate || command.receipt || command.offline !== undefined) return null;
  const isRoutine = command.op === 'confirm' ? !command.missing : command.result.copies.every((copy) => copy === 0);
  return isRoutine ? `${command.sale} ${command.kiosk} ${command.clerk}` : null;
}

function findGroup({ kind, commands }: FoldableEntry): string | null {
  if (kind === 'no-op') return NO_OPS;
  const [group = null, ...others] = commands.map(findPrintGroup);
  return others.every((other) => other === group) ? group : null;
}

/** Returns `folds` with the no-ops and routine prints from `entries` added. Adjacent ranges with the same group are merged. */
export function addFolds(folds: Folds, entries: readonly FoldableEntry[]): Folds {
  const newFolds = entries.flatMap((entry) => {
    const group = findGroup(entry);
    return group === null ? [] : [{ from: entry.slot, to: entry.slot, group }];
  });
  const merged: { from: Slot; to: Slot; group: string }[] = [];
  for (const { from, to, group } of [...folds, ...newFolds].sort((a, b) => b.to - a.to)) {
    const previous = merged.at(-1);
    if (previous?.group === group && to >= previous.from - 1) previous.from = Math.min(previous.from, from);
    else merged.push({ from, to, group });
  }
  return merged;
}

/**
 * Returns the slots that must be loaded to show a row. A collapsed row of prints needs all of its slots. Other rows need only the newest.
 */
export function listNeededSlots({ from, to, group = NO_OPS }: RowSlots): readonly Slot[] {
  return group === NO_OPS ? [to] : Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

/** The range of slots that one row shows. `group` is set only if the row collapses several slots. */
export type RowSlots = SlotRange & Partial<Fold>;

/** A mapping between log slots and the rows of a list, newest first. */
export interface Rows {
  readonly count: number;
  getRowSlots(row: number): RowSlots;
  /** Returns the row that shows `slot`. If the slot is not listed, returns the row of the nearest older slot. */
  findRowOfSlot(slot: Slot): number;
}

/** Returns the rows for a section of the log, with each fold collapsed into one row. */
export function createFoldedRows({ newest, oldest }: LogSection, folds: Folds): Rows {
  const visibleFolds = folds
    .map(({ from, to, group }) => ({ from: Math.max(from, oldest), to: Math.min(to, newest), group }))
    .filter(({ from, to }) => from < to);
  const findRowOfSlot = (slot: Slot) =>
    visibleFolds.reduce((row, { from, to }) => row - Math.max(0, to - Math.max(from, slot)), newest - slot);
  const getRowSlots = (row: number) => {
    let slot = newest - row;
    for (const fold of visibleFolds) {
      if (slot === fold.to) return fold;
      if (slot < fold.to) slot -= fold.to - fold.from;
    }
    return { from: slot, to: slot };
  };
  return { count: findRowOfSlot(oldest) + 1, getRowSlots, findRowOfSlot };
}

/** Returns one row per slot. `slots` must be in descending order. */
export function createFilteredRows(slots: readonly Slot[]): Rows {
  return {
    count: slots.length,
    getRowSlots: (row) => ({ from: slots[row] ?? 0, to: slots[row] ?? 0 }),
    findRowOfSlot: (slot) => slots.findLastIndex((other) => other > slot) + 1,
  };
}
