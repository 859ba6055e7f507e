// Decides which slots of the log the list shows, and which of them share a row.

import { isHousekeeping } from '../../shared/api/housekeeping';
import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { KioskView } from '../../shared/api/service';
import { findBallotLeader, type Slot } from '../../shared/ballot';
import type { SlotRange } from './useLogFilter';

/** A long log is shown in sections of this many rows, because opening it measures each, and browsers limit a scrolling area to 2^25 px. */
export const SECTION_ROWS_MAX = 100_000;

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
export const HOUSEKEEPING = 'housekeeping';

/** A range of consecutive slots that have the same ballot. */
export interface BallotRun extends SlotRange {
  readonly ballot: string;
}

/** A range of consecutive slots that is collapsed into one row. It never spans a change of the ballot. */
interface Fold extends BallotRun {
  /** Identifies what the slots have in common: `NO_OPS`, `HOUSEKEEPING` or, for print entries, the sale, kiosk and clerk. */
  readonly group: string;
}

/**
 * The collapsed ranges of the log, newest first. Collapsing keeps routine entries from flooding the list: a membership change is followed
 * by up to `ALPHA` no-ops, and a sale by several `print` and `confirm` entries.
 */
export type Folds = readonly Fold[];

type FoldableEntry = Pick<LogEntryView, 'slot' | 'ballot' | 'kind' | 'commands'>;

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
  if (commands.length > 0 && commands.every(isHousekeeping)) return HOUSEKEEPING;
  const [group = null, ...others] = commands.map(findPrintGroup);
  return others.every((other) => other === group) ? group : null;
}

/** Returns `folds` with the no-ops, routine prints and housekeeping from `entries` added. */
export function addFolds(folds: Folds, entries: readonly FoldableEntry[]): Folds {
  const newFolds = entries.flatMap((entry) => {
    const group = findGroup(entry);
    return group === null ? [] : [{ from: entry.slot, to: entry.slot, ballot: entry.ballot, group }];
  });
  return mergeRanges([...folds, ...newFolds]);
}

/** Returns `runs` with the ballots of `entries` added, newest first. */
export function addBallotRuns(runs: readonly BallotRun[], entries: readonly Pick<LogEntryView, 'slot' | 'ballot'>[]): readonly BallotRun[] {
  return mergeRanges([...runs, ...entries.map(({ slot, ballot }) => ({ from: slot, to: slot, ballot }))]);
}

/** Merges adjacent ranges that have the same ballot and group, and returns the result newest first. */
function mergeRanges<Range extends BallotRun & Partial<Fold>>(ranges: readonly Range[]): readonly Range[] {
  const merged: Range[] = [];
  for (const range of ranges.toSorted((a, b) => b.to - a.to)) {
    const previous = merged.at(-1);
    if (previous?.ballot === range.ballot && previous.group === range.group && range.to >= previous.from - 1)
      merged[merged.length - 1] = { ...previous, from: Math.min(previous.from, range.from) };
    else merged.push(range);
  }
  return merged;
}

/**
 * Returns the slots that must be loaded to show a row. A collapsed row needs all of its slots, unless they are no-ops.
 */
export function listNeededSlots({ from, to, group = NO_OPS }: RowSlots): readonly Slot[] {
  return group === NO_OPS ? [to] : Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

/** The range of slots that one row shows. */
export interface RowSlots extends SlotRange {
  /** Set if the row collapses its slots. */
  readonly group?: string;
  /** Set if the row announces this ballot's leader. It shows no slot then, and its range is the last slot before the change. */
  readonly newBallot?: string;
}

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
    .filter(({ from, to, group }) => from < to || (from === to && group === HOUSEKEEPING));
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

/**
 * Adds a row to a section's rows wherever the ballot changes. A slot's ballot is that of the proposal that this kiosk holds. Another kiosk
 * may hold the same value from a later leader, and so have the row in another place.
 * @param currentBallot the ballot of the kiosk that leads now, or null. It gets a row even before it has committed anything
 */
export function addLeaderRows(rows: Rows, { newest, oldest }: LogSection, runs: readonly BallotRun[], currentBallot: string | null): Rows {
  const leaderRows = runs
    .flatMap(({ to, ballot }, index) => {
      const next = index === 0 ? { from: newest + 1, ballot: currentBallot ?? ballot } : runs[index - 1]!;
      const isChange = next.from === to + 1 && next.ballot !== ballot && findBallotLeader(next.ballot) !== null;
      return isChange && to >= oldest && to <= newest ? [{ from: to, to, newBallot: next.ballot }] : [];
    })
    .map((slots, index) => ({ slots, row: rows.findRowOfSlot(slots.to) + index }));
  return {
    count: rows.count + leaderRows.length,
    getRowSlots: (row) =>
      leaderRows.find((other) => other.row === row)?.slots ?? rows.getRowSlots(row - leaderRows.filter((other) => other.row < row).length),
    findRowOfSlot: (slot) => rows.findRowOfSlot(slot) + leaderRows.filter(({ slots }) => slots.to >= slot).length,
  };
}

/** Returns one row per slot, except that the print entries of a sale share one. `slots` must be in descending order. */
export function createFilteredRows(slots: readonly Slot[], folds: Folds): Rows {
  const printFolds = folds.filter(({ group }) => group !== NO_OPS && group !== HOUSEKEEPING);
  const rows: RowSlots[] = [];
  for (const slot of slots) {
    const previous = rows.at(-1);
    const fold = previous?.from === slot + 1 && printFolds.find(({ from, to }) => from <= slot && previous.to <= to);
    if (fold) rows[rows.length - 1] = { from: slot, to: previous.to, group: fold.group };
    else rows.push({ from: slot, to: slot });
  }
  return {
    count: rows.length,
    getRowSlots: (row) => rows[row] ?? { from: 0, to: 0 },
    findRowOfSlot: (slot) => rows.findLastIndex(({ from }) => from > slot) + 1,
  };
}

/** The layout of the list, as far as it is known from the pages loaded so far. */
export interface LogLayout {
  readonly firstSlot: Slot;
  readonly folds: Folds;
  readonly ballots: readonly BallotRun[];
}

/**
 * Returns the rows of the list.
 * @param matches the slots that the filter has found, or null without a filter
 * @param ballot what `findLeadingBallot` says
 */
export function listRows(layout: LogLayout, applied: Slot, anchor: Slot | null, matches: readonly Slot[] | null, ballot: string | null) {
  if (matches !== null) return createFilteredRows(matches, layout.folds);
  const section = findLogSection(layout.firstSlot, applied, anchor);
  return addLeaderRows(createFoldedRows(section, layout.folds), section, layout.ballots, anchor === null ? ballot : null);
}

/** Returns the leader's ballot, or null. A candidate has a ballot too, but the kiosk sells only once it has won. */
export function findLeadingBallot({ connection, ballot, leader }: Pick<KioskView, 'connection' | 'ballot' | 'leader'>): string | null {
  return connection === 'selling' && findBallotLeader(ballot) === leader ? ballot : null;
}

/** Where the list is: its section's anchor, the slot that it is still to scroll to, and the slot that was asked for but does not exist. */
export const AT_NEWEST: Readonly<Record<'anchor' | 'target' | 'missing', Slot | null>> = { anchor: null, target: null, missing: null };

export function planJump(slot: Slot, firstSlot: Slot, applied: Slot, anchor: Slot | null): typeof AT_NEWEST {
  const target = Math.max(firstSlot, Math.min(slot, applied));
  return { anchor: findAnchor(target, firstSlot, applied, anchor), target, missing: target === slot ? null : slot };
}
