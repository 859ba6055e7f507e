import type { ReconciliationNote } from '../../shared/domain/reserves';

/** The display priority of each kind of note about offline sales. A lower number is more important. */
const PRIORITY: Readonly<Record<ReconciliationNote['kind'], number>> = {
  sold_twice: 0,
  admitted_twice: 0,
  admitted_invalid: 0,
  event_lost: 1,
  holds_short: 1,
  capacity_raised: 1,
  repeated: 2,
  request_cancelled: 3,
  event_cancelled: 4,
  event_closed: 5,
  quota_exceeded: 6,
  clerk_disabled: 7,
  shift_closed: 8,
  price_changed: 9,
  clock_wrong: 10,
  replaced: 11,
};

/** Whether a note reports a conflict that somebody must look into, such as a ticket that was sold twice. */
export function isConflictNote({ kind }: ReconciliationNote): boolean {
  return PRIORITY[kind] <= PRIORITY.request_cancelled;
}

/**
 * Returns the notes to show to a clerk, the most important first. Notes of the kind `replaced` need no action, so they are shown only if
 * there are no other notes.
 */
export function selectNotesToShow(notes: readonly ReconciliationNote[]): readonly ReconciliationNote[] {
  const actionableNotes = notes.filter(({ kind }) => kind !== 'replaced');
  return actionableNotes.length === 0 ? notes : actionableNotes.sort((a, b) => PRIORITY[a.kind] - PRIORITY[b.kind]);
}
