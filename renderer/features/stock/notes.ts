import type { ReconciliationNote } from '../../../shared/domain/reserves/reserves';

/** What each kind of note about offline sales asks of a clerk, the most important first. One that asks `nothing` is only in the log. */
const NEEDS = {
  sold_twice: 'conflict',
  admitted_twice: 'conflict',
  admitted_invalid: 'conflict',
  event_lost: 'conflict',
  holds_short: 'conflict',
  capacity_raised: 'conflict',
  repeated: 'conflict',
  request_cancelled: 'conflict',
  event_cancelled: 'refund',
  event_closed: 'nothing',
  quota_exceeded: 'nothing',
  clerk_disabled: 'nothing',
  shift_closed: 'nothing',
  price_changed: 'nothing',
  clock_wrong: 'nothing',
  replaced: 'nothing',
} as const satisfies Record<ReconciliationNote['kind'], string>;

/** Whether a note reports a conflict that somebody must look into, such as a ticket that was sold twice. */
export function isConflictNote({ kind }: ReconciliationNote): boolean {
  return NEEDS[kind] === 'conflict';
}

/** Returns the notes on which somebody must act, the most important first. */
export function selectNotesToShow(notes: readonly ReconciliationNote[]): readonly ReconciliationNote[] {
  const rank = ({ kind }: ReconciliationNote) => Object.keys(NEEDS).indexOf(kind);
  return notes.filter(({ kind }) => NEEDS[kind] !== 'nothing').sort((a, b) => rank(a) - rank(b));
}
