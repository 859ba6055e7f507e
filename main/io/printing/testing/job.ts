import type { PrintJob } from '../../../../shared/api/printing';
import type { SaleView } from '../../../../shared/api/service';
import type { ShiftReport } from '../../../../shared/domain/money/shifts';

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

/** Returns Ann's open shift 3, in which she has sold four tickets for cash, refunded one, and paid out 12.00. */
export function makeReport(): ShiftReport {
  const none = { sales: 0, tickets: 0, cents: 0 };
  const inCash = (tickets: number) => ({ cash: { sales: 1, tickets, cents: 1200 * tickets }, card: none, free: none });
  const at = Date.parse('2026-11-20T18:30:00Z');
  return {
    shift: 3,
    kiosk: 2,
    clerk: 'ann',
    lastCount: null,
    clerks: ['ann'],
    corrections: [],
    refunds: [],
    checks: [],
    invoices: [],
    cancellations: [],
    spansRecovery: false,
    cancelledCardSales: { sales: 2, cents: 3600 },
    openedAt: at,
    openedSlot: 2,
    float: 15_000,
    totals: { sold: inCash(4), back: inCash(1), cashIn: 0, cashOut: 1200, rounding: 0 },
    expected: 17_400,
    closed: null,
    movements: [{ kind: 'out', cents: 1200, reason: 'Pizza', at, clerk: 'ann', approver: 'mia' }],
    hasAllMovements: true,
  };
}
