// This file imports no schemas, because the page loads it.

/**
 * Suggests how many tickets of an event to freeze after a recovery: a quarter of those that are left, rounded up. Nothing that the kiosk
 * knows can tell the true figure. This one errs on the high side, which a write-off undoes, and leaves most tickets on sale.
 */
export function suggestUnseenCount(remaining: number): number {
  return Math.ceil(remaining / 4);
}

/** What a recovery needs to know of an event to freeze tickets. */
export interface UnsoldStock {
  /** The tickets that are neither sold nor lent. */
  readonly free: number;
  /** So many are frozen on top of any estimate, for the reserves that the lost entries may have lent. */
  readonly margin: number;
}

/** Returns the margin of an event whose reserves have `keep` tickets. Each voter may hold two at once. */
export function computeMargin(keep: number | undefined, voterCount: number): number {
  return 2 * voterCount * (keep ?? 0);
}

/** Returns how many tickets a recovery freezes for an estimate. */
export function countFrozen({ free, margin }: UnsoldStock, unseen: number): number {
  return Math.min(free, unseen + margin);
}
