// This file imports no schemas, because the page loads it.

/**
 * Suggests how many tickets of an event to hold back after a recovery: a quarter of those that are left, rounded up. Nothing that the kiosk
 * knows can tell the true figure. This one errs on the high side, which a write-off undoes, and leaves most tickets on sale.
 */
export function suggestUnseenCount(remaining: number): number {
  return Math.ceil(remaining / 4);
}
