import type { ResultView } from '../api/log';

/** Returns the logged result of a cash sale of adult tickets for the match, at 12.00 each. */
export function makeBuyResult(sale: string, tickets: number[]): ResultView<'buy'> {
  const total = 1_200 * tickets.length;
  const items = [{ event: 'match', category: 'adult', categoryName: 'Adult', n: tickets.length, tickets }];
  return { ok: true, sale, tickets, items, total, payment: { kind: 'cash', given: total, change: 0, rounding: 0 }, shift: null };
}
