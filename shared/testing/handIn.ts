import type { HandInSummary } from '../commands/site/invite';

/** The summary of a hand-in that has nothing new. */
export const EMPTY_SUMMARY: HandInSummary = {
  sales: 0,
  cents: 0,
  refunded: 0,
  used: 0,
  printed: 0,
  offSale: [],
  exits: 0,
  undone: 0,
  shifts: { count: 0, cents: 0 },
  stolen: [],
  leftBehind: [],
  uncertain: { sales: 0, cents: 0, refunded: 0, used: 0 },
  refundedTwice: { tickets: 0, cents: 0 },
  lost: { sales: 0, cents: 0, events: [] },
};
