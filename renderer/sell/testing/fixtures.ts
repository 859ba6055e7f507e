import type { ActionState, ActionView } from '../../../shared/api/actions';
import type { Order } from '../../../shared/api/checkout';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';
import type { ClerkView } from '../../../shared/domain/clerks/clerks';
import { ANN, makeEvent, makeSession, makeView } from '../../testing/fixtures';

export const HOLD = { id: '3.1', event: 'match', n: 4, for: 'Smith', until: '2099-01-01T00:00:00Z' };
export const MATCH = makeEvent({
  holds: [HOLD],
  categories: [...makeEvent().categories, { id: 'guest', name: 'Guest', price: 0, comp: true }],
});
export const CUP = makeEvent({
  id: 'cup',
  name: 'Cup',
  categories: [
    { id: 'adult', name: 'Adult', price: 2_000 },
    { id: 'child', name: 'Child', price: 700 },
  ],
});

/** Returns the view of a kiosk with an open shift. It is locked if `clerk` is null. */
export function makeSellingView(fields: Partial<KioskView> = {}, clerk: ClerkView | null = ANN): KioskView {
  const shift = { shift: 1, kiosk: 1, clerk: ANN.id, openedAt: 0 };
  return makeView({ events: [MATCH, CUP], session: makeSession({ shift, ...(clerk ? { clerk } : { state: 'locked' }) }), ...fields });
}

export const OFFLINE = {
  connection: 'cut_off',
  reserve: { alone: true, left: [{ event: 'match', n: 3 }], unreported: [], scans: 0, inside: [], reported: null },
} satisfies Partial<KioskView>;

/** Returns the response that sells an order. Its tickets are numbered from 1. */
export function makeSold(requestId: string, { items: lines, expects: total, payment }: Order, sale = '4.1'): BuyResponse {
  let number = 0;
  const items = lines.map(({ event, category, n }) => {
    const categoryName = MATCH.categories.find(({ id }) => id === category)?.name ?? category;
    return { event, category, categoryName, n, tickets: Array.from({ length: n }, () => ++number) };
  });
  const given = payment.kind === 'cash' ? (payment.given ?? total) : payment.kind === 'split' ? payment.cash : 0;
  const details = { kind: payment.kind, given, change: Math.max(0, given - total), rounding: 0 };
  const tickets = items.flatMap((item) => item.tickets);
  return { ok: true, op: 'buy', requestId, sale, event: 'match', tickets, items, total, payment: details, shift: 1, remaining: 9, slot: 4 };
}

export function makeRefusal(reason: Refusal['reason'], fields: Partial<Refusal> = {}): Refusal {
  return { ok: false, op: 'buy', reason, message: reason, ...fields };
}

/** Returns a sale of Ann's as the outbox lists it. */
export function makeAction(requestId: string, order: Order, state: ActionState, response: Response | null = null): ActionView {
  const { payment, total, tickets } = makeSold(requestId, order);
  const owed = payment.kind === 'cash' ? { cash: total, card: 0 } : { cash: payment.given, card: total - payment.given };
  const card = { owed, payment, mayBePaid: false, isChanged: false, excess: { cash: 0, card: 0 } };
  return {
    command: { op: 'buy', requestId, kiosk: 1, clerk: ANN.id, at: 0, n: tickets.length, event: 'match', items: order.items },
    state,
    response,
    progress: null,
    quote: { kind: payment.kind, total, hasHold: false },
    ...(['asking', 'asking_cash', 'refunded'].includes(state) && { card, answers: ['acknowledge', 'payment', 'cancel'] }),
  };
}
