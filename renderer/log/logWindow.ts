import type { Slot } from '../../shared/ballot';

/** Browsers limit a scrolling area to 2^25 px, so a long log is shown in sections of this many rows. */
export const ROWS_MAX = 400_000;

/** The slots in the scrolling list, from `newest` down to `oldest`. */
export interface LogWindow {
  readonly newest: Slot;
  readonly oldest: Slot;
}

/**
 * Returns the section of the log to list. Its newest slot is `anchor`, or the last applied slot if `anchor` is null. For an empty log,
 * `newest` is 0 and `oldest` is 1.
 */
export function logWindow(firstSlot: Slot, applied: Slot, anchor: Slot | null): LogWindow {
  const newest = Math.min(anchor ?? applied, applied);
  return { newest, oldest: Math.max(firstSlot, newest - ROWS_MAX + 1) };
}

/** Returns an anchor for `logWindow` such that the listed section contains `slot`. The current anchor is kept if possible. */
export function findAnchor(slot: Slot, firstSlot: Slot, applied: Slot, anchor: Slot | null): Slot | null {
  const { newest, oldest } = logWindow(firstSlot, applied, anchor);
  if (slot >= oldest && slot <= newest) return anchor;
  const next = slot + ROWS_MAX / 2;
  return next >= applied ? null : next;
}
