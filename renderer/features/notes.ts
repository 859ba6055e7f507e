import type { Note } from '../../shared/domain/reserves';

/** The kinds of notes by importance; the most important has the lowest number. */
const RANK: Readonly<Record<Note['kind'], number>> = {
  sold_twice: 0,
  admitted_twice: 0,
  admitted_invalid: 0,
  event_lost: 1,
  repeated: 2,
  request_cancelled: 3,
  event_cancelled: 4,
  event_closed: 5,
  quota_exceeded: 6,
  clerk_disabled: 7,
  shift_closed: 8,
  price_changed: 9,
  replaced: 10,
};

/** Whether a manager has to act on a note. */
export function isAlarm({ kind }: Note): boolean {
  return RANK[kind] <= RANK.request_cancelled;
}

/**
 * Returns the notes to show to a clerk, the most important first. `replaced` needs no action, so it is shown only if there is no other
 * kind.
 */
export function notesToShow(notes: readonly Note[]): readonly Note[] {
  const others = notes.filter(({ kind }) => kind !== 'replaced');
  return others.length === 0 ? notes : others.sort((a, b) => RANK[a.kind] - RANK[b.kind]);
}
