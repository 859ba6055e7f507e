import type { SaleView } from '../../../shared/api/service';
import type { PrintJob } from '../records';

export const makeJob = (number: number): PrintJob => ({
  id: `qk-1-a-${number}`,
  kind: 'tickets',
  sale: '2.1',
  clerk: 'ann',
  tickets: [{ event: 'match', number, copy: null }],
  copy: null,
  printer: 'front',
  paper: 'roll80',
  state: 'queued',
  reason: null,
  detail: null,
  file: null,
  at: number,
});

/** Returns an item of adult tickets for the match, at 12.00 each. None of them has been printed. */
export const makeItem = (tickets: number[]): SaleView['items'][number] => ({
  event: 'match',
  eventName: 'Match',
  starts: null,
  category: 'adult',
  categoryName: 'Adult',
  price: 1200,
  tickets,
  printed: tickets.map(() => 0),
  confirmed: tickets.map(() => false),
  states: tickets.map(() => 'good'),
});

/** Returns sale 7.1, which consists of one item from `makeItem` and was paid by card. */
export const makeSale = (tickets: number[]): SaleView => ({
  sale: '7.1',
  requestId: 'r1',
  slot: 7,
  kiosk: 2,
  clerk: 'ann',
  at: Date.parse('2026-11-20T18:30:00Z'),
  status: 'live',
  total: 1200 * tickets.length,
  payment: { kind: 'card', given: 1200 * tickets.length, change: 0, rounding: 0 },
  shift: null,
  receipts: 0,
  reversals: [],
  items: [makeItem(tickets)],
});
